import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { CHART_COLORS } from "../../../report/charts/style/theme.js";
import { chooseAxisTimeUnit } from "../../../report/charts/style/timeAxis.js";
import {
  type Chart,
  computeChartRowLayout,
  createCategoryStyleEncoding,
  createChartRowLabelLayer,
  createChartTitle,
  createStackedBarLayers,
  fitRowHeight,
  wrapLabel,
} from "../../../report/charts/vegaLitePrimitives.js";
import type { ApplicationCard, ApplicationOutage } from "../application/applicationDiagram.js";
import type { OutageEffect } from "../application/outageSpread.js";

/** Sizes in pixels. */
const MAX_NAME_WIDTH = 180;
const ROW_HEIGHT = 26;

const formatLength = (seconds: number): string =>
  Number.isFinite(seconds) ? `for ${formatDuration(seconds)}` : "for good";

function describeEffect({ downUntil, degradedUntil }: OutageEffect): string {
  const states = flattenAndDropFalsy(
    downUntil > 0 && `down ${formatLength(downUntil)}`,
    degradedUntil > downUntil && `degraded ${formatLength(degradedUntil - downUntil)}`,
  );
  return states.join(", ") || "stays up";
}

/** Creates the timeline of an outage of a stack: how long its users and each of its services are down or degraded. */
export function createOutageChart(cards: readonly ApplicationCard[], outage: ApplicationOutage): Chart {
  const { users, effects, steps, seconds } = outage;
  const services = cards.flatMap(({ service }, card) => (service ? { ...effects[card], name: service.name } : []));
  const rows = [{ ...users, name: "The application" }, ...services].map((effect) => ({
    ...effect,
    row: wrapLabel(effect.name, MAX_NAME_WIDTH),
    text: describeEffect(effect),
  }));
  const changes = rows.flatMap(({ downUntil, degradedUntil }) => [downUntil, degradedUntil]);
  const end = Math.max(0, ...changes.filter(Number.isFinite)) || seconds;
  const unit = chooseAxisTimeUnit(end);
  const locate = (at: number): number => Math.min(at, end) / unit.seconds;
  const segments = rows.flatMap(({ row, downUntil, degradedUntil }) =>
    flattenAndDropFalsy(
      downUntil > 0 && { row, name: "down", from: 0, to: locate(downUntil) },
      degradedUntil > downUntil && { row, name: "degraded", from: locate(downUntil), to: locate(degradedUntil) },
    ),
  );
  const { y, width } = computeChartRowLayout(rows);
  const x = {
    type: "quantitative",
    title: `Time since the failure (${unit.name})`,
    scale: { domain: [0, locate(end)], nice: false },
  };
  const color = createCategoryStyleEncoding("name", ["down", "degraded"], [CHART_COLORS[2], CHART_COLORS[4]]);
  return {
    title: createChartTitle(users.verdict.replace(/\.$/, ""), steps[0].text),
    width,
    height: fitRowHeight(
      rows.map(({ row }) => row),
      ROW_HEIGHT,
    ),
    layer: [
      ...createStackedBarLayers(segments, y, x, width / locate(end), color),
      createChartRowLabelLayer(
        rows.map(({ row, text }) => ({ row, text })),
        y,
        width,
      ),
    ],
  };
}
