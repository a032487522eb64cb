// The part of `hasim capacity` that sizes hosts: those of an inventory, or the pools of a stack.

import { stringify } from "yaml";
import { planInventoryPurchase } from "../../../api/inventoryCapacity.js";
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { Inventory } from "../../../importers/inventory/inventoryTypes.js";
import { createInputError, unwrapOrThrowInputError } from "../../../input/diagnostics/inputError.js";
import { parsePurchaseOptions } from "../../../jobs/requests/purchaseOptions.js";
import { sumBy } from "../../../kernel/collections.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import type { RawScenarioFields } from "../../../planner/request/rawScenarioFields.js";
import { planPools } from "../../../planner/sizing/capacity/planPoolCapacity.js";
import { STORAGE_LOST_WITH_ZONE } from "../../../planner/sizing/purchase/storageRules.js";
import { formatInventoryAnswer } from "../../../report/answer/inventoryAnswer.js";
import { formatPoolAnswer } from "../../../report/answer/poolAnswer.js";
import { formatBillOfMaterialsCsv, formatPoolBillsCsv } from "../../../report/plan/billOfMaterialsCsv.js";
import { formatInventoryDetails } from "../../../report/plan/inventoryCapacityText.js";
import { describeQuotes } from "../../../report/plan/inventoryText.js";
import { formatPoolDetails } from "../../../report/plan/poolCapacityText.js";
import { meetsTargets } from "../../../results/assessmentSchema.js";
import { formatJson } from "../../../results/json.js";
import { listUncheckedRequirements } from "../../../results/unusedInputWarnings.js";
import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { MAX_STACK_SERVICES } from "../../../scenario/stack/stackSchema.js";
import { addColumnUses, getQuotes } from "../../capacityFiles.js";
import { type ChartAndReportRequest, writeChartAndReportFiles } from "../../chartAndReportFiles.js";
import type { Flags } from "../../flags/flagHelpers.js";
import { readPurchaseFlags } from "../../flags/purchaseFlags.js";
import { writeFileAtomically } from "../../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { ExitCode } from "../../terminal/exitCodes.js";
import { withColumns } from "./columnDetails.js";

/** The fields whose flags are options of the purchase here. */
const PURCHASE_FIELDS = ["service.spares", "service.maxUtilization", "needs.services.0.growth", "horizon"];

const omitPurchaseFields = (overrides: ScenarioOverrides = {}): ScenarioOverrides =>
  Object.fromEntries(Object.entries(overrides).filter(([path]) => !PURCHASE_FIELDS.includes(path)));

function rejectFlags(flags: Flags, names: readonly string[], subject: string): void {
  const unused = names.find((name) => flags[name] !== undefined);
  if (unused) throw createInputError(`--${unused}`, `is not supported when sizing ${subject}; remove it`);
}

const LOAD_FLAGS = ["season", "peak", "load-unit"];

export const writeScenario = (file: string, document: RawScenarioFields) =>
  writeFileAtomically(file, stringify(JSON.parse(JSON.stringify(document))));

/** Checks whether each cluster of an inventory is N+1, and plans what to buy. */
export async function sizeInventory(
  flags: Flags,
  inventory: Inventory,
  overrides: ScenarioOverrides,
  visuals: ChartAndReportRequest,
): Promise<number> {
  rejectFlags(flags, [...LOAD_FLAGS, "arch", "nodes"], "an inventory");
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"]);
  const options = { ...readPurchaseFlags(flags), cluster: flags.cluster as string | undefined };
  const { result: planned, document } = planInventoryPurchase(
    inventory,
    options,
    omitPurchaseFields(overrides),
    loadPresetCatalog(),
  );
  const quoted = getQuotes();
  const result = addColumnUses({
    ...planned,
    read: [...planned.read, ...(quoted ? [describeQuotes(quoted.quotes.length, quoted.reading.skipped)] : [])],
  });
  if (out && !document) throw createInputError("--out", "writes the scenario of one cluster; choose it with --cluster");
  if (csv && !result.purchase)
    throw createInputError(
      "--csv",
      "writes the bill of a purchase, which takes running workloads and either one --cluster or a quote",
    );
  const workloads = sumBy(result.clusters, (cluster) => cluster.workloads.count);
  if (out && workloads > MAX_STACK_SERVICES)
    throw createInputError(
      "--out",
      `a scenario holds at most ${MAX_STACK_SERVICES} workloads, not ${workloads}; remove the flag`,
    );
  await writeFilesAndPrint(
    [
      out && (() => writeScenario(out, document!)),
      csv && (() => writeFileAtomically(csv, formatBillOfMaterialsCsv(result.purchase!))),
      () => writeChartAndReportFiles(visuals, "inventoryCapacity", result, { scenarios: [] }),
    ],
    () =>
      formatCommandOutput(
        flags,
        result,
        formatJson,
        withColumns(flags, flags.details ? formatInventoryDetails : formatInventoryAnswer),
      ),
  );
  const isMet = result.assessment ? meetsTargets(result.assessment) : listUncheckedRequirements(result).length === 0;
  const losesZone = result.warnings?.some(({ code }) => code === STORAGE_LOST_WITH_ZONE);
  return isMet && !losesZone ? ExitCode.DONE : ExitCode.MISSED;
}

/** Compares N+0, N+1, N+2… for each pool of a stack, and plans what to buy. */
export async function sizePools(flags: Flags, request: PlanRequest, visuals: ChartAndReportRequest): Promise<number> {
  rejectFlags(flags, [...LOAD_FLAGS, "regions", "storage", "measured-use"], "the pools of a stack");
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"]);
  const purchase = parsePurchaseOptions(readPurchaseFlags(flags));
  const { result: planned, document } = unwrapOrThrowInputError(
    planPools({ ...request, overrides: omitPurchaseFields(request.overrides) }, purchase),
  );
  const result = addColumnUses(planned);
  const origin = { scenarios: [flags.scenario as string | undefined] };
  await writeFilesAndPrint(
    [
      out && (() => writeScenario(out, document)),
      csv && (() => writeFileAtomically(csv, formatPoolBillsCsv(result.pools))),
      () => writeChartAndReportFiles(visuals, "poolCapacity", result, origin),
    ],
    () =>
      formatCommandOutput(
        flags,
        result,
        formatJson,
        withColumns(flags, flags.details ? formatPoolDetails : formatPoolAnswer),
      ),
  );
  return meetsTargets(result.assessment) ? ExitCode.DONE : ExitCode.MISSED;
}
