import { log, log1p } from "../../kernel/math/maths.js";
import type { Beats } from "./beats.js";

/** A small absorbing Markov chain that takes one step per heartbeat. */
export interface Walk {
  /** The initial probability of each state. They sum to 1. */
  readonly start: Float64Array;
  /** The transition probabilities from state i to state j, in row-major order. */
  readonly steps: Float64Array;
  /** For each state, the probability of absorption at the next step. */
  readonly ends: Float64Array;
}

/**
 * `length` steps at once: the transition matrix conditional on survival (rows sum to 1), and each state's probability
 * of survival and of absorption.
 */
interface Leap {
  readonly length: number;
  readonly to: Float64Array;
  readonly lasts: Float64Array;
  readonly ends: Float64Array;
}

const HIGHEST_LEVEL = 52;
/**
 * The number of longest jumps after which the survivors' state distribution has converged, so that the hazard grows
 * linearly.
 */
const SETTLED = 64;

/**
 * Returns the discrete phase-type distribution of the number of steps until a chain is absorbed. The hazard after n
 * steps follows the binary digits of n, using precomputed jumps of 1, 2, 4… steps; its inverse descends through the
 * same jumps. Jumps are conditional on survival and store survival and absorption separately, so that both rare
 * absorptions and long survivals keep their precision.
 */
export function phaseBeats(walk: Walk, mean: number, variance: number): Beats {
  const leaps = leapsOf(walk);
  const top = leaps.length - 1;
  const topSteps = leaps[top]!.length;

  /** The state probabilities after the last call of `advance`. */
  const at = walk.start.slice();
  const room = walk.start.slice();

  /** Advances from the start as far as possible within the limits on steps and hazard. */
  function travel(mostSteps: number, mostHazard: number): { steps: number; hazard: number } {
    at.set(walk.start);
    let steps = 0;
    let hazard = 0;
    for (let level = top; level >= 0; level--) {
      const leap = leaps[level]!;
      for (let turn = level === top ? SETTLED : 1; turn > 0; turn--) {
        const through = hazard + hazardOf(at, leap);
        if (steps + leap.length > mostSteps || !(through <= mostHazard)) break;
        makeLeap(at, leap, room);
        steps += leap.length;
        hazard = through;
      }
    }
    return { steps, hazard };
  }

  const horizon = topSteps * (top === HIGHEST_LEVEL ? 1 : SETTLED);
  const settled = travel(horizon, Number.POSITIVE_INFINITY);
  const perStep = hazardOf(at, leaps[top]!) / topSteps;
  return {
    mean,
    variance,
    hazardAfter: (n) =>
      n <= horizon ? travel(n, Number.POSITIVE_INFINITY).hazard : settled.hazard + (n - horizon) * perStep,
    firstPast: (hazard) => {
      if (hazard < settled.hazard) return travel(Number.POSITIVE_INFINITY, hazard).steps + 1;
      return horizon + Math.floor((hazard - settled.hazard) / perStep) + 1;
    },
  };
}

/**
 * Returns the quasi-stationary distribution of a chain: the probability of each state after a long time, given no
 * absorption.
 */
export function longAfter(walk: Walk): Float64Array {
  const at = walk.start.slice();
  for (const leap of leapsOf(walk)) makeLeap(at, leap, at.slice());
  return at;
}

/**
 * Builds jumps of 1, 2, 4… steps, until absorption within one jump is more likely than not from every state, or the
 * starting state no longer matters.
 */
function leapsOf({ steps, ends }: Walk): Leap[] {
  const lasts = ends.map((end, i) => complement(end, rowSum(steps, i, ends.length)));
  const leaps: Leap[] = [
    { length: 1, to: steps.map((s, cell) => ratio(s, lasts[Math.floor(cell / ends.length)]!)), lasts, ends },
  ];
  const isLongEnough = (leap: Leap) => leap.ends.every((end) => end > 0.5) || forgets(leap);
  while (leaps.length <= HIGHEST_LEVEL && !isLongEnough(leaps.at(-1)!)) leaps.push(doubled(leaps.at(-1)!));
  return leaps;
}

/** Returns whether a jump leads to the same distribution, to nine digits, from every state that can survive it. */
function forgets({ to, lasts }: Leap): boolean {
  const size = lasts.length;
  const first = size * lasts.findIndex((share) => share > 0);
  const isAsFromFirst = (share: number, cell: number) => Math.abs(share - to[first + (cell % size)]!) <= 1e-9 * share;
  return to.every((share, cell) => lasts[Math.floor(cell / size)] === 0 || isAsFromFirst(share, cell));
}

/**
 * Returns 1 − end, or `fallback`, the same value computed another way, if subtraction would lose precision. (A product
 * of 2^52 factors near 1 would drift.)
 */
const complement = (end: number, otherwise: number): number => (end < 0.5 ? 1 - end : otherwise);

const ratio = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);

function rowSum(matrix: Float64Array, row: number, size: number): number {
  let sum = 0;
  for (let j = 0; j < size; j++) sum += matrix[row * size + j]!;
  return sum;
}

function doubled({ length, to, lasts, ends }: Leap): Leap {
  const size = ends.length;
  const result = {
    length: 2 * length,
    to: new Float64Array(size * size),
    lasts: new Float64Array(size),
    ends: new Float64Array(size),
  };
  for (let i = 0; i < size; i++) {
    let last = 0;
    let end = 0;
    for (let via = 0; via < size; via++) {
      const here = to[i * size + via]!;
      last += here * lasts[via]!;
      end += here * ends[via]!;
      for (let j = 0; j < size; j++) result.to[i * size + j]! += here * lasts[via]! * to[via * size + j]!;
    }
    const whole = rowSum(result.to, i, size);
    for (let j = 0; j < size; j++) result.to[i * size + j] = ratio(result.to[i * size + j]!, whole);
    result.ends[i] = ends[i]! + lasts[i]! * end;
    result.lasts[i] = complement(result.ends[i]!, lasts[i]! * last);
  }
  return result;
}

/** Returns −ln P(surviving the jump), starting from the state probabilities `at`. */
function hazardOf(at: Float64Array, { lasts, ends }: Leap): number {
  let last = 0;
  let end = 0;
  for (let i = 0; i < at.length; i++) {
    last += at[i]! * lasts[i]!;
    end += at[i]! * ends[i]!;
  }
  return end < 0.5 ? -log1p(-end) + 0 : -log(last);
}

/**
 * Updates `at` to the state probabilities after the jump, given survival.
 * @param next scratch space.
 */
function makeLeap(at: Float64Array, { to, lasts }: Leap, next: Float64Array): void {
  const size = at.length;
  let sum = 0;
  next.fill(0);
  for (let i = 0; i < size; i++) {
    const share = at[i]! * lasts[i]!;
    if (share === 0) continue;
    sum += share;
    for (let j = 0; j < size; j++) next[j]! += share * to[i * size + j]!;
  }
  for (let j = 0; j < size; j++) at[j] = ratio(next[j]!, sum);
}
