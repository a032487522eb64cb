import { formatRoughMoney } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { InferReadonlySchemaType } from "../../kernel/statistics/estimateSchemas.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { capacityPlanResultSchema } from "../../results/capacityResultSchema.js";
import type { planResultSchema } from "../../results/planResultSchema.js";
import { describeCountedCauses, describePlanCauses, SERVER_FAILURES } from "../assessment/countedCauses.js";
import { type EvaluatedOption, findTodayId, listEvaluatedOptions } from "../plan/evaluatedOptions.js";
import { outlineDesign } from "./map/designOutline.js";
import { getScenarioTitle } from "./scenarioTitle.js";
import { placeLabelsWithoutOverlap, samplePolyline } from "./style/labelPlacement.js";
import { wrapToPixels } from "./style/textWidth.js";
import { CHART_COLORS } from "./style/theme.js";
import { createLogTimeAxis, formatDowntimeLabel } from "./style/timeAxis.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createCategoryStyleEncoding,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  LINE_LEGEND,
  MAX_CHART_WIDTH,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

/** The result of `plan`. */
export type PlanChartData = InferReadonlySchemaType<typeof planResultSchema>;

const PLOT_WIDTH = MAX_CHART_WIDTH - 80;
const PLOT_HEIGHT = 260;
/** What a candidate's marker says about it. `CANDIDATE_COLORS` has the color of each kind. */
export const CANDIDATE_KINDS = ["Recommended", "Meets the requirements", "Inconclusive", "Misses a target"];

/** Returns the index of an option in `CANDIDATE_KINDS`. */
export const classifyOption = ({ id, verdict }: EvaluatedOption, chosen: string | undefined): number =>
  id === chosen ? 0 : verdict === "met" ? 1 : verdict === "inconclusive" ? 2 : 3;
export const CANDIDATE_COLORS = [CHART_COLORS[9], CHART_COLORS[0], CHART_COLORS[4], CHART_COLORS[2]];
/** A diagonal cross, as an SVG path. */
export const X_SHAPE = "M-1-.6L-.6-1L0-.4L.6-1L1-.6L.4 0L1 .6L.6 1L0 .4L-.6 1L-1 .6L-.4 0Z";
/** The maximum number of legend rows. A Pareto front can have dozens of nearly identical candidates. */
export const MAX_LEGEND_ROWS = 14;

/**
 * Creates a scatter plot of each candidate's infrastructure cost against its downtime. A line joins the Pareto front,
 * and a legend names the candidates on it. A candidate with no modeled downtime lies on the bottom edge.
 */
export function createParetoChart(plan: PlanChartData): Chart {
  const { scenario, currency, pareto, recommendation } = plan;
  const candidates = listEvaluatedOptions(plan);
  const today = findTodayId(plan);
  const chosen = recommendation?.candidate.id;
  const downtimes = candidates.map(({ downtimePerYear: { mean, high } }) => mean ?? high);
  const { domain, ...time } = createLogTimeAxis(downtimes);
  const max = 1.05 * Math.max(...candidates.map(({ infrastructure }) => infrastructure));
  const toOffset = (seconds: number) => (log(domain[1]) - log(seconds)) / (log(domain[1]) - log(domain[0]));
  const values = candidates.map((candidate, i) => {
    const { id, infrastructure, downtimePerYear } = candidate;
    const downtime = Math.max(domain[0], downtimes[i]!);
    const kind = CANDIDATE_KINDS[classifyOption(candidate, chosen)]!;
    const label = formatDowntimeLabel(downtimePerYear);
    return {
      id,
      name: `${id === today ? "today: " : ""}${candidate.name}`,
      infrastructure,
      downtime,
      label,
      kind,
      x: (PLOT_WIDTH * infrastructure) / max,
      y: PLOT_HEIGHT * toOffset(downtime),
    };
  });
  const byCost = values.toSorted((a, b) => a.infrastructure - b.infrastructure);
  const front = byCost.filter(({ id }) => pareto.includes(id) || id === chosen);
  const numbered = byCost
    .filter((point) => front.includes(point) || point.id === today)
    .filter(({ id }, i) => i < MAX_LEGEND_ROWS || id === chosen || id === today)
    .map((point, i) => ({ ...point, text: String(i + 1), isChosen: point.id === chosen }));
  const labeled = numbered.map((point) => (point.id === today ? { ...point, text: `${point.text} (today)` } : point));
  const money = { format: ",.0f" };
  const x = {
    type: "quantitative",
    title: `Infrastructure cost (${currency}/year)`,
    scale: { domain: [0, max] },
    axis: money,
  };
  const y = { type: "quantitative", title: "Downtime/year per service (log scale)", ...time };
  const at = { x: { ...x, field: "infrastructure" }, y: { ...y, field: "downtime" } };

  const plot = {
    width: PLOT_WIDTH,
    height: PLOT_HEIGHT,
    layer: [
      createVegaLiteLayer(front, { type: "line", style: "soft", strokeDash: [4, 3] }, at),
      createVegaLiteLayer(
        // The recommendation is drawn last, on top.
        values.toSorted((a, b) => Number(a.id === chosen) - Number(b.id === chosen)),
        { type: "point", filled: true, opacity: 1, size: 110 },
        {
          ...at,
          color: createCategoryStyleEncoding("kind", CANDIDATE_KINDS, CANDIDATE_COLORS),
          shape: createCategoryStyleEncoding("kind", CANDIDATE_KINDS, ["diamond", "circle", "triangle-up", X_SHAPE]),
        },
      ),
      ...placeLabelsWithoutOverlap(labeled, [...values, ...samplePolyline(front)], PLOT_WIDTH, PLOT_HEIGHT).map(
        ({ x: left, y: top, text, isChosen }) =>
          createChartTextLayer(
            [{ text }],
            { fontWeight: isChosen ? "bold" : "normal" },
            { value: left },
            { value: top },
          ),
      ),
    ],
  };
  return {
    title: createChartTitle(
      describeChoice(plan, candidates),
      "Dashed: the least downtime at each cost",
      describePlanCauses(plan),
      getScenarioTitle(scenario),
    ),
    spacing: 16,
    resolve: { scale: { color: "independent", shape: "independent" } },
    vconcat: [
      plot,
      legendTable(
        numbered.map((point) => legendRow(point, currency)),
        numbered.findIndex(({ isChosen }) => isChosen),
      ),
    ],
  };
}

function describeChoice(
  { recommendation, comparison, currency }: PlanChartData,
  candidates: readonly EvaluatedOption[],
): string {
  const chosen = candidates.find(({ id }) => id === recommendation?.candidate.id);
  if (recommendation && chosen) {
    const { infrastructure } = chosen;
    const { outline } = outlineDesign({
      ...recommendation.candidate,
      choice: recommendation.choice,
      infrastructure,
    });
    const rank = comparison?.dependsOnPrice ? "cheapest" : "best";
    return `The ${rank} of ${formatCountWithNoun(candidates.length, "option")}: ${outline}, at about ${formatRoughMoney(infrastructure, currency)} a year`;
  }
  const met = candidates.filter(({ verdict }) => verdict === "met").length;
  const inconclusive = candidates.filter(({ verdict }) => verdict === "inconclusive").length;
  const count = `${met} of ${formatCountWithNoun(candidates.length, "option")} ${met === 1 ? "meets" : "meet"}`;
  const rest = inconclusive === 0 ? "" : `, and ${inconclusive} ${inconclusive === 1 ? "is" : "are"} inconclusive`;
  return `${count} the requirements${rest}`;
}

const legendRow = (
  { text, name, infrastructure, label }: { text: string; name: string; infrastructure: number; label: string },
  currency: string,
) => [text, name, formatRoughMoney(infrastructure, currency), label];

const LEGEND_HEADER = ["", "Option", "Cost/year", "Downtime/year"];
/** The x positions of the legend's columns, in pixels. */
const LEGEND_COLUMNS = [0, 24, 420, 505];
const MAX_LABEL_WIDTH = 385;
const LINE_HEIGHT = 16;

/** Draws the table of numbered options, wrapping long names. The row at index `bold` is emphasized. */
function legendTable(rows: readonly (readonly string[])[], bold: number) {
  let height = 0;
  const [header, ...labels] = [LEGEND_HEADER, ...rows].map((cells, row) => {
    const top = height;
    const lines = cells.map((cell) => wrapToPixels(cell, MAX_LABEL_WIDTH, SMALL_FONT_SIZE, row === bold + 1));
    height += LINE_HEIGHT * lines[1]!.length + 3;
    return lines.flatMap((texts, column) =>
      texts.map((text, line) => ({ x: LEGEND_COLUMNS[column]!, y: top + LINE_HEIGHT * (line + 0.5), text })),
    );
  });
  return createBoxAndLineDiagram(PLOT_WIDTH, height, [
    { labels: header!, mark: { align: "left", style: "soft" } },
    { labels: labels.filter((_, row) => row !== bold).flat(), mark: { align: "left" } },
    { labels: labels[bold] ?? [], mark: { align: "left", fontWeight: "bold" } },
  ]);
}

/** The fields of a `capacity` result that its chart needs. */
export type CapacityChartData = Pick<
  InferReadonlySchemaType<typeof capacityPlanResultSchema>,
  "scenario" | "horizon" | "steps" | "outOfReach"
> & { readonly assessment?: Assessment };

const SERIES = ["Needed for the load", "With spares", "To survive the loss of a zone"];

/**
 * Creates a chart of node counts over the years: those needed to serve the load, the total with spares, and the total
 * needed to survive the loss of a zone.
 */
export function createNodeCountGrowthChart({
  scenario,
  horizon,
  steps,
  outOfReach,
  assessment,
}: CapacityChartData): Chart {
  // Where the spares are those for a lost zone, a third line would only hide the second.
  const hasZoneLine = steps.some(({ nodes, withoutZone }) => withoutZone !== null && withoutZone !== nodes);
  const values = [...steps, { ...steps.at(-1)!, after: horizon }].flatMap(({ after, need, nodes, withoutZone }) => {
    const counts = hasZoneLine ? [need, nodes, withoutZone!] : [need, nodes];
    return counts.map((count, i) => ({ year: after / YEAR, count, kind: SERIES[i]! }));
  });
  const domain = SERIES.slice(0, hasZoneLine ? 3 : 2);
  const dashes = [
    [1, 0],
    [7, 5],
    [2, 4],
  ].slice(0, domain.length);
  const range = [CHART_COLORS[8], CHART_COLORS[0], CHART_COLORS[1]].slice(0, domain.length);
  const first = steps[0]!.nodes;
  const last = steps.at(-1)!.nodes;
  const when = `${first === last ? "for the next" : `now and ${last} within`} ${formatInterval(horizon)}`;
  return {
    title: createChartTitle(
      outOfReach
        ? "No number of nodes meets the target"
        : `The cluster needs ${formatCountWithNoun(first, "node")} ${when}`,
      outOfReach
        ? "These counts cover only the load and server failures"
        : assessment && describeCountedCauses([assessment], SERVER_FAILURES),
      getScenarioTitle(scenario),
    ),
    width: MAX_CHART_WIDTH - 70,
    height: 220,
    data: { values },
    mark: { type: "line", interpolate: "step-after", strokeWidth: 2.5 },
    encoding: {
      x: { field: "year", type: "quantitative", title: "Years from now", scale: { nice: false } },
      y: { field: "count", type: "quantitative", title: "Nodes", axis: { grid: true, tickMinStep: 1, format: "d" } },
      color: { ...createCategoryStyleEncoding("kind", domain, range), legend: LINE_LEGEND },
      // Lines can coincide; distinct dash patterns keep each visible, even without color.
      strokeDash: createCategoryStyleEncoding("kind", domain, dashes),
    },
  };
}
