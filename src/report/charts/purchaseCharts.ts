import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { MONTH, YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { ClusterCapacity } from "../../results/inventoryCapacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { formatResource, formatUtilization, getLimit } from "../capacity/purchaseText.js";
import { placeLabelsWithoutOverlap, samplePolyline } from "./style/labelPlacement.js";
import { CHART_COLORS } from "./style/theme.js";
import {
  type Chart,
  computeChartRowLayout,
  createCategoryStyleEncoding,
  createChartRowLabelLayer,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  fitRowHeight,
  LINE_LEGEND,
  MAX_CHART_WIDTH,
  wrapLabel,
} from "./vegaLitePrimitives.js";

const WIDTH = MAX_CHART_WIDTH - 100;
const HEIGHT = 150;
const DEMAND = "Demand";
const USABLE = "Usable capacity";

function describeOrders({ orders, ownedHosts, horizon, hosts, isRented }: PurchasePlan, noun: string): string {
  const period = formatInterval(horizon);
  const final = orders.at(-1)?.totalHosts ?? hosts;
  if (isRented)
    return `Run ${formatCountWithNoun(hosts, noun)} now${final > hosts ? `, and ${final} within ${period}` : ""}`;
  if (orders.length === 0)
    return `No order is needed in ${period} beyond the ${formatCountWithNoun(ownedHosts, noun)} that you own`;
  const now = orders[0]!.arrivesAfter === 0 ? orders[0]!.hosts : 0;
  const later = sumBy(orders, ({ hosts }) => hosts) - now;
  if (later === 0) return `Order ${formatCountWithNoun(now, noun)} now, and no more for ${period}`;
  return `Order ${now > 0 ? formatCountWithNoun(now, noun) : `no ${noun}s`} now and ${later} more within ${period}`;
}

/**
 * Creates a chart of the demand and the usable capacity over time. Each order is marked when it must be placed, and the
 * capacity rises when it arrives.
 * @param noun what is bought: "host" or "node".
 * @param isOutOfReach true if no size meets the availability target, so that the chart must not open with an order.
 */
export function createDemandChart(purchase: PurchasePlan, noun: string, subject?: string, isOutOfReach = false): Chart {
  const { series, orders, horizon, growth, demandUnit, limit } = purchase;
  const [unit, unitName] = horizon < 2 * YEAR ? [MONTH, "Months"] : [YEAR, "Years"];
  const top = 1.15 * Math.max(...series.flatMap(({ demand, usable }) => [demand, usable]));
  const toPoint = ({ after, date }: { after: number; date: string | null }, amount: number, kind: string) => ({
    ...{ time: date ?? after / unit, amount, kind },
    ...{ x: (WIDTH * after) / horizon, y: HEIGHT * (1 - amount / top) },
  });
  const demand = series.map((point) => toPoint(point, point.demand, DEMAND));
  const usable = series.flatMap((point, i) =>
    [series[i - 1] ?? point, point].map((level) => toPoint(point, level.usable, USABLE)),
  );
  const marks = (purchase.isRented ? [] : orders).map((order) => ({
    ...toPoint(order, series.findLast(({ after }) => after <= order.after)!.usable, USABLE),
    text: `+${order.hosts}`,
  }));
  const time = series[0]!.date
    ? { type: "temporal", title: null, scale: { type: "utc" }, axis: { format: "%Y-%m" } }
    : { type: "quantitative", title: `${unitName} from now`, scale: { nice: false } };
  const title =
    !purchase.isLimitedByPods && (limit === "memory" || limit === "storage") ? `${demandUnit} of ${limit}` : demandUnit;
  const at = {
    x: { field: "time", ...time },
    y: { field: "amount", type: "quantitative", title, scale: { domain: [0, top], nice: false }, axis: { grid: true } },
  };
  const lines = {
    ...at,
    order: { field: "step", type: "quantitative" },
    color: {
      ...createCategoryStyleEncoding("kind", [USABLE, DEMAND], [CHART_COLORS[0], CHART_COLORS[1]]),
      legend: { ...LINE_LEGEND, ...(demand.at(-1)!.amount > top / 3 && { orient: "bottom-right", offset: 6 }) },
    },
    strokeDash: createCategoryStyleEncoding(
      "kind",
      [USABLE, DEMAND],
      [
        [1, 0],
        [7, 4],
      ],
    ),
  };
  const labels = placeLabelsWithoutOverlap(
    // The label of the first order must not cross the axis.
    marks.map((mark) => ({ ...mark, x: Math.max(mark.x, 4 * mark.text.length + 6) })),
    [...samplePolyline(usable), ...samplePolyline(demand)],
    WIDTH,
    HEIGHT,
  );
  return {
    title: createChartTitle(
      isOutOfReach
        ? `The load takes ${formatCountWithNoun(purchase.hosts, noun)} now, but no number of ${noun}s meets the target`
        : describeOrders(purchase, noun),
      growth === 0
        ? "No growth is assumed"
        : `Demand ${growth > 0 ? "grows" : "falls"} ${formatPercent(Math.abs(growth))} a year`,
      marks.length > 0 && "Dots mark when to order",
      subject,
      "Usable capacity leaves out spares and headroom",
    ),
    width: WIDTH,
    height: HEIGHT,
    layer: flattenAndDropFalsy<object>(
      createVegaLiteLayer(
        [...usable, ...demand].map((point, step) => ({ ...point, step })),
        { type: "line", strokeWidth: 2.5 },
        lines,
      ),
      marks.length > 0 &&
        createVegaLiteLayer(marks, { type: "point", style: "ink", filled: true, opacity: 1, size: 60 }, at),
      labels.map(({ x, y, text }) =>
        createChartTextLayer([{ text }], { fontWeight: "bold" }, { value: x }, { value: y }),
      ),
    ),
  };
}

/** The number of clusters that a chart shows. */
const MAX_CLUSTERS = 12;
/** The width of a cluster's name, in pixels. */
const MAX_NAME_WIDTH = 240;

function describeClusters(clusters: readonly { readonly hasSpare: boolean }[]): string {
  const short = clusters.filter(({ hasSpare }) => !hasSpare).length;
  const subject =
    clusters.length === 1 ? "The cluster" : short === 0 ? "Every cluster" : `${short} of ${clusters.length} clusters`;
  return `${subject} ${short === 0 ? "can" : "cannot"} spare a host today`;
}

/** Creates a bar chart of how full each cluster is with one host down, the fullest first. Undefined if none is known. */
export function createClustersChart(clusters: readonly ClusterCapacity[]): Chart | undefined {
  const known = clusters.flatMap(({ name, hosts, today }) => {
    const limit = today && getLimit(today);
    const share = limit && today.utilization[limit];
    if (!today || !share) return [];
    const verdict = today.hasSpare ? "" : hosts.count === 1 ? " of its only host" : ", not N+1";
    const text = `${formatResource(limit)} ${formatUtilization(share)}${verdict}`;
    return { row: wrapLabel(name, MAX_NAME_WIDTH), percent: 100 * share, hasSpare: today.hasSpare, text };
  });
  if (known.length === 0) return undefined;
  const values = known.toSorted((a, b) => b.percent - a.percent).slice(0, MAX_CLUSTERS);
  const { y, width } = computeChartRowLayout(values);
  const x = { field: "percent", type: "quantitative", title: "Limiting resource in use (%)" };
  const createBars = (hasSpare: boolean, mark: object) =>
    createVegaLiteLayer(
      values.filter((value) => value.hasSpare === hasSpare),
      { type: "bar", ...mark },
      { x, y },
    );
  return {
    title: createChartTitle(
      describeClusters(known),
      "How full each cluster is today, with one host down",
      known.length > values.length && `These are the ${values.length} fullest`,
    ),
    width,
    height: fitRowHeight(
      values.map(({ row }) => row),
      20,
    ),
    layer: [
      createBars(true, { color: CHART_COLORS[0] }),
      createBars(false, { style: "alarm" }),
      createVegaLiteLayer([{ percent: 100 }], { type: "rule", style: "ink", strokeDash: [4, 3] }, { x }),
      createChartRowLabelLayer(values, y, width),
    ],
  };
}
