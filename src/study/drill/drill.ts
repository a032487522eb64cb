import { Mark } from "../../cluster/vocabulary.js";
import { said } from "../../input/format/said.js";
import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { task } from "../../kernel/tasks/task.js";
import { histogram, nevers, quantiles } from "../../metrics/quantiles.js";
import { askedOf } from "../../objectives/byClass.js";
import { findPartitionRules, isCut, leavesTwoWriters } from "../../platforms/partitionRules.js";
import { platformNamed } from "../../platforms/registry.js";
import { clientsIncident } from "../../platforms/shared/clients/withClients.js";
import { isOfDisk } from "../../platforms/shared/incident/disk.js";
import type { DrillResult, FaultResult, Happening, ThresholdResult } from "../../results/drill.js";
import { keeps, rtoThreshold, type Threshold } from "../../scenario/drill/threshold.js";
import type { Drill, Scenario } from "../../scenario/scenario.js";
import { playIncident } from "../../solvers/simulation/drill/incident.js";
import { Simulation } from "../../solvers/simulation/simulation.js";
import type { Progress } from "../method/ask.js";
import { DEFAULT_ASK } from "../method/ask.js";
import { warnOfIdleClientSettings } from "./idleClientSettings.js";
import { inBlocks } from "./trials.js";

/** Times in seconds from the fault, per trial; +Infinity if the event never occurred. */
interface Trials {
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
export function playDrill(
  scenario: Scenario,
  drill: Drill,
  level = DEFAULT_ASK.level,
  progress: Progress = () => {},
): DrillResult {
  const trials = played(scenario.seed, drill, progress);
  const timeToDetect = quantiles(trials.detected, level);
  const timeToRecover = quantiles(trials.restored, level);
  const timeToClients = quantiles(trials.reached, level);
  const times = { ttd: timeToDetect, ttr: timeToRecover, ttrClients: timeToClients };
  const thresholds = thresholdsOf(scenario, drill).map((one) => judged(one, times));
  const { rtoAt } = scenario.objectives;
  const rto = askedOf(scenario.objectives.rto, "node");
  return {
    formatVersion: "1.0",
    scenario: scenario.title,
    platform: drill.platform,
    fault: drill.fault,
    lasts: drill.lasts ?? null,
    absences: drill.absences.map((one) => ({
      target: one.target,
      kind: writtenKind(one),
      at: one.at,
      lasts: one.lasts ?? null,
    })),
    settings: { ...drill.settings },
    settingChanges: drill.changes,
    warnings: [...drill.warnings, ...warnOfIdleClientSettings(scenario.seed, drill)],
    seed: scenario.seed,
    passed: thresholds.every(({ passed }) => passed),
    thresholds,
    ...typicalOf(scenario.seed, drill, trials),
    timeToDetect,
    timeToRecover,
    timeToClients,
    notDetected: nevers(trials.detected),
    notRecovered: nevers(trials.restored),
    serviceDown: quantiles(trials.down, level),
    failovers: trials.failovers,
    riddenOut: trials.riddenOut,
    ...inWords(drill, trials),
    unharmed: trials.down.filter((seconds) => seconds === 0).length,
    clientsNotBack: nevers(trials.reached),
    rto: rto === undefined ? null : { objective: rto, at: rtoAt },
    trials: { count: drill.trials, ...times },
    histogram: histogram(trials.restored.slice().sort(), BINS),
    assumptions: drill.assumptions,
    notes: notesOf(scenario, drill),
  };
}

/** Returns the platform's description of the fault's effects, apart from timing. */
function inWords({ platform, settings, fault, lasts, trials }: Drill, { riddenOut, restored, failovers }: Trials) {
  const { told, disk } = platformNamed(platform);
  const { affected = null, oldLeader = null } = told?.(settings, fault) ?? {};
  const reaction = isOfDisk(fault) ? disk?.(settings)[fault] : undefined;
  const comesLate = lasts !== undefined && riddenOut + nevers(restored) < trials;
  return {
    affected,
    oldLeader: comesLate ? oldLeader : null,
    twoWriters: isCut(fault)
      ? failovers > 0 && leavesTwoWriters(findPartitionRules(platform, settings, 2), fault)
      : null,
    reaction: reaction ? `${reaction.does} (${reaction.source ?? "assumed"})` : null,
  };
}

function simulationOf(seed: string, { platform, fault, lasts, settings, absences }: Drill): Simulation {
  return new Simulation(clientsIncident(platformNamed(platform), settings, fault, lasts, absences), masterKey(seed));
}

function played(seed: string, drill: Drill, progress: Progress): Trials {
  const about = { seed, drill };
  const blocks = inBlocks(0, drill.trials, (from, count) => trialsOf(about, from, count), progress);
  const times = (of: "detected" | "restored" | "reached" | "down") => {
    const all = new Float64Array(drill.trials);
    for (const [i, block] of blocks.entries()) all.set(block[of], i * blocks[0]![of].length);
    return all;
  };
  const count = (of: "failovers" | "riddenOut") => blocks.reduce((sum, block) => sum + block[of], 0);
  return {
    detected: times("detected"),
    restored: times("restored"),
    reached: times("reached"),
    down: times("down"),
    failovers: count("failovers"),
    riddenOut: count("riddenOut"),
  };
}

interface Seeded {
  readonly seed: string;
  readonly drill: Drill;
}

const stageOf = remembered(({ seed, drill }: Seeded) => simulationOf(seed, drill), new WeakMap());

const trialsOf = task("trials", (about: Seeded, from: number, trials: number): Trials => {
  const { drill } = about;
  const simulation = stageOf(about);
  const times = () => new Float64Array(trials);
  const [detected, restored, reached, down] = [times(), times(), times(), times()];
  const inPlace = platformNamed(drill.platform).inPlace?.includes(drill.fault) ?? false;
  let failovers = 0;
  let riddenOut = 0;
  for (let trial = 0; trial < trials; trial++) {
    const incident = playIncident(simulation, from + trial, "reached");
    detected[trial] = orNever(incident.detected);
    restored[trial] = orNever(incident.restored);
    reached[trial] = orNever(incident.reached);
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
});

const writtenKind = ({ kind, hostLost }: Drill["absences"][number]): string => (hostLost ? "hostLoss" : kind);

const orNever = (seconds: number): number => (Number.isNaN(seconds) ? Number.POSITIVE_INFINITY : seconds);

function thresholdsOf({ objectives }: Scenario, { thresholds }: Drill): Threshold[] {
  const { rtoAt } = objectives;
  const rto = askedOf(objectives.rto, "node");
  const own = rto === undefined ? [] : [rtoThreshold(rto, rtoAt === "server" ? "ttr" : "ttrClients")];
  return [...own, ...thresholds];
}

/** The times that a platform drill measures. Validation rejects thresholds on any other metric. */
type Measured = Pick<DrillResult["trials"], "ttd" | "ttr" | "ttrClients">;

function judged(threshold: Threshold, times: Measured): ThresholdResult {
  const { expression, metric, statistic = "max" } = threshold;
  const seen = times[metric as keyof Measured][statistic];
  const value = (typeof seen === "number" ? seen : seen.mean) ?? Number.POSITIVE_INFINITY;
  return { expression, metric, value, passed: keeps(value, threshold) };
}

/** Describes the first trial with the median recovery time. */
function typicalOf(seed: string, drill: Drill, { detected, restored, reached }: Trials) {
  const { platform, fault, lasts, absences } = drill;
  const trial = restored.indexOf(restored.slice().sort()[(restored.length - 1) >> 1]);
  const finite = (time: number) => (time < Number.POSITIVE_INFINITY ? time : null);
  const detectedAfter = finite(detected[trial]);
  const recoveredAfter = finite(restored[trial]);
  const clientsBackAfter = finite(reached[trial]);
  const faults: FaultResult[] = [
    { at: 0, kind: fault, target: STRUCK, detectedAfter, recoveredAfter, clientsBackAfter },
    ...absences.map((one) => ({
      at: one.at,
      kind: writtenKind(one),
      target: one.target,
      detectedAfter: null,
      recoveredAfter: null,
    })),
  ];
  const events: [what: string, at: number | null, subject: string, detail: string][] = [
    ["fault", 0, STRUCK, fault],
    ["detected", detectedAfter, platform, "takes it for failed"],
    ["restored", recoveredAfter, platform, "serves again"],
    ["clientsBack", clientsBackAfter, "clients", "are served again"],
  ];
  if (lasts !== undefined) events.push(["passed", lasts, STRUCK, `the end of ${fault}`]);
  const timeline = [...events, ...votesTold(seed, drill, trial)]
    .flatMap(([what, at, subject, detail]): Happening[] => (at === null ? [] : [{ at, what, subject, detail }]))
    .sort((a, b) => a.at - b.at);
  return { typical: trial + 1, faults, timeline };
}

/** Lists a trial's election events if members are absent: who ran, who lost, who left and who returned. */
function votesTold(seed: string, drill: Drill, trial: number): [string, number, string, string][] {
  if (drill.absences.length === 0) return [];
  const names = platformNamed(drill.platform).members!(drill.settings).names;
  const told: [string, number, string, string][] = [];
  playIncident(simulationOf(seed, drill), trial, "reached", (mark, subject, at) => {
    const as = VOTES[mark];
    if (as) told.push([as[0], at, names[subject]!, as[1]]);
  });
  return told;
}

const VOTES: Readonly<Record<number, readonly [what: string, detail: string]>> = {
  [Mark.CAMPAIGN]: ["campaign", "stands for election"],
  [Mark.NOT_ELECTED]: ["notElected", "gives up: too few votes, or no replica that it may promote"],
  [Mark.MEMBER_GONE]: ["memberGone", "is away"],
  [Mark.MEMBER_BACK]: ["memberBack", "is back"],
};

const STRUCK = "the node that leads or serves";

function notesOf({ objectives }: Scenario, { platform, fault, lasts, absences }: Drill): string[] {
  const passes = platformNamed(platform).passing?.includes(fault) ?? false;
  const unjudged = (["availability", "rpo"] as const).filter((name) => objectives[name] !== undefined);
  return said(
    "all times run from the fault; what was never detected or restored counts as infinitely late",
    "clients come back after the service, by the way that the settings under clients say",
    absences.length === 0
      ? `one fault strikes ${STRUCK}, in a cluster otherwise at rest`
      : `a fault strikes ${STRUCK} while other members are away; what it comes to waits for those that are back`,
    passes && "where the service rode the fault out its time to recover is 0, and what was not noticed is late",
    lasts !== undefined &&
      !passes &&
      "the service is back where it was when the fault is over, unless another has taken over by then",
    lasts !== undefined && "what the old leader does when it is back too late is told, and not in the times",
    objectives.rto !== undefined && HELD_AGAINST[objectives.rtoAt],
    unjudged.map((name) => `objectives.${name} is not judged by a drill`),
  );
}

const HELD_AGAINST = {
  clients: "the RTO is held against the clients being served again; --rto-at server holds it against the service",
  server: "the RTO is held against the service serving again, as objectives.rtoAt says; its clients come later",
} as const;
