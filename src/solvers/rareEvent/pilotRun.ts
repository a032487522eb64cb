import { NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { createUnbiasedSampling } from "./pathSamplingInterface.js";
import { runUntilHealthy } from "./simulateFaultExcursion.js";
import { SplittableSamplePath } from "./splittableSamplePath.js";

/** What a short unbiased run shows about excursions, the periods from one healthy state to the next. */
export interface RareEventPilotResult {
  /**
   * "excursions" if it completed some, "lost" if it did not return to a healthy state, "quiet" if nothing ever failed.
   */
  readonly outcome: "excursions" | "lost" | "quiet";
  /** The mean length of an excursion, and the mean time from the start of one to the start of the next, in seconds. */
  readonly meanExcursion: number;
  readonly meanCycle: number;
  readonly eventsPerExcursion: number;
  /** Number of clocks running in the healthy state. Identical exponential clocks count as one. */
  readonly clocks: number;
  /** Number of activities encountered with a non-exponential distribution, and how many of them are failure clocks. */
  readonly nonExponential: number;
  readonly agingClocks: number;
}

/** Budget of clock visits. Each event scans all running clocks, of which a large cluster has thousands. */
const MAX_CLOCK_SCANS = 3_000_000;

/**
 * Simulates a new world for about `max` events, or fewer if there are thousands of clocks or `shouldContinue` returns
 * false.
 */
export function runRareEventPilot(
  model: Model,
  master: Int32Array,
  max: number,
  shouldContinue: () => boolean = () => true,
): RareEventPilotResult {
  const stream = new NamedRandomStreams(master, ["accelerated/pilot"]).stream(0);
  const path = new SplittableSamplePath(model, createUnbiasedSampling(stream));
  path.reset();
  const events = Math.min(max, MAX_CLOCK_SCANS / path.runningCount);
  if (!runUntilHealthy(path, events)) return inconclusive("lost", path);
  const start = path.now;
  const clocks = path.runningCount;
  const eventsBefore = path.events;
  let excursions = 0;
  let excursionTime = 0;
  while (path.events - eventsBefore < events && (excursions === 0 || shouldContinue())) {
    const next = path.findNext();
    if (next === null) break;
    const from = path.due;
    path.now = from;
    path.execute(next);
    if (!runUntilHealthy(path, events)) return inconclusive("lost", path);
    excursions++;
    excursionTime += path.now - from;
  }
  if (excursions === 0) return inconclusive("quiet", path);
  return {
    outcome: "excursions",
    meanExcursion: excursionTime / excursions,
    meanCycle: (path.now - start) / excursions,
    eventsPerExcursion: (path.events - eventsBefore) / excursions,
    clocks,
    ...countNonExponential(path),
  };
}

function inconclusive(outcome: "lost" | "quiet", path: SplittableSamplePath): RareEventPilotResult {
  const unknown = Number.POSITIVE_INFINITY;
  return {
    outcome,
    meanExcursion: unknown,
    meanCycle: unknown,
    eventsPerExcursion: unknown,
    clocks: path.runningCount,
    ...countNonExponential(path),
  };
}

function countNonExponential({
  timers,
}: SplittableSamplePath): Pick<RareEventPilotResult, "nonExponential" | "agingClocks"> {
  const found = timers.filter(
    (timer) => timer !== null && timer.distribution.kind !== "exponential" && timer.mean !== Number.POSITIVE_INFINITY,
  );
  return { nonExponential: found.length, agingClocks: found.filter((timer) => timer?.isClock).length };
}
