import type { Distribution } from "../../kernel/distributions/distribution.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import { detectionTimeGivenMissedBeats } from "./crashDetectionUnderLoss.js";
import { discretePhaseType, quasiStationaryProbabilities } from "./discretePhaseType.js";
import {
  buildMissedBeatMarkovChain,
  burstyBeatsUntilSuspicion,
  createMissedBeatChainSolver,
  type GilbertElliottLink,
  type GilbertElliottStateProbabilities,
  type GilbertElliottStateVector,
  heartbeatTransitionMatrices,
  multiplyMatrix2x2ByVector,
} from "./gilbertElliott.js";
import { beatsUntilSuspicion, missedBeatStreakProbabilities } from "./timeToFalseSuspicion.js";
import {
  type HeartbeatCountDistribution,
  type TimeToNthHeartbeatDistribution,
  timeToNthHeartbeatDistribution,
} from "./timeToNthHeartbeat.js";

/**
 * The timing of a live node whose heartbeats get lost: it is monitored, suspected, heard again, and so on. Also gives
 * the detection time of a real crash.
 */
export interface FalseSuspicionCycle {
  /**
   * The time until a node is falsely suspected: from the start of monitoring (`first`), and from being heard again
   * (`again`).
   */
  readonly first: TimeToNthHeartbeatDistribution;
  readonly again: TimeToNthHeartbeatDistribution;
  /** The time from a suspicion to the next received heartbeat. */
  readonly heard: TimeToNthHeartbeatDistribution;
  /** The time from a crash to its detection, allowing for heartbeats that were already lost. */
  readonly crash: Distribution;
}

/** The heartbeat interval in seconds, and the number of consecutive misses after which a node is declared dead. */
export interface HeartbeatConfig {
  readonly every: number;
  readonly misses: number;
}

/**
 * Returns the suspicion cycle for independent losses, 0 < loss < 1. The number of heartbeats until one is received is
 * geometric.
 */
export function independentLossSuspicionCycle(loss: number, { every, misses }: HeartbeatConfig): FalseSuspicionCycle {
  const until = timeToNthHeartbeatDistribution(beatsUntilSuspicion({ loss, misses }), every);
  return {
    first: until,
    again: until,
    heard: timeToNthHeartbeatDistribution(beatsUntilSuspicion({ loss: 1 - loss, misses: 1 }), every),
    crash: detectionTimeGivenMissedBeats(missedBeatStreakProbabilities({ loss, misses }), every),
  };
}

/**
 * Returns the suspicion cycle on a bursty link. The link starts in steady state. Each later phase starts in the state
 * in which the previous one ends, averaged over many cycles, because an ongoing burst makes another suspicion likely
 * soon.
 */
export function burstyLossSuspicionCycle(
  link: GilbertElliottLink,
  { every, misses }: HeartbeatConfig,
): FalseSuspicionCycle {
  const { suspected, heard } = linkStatesAtTransitions(link, misses);
  return {
    first: timeToNthHeartbeatDistribution(burstyBeatsUntilSuspicion(link, misses), every),
    again: timeToNthHeartbeatDistribution(burstyBeatsUntilSuspicion(link, misses, heard), every),
    heard: timeToNthHeartbeatDistribution(beatsUntilHeard(link, suspected), every),
    crash: detectionTimeGivenMissedBeats(lossRunsOnLink(link, misses), every),
  };
}

/**
 * Returns the link state just after a node is suspected and just after it is heard again. With L for a lost heartbeat
 * and R for a received one, the chain from a received heartbeat ends in (I − ΣLʲR)⁻¹Lᵏ, and the next is received with
 * (I − L)⁻¹R. Together these make one cycle, and the result is its stationary distribution.
 */
function linkStatesAtTransitions(
  link: GilbertElliottLink,
  misses: number,
): { suspected: GilbertElliottStateProbabilities; heard: GilbertElliottStateProbabilities } {
  const matrices = heartbeatTransitionMatrices(link);
  const { allLost, solve } = createMissedBeatChainSolver(matrices, misses);
  const ended = (then: GilbertElliottStateVector): GilbertElliottStateVector => solve(allLost(then));
  const round = (to: GilbertElliottStateVector): GilbertElliottStateVector =>
    ended(sumUntilHeard(matrices.lost, multiplyMatrix2x2ByVector(matrices.received, to)));
  const toBad = round([0, 1])[0];
  const toGood = round([1, 0])[1];
  const heard: GilbertElliottStateProbabilities = [toGood / (toBad + toGood), toBad / (toBad + toGood)];
  const bad = ended([0, 1]);
  const isBad = heard[0] * bad[0] + heard[1] * bad[1];
  return { suspected: [1 - isBad, isBad], heard };
}

/** Solves (I − L)v = w, which accumulates `w` over the losses until a heartbeat is received. */
function sumUntilHeard(
  lost: readonly [GilbertElliottStateVector, GilbertElliottStateVector],
  w: GilbertElliottStateVector,
): GilbertElliottStateVector {
  const [[a, b], [c, d]] = lost;
  const determinant = (1 - a) * (1 - d) - b * c;
  return [((1 - d) * w[0] + b * w[1]) / determinant, (c * w[0] + (1 - a) * w[1]) / determinant];
}

const beatsUntilHeard = defineReplayableFactory(
  "beatsUntilHeard",
  (link: GilbertElliottLink, initial: GilbertElliottStateProbabilities): HeartbeatCountDistribution => {
    const { received, lost } = heartbeatTransitionMatrices(link);
    const first = sumUntilHeard(lost, [1, 1]);
    const second = sumUntilHeard(lost, multiplyMatrix2x2ByVector(lost, first));
    const mean = initial[0] * first[0] + initial[1] * first[1];
    const variance = 2 * (initial[0] * second[0] + initial[1] * second[1]) + mean - mean * mean;
    const walk = {
      start: Float64Array.from(initial),
      steps: Float64Array.from(lost.flat()),
      ends: Float64Array.from(received, ([toGood, toBad]) => toGood + toBad),
    };
    return discretePhaseType(walk, mean, variance);
  },
);

/**
 * Returns the long-run probability that 0 … k − 1 heartbeats in a row were lost when a live, unsuspected node stops.
 */
function lossRunsOnLink(link: GilbertElliottLink, misses: number): number[] {
  const states = quasiStationaryProbabilities(buildMissedBeatMarkovChain(link, misses));
  return Array.from({ length: misses }, (_, run) => states[2 * run]! + states[2 * run + 1]!);
}
