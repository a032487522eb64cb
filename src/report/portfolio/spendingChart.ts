// The order of spending as a chart: the cost so far against the loss that is left.

import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { sumBy } from "../../kernel/collections.js";
import { wrapToPixels } from "../charts/style/textWidth.js";
import { CHART_COLORS } from "../charts/style/theme.js";
import {
  type Chart,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  LABEL_LINE_HEIGHT,
  MAX_CHART_WIDTH,
  SMALL_FONT_SIZE,
} from "../charts/vegaLitePrimitives.js";
import type { PortfolioPlan } from "./portfolioSentences.js";
import { listShownSteps, MAX_STEPS } from "./spendingSteps.js";

/** The pixels that the vertical axis takes beside the plot. */
const AXIS_WIDTH = 100;
const HEIGHT = 190;
/** The pixels between the plot and its key, and the least between two numbers on the plot. */
const KEY_GAP = 58;
const LEAST_DISTANCE = 16;
const KEY_OUTDENT = 70;

/**
 * Creates the chart, or returns undefined if no loss has a price, or there is only one step.
 * @param hasKey false if a table beside it names the steps.
 * @param chartWidth in pixels.
 */
export function createSpendingChart(
  plan: PortfolioPlan,
  hasKey = true,
  chartWidth = MAX_CHART_WIDTH,
): Chart | undefined {
  const width = chartWidth - AXIS_WIDTH;
  // A narrow chart needs the room below its axis for the key.
  const keyLeft = chartWidth < MAX_CHART_WIDTH ? -KEY_OUTDENT : 0;
  const { portfolio, budget, currency, losses } = plan;
  const { upFront, steps } = listShownSteps(plan, hasKey ? MAX_STEPS : undefined);
  if (steps.length === 0 || portfolio.today.expectedLossPerYear === 0) return undefined;
  // What the hosts or the local changes leave is lost whatever the steps do.
  const local = (losses?.plan.meanPerYear ?? portfolio.expectedLossPerYear) - portfolio.expectedLossPerYear;
  const start = { cost: sumBy(upFront, ({ cost }) => cost), loss: local + portfolio.today.expectedLossPerYear };
  const points = steps.map(({ soFar, isWithinBudget }, i) => ({
    cost: soFar,
    loss: start.loss - sumBy(steps.slice(0, i + 1), ({ avoidsPerYear }) => avoidsPerYear),
    text: `${i + 1}`,
    isWithinBudget,
  }));
  const all = [start, ...points];
  const left = Math.min(0, ...all.map(({ cost }) => cost));
  const right = 1.05 * Math.max(1, ...all.map(({ cost }) => cost), points.at(-1)!.isWithinBudget ? 0 : (budget ?? 0));
  const axis = (field: string, title: string, domain: number[], grid: boolean) => ({
    field,
    type: "quantitative",
    title: `${title} (${currency}/year)`,
    scale: { domain, nice: false },
    axis: { format: ",~r", grid },
  });
  const x = axis("cost", "Cost so far", [left, right], false);
  const y = axis("loss", "Expected loss", [0, 1.12 * Math.max(...all.map(({ loss }) => loss))], true);
  const numbered = points.filter(
    (point, i) =>
      i === 0 ||
      i === points.length - 1 ||
      points
        .slice(i + 1, i + 2)
        .every(({ cost }) => (width * Math.abs(cost - point.cost)) / (right - left) >= LEAST_DISTANCE),
  );
  const key = hasKey
    ? steps.flatMap(({ text }, i) =>
        wrapToPixels(`${i + 1}. ${text.replace(/\*(?=[;,]| and |$)/g, "")}`, width - keyLeft, SMALL_FONT_SIZE),
      )
    : [];
  const bought = points.findLast(({ isWithinBudget }) => isWithinBudget) ?? start;
  const money = (amount: number): string => formatRoughMoney(Math.round(amount), currency);
  const limits =
    budget !== null && budget <= right ? [{ cost: budget, text: `Budget ${formatMoneyAmount(budget, currency)}` }] : [];
  const dots = (isWithin: boolean) =>
    createVegaLiteLayer(
      points.filter(({ isWithinBudget }) => isWithinBudget === isWithin),
      { type: "point", filled: isWithin, size: 70, opacity: 1, color: CHART_COLORS[0] },
      { x, y },
    );
  return {
    title: createChartTitle(
      `Spending ${money(bought.cost)} a year lowers the expected loss from ${money(start.loss)} to ${money(bought.loss)}`,
      `The numbers are the steps in the order of spending${points.at(-1)!.isWithinBudget ? "" : ". Hollow ones are beyond the budget"}`,
    ),
    width,
    height: HEIGHT,
    layer: [
      createVegaLiteLayer(
        all.map((point, step) => ({ ...point, step })),
        { type: "line", interpolate: "step-after", strokeWidth: 2, color: CHART_COLORS[0] },
        { x, y, order: { field: "step", type: "quantitative" } },
      ),
      dots(true),
      dots(false),
      createChartTextLayer(numbered, { dx: 9, dy: -11 }, x, y),
      createVegaLiteLayer(limits, { type: "rule", style: "ink", strokeDash: [2, 3] }, { x }),
      createChartTextLayer(limits, { baseline: "bottom", align: (budget ?? 0) > 0.8 * right ? "right" : "center" }, x, {
        value: -4,
      }),
      ...key.map((text, line) =>
        createChartTextLayer(
          [{ text }],
          { align: "left" },
          { value: keyLeft },
          { value: HEIGHT + KEY_GAP + line * LABEL_LINE_HEIGHT },
        ),
      ),
    ].filter(({ data }) => data.values.length > 0),
  };
}
