import { sum } from "../input/format/numbers.js";
import { formatDuration } from "../input/units/duration.js";
import type { MoneyRate } from "../input/units/money.js";
import { DAY, MONTH, YEAR } from "../input/units/time.js";
import { log } from "../kernel/math/maths.js";
import type { NinesRow, NinesTable } from "../results/nines.js";
import { columns, paintOf, type Style } from "./format/layout.js";

const USUAL = [0.99, 0.999, 0.9999, 0.99999, 0.999999];

/**
 * The table 99 % … 99.9999 % in time a year (of 8 766 h), month (a twelfth of it) and day, or one given availability.
 * @param availability share of time up in [0, 1]: only this row.
 * @param downtimeCost adds money a year and a month.
 * @throws RangeError when the availability is outside [0, 1].
 */
export function ninesTable(availability?: number, downtimeCost?: MoneyRate): NinesTable {
  const shares = availability === undefined ? USUAL : [availability];
  return { rows: shares.map((share) => rowOf(share, downtimeCost)), currency: downtimeCost?.currency ?? null };
}

function rowOf(availability: number, cost: MoneyRate | undefined): NinesRow {
  if (!(availability >= 0 && availability <= 1)) throw new RangeError(`an availability is 0 to 1, not ${availability}`);
  const down = withoutNoise(1 - availability);
  return {
    availability,
    nines: down > 0 ? withoutNoise(-log(down) / Math.LN10) : null,
    perYear: down * YEAR,
    perMonth: down * MONTH,
    perDay: down * DAY,
    costPerYear: cost ? down * YEAR * cost.perSecond : null,
    costPerMonth: cost ? down * MONTH * cost.perSecond : null,
  };
}

/** 1 − 0.99999 is 0.00001 and rounding: ten digits are more than anyone writes. */
function withoutNoise(x: number): number {
  return Number(x.toPrecision(10));
}

/** The answer of `nines` for a person. */
export function ninesText({ rows, currency }: NinesTable, style: Style): string {
  const head = [
    "availability",
    "nines",
    "down a year",
    "a month",
    "a day",
    ...(currency ? ["costs a year", "a month"] : []),
  ];
  const [title = "", ...lines] = columns([head, ...rows.map((row) => cells(row, currency))]);
  return `${[paintOf(style).bold(title), ...lines].join("\n")}\n`;
}

function cells(row: NinesRow, currency: string | null): string[] {
  const { availability, nines, perYear, perMonth, perDay, costPerYear, costPerMonth } = row;
  const money = (amount: number | null) => (amount === null || !currency ? [] : [sum(amount, currency)]);
  return [
    `${Number((availability * 100).toPrecision(12))} %`,
    nines === null ? "" : String(Number(nines.toPrecision(3))),
    formatDuration(perYear),
    formatDuration(perMonth),
    formatDuration(perDay),
    ...money(costPerYear),
    ...money(costPerMonth),
  ];
}
