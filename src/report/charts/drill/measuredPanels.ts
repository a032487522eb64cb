import type { MeasuredDrill } from "../../../results/measuredDrillSchema.js";
import { CHART_COLORS } from "../style/theme.js";
import { createCategoryStyleEncoding, createVegaLiteLayer } from "../vegaLitePrimitives.js";
import { createTimelineAxis, type TimelinePanelLayout } from "./timelinePanelParts.js";

const SOURCES = ["measured", "predicted (shaded: 95% of trials)"];
const PANEL_HEIGHT = 120;

type Metric = "errorRate" | "latencyMean";

/** Creates the panels that draw the errors and the latency of a real drill over the predicted median and band. */
export function createMeasuredPanels({ timeline, predictedTimeline }: MeasuredDrill, window: TimelinePanelLayout) {
  const predicted = predictedTimeline.map(({ from, to, errorRate, latencyMean }) => ({
    from,
    to,
    errorRate: errorRate.median,
    latencyMean: latencyMean?.median ?? null,
  }));
  const toSteps = ({ from, to }: { from: number; to: number }, values: object) =>
    [from, to].map((at, order) => ({
      at: at / window.unit.seconds,
      order: from + order * (to - from) * 0.5,
      ...values,
    }));
  const values = [predicted, timeline].flatMap((intervals, i) =>
    intervals.flatMap(({ errorRate, latencyMean, ...period }) =>
      toSteps(period, { errorRate, latencyMean, source: SOURCES[1 - i] }),
    ),
  );
  const listBand = (metric: Metric) =>
    predictedTimeline.flatMap((period) => {
      const at = period.from / window.unit.seconds;
      const until = period.to / window.unit.seconds;
      return period[metric] ? [{ at, until, [metric]: period[metric].low, high: period[metric].high }] : [];
    });
  const createPanel = (y: { field: Metric; title: string; axis: object }, isLast: boolean) => ({
    width: window.width,
    height: PANEL_HEIGHT,
    layer: [
      createVegaLiteLayer(
        listBand(y.field),
        { type: "rect", color: CHART_COLORS[0], opacity: 0.2 },
        {
          x: { ...createTimelineAxis(window, isLast), field: "at" },
          x2: { field: "until" },
          y: { ...y, type: "quantitative" },
          y2: { field: "high" },
        },
      ),
      createVegaLiteLayer(values, "line", {
        x: { ...createTimelineAxis(window, isLast), field: "at" },
        y: { ...y, type: "quantitative" },
        order: { field: "order" },
        color: createCategoryStyleEncoding("source", SOURCES, [CHART_COLORS[1], CHART_COLORS[0]]),
        strokeDash: createCategoryStyleEncoding("source", SOURCES, [
          [1, 0],
          [4, 2],
        ]),
      }),
    ],
  });
  const hasLatency = timeline.some(({ latencyMean }) => latencyMean !== null);
  return [
    createPanel({ field: "errorRate", title: "Failed requests", axis: { format: "~%", tickCount: 3 } }, !hasLatency),
    ...(hasLatency
      ? [createPanel({ field: "latencyMean", title: "Mean latency (s)", axis: { tickCount: 3 } }, true)]
      : []),
  ];
}
