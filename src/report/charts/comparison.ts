import { sum } from "../../input/format/numbers.js";
import { counted } from "../../input/format/said.js";
import type { Comparison, Purchase } from "../../results/comparison.js";
import type { Result } from "../../results/result.js";
import { causeShares } from "../run/causes.js";
import { meanCost } from "../run/costText.js";
import {
  type Chart,
  encodeCategory,
  intervals,
  layer,
  layOutRows,
  type Piece,
  pieces,
  roomFor,
  rows,
  SMALL,
  titled,
  WIDTH,
  words,
} from "./chart.js";
import { shortened } from "./style/textWidth.js";
import { COLOURS, phaseColours } from "./style/theme.js";
import { formatDowntime, timeAxis, within } from "./style/time.js";

const ROW = { step: 28 };
const SHARES = 180;

/**
 * Creates a chart of each design's annual downtime per service, with confidence intervals, next to its breakdown by
 * phase.
 */
export function downtimeChart({ results }: Pick<Comparison, "results">): Chart {
  const names = contenderNames(results);
  const told = results.map((result, i) => ({
    row: names[i]!,
    text: formatDowntime(result.perService.downtimePerYear),
  }));
  const parts = results.flatMap((result, i) => phasesOf(result, names[i]!));
  const width = WIDTH - SHARES - roomFor(names) - roomFor(told.map(({ text }) => text)) - 60;
  return {
    title: titled("Downtime per year and service", `with ${levelOf(results)} intervals, on a logarithmic scale`),
    spacing: 24,
    hconcat: [sizes(results, names, told, width), shares(parts, names)],
  };
}

const levelOf = (results: readonly Result[]): string =>
  `${100 * Math.min(...results.map(({ perService }) => perService.downtimePerYear.level))} %`;

function sizes(results: readonly Result[], names: string[], told: { row: string; text: string }[], width: number) {
  const found = results.map(({ perService }, i) => ({ row: names[i]!, ...perService.downtimePerYear }));
  const { domain, ...time } = timeAxis(found.flatMap(({ mean, low, high }) => [mean ?? high / 10, low, high]));
  const drawn = within(domain, found);
  const y = rows(names);
  const x = { type: "quantitative", title: "downtime per year", ...time };
  return {
    width,
    height: ROW,
    layer: [
      intervals(
        drawn.filter(({ mean, high }) => mean !== 0 && high > domain[0]),
        y,
        x,
      ),
      layer(
        drawn.filter(({ mean }) => mean !== null && mean > 0),
        { type: "point", filled: true, size: 70, opacity: 1, style: "ink" },
        { y, x: { ...x, field: "mean" } },
      ),
      words(told, y, width),
    ],
  };
}

/** Shares narrower than half a pixel are not drawn. */
const LEAST = 0.5 / SHARES;

/** Lists the phases of a design's downtime as consecutive bar segments. */
function phasesOf({ downtimeByPhase }: Result, row: string): Piece[] {
  const found = causeShares(downtimeByPhase).filter(({ share }) => share > LEAST);
  let to = 0;
  return phaseColours(found.map(({ name }) => name)).domain.map((name) => {
    const from = to;
    to += found.find((one) => one.name === name)!.share;
    return { row, name, from, to };
  });
}

function shares(parts: readonly Piece[], names: string[]) {
  const { domain, range } = phaseColours(parts.map(({ name }) => name));
  const y = { ...rows(names), axis: null };
  const axis = { format: ".0%", values: [0, 0.5, 1], grid: false };
  const x = { type: "quantitative", title: "share of it, by phase", scale: { domain: [0, 1] }, axis };
  const colour = encodeCategory("name", domain, range);
  return { width: SHARES, height: ROW, layer: pieces(parts, y, x, SHARES, colour) };
}

const KINDS = ["infrastructure", "outages"];

/** A comparison, or only a list of results, in which case each design counts as bought once. */
export type Compared = Pick<Comparison, "results"> & Partial<Pick<Comparison, "purchases" | "unit">>;

interface CostRow {
  readonly row: string;
  readonly cost: Purchase["cost"];
}

/**
 * Lists the cost of each design, multiplied by the copies needed for the same workload. Omits alternatives that carry a
 * smaller workload.
 */
function listCostRows({ results, purchases }: Compared): CostRow[] {
  if (!purchases) return contenderNames(results).map((row, i) => ({ row, cost: results[i]!.cost }));
  const bought = purchases.filter(({ alternative }) => !alternative);
  const names = contenderNames(bought.map(({ design }) => results[design]!));
  return bought.map(({ copies, cost }, i) => ({ row: `${copies > 1 ? `${copies} × ` : ""}${names[i]}`, cost }));
}

/**
 * Creates a chart of each design's annual cost for the same workload: infrastructure, plus outages if downtime has a
 * price.
 */
export function costChart(comparison: Compared): Chart {
  const costs = listCostRows(comparison);

  const { currency } = costs[0]!.cost;
  const services = comparison.unit?.services ?? 1;
  const told = costs.map(({ row, cost }) => ({ row, text: sum(meanCost(cost), currency) }));
  const { y, width } = layOutRows(told);
  const totals = costs.flatMap(({ row, cost: { total } }) => (total ? [{ row, ...total }] : []));
  const most = Math.max(...costs.map(({ cost }) => cost.infrastructure), ...totals.map(({ high }) => finite(high)));

  const x = {
    type: "quantitative",
    title: `${currency} per year`,
    scale: { domain: [0, most] },
    axis: { format: ",.0f" },
  };
  const priced = costs.every(({ cost }) => cost.total !== null);
  const domain = priced ? KINDS : KINDS.slice(0, 1);
  const colour = encodeCategory("name", domain, COLOURS.slice(0, 2));
  return {
    title: titled(
      `Cost per year${services > 1 ? ` for ${services} services` : ""}`,
      priced ? undefined : "outages are not priced: say what downtime costs",
    ),
    width,
    height: { step: 28 },
    layer: [
      ...pieces(costs.flatMap(costsOf), y, x, width / most, colour),
      intervals(
        totals.map((total) => ({ ...total, high: Math.min(most, total.high) })),
        y,
        x,
      ),
      words(told, y, width),
    ],
  };
}

const finite = (value: number): number => (Number.isFinite(value) ? value : 0);

function costsOf({ row, cost }: CostRow): Piece[] {
  const { infrastructure } = cost;
  const bought = { row, name: KINDS[0]!, from: 0, to: infrastructure };
  const lost = meanCost(cost) - infrastructure;
  return lost > 0 ? [bought, { row, name: KINDS[1]!, from: infrastructure, to: infrastructure + lost }] : [bought];
}

/** The maximum width of a design's label, in pixels. */
const WIDEST = 190;

/**
 * Returns a distinct label for each compared design: its architecture or, if architectures repeat, its scenario title
 * or else its node count.
 */
export function contenderNames(results: readonly Result[]): string[] {
  const differ = (key: "architecture" | "scenario") => new Set(results.map((one) => one[key])).size === results.length;
  const isTitled = !differ("architecture") && differ("scenario");
  const full = results.map((result, i) => (isTitled ? result.scenario : nameOf(results, result, i)));
  const short = full.map((name) => shortened(name, WIDEST, SMALL));
  // Labels that become identical when truncated are numbered.
  return short.map((name, i) => (short.indexOf(name) === short.lastIndexOf(name) ? name : `${i + 1}. ${name}`));
}

function nameOf(results: readonly Result[], { architecture, nodes }: Result, i: number): string {
  const alike = results.filter((other) => other.architecture === architecture);
  if (alike.length === 1) return architecture;
  const isSame = (other: Result) => other.architecture === architecture && other.nodes === nodes;
  const rank = results.slice(0, i + 1).filter(isSame).length;
  const isOnly = results.filter(isSame).length === 1;
  return `${architecture}, ${counted(nodes, "node")}${isOnly ? "" : ` (${rank})`}`;
}
