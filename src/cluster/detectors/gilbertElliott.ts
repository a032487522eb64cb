import { withRecipe } from "../../kernel/tasks/recipes.js";
import { type Beats, type FalseSuspicion, lawOfBeats, never } from "./beats.js";
import { requireLoss } from "./falseSuspicion.js";
import { phaseBeats, type Walk } from "./phaseBeats.js";

/**
 * A link that is either good or bad, with a separate heartbeat loss rate in each state (Gilbert 1960, Elliott 1963).
 */
export interface GilbertElliott {
  /** The loss probability in the good state, in [0, 1), and in the bad state, in [0, 1]. */
  readonly lossGood: number;
  readonly lossBad: number;
  /** The transition probabilities per heartbeat, good → bad and bad → good, in (0, 1]. */
  readonly toBad: number;
  readonly toGood: number;
}

/** One number for each state of a Gilbert–Elliott link. */
export type Pair = readonly [good: number, bad: number];
type Matrix = readonly [fromGood: Pair, fromBad: Pair];

/**
 * Creates a link that loses a fraction `share` of its heartbeats in bursts of mean length `burst`: all of them in the
 * bad state and none in the good (Gilbert 1960). It leaves the bad state with probability 1/burst, and enters it at the
 * rate that gives `share`.
 * @throws RangeError unless 0 < share < 1, burst ≥ 1 and the good state lasts at least one heartbeat: share ≤
 * burst/(burst + 1).
 */
export function burstsOf(share: number, burst: number): GilbertElliott {
  const toGood = 1 / burst;
  return { lossGood: 0, lossBad: 1, toBad: (share * toGood) / (1 - share), toGood };
}

/** Returns the long-run fraction of heartbeats lost. */
export function meanLoss({ lossGood, lossBad, toBad, toGood }: GilbertElliott): number {
  return (toGood * lossGood + toBad * lossBad) / (toGood + toBad);
}

/**
 * Returns the distribution of the time until a live node is falsely declared dead after `misses` consecutive losses on
 * a bursty link, by skipping ahead. The link starts in steady state. `every` is the heartbeat interval in seconds.
 * @throws RangeError unless losses are in [0, 1), transitions are in (0, 1], misses is an integer ≥ 1 and every > 0.
 */
export function burstySuspicionLaw(
  setting: GilbertElliott & { readonly misses: number; readonly every: number },
): FalseSuspicion {
  return lawOfBeats(burstyBeats(setting, setting.misses), setting.every);
}

/** The probability of each state of a link at the next heartbeat. */
export type LinkState = Pair;

/**
 * Returns the distribution of the number of heartbeats until `misses` in a row are lost, starting after a received one.
 * It is the absorption time of a Markov chain over (consecutive losses, link state).
 */
export const burstyBeats = withRecipe(
  "burstyBeats",
  (link: GilbertElliott, misses: number, begin: LinkState = longRun(link)): Beats => {
    requireLoss(link.lossGood);
    if (link.lossBad !== 1) requireLoss(link.lossBad);
    for (const change of [link.toBad, link.toGood]) {
      if (!(change > 0 && change <= 1))
        throw new RangeError(`a change must have a probability in (0, 1], not ${change}`);
    }
    if (!Number.isInteger(misses) || misses < 1) {
      throw new RangeError(`misses must be a whole number of at least 1, not ${misses}`);
    }
    const { mean, variance } = moments(link, misses, begin);
    return mean === Number.POSITIVE_INFINITY ? never : phaseBeats(walkOf(link, misses, begin), mean, variance);
  },
);

/**
 * Builds the Markov chain over (consecutive losses j, link state s). The link state changes after a heartbeat is sent:
 * (j, s) goes to (0, s′) with probability (1 − lₛ)Pₛₛ′, and to (j + 1, s′) with lₛPₛₛ′.
 */
export function walkOf(link: GilbertElliott, misses: number, begin: LinkState = longRun(link)): Walk {
  const size = 2 * misses;
  const { received, lost } = parts(link);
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
  [start[0], start[1]] = begin;
  return { start, steps, ends };
}

function longRun({ toBad, toGood }: GilbertElliott): LinkState {
  return [toGood / (toBad + toGood), toBad / (toBad + toGood)];
}

/**
 * Returns the matrices for a heartbeat that is received (R) or lost (L), each combined with the state change that
 * follows.
 */
export function parts({ lossGood, lossBad, toBad, toGood }: GilbertElliott): { received: Matrix; lost: Matrix } {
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
export const times = (m: Matrix, v: Pair): Pair => [m[0][0] * v[0] + m[0][1] * v[1], m[1][0] * v[0] + m[1][1] * v[1]];
const plus = (a: Pair, b: Pair): Pair => [a[0] + b[0], a[1] + b[1]];

/**
 * Returns operations on the interval from one received heartbeat to the next, or to `misses` consecutive losses. They
 * compute ΣLʲ aⱼ over j < k for vectors a₀ … aₖ₋₁, and solve (I − ΣLʲR)v = w. The solver avoids subtraction by using
 * Lᵏ1, the probability of losing all k.
 */
export function betweenReceived({ received, lost }: ReturnType<typeof parts>, misses: number) {
  const along = (a: readonly Pair[]): Pair => a.reduceRight<Pair>((sum, next) => plus(next, times(lost, sum)), [0, 0]);
  const repeat = (v: Pair): Pair[] => Array.from({ length: misses }, () => v);
  /** Returns Lᵏ v. */
  const allLost = (v: Pair): Pair => repeat(v).reduce<Pair>((sum) => times(lost, sum), v);
  const ends = allLost([1, 1]);
  const toBad = along(repeat(times(received, [0, 1])))[0];
  const toGood = along(repeat(times(received, [1, 0])))[1];
  const determinant = toBad * ends[1] + ends[0] * toGood + ends[0] * ends[1];
  const solve = (w: Pair): Pair => [
    ((toGood + ends[1]) * w[0] + toBad * w[1]) / determinant,
    (toGood * w[0] + (toBad + ends[0]) * w[1]) / determinant,
  ];
  return { along, repeat, allLost, solve };
}

/**
 * Computes E[N] = α(I − T)⁻¹1 and Var N by conditioning on the state at the next received heartbeat: (I − M)v = ΣLʲ1
 * with M = ΣLʲR (j < k). The second factorial moment is found the same way.
 */
function moments(link: GilbertElliott, misses: number, begin: LinkState): { mean: number; variance: number } {
  const { received, lost } = parts(link);
  const { along, repeat, solve } = betweenReceived({ received, lost }, misses);
  const first = solve(along(repeat([1, 1])));
  const back = times(received, first);
  /** Twice the expected number of heartbeats that remain after the next one, given j consecutive losses. */
  const onward: Pair[] = [];
  let later: Pair = [0, 0];
  for (let j = misses - 1; j >= 0; j--) {
    const rest = plus(back, times(lost, later));
    onward[j] = [2 * rest[0], 2 * rest[1]];
    later = plus([1, 1], rest);
  }
  const second = solve(along(onward));
  const mean = begin[0] * first[0] + begin[1] * first[1];
  return { mean, variance: begin[0] * second[0] + begin[1] * second[1] + mean - mean * mean };
}
