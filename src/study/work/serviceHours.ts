import { START_OF_WORKDAY } from "../../cluster/demands/priceProfile.js";
import { lengthOf } from "../../input/units/dayHours.js";
import { DAY, WEEK, YEAR } from "../../input/units/time.js";
import { SERVICE_DOWN } from "../../kernel/model.js";
import { complement, times } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import { shareOfTime } from "../../kernel/statistics/shares/shareOfTime.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { Estimate } from "../../results/result.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Account, Sums } from "../../solvers/simulation/observers/account.js";
import { shareOfWeek } from "../history/serviceClock.js";

/** The offset at which a simulation's week starts: Monday, when the repair crews start work. */
const BEGINS = START_OF_WORKDAY * 3600;

/**
 * Returns the cumulative seconds of service hours up to a moment, counted from the week before the first. Subtract two
 * values to get those of an interval.
 */
export function servedUntil({ hours, days }: ServiceHours, time: number): number {
  const length = lengthOf(hours);
  const week = Math.floor(time / WEEK);
  let seconds = week * days * length;
  // Hours past midnight may extend from one week into the next.
  for (const before of [week - 1, week])
    for (let day = 0; day < days; day++)
      seconds += Math.min(length, Math.max(0, time - before * WEEK - day * DAY - hours.from));
  return seconds;
}

/** Creates an account of the downtime within service hours, for models in which repairs depend on the hour. */
export function downInHours(asked: ServiceHours): Account {
  let row: Float64Array = new Float64Array(0);
  let [at, start, end] = [0, 0, 0];
  const part = shareOfWeek(asked);
  const down = ({ column, horizon, level }: Sums): Interval => shareOfTime(column(0), horizon * part, level);
  return {
    width: 1,
    open: false,
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
    },
    pass(levels, from, to) {
      const isDown = levels[SERVICE_DOWN]!;
      const [begins, ends] = [Math.max(from, start), Math.min(to, end)];
      if (isDown > 0 && ends > begins)
        row[at]! += isDown * (servedUntil(asked, BEGINS + ends) - servedUntil(asked, BEGINS + begins));
    },
    figures: {
      availabilityInHours: (sums) => complement(down(sums)),
      downtimeInHours: (sums) => times(down(sums), YEAR * part),
    },
  };
}

/**
 * Derives the metrics within service hours from the overall unavailability, for models in which failures and repairs
 * are independent of the hour, so that every hour has the same unavailability.
 */
export function atAnyHour(asked: ServiceHours, down: Estimate): Readonly<Record<string, Estimate>> {
  return { availabilityInHours: complement(down), downtimeInHours: times(down, YEAR * shareOfWeek(asked)) };
}

/** Checks whether repairs are limited to working hours. */
export const goesByHours = ({ spec }: Pick<Scenario, "spec">): boolean => spec.workingHours !== undefined;
