import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { unique } from "../../kernel/collections.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { CandidateIdentity } from "../../results/planResultSchema.js";
import { paysForBackup } from "../../study/cost/annualCost.js";
import { getPracticeLabel } from "../request/environment/operatingPractices.js";
import { type DesignFeature, isPlacement, type TimedFeatureKind } from "./choices/designFeature.js";
import type { PlanCandidate } from "./planCandidate.js";
import { describeFeature, formatFeature, formatRepairContract, getFeatures } from "./settingLabels.js";

/** One thing that can be compared between two designs. */
export interface DesignProperty {
  readonly key: string;
  /** Its name as a part that can be added or removed: "log shipping every 5m". Absent if it is only a setting. */
  readonly part?: string;
  /** Absent if a design can only have it or lack it. */
  readonly setting?: { readonly label: string; readonly value: string };
}

const toSetting = (key: string, label: string, value: string): DesignProperty => ({ key, setting: { label, value } });

/** Says where the comparison of each kind of feature comes from. */
const FEATURE_SOURCES: Readonly<Record<DesignFeature["kind"], "feature" | "scenario">> = {
  // A design without these features has their default or the user's value, which only its scenario knows.
  spread: "scenario",
  namedDomains: "scenario",
  colocated: "scenario",
  replication: "scenario",
  storageOnNodes: "scenario",
  witness: "scenario",
  thirdSiteWitness: "scenario",
  fencing: "scenario",
  platform: "scenario",
  shortTimeouts: "scenario",
  spares: "scenario",
  backupInterval: "scenario",
  copyInterval: "scenario",
  snapshots: "scenario",
  logShipping: "scenario",
  backupRetention: "scenario",
  immutableCopy: "scenario",
  offsiteBackup: "feature",
  diskReplica: "feature",
  recovery: "feature",
  restartInPlace: "feature",
  prices: "feature",
  failoverDrills: "feature",
  fastDeclaration: "feature",
  checkpoints: "feature",
  noCheckpoints: "feature",
  unknown: "feature",
};

/** Lists the properties that the name of a design gives away. A setup that cannot run the workload has no others. */
export function listNamedProperties(design: Omit<CandidateIdentity, "id">): DesignProperty[] {
  const { architecture, repairContract, practices = [] } = design;
  return flattenAndDropFalsy<DesignProperty>(
    toSetting("architecture", "Architecture", architecture),
    repairContract !== null && toSetting("repairContract", "Repairs", formatRepairContract(repairContract)),
    getFeatures(design)
      .filter(({ kind }) => FEATURE_SOURCES[kind] === "feature")
      .map((feature) => ({ key: feature.kind, part: describeFeature(feature) })),
    practices.map((name) => ({ key: "practice", part: getPracticeLabel(name) })),
  );
}

/** Lists the properties of a candidate besides its size. */
export function listDesignProperties(candidate: PlanCandidate): DesignProperty[] {
  const placement = candidate.features.find(isPlacement);
  const isSpread = placement !== undefined && placement.kind !== "colocated";
  return flattenAndDropFalsy<DesignProperty>(
    listNamedProperties(candidate),
    toSetting("placement", "Placement", isSpread ? formatFeature(placement) : "not spread out"),
    candidate.design.buys.loadBalancers > 0 && { key: "loadBalancer", part: "a load balancer" },
    listSafeguardProperties(candidate),
    listBackupProperties(candidate),
    listPlatformProperties(candidate),
  );
}

function listSafeguardProperties({ safeguards, features }: PlanCandidate): DesignProperty[] {
  const listTexts = (safeguard: string, ...kinds: DesignFeature["kind"][]): string[] =>
    unique([
      ...safeguards.included.filter(({ name }) => name === safeguard).map(({ text }) => text),
      ...features.filter(({ kind }) => kinds.includes(kind)).map(describeFeature),
    ]);
  const storage = joinWithAnd(listTexts("storage", "replication"));
  return flattenAndDropFalsy<DesignProperty>(
    storage !== "" && { ...toSetting("storage", "Data protection", storage), part: storage },
    listTexts("fencing", "witness", "thirdSiteWitness", "fencing").map((part) => ({ key: "fencing", part })),
  );
}

function listBackupProperties({ scenario, design }: PlanCandidate): DesignProperty[] {
  if (scenario.state === "stateless" || !paysForBackup(scenario, design)) return [];
  const { every, logs, snapshots, retention, copy, immutable } = scenario.spec.backup;
  const times: readonly (readonly [TimedFeatureKind, label: string, seconds: number | undefined])[] = [
    ["backupInterval", "Backup interval", every],
    ["logShipping", "Log shipping interval", logs?.every],
    ["snapshots", "Snapshot interval", snapshots],
    ["copyInterval", "Interval of backup copies", copy?.every ?? immutable?.every],
    ["backupRetention", "Backup retention", retention],
    ["immutableCopy", "Retention of the immutable copy", immutable?.retention],
  ];
  return times.flatMap(([kind, label, seconds]) =>
    seconds === undefined
      ? []
      : { ...toSetting(kind, label, formatDuration(seconds)), part: describeFeature({ kind, seconds }) },
  );
}

/** Lists the platform of a cluster. A platform has no effect on one node. */
function listPlatformProperties({ scenario: { platform }, nodes }: PlanCandidate): DesignProperty[] {
  if (!platform || nodes === 1) return [];
  const name = formatPlatformName(platform.name);
  return [{ ...toSetting("platform", "Platform", name), part: name }];
}
