import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Told } from "../../metrics/list.js";
import { OWN } from "../../metrics/own.js";
import { standInsText } from "../../metrics/replaced.js";
import type { Result } from "../../results/result.js";
import { KEYS, ofEachAndAll, ownText, figureRows as rowsOf } from "../format/figureRows.js";
import { columns, type Paint } from "../format/layout.js";

/**
 * Formats the steady-state metrics and those of the simulated period, with confidence intervals. If there are several
 * services, it shows them per service and combined.
 */
export function figuresText(result: Result, paint: Paint): string[] {
  return [
    paint.bold("Figures") + paint.dim(levelNote(result)),
    ...columns(figureRows(result)),
    ...uncertaintyLines(result),
  ];
}

/** The metrics that are shown first, in order. */
const FIRST = [
  "availability",
  "nines",
  "downtimePerYear",
  "planned",
  "unplanned",
  "downtimePerMonth",
  "outagesPerYear",
] as const;
const OTHERS = KEYS.filter((key) => !FIRST.some((one) => one === key));

/**
 * Builds one row per metric, with its label, value and confidence interval. If there are several services, each row has
 * a per-service and a combined value.
 */
export function figureRows(result: Result): string[][] {
  const several = result.perService.services > 1;
  const own = Object.entries(result.figures).map(([name, value]) => [
    OWN[name]?.words ?? name,
    ...(several ? [""] : []),
    ownText(name, value),
  ]);
  return [...rowsOfAll([...FIRST, ...OTHERS], result), ...own];
}

/**
 * Builds the rows for the metrics `keys`. If there are several services, it adds a header and has a per-service and a
 * combined column.
 */
export function rowsOfAll(keys: readonly (keyof Told)[], result: Result): string[][] {
  const { perService } = result;
  if (perService.services === 1) return withText(rowsOf(keys, [result]));
  return [["", "each service", wholeName(perService)], ...withText(rowsOf(keys, ofEachAndAll(result)))];
}

/** Drops rows that have neither a label nor a value. */
const withText = (rows: string[][]): string[][] => rows.filter((row) => row.some((cell) => cell !== ""));

function levelNote({ unavailability: { level }, notes }: Result): string {
  if (level < 1) return `  with ${Number((level * 100).toPrecision(4))} % intervals`;
  const standIns = standInsText(notes);
  return standIns === undefined ? "  exact" : `  exact for ${standIns} (Notes)`;
}

/** Returns the heading of the combined column, which states how many services must be up. */
const wholeName = ({ services, needed }: Result["perService"]): string =>
  needed < services ? `${needed} of ${services} up` : `all ${services} up`;

function uncertaintyLines(result: Result): string[] {
  const range = presetRange(result);
  const whose = result.perService.services > 1 ? " of each service" : "";
  return range ? [`  what the presets do not know makes the downtime${whose} anything from ${range}`] : [];
}

/**
 * Formats the range of annual downtime with the presets at either extreme. Returns undefined if both ends format the
 * same.
 */
export function presetRange({ inputUncertainty }: Result): string | undefined {
  if (!inputUncertainty) return undefined;
  const { low, high } = inputUncertainty;
  const [least, most] = [formatDuration(low * YEAR), formatDuration(high * YEAR)];
  return least === most ? undefined : `${low > 0 ? least : "too little to be seen"} to ${most} a year`;
}
