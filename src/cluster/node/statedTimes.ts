// How the failover, restart and start times of a scenario combine with each other and with those of a platform.
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { scaleDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";

/** The times that a scenario states. None of them has a default. */
export interface StatedTimes {
  /** The failover time without the application's start. It replaces a platform's time after detection. */
  readonly stated?: Distribution | undefined;
  /**
   * The time that the application takes to start on a node. It is not added to `manualRecovery`, `maintenance.moves`,
   * `recovery.failback` or `recovery.comeBack`, because each of those is already a whole time.
   */
  readonly start?: Distribution | undefined;
}

/** Extends a time by the application's start. */
export const addStartTime = (time: Distribution, { start }: StatedTimes): Distribution =>
  start ? sumDistributions([time, start]) : time;

/** Returns the time from detection until the application serves on another node, given a platform's own time. */
export const resolveFailoverTime = (byPlatform: Distribution, times: StatedTimes): Distribution =>
  addStartTime(times.stated ?? byPlatform, times);

interface Repair {
  readonly repair: Distribution;
  readonly isRestartStated?: boolean | undefined;
}

/** Returns the time from the start of a repair in place until the application serves again. */
export const resolveRepairInPlace = ({ repair, isRestartStated }: Repair, times: StatedTimes): Distribution =>
  isRestartStated ? repair : addStartTime(repair, times);

/**
 * Returns the repair time of a node that has lost its work. The application starts when the node takes work again, so a
 * stated restart time, which includes that start, is shortened by it.
 */
export function resolveRepairBeforeStart({ repair, isRestartStated }: Repair, { start }: StatedTimes): Distribution {
  if (!isRestartStated || !start) return repair;
  return repair.mean > start.mean ? scaleDistribution(repair, 1 - start.mean / repair.mean) : immediate();
}
