import type { Law } from "../../kernel/distributions/law.js";
import { withRecipe } from "../../kernel/tasks/recipes.js";
import { type Beats, type FalseSuspicion, lawOfBeats } from "./beats.js";
import { detectionAfterRuns } from "./crashUnderLoss.js";
import { beatsUntilSuspicion, runInProgress } from "./falseSuspicion.js";
import {
  betweenReceived,
  burstyBeats,
  type GilbertElliott,
  type LinkState,
  type Pair,
  parts,
  times,
  walkOf,
} from "./gilbertElliott.js";
import { longAfter, phaseBeats } from "./phaseBeats.js";

/**
 * The timing of a live node whose heartbeats get lost: it is monitored, suspected, heard again, and so on. Also gives
 * the detection time of a real crash.
 */
export interface SuspicionCycle {
  /**
   * The time until a node is falsely suspected: from the start of monitoring (`first`), and from being heard again
   * (`again`).
   */
  readonly first: FalseSuspicion;
  readonly again: FalseSuspicion;
  /** The time from a suspicion to the next received heartbeat. */
  readonly heard: FalseSuspicion;
  /** The time from a crash to its detection, allowing for heartbeats that were already lost. */
  readonly crash: Law;
}

/** The heartbeat interval in seconds, and the number of consecutive misses after which a node is declared dead. */
export interface Watching {
  readonly every: number;
  readonly misses: number;
}

/**
 * Returns the suspicion cycle for independent losses, 0 < loss < 1. The number of heartbeats until one is received is
 * geometric.
 */
export function independentCycle(loss: number, { every, misses }: Watching): SuspicionCycle {
  const until = lawOfBeats(beatsUntilSuspicion({ loss, misses }), every);
  return {
    first: until,
    again: until,
    heard: lawOfBeats(beatsUntilSuspicion({ loss: 1 - loss, misses: 1 }), every),
    crash: detectionAfterRuns(runInProgress({ loss, misses }), every),
  };
}

/**
 * Returns the suspicion cycle on a bursty link. The link starts in steady state. Each later phase starts in the state
 * in which the previous one ends, averaged over many cycles, because an ongoing burst makes another suspicion likely
 * soon.
 */
export function burstyCycle(link: GilbertElliott, { every, misses }: Watching): SuspicionCycle {
  const { suspected, heard } = aroundSuspicions(link, misses);
  return {
    first: lawOfBeats(burstyBeats(link, misses), every),
    again: lawOfBeats(burstyBeats(link, misses, heard), every),
    heard: lawOfBeats(beatsUntilHeard(link, suspected), every),
    crash: detectionAfterRuns(runsOnLink(link, misses), every),
  };
}

/**
 * Returns the link state just after a node is suspected and just after it is heard again. With L for a lost heartbeat
 * and R for a received one, the chain from a received heartbeat ends in (I − ΣLʲR)⁻¹Lᵏ, and the next is received with
 * (I − L)⁻¹R. Together these make one cycle, and the result is its stationary distribution.
 */
function aroundSuspicions(link: GilbertElliott, misses: number): { suspected: LinkState; heard: LinkState } {
  const matrices = parts(link);
  const { allLost, solve } = betweenReceived(matrices, misses);
  const ended = (then: Pair): Pair => solve(allLost(then));
  const round = (to: Pair): Pair => ended(untilHeard(matrices.lost, times(matrices.received, to)));
  const [toBad, toGood] = [round([0, 1])[0], round([1, 0])[1]];
  const heard: LinkState = [toGood / (toBad + toGood), toBad / (toBad + toGood)];
  const bad = ended([0, 1]);
  const isBad = heard[0] * bad[0] + heard[1] * bad[1];
  return { suspected: [1 - isBad, isBad], heard };
}

/** Solves (I − L)v = w, which accumulates `w` over the losses until a heartbeat is received. */
function untilHeard(lost: readonly [Pair, Pair], w: Pair): Pair {
  const [[a, b], [c, d]] = lost;
  const determinant = (1 - a) * (1 - d) - b * c;
  return [((1 - d) * w[0] + b * w[1]) / determinant, (c * w[0] + (1 - a) * w[1]) / determinant];
}

const beatsUntilHeard = withRecipe("beatsUntilHeard", (link: GilbertElliott, begin: LinkState): Beats => {
  const { received, lost } = parts(link);
  const first = untilHeard(lost, [1, 1]);
  const second = untilHeard(lost, times(lost, first));
  const mean = begin[0] * first[0] + begin[1] * first[1];
  const variance = 2 * (begin[0] * second[0] + begin[1] * second[1]) + mean - mean * mean;
  const walk = {
    start: Float64Array.from(begin),
    steps: Float64Array.from(lost.flat()),
    ends: Float64Array.from(received, ([toGood, toBad]) => toGood + toBad),
  };
  return phaseBeats(walk, mean, variance);
});

/**
 * Returns the long-run probability that 0 … k − 1 heartbeats in a row were lost when a live, unsuspected node stops.
 */
function runsOnLink(link: GilbertElliott, misses: number): number[] {
  const states = longAfter(walkOf(link, misses));
  return Array.from({ length: misses }, (_, run) => states[2 * run]! + states[2 * run + 1]!);
}
