import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { DAY, HOUR, MINUTE } from "../../input/units/timeConstants.js";
import { groupBy } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { estimateTextWidth } from "../charts/style/textWidth.js";
import { CHART_COLORS } from "../charts/style/theme.js";
import type { Chart } from "../charts/vegaLitePrimitives.js";
import {
  createCategoryStyleEncoding,
  createChartTextLayer,
  createChartTitle,
  createVegaLiteLayer,
  LINE_LEGEND,
  MAX_CHART_WIDTH,
  SMALL_FONT_SIZE,
} from "../charts/vegaLitePrimitives.js";
import { capitalize } from "../format/labels.js";
import { countAllSystems } from "./recoverySentences.js";

const [WIDTH, HEIGHT] = [MAX_CHART_WIDTH - 80, 230];
const [TODAY, PLANNED] = ["Today", "Recommended"];
/** The most RTOs that are marked, and the height of a row of their labels in pixels. */
const [MAX_MARKS, LABEL_HEIGHT] = [6, 14];

const TICKS = [
  ...[1, 10, MINUTE, 5 * MINUTE, 15 * MINUTE, 30 * MINUTE],
  ...[1, 2, 4, 8].map((hours) => hours * HOUR),
  ...[1, 2, 4, 7, 14, 30, 90, 365, 3650].map((days) => days * DAY),
];

const formatTick = (time: number): string => (time >= DAY ? `${time / DAY}d` : formatDuration(time));

/** Labels the RTOs, the tightest first. Each takes the first row above the plot in which it has room. */
function labelRtos({ tiers }: SiteRecovery, toPixels: (seconds: number) => number) {
  const timed = tiers.filter(({ rto }) => rto);
  const groups = [...groupBy(timed, ({ rto }) => rto!)].sort(([a], [b]) => a - b);
  const rowEnds: number[] = [];
  return groups
    .filter((_, i) => i % Math.ceil(groups.length / MAX_MARKS) === 0)
    .map(([time, same]) => {
      const names = same[1] ? `${same.length} tiers` : same[0].name.replace(/(?<=^.{17}).{2,}/su, "…");
      // A tier may be named by its targets.
      const text = ` ${names}/`.includes(` ${formatDuration(time)}/`) ? names : `${names} ${formatDuration(time)}`;
      const half = estimateTextWidth(text, SMALL_FONT_SIZE) / 2 + 4;
      const x = Math.min(WIDTH - half + 20, Math.max(half, toPixels(time)));
      const row = [...rowEnds, 0].findIndex((end) => end <= x - half);
      rowEnds[row] = x + half;
      return { time, text, x, y: -6 - row * LABEL_HEIGHT };
    });
}

/** Creates the chart of the share of systems that are back over time, today and with the plan. */
export function createRecoveryChart(plan: SiteRecovery): Chart {
  const { tiers, restoreOnly, systemKind, share, lostPlace } = plan;
  const total = countAllSystems(plan);
  const times = [plan, restoreOnly].flatMap(({ progress }) => progress.flatMap(({ early, late }) => [early, late]));
  const shown = [...times, ...tiers.map(({ rto }) => rto ?? 0)].filter((time) => time > 0);
  const domain = [Math.min(MINUTE * 30, ...shown) / 1.3, Math.max(HOUR, ...shown) * 1.3] as const;
  const ticks = TICKS.filter((time) => time >= domain[0] && time <= domain[1]);
  const values = ticks.length > 12 ? ticks.filter((_, i) => i % 2 === 0) : ticks;
  const labels = JSON.stringify(Object.fromEntries(values.map((time) => [time, formatTick(time)])));
  const x = {
    ...{ field: "time", type: "quantitative", title: `Time since the loss of the ${lostPlace}` },
    scale: { type: "log", domain, nice: false },
    axis: { values, tickCount: values.length, labelExpr: `${labels}[datum.value]`, grid: false },
  };
  const y = {
    ...{ field: "percent", type: "quantitative", title: `${capitalize(systemKind)}s that are back (%)` },
    ...{ scale: { domain: [0, 100] }, axis: { grid: true, values: [0, 25, 50, 75, 100] } },
  };
  const trace = (kind: string, { progress }: Pick<SiteRecovery, "progress">) =>
    progress.flatMap(({ systems, early, late }, i) =>
      [progress[i - 1]?.systems ?? 0, systems].map((count) => ({
        ...{ kind, percent: (100 * count) / total },
        ...{ time: Math.max(domain[0], late), early: Math.max(domain[0], early) },
      })),
    );
  const curves = [trace(TODAY, restoreOnly), trace(PLANNED, plan)];
  const lines = curves.flatMap((points) => [
    { ...points[0]!, time: domain[0] },
    ...points,
    { ...points.at(-1)!, time: domain[1] },
  ]);
  const bands = curves.flatMap((points) => [
    ...points,
    ...points.toReversed().map((point) => ({ ...point, time: point.early })),
  ]);
  const withSteps = (points: readonly object[]) => points.map((point, step) => ({ ...point, step }));
  const kinds = [TODAY, PLANNED];
  const order = { field: "step", type: "quantitative" };
  const color = {
    ...createCategoryStyleEncoding("kind", kinds, [CHART_COLORS[1], CHART_COLORS[0]]),
    legend: LINE_LEGEND,
  };
  const marks = labelRtos(plan, (time) => (WIDTH * log(time / domain[0])) / log(domain[1] / domain[0]));
  const timed = tiers.filter(({ rto }) => rto !== null);
  const [before, after] = [restoreOnly, plan].map(
    (one) => timed.filter(({ name, rto }) => one.tiers.find((tier) => tier.name === name)!.recoveryTime <= rto!).length,
  );
  const last = formatRoughDuration(tiers.at(-1)!.recoveryTime);
  return {
    title: createChartTitle(
      timed[1] && before !== after
        ? `${before} of ${timed.length} tiers ${before === 1 ? "is" : "are"} back in time today, and ${after === timed.length ? "all" : after} with the plan`
        : `Everything is back after ${last} with the plan, and after ${formatRoughDuration(restoreOnly.recoveryTime)} today`,
      `Lines hold in ${formatPercent(share)} of disasters, and bands show a lucky one`,
      marks[0] && "Dotted lines are the targets (RTO)",
    ),
    width: WIDTH,
    height: HEIGHT,
    layer: [
      createVegaLiteLayer(
        withSteps(bands),
        { type: "line", interpolate: "linear-closed", strokeWidth: 0, fillOpacity: 0.22 },
        { x, y, order, fill: color, detail: { field: "kind", type: "nominal" } },
      ),
      createVegaLiteLayer(
        withSteps(lines),
        { type: "line", strokeWidth: 2.5 },
        {
          ...{ x, y, order, color },
          strokeDash: createCategoryStyleEncoding("kind", kinds, [
            [7, 4],
            [1, 0],
          ]),
        },
      ),
      ...marks.flatMap(({ time, text, x: left, y: top }) => [
        createVegaLiteLayer([{ time }], { type: "rule", style: "ink", strokeDash: [2, 3] }, { x }),
        createChartTextLayer([{ text }], { baseline: "bottom" }, { value: left }, { value: top }),
      ]),
    ],
  };
}
