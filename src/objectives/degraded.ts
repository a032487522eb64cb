import { timeShare } from "../input/document/fields.js";
import { duration } from "../input/format/numbers.js";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/time.js";
import { exactly, times } from "../kernel/statistics/estimates.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { bound } from "./bound.js";
import { NEAR, type Objective } from "./objective.js";

/** The degraded-time objective: the maximum time in which the service is up but serves less than the demand. */
export const degraded = {
  label: "the time degraded",
  fields: {
    degraded: timeShare
      .optional()
      .describe("Most time up with less than the demand served, in each period or as a share: 1h/month, 0.1%."),
  },
  flags: { degraded: "objective: time up with less than the demand, 1h/month or 0.1%" },
  ...bound({
    name: "degraded",
    figure: (found) => found.degraded,
    told(most, short) {
      const [got, asked] = [short, exactly(most)].map(monthly);
      return {
        asked: `at most ${aMonth(most)}`,
        got: between(short),
        miss: `serves less than the demand for ${got}, ${asked} is allowed`,
        reason: `it serves less than the demand for ${got}; ${asked} is allowed`,
      };
    },
    eased: (most) => `less than the demand served for ${monthly(exactly(most))}`,
  }),
  limits: (most) => [
    { zone: NEAR.time * most, unseen: ({ degraded: short }) => short, beyond: ({ degraded: short }) => short - most },
  ],
} satisfies Objective<number>;

/** Formats a fraction of time as a monthly duration: "1 h a month". */
const aMonth = (share: number): string => `${formatDuration((share * YEAR) / 12)} a month`;

/** Formats the confidence interval of a fraction of time as monthly durations. */
function between({ mean, low, high }: Interval): string {
  if (mean !== null && low === high) return aMonth(mean);
  return low <= 0 ? `at most ${aMonth(high)}` : `${formatDuration((low * YEAR) / 12)} to ${aMonth(high)}`;
}

const monthly = (share: Interval): string => duration(times(share, YEAR / 12), " a month");
