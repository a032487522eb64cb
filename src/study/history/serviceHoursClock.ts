import type { TimeSpan } from "../../importers/outages/historyTypes.js";
import type { OutageHistoryOptions } from "../../importers/outages/options.js";
import { type TimeZone, toUtc } from "../../input/dates/timeZone.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { dailyTimeRangeSeconds, parseDailyTimeRange } from "../../input/units/dailyTimeRange.js";
import { parseDaysPerWeek } from "../../input/units/daysPerWeek.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { DAY } from "../../input/units/timeConstants.js";
import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { resolveServiceHours, type ServiceHours } from "../../objectives/availability.js";
import type { OutageTimeline } from "./outageTimelines.js";

/** Maps a moment to the seconds of service hours that have passed by then. The clock stops outside those hours. */
export type ServiceHoursClock = (moment: number) => number;

/** 1 January 1970 was a Thursday, three days after a Monday. */
const EPOCH_WEEKDAY = 3;

/** Parses `hours` and `days` as a scenario's objectives do, appending any errors to `problems`. */
export function parseServiceHourOptions(options: OutageHistoryOptions, problems: Problem[]): ServiceHours | undefined {
  const read = <Value>(
    key: "hours" | "days",
    parse: (text: string) => QuantityParseResult<Value>,
  ): Value | undefined => {
    if (options[key] === undefined) return undefined;
    const parsed = parse(String(options[key]));
    if ("value" in parsed) return parsed.value;
    // Any five days will do for a simulation, but in a history, "5" in place of Sun-Thu would count the wrong ones.
    const suggestion = key === "days" ? undefined : parsed.suggestion;
    problems.push({ file: `--${key}`, path: "", message: parsed.message, suggestion });
    return undefined;
  };
  return resolveServiceHours({ hours: read("hours", parseDailyTimeRange), days: read("days", parseDaysPerWeek) });
}

/** Builds the service clock of a period. Hours that pass midnight belong to the day on which they begin. */
export function createServiceHoursClock(
  period: TimeSpan,
  { hours, days }: ServiceHours,
  zone: TimeZone,
): ServiceHoursClock {
  const firstDay = Math.floor(period.from / DAY) - 2;
  const windows: (TimeSpan & { readonly elapsed: number })[] = [];
  let elapsed = 0;
  for (let day = firstDay; day * DAY < period.to + 2 * DAY; day++) {
    if ((day + EPOCH_WEEKDAY + 7) % 7 >= days) continue;
    const from = toUtc(zone, day * DAY + hours.from);
    const to = Math.max(from, toUtc(zone, day * DAY + hours.from + dailyTimeRangeSeconds(hours)));
    windows.push({ from, to, elapsed });
    elapsed += to - from;
  }
  const openings = windows.map(({ from }) => from);
  return (moment) => {
    const last = windows[countSortedValuesAtMost(openings, moment) - 1];
    return last ? last.elapsed + Math.min(moment, last.to) - last.from : 0;
  };
}

/** Checks whether any part of a span lies within service hours. A span of zero length counts by its moment. */
export const overlapsServiceHours = ({ from, to }: TimeSpan, clock: ServiceHoursClock): boolean =>
  clock(to > from ? to : from + 1) > clock(from);

/** Restates a timeline in service time, dropping outages that lie entirely outside service hours. */
export function mapOutagesToServiceHours(timeline: OutageTimeline, clock: ServiceHoursClock): OutageTimeline {
  const convert = <One extends TimeSpan>(span: One): One => ({ ...span, from: clock(span.from), to: clock(span.to) });
  const outages = timeline.outages.filter((outage) => overlapsServiceHours(outage, clock)).map(convert);
  return { ...convert(timeline), outages, ...(timeline.gaps && { gaps: timeline.gaps.map(convert) }) };
}
