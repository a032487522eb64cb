import type {
  ClusterSpec,
  FailoverTimingVariant,
  FailureModeSpec,
  PlatformFaultResponseTiming,
  PlatformTimingByNodeLossKind,
} from "../../cluster/clusterSpec.js";
import { INFINITE_TIME_DISTRIBUTION } from "../../cluster/faultInjection/injectedFault.js";
import { addStartTime } from "../../cluster/node/statedTimes.js";
import { isReplicaCrash } from "../../cluster/stack/pools/poolFailures.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { explainSingleCopy } from "../../platforms/clusterRules/dataModes.js";
import { doWritesNeedQuorum } from "../../platforms/clusterRules/writeQuorum.js";
import type { FaultKind, PlatformFailoverModel } from "../../platforms/platformFailoverModel.js";
import { findStartingFault } from "../../platforms/platformFailoverModel.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { getPlatform } from "../../platforms/registry.js";
import { isDiskFault } from "../../platforms/shared/incident/diskFaults.js";
import type { ResolvedPlatform, RtoMeasurementPoint, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { FailoverTimeDistributions } from "../../solvers/simulation/drill/failoverTimeDistributions.js";
import { applyRecoveryLimits } from "./applyRecoveryLimits.js";
import { applyEvictionStall } from "./evictionStall.js";
import { applyPlatformClientRouting } from "./platformClientRouting.js";
import { type DerivedPlatform, distillFault, launchesNodes, meanIncidentTime } from "./platformFaultTiming.js";
import { findFullStopSpec, findUnflushedWrites } from "./platformFullStop.js";
import { derivePlatformPartitionBehavior } from "./platformPartitionBehavior.js";
import { assumeNeedInZones } from "./platformPlacement.js";
import { applyPlatformQuorum, assumeNeedOfDataStore, describeNodeRequirement } from "./platformQuorum.js";
import { addClientDelayToStatedTimes, distillWithRerouting, listFailoverIncidents } from "./platformStatedTimes.js";
import { listNetworkFaults } from "./sampleNetworkFaultHandling.js";
import { addStallFailureModes } from "./stallFailureModes.js";

/** A failure mode as the platform changes it, with a note that explains the change. */
interface ModeReplacement {
  readonly mode: FailureModeSpec;
  /** The fields of the mode that the platform now determines. */
  readonly fields: readonly ("detection" | "repair" | "crew" | "recovery")[];
  readonly note: string;
}

/** Merges the failure modes that have the same note into one line. */
function groupNotes(platform: string, replacements: readonly ModeReplacement[]): string[] {
  const modes = (text: string) => replacements.filter(({ note }) => note === text).map(({ mode }) => mode.name);
  return [...new Set(replacements.map(({ note }) => note))].map(
    (text) => `Platform ${formatPlatformName(platform)}, ${joinWithAnd([...new Set(modes(text))])} failures: ${text}.`,
  );
}

/**
 * Applies the platform's detection and failover to a scenario's failure modes, and adds its stalls: those of nodes as
 * failure modes, and that of writes during an eviction.
 */
export function applyPlatformFailoverTiming(scenario: Scenario): Scenario {
  const timed = applyPlatformDistributions(applyPlatformClientRouting(scenario));
  return applyEvictionStall(applyRecoveryLimits(addStallFailureModes(timed)));
}

/** Applies the platform of a workload that has its own settings, reusing what was sampled for that of its pool. */
export function applyWorkloadPlatformTiming(own: Scenario, pool: Scenario): Scenario {
  const platform: DerivedPlatform | undefined = own.platform && { ...own.platform, base: pool.platform };
  return applyPlatformFailoverTiming({ ...own, platform });
}

/**
 * Replaces each failure mode's detection and failover times with distributions distilled from the platform's protocol.
 * Whatever the platform does not model is kept and listed in the notes.
 */
function applyPlatformDistributions(given: Scenario): Scenario {
  const { platform } = given;
  if (platform === undefined || platform.notes !== undefined) return given;
  const scenario = given.spec.nodes < 2 ? given : addClientDelayToStatedTimes(given, platform);
  const { spec } = scenario;
  if (spec.nodes < 2)
    return {
      ...scenario,
      spec: { ...spec, ...applyPlatformQuorum(scenario, platform, false) },
      platform: {
        ...platform,
        notes: [
          `Platform ${formatPlatformName(platform.name)}: a single node cannot fail over, so the platform has no effect.`,
        ],
      },
    };
  const replace = (mode: FailureModeSpec) => replaceMode(scenario, platform, mode);
  const replacements = spec.classes.flatMap(({ modes }) => modes.map(replace));
  const protocol = getPlatform(platform.name);
  const networkFaults = listNetworkFaults(spec);
  const partitionHandling =
    networkFaults.length > 0 ? derivePlatformPartitionBehavior(scenario, platform, networkFaults) : undefined;

  const general = flattenAndDropFalsy(
    describeNodeRequirement(scenario, platform),
    partitionHandling?.note,
    describeUnchanged(platform, spec),
  );
  const notes = [
    ...groupNotes(platform.name, replacements),
    ...general.map((note) => `Platform ${formatPlatformName(platform.name)}: ${note}.`),
  ];
  const replaced = listReplacedAssumptions(scenario, protocol, replacements);
  return {
    ...scenario,
    spec: {
      ...spec,
      need: spec.need ?? assumeNeedInZones(scenario, platform) ?? assumeNeedOfDataStore(scenario, platform),
      evictions: protocol.evictions,
      singleCopy:
        scenario.state === "stateful" ? explainSingleCopy(platform.name, platform.settings, spec.nodes) : undefined,
      fullStop: findFullStopSpec(scenario),
      ...findUnflushedWrites(scenario, platform),
      byPlatform: buildPlatformResponses(scenario, platform),
      partitionHandling,
      writesNeedQuorum: doWritesNeedQuorum(platform.name, platform.settings),
      ...applyPlatformQuorum(scenario, platform, partitionHandling !== undefined),
      takeover: { ...spec.takeover, law: getStartupTime(scenario, platform) },
      classes: spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map((mode) => replace(mode).mode) })),
    },
    platform: { ...platform, notes, replacedAssumptions: replaced },
    assumptions: [...platform.assumptions, ...scenario.assumptions.filter((one) => !replaced.includes(one))],
    general: updateGeneralUsage(scenario, replacements),
  };
}

/** Marks the general `detection` as unused if the platform replaces it in every failure mode. */
const updateGeneralUsage = ({ general }: Scenario, replacements: readonly ModeReplacement[]): Scenario["general"] =>
  general.detection && replacements.every(({ fields }) => fields.includes("detection"))
    ? { ...general, detection: false }
    : general;

/**
 * Returns a failure mode with the platform's detection and failover for a fault; unchanged if the platform does not
 * model that fault.
 */
export function applyPlatformToFailureMode(
  scenario: Scenario,
  mode: FailureModeSpec,
  injected: FaultKind,
): FailureModeSpec {
  const { platform, spec } = scenario;
  if (platform === undefined || spec.nodes < 2) return mode;
  const protocol = getPlatform(platform.name);
  // A killed process is what the failure mode "application" describes.
  const { application } = platform.faults;
  if (injected === "kill" && application === undefined) return { ...mode, recovery: "in-place" };
  const fault = injected === "kill" && application === "databaseKill" ? application : injected;
  if (!protocol.faults.includes(fault)) return mode;
  const distributions = distillWithRerouting(scenario, platform, fault);
  if (typeof distributions === "string")
    return isUnwatchedCrash(platform, mode, fault) ? mode : { ...mode, detection: INFINITE_TIME_DISTRIBUTION };
  // No restart cures a fault that lasts until the experiment clears it.
  const isCurable = mode.repair !== INFINITE_TIME_DISTRIBUTION && !mode.restarts;
  const isInPlace = protocol.inPlace?.includes(fault) && !launchesNodes(protocol) && distributions.classes.length > 0;
  return isCurable && isInPlace
    ? withPlatformRestart(mode, distributions)
    : withPlatformFailover(mode, distributions, spec);
}

/** Returns the failure mode with the platform's restart in place as its recovery. */
const withPlatformRestart = (
  mode: FailureModeSpec,
  { detection, classes }: FailoverTimeDistributions,
): FailureModeSpec => ({
  ...mode,
  detection,
  repair: mode.isRestartStated ? mode.repair : mixRecoveryTimes(classes),
  needsCrew: false,
  recovery: "in-place",
  isPlatformRestart: true,
});

/** Returns the failure mode with the platform's failover as its recovery. */
const withPlatformFailover = (
  mode: FailureModeSpec,
  distributions: FailoverTimeDistributions,
  spec: ClusterSpec,
): FailureModeSpec => ({
  ...mode,
  ...toFaultResponse(distributions, spec),
  recovery: "failover",
});

/**
 * Returns the detection and failover of a fault. If the platform never recovers by itself an operator does, as after a
 * failed failover.
 */
function toFaultResponse(times: FailoverTimeDistributions, { takeover }: ClusterSpec): PlatformFaultResponseTiming {
  const { detection, classes } = times;
  const byPerson = [{ share: 1, detection, recovery: takeover.manual }];
  return { detection, incidents: classes.length > 0 ? listFailoverIncidents(times, takeover) : byPerson };
}

/**
 * Builds the platform's response to any other loss of a node: a lost host or a graceful shutdown. A shutdown is known
 * at once, so the whole incident counts as failover.
 */
function buildPlatformResponses(scenario: Scenario, platform: ResolvedPlatform): PlatformTimingByNodeLossKind {
  const { spec, objectives } = scenario;
  const protocol = getPlatform(platform.name);
  const lost = distillWithRerouting(scenario, platform, "hostLoss");
  const planned = { ...platform, settings: { ...platform.settings, ...protocol.plannedWork } };
  const stopped =
    movesOnStop(protocol) && !spec.takeover.stated ? listIncidentClasses(planned, "stop", objectives.rtoAt) : [];
  const recovery = stopped.length > 0 ? addStartTime(mixIncidentTimes(stopped), spec.takeover) : spec.takeover.law;
  const detection = immediate();
  return {
    hostLoss:
      typeof lost === "string"
        ? undefined
        : launchesNodes(protocol)
          ? { detection: lost.detection }
          : toFaultResponse(lost, spec),
    stop: {
      detection,
      incidents: [{ share: 1, detection, recovery }],
      moves: protocol.runsGuests?.(platform.settings) ? immediate() : undefined,
    },
  };
}

/** Checks whether a platform moves the workload off a node that is shut down gracefully. */
const movesOnStop = ({ faults, inPlace = [] }: PlatformFailoverModel<object>): boolean =>
  faults.includes("stop") && !inPlace.includes("stop");

/** Returns the time that work waiting for a node takes to start on one. */
function getStartupTime({ spec, objectives }: Scenario, platform: ResolvedPlatform): Distribution {
  const fault = findStartingFault(getPlatform(platform.name), platform.settings);
  const started = fault && !spec.takeover.stated ? listIncidentClasses(platform, fault, objectives.rtoAt) : [];
  return started.length > 0 ? addStartTime(mixRecoveryTimes(started), spec.takeover) : spec.takeover.law;
}

/** Lists the classes of incident from which a platform recovers by itself. */
function listIncidentClasses(
  platform: ResolvedPlatform,
  fault: FaultKind,
  at: RtoMeasurementPoint,
): readonly FailoverTimingVariant[] {
  const distributions = distillFault(platform, fault, at);
  return typeof distributions === "string" ? [] : distributions.classes;
}

function replaceMode(scenario: Scenario, platform: ResolvedPlatform, mode: FailureModeSpec): ModeReplacement {
  const { name, faults } = platform;
  const fault = Object.hasOwn(faults, mode.name) ? faults[mode.name] : undefined;
  const protocol = getPlatform(name);
  const unchanged = (why: string): ModeReplacement => ({
    mode,
    fields: [],
    note: `the scenario's detection and failover times apply, because ${why}`,
  });
  if (fault === undefined && isReplicaCrash(mode) && protocol.runsGuests?.(platform.settings))
    return unchanged(`${name} does not watch the processes in a guest, and the guest restarts them itself`);
  if (fault === undefined)
    return unchanged(
      `this failure mode is not mapped to a platform fault. Map it with platform.faults: {${mode.name}: ${protocol.faults[0]}}`,
    );
  if (!protocol.faults.includes(fault)) return unchanged(`the ${name} model has no ${fault} fault`);
  const { rtoAt } = scenario.objectives;
  const distributions = distillWithRerouting(scenario, platform, fault);
  if (typeof distributions === "string" && isDiskFault(fault)) {
    return {
      mode: withPlatformFailover(mode, { detection: mode.detection, classes: [], sampled: 0 }, scenario.spec),
      fields: ["recovery"],
      note: `${name} never detects a ${fault} fault. An operator fails over manually, after the scenario's detection time plus manualRecovery`,
    };
  }
  if (typeof distributions === "string" && isUnwatchedCrash(platform, mode, fault))
    return unchanged(`${name} does not watch the process, and its supervisor restarts it`);
  if (typeof distributions === "string") {
    return {
      mode: { ...mode, detection: sumDistributions([mode.detection, scenario.spec.takeover.manual]) },
      fields: [],
      note: `${name} never detects a ${fault} fault. An operator starts recovery after the scenario's detection time plus manualRecovery`,
    };
  }
  const { detection, classes, sampled } = distributions;
  const source =
    sampled === 0 ? `an exact model of the ${fault} fault` : `${formatInteger(sampled)} simulated ${fault} faults`;
  const describe = (what: string) => `${what} times come from ${source}`;
  const { stated, start } = scenario.spec.takeover;
  const describeRecovery = (kind: "restart" | "failover", isStated: boolean): string => {
    const then = start && !(isStated && kind === "restart") ? ", and then the application starts" : "";
    if (isStated) return `${describe("detection")}. The scenario's ${kind} time follows${then}`;
    return `${describe(`detection and ${kind}`)}${then || `. ${describeOutageEnd(platform, fault, rtoAt)}`}`;
  };
  const isInPlace = protocol.inPlace?.includes(fault) === true && classes.length > 0;
  if (isInPlace && scenario.spec.autoscaling && launchesNodes(protocol) && !mode.restarts) {
    return {
      mode: { ...mode, detection, needsCrew: true, recovery: "failover" },
      fields: ["detection", "repair", "crew", "recovery"],
      note: `${describe("detection")}. The autoscaling section determines when a new node is ready`,
    };
  }
  if (isInPlace && !mode.restarts) {
    return {
      mode: withPlatformRestart(mode, distributions),
      fields: ["detection", "repair", "crew", "recovery"],
      note: describeRecovery("restart", mode.isRestartStated === true),
    };
  }
  if (isInPlace || (mode.recovery === "in-place" && !isDefaulted(scenario, mode, "recovery"))) {
    const stays = isInPlace ? "starts with the restarts set in the scenario" : "happens in place, without a failover";
    return {
      mode: { ...mode, detection },
      fields: ["detection"],
      note: `${describe("detection")}. Recovery ${stays}`,
    };
  }
  return {
    mode: withPlatformFailover(mode, distributions, scenario.spec),
    fields: ["detection", "recovery"],
    note:
      classes.length > 0
        ? describeRecovery("failover", stated !== undefined)
        : `${name} does not recover from a ${fault} fault automatically, so an operator does (manualRecovery)`,
  };
}

/** Checks whether a fault that the platform misses is the crash of a process that has a supervisor of its own. */
const isUnwatchedCrash = ({ name, settings }: ResolvedPlatform, mode: FailureModeSpec, fault: FaultKind): boolean =>
  isReplicaCrash(mode) && (fault === "databaseKill" || (fault === "kill" && !getPlatform(name).runsGuests?.(settings)));

/**
 * Returns the recovery time over all incident classes: a restart in place does not depend on how soon the fault was
 * detected.
 */
const mixRecoveryTimes = (classes: readonly FailoverTimingVariant[]): Distribution =>
  mixOverClasses(classes, ({ recovery }) => recovery);

/** Returns the time from the fault to the end of the incident, over all incident classes. */
const mixIncidentTimes = (classes: readonly FailoverTimingVariant[]): Distribution =>
  mixOverClasses(classes, ({ detection, held, recovery }) =>
    sumDistributions([detection, ...(held ? [held] : []), recovery]),
  );

function mixOverClasses(
  classes: readonly FailoverTimingVariant[],
  getDistribution: (incident: FailoverTimingVariant) => Distribution,
): Distribution {
  const parts = classes.map((incident) => ({ weight: incident.share, distribution: getDistribution(incident) }));
  return parts.length === 1 ? parts[0]!.distribution : mixture({ parts });
}

/** Describes when an outage counts as over, with the mean times until the server and the clients are back. */
function describeOutageEnd(platform: DerivedPlatform, fault: FaultKind, at: RtoMeasurementPoint): string {
  if (platform.omitsMeans) return "";
  const [server, clients] = (["server", "clients"] as const).map((end) =>
    meanIncidentTime(distillFault(platform, fault, end)),
  );
  if (server === undefined || clients === undefined) return "The outage lasts until an operator restores service";
  const means = `On average, service is restored after ${formatDuration(server)} and clients recover after ${formatDuration(clients)}`;
  return at === "clients"
    ? `${means}. Downtime counts until clients recover`
    : `${means}. Downtime counts until service is restored, as set by rtoAt`;
}

/** Describes how the platform handles events other than failure modes, and which settings it leaves unchanged. */
function describeUnchanged({ name, settings }: ResolvedPlatform, { takeover }: ClusterSpec): string[] {
  const protocol = getPlatform(name);
  const migratesLive = protocol.runsGuests?.(settings);
  const own = ["the failover success rate"];
  if (takeover.stated || !findStartingFault(protocol, settings)) own.push("the startup time on a repaired node");
  if ((takeover.stated || !movesOnStop(protocol)) && !migratesLive) own.push("the switchover time for maintenance");
  const stop = migratesLive
    ? ". Maintenance migrates workloads without downtime, unless maintenance.moves sets a duration"
    : movesOnStop(protocol)
      ? ", and maintenance as a graceful shutdown (stop)"
      : "";
  return [
    `site failures and correlated failures are treated as a host failure (hostLoss)${stop}`,
    `the scenario still sets ${joinWithAnd(own)}${takeover.start ? "" : ". To add the application's startup and warm-up, set startTime"}`,
  ];
}

/** Lists the scenario's defaults that the platform replaces. */
function listReplacedAssumptions(
  scenario: Scenario,
  protocol: PlatformFailoverModel<object>,
  replacements: readonly ModeReplacement[],
): Scenario["assumptions"] {
  const superseded = new Set(
    replacements.flatMap(({ mode, fields }) => fields.map((field) => `failures.${mode.name}.${field}`)),
  );
  if (replacements.every(({ fields }) => fields.includes("detection"))) superseded.add("detection");
  if (findStartingFault(protocol, scenario.platform!.settings) && movesOnStop(protocol)) superseded.add("takeover");
  return scenario.assumptions.filter(({ what }) => superseded.has(what));
}

/** Checks whether a field of a failure mode was left at its default, in which case the platform decides. */
function isDefaulted({ assumptions }: Scenario, { name }: FailureModeSpec, field: string): boolean {
  return assumptions.some(({ what }) => what === `failures.${name}.${field}`);
}
