import {
  availability,
  chance,
  count,
  duration,
  ninesOf,
  onceIn,
  plain,
  rate,
  share,
} from "../../input/format/numbers.js";
import { times } from "../../kernel/statistics/estimates.js";
import type { Row, Shown, Unit } from "../../metrics/figure.js";
import { FIGURES, followingFrom, type Told } from "../../metrics/list.js";
import { OWN } from "../../metrics/own.js";
import type { Estimate } from "../../results/result.js";

const DAYS = 365.25;

/** The formatter for each metric unit. */
const WRITTEN: Readonly<Record<Unit, (estimate: Estimate) => string>> = {
  upTime: availability,
  nines: ninesOf,
  share,
  chance,
  seconds: (estimate) => duration(estimate),
  secondsPerYear: (estimate) => duration(estimate, "/year"),
  rate,
  onceIn,
  perDay: (estimate) =>
    (estimate.mean ?? estimate.high) < 1 ? rate(times(estimate, DAYS)) : `${plain(estimate)} a day`,
  // An unstable queue has no finite waiting time.
  wait: (estimate) => (estimate.mean === Number.POSITIVE_INFINITY ? "the queue only grows" : duration(estimate)),
  count,
  number: plain,
};

/** The metrics of a result, or of one of its services. */
type Some = Partial<Told> & Pick<Told, "unavailability" | "outagesPerYear">;

/** The keys of all metrics, in display order. */
export const KEYS = Object.keys(FIGURES) as (keyof Told)[];

function rowsOf(key: keyof Told, of: Some): readonly Row[] {
  const value = of[key];
  if (value === undefined || value === null) return [];
  const { rows, words, unit }: Shown = FIGURES[key];
  if (rows) return rows(value as never, of);
  if (words === undefined || unit === undefined) return [];
  // An availability is formatted from the unavailability, which has more significant digits.
  const told = unit === "upTime" ? of.unavailability : (value as Estimate);
  return [unit].flat().map((one, i): Row => [i === 0 ? words : "", told, one]);
}

/**
 * Builds table rows for the metrics `keys`: a label, then one cell per entry of `sources`. A row without a value is a
 * heading.
 */
export function figureRows(keys: readonly (keyof Told)[], of: readonly Some[]): string[][] {
  const cell = ([, value, unit]: Row) => (value && unit ? WRITTEN[unit](value) : "");
  return keys.flatMap((key) => {
    const columns = of.map((one) => rowsOf(key, one));
    const named = columns.find((rows) => rows.length > 0) ?? [];
    return named.map(([words], i) => [words, ...columns.map((rows) => (rows[i] ? cell(rows[i]) : ""))]);
  });
}

const OF_ONE = KEYS.filter((key) => (FIGURES[key] as Shown).ofOne);

/** Splits a result's metrics into those of a single service and those of all services combined. */
export function ofEachAndAll(result: Told): [each: Some, all: Some] {
  const { perService } = result;
  const ofOne = Object.fromEntries(OF_ONE.map((key) => [key, result[key]]));
  const ofAll = Object.fromEntries(OF_ONE.map((key) => [key, undefined]));
  return [
    { ...perService, ...followingFrom(perService), ...ofOne },
    { ...result, ...ofAll },
  ];
}

/** The keys of the metrics that also appear in comparisons and sweeps. */
export const COMPARED = KEYS.filter((key) => (FIGURES[key] as Shown).compared);
export const nameOf = (key: keyof Told): string => (FIGURES[key] as Shown).words ?? key;
/** Formats a per-service metric of a result in its first unit. Returns an empty string if the result lacks it. */
export const cellOf = (key: keyof Told, result: Told): string =>
  figureRows([key], [ofEachAndAll(result)[0]])[0]?.[1] ?? "";

/** Formats a design-specific metric in its unit, or as a plain number if it has no definition. */
export const ownText = (name: string, value: Estimate): string => WRITTEN[OWN[name]?.unit ?? "number"](value);
