import { formatDuration } from "../../../input/units/duration.js";
import type { DrillResult } from "../../../results/drill.js";
import { type Chart, drawLabels, layer, titled, WIDTH } from "../chart.js";
import { BLUE } from "../style/theme.js";

const ROOM = WIDTH - 70;
/** An RTO greater than this multiple of the longest recovery is not marked, because it would squeeze the histogram. */
const FAR = 3;

/** Creates a histogram of the time to recover in a platform drill's trials, with the median, p95 and RTO marked. */
export function recoveryChart(result: DrillResult): Chart {
  const { scenario, platform, fault, lasts, histogram, timeToRecover, trials, notRecovered, rto } = result;
  const bins = histogram.map(widened);
  const longest = Math.max(...bins.map(({ to }) => to));
  const marks = [
    { at: timeToRecover.p50.mean, text: "half" },
    { at: timeToRecover.p95.mean, text: "95 %" },
    { at: rto?.at === "server" ? rto.objective : null, text: "RTO" },
  ].flatMap(({ at, text }) =>
    at !== null && at <= FAR * longest ? [{ at, text: `${text} ${formatDuration(at)}` }] : [],
  );
  const most = Math.max(longest, ...marks.map(({ at }) => at));
  const struck = `${platform}, ${fault}`;
  const over = lasts === null ? "" : `over after ${formatDuration(lasts)}, `;
  const of = scenario === struck ? over : `${struck}: ${over}`;
  const never = notRecovered > 0 ? `, ${notRecovered} of which never recovered` : "";
  const title = "seconds from the fault to being served";
  const x = { type: "quantitative", title, scale: { domain: [0, most], nice: false } };
  return {
    title: titled(scenario, `${of}${trials.count} trials${never}`),
    width: ROOM,
    height: 220,
    layer: [
      layer(
        bins,
        { type: "bar", color: BLUE, binSpacing: 1 },
        {
          x: { ...x, field: "from", bin: "binned" },
          x2: { field: "to" },
          y: { field: "count", type: "quantitative", title: "trials", axis: { grid: true } },
        },
      ),
      ...marks.flatMap((mark, row) => markedAt(mark, row, x, mark.at > most / 2)),
    ],
  };
}

/** Creates a vertical line with a label at its top. Each label is one row lower than the last, so that none overlap. */
function markedAt(mark: { readonly at: number; readonly text: string }, row: number, x: object, isRight: boolean) {
  const along = { ...x, field: "at" };
  const side = isRight ? { align: "right", dx: -4 } : { align: "left", dx: 4 };
  return [
    layer([mark], { type: "rule", style: "ink", strokeDash: [4, 3], strokeWidth: 1.5 }, { x: along }),
    drawLabels([mark], { baseline: "top", ...side }, along, { value: 2 + 16 * row }),
  ];
}

/** Widens a zero-width bin, which occurs when all times are equal, to 1% of its value. */
function widened({ from, to, count }: DrillResult["histogram"][number]) {
  const margin = from === to ? from / 200 : 0;
  return { from: from - margin, to: to + margin, count };
}
