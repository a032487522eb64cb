import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { describePlanCauses, SERVICE_FAILURES } from "../assessment/countedCauses.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { placeLabelsWithoutOverlap, samplePolyline } from "../charts/style/labelPlacement.js";
import { CHART_COLORS } from "../charts/style/theme.js";
import { chooseAxisTimeUnit } from "../charts/style/timeAxis.js";
import {
  type Chart,
  createCategoryStyleEncoding,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  MAX_CHART_WIDTH,
} from "../charts/vegaLitePrimitives.js";
import { getAlternativeLabel } from "./alternativeLabels.js";
import { isPortfolio } from "./stackPlanSentences.js";

type FrontPoint = StackPlanResult["front"][number];

const WIDTH = MAX_CHART_WIDTH - 90;
const HEIGHT = 170;

const ALTERNATIVE_SHAPES = ["triangle-up", "triangle-down", "cross", "triangle-right"];

interface MarkedSet {
  readonly text: string;
  readonly set: FrontPoint;
  readonly color: string;
  readonly shape: string;
  /** Alternatives often lie close together, so only the legend names them. */
  readonly isLabeled: boolean;
}

/** The axis extends to this multiple of the highest marked cost. The front can go on far beyond anything of interest. */
const MAX_COST_RATIO = 2.5;

/**
 * Plots what sets of changes to a stack cost against the downtime that they leave: the Pareto front, today's stack, the
 * recommendation, its alternatives, the budget and the availability target.
 */
export function createChangeFrontChart(plan: StackPlanResult): Chart {
  const { budget, currency, today } = plan;
  const marked = listMarkedSets(plan);
  const highest = Math.max(budget ?? 0, ...marked.map(({ set }) => Math.abs(set.extraCost)));
  const front = plan.front.filter(({ extraCost }) => highest === 0 || extraCost <= MAX_COST_RATIO * highest);
  const sets = [...front, ...marked.map(({ set }) => set)];
  const measure = chooseMeasure(plan, sets);
  const target = measure.isLoss
    ? undefined
    : today.targets.find(({ service, objective }) => service === null && objective === "availability");
  const allowed = target && measure.read({ ...today, downtimePerYear: (1 - target.target) * YEAR });
  const costs = [budget ?? 0, ...sets.map(({ extraCost }) => extraCost)];
  const margin = 0.04 * (Math.max(...costs) - Math.min(...costs)) || 100;
  const left = Math.min(...costs) - margin;
  const right = Math.max(...costs) + margin;
  const top = 1.18 * Math.max(allowed ?? 0, ...sets.map(measure.read)) || 1;
  const locate = (cost: number, value: number) => ({
    cost,
    value,
    x: (WIDTH * (cost - left)) / (right - left),
    y: HEIGHT * (1 - value / top),
  });
  const locateSet = (set: FrontPoint) => locate(set.extraCost, measure.read(set));
  const points = marked.map(({ text, isLabeled, set }) => ({ text, isLabeled, ...locateSet(set) }));
  const dots = front.map(locateSet);
  // Money between two points of the front buys nothing more than the cheaper one.
  const steps = dots.flatMap((dot, i) => [dot, locate(dots[i + 1]?.cost ?? dot.cost, dot.value)]);
  const limits = [
    ...(budget === null
      ? []
      : [
          {
            text: `Budget ${formatMoneyAmount(budget, currency)}`,
            from: locate(budget, 0.93 * top),
            to: locate(budget, 0),
          },
        ]),
    ...(target && allowed !== undefined
      ? [{ text: `Target ${formatPercent(target.target)}`, from: locate(left, allowed), to: locate(right, allowed) }]
      : []),
  ];
  const labels = placeLabelsWithoutOverlap(
    [
      ...points.filter(({ isLabeled }) => isLabeled),
      ...limits.map(({ text, from }) => ({ ...from, text, isLabeled: false })),
    ],
    [...points, ...dots, ...samplePolyline(steps), ...limits.flatMap(({ from, to }) => samplePolyline([from, to]))],
    WIDTH,
    HEIGHT,
  );
  const axis = (field: string, title: string, domain: number[], format: object) => ({
    field,
    type: "quantitative",
    title,
    scale: { domain, nice: false, zero: false },
    axis: format,
  });
  const at = {
    x: axis("cost", `Extra cost (${currency}/year)`, [left, right], { format: ",.0f", grid: false }),
    y: axis("value", measure.title, [0, top], { format: ",~r", grid: true }),
  };
  const styleBy = (channel: "color" | "shape") =>
    createCategoryStyleEncoding(
      "text",
      marked.map(({ text }) => text),
      marked.map((set) => set[channel]),
    );
  const styled = { ...at, color: styleBy("color"), shape: styleBy("shape") };
  return {
    title: createChartTitle(
      describeFront(plan, measure.isLoss),
      `The least ${measure.isLoss ? "outage cost" : "downtime"} that each amount can buy${front.length < plan.front.length ? ", up to a limit" : ""}`,
      describePlanCauses(plan, SERVICE_FAILURES),
      getScenarioTitle(plan.scenario),
    ),
    width: WIDTH,
    height: HEIGHT,
    layer: [
      createVegaLiteLayer(
        limits.map(({ from, to }) => ({ ...from, toCost: to.cost, toValue: to.value })),
        { type: "rule", style: "soft", strokeDash: [5, 4] },
        { ...at, x2: { field: "toCost" }, y2: { field: "toValue" } },
      ),
      createVegaLiteLayer(
        dots,
        { type: "line", interpolate: "step-after", color: CHART_COLORS[0], strokeWidth: 1.5 },
        at,
      ),
      createVegaLiteLayer(dots, { type: "point", filled: true, opacity: 1, size: 28, color: CHART_COLORS[0] }, at),
      createVegaLiteLayer(points.toReversed(), { type: "point", filled: true, opacity: 1, size: 150 }, styled),
      ...labels.map(({ x, y, text, isLabeled }) =>
        createChartTextLayer([{ text }], isLabeled ? {} : { style: "soft" }, { value: x }, { value: y }),
      ),
    ],
  };
}

/** Lists the sets of changes that get a label, the most important first. */
function listMarkedSets({ today, recommendation, closest, alternatives }: StackPlanResult): MarkedSet[] {
  const shown = (recommendation ?? closest)!;
  const text = recommendation ? "Recommended" : "Closest";
  const chosen = { text, set: shown, color: CHART_COLORS[recommendation ? 9 : 2], shape: "diamond", isLabeled: true };
  const main: MarkedSet[] =
    shown.changes.length === 0
      ? [{ ...chosen, text: `Today (${text.toLowerCase()})` }]
      : [chosen, { text: "Today", set: today, color: CHART_COLORS[8], shape: "square", isLabeled: true }];
  const others = alternatives.map((set, i) => ({
    text: getAlternativeLabel(set),
    set,
    color: CHART_COLORS[1],
    shape: ALTERNATIVE_SHAPES[i % ALTERNATIVE_SHAPES.length]!,
    isLabeled: false,
  }));
  return [...main, ...others];
}

/** Chooses the vertical axis: downtime, unless the plan minimizes a loss that end-to-end downtime does not explain. */
function chooseMeasure(plan: StackPlanResult, sets: readonly FrontPoint[]) {
  const { today, front, currency } = plan;
  const isOrderedByDowntime = front.every((set, i) => i === 0 || set.downtimePerYear < front[i - 1]!.downtimePerYear);
  if (today.loss !== null && (isPortfolio(plan) || !isOrderedByDowntime))
    return { isLoss: true, title: `Outage cost (${currency}/year)`, read: ({ loss }: FrontPoint) => loss! };
  const unit = chooseAxisTimeUnit(Math.max(...sets.map(({ downtimePerYear }) => downtimePerYear)));
  return {
    isLoss: false,
    title: `${isPortfolio(plan) ? "Any down" : "Downtime"} (${unit.name}/year)`,
    read: ({ downtimePerYear }: FrontPoint) => downtimePerYear / unit.seconds,
  };
}

function describeFront({ today, recommendation: best, budget, currency }: StackPlanResult, isLoss: boolean): string {
  const subject = isLoss ? "outage cost" : "downtime";
  if (!best) return `No set of changes${budget === null ? "" : " within the budget"} is known to meet the targets`;
  const read = ({ loss, downtimePerYear }: FrontPoint) => (isLoss ? loss! : downtimePerYear);
  const format = (value: number) => (isLoss ? formatRoughMoney(value, currency) : formatRoughDuration(value));
  const [before, after] = [today, best].map((set) => format(read(set)));
  if (best.changes.length === 0) return `The best choice is to change nothing, at ${before} of ${subject} a year`;
  const price = best.extraCost < 0.5 ? "no extra cost" : `${formatRoughMoney(best.extraCost, currency)} a year`;
  const change =
    before === after
      ? `stays at ${after}`
      : `${read(best) < read(today) ? "falls" : "rises"} from ${before} to ${after}`;
  return `For ${price}, yearly ${subject} ${change}`;
}
