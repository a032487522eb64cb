import { availability, duration, money, rate, share } from "../input/format/numbers.js";
import { exactly } from "../kernel/statistics/estimates.js";
import { contenderNames } from "../report/charts/comparison.js";
import { escaped } from "../report/format/layout.js";
import type { Comparison } from "../results/comparison.js";
import type { Estimate } from "../results/result.js";

/** A value that a notebook shows as this text of a media type where it is the last of a cell; the rest of it stays as it is. */
export function shown<T extends object>(value: T, type: string, text: string): T {
  return Object.defineProperty(value, Symbol.for("Jupyter.display"), { value: () => ({ [type]: text }) });
}

/** One line of a table by the names of its columns. */
type Line = Readonly<Record<string, string | number | null>>;

/** Lines as a table in a notebook, the names of the first one's fields above; anywhere else the list of lines that it is. */
export function table<L extends Line>(lines: readonly L[]): readonly L[] {
  const cells = (kind: string, texts: unknown[]) =>
    `<tr>${texts.map((text) => `<${kind}>${escaped(String(text ?? ""))}</${kind}>`).join("")}</tr>`;
  const names = Object.keys(lines[0] ?? {});
  const body = lines.map((line) => cells("td", Object.values(line)));
  return shown([...lines], "text/html", `<table>\n${[cells("th", names), ...body].join("\n")}\n</table>`);
}

const either =
  (tell: (estimate: Estimate) => string) =>
  (figure: number | Estimate): string =>
    tell(typeof figure === "number" ? exactly(figure) : figure);

/** Figures as the command line prints them, with as many digits as their interval supports: a number, or an estimate. */
export const inWords = {
  /** Seconds: "3.58 min (3.41–3.75)". */
  duration: either((seconds) => duration(seconds)),
  /** Availability, from the unavailability: 0.0001 is "99.99 %". */
  availability: either(availability),
  /** A share of one: "12 %". */
  share: either(share),
  /** Events a year: "5.02/year". */
  rate: either(rate),
  /** Money: "$6,645". */
  money: (amount: number | Estimate, currency = "USD"): string => either((sum) => money(sum, currency))(amount),
};

/** One design in plain numbers, those of one of the services it carries. Null: not known. */
export interface Row {
  /** Its name as in charts: its architecture; where several are alike its title, or its size. */
  readonly design: string;
  readonly nodes: number;
  /** Share of time down: 0.0001 is four nines. */
  readonly unavailability: number | null;
  /** Seconds a year; where nothing was seen null, and `downtimeHigh` the bound. */
  readonly downtime: number | null;
  /** The interval of `downtime`; both are equal to it where it is exact. */
  readonly downtimeLow: number;
  readonly downtimeHigh: number;
  /** A year. */
  readonly outages: number | null;
  /** Money a year for the whole design, without outages; `total` with them, null where they are not priced. */
  readonly infrastructure: number;
  readonly total: number | null;
  /** Seconds a year to expect in production, and its 90% range; null with `environment: none`. */
  readonly forecast: number | null;
  readonly forecastLow: number | null;
  readonly forecastHigh: number | null;
}

/** Results as a table, one row a design, for `console.table`, a data frame, or a chart of your own. */
export function rows({ results }: Pick<Comparison, "results">): Row[] {
  const names = contenderNames(results);
  return results.map(({ nodes, perService, cost, forecast }, i) => ({
    design: names[i]!,
    nodes,
    unavailability: perService.unavailability.mean,
    downtime: perService.downtimePerYear.mean,
    downtimeLow: perService.downtimePerYear.low,
    downtimeHigh: perService.downtimePerYear.high,
    outages: perService.outagesPerYear.mean,
    infrastructure: cost.infrastructure,
    total: cost.total?.mean ?? null,
    forecast: forecast?.perService.downtimePerYear.mean ?? null,
    forecastLow: forecast?.perService.downtimePerYear.low ?? null,
    forecastHigh: forecast?.perService.downtimePerYear.high ?? null,
  }));
}
