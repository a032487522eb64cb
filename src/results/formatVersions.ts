import { z } from "zod";

/** The version in package.json. Saved plans and baselines state it, because each release's model gives other figures. */
export const CURRENT_RELEASE = "0.9.0";

export const releaseSchema = z
  .string()
  .exactOptional()
  .describe("The version of hasim that computed the figures. Absent before 0.4.0.");

const INITIAL_VERSION = { version: "1.0", since: "0.1.0", adds: "everything" };
/** From this version on, stored files identify themselves in `format`: "plan 1.1". */
const WITH_FORMAT_KEY = { version: "1.1", since: "0.2.0", adds: "format" };
const WITH_VERDICT = { version: "1.2", since: "0.4.0", adds: "verdict, source" };
const PLAN_1_1: FormatVersion = {
  version: "1.1",
  since: "0.2.0",
  adds: "format, recommendation.takesForGranted, obstacle.searchEnd",
  upgrade: ({ recommendation, obstacle, ...older }) => ({
    ...older,
    recommendation: recommendation && { takesForGranted: [], ...(recommendation as Document) },
    obstacle: obstacle && { searchEnd: null, ...(obstacle as Document) },
  }),
};
const RESULT_1_1 = {
  version: "1.1",
  since: "0.2.0",
  adds: "longestByItself, choice.length, longestInTenYears, history",
};
const RESULT_1_2 = {
  version: "1.2",
  since: "0.3.0",
  adds: "dataThreats, cost.dataLoss, forecast, slo, failureDomains, services.managed, services.count, services.cost, services.rto, services.rpo, the failover, failoverSuccess and recoveryTime of services.dependsOn, objectives.service, storageGroups, rto.fewObservations, rpo.fewObservations, downAtPeakPrice, history.timeZone, history.serviceHours, history.unknown, history.forecast, history.production, history.updatedEnvironment",
};
const STACK_1_2 = {
  ...RESULT_1_2,
  adds: `${RESULT_1_2.adds}, pools, unmodeled, failureDomains, objectives.service, and for a service count, cost, rto, rpo, managed, pool, dependsOn.failover, dependsOn.failoverSuccess and dependsOn.recoveryTime`,
};
const WITH_ASSESSMENT = { since: "0.4.0", adds: "assessment, assumptions.derived" };
const RESULT_1_3 = { ...WITH_ASSESSMENT, version: "1.3", adds: `${WITH_ASSESSMENT.adds}, rpo.causes.isolation` };
const COMPARE_KEYS_0_4_0 =
  "unit.state, unit.nodesPerService, unit.demand, purchases.neededNodes, purchases.recovery, purchases.limits, costOrder";
const WITH_DEFAULT_COUNTS = { since: "0.5.0", adds: "assumptions.kind, defaultCounts" };
const WITH_WARNING_FIELD = { ...WITH_DEFAULT_COUNTS, adds: `${WITH_DEFAULT_COUNTS.adds}, warnings.field` };
const WITH_WARNINGS = { ...WITH_DEFAULT_COUNTS, adds: `${WITH_DEFAULT_COUNTS.adds}, warnings` };
const SEARCH_KEYS_0_8_0 = "purchase.withoutSpare, and missesTargets and meanDowntimeCostPerYear in purchase.quotes";
const PURCHASE_KEYS_0_5_0 =
  "columns, and in purchase vendor, isRented, hostsForGrowth, hostsToRebuild and isLimitedByPods";
const BUILDABLE_KEYS = "purchase.split, purchase.quotes.clusters, purchase.antiAffinity";
const RESULT_1_4 = {
  ...WITH_WARNING_FIELD,
  version: "1.4",
  adds: `${WITH_WARNING_FIELD.adds}, the solver of a cluster, the gpuJob of a cluster, disasterRecovery, cost.siteLoss, objectives.lostPlace`,
};
const WITH_APPROXIMATION = {
  since: "0.6.0",
  adds: "cost.yearsBetweenSiteLosses, warnings.parts, approximation, isClosedForm, hasBadWeeks, usefulShare and costPerUsefulGpuHour in gpuJob, whatMattersMost, rto.lacks, disasterRecovery.slowLink, the downtimeRange and serverFailure of a cluster",
};
const WITH_RECOMMENDED = {
  ...WITH_APPROXIMATION,
  adds: `${WITH_APPROXIMATION.adds}, recommended, passedOver, and in purchases name, sharedCause and recovery.serverFailure`,
};
const SITE_RECOVERY_KEYS_0_6_0 =
  "in disasterRecovery survive, ransomware, today, startRate, people, bottleneck, fixes, toMeasure, notVaried, costPerYearAtSecondSite, movesToCloud, costLeavesOut, link.faster, ifRunTwice and tiers.runsTwice";
const WITH_BUDGET = { since: "0.6.0", adds: "budget, warnings.parts" };
const RESULT_1_5 = { ...WITH_APPROXIMATION, version: "1.5" };
const WITH_FAILURE_TABLE = {
  since: "0.7.0",
  adds: "failureTable, disasterRecovery.tiers.steps",
};
const WITH_NEEDS = { since: "0.7.0", adds: "needs and spares in purchase" };
const WITH_DECIDING_ROW = {
  since: "0.7.0",
  adds: "failureTable, the downtimeTerms, serverSteps, gpuJob.inputs and disasterRecovery.steps of a cluster, the survival of a compared one, and in rto and rpo decidedBy and the keys storage, network and default of byClass",
};
const RESULT_1_6 = {
  ...WITH_DECIDING_ROW,
  version: "1.6",
  adds: `cost.staff, disasterRecovery.replica, downtimeByPhase.splitBrain, ${WITH_DECIDING_ROW.adds}`,
};
const WITH_ALLOWED_DOWNTIME = { since: "0.8.0", adds: "allowedDowntimePerYear" };
const RESULT_1_7 = {
  ...WITH_ALLOWED_DOWNTIME,
  version: "1.7",
  adds: `${WITH_ALLOWED_DOWNTIME.adds}, rpo.causes.attempts, partition in failureTable and decidedBy, the purchase of a training job, history.namesHosts, history.ifOvernight`,
};
const PURCHASE_KEYS_0_8_0 = "purchase.obligations";
const SITE_RECOVERY_KEYS_0_8_0 = `${PURCHASE_KEYS_0_8_0}, and in disasterRecovery obligations, toMeasure.tryWith, sizedFor and placeKeptFor`;
const WITH_SUGGESTED = {
  ...WITH_ALLOWED_DOWNTIME,
  adds: `${WITH_ALLOWED_DOWNTIME.adds}, leftOut, and in purchases suggested, splitBrain, omitsSiteLoss and recovery.serverOutcome`,
};
const SINCE_0_3_0 = [
  { ...INITIAL_VERSION, since: "0.3.0" },
  { ...WITH_ASSESSMENT, version: "1.1" },
  { ...WITH_WARNING_FIELD, version: "1.2" },
];

/**
 * The version history of every format that users store or parse, the current version last. If a format's shape differs
 * from the released one, test/released fails until it has a version here that is newer than the release.
 * - New keys make a minor version (1.1). Readers of 1.0 accept such a document, so it keeps the `formatVersion` "1.0"
 * that their published schema requires; stored files give their exact version in `format`.
 * - Any other change that could break an earlier reader makes a major version (2.0), in `formatVersion` too.
 * - If a stored file of the previous version lacks something that the program needs, `upgrade` adds it.
 */
export const FILE_FORMAT_VERSION_HISTORY = {
  scenario: [
    INITIAL_VERSION,
    {
      version: "1.1",
      since: "0.2.0",
      adds: "takeoverFailed, staff.hours, staff.days, objectives.hours, objectives.days, staffHours, needs.constraints.settings, needs.thorough, stalls, detection.check",
    },
    {
      version: "1.2",
      since: "0.3.0",
      adds: "mtbf, node.mtbf, node.mttr, mttrIsOutage, the aliases mtbf (life), mttr (repair), failover (takeover) and distribution (law), environment, changes, practices, calibration, slo, objectives.covers, backup.success, storage.count, size, managed in a service of a stack, instance sizes under prices, stack.pools, stack.unmodeled, the keys pool, cores, memory, priority, replicas, perHost, pinnedTo, need, count, price, objectives, downtimeCost and recoveryTime of a service, failover, failoverSuccess and recoveryTime of a dependency, needs.upgrades, needs.constraints.keep, needs.constraints.downgrades, needs.safeguards, ransomware, silentCorruption, backup.retention, backup.dailyChange, backup.immutable, dataSize, dataLossCost, dataValue, needs.dataValue, needs.immutableCopy, needs.constraints.newPractices, more kinds of disruptions, and platform settings for planned stops and for configuration that failover depends on, such as switchover and failover",
    },
    {
      version: "1.3",
      since: "0.4.0",
      adds: "scope, service.maxUtilization, needs.services.maxUtilization, stack.otherCosts, a list of unequal hosts in a pool, objectives.rpo of a stack, and backup and objectives.rpo of a managed data store or a workload on a pool, changes.detection, the prices of a further site, neverWorks, the disruption deploy, the experiment fault clientCut, the policies in requests and experiment.requests, and platform settings for the copies of a write, the limits on failovers and the start of pods",
    },
    {
      version: "1.4",
      since: "0.5.0",
      adds: "gpus, experiment.faults.destroys, maxFails, failTimeout, connectRetries and unmodeled in requests and experiment.requests, quorum.device.in, platform.coordinatorsIn, platform.settings.zoneAware, license, backup.restore.size, backup.restore.rate, the word backup for storage.restore, needs.survive, needs.data.dailyChange, recovery.strategy, recovery.place, recovery.leadTime, the alias site (region) in an RTO or RPO, and the prices siteSpace, cloudNetwork, cloudInstance, cloudStorage, replicaReceiver, vmReplication and standbyUpkeep",
    },
    {
      version: "1.5",
      since: "0.6.0",
      adds: "defaults, restartTime, startTime, host, needs.data.link, needs.data.reduction, needs.data.writePeak, ransomware in needs.survive, needs.surviveRansomware, recovery.people, recovery.startRate, ransomware.contain, ransomware.rebuildFirstTier, ransomware.check, runsTwice in a service, and objectives.rto.node in a stack",
    },
    {
      version: "1.6",
      since: "0.7.0",
      adds: "tables, purchase, compare, simulation, history, zones, regions, a number in sites, a drill without a platform, the notations of flags, never as a time between failures, storage, network and default in an RTO or RPO, partitionClients, the clients of a partition, nodes as places, witness: none, the witness, coordinators, storage and default sites as targets of a fault, recovery.replica, recovery.space, backup.copy, backup.reduction, backup.immutable.in, and on-site, off-site and recovery-place as places of backups",
    },
    {
      version: "1.7",
      since: "0.8.0",
      adds: "safeguards, quorum.majorityWrites, storage.zoneAware, needs.countSiteLoss, experiment.faults.unplugged",
    },
  ],
  result: [INITIAL_VERSION, RESULT_1_1, RESULT_1_2, RESULT_1_3, RESULT_1_4, RESULT_1_5, RESULT_1_6, RESULT_1_7],
  stack: [
    INITIAL_VERSION,
    { version: "1.1", since: "0.2.0", adds: "longestInTenYears, history" },
    STACK_1_2,
    { ...RESULT_1_3, adds: `${RESULT_1_3.adds}, cluster` },
    RESULT_1_4,
    RESULT_1_5,
    RESULT_1_6,
    RESULT_1_7,
  ],
  compare: [
    INITIAL_VERSION,
    RESULT_1_1,
    RESULT_1_2,
    { ...RESULT_1_3, adds: `${RESULT_1_3.adds}, ${COMPARE_KEYS_0_4_0}` },
    { ...RESULT_1_4, adds: `${RESULT_1_4.adds}, and in purchases.recovery serverDataLoss and disasterRecovery` },
    { ...WITH_RECOMMENDED, version: "1.5" },
    RESULT_1_6,
    { ...WITH_SUGGESTED, version: "1.7" },
  ],
  drill: [
    INITIAL_VERSION,
    { version: "1.1", since: "0.2.0", adds: "failovers, riddenOut, affected, oldLeader, reaction" },
    { version: "1.2", since: "0.3.0", adds: "twoWriters, warnings" },
    {
      version: "1.3",
      since: "0.4.0",
      adds: "assumptions.derived, verdict, thresholds.verdict, collapseProbability, errorsStopAfter, maxSurvivableLoad, overload, requests.retries, measured",
    },
    {
      ...WITH_DEFAULT_COUNTS,
      version: "1.4",
      adds: `${WITH_DEFAULT_COUNTS.adds}, allDataLost, overload.policy.proxy, the remedy maxFails, measured.predictedTimeline`,
    },
    { version: "1.5", since: "0.6.0", adds: "warnings.parts" },
    {
      version: "1.6",
      since: "0.7.0",
      adds: "failureTable, the verdict of a drill on a platform, the result of --fault all, experiment.services",
    },
    {
      version: "1.7",
      since: "0.8.0",
      adds: "the partition of a row of otherFailures, the setup of --fault all, and in its rows unjudged, otherLayouts and experiment.faults.unplugged",
    },
  ],
  plan: [
    INITIAL_VERSION,
    PLAN_1_1,
    {
      version: "1.2",
      since: "0.3.0",
      adds: "backupProtection, environment, measures, notCovered, practices, safeguards, obstacle.waiver, comparison",
    },
    {
      ...RESULT_1_3,
      adds: `${RESULT_1_3.adds}, scope, measures.rows.scope, release, hazards, candidates.fewObservations, notCovered.design, comparison.rows.mainCause, and in recommendation closeCall, insightCovers, robustness and purchases.owned`,
    },
    {
      ...WITH_WARNINGS,
      version: "1.4",
      adds: `${WITH_WARNINGS.adds}, map, mapOmitted, candidates.solver, candidates.fallback, siteLossCost, notCovered.design.title, comparison.recoveryTargets, the serverFailure and disasterRecovery of comparison.rows and notCovered.design, and in recommendation nearMiss, crossCheck and disasterRecovery`,
    },
    {
      version: "1.5",
      since: "0.6.0",
      adds: "parts and messages beside texts, map.designs.risks, notCovered.design.strategy, costPerLoss, meanTime, yearsBetweenLosses, ifRarer and faster in disasterRecovery, the gpuJob of a candidate, cheaperWithRisk, writeLatency and purchases.size in recommendation, setWith in its decisive assumptions, missReasons and missReason in comparison.rows, disasterRecovery.slowLink, the share and shareOfYears of a serverFailure",
    },
    {
      version: "1.6",
      since: "0.7.0",
      adds: "failureTable, obstacle.platformLimits, obstacle.ifStateless, recommendation.changesFromToday, recommendation.tunedTimeouts, disasterRecovery.steps, recommendation.serverSteps, recommendation.checkpoints, gpuJob.inputs, disasterRecovery.replica, staffCostPerYear and cheaperWithoutStaff in recommendation, and storage and network where the class of a target is named",
    },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.7",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, the purchase of a training job, robustness.decisive.tryWith, currentSetup, the verdict of each option, obstacle.relaxations.narrowed, notCovered.design.verdicts, comparison.choices, comparison.dependsOnPrice, the choice of each row and of map.designs, nextStep, siteLossTurn, priceRanges, recommendation.acceptedFaults, recommendation.coordinators`,
    },
  ],
  "stack-plan": [
    { ...INITIAL_VERSION, since: "0.3.0" },
    { ...WITH_ASSESSMENT, version: "1.1", adds: `${WITH_ASSESSMENT.adds}, scope, measures, release, targets.unmet` },
    {
      ...WITH_WARNING_FIELD,
      version: "1.2",
      adds: `${WITH_WARNING_FIELD.adds}, targets.unmet.lostPlace, disasterRecovery`,
    },
    {
      version: "1.3",
      since: "0.6.0",
      adds: `warnings.parts, messages, overall, isSimulated, and ${SITE_RECOVERY_KEYS_0_6_0}`,
    },
    {
      ...WITH_FAILURE_TABLE,
      version: "1.4",
      adds: "failureTable, changes.settings, the priority of each step of a runbook, and for an inventory purchase, hosts and total",
    },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.5",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, uncoveredSiteLoss, ${SITE_RECOVERY_KEYS_0_8_0}`,
    },
  ],
  "recovery-plan": [
    { ...INITIAL_VERSION, since: "0.5.0" },
    {
      version: "1.1",
      since: "0.6.0",
      adds: `warnings.parts, messages, localChanges, overall, and ${SITE_RECOVERY_KEYS_0_6_0}`,
    },
    {
      ...WITH_FAILURE_TABLE,
      version: "1.2",
      adds: "failureTable, purchase, hosts, total, staffCostPerYear, restoreRate.overLink, the priority of each step of a runbook, and replica, restoredCopy, newLogInterval and movesBackupOffSite in tiers",
    },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.3",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, ${SITE_RECOVERY_KEYS_0_8_0}, ${BUILDABLE_KEYS}, disasterRecovery.host.clusters, ${SEARCH_KEYS_0_8_0}`,
    },
  ],
  "stack-compare": [
    { ...INITIAL_VERSION, since: "0.3.0" },
    { ...WITH_ASSESSMENT, version: "1.1", adds: `${WITH_ASSESSMENT.adds}, ${COMPARE_KEYS_0_4_0}` },
    { ...WITH_WARNING_FIELD, version: "1.2" },
    { ...WITH_RECOMMENDED, version: "1.3" },
    { ...WITH_DECIDING_ROW, version: "1.4" },
    { ...WITH_SUGGESTED, version: "1.5" },
  ],
  "stack-sweep": [
    ...SINCE_0_3_0,
    { ...WITH_APPROXIMATION, version: "1.3" },
    { ...WITH_DECIDING_ROW, version: "1.4" },
    { ...WITH_ALLOWED_DOWNTIME, version: "1.5" },
  ],
  sweep: [
    INITIAL_VERSION,
    RESULT_1_1,
    RESULT_1_2,
    { ...RESULT_1_3, adds: `${RESULT_1_3.adds}, points.domainLoss` },
    RESULT_1_4,
    RESULT_1_5,
    RESULT_1_6,
    RESULT_1_7,
  ],
  capacity: [
    INITIAL_VERSION,
    { version: "1.1", since: "0.3.0", adds: "capacityPerNode, minimumServed" },
    { ...WITH_ASSESSMENT, version: "1.2", adds: `${WITH_ASSESSMENT.adds}, outOfReach, headroom, purchase` },
    { ...WITH_WARNINGS, version: "1.3", adds: `${WITH_WARNINGS.adds}, steps.minimumNodes, ${PURCHASE_KEYS_0_5_0}` },
    { ...WITH_BUDGET, version: "1.4", adds: `${WITH_BUDGET.adds}, messages, solver, nodesWithoutSpare` },
    { ...WITH_NEEDS, version: "1.5" },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.6",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, latency, purchase.sizes.missesLatency, purchase.sizes.maxDowntimePerYear, purchase.sizes.verdict, purchase.sizes.lacksHeadroom, ${PURCHASE_KEYS_0_8_0}, purchase.withoutSpare`,
    },
  ],
  "pool-capacity": [
    { ...INITIAL_VERSION, since: "0.3.0" },
    {
      ...WITH_ASSESSMENT,
      version: "1.1",
      adds: `${WITH_ASSESSMENT.adds}, purchase, outOfReach, pools.purchase, pools.sizes.maintenanceDowntimePerYear`,
    },
    { ...WITH_WARNING_FIELD, version: "1.2", adds: `${WITH_WARNING_FIELD.adds}, ${PURCHASE_KEYS_0_5_0}` },
    { ...WITH_BUDGET, version: "1.3" },
    { ...WITH_NEEDS, version: "1.4", adds: `${WITH_NEEDS.adds}, pools.recommendation.cheaperHosts` },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.5",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, ${PURCHASE_KEYS_0_8_0}, ${SEARCH_KEYS_0_8_0}`,
    },
  ],
  "inventory-capacity": [
    { ...INITIAL_VERSION, since: "0.4.0" },
    {
      ...WITH_WARNINGS,
      version: "1.1",
      adds: `${WITH_WARNINGS.adds}, density, today.density, today.canRebuild, today.isLimitedByPods, purchase.zoneLossUtilization, ${PURCHASE_KEYS_0_5_0}`,
    },
    { ...WITH_BUDGET, version: "1.2", adds: `${WITH_BUDGET.adds}, messages` },
    {
      ...WITH_NEEDS,
      version: "1.3",
      adds: `${WITH_NEEDS.adds}, failureTable, total, clusters.room, clusters.purchase, and designs, arrayBreakEven, isHostAssumed and leavesOut in purchase`,
    },
    {
      ...WITH_ALLOWED_DOWNTIME,
      version: "1.4",
      adds: `${WITH_ALLOWED_DOWNTIME.adds}, uncoveredSiteLoss, ${PURCHASE_KEYS_0_8_0}, ${BUILDABLE_KEYS}, ${SEARCH_KEYS_0_8_0}`,
    },
  ],
  verify: [INITIAL_VERSION],
  check: [
    INITIAL_VERSION,
    { version: "1.1", since: "0.2.0", adds: "review, moved" },
    { version: "1.2", since: "0.3.0", adds: "review.repository, review.endToEnd, comparison" },
    {
      version: "1.3",
      since: "0.4.0",
      adds: "assessment, review.assessment, release, the settings, caveats and isConditional of a finding, review.leftOut.shortText, the kind of a file in review.repository, and in review.endToEnd downtimeRange, questions, unconfirmedSinglePoints, unreadSettings, hasOnlyStores, services.status, targets.questions, the basis of evidence, singlePointSites, down, unknown, targets.verdict, targets.reason, services.impactPerYear and services.ownDowntimePerYear, and in comparison downtimeRange, changedQuestions, assumptions, lostServices, settingsChanges and usesBaseSettings",
    },
    { version: "1.4", since: "0.5.0", adds: "assessment.targets.lostPlace" },
    { ...WITH_ALLOWED_DOWNTIME, version: "1.5" },
  ],
  import: [
    { ...INITIAL_VERSION, since: "0.2.0" },
    { version: "1.1", since: "0.3.0", adds: "repository" },
    { version: "1.2", since: "0.4.0", adds: "leftOut.shortText, the kind of a file in repository" },
  ],
  fit: [
    { ...INITIAL_VERSION, since: "0.2.0" },
    { version: "1.1", since: "0.3.0", adds: "forecast, unknown, timeZone, serviceHours" },
    { version: "1.2", since: "0.8.0", adds: "namesHosts, ifOvernight" },
  ],
  part: [
    { ...INITIAL_VERSION, since: "0.2.0" },
    { version: "1.1", since: "0.3.0", adds: "printed.format" },
  ],
  nines: [INITIAL_VERSION, { version: "1.1", since: "0.3.0", adds: "perWeek" }],
  history: [INITIAL_VERSION, WITH_FORMAT_KEY, WITH_VERDICT],
  evidence: [INITIAL_VERSION, WITH_FORMAT_KEY, { ...WITH_VERDICT, adds: `${WITH_VERDICT.adds}, log` }],
} satisfies Readonly<Record<string, readonly FormatVersion[]>>;

type Format = keyof typeof FILE_FORMAT_VERSION_HISTORY;
type Document = Readonly<Record<string, unknown>>;

export interface FormatVersion {
  readonly version: string;
  /** The first release that writes it. */
  readonly since: string;
  /** What is new or different. */
  readonly adds: string;
  /** Converts a document from the previous version to this one. */
  readonly upgrade?: (older: Document) => Document;
}

/** Returns a format's name and current version, as stored files state them: "plan 1.1". */
export const getVersionedFormatName = (format: Format): string =>
  `${format} ${FILE_FORMAT_VERSION_HISTORY[format].at(-1)!.version}`;

/** Upgrades a stored document to the current version. Returns its version instead if that is too new to read. */
export function upgradeToCurrentFormat(
  document: Document,
  versions: readonly FormatVersion[],
): { readonly document: Document } | { readonly newer: string } {
  const stored = readVersion(document);
  if (parseMajor(stored) > parseMajor(versions.at(-1)!.version)) return { newer: stored };
  const index = versions.findIndex(({ version }) => version === stored);
  // An unknown minor version only adds keys.
  const later = index < 0 ? [] : versions.slice(index + 1);
  return { document: later.reduce((older, { upgrade }) => upgrade?.(older) ?? older, document) };
}

/** Returns the version that a document declares. Those of the first release may declare none. */
function readVersion({ format, formatVersion }: Document): string {
  const declared = typeof format === "string" ? format.split(" ").at(-1) : formatVersion;
  return typeof declared === "string" && /^\d+\.\d+$/.test(declared) ? declared : "1.0";
}

const parseMajor = (version: string): number => Number(version.split(".")[0]);
