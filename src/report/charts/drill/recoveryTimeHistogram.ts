import { formatInteger } from "../../../input/format/numbers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { PlatformDrillResult } from "../../../results/drillResult.js";
import { getScenarioTitle } from "../scenarioTitle.js";
import { PRIMARY_CHART_COLOR } from "../style/theme.js";
import {
  type Chart,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  MAX_CHART_WIDTH,
} from "../vegaLitePrimitives.js";

const PLOT_WIDTH = MAX_CHART_WIDTH - 70;
const PLOT_HEIGHT = 200;
/** The height of a marker's label, in pixels. */
const LABEL_HEIGHT = 16;
/** An RTO greater than this multiple of the longest recovery is not marked, because it would squeeze the histogram. */
const MAX_MARKER_RATIO = 3;
/** The percentiles that a title may give, in order of preference. */
const SHARES = [
  ["p95", "95% of trials"],
  ["p50", "half of the trials"],
] as const;

/** Creates a histogram of the time to recover in a platform drill's trials, with the median, p95 and RTO marked. */
export function createRecoveryTimeHistogram(result: PlatformDrillResult): Chart {
  const { scenario, lasts, histogram, timeToRecover, trials, notRecovered, rto } = result;
  const bins = histogram.map(widenBin);
  const longest = Math.max(...bins.map(({ to }) => to));
  const marks = [
    { at: timeToRecover.p50.mean, text: "p50" },
    { at: timeToRecover.p95.mean, text: "p95" },
    { at: rto?.at === "server" ? rto.objective : null, text: "RTO" },
  ].flatMap(({ at, text }) =>
    at !== null && at <= MAX_MARKER_RATIO * longest ? [{ at, text: `${text} ${formatDuration(at)}` }] : [],
  );
  const max = Math.max(longest, ...marks.map(({ at }) => at));
  const title = "Time from the fault until service is restored (seconds)";
  const x = { type: "quantitative", title, scale: { domain: [0, max], nice: false } };
  // The bars end below the labels of the markers.
  const domainMax =
    (Math.max(1, ...bins.map(({ count }) => count)) * PLOT_HEIGHT) / (PLOT_HEIGHT - LABEL_HEIGHT * marks.length);
  return {
    title: createChartTitle(
      describeRecovery(result),
      lasts !== null && `The fault lasts ${formatDuration(lasts)}`,
      `Service was restored in ${formatInteger(trials.count - notRecovered)} of ${formatInteger(trials.count)} trials`,
      getScenarioTitle(scenario),
    ),
    width: PLOT_WIDTH,
    height: PLOT_HEIGHT,
    layer: [
      createVegaLiteLayer(
        bins,
        { type: "bar", color: PRIMARY_CHART_COLOR, binSpacing: 1 },
        {
          x: { ...x, field: "from", bin: "binned" },
          x2: { field: "to" },
          y: { field: "count", type: "quantitative", title: "Trials", scale: { domainMax }, axis: { grid: true } },
        },
      ),
      ...marks.flatMap((mark, row) => createMarker(mark, row, x, mark.at > max / 2)),
    ],
  };
}

const isReached = (time: number | null): time is number => time !== null && Number.isFinite(time);

/** States when the service is restored, and when its clients recover, which is what the answer gives. */
function describeRecovery(result: PlatformDrillResult): string {
  const { timeToRecover, timeToClients, unharmed, notRecovered, trials } = result;
  if (unharmed === trials.count) return "The service stays up in every trial";
  for (const [name, share] of SHARES) {
    const restored = timeToRecover[name].mean;
    if (!isReached(restored)) continue;
    const service = `Service is restored within ${formatDuration(restored)} in ${share}`;
    const clients = timeToClients[name].mean;
    if (!isReached(clients)) return `${service}, but clients may not recover on their own`;
    const isLater = formatDuration(clients) !== formatDuration(restored);
    return isLater ? `${service}; clients need ${formatDuration(clients)}` : service;
  }
  return notRecovered > 0 ? "Service is not restored in every trial" : "Service is restored in every trial";
}

/** Creates a vertical line with a label at its top. Each begins one row lower than the last, to avoid overlaps. */
function createMarker(mark: { readonly at: number; readonly text: string }, row: number, x: object, isRight: boolean) {
  const position = { ...x, field: "at" };
  const top = 2 + LABEL_HEIGHT * row;
  const side = isRight ? { align: "right", dx: -4 } : { align: "left", dx: 4 };
  return [
    createVegaLiteLayer(
      [mark],
      { type: "rule", style: "ink", strokeDash: [4, 3], strokeWidth: 1.5 },
      { x: position, y: { value: top }, y2: { value: PLOT_HEIGHT } },
    ),
    createChartTextLayer([mark], { baseline: "top", ...side }, position, { value: top }),
  ];
}

/** Widens a zero-width bin, which occurs when all times are equal, to 1% of its value. */
function widenBin({ from, to, count }: PlatformDrillResult["histogram"][number]) {
  const margin = from === to ? from / 200 : 0;
  return { from: from - margin, to: to + margin, count };
}
