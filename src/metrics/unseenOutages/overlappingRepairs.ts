import { sum, sumBy } from "../../kernel/collections.js";
import { expm1, pow } from "../../kernel/math/deterministicMath.js";
import { listBinomialProbabilities, type Quadrature, solveRepairQueue } from "../../kernel/math/machineRepair.js";

/** Outages of one length that a closed form predicts. */
export interface PredictedOutages {
  readonly perSecond: number;
  readonly seconds: number;
  /** The share of the services that each takes down. */
  readonly serviceShare: number;
}

export const scaleRates = (outages: readonly PredictedOutages[], factor: number): PredictedOutages[] =>
  outages.map((outage) => ({ ...outage, perSecond: factor * outage.perSecond }));

/** Doubles the rate of overlaps, for aging, several crews, cascades and whatever else their closed forms simplify. */
export const withOverlapMargin = (outages: readonly PredictedOutages[]): PredictedOutages[] => scaleRates(outages, 2);

/** E[X²]/E[X]² of an exponential distribution, with room for the error of quadrature. */
const MAX_NARROW_MOMENT = 2.1;

/**
 * Gives the outages of one cause their mean length if they vary no more than exponential ones. The usual confidence
 * interval covers such a tail, so counting it again would make that too wide.
 */
export function mergeIfNarrow(outages: PredictedOutages[]): PredictedOutages[] {
  const perSecond = sumBy(outages, (one) => one.perSecond);
  const down = sumBy(outages, (one) => one.perSecond * one.seconds);
  const squares = sumBy(outages, (one) => one.perSecond * one.seconds * one.seconds);
  const isNarrow = squares * perSecond < MAX_NARROW_MOMENT * down * down;
  return isNarrow ? [{ ...outages[0]!, perSecond, seconds: down / perSecond }] : outages;
}

/** Identical machines that fail and wait for crews. */
export interface RepairQueue {
  readonly machines: number;
  /** How many may be down without an outage. */
  readonly tolerated: number;
  /** Failures per second of a machine that is up. */
  readonly rate: number;
  readonly repair: Quadrature;
  readonly crews: number;
  /** The share of time for which a machine is unusable for other reasons. */
  readonly otherwiseDown: number;
  /** True if each missing machine stops only its own services. */
  readonly isSharded: boolean;
}

/** Larger queues take too long to solve. */
const MAX_QUEUE = { machines: 64, tolerated: 24 } as const;

/** Scales a queue down, keeping its failures per tolerated machine. Fewer machines fluctuate more. */
function shrink(queue: RepairQueue): RepairQueue {
  if (queue.machines <= MAX_QUEUE.machines) return queue;
  const scale = Math.min(1, MAX_QUEUE.tolerated / queue.tolerated);
  const machines = Math.min(MAX_QUEUE.machines, Math.ceil(scale * queue.machines));
  const merged = (scale * queue.machines) / machines;
  return {
    ...queue,
    machines,
    tolerated: Math.min(queue.tolerated, MAX_QUEUE.tolerated),
    rate: merged * queue.rate,
    crews: Math.ceil(scale * queue.crews),
    otherwiseDown: Math.min(1, merged * queue.otherwiseDown),
  };
}

/**
 * Predicts the outages in which more machines are down than are tolerated. Their total is that of the machine repair
 * problem. Their lengths are rough: once all crews are busy, the missing failures must come before the next repair ends,
 * and the outage is the rest of that wait.
 */
export function predictOverlappingRepairs(queue: RepairQueue): PredictedOutages[] {
  if (queue.rate === 0 || queue.tolerated < 0) return [];
  const { machines, tolerated, rate, repair, crews, otherwiseDown } = shrink(queue);
  let unavailability = 0;
  let missingMachines = 0;
  for (const [broken, probability] of solveRepairQueue(machines, rate, repair, crews).entries()) {
    for (const [others, share] of listBinomialProbabilities(machines - broken, otherwiseDown).entries()) {
      if (broken === 0 || broken + others <= tolerated) continue;
      unavailability += probability * share;
      missingMachines += probability * share * (broken + others - tolerated);
    }
  }
  if (!(unavailability > 0)) return [];
  const serviceShare = queue.isSharded
    ? Math.min(1, missingMachines / unavailability / (queue.machines - queue.tolerated))
    : 1;
  const busy = Math.min(crews, tolerated + 1);
  const further = tolerated + 1 - busy;
  const outages = listWaits(repair, busy).map(({ probability, seconds }) => {
    const reached = sum(listBinomialProbabilities(machines - busy, -expm1(-rate * seconds)).slice(further));
    return { weight: probability * reached, seconds: seconds * Math.max(reached, 2 / (further + 2)) };
  });
  const total = sumBy(outages, ({ weight, seconds }) => weight * seconds);
  return mergeIfNarrow(
    outages
      .filter(({ weight, seconds }) => weight * seconds > 0)
      .map(({ weight, seconds }) => ({ perSecond: (unavailability * weight) / total, seconds, serviceShare })),
  );
}

/** Returns the time until the first of one new repair and `busy` − 1 running ones ends, rounded up to a repair time. */
function listWaits(repair: Quadrature, busy: number): Quadrature {
  const mean = sumBy(repair, ({ probability, seconds }) => probability * seconds);
  const sorted = repair.toSorted((a, b) => b.seconds - a.seconds);
  let survival = 0;
  let residualSurvival = 0;
  let longer = 0;
  return sorted.map(({ probability, seconds }, i) => {
    survival += probability;
    residualSurvival += (survival * (seconds - (sorted[i + 1]?.seconds ?? 0))) / mean;
    const share = survival * pow(residualSurvival, busy - 1) - longer;
    longer += share;
    return { probability: share, seconds };
  });
}
