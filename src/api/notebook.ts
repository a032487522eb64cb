import { availability, duration, money, rate, share } from "../input/format/numbers.js";
import { exactly } from "../kernel/statistics/estimates.js";
import { contenderNames } from "../report/charts/comparison.js";
import { escaped } from "../report/format/layout.js";
import type { Comparison } from "../results/comparison.js";
import type { Estimate } from "../results/result.js";

/**
 * Makes a Jupyter notebook display `value` as `text` of the media type `type` when it is the last value of a cell. The
 * value is otherwise unchanged.
 */
export function shown<T extends object>(value: T, type: string, text: string): T {
  return Object.defineProperty(value, Symbol.for("Jupyter.display"), { value: () => ({ [type]: text }) });
}

/** One row of a table, keyed by column name. */
type Line = Readonly<Record<string, string | number | null>>;

/**
 * Returns a copy of `records` that a notebook displays as an HTML table, with the first record's keys as headings.
 * Anywhere else it is an ordinary array.
 * @example
 * table([{ design: "single", nodes: 1 }, { design: "n+1", nodes: 6 }]);
 */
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

/**
 * Functions that format a number or an estimate as the command line does, with as many digits as the confidence
 * interval supports.
 * @example
 * formatters.availability(0.0001); // "99.99 %"
 */
export const inWords = {
  /** Formats a duration in seconds: "3.58 min (3.41–3.75)". */
  duration: either((seconds) => duration(seconds)),
  /** Formats an availability, given the unavailability: 0.0001 becomes "99.99 %". */
  availability: either(availability),
  /** Formats a fraction as a percentage: "12 %". */
  share: either(share),
  /** Formats a rate of events per year: "5.02/year". */
  rate: either(rate),
  /** Formats an amount of money, by default in US dollars: "$6,645". */
  money: (amount: number | Estimate, currency = "USD"): string => either((sum) => money(sum, currency))(amount),
};

/** The main metrics of a design as plain numbers, for one of its services. Null means unknown. */
export interface Row {
  /** The design's label in charts: its architecture or, if architectures repeat, its title or node count. */
  readonly design: string;
  readonly nodes: number;
  /** The fraction of time down: 0.0001 is four nines. */
  readonly unavailability: number | null;
  /** Downtime in seconds per year. It is null if no outage was observed; `downtimeHigh` is then the upper bound. */
  readonly downtime: number | null;
  /** The lower end of the confidence interval of `downtime`. Both ends equal `downtime` if it is exact. */
  readonly downtimeLow: number;
  readonly downtimeHigh: number;
  /** Outages per year. */
  readonly outages: number | null;
  /** The annual cost of the whole design without outages. `total` includes them, and is null if they have no price. */
  readonly infrastructure: number;
  readonly total: number | null;
  /**
   * The downtime to expect in production, in seconds per year, followed by its 90% range. Null with
   * `environment: none`.
   */
  readonly forecast: number | null;
  readonly forecastLow: number | null;
  readonly forecastHigh: number | null;
}

/**
 * Flattens results into one row of plain numbers per design, for `console.table`, a data frame or a chart of your own.
 * @example
 * console.table(rows(compare([{ architecture: "single" }, { architecture: "active-passive" }])));
 */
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
