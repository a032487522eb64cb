import { deterministic } from "../../kernel/distributions/deterministic.js";
import { uniform } from "../../kernel/distributions/uniform.js";

/**
 * The possible periods of a sentinel's timer: 1000/hz whole milliseconds (serverCron), with hz drawn from 10 to 19 at
 * every tick.
 */
const PERIODS = Array.from({ length: 10 }, (_, i) => Math.floor(1000 / (10 + i)) / 1000);
const SUM = PERIODS.reduce((sum, period) => sum + period, 0);

export const SENTINEL_TICK_INTERVALS = PERIODS.map((value) => deterministic({ value }));
export const SENTINEL_TICK_PROBABILITIES = PERIODS.map(() => 1 / PERIODS.length);

/**
 * Time from the fault to the first tick, for each period. The fault falls into a period in proportion to its length,
 * and uniformly within it.
 */
export const SENTINEL_FIRST_TICK_DELAYS = PERIODS.map((to) => uniform({ from: 0, to }));
export const SENTINEL_FIRST_TICK_WEIGHTS = PERIODS.map((period) => period / SUM);

/** Mean time in seconds from a random instant to a sentinel's next tick (the mean residual time, E[T²] / 2E[T]). */
export const MEAN_TIME_TO_SENTINEL_TICK = PERIODS.reduce((sum, period) => sum + period * period, 0) / (2 * SUM);
