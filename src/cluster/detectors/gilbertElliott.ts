import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import { type AbsorbingChain, discretePhaseType } from "./discretePhaseType.js";
import { assertValidLossProbability } from "./timeToFalseSuspicion.js";
import { type HeartbeatCountDistribution, INFINITE_HEARTBEAT_COUNT } from "./timeToNthHeartbeat.js";

/**
 * A link that is either good or bad, with a separate heartbeat loss rate in each state (Gilbert 1960, Elliott 1963).
 */
export interface GilbertElliottLink {
  /** The loss probability in the good state, in [0, 1), and in the bad state, in [0, 1]. */
  readonly lossGood: number;
  readonly lossBad: number;
  /** The transition probabilities per heartbeat, good → bad and bad → good, in (0, 1]. */
  readonly toBad: number;
  readonly toGood: number;
}

/** One number for each state of a Gilbert–Elliott link. */
export type GilbertElliottStateVector = readonly [good: number, bad: number];
type Matrix = readonly [fromGood: GilbertElliottStateVector, fromBad: GilbertElliottStateVector];

/**
 * Creates a link that loses a fraction `share` of its heartbeats in bursts of mean length `burst`: all of them in the
 * bad state and none in the good (a special case of Gilbert 1960). It leaves the bad state with probability 1/burst,
 * and enters it at the rate that gives `share`.
 * The caller must ensure that burst ≥ 1 and 0 < share ≤ burst/(burst + 1), so that each state lasts at least one
 * heartbeat on average.
 */
export function createBurstyLink(share: number, burst: number): GilbertElliottLink {
  const toGood = 1 / burst;
  return { lossGood: 0, lossBad: 1, toBad: (share * toGood) / (1 - share), toGood };
}

/** The probability of each state of a link at the next heartbeat. */
export type GilbertElliottStateProbabilities = GilbertElliottStateVector;

/**
 * Returns the distribution of the number of heartbeats until `misses` in a row are lost, starting after a received one.
 * It is the absorption time of a Markov chain over (consecutive losses, link state).
 */
export const burstyBeatsUntilSuspicion = defineReplayableFactory(
  "burstyBeats",
  (
    link: GilbertElliottLink,
    misses: number,
    initial: GilbertElliottStateProbabilities = steadyState(link),
  ): HeartbeatCountDistribution => {
    assertValidLossProbability(link.lossGood);
    if (link.lossBad !== 1) assertValidLossProbability(link.lossBad);
    for (const change of [link.toBad, link.toGood]) {
      if (!(change > 0 && change <= 1))
        throw new RangeError(`a state transition probability must be in (0, 1], not ${change}`);
    }
    if (!Number.isInteger(misses) || misses < 1) {
      throw new RangeError(`misses must be a whole number of at least 1, not ${misses}`);
    }
    const { mean, variance } = moments(link, misses, initial);
    return mean === Number.POSITIVE_INFINITY
      ? INFINITE_HEARTBEAT_COUNT
      : discretePhaseType(buildMissedBeatMarkovChain(link, misses, initial), mean, variance);
  },
);

/**
 * Builds the Markov chain over (consecutive losses j, link state s). The link state changes after a heartbeat is sent:
 * (j, s) goes to (0, s′) with probability (1 − lₛ)Pₛₛ′, and to (j + 1, s′) with lₛPₛₛ′.
 */
export function buildMissedBeatMarkovChain(
  link: GilbertElliottLink,
  misses: number,
  initial: GilbertElliottStateProbabilities = steadyState(link),
): AbsorbingChain {
  const size = 2 * misses;
  const { received, lost } = heartbeatTransitionMatrices(link);
  const steps = new Float64Array(size * size);
  const ends = new Float64Array(size);
  for (let run = 0; run < misses; run++) {
    for (const from of [0, 1] as const) {
      const state = 2 * run + from;
      for (const to of [0, 1] as const) {
        steps[state * size + to]! += received[from][to];
        if (run + 1 < misses) steps[state * size + 2 * (run + 1) + to]! += lost[from][to];
        else ends[state]! += lost[from][to];
      }
    }
  }
  const start = new Float64Array(size);
  [start[0], start[1]] = initial;
  return { start, steps, ends };
}

function steadyState({ toBad, toGood }: GilbertElliottLink): GilbertElliottStateProbabilities {
  return [toGood / (toBad + toGood), toBad / (toBad + toGood)];
}

/**
 * Returns the matrices for a heartbeat that is received (R) or lost (L), each combined with the state change that
 * follows.
 */
export function heartbeatTransitionMatrices({ lossGood, lossBad, toBad, toGood }: GilbertElliottLink): {
  received: Matrix;
  lost: Matrix;
} {
  const change: Matrix = [
    [1 - toBad, toBad],
    [toGood, 1 - toGood],
  ];
  const scaled = (good: number, bad: number): Matrix => [
    [good * change[0][0], good * change[0][1]],
    [bad * change[1][0], bad * change[1][1]],
  ];
  return { received: scaled(1 - lossGood, 1 - lossBad), lost: scaled(lossGood, lossBad) };
}

/** Multiplies a 2×2 matrix by a vector. */
export const multiplyMatrix2x2ByVector = (m: Matrix, v: GilbertElliottStateVector): GilbertElliottStateVector => [
  m[0][0] * v[0] + m[0][1] * v[1],
  m[1][0] * v[0] + m[1][1] * v[1],
];
const plus = (a: GilbertElliottStateVector, b: GilbertElliottStateVector): GilbertElliottStateVector => [
  a[0] + b[0],
  a[1] + b[1],
];

/**
 * Returns operations on the interval from one received heartbeat to the next, or to `misses` consecutive losses. They
 * compute ΣLʲ aⱼ over j < k for vectors a₀ … aₖ₋₁, and solve (I − ΣLʲR)v = w. The solver avoids subtraction by using
 * Lᵏ1, the probability of losing all k.
 */
export function createMissedBeatChainSolver(
  { received, lost }: ReturnType<typeof heartbeatTransitionMatrices>,
  misses: number,
) {
  const sumOverLosses = (a: readonly GilbertElliottStateVector[]): GilbertElliottStateVector =>
    a.reduceRight<GilbertElliottStateVector>((sum, next) => plus(next, multiplyMatrix2x2ByVector(lost, sum)), [0, 0]);
  const repeat = (v: GilbertElliottStateVector): GilbertElliottStateVector[] => Array.from({ length: misses }, () => v);
  /** Returns Lᵏ v. */
  const allLost = (v: GilbertElliottStateVector): GilbertElliottStateVector =>
    repeat(v).reduce<GilbertElliottStateVector>((sum) => multiplyMatrix2x2ByVector(lost, sum), v);
  const ends = allLost([1, 1]);
  const toBad = sumOverLosses(repeat(multiplyMatrix2x2ByVector(received, [0, 1])))[0];
  const toGood = sumOverLosses(repeat(multiplyMatrix2x2ByVector(received, [1, 0])))[1];
  const determinant = toBad * ends[1] + ends[0] * toGood + ends[0] * ends[1];
  const solve = (w: GilbertElliottStateVector): GilbertElliottStateVector => [
    ((toGood + ends[1]) * w[0] + toBad * w[1]) / determinant,
    (toGood * w[0] + (toBad + ends[0]) * w[1]) / determinant,
  ];
  return { sumOverLosses, repeat, allLost, solve };
}

/**
 * Computes E[N] = α(I − T)⁻¹1 and Var N by conditioning on the state at the next received heartbeat: (I − M)v = ΣLʲ1
 * with M = ΣLʲR (j < k). The second factorial moment is found the same way.
 */
function moments(
  link: GilbertElliottLink,
  misses: number,
  initial: GilbertElliottStateProbabilities,
): { mean: number; variance: number } {
  const { received, lost } = heartbeatTransitionMatrices(link);
  const { sumOverLosses, repeat, solve } = createMissedBeatChainSolver({ received, lost }, misses);
  const first = solve(sumOverLosses(repeat([1, 1])));
  const back = multiplyMatrix2x2ByVector(received, first);
  /** Twice the expected number of heartbeats that remain after the next one, given j consecutive losses. */
  const onward: GilbertElliottStateVector[] = [];
  let later: GilbertElliottStateVector = [0, 0];
  for (let j = misses - 1; j >= 0; j--) {
    const rest = plus(back, multiplyMatrix2x2ByVector(lost, later));
    onward[j] = [2 * rest[0], 2 * rest[1]];
    later = plus([1, 1], rest);
  }
  const second = solve(sumOverLosses(onward));
  const mean = initial[0] * first[0] + initial[1] * first[1];
  return { mean, variance: initial[0] * second[0] + initial[1] * second[1] + mean - mean * mean };
}
