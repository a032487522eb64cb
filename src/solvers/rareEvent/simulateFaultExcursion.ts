import { SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import type { FailureBiasing } from "./failureBiasing.js";
import type { LikelihoodWeightedTally } from "./likelihoodWeightedTally.js";
import type { PathTimer } from "./pathTimer.js";
import type { SplittableSamplePath } from "./splittableSamplePath.js";

/** Which part of an excursion is counted, and with what weight. */
export interface ExcursionFaultCountWindow {
  /**
   * The fault counts at which counting starts and stops. Clock firings and rare outcomes of choices both count as
   * faults; the first fault is 1.
   */
  readonly from: number;
  readonly to: number;
  /** Weight applied to everything counted. */
  readonly factor: number;
}

/** Number of events after which an excursion that has not returned is abandoned. */
const MAX_EXCURSION_EVENTS = 100_000;
/** Number of faults after which a branch is no longer biased. */
const MAX_FORCED_FAULTS = 16;

/**
 * Follows an excursion from the firing of clock `first` in a healthy world until the world is healthy again. The trunk
 * counts the part before the second fault, which is frequent, and the branches count the rest, which is rare.
 * @returns false if it did not return to a healthy state.
 */
export function simulateFromFaultToHealthy(
  path: SplittableSamplePath,
  first: PathTimer,
  tally: LikelihoodWeightedTally,
  range: ExcursionFaultCountWindow,
  forcing: FailureBiasing | null,
): boolean {
  const start = path.events;
  tally.begin(path);
  forcing?.updateRatio(first);
  path.rareOutcomes = 0;
  path.execute(first);
  for (let clocks = 1; ; ) {
    const faults = clocks + path.rareOutcomes;
    const isCounted = faults >= range.from && faults < range.to;
    tally.afterEvent(isCounted ? currentWeight(range, forcing) : 0);
    if (path.isHealthy) return true;
    if (path.events - start > MAX_EXCURSION_EVENTS) return false;
    if (forcing?.isActive) updateForcing(path, forcing, faults, range.from);
    const next = path.findNext();
    const pause = forcing?.isActive && forcing.until < path.due;
    const until = pause ? forcing.until : path.due;
    if (until === Number.POSITIVE_INFINITY) return false;
    const seconds = until - path.now;
    path.now = until;
    if (forcing?.isActive) forcing.updateRatio(pause ? null : next);
    if (isCounted) tally.accumulate(seconds, currentWeight(range, forcing));
    if (pause) continue;
    if (next!.isClock) clocks++;
    path.execute(next!);
  }
}

const currentWeight = ({ factor }: ExcursionFaultCountWindow, forcing: FailureBiasing | null): number =>
  factor * (forcing === null ? 1 : forcing.weight);

/**
 * Advances a sample path until it is healthy.
 * @returns false if that does not happen within `max` events.
 */
export function runUntilHealthy(path: SplittableSamplePath, max = MAX_EXCURSION_EVENTS): boolean {
  const last = path.events + max;
  while (!path.isHealthy) {
    const next = path.findNext();
    if (next === null || path.events > last) return false;
    path.now = path.due;
    path.execute(next);
  }
  return true;
}

/** Keeps biasing toward another fault, but much less once the counted outage has begun and will last. */
function updateForcing(path: SplittableSamplePath, forcing: FailureBiasing, faults: number, from: number): void {
  if (faults > MAX_FORCED_FAULTS) return forcing.stop();
  if (faults >= from && path.rewards[SYSTEM_DOWN_REWARD_INDEX]! > 0) forcing.noteOutage();
  forcing.replan(faults);
}
