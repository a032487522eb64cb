import type { ClusterDesign } from "../../architectures/architecture.js";
import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import { isMirrored } from "../../cluster/backupPlace.js";
import type { SharedStorageSpec } from "../../cluster/storage/storageSection.js";
import { isPartOfHypervisor, nameStorageProduct } from "../../cluster/storage/storageSection.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/timeConstants.js";
import { findDataMode } from "../../platforms/clusterRules/dataModes.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { getPlatform } from "../../platforms/registry.js";
import type { DataSafeguardSummary } from "../../results/planSafeguardsSchema.js";
import { DATA_SAFEGUARD_KINDS, type DataSafeguardKind } from "../../scenario/prices/dataSafeguardsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../../scenario/safeguards/splitBrain.js";
import { paysForBackup } from "../cost/annualCost.js";
import { hasFenceDevices } from "../cost/dataSafeguardCosts.js";
import { findConfirmingStandbys } from "../platform/lostSyncStandbys.js";

const RISKS: Readonly<Record<DataSafeguardKind, string>> = {
  fencing: "a network partition can cause split brain",
  storage: "a storage failure stops the service",
  backup: "lost, deleted or corrupted data cannot be recovered",
};

/** For each safeguard, describes how a design provides it; null if it lacks it, and empty if it needs none. */
const DESCRIBERS: Readonly<Record<DataSafeguardKind, (scenario: Scenario, design: ClusterDesign) => string[] | null>> =
  {
    fencing: describeFencing,
    storage: describeStorage,
    backup: describeBackup,
  };

/**
 * Lists the safeguards that a design has, and the risks of those that it lacks.
 * @param added the safeguards that hasim has added to it.
 */
export function summarizeDataSafeguards(
  scenario: Scenario,
  design: ClusterDesign,
  added: readonly DataSafeguardKind[],
): DataSafeguardSummary {
  const relevant = scenario.state === "stateless" ? [] : DATA_SAFEGUARD_KINDS;
  const entries = relevant.map((name) => ({ name, texts: DESCRIBERS[name](scenario, design) }));
  return {
    required: scenario.needs?.safeguards?.required === true,
    included: [...entries, ...listBareQuorum(scenario)].flatMap(({ name, texts }) =>
      (texts ?? []).map((text) => ({ name, text, added: added.includes(name) })),
    ),
    waived: entries.filter(({ texts }) => texts === null).map(({ name }) => ({ name, risk: RISKS[name] })),
  };
}

/** Names a quorum that neither a witness nor majority writes imply. It comes last, since programs read the others by position. */
function listBareQuorum(scenario: Scenario): { name: DataSafeguardKind; texts: string[] }[] {
  const {
    spec: { quorum },
    state,
    architecture,
  } = scenario;
  const { majorityDecides } = createArchitectureTraitsLookup(architecture).design;
  const isImplied = majorityDecides || quorum?.witness || quorum?.commits;
  const protects = state === "stateful" && quorum && quorum.policy !== "none" && !findSplitBrainRisk(scenario);
  return protects && !isImplied ? [{ name: "fencing", texts: ["a quorum"] }] : [];
}

/** The label for a primary that stops writing as soon as it loses quorum. */
export const SELF_FENCING_LABEL = "self-fencing";
export const WITNESS_LABELS = { anywhere: "a witness", atThirdSite: "a witness at a third site" } as const;

function describeFencing(scenario: Scenario): string[] | null {
  const { spec, platform, architecture } = scenario;
  const { design } = createArchitectureTraitsLookup(architecture);
  if (spec.nodes === 1 || runsSingleJob(design)) return [];
  if (spec.recovery?.automatic) return [WITNESS_LABELS.atThirdSite];
  if (design.secondSite) return ["an operator who confirms a site failover"];
  if (findSplitBrainRisk(scenario) !== undefined) return null;
  const witness = spec.quorum?.witness && WITNESS_LABELS.anywhere;
  if (design.majorityDecides || spec.quorum?.commits)
    return flattenAndDropFalsy(
      witness,
      spec.replication?.lag ? "a quorum" : "synchronous replication to a majority of nodes",
    );
  if (platform && !spec.fencing && getPartitionServingRules(platform.name, platform.settings, spec.nodes).lacksFencing)
    return [`a master that stops writing without its replicas (minReplicas: ${Object(platform.settings).minReplicas})`];
  if (hasFenceDevices(scenario))
    return flattenAndDropFalsy(witness, spec.fencing?.watchdog ? "watchdog fencing" : "fencing");
  return flattenAndDropFalsy(
    witness,
    platform ? `fencing by ${formatPlatformName(platform.name)}` : SELF_FENCING_LABEL,
  );
}

const STORAGE_NAMES: Readonly<Record<SharedStorageSpec["kind"], string>> = {
  local: "a local disk",
  raid: "RAID storage",
  san: "a SAN",
  nas: "a NAS",
  ceph: "replicated storage",
  glusterfs: "replicated storage",
  vsan: "vSAN",
  s2d: "Storage Spaces Direct",
};

/** Names the setting that gives a cluster more than one synchronous standby. */
function describeSyncStandbys(scenario: Scenario): string | undefined {
  const { count = 1, setting } = findConfirmingStandbys(scenario) ?? {};
  return count > 1 ? `${count} sync replicas (set ${setting} to ${count})` : undefined;
}

function describeStorage(scenario: Scenario, { recoveryPoint }: ClusterDesign): string[] | null {
  const { spec, platform, architecture } = scenario;
  const { design } = createArchitectureTraitsLookup(architecture);
  const { storage, replication, nodes } = spec;
  if (spec.hasProvidedVolume) return ["the provider's volume"];
  if (storage?.isOnNodes) {
    const name =
      (platform && findDataMode(platform.name, "nodes")) || isPartOfHypervisor(storage.kind)
        ? nameStorageProduct(storage.kind)
        : "storage";
    return [`${name} on the nodes${storage.zoneAware ? " with its copies spread over the failure domains" : ""}`];
  }
  if (storage) return [STORAGE_NAMES[storage.kind]];
  if (replication?.stall && replication.stale === "promoted") return ["a semi-sync replica"];
  if (replication?.stall) return [describeSyncStandbys(scenario) ?? "a sync replica"];
  if (replication) return ["an async replica"];
  if (recoveryPoint === "backup") return ["local disks (lost with the server)"];
  if (runsSingleJob(design)) return ["storage for checkpoints"];
  const hasOwnCopies =
    design.majorityDecides || spec.quorum?.commits || (platform && getPlatform(platform.name).writtenEverywhere);
  return hasOwnCopies && nodes > 1 ? ["a replica on each node"] : null;
}

function describeBackup(scenario: Scenario, design: ClusterDesign): string[] | null {
  const { backup } = scenario.spec;
  if (!paysForBackup(scenario, design)) return null;
  return flattenAndDropFalsy(
    backup.every === DAY ? "a daily backup" : `a backup every ${formatDuration(backup.every)}`,
    isMirrored(backup) && "an off-site backup copy",
  );
}
