import type {
  PartitionFailoverTiming,
  PlatformPartitionBehavior,
} from "../../../cluster/membership/platformPartitions/partitionBehavior.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { bisectFirstTrueInteger } from "../../../kernel/math/bisection.js";
import { exp, expm1, log1p } from "../../../kernel/math/deterministicMath.js";
import { memoize } from "../../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../../kernel/random/namedStreams.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import { StepwiseSimulation } from "../stepwiseSimulation.js";
import {
  empiricalOrConstantFromSample,
  FAILOVER_TIMING_SAMPLE_SIZE,
  recoveryCorrelatesWithDetection,
} from "./failoverTimeDistributions.js";
import { type IncidentEndCriterion, simulateFailoverIncident } from "./simulateFailoverIncident.js";

/** A platform's incident model for one kind of network partition. Without a duration the partition never ends. */
export interface PartitionIncidentModels {
  /** The servers alone. */
  servers(lasts?: number): Model;
  /** The servers, and the clients too if the outage lasts until they are back. */
  whole(lasts?: number): Model;
  readonly end: IncidentEndCriterion;
}

/** What a platform does about one kind of network partition. */
export interface PartitionResponseTiming extends Pick<PlatformPartitionBehavior, "failsOver" | "recovery"> {
  /**
   * The sample. Without a failover, detection stands for the point of no return. Empty if the partition is never
   * detected.
   */
  readonly trials: readonly Trial[];
  readonly timelines: readonly PartitionFailoverTiming[];
  /**
   * No partition that lasts longer than this many seconds needs to be tried to see the service come back without a
   * failover.
   */
  readonly longestHarmless: number;
}

/** One trial, in seconds from the partition. */
interface Trial {
  readonly detected: number;
  readonly noReturn: number;
  readonly ended: number;
}

const TRIALS = 1024;
/** Number of durations, evenly spaced up to the longest failover, among which the point of no return is searched. */
const GRID = 256;
/** Number of classes by decision time, where recovery depends on it. */
const CLASSES = 8;
/** If there is never a failover, partitions longer than this many seconds are assumed to end the same way. */
const LONG_PARTITION = 600;

const simulate = (model: Model): StepwiseSimulation => new StepwiseSimulation(model, deriveRngKeyFromSeed("cuts"));

/**
 * Samples the timing of a partition from a platform's incident model, with a fixed seed. The model is treated as a
 * black box: each trial is replayed with common random numbers under partitions of different durations, to find the
 * shortest that still causes a failover.
 */
export function derivePartitionResponseTiming({
  servers,
  whole,
  end,
}: PartitionIncidentModels): PartitionResponseTiming {
  const endless = simulate(whole());
  const incidents = Array.from({ length: TRIALS }, (_, trial) => simulateFailoverIncident(endless, trial, end));
  const detections = incidents.map(({ detected }) => detected).filter((time) => !Number.isNaN(time));
  const failovers = [...incidents.entries()].filter(([, incident]) => !Number.isNaN(incident[end]));
  if (2 * failovers.length < TRIALS) {
    const trials =
      2 * detections.length < TRIALS ? [] : detections.map((time) => ({ detected: time, noReturn: time, ended: time }));
    const longestHarmless = Math.max(LONG_PARTITION, 2 * Math.max(0, ...detections));
    return { failsOver: false, recovery: immediate(), longestHarmless, trials, timelines: buildTimelines(trials) };
  }

  const step = Math.max(...failovers.map(([, { restored }]) => restored)) / GRID;
  const lasting = memoize((lengthInSteps: number) => simulate(servers(lengthInSteps * step)));
  let steps = 0;
  let lag = 0;
  const trials = failovers.map(([trial, incident]): Trial => {
    const { detected, [end]: ended } = incident;
    const failsOver = (lengthInSteps: number) => !simulateFailoverIncident(lasting(lengthInSteps), trial).kept;
    const detectedStep = Math.ceil(detected / step);
    // The point of no return usually follows detection by the same lag as in the previous trial, or comes at the same
    // time as there.
    steps = findFirst(failsOver, [detectedStep + lag, steps]);
    lag = steps - detectedStep;
    return { detected, noReturn: lag === 0 ? detected : Math.min(ended, (steps - 0.5) * step), ended };
  });
  return {
    failsOver: true,
    recovery: empiricalOrConstantFromSample(trials.map(recoveryTime)),
    longestHarmless: Math.max(...trials.map(({ noReturn }) => noReturn)),
    trials,
    timelines: buildTimelines(trials),
  };
}

/** The first of 1 to GRID for which a monotone predicate holds. The guesses are tried first, then it bisects. */
function findFirst(holds: (steps: number) => boolean, guesses: readonly number[]): number {
  let below = 0;
  let first = GRID;
  const probe = (steps: number): void => {
    if (steps <= below || steps >= first) return;
    if (holds(steps)) first = steps;
    else below = steps;
  };
  for (const guess of guesses) for (const near of [guess, guess - 1]) probe(near);
  return bisectFirstTrueInteger(below, first, holds);
}

const decisionTime = ({ detected, noReturn }: Trial): number => Math.max(detected, noReturn);
const recoveryTime = (trial: Trial): number => Math.max(0, trial.ended - decisionTime(trial));

const UNDETECTED: PartitionFailoverTiming = { share: 1, commitsFirst: false, recovery: immediate() };

function buildTimelines(trials: readonly Trial[]): PartitionFailoverTiming[] {
  if (trials.length === 0) return [UNDETECTED];
  const commitsFirst = ({ noReturn, detected }: Trial) => noReturn < detected;
  return [trials.filter((trial) => !commitsFirst(trial)), trials.filter(commitsFirst)]
    .flatMap(splitIfCorrelated)
    .map((group) => summarize(group, group.length / trials.length, commitsFirst(group[0]!)));
}

function splitIfCorrelated(trials: readonly Trial[]): Trial[][] {
  if (trials.length === 0) return [];
  const sorted = trials.toSorted((a, b) => decisionTime(a) - decisionTime(b));
  const pairs = sorted.map((trial) => ({ detection: decisionTime(trial), recovery: recoveryTime(trial) }));
  const count = recoveryCorrelatesWithDetection(pairs) ? CLASSES : 1;
  const border = (i: number) => Math.floor((i * sorted.length) / count);
  return Array.from({ length: count }, (_, i) => sorted.slice(border(i), border(i + 1)));
}

function summarize(trials: readonly Trial[], share: number, commitsFirst: boolean): PartitionFailoverTiming {
  const second = empiricalOrConstantFromSample(trials.map(({ detected, noReturn }) => Math.abs(detected - noReturn)));
  return {
    share,
    first: empiricalOrConstantFromSample(trials.map(({ detected, noReturn }) => Math.min(detected, noReturn))),
    second: second.kind === "immediate" ? undefined : second,
    commitsFirst,
    recovery: empiricalOrConstantFromSample(trials.map(recoveryTime)),
  };
}

/** Faults with one outcome: their share, their duration, and the timelines that they follow. */
export interface NetworkPartitionOutcomeGroup {
  readonly share: number;
  readonly repair: Distribution;
  readonly timelines: readonly PartitionFailoverTiming[];
}

/**
 * If faults last this many times longer than the platform's reaction on average, the race between them is not close.
 */
const FAR_LONGER = 50;
/** An outcome with a smaller share is left out. */
const NEGLIGIBLE = 1e-9;

/**
 * Divides the faults of a given duration into those that end before the point of no return and those that do not, with
 * the conditional distributions of both. Returns undefined if the race is not close, or if the platform never acts.
 */
export function splitPartitionsByFailover(
  { trials }: PartitionResponseTiming,
  duration: Distribution,
): NetworkPartitionOutcomeGroup[] | undefined {
  const deadline =
    trials.length > 0 ? empiricalOrConstantFromSample(trials.map(({ noReturn }) => noReturn)) : undefined;
  if (!deadline || duration.mean > FAR_LONGER * deadline.mean) return undefined;
  const outlasts = (time: number) => exp(-duration.cumulativeHazard(time));
  const share = trials.reduce((sum, { noReturn }) => sum + outlasts(noReturn), 0) / trials.length;
  const durations = listQuantiles(duration, 1, FAILOVER_TIMING_SAMPLE_SIZE);
  const isBrief = (time: number) => exp(-deadline.cumulativeHazard(time));
  const conditional = (own: number, weight: (time: number) => number): Distribution => {
    const sample = own < 1 ? resample(durations, weight) : [];
    return sample.length > 0 ? empiricalOrConstantFromSample(sample) : duration;
  };
  const brief = (): NetworkPartitionOutcomeGroup => {
    const isEverDetected = trials.some(({ detected, noReturn }) => detected < noReturn && outlasts(detected) > 0);
    const first = isEverDetected ? empiricalOrConstantFromSample(trials.map(({ detected }) => detected)) : undefined;
    return {
      share: 1 - share,
      repair: conditional(1 - share, isBrief),
      timelines: [{ ...UNDETECTED, first, outcome: "brief" }],
    };
  };
  const lasting = (): NetworkPartitionOutcomeGroup => ({
    share,
    repair: conditional(share, (time) => 1 - isBrief(time)),
    timelines: buildTimelines(resample(trials, ({ noReturn }) => outlasts(noReturn))).map((timeline) => ({
      ...timeline,
      outcome: "lasting",
    })),
  });
  if (share < NEGLIGIBLE) return [{ ...brief(), share: 1 }];
  return share > 1 - NEGLIGIBLE ? [{ ...lasting(), share: 1 }] : [brief(), lasting()];
}

/**
 * Systematic resampling: returns as many items, each repeated in proportion to its weight. Empty if all weights are
 * zero.
 */
function resample<Item>(items: readonly Item[], weigh: (item: Item) => number): Item[] {
  const weights = items.map(weigh);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const sample: Item[] = [];
  let cumulative = 0;
  for (const [i, item] of items.entries()) {
    cumulative += weights[i]!;
    while ((sample.length + 0.5) * total < cumulative * items.length) sample.push(item);
  }
  return sample;
}

/** Quantiles tried of each distribution of durations, and trials for each of them. */
const QUANTILES = 16;
const TRIALS_EACH = 32;

/**
 * Samples the time from the end of a partition that caused no failover until the service is back. That depends on how
 * long the partition was, as clients back off, so it is sampled under the durations that the scenario's partitions
 * have.
 */
export function derivePostPartitionResumeTime(
  { whole, end }: PartitionIncidentModels,
  { longestHarmless, failsOver }: PartitionResponseTiming,
  durations: readonly Distribution[],
): PlatformPartitionBehavior["resumption"] {
  const undetected: number[] = [];
  const detected: number[] = [];
  const lasting = memoize((lasts: number) => simulate(whole(lasts)));
  const tried = durations.flatMap((duration) =>
    listQuantiles(duration, failsOver ? -expm1(-duration.cumulativeHazard(longestHarmless)) : 1, QUANTILES),
  );
  for (const [i, duration] of tried.entries()) {
    const lasts = Math.min(duration, longestHarmless);
    for (let trial = 0; trial < TRIALS_EACH; trial++) {
      const incident = simulateFailoverIncident(lasting(lasts), i * TRIALS_EACH + trial, end);
      if (!incident.kept || Number.isNaN(incident[end])) continue;
      (incident.detected < lasts ? detected : undetected).push(Math.max(0, incident[end] - lasts));
    }
  }
  const orElse = (own: number[], other: number[]): Distribution =>
    empiricalOrConstantFromSample(own.length > 0 ? own : other.length > 0 ? other : [0]);
  return { undetected: orElse(undetected, detected), detected: orElse(detected, undetected) };
}

/**
 * Evenly spaced quantiles of the lower part of a distribution, which has the given probability; none if that is zero.
 */
function listQuantiles(distribution: Distribution, part: number, count: number): number[] {
  if (part === 0) return [];
  return Array.from({ length: count }, (_, i) => distribution.inverseHazard(-log1p((-part * (i + 0.5)) / count)));
}
