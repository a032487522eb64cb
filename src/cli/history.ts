import { requireValid } from "../api/inputProblems.js";
import type { HistoryOptions } from "../importers/outages/options.js";
import { findFixedZone, parseOffset, type TimeZone } from "../input/dates/timeZone.js";
import type { Source } from "../input/source/source.js";
import { DAY } from "../input/units/time.js";
import { attempt } from "../kernel/attempt.js";
import { getOrCompute } from "../kernel/remembered.js";
import type { ServiceHours } from "../objectives/availability.js";
import type { Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";
import type { Scenario } from "../scenario/scenario.js";
import { addHistory } from "../study/history/against.js";
import { type Observed, observedIn } from "../study/history/observed.js";
import { readSource } from "./files.js";
import { historyOptionsOf } from "./flags/historyFlags.js";

/**
 * Loads an outage history from its files.
 * @throws InputError listing every problem.
 */
export function observedOf(sources: readonly Source[], options: HistoryOptions, serviceHours?: ServiceHours): Observed {
  return requireValid(observedIn(sources, options, { findTimeZone, serviceHours }));
}

/** Warns on stderr if the history's period ends in the future. The result itself never depends on today's date. */
export function warnOfFuture({ grounds: { period } }: Observed): void {
  if (Date.parse(period.until) > Date.now() + 2 * 1000 * DAY)
    process.stderr.write(
      "warning: the period ends in the future, and that time counts as observed; give an earlier --until\n",
    );
}

/**
 * Reads an outage history before a long run, and returns a function that adds the comparison with it to the result.
 * @throws InputError
 */
export function addingHistory(file: string, flags: Readonly<Record<string, unknown>>) {
  const options = historyOptionsOf(flags, flags["history-service"]);
  const sources = [readSource(file)];
  const observed = observedOf(sources, options);
  warnOfFuture(observed);
  return (result: Result | StackResult, scenario: Scenario): Result | StackResult =>
    addHistory(result, scenario, options, (chosen, hours) =>
      chosen === options && !hours ? observed : observedOf(sources, chosen, hours),
    );
}

/**
 * Finds a time zone by its IANA name (`Europe/Berlin`) or as a fixed offset. Returns undefined if there is none. Named
 * zones use Node's own database, so this belongs to the command line: lower layers must not depend on the machine.
 */
function findTimeZone(name: string): TimeZone | undefined {
  const fixed = findFixedZone(name);
  if (fixed) return fixed;
  // Rejects abbreviations, which `Intl` resolves differently than most people expect: BST is Bangladesh.
  if (!name.includes("/")) return undefined;
  const format = attempt(() => new Intl.DateTimeFormat("en-US", { timeZone: name, timeZoneName: "longOffset" }));
  if (!format) return undefined;
  const lookUp = (moment: number): number =>
    parseOffset(
      format
        .format(1000 * moment)
        .split(" ")
        .at(-1)!,
    ) ?? 0;
  const midnights = new Map<number, number>();
  const atMidnight = (day: number): number => getOrCompute(midnights, day, () => lookUp(day * DAY));
  return {
    name,
    offsetAt(moment) {
      const day = Math.floor(moment / DAY);
      return atMidnight(day) === atMidnight(day + 1) ? atMidnight(day) : lookUp(moment);
    },
  };
}
