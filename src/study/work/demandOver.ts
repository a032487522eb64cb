import type { PatternSpec } from "../../cluster/demands/patternSection.js";
import { DAY, HOUR, MONTH, YEAR } from "../../input/units/time.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";

/** The demand at a moment, as a share of the greatest, and until when it stays so. Seconds from a midnight on which a year begins. */
export interface DemandOver {
  at(time: number): number;
  until(time: number): number;
  /** Until when each day goes as the one before. */
  alikeUntil(time: number): number;
  readonly mean: number;
  /** The share of the time in which it is more than so much. */
  above(demand: number): number;
}

/** Always the same. */
const EVEN: DemandOver = {
  mean: 1,
  at: () => 1,
  until: () => Number.POSITIVE_INFINITY,
  alikeUntil: () => Number.POSITIVE_INFINITY,
  above: (demand) => (demand < 1 ? 1 : 0),
};

/** By hour and month; they do not depend on one another, so that each hour meets each month alike often. */
export function demandOver(pattern: PatternSpec | undefined): DemandOver {
  if (!pattern) return EVEN;
  const { hours, months } = pattern;
  const all = hours.flatMap((hour) => months.map((month) => hour * month));
  const hasSeason = months.some((month) => month !== months[0]);
  const next = (time: number, length: number) => (Math.floor(time / length) + 1) * length;
  return {
    mean: compensatedSum(all) / all.length,
    at: (time) => hours[Math.floor((time % DAY) / HOUR)]! * months[Math.floor((time % YEAR) / MONTH)]!,
    alikeUntil: (time) => (hasSeason ? next(time, MONTH) : Number.POSITIVE_INFINITY),
    until: (time) => Math.min(next(time, HOUR), next(time, MONTH)),
    above: (demand) => all.filter((share) => share > demand).length / all.length,
  };
}
