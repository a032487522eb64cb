import { range, sum } from "../../kernel/collections.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { empirical } from "../../kernel/distributions/empirical.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import type { RecoveryPhases } from "./planRecovery.js";

/** The lengths of equally likely recoveries from one loss, in seconds. Each list is sorted. */
export interface RecoverySample {
  /** From the loss until the service is back. */
  readonly outages: Float64Array;
  /** From the declaration of the loss until the service is back. */
  readonly steps: Float64Array;
  /** What was sampled. Absent for a drill. */
  readonly phases?: RecoveryPhases;
}

/** With this many recoveries, the share behind a 90th percentile has a standard error of 0.5%. */
export const RECOVERIES = 4000;

/** The seed of all such samples, so that the scenario's own seed changes no verdict. */
export const SITE_LOSS_SEED = "site loss";

const columns = new BoundedCache<Float64Array>();

const openStream = (purpose: string): RandomStream =>
  new NamedRandomStreams(deriveRngKeyFromSeed(SITE_LOSS_SEED), [purpose]).stream(0);

/** Returns the midpoints of equal slices of (0, 1), one for each recovery, in a random order (a Latin hypercube). */
export const drawShares = (purpose: string): Float64Array =>
  getOrCompute(columns, purpose, () => {
    const stream = openStream(purpose);
    const shares = new Float64Array(RECOVERIES).map((_, i) => (i + 0.5) / RECOVERIES);
    for (let i = RECOVERIES - 1; i > 0; i--) {
      const other = Math.floor(stream.uniform() * (i + 1));
      [shares[i], shares[other]] = [shares[other]!, shares[i]!];
    }
    return shares;
  });

/** The quantiles of these take a search each, so they are sampled at random. */
const SLOW_TO_INVERT: readonly Distribution["kind"][] = [
  "mixture",
  "sum",

  "stretched",
  "gamma",
  "hyperexponential",
];

const isShifted = (time: Distribution): time is ShiftedDistribution => time.kind === "shifted";

/** Draws one time for each recovery. Designs with the same step get the same times for it. */
export const drawTimes = (purpose: string, time: Distribution): Float64Array =>
  getOrCompute(columns, `${purpose} ${JSON.stringify(time)}`, () => {
    // A restore of more data then differs only by its transfer.
    if (isShifted(time)) return drawTimes(purpose, time.distribution).map((seconds) => seconds + time.by);
    if (!SLOW_TO_INVERT.includes(time.kind))
      return drawShares(purpose).map((share) => time.inverseHazard(-log1p(-share)));
    const stream = openStream(purpose);
    return new Float64Array(RECOVERIES).map(() => time.sample(stream));
  });

const samples = new BoundedCache<RecoverySample>();

/** Samples the sum of the steps from index `from` up to `to`. An operator completes each one that fails. */
export function sampleSteps({ steps, manual }: RecoveryPhases, from = 0, to = steps.length): Float64Array {
  const total = new Float64Array(RECOVERIES);
  for (let at = from; at < to; at++) {
    const { name, takes, success, rush = success } = steps[at]!;
    const purpose = `${name} ${steps.slice(at + 1).filter((later) => later.name === name).length}`;
    const times = drawTimes(purpose, takes);
    const luck = drawShares(`${purpose} works`);
    const byOperator = rush < 1 ? drawTimes(`${purpose} by an operator`, manual) : times;
    for (let i = 0; i < RECOVERIES; i++) total[i]! += times[i]! + (luck[i]! < rush ? 0 : byOperator[i]!);
  }
  return total;
}

/** Adds the detection of the loss and the decision to recover to a sample of steps. */
export function addDecision({ detect, declare }: RecoveryPhases, steps: Float64Array): Float64Array {
  const detected = drawTimes("detect", detect);
  const declared = drawTimes("declare", declare);
  return steps.map((time, i) => time + detected[i]! + declared[i]!);
}

/** Samples a recovery at another site in isolation: its detection, its declaration, and steps that may fail. */
export function sampleRecovery(phases: RecoveryPhases): RecoverySample {
  const { detect, declare, steps, manual } = phases;
  return getOrCompute(samples, JSON.stringify([detect, declare, steps, manual]), () => {
    const total = sampleSteps(phases);
    return { outages: addDecision(phases, total).sort(), steps: total.sort(), phases };
  });
}

/** Samples the recovery of services that move side by side: one decision starts them all, and the last one to run ends it. */
export function sampleJointRecovery(services: readonly RecoveryPhases[]): Float64Array {
  if (services.length === 1) return sampleRecovery(services[0]).outages;
  return getOrCompute(columns, JSON.stringify(services), () => {
    const slowest = new Float64Array(RECOVERIES);
    for (const [offset, phases] of services.entries()) {
      // Steps with the same name get the same draws, so each service reads them from another offset.
      const steps = sampleSteps(phases).map((_, i, drawn) => drawn[(i + offset) % RECOVERIES]);
      for (const [i, time] of addDecision(phases, steps).entries()) slowest[i] = Math.max(slowest[i], time);
    }
    return slowest.sort();
  });
}

/**
 * Counts the recoveries of a sample that must end in time to show that `share` of all do. That is two standard errors
 * more than the share itself, so that sampling error does not make a design pass.
 */
export const countRequiredRecoveries = (count: number, share: number): number =>
  Math.max(1, Math.min(count, Math.ceil(count * share + 2 * Math.sqrt(count * share * (1 - share)))));

/** Returns the time within which at least `share` of the recoveries end. */
export const readRecoveryTime = (sorted: Float64Array, share: number): number =>
  sorted[countRequiredRecoveries(sorted.length, share) - 1]!;

const RECOVERIES_PER_SLICE = 16;

/** Condenses a sorted sample to the distribution of the means of its equally likely slices. */
export const toDistribution: (sorted: Float64Array) => Distribution = memoize((sorted: Float64Array) => {
  const findMean = (from: number) => sum(sorted.subarray(from, from + RECOVERIES_PER_SLICE)) / RECOVERIES_PER_SLICE;
  return empirical({
    values: range(sorted.length / RECOVERIES_PER_SLICE).map((i) => findMean(i * RECOVERIES_PER_SLICE)),
  });
}, new WeakMap());
