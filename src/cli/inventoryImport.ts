import { loadPresetCatalog } from "../api/presetCatalog.js";
import { sumResources } from "../importers/inventory/inventoryTotals.js";
import type { Inventory, InventoryCluster } from "../importers/inventory/inventoryTypes.js";
import { escapeControlChars } from "../input/diagnostics/escapeControlChars.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import { selectCluster } from "../jobs/requests/selectCluster.js";
import { maxBy, unique } from "../kernel/collections.js";
import { describeInventory } from "../report/capacity/inventoryText.js";
import { quoteShellWord } from "../report/format/assumptionsAndProvenance.js";
import { list, paragraph } from "../report/format/document.js";
import { renderDocument } from "../report/format/renderDocument.js";
import { inventoryToSystem } from "../review/inventory/inventoryToScenario.js";
import type { ImportedSystem } from "../review/repository/importSystem.js";
import { buildImportSummaryAndScenario } from "../review/study/systemToScenario.js";
import { MAX_STACK_SERVICES } from "../scenario/stack/stackSchema.js";
import type { Flags } from "./flags/flagHelpers.js";
import { substituteScenarioForFile } from "./inputFiles.js";
import { detectTerminalStyle } from "./terminal/terminalStyle.js";

const countVms = (...clusters: readonly InventoryCluster[]): number =>
  sumResources(clusters.flatMap(({ workloads, unlisted }) => [...workloads, ...(unlisted ? [unlisted] : [])])).count;

function selectClusters(inventory: Inventory, flags: Flags): InventoryCluster[] {
  if (flags.service !== undefined)
    throw createInputError("--service", "does not apply to an inventory; choose a cluster with --cluster");
  const named = flags.cluster === undefined ? inventory.clusters : [selectCluster(inventory, String(flags.cluster))];
  const clusters = named.filter(({ workloads }) => workloads[0]);
  if (!clusters[0])
    throw createInputError(inventory.file, "lists hosts, but no running VMs; pass the list of VMs as well");
  if (clusters.some(({ workloads }) => workloads.some(({ gigahertz }) => gigahertz)))
    throw createInputError(
      inventory.file,
      "states CPU in GHz, but a scenario needs vCPUs; hasim capacity --out converts them",
    );
  const count = countVms(...clusters);
  if (count <= MAX_STACK_SERVICES) return clusters;
  const smallest = maxBy(clusters, (cluster) => -countVms(cluster));
  throw createInputError(
    inventory.file,
    `lists ${count} running VMs, but a scenario holds at most ${MAX_STACK_SERVICES}; hasim capacity takes more`,
    countVms(smallest) <= MAX_STACK_SERVICES ? `--cluster ${quoteShellWord(smallest.name)}` : undefined,
  );
}

/**
 * Describes an inventory's clusters, or the one that `--cluster` names, as a system.
 * @throws InputError
 */
export const convertInventory = (inventory: Inventory, flags: Flags): ImportedSystem =>
  inventoryToSystem(
    inventory,
    selectClusters(inventory, flags),
    Number(loadPresetCatalog().presets.get("hosts.overcommit")!.value),
  );

/**
 * Makes `file` read as the scenario of an inventory, and returns a description of what was read.
 * @throws InputError
 */
export function importInventoryAsScenario(file: string, inventory: Inventory, flags: Flags): string {
  const { scenario, services } = buildImportSummaryAndScenario(convertInventory(inventory, flags));
  substituteScenarioForFile(file, scenario);
  const [totals, ...notes] = describeInventory(inventory, selectClusters(inventory, flags));
  const assumed = unique(services.flatMap((service) => service.assumed)).map((text) => `Assumed: ${text}.`);
  const style = { ...detectTerminalStyle(), color: false, markdown: flags.format === "markdown" };
  const subject = paragraph(`${inventory.file} (${inventory.format}): ${totals}`, { hang: 4 });
  return escapeControlChars(
    renderDocument(
      [[subject, list([...notes, ...assumed, "End-to-end figures count the time in which any VM is down."])]],
      style,
    ),
  );
}
