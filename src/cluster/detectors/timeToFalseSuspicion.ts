import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { expm1, log, log1p } from "../../kernel/math/deterministicMath.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import {
  type HeartbeatCountDistribution,
  INFINITE_HEARTBEAT_COUNT,
  type TimeToNthHeartbeatDistribution,
  timeToNthHeartbeatDistribution,
} from "./timeToNthHeartbeat.js";

export interface HeartbeatLossSetting {
  /** The independent probability that a heartbeat is lost, in [0, 1). */
  readonly loss: number;
  /** The number of consecutive lost heartbeats after which the sender is declared dead; at least 1. */
  readonly misses: number;
}

/**
 * Returns the distribution of the time from a received heartbeat (or the start) until a live node is falsely declared
 * dead after `misses` consecutive losses. It skips ahead instead of simulating each heartbeat. `every` is the heartbeat
 * interval in seconds.
 * @throws RangeError unless 0 ≤ loss < 1, misses is an integer ≥ 1 and every > 0.
 */
export function falseSuspicionDistribution(
  setting: HeartbeatLossSetting & { readonly every: number },
): TimeToNthHeartbeatDistribution {
  return timeToNthHeartbeatDistribution(beatsUntilSuspicion(setting), setting.every);
}

/**
 * Returns the distribution of N, the number of heartbeats until k in a row are lost, each with probability p (q = 1 −
 * p). E[N] = (1 − pᵏ)/(q pᵏ) and Var N = 1/(q pᵏ)² − (2k + 1)/(q pᵏ) − p/q² (Feller, An Introduction to Probability
 * Theory I, XIII.7).
 * P(N > n) is tabulated exactly by conditioning on the first heartbeat received: sₙ = Σⱼ q pʲ⁻¹ sₙ₋ⱼ, j = 1…k, with all
 * terms positive. Beyond the table it decays by the dominant root, sₙ₊₁ = sₙ/(1 + e), to full precision. P(N ≤ n) is
 * summed the same way, so that tiny probabilities keep their precision too.
 */
export const beatsUntilSuspicion = defineReplayableFactory(
  "beatsUntilSuspicion",
  ({ loss: p, misses: k }: HeartbeatLossSetting): HeartbeatCountDistribution => {
    assertValidLossProbability(p);
    if (!Number.isInteger(k) || k < 1) throw new RangeError(`misses must be a whole number of at least 1, not ${k}`);
    const allLost = integerPower(p, k);
    if (allLost === 0) return INFINITE_HEARTBEAT_COUNT;
    const q = 1 - p;
    const rate = q * allLost;
    const hazards = hazardTable(p, k, allLost);
    const last = hazards.length - 1;
    const perBeat = log1p(rootExcess(p, k, allLost));
    return {
      mean: (1 - allLost) / rate,
      variance: 1 / (rate * rate) - (2 * k + 1) / rate - p / (q * q),
      hazardAfter: (n) => (n <= last ? hazards[n]! : hazards[last]! + (n - last) * perBeat),
      firstPast: (hazard) => {
        if (hazard < hazards[last]!) return countSortedValuesAtMost(hazards, hazard);
        return last + 1 + Math.floor((hazard - hazards[last]!) / perBeat);
      },
    };
  },
);

/** Tabulates −ln P(N > n) for n = 0 … 16k, or up to 64k if more than 30% of heartbeats are lost. */
function hazardTable(p: number, k: number, allLost: number): Float64Array {
  const size = (p > 0.3 ? 64 : 16) * k + 1;
  const survival = new Float64Array(size).fill(1, 0, k);
  const ended = new Float64Array(size);
  for (let n = k; n < size; n++) {
    let weight = 1 - p;
    ended[n] = allLost;
    for (let j = 1; j <= k; j++, weight *= p) {
      survival[n]! += weight * survival[n - j]!;
      ended[n]! += weight * ended[n - j]!;
    }
  }
  return survival.map((s, n) => (ended[n]! < 0.5 ? -log1p(-ended[n]!) + 0 : -log(s)));
}

/**
 * Returns e for the dominant root z = 1 + e. It solves Σⱼ q pʲ⁻¹ ((1 + e)ʲ − 1) = pᵏ, which is e = q pᵏ (1 + e)ᵏ⁺¹
 * without the spurious root z = 1/p, by Newton's method on a convex increasing function.
 */
function rootExcess(p: number, k: number, allLost: number): number {
  let e = 0;
  for (;;) {
    let excess = -allLost;
    let slope = 0;
    let weight = 1 - p;
    const step = log1p(e);
    for (let j = 1; j <= k; j++, weight *= p) {
      const power = expm1(j * step);
      excess += weight * power;
      slope += (weight * j * (power + 1)) / (1 + e);
    }
    const next = e - excess / slope;
    if (!(Math.abs(next - e) > 1e-15 * next)) return next;
    e = next;
  }
}

/**
 * Returns the steady-state probability that 0 … k − 1 heartbeats in a row were lost just before a live node stops: P(J
 * = j) = q pʲ/(1 − pᵏ).
 */
export function missedBeatStreakProbabilities({ loss: p, misses: k }: HeartbeatLossSetting): number[] {
  const chances = Array.from({ length: k }, (_, j) => (1 - p) * integerPower(p, j));
  const sum = 1 - integerPower(p, k);
  return chances.map((chance) => chance / sum);
}

/**
 * Checks that `p` is a probability below 1.
 * @throws RangeError otherwise.
 */
export function assertValidLossProbability(p: number): void {
  if (!(p >= 0 && p < 1)) throw new RangeError(`loss must be a probability of at least 0 and below 1, not ${p}`);
}

/** Returns pᵏ for an integer k ≥ 0. It multiplies repeatedly, so every JavaScript engine gives the same result. */
export function integerPower(p: number, k: number): number {
  let product = 1;
  for (let i = 0; i < k; i++) product *= p;
  return product;
}
