import { ObserverEventKind } from "../../cluster/nodeRolesAndEventKinds.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import { buildLinearHistogram, countInfiniteDurations, summarizeDurations } from "../../metrics/durationStatistics.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import {
  failoverLeavesTwoWriters,
  getPartitionServingRules,
  isNetworkIsolationFault,
} from "../../platforms/partitionServingRules.js";
import { getPlatform } from "../../platforms/registry.js";
import { createFailoverModelWithClients } from "../../platforms/shared/clients/failoverWithClients.js";
import { isDiskFault } from "../../platforms/shared/incident/diskFaults.js";
import type {
  DrillThresholdCheck,
  DrillTimelineEvent,
  InjectedFaultOutcome,
  PlatformDrillResult,
} from "../../results/drillResult.js";
import { createRtoThreshold, type DrillThreshold, meetsThreshold } from "../../scenario/drill/passThresholds.js";
import type { DrillSpec, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { simulateFailoverIncident } from "../../solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../solvers/simulation/stepwiseSimulation.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { DEFAULT_RUN_OPTIONS } from "../method/solverRunOptions.js";
import { warnOfNoOpClientSettings } from "./noOpClientSettings.js";
import { runTrialsInParallelBatches } from "./parallelTrials.js";

/** Times in seconds from the fault, per trial; +Infinity if the event never occurred. */
interface DrillTrials {
  readonly detected: Float64Array;
  readonly restored: Float64Array;
  /** The seconds for which the service was down. */
  readonly down: Float64Array;
  readonly reached: Float64Array;
  /** The number of trials in which another node took over. */
  readonly failovers: number;
  /** The number of trials in which the faulted node kept the service. */
  readonly riddenOut: number;
}

const BINS = 16;

/**
 * Injects the fault of a scenario's drill in each trial. Quantiles have order-statistic confidence intervals at
 * `level`.
 * @throws RangeError if a trial does not terminate.
 */
export function simulatePlatformDrill(
  scenario: Scenario,
  drill: DrillSpec,
  level = DEFAULT_RUN_OPTIONS.level,
  progress: ProgressCallback = () => {},
): PlatformDrillResult {
  const trials = runTrials(scenario.seed, drill, progress);
  const timeToDetect = summarizeDurations(trials.detected, level);
  const timeToRecover = summarizeDurations(trials.restored, level);
  const timeToClients = summarizeDurations(trials.reached, level);
  const times = { ttd: timeToDetect, ttr: timeToRecover, ttrClients: timeToClients };
  const thresholds = listThresholds(scenario, drill).map((absence) => judgeThreshold(absence, times));
  const { rtoAt } = scenario.objectives;
  const rto = getRecoveryTargetForDisruption(scenario.objectives.rto, "node");
  return {
    formatVersion: "1.0",
    scenario: scenario.title,
    platform: drill.platform,
    fault: drill.fault,
    lasts: drill.lasts ?? null,
    absences: drill.absences.map((absence) => ({
      target: absence.target,
      kind: getAbsenceKind(absence),
      at: absence.at,
      lasts: absence.lasts ?? null,
    })),
    settings: { ...drill.settings },
    settingChanges: drill.changes,
    warnings: [...drill.warnings, ...warnOfNoOpClientSettings(scenario.seed, drill)],
    seed: scenario.seed,
    passed: thresholds.every(({ passed }) => passed),
    thresholds,
    ...describeMedianTrial(scenario.seed, drill, trials),
    timeToDetect,
    timeToRecover,
    timeToClients,
    notDetected: countInfiniteDurations(trials.detected),
    notRecovered: countInfiniteDurations(trials.restored),
    serviceDown: summarizeDurations(trials.down, level),
    failovers: trials.failovers,
    riddenOut: trials.riddenOut,
    ...describePlatformReaction(drill, trials),
    unharmed: trials.down.filter((seconds) => seconds === 0).length,
    clientsNotBack: countInfiniteDurations(trials.reached),
    rto: rto === undefined ? null : { objective: rto, at: rtoAt },
    trials: { count: drill.trials, ...times },
    histogram: buildLinearHistogram(trials.restored.slice().sort(), BINS),
    assumptions: drill.assumptions,
    notes: listNotes(scenario, drill),
  };
}

/** Returns the platform's description of the fault's effects, apart from timing. */
function describePlatformReaction(
  { platform, settings, fault, lasts, trials }: DrillSpec,
  { riddenOut, restored, failovers }: DrillTrials,
) {
  const { told, disk } = getPlatform(platform);
  const { affected = null, oldLeader = null } = told?.(settings, fault) ?? {};
  const reaction = isDiskFault(fault) ? disk?.(settings)[fault] : undefined;
  const comesLate = lasts !== undefined && riddenOut + countInfiniteDurations(restored) < trials;
  return {
    affected,
    oldLeader: comesLate ? oldLeader : null,
    twoWriters: isNetworkIsolationFault(fault)
      ? failovers > 0 && failoverLeavesTwoWriters(getPartitionServingRules(platform, settings, 2), fault)
      : null,
    reaction: reaction ? `${reaction.does} (${reaction.source ?? "assumed"})` : null,
  };
}

function createSimulation(seed: string, { platform, fault, lasts, settings, absences }: DrillSpec): StepwiseSimulation {
  return new StepwiseSimulation(
    createFailoverModelWithClients(getPlatform(platform), settings, fault, lasts, absences),
    deriveRngKeyFromSeed(seed),
  );
}

function runTrials(seed: string, drill: DrillSpec, progress: ProgressCallback): DrillTrials {
  const seeded = { seed, drill };
  const blocks = runTrialsInParallelBatches(
    0,
    drill.trials,
    (from, count) => runTrialsTask(seeded, from, count),
    progress,
  );
  const times = (field: "detected" | "restored" | "reached" | "down") => {
    const all = new Float64Array(drill.trials);
    for (const [i, block] of blocks.entries()) all.set(block[field], i * blocks[0]![field].length);
    return all;
  };
  const count = (field: "failovers" | "riddenOut") => blocks.reduce((sum, block) => sum + block[field], 0);
  return {
    detected: times("detected"),
    restored: times("restored"),
    reached: times("reached"),
    down: times("down"),
    failovers: count("failovers"),
    riddenOut: count("riddenOut"),
  };
}

interface SeededDrill {
  readonly seed: string;
  readonly drill: DrillSpec;
}

const getSimulation = memoize(({ seed, drill }: SeededDrill) => createSimulation(seed, drill), new WeakMap());

const runTrialsTask = registerTaskFunction(
  "trials",
  (seeded: SeededDrill, from: number, trials: number): DrillTrials => {
    const { drill } = seeded;
    const simulation = getSimulation(seeded);
    const times = () => new Float64Array(trials);
    const [detected, restored, reached, down] = [times(), times(), times(), times()];
    const inPlace = getPlatform(drill.platform).inPlace?.includes(drill.fault) ?? false;
    let failovers = 0;
    let riddenOut = 0;
    for (let trial = 0; trial < trials; trial++) {
      const incident = simulateFailoverIncident(simulation, from + trial, "reached");
      detected[trial] = nanToInfinity(incident.detected);
      restored[trial] = nanToInfinity(incident.restored);
      reached[trial] = nanToInfinity(incident.reached);
      down[trial] = incident.down;
      if (incident.kept) riddenOut++;
      if (!inPlace && !incident.kept && restored[trial]! < Number.POSITIVE_INFINITY) failovers++;
      if (reached[trial] === Number.POSITIVE_INFINITY && simulation.due < Number.POSITIVE_INFINITY) {
        throw new RangeError(
          `trial ${from + trial} was not over after ${simulation.events} activities; its settings are too far apart`,
        );
      }
    }
    return { detected, restored, reached, down, failovers, riddenOut };
  },
);

const getAbsenceKind = ({ kind, hostLost }: DrillSpec["absences"][number]): string => (hostLost ? "hostLoss" : kind);

const nanToInfinity = (seconds: number): number => (Number.isNaN(seconds) ? Number.POSITIVE_INFINITY : seconds);

function listThresholds({ objectives }: Scenario, { thresholds }: DrillSpec): DrillThreshold[] {
  const { rtoAt } = objectives;
  const rto = getRecoveryTargetForDisruption(objectives.rto, "node");
  const own = rto === undefined ? [] : [createRtoThreshold(rto, rtoAt === "server" ? "ttr" : "ttrClients")];
  return [...own, ...thresholds];
}

/** The times that a platform drill measures. Validation rejects thresholds on any other metric. */
type DrillTimes = Pick<PlatformDrillResult["trials"], "ttd" | "ttr" | "ttrClients">;

function judgeThreshold(threshold: DrillThreshold, times: DrillTimes): DrillThresholdCheck {
  const { expression, metric, statistic = "max" } = threshold;
  const observed = times[metric as keyof DrillTimes][statistic];
  const value = (typeof observed === "number" ? observed : observed.mean) ?? Number.POSITIVE_INFINITY;
  return { expression, metric, value, passed: meetsThreshold(value, threshold) };
}

/** Describes the first trial with the median recovery time. */
function describeMedianTrial(seed: string, drill: DrillSpec, { detected, restored, reached }: DrillTrials) {
  const { platform, fault, lasts, absences } = drill;
  const trial = restored.indexOf(restored.slice().sort()[(restored.length - 1) >> 1]);
  const finite = (time: number) => (time < Number.POSITIVE_INFINITY ? time : null);
  const detectedAfter = finite(detected[trial]);
  const recoveredAfter = finite(restored[trial]);
  const clientsBackAfter = finite(reached[trial]);
  const faults: InjectedFaultOutcome[] = [
    { at: 0, kind: fault, target: PRIMARY_LABEL, detectedAfter, recoveredAfter, clientsBackAfter },
    ...absences.map((absence) => ({
      at: absence.at,
      kind: getAbsenceKind(absence),
      target: absence.target,
      detectedAfter: null,
      recoveredAfter: null,
    })),
  ];
  const events: [what: string, at: number | null, subject: string, detail: string][] = [
    ["fault", 0, PRIMARY_LABEL, fault],
    ["detected", detectedAfter, platform, "takes it for failed"],
    ["restored", recoveredAfter, platform, "serves again"],
    ["clientsBack", clientsBackAfter, "clients", "are served again"],
  ];
  if (lasts !== undefined) events.push(["passed", lasts, PRIMARY_LABEL, `the end of ${fault}`]);
  const timeline = [...events, ...listElectionEvents(seed, drill, trial)]
    .flatMap(([what, at, subject, detail]): DrillTimelineEvent[] =>
      at === null ? [] : [{ at, what, subject, detail }],
    )
    .sort((a, b) => a.at - b.at);
  return { typical: trial + 1, faults, timeline };
}

/** Lists a trial's election events if members are absent: who ran, who lost, who left and who returned. */
function listElectionEvents(seed: string, drill: DrillSpec, trial: number): [string, number, string, string][] {
  if (drill.absences.length === 0) return [];
  const names = getPlatform(drill.platform).members!(drill.settings).names;
  const events: [string, number, string, string][] = [];
  simulateFailoverIncident(createSimulation(seed, drill), trial, "reached", (mark, subject, at) => {
    const event = ELECTION_EVENTS[mark];
    if (event) events.push([event[0], at, names[subject]!, event[1]]);
  });
  return events;
}

const ELECTION_EVENTS: Readonly<Record<number, readonly [what: string, detail: string]>> = {
  [ObserverEventKind.CAMPAIGN]: ["campaign", "stands for election"],
  [ObserverEventKind.NOT_ELECTED]: ["notElected", "gives up: too few votes, or no replica that it may promote"],
  [ObserverEventKind.MEMBER_DOWN]: ["memberGone", "is away"],
  [ObserverEventKind.MEMBER_UP]: ["memberBack", "is back"],
};

const PRIMARY_LABEL = "the node that leads or serves";

function listNotes({ objectives }: Scenario, { platform, fault, lasts, absences }: DrillSpec): string[] {
  const passes = getPlatform(platform).passing?.includes(fault) ?? false;
  const unjudged = (["availability", "rpo"] as const).filter((name) => objectives[name] !== undefined);
  return flattenAndDropFalsy(
    "all times run from the fault; what was never detected or restored counts as infinitely late",
    "clients come back after the service, by the way that the settings under clients say",
    absences.length === 0
      ? `one fault strikes ${PRIMARY_LABEL}, in a cluster otherwise at rest`
      : `a fault strikes ${PRIMARY_LABEL} while other members are away; what it comes to waits for those that are back`,
    passes && "where the service rode the fault out its time to recover is 0, and what was not noticed is late",
    lasts !== undefined &&
      !passes &&
      "the service is back where it was when the fault is over, unless another has taken over by then",
    lasts !== undefined && "what the old leader does when it is back too late is told, and not in the times",
    objectives.rto !== undefined && RTO_ENDPOINT_NOTES[objectives.rtoAt],
    unjudged.map((name) => `objectives.${name} is not judged by a drill`),
  );
}

const RTO_ENDPOINT_NOTES = {
  clients: "the RTO is held against the clients being served again; --rto-at server holds it against the service",
  server: "the RTO is held against the service serving again, as objectives.rtoAt says; its clients come later",
} as const;
