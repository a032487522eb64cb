import { listVmSources, sumResources } from "../../importers/inventory/inventoryTotals.js";
import type { Inventory, ListedVm } from "../../importers/inventory/inventoryTypes.js";
import { MAX_TIERS } from "../../importers/recovery/tierEntries.js";
import { TARGET_KINDS } from "../../importers/tables/targetColumns.js";
import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, flag, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { formatBinarySize, formatDataSize, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { formatInterval } from "../../input/units/duration.js";
import { maxBy, sumBy } from "../../kernel/collections.js";
import { findPeakDemand } from "../../scenario/prices/demandGrowth.js";
import { toOutagePrice } from "../../scenario/prices/outagePrice.js";
import type { RecoveredSystem } from "../../study/siteLoss/tiers/recoveryTier.js";
import { findUnusedInputs, warnOfUnusedInputs } from "../../study/unusedInputs/findUnusedInputs.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import type { TieredSite } from "./buildTiers.js";
import { createDefaultTier, fillTiers, nameSystems, sortTiers, warnOfUnreadTargets } from "./buildTiers.js";
import type { RecoveryRequest } from "./decideRecovery.js";
import { splitByOwnTargets } from "./ownTargets.js";
import { sizeRecoveryHosts } from "./recoveryHosts.js";
import type { RecoveryTerms } from "./recoveryTerms.js";
import { countUsualInstances } from "./serviceMachines.js";
import { hasOwnCost, shareDowntimeCost } from "./shareDowntimeCost.js";
import { listStretchedKinds } from "./stretchProtection.js";

/** Lists the running VMs of some clusters, with those that only their hosts report. */
function listVms({ listedVms, clusters }: Inventory): ListedVm[] {
  return clusters.flatMap(({ name: cluster, workloads, unlisted }) => [
    ...(listedVms?.filter((vm) => vm.cluster === cluster) ?? workloads.map((vm) => ({ ...vm, cluster }))),
    ...(unlisted ? [{ ...unlisted, cluster, storageBytes: 0 }] : []),
  ]);
}

/** What is assumed for the VMs without a size, and the end of a sentence that says so. */
type AssumedSize = Pick<RecoveredSystem, "bytes" | "maxBytes"> & { readonly reason: Message };

/** Assumes the mean of the other VMs, or an equal share of what `--data-size` leaves. */
function assumeSize(vms: readonly ListedVm[], { scenario }: RecoveryTerms): AssumedSize {
  const sized = vms.filter(({ storageBytes }) => storageBytes > 0);
  const known = sumResources(sized);
  const all = sumResources(vms);
  const { size, isSizeAssumed } = scenario.spec.backup.data;
  if (!isSizeAssumed && size > known.storageBytes) {
    const bytes = (size - known.storageBytes) / (all.count - known.count);
    return {
      bytes,
      maxBytes: bytes,
      reason: say`an equal share of ${sized[0] ? "the rest of " : ""}${forTerminal("--data-size", "the stated data size")}`,
    };
  }
  if (sized[0]) {
    const maxBytes = maxBy(sized, ({ storageBytes }) => storageBytes).storageBytes;
    return { bytes: known.storageBytes / known.count, maxBytes, reason: "the mean of the others" };
  }
  const reason = say`a guess${advice`. Add a column such as Disk (GB)`}${advice`, or give their total with ${flag("--data-size")}`}`;
  return { bytes: size, maxBytes: Number.POSITIVE_INFINITY, reason };
}

/**
 * Sorts the VMs of an inventory into tiers. Without a table, those with the same targets form one.
 * @throws UnparsableFileError
 */
export function buildInventoryTiers(
  inventory: Inventory,
  terms: RecoveryTerms,
  { tiers: table, purchase, partlyStretched }: RecoveryRequest,
): TieredSite | InvalidInputResult {
  const vms = listVms(inventory);
  if (!vms[0])
    throw new UnparsableFileError({ file: inventory.file }, "lists no running VMs; pass the list of VMs as well");
  const recovered = partlyStretched?.rest ?? inventory;
  const hosts = sizeRecoveryHosts(recovered, listVms(recovered), terms, purchase);
  if ("problems" in hosts) return hosts;
  const { reason, ...assumed } = assumeSize(vms, terms);
  const { growth = 0, horizon = 0 } = purchase;
  const factor = findPeakDemand({ now: 1, growth }, horizon);
  const members = vms.map((vm) => {
    const { name, count, cores, memoryBytes, storageBytes, provisionedBytes } = vm;
    const machines = countUsualInstances(cores, memoryBytes) * factor;
    const { bytes, maxBytes } =
      storageBytes > 0
        ? { bytes: storageBytes, maxBytes: vm.hasUnreadDisk ? Number.POSITIVE_INFINITY : undefined }
        : assumed;
    const sizes = {
      bytes: bytes * factor,
      provisionedBytes: provisionedBytes && provisionedBytes * factor,
      ...(maxBytes && { maxBytes: maxBytes * factor }),
    };
    return { ...vm, system: { name, count, machines, ...sizes } };
  });
  const { downtimeCost, spec } = terms.scenario;
  const all = { ...createDefaultTier(terms, "All"), systems: members.map(({ system }) => system) };
  const { drafts: whole, ...filled } = table
    ? fillTiers(members, table, terms, "VM")
    : {
        drafts: [{ ...all, ...toOutagePrice(downtimeCost) }],
        ...{ withoutTier: [], warnings: [], downtimeCurrency: downtimeCost?.currency },
      };
  const unpriced = whole.filter(
    ({ name, systems }) => systems.length > 0 && !table?.tiers.some((tier) => tier.name === name && hasOwnCost(tier)),
  );
  const share = table && shareDowntimeCost(downtimeCost, unpriced.length, table);
  const priced = whole.map((draft) =>
    share && unpriced.includes(draft) ? { ...draft, ...toOutagePrice(share) } : draft,
  );
  const { drafts, deviating } = splitByOwnTargets(priced, new Map(members.map((vm) => [vm.system, vm])), table);
  if (drafts.length > Math.max(MAX_TIERS, whole.length))
    throw new UnparsableFileError(
      { file: inventory.file },
      `has targets that make ${drafts.length} tiers, but the limit is ${MAX_TIERS}; round some to the same times`,
    );
  const sources = listVmSources({ listedVms: vms });
  const ownKinds = TARGET_KINDS.filter((kind) => vms.some((vm) => vm[kind] !== undefined));
  const untargeted = table || !ownKinds[0] ? undefined : drafts.find(({ rto, rpo }) => (rto ?? rpo) === undefined);
  const unsized = vms.filter(({ storageBytes }) => storageBytes === 0);
  const count = sumBy(unsized, (vm) => vm.count);
  const { storageBytes } = sumResources(vms);
  const isSizeUsed = count > 0 && spec.backup.data.size > storageBytes;
  const tierColumn = vms.find(({ tier }) => tier)?.row?.table.tierHeader;
  const doubts = flattenAndDropFalsy(
    count > 0 &&
      say`${formatCountWithNoun(count, "VM")} ${count === 1 ? "has" : "have"} no size: ${nameSystems(unsized.map(({ name }) => name))}. Each counts as ${formatDataSize(assumed.bytes)}, ${reason}.`,
    deviating[0] &&
      `The list of VMs gives ${nameSystems(deviating.map(({ name }) => name))} other targets than the table of tiers does. The stricter ones count.`,
    untargeted &&
      say`No RTO or RPO was read for ${nameSystems(untargeted.systems.map(({ name }) => name))}.${advice` Empty cells take ${flag("--rto")} and ${flag("--rpo")}.`}`,
    ownKinds
      .filter((kind) => vms.some((vm) => vm[kind]! > terms[kind]!))
      .map(
        (kind) =>
          say`Each VM's own ${kind.toUpperCase()} replaces ${forTerminal(`--${kind}`, "the general one")}, even where it is longer.`,
      ),
    !table &&
      !ownKinds[0] &&
      tierColumn &&
      say`The column ${quoteValueForMessage(tierColumn)} was not used, so all VMs are in one tier.${advice` Give the targets of each tier with ${flag("--tiers")}.`}`,
  );
  const unused = findUnusedInputs(terms.scenario.statedInputs, {
    "needs.data.size": !isSizeUsed && `the inventory has the sizes, ${formatBinarySize(storageBytes)} in all`,
    downtimeCost: table && !share && "each tier has its own, in the column Downtime cost",
  });
  return {
    ...{ ...filled, ...hosts, title: inventory.file, systemKind: "VM", tiers: sortTiers(drafts) },
    ...(share && { downtimeCurrency: share.currency }),
    ...(factor > 1 && { sizedFor: horizon }),
    spanning: partlyStretched && listStretchedKinds(partlyStretched, createPresetDefaultsTracker(terms.catalog)),
    notes: terms.survive.includes("site") ? hosts.notes : [],
    warnings: [
      ...filled.warnings,
      ...warnOfUnreadTargets(
        sources.flatMap(({ unreadTargets = [] }) => unreadTargets),
        table?.tiers ?? [],
        terms,
      ),
      ...warnOfDoubts(doubts),
      ...warnOfUnusedInputs(unused),
      ...hosts.warnings,
      ...(factor > 1
        ? [
            {
              code: "assumed-growth",
              text: `the recovery is sized for ${formatInterval(horizon)} of growth: ${formatNumber(factor, 2)} times today's load and data`,
            },
          ]
        : []),
    ],
  };
}
