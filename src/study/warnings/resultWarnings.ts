import type { ClusterDesign } from "../../architectures/architecture.js";
import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { meanConcurrentRepairs } from "../../cluster/repair/crewLoad.js";
import type { ScenarioWarning, ScenarioWarningContext } from "../../cluster/scenarioSection.js";
import { MECHANISM_SCENARIO_SECTIONS } from "../../cluster/scenarioSectionRegistry.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { advice, forTerminal, type Message, say, toText, toTypedText } from "../../input/format/messages/message.js";
import { formatNumber } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, serializeDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { roundDurationDown } from "../../input/units/roundDuration.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { findBackupOlderThanRpo, formatBackupOlderThanRpo } from "../../objectives/dataLoss/backupsOlderThanRpo.js";
import { listCoveredCauses } from "../../objectives/failures/modeledCauses.js";
import { explainUnmodeledDisruption } from "../../objectives/formatRtoRpoCompliance.js";
import { getRecoveryTargetForDisruption, listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { NO_EFFECT_WARNING_CODE } from "../../platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import { formatAdjustedSetting } from "../../platforms/shared/settings/validation.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { warnOfStorageAcrossSites } from "../dataLoss/assumedStorage.js";
import { evaluateRpo } from "../dataLoss/evaluateRpo.js";
import { warnOfUnknownData } from "../dataLoss/unknownData.js";
import { doesRpoCoverSplitBrain, warnOfUnmodeledSplitBrain } from "../dataLoss/unmodeledSplitBrain.js";
import { describeNetworkClients } from "../design/partitionClients.js";
import { warnOfDesignLimit } from "../platform/designLimits.js";
import { warnOfAssumedHosts } from "../platform/hostedOnNodes.js";
import { warnOfLostSyncStandbys } from "../platform/lostSyncStandbys.js";
import { warnOfManagedDatabase } from "../platform/managedDatabaseWarnings.js";
import { warnOfMembershipOnly } from "../platform/membershipOnly.js";
import { warnOfContradictoryModes, warnOfMissingDataMode, warnOfSingleCopy } from "../platform/platformDataModes.js";
import { listEnclosingOutages, warnOfFullStop } from "../platform/platformFullStop.js";
import { warnOfAssumedPlaces, warnOfAssumedSpread } from "../platform/platformPlacement.js";
import { warnOfPlatformQuorum } from "../platform/platformQuorum.js";
import { findStatedRerouting } from "../platform/statedRerouting.js";
import { warnOfSlowLink } from "../siteLoss/slowLinkWarning.js";
import { warnOfUnsafeLoad } from "../workload/loadHeadroom.js";
import { listWorkloadWarnings } from "../workload/workloadTrackers.js";
import { warnOfFailoverWithoutOutage } from "./failoverWithoutOutage.js";
import { listInputNotices } from "./inputWarnings.js";
import { describeDefaultLicense } from "./licenseWarnings.js";
import { describeUsualSafeguards, warnOfSplitBrain } from "./safeguardWarnings.js";
import { warnOfShortHeartbeat } from "./shortHeartbeat.js";
import { suggestShorterTimeout } from "./suggestShorterTimeout.js";

const sections = Object.values(MECHANISM_SCENARIO_SECTIONS);

/** Lists the warnings about common mistakes that the scenario shows without any evaluation. */
export const listPreEvaluationWarnings = (scenario: Scenario, design: ClusterDesign): ScenarioWarning[] => [
  ...listInputNotices(scenario),
  ...warnOfDesignLimit(scenario),
  ...warnOfMissingDataMode(scenario),
  ...warnOfContradictoryModes(scenario),
  ...warnOfPlatformQuorum(scenario),
  ...warnOfChangedSettings(scenario),
  ...(scenario.platform?.warnings ?? []),
  ...warnOfMembershipOnly(scenario),
  ...warnOfManagedDatabase(scenario),
  ...warnOfRepairBacklog(scenario),
  ...warnOfUnusedSettings(scenario),
  ...warnOfUnusedSwitchover(scenario, design),
  ...warnOfFailoverWithoutOutage(scenario, design),
  ...warnOfSlowDetection(scenario),
  ...warnOfShortHeartbeat(scenario),
  ...warnOfUnjudgedClasses(scenario, design),
  ...warnOfNoHeadroom(scenario),
  ...warnOfSlowLink({ scenario, design }),
  ...warnOfNoDataCopy(scenario, design),
  ...warnOfOrdinaryServers(scenario),
];

/** Lists all warnings of a result. */
export function listResultWarnings(
  scenario: Scenario,
  design: ClusterDesign,
  metrics: ModelMetrics,
): ScenarioWarning[] {
  const unsafe = warnOfUnsafeLoad(scenario, design);
  const ofSections = listScenarioSectionWarnings(scenario, metrics);
  return [
    ...describeUsualSafeguards(scenario, design),
    ...describeDefaultLicense(scenario),
    // The warning of a collapse says more than that of too little capacity.
    ...listPreEvaluationWarnings(scenario, design).filter(({ code }) => code !== "overload" || unsafe.length === 0),
    // A plan buys the machines that its designs assume.
    ...(scenario.needs ? [] : warnOfAssumedHosts(scenario, 1)),
    ...warnOfStaleBackup(scenario, design, metrics),
    ...ofSections,
    ...warnOfStorageAcrossSites(scenario),
    ...warnOfSplitBrain(scenario, ofSections),
    ...unsafe,
    ...describeNetworkClients(scenario),
    ...warnOfSingleCopy(scenario),
    ...(doesRpoCoverSplitBrain(scenario.objectives) ? warnOfUnmodeledSplitBrain(scenario) : []),
    ...(scenario.state === "stateful" || scenario.objectives.rpo !== undefined ? warnOfUnknownData(scenario) : []),
    ...warnOfLostSyncStandbys(scenario),
    ...(scenario.needs?.survive === "zone" ? warnOfAssumedPlaces(scenario) : warnOfAssumedSpread(scenario)),
    ...(listEnclosingOutages(scenario).length > 0 ? warnOfFullStop(scenario, false) : []),
    ...listWorkloadWarnings(scenario, design),
    ...metrics.warnings,
  ];
}

function warnOfChangedSettings({ platform }: Scenario): ScenarioWarning[] {
  return (platform?.changes ?? []).map((change) => ({
    code: "setting-not-as-given",
    text: `${formatPlatformName(platform!.name)}: ${formatAdjustedSetting(change)}`,
  }));
}

/** Warns that with too few crews a large cluster breaks down permanently, which no other metric would explain. */
function warnOfRepairBacklog({ spec }: Scenario): ScenarioWarning[] {
  const { crews, sites = [], network, autoscaling } = spec;
  const domains = [...sites, ...(network?.racks ?? [])];
  const concurrent = meanConcurrentRepairs(spec);
  if (concurrent < crews || autoscaling || domains.some((domain) => domain.crews !== undefined)) return [];
  const summary = `on average ${formatNumber(concurrent, 2)} nodes need repair at once, but there ${crews === 1 ? "is only 1 repair crew" : `are only ${crews} repair crews`}`;
  return [
    {
      code: "repairs-pile-up",
      ...toTypedText(say`${summary}, so failed nodes pile up${advice`. Set crews: ${Math.floor(concurrent) + 1}`}`),
    },
  ];
}

/** The warning code for a general `detection` or `mttr` that every failure mode overrides. */
export const OVERRIDDEN_SETTING_WARNING_CODE = "said-in-vain";

function warnOfUnusedSettings({ general, spec, platform }: Scenario): ScenarioWarning[] {
  const mode = spec.classes[0]?.modes[0]?.name;
  return Object.entries(general).flatMap(([field, isUsed]) => {
    if (isUsed) return [];
    const instead =
      platform && field === "detection"
        ? say`the settings of ${formatPlatformName(platform.name)} determine the detection time${advice`. Change them with platform.settings${forTerminal(" or --set")}`}`
        : say`every failure mode has its own value${advice`. Set it per failure mode, as in failures: {${mode}: {${field}: VALUE}}`}`;
    return [
      {
        code: OVERRIDDEN_SETTING_WARNING_CODE,
        ...toTypedText(
          say`the top-level ${field === "mttr" ? "repair time (mttr)" : field} has no effect, because ${instead}`,
        ),
        field,
      },
    ];
  });
}

function warnOfUnusedSwitchover({ spec }: Scenario, { model }: ClusterDesign): ScenarioWarning[] {
  const index = (spec.maintenance ?? []).findIndex(({ moves }) => moves);
  if (index < 0 || !isClusterModel(model) || model.cluster.hasSpares) return [];
  const text = "maintenance.moves has no effect, because there is no standby to switch over to";
  return [{ code: NO_EFFECT_WARNING_CODE, text, field: `maintenance.${index}.moves` }];
}

const SLOW_DETECTION_WARNING_CODE = "detection-exceeds-rto";

/** Rewords the warning of a slow detection for an RTO that is met. Its verdict has counted those failures, and found them rare. */
export const qualifySlowDetection = (
  scenario: Scenario,
  warnings: readonly ScenarioWarning[],
  isRtoMet: boolean,
): readonly ScenarioWarning[] =>
  isRtoMet && warnings.some(({ code }) => code === SLOW_DETECTION_WARNING_CODE)
    ? [...warnings.filter(({ code }) => code !== SLOW_DETECTION_WARNING_CODE), ...warnOfSlowDetection(scenario, true)]
    : warnings;

function warnOfSlowDetection(scenario: Scenario, isRtoMet = false): ScenarioWarning[] {
  const { objectives, spec } = scenario;
  if (objectives.rtoFrom === "declaration" || findStatedRerouting(scenario)) return [];
  const modesByText = new Map<string, { times: Message; names: Set<string> }>();
  for (const { name, detection, disruption = "node" } of spec.classes.flatMap((kind) => kind.modes)) {
    const rto = getRecoveryTargetForDisruption(objectives.rto, disruption);
    if (rto === undefined || detection.mean <= rto) continue;
    const times = say`takes ${formatDuration(detection.mean)}, which alone exceeds the RTO of ${formatDuration(rto)}${isRtoMet ? ". The RTO is met only because such failures are rare" : suggestFix(scenario, name, rto)}`;
    const names = modesByText.get(toText(times))?.names ?? new Set<string>();
    modesByText.set(toText(times), { times, names: names.add(name) });
  }
  return [...modesByText.values()].map(({ times, names }) => {
    return {
      code: SLOW_DETECTION_WARNING_CODE,
      ...toTypedText(say`detecting ${joinWithAnd([...names], "or")} failures ${times}`),
    };
  });
}

function suggestFix({ platform, spec, objectives }: Scenario, mode: string, rto: number): Message {
  const fault = spec.nodes > 1 ? platform?.faults[mode] : undefined;
  if (platform && fault) {
    const setting = suggestShorterTimeout(platform, fault, rto, objectives.rtoAt);
    return setting
      ? advice`. To meet it, use ${forTerminal("--set ")}${setting}`
      : `. No single ${formatPlatformName(platform.name)} setting can fix that`;
  }
  const takeover = spec.nodes > 1 ? spec.takeover.law.mean : 0;
  if (takeover >= rto) return `. The failover time of ${formatDuration(takeover)} must also be shorter`;
  const every = serializeDuration(roundDurationDown((rto - takeover) / 3));
  return advice`. The slowest heartbeat that meets it is detection: {heartbeat: {every: ${every}, misses: 3}}`;
}

/** Warns that a lost disk loses the data, even if the user asks only about uptime. */
function warnOfNoDataCopy({ state, spec, siteLoss }: Scenario, { recoveryPoint }: ClusterDesign): ScenarioWarning[] {
  if (state !== "stateful" || recoveryPoint !== "none") return [];
  if (spec.backup.isKept || keepsReplica(siteLoss.recovery.strategy)) return [];
  return [
    {
      code: "no-copy",
      ...toTypedText(
        say`the data has no backup or replica, so a disk failure loses it permanently${advice`. Add a backup section, or set state: stateless`}`,
      ),
    },
  ];
}

/** Warns when a training job runs on the failure rate of servers without GPUs. */
function warnOfOrdinaryServers({ spec, assumptions }: Scenario): ScenarioWarning[] {
  const isAssumed = assumptions.some(({ what }) => what === "failures.hardware.life");
  const hasGpus = spec.classes.some(({ modes }) => modes.some(({ name }) => /gpu/i.test(name)));
  if (spec.checkpoints === undefined || !isAssumed || hasGpus) return [];
  const text = say`the failure rates are those of ordinary servers, but GPU servers fail 27 times as often${advice`. Give the number of GPUs instead of nodes${forTerminal(", such as --gpus 1024,")} for their failures, prices and spares`}`;
  return [{ code: "no-gpu-failures", ...toTypedText(text) }];
}

/** Warns of objectives for disruption classes that the model lacks, which are neither met nor missed. */
function warnOfUnjudgedClasses({ objectives }: Scenario, { model }: ClusterDesign): ScenarioWarning[] {
  const { rto, rpo } = withoutSiteLoss(objectives);
  const stated = [...listRtoRpoTargets(rto), ...listRtoRpoTargets(rpo)].flatMap(({ of }) => of ?? []);
  return [...new Set(stated)]
    .filter((of) => listCoveredCauses(model, { of }).length === 0)
    .map((of) => ({
      code: "class-not-in-model",
      text: `the target for ${of} incidents cannot be evaluated: ${explainUnmodeledDisruption(of)}`,
    }));
}

/**
 * Warns if losing one node causes overload. Applies only where nodes share the load; otherwise an idle spare replaces
 * the node.
 */
function warnOfNoHeadroom({ spec, architecture }: Scenario): ScenarioWarning[] {
  const { load, nodes, need } = spec;
  if (!createArchitectureTraitsLookup(architecture).design.sharesLoad) return [];
  const left = load ? (nodes - 1) * load.capacityPerNode : 0;
  if (load && left < load.demand) {
    const share = formatPercent(left / load.demand, 2);
    const demand = spec.pattern ? "peak load" : "load";
    return [{ code: "overload", text: `if one node fails, the others can carry only ${share} of the ${demand}` }];
  }
  if (need !== nodes) return [];
  return [{ code: "no-spare", text: `the service needs all ${nodes} nodes, so any node failure takes it down` }];
}

/**
 * Explains an RPO that is not met, if a copy that some recovery relies on can be older than it. It names the oldest, taken
 * from the RPO verdict.
 */
function warnOfStaleBackup(scenario: Scenario, design: ClusterDesign, metrics: ModelMetrics): ScenarioWarning[] {
  const rpo = scenario.objectives.rpo === undefined ? null : evaluateRpo(scenario, design, metrics, true);
  if (!rpo || rpo.verdict === "met") return [];
  const judged = rpo.byClass ? Object.values(rpo.byClass) : [rpo];
  const stale = judged.flatMap((result) => {
    const copy = findBackupOlderThanRpo(result);
    return copy ? [{ ...copy, objective: result.objective! }] : [];
  });
  const worst = stale.sort((a, b) => b.maxAge - a.maxAge)[0];
  if (!worst) return [];
  const text = `${(worst.attempts ?? 1) > 1 ? formatBackupOlderThanRpo(worst) : `the newest complete ${worst.name} can be ${formatDuration(worst.maxAge)} old`}, which exceeds the RPO of ${formatDuration(worst.objective)}`;
  return [{ code: "backup-exceeds-rpo", text }];
}

/** Collects the warnings of the individual scenario sections, which depend on the unavailability. */
export function listScenarioSectionWarnings(
  { spec, architecture, state, platform }: Scenario,
  {
    perService,
    solver,
  }: Pick<ModelMetrics, "solver"> & { readonly perService: Pick<ModelMetrics["perService"], "unavailability"> },
): ScenarioWarning[] {
  const { mean, high } = perService.unavailability;
  const context: ScenarioWarningContext = {
    ...createArchitectureTraitsLookup(architecture),
    architecture,
    state,
    onPlatform: platform !== undefined,
    isSolved: !usesSimulation(solver),
    unavailability: mean ?? high,
  };
  return sections.flatMap((section) => section.warnings?.(spec, context) ?? []);
}

/** The risks to the newest copy of the data that the model omits, by recovery point. */
const UNMODELED_DATA_RISKS: Readonly<Record<ClusterDesign["recoveryPoint"], string>> = {
  shared: "shared storage failures, and data loss in storage replication",
  replicas: "data corruption and accidental deletion, which replication copies to every replica",
  copy: "data corruption and accidental deletion, which replication copies to every replica",
  backup: "backups that fail to restore",
  checkpoint: "checkpoints that fail to restore",
  none: "backups that fail to restore",
};

function describeDataRisks(spec: Scenario["spec"], { recoveryPoint }: ClusterDesign): string {
  const { storage, backup, disruptions } = spec;
  const corruption = spec.corruption ?? spec.silentCorruption;
  if (
    backup.success !== undefined &&
    (corruption || UNMODELED_DATA_RISKS[recoveryPoint] === UNMODELED_DATA_RISKS.backup)
  )
    return "a fault that spoils all backups alike, since attempts at a restore fail independently";
  if (corruption) return UNMODELED_DATA_RISKS.backup;
  if (!storage && recoveryPoint === "shared" && disruptions?.some(({ mending }) => mending === "storage"))
    return "data loss on the shared storage or in storage replication";
  return storage && recoveryPoint === "shared"
    ? "data corruption and accidental deletion, which redundant disks do not prevent"
    : UNMODELED_DATA_RISKS[recoveryPoint];
}

/** Lists what this run does not model. */
export function listUnmodeledEffects({ spec }: Scenario, design: ClusterDesign): string[] {
  return [...sections.flatMap((section) => section.omissions?.(spec) ?? []), describeDataRisks(spec, design)];
}
