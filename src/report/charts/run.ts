import { DISRUPTION_OF, type DomainKind } from "../../cluster/site/sitesSpec.js";
import { phrase } from "../../input/format/said.js";
import { formatDuration, roughDuration } from "../../input/units/duration.js";
import { complement } from "../../kernel/statistics/estimates.js";
import type { Forecast } from "../../results/forecast.js";
import type {
  CheckpointCurve,
  Estimate,
  Insight,
  Quantiles,
  Result,
  StepDone,
  YearlyDowntime,
} from "../../results/result.js";
import {
  describeProduction,
  type Forecasted,
  formatScope,
  listCauses,
  nameEnvironment,
  nameSubject,
} from "../forecast/words.js";
import { causeShares, wholePercent } from "../run/causes.js";
import {
  type Chart,
  drawLabels,
  intervals,
  layer,
  layOutRows,
  roomFor,
  rows,
  SMALL,
  titled,
  WIDTH,
  words,
} from "./chart.js";
import { shortened } from "./style/textWidth.js";
import { BLUE, COLOURS } from "./style/theme.js";
import { timeAxis, timeUnitFor } from "./style/time.js";

/**
 * Creates a chart of a cluster's downtime by phase and by initiating fault, with confidence intervals. The downtime of
 * its services is summed.
 */
export function causesChart(result: Result): Chart {
  const { architecture, understood, downtimeByPhase, downtimeByOrigin, perService } = result;
  const title = titled("What the downtime comes from", `${architecture}: ${understood}`);
  const kinds = [
    { name: "while in", causes: drawn(downtimeByPhase) },
    { name: "begun by", causes: drawn(downtimeByOrigin) },
  ].filter(({ causes }) => causes.length > 0);
  return drawCauses(title, kinds, perService.services > 1 ? `, ${perService.services} services added up` : "");
}

/** Creates a chart of the causes of one service's downtime in production. */
export function drawForecast(result: Forecasted, forecast: Forecast, design = result.understood): Chart {
  const title = titled(
    "What the downtime in production comes from",
    `${design}, in a typical ${nameEnvironment(forecast)}: ${describeProduction(forecast)}`,
  );
  const causes = listCauses(forecast, nameSubject(result)).map(({ name, downtimePerYear: mean, share }) => ({
    row: name,
    mean,
    low: mean,
    high: mean,
    text: `${share}, ${roughDuration(mean)}`,
  }));
  return drawCauses(title, causes.length > 0 ? [{ name: "", causes }] : [], formatScope(result) && ", per service");
}

/** One bar of a causes chart, in seconds per year, with its confidence interval and label. */
interface CauseBar {
  readonly row: string;
  readonly mean: number;
  readonly low: number;
  readonly high: number;
  readonly text: string;
}

/**
 * Draws panels of causes on a common scale.
 * @param axisNote text that follows the unit in the axis title.
 */
function drawCauses(
  title: Chart["title"],
  kinds: readonly { readonly name: string; readonly causes: readonly CauseBar[] }[],
  axisNote: string,
): Chart {
  if (kinds.length === 0) return { title, ...nothing("no downtime was seen") };
  const all = kinds.flatMap(({ causes }) => causes);
  const names = roomFor(all.map(({ row }) => row));
  const width = WIDTH - names - roomFor(all.map(({ text }) => text)) - 40;
  const unit = timeUnitFor(Math.max(...all.map(({ mean }) => mean)));
  const most = Math.max(...all.map(({ mean, high }) => (Number.isFinite(high) ? high : mean))) / unit.seconds;
  const panel = ({ name, causes }: (typeof kinds)[number], i: number) => {
    const y = { ...rows(causes.map(({ row }) => row)), axis: { minExtent: names + 8 } };
    const title = i === kinds.length - 1 ? `${unit.name} per year${axisNote}` : null;
    const x = { type: "quantitative", title, scale: { domain: [0, most] } };
    const values = causes.map(({ row, mean, low, high, text }) => ({
      row,
      text,
      mean: mean / unit.seconds,
      low: low / unit.seconds,
      high: Math.min(most, high / unit.seconds),
    }));
    return {
      title: { text: name, fontSize: 12, fontWeight: "normal", frame: "group", offset: 6 },
      width,
      height: { step: 26 },
      layer: [
        layer(values, { type: "bar", color: BLUE }, { y, x: { ...x, field: "mean" } }),
        intervals(values, y, x),
        words(values, y, width),
      ],
    };
  };
  return { title, spacing: 14, vconcat: kinds.map(panel) };
}

/** Causes with a smaller share of the downtime appear only with `--details`. */
const LEAST_SHARE = 0.002;

function drawn(causes: Readonly<Record<string, Estimate>>) {
  return causeShares(causes)
    .filter(({ share }) => share >= LEAST_SHARE)
    .map(({ name, downtime: { mean, low, high }, share }) => ({
      row: name,
      mean: mean ?? 0,
      low,
      high,
      text: share >= 1 ? "all of it" : wholePercent(share),
    }));
}

/** Returns a text to show in place of a chart that has no data. */
function nothing(text: string) {
  return { width: 480, height: 40, data: { values: [{ text }] }, mark: "text", encoding: { text: { field: "text" } } };
}

type Times = Pick<Result, "outageDuration" | "rto"> & Partial<Pick<Result, "timeToDetect" | "timeToRecover">>;

/** Creates a chart of the quantiles of outage duration, time to detect and time to recover, with the RTO marked. */
export function outagesChart({ timeToDetect = null, timeToRecover = null, outageDuration, rto }: Times): Chart {
  const told = { "to detect": timeToDetect, "to recover": timeToRecover, "the outage": outageDuration };
  const values = Object.entries(told).flatMap(([row, times]) => (times ? [rowOf(row, times)] : []));
  const { y, width } = layOutRows(values);
  const objective = rto?.objective ?? null;
  const { domain, ...time } = timeAxis([
    ...values.flatMap(({ p5, max }) => [p5, max]),
    ...(objective ? [objective] : []),
  ]);
  const drawn = values.map((value) => ({ ...value, p5: Math.max(domain[0], value.p5) }));
  const x = { type: "quantitative", title: null, ...time };
  const bar = (from: string, to: string, size: number) =>
    layer(drawn, { type: "bar", color: BLUE, size }, { y, x: { ...x, field: from }, x2: { field: to } });
  const point = (field: string, mark: object) => layer(drawn, { style: "ink", ...mark }, { y, x: { ...x, field } });
  return {
    title: titled(
      "How long outages last",
      "thick: 90 of 100; its line: half are shorter; thin: up to 99 of 100; dot: the longest seen",
    ),
    width,
    height: { step: 34 },
    layer: [
      bar("p5", "p99", 4),
      bar("p5", "p95", 16),
      point("p50", { type: "tick", thickness: 2.5, size: 20 }),
      point("max", { type: "point", filled: true, size: 40, opacity: 1 }),
      words(values, y, width),
      ...(objective === null ? [] : objectiveAt(objective, x)),
    ],
  };
}

function rowOf(row: string, { p5, p50, p95, p99, max }: Quantiles) {
  const at = ({ mean }: Quantiles["p5"]) => (mean !== null && Number.isFinite(mean) ? mean : max);
  const half = at(p50);
  return { row, p5: at(p5), p50: half, p95: at(p95), p99: at(p99), max, text: `half within ${formatDuration(half)}` };
}

/** Creates a vertical line for the RTO, with a label above it. `unit` is the number of seconds per axis unit. */
function objectiveAt(seconds: number, x: object, unit = 1) {
  const values = [{ at: seconds / unit, text: `RTO ${formatDuration(seconds)}` }];
  const at = { ...x, field: "at" };
  return [
    layer(values, { type: "rule", style: "alarm", strokeWidth: 2, strokeDash: [5, 3] }, { x: at }),
    drawLabels(values, { style: "alarm", baseline: "bottom", dy: -3 }, at, { value: 0 }),
  ];
}

/** Creates a chart of how bad a single year can be: the fraction of years whose downtime exceeds each threshold. */
export function yearsChart({ without, within }: YearlyDowntime): Chart {
  const limits = within.toSorted((a, b) => a.seconds - b.seconds);
  const values = [
    barOf("any at all", complement(without)),
    ...limits.map(({ seconds, probability }) => barOf(`more than ${formatDuration(seconds)}`, complement(probability))),
  ];
  const { y, width } = layOutRows(values);
  const most = Math.min(1, Math.max(0.01, ...values.map(({ high }) => high)));
  const x = { type: "quantitative", title: "share of years", scale: { domain: [0, most] }, axis: { format: "~%" } };
  const bars = values.filter(({ mean }) => mean !== null);
  return {
    title: titled("How bad a single year can be", "years with more downtime than this, for one service"),
    width,
    height: { step: 26 },
    layer: [
      layer(bars, { type: "bar", color: BLUE }, { y, x: { ...x, field: "mean" } }),
      intervals(values, y, x),
      words(values, y, width),
    ],
  };
}

/**
 * Builds the bar for a probability. For an event observed in every year or in none, only a bound is known, and the bar
 * extends to the lower bound.
 */
const barOf = (row: string, estimate: Estimate) => {
  const { mean, low } = estimate;
  return { row, ...estimate, mean: mean ?? (low > 0 ? low : null), text: brief(estimate) };
};

/** Formats a probability without its confidence interval, which is drawn as an error bar. */
function brief({ mean, low, high }: Estimate): string {
  if (mean === null && low > 0) return `at least ${Number((100 * low).toPrecision(3))} %`;
  if (mean === null) return `at most ${Number((100 * high).toPrecision(2))} %`;
  return mean === 0 ? "none" : `${Number((100 * mean).toPrecision(3))} %`;
}

/**
 * The maximum number of bars in the sensitivity chart. Parameters with an elasticity below `MIN_CHANGE` are omitted.
 */
const SHOWN = 12;
const LEAST_CHANGE = 0.005;
const WIDEST = 260;

/**
 * Creates a tornado chart of elasticities: the percent change in downtime when a duration or probability in the model
 * grows by 1%.
 */
export function leversChart({ sensitivity }: Insight): Chart {
  const values = sensitivity
    .filter(({ elasticity }) => Math.abs(elasticity) >= LEAST_CHANGE)
    .slice(0, SHOWN)
    .map(({ parameter, elasticity }) => ({
      row: shortened(parameter, WIDEST, SMALL),
      elasticity,
      text: `${elasticity > 0 ? "+" : "−"}${Math.abs(elasticity).toFixed(2)} %`,
    }));
  const { y, width } = layOutRows(values);
  const most = Math.max(...values.map(({ elasticity }) => Math.abs(elasticity)));
  const x = {
    field: "elasticity",
    type: "quantitative",
    title: "change of the downtime, per cent",
    scale: { domain: [-most, most] },
  };
  return {
    title: titled("What moves the downtime", "if each of these were one per cent longer, or more likely"),
    width,
    height: { step: 26 },
    layer: [layer(values, { type: "bar", color: BLUE }, { y, x }), words(values, y, width)],
  };
}

const POINTS = [
  ["p5", 0.05],
  ["p50", 0.5],
  ["p95", 0.95],
  ["p99", 0.99],
] as const;

/**
 * Creates a chart of a site failover's steps: for each, the probability that it and all earlier steps have finished by
 * a given time.
 */
export function siteFailoverChart(
  steps: readonly StepDone[],
  rto: Result["rto"],
  layout: Result["layout"] = null,
): Chart {
  const last = steps.at(-1)!.done;
  const unit = timeUnitFor(last.p99.mean ?? last.max);
  const names = steps.map(({ step }, i) => `${i + 1}. ${phrase(step)}`);
  const values = steps.flatMap(({ done }, i) =>
    [
      { at: 0, share: 0 },
      ...POINTS.map(([name, share]) => ({ at: (done[name].mean ?? done.max) / unit.seconds, share })),
    ].map((point) => ({ ...point, step: names[i] })),
  );
  const site = layout?.places.find(({ within, first, last }) => within === null && last >= first);
  const ofSite = rto?.byClass?.[DISRUPTION_OF[(site?.kind ?? "region") as DomainKind]];
  // The axis starts at the loss of the site, so an RTO measured from the declaration cannot be marked on it.
  const objective = rto?.from === "disruption" ? (ofSite?.objective ?? rto.objective) : null;
  const most = Math.max(...values.map(({ at }) => at));
  const x = {
    type: "quantitative",
    title: `${unit.name} from the loss of the site`,
    scale: { domain: [0, most], nice: false },
  };
  const step = { field: "step", type: "nominal", title: null };
  const isNear = objective !== null && objective / unit.seconds <= most;
  return {
    title: titled(
      "Where the time of a site failover goes",
      `half are over within ${formatDuration(last.p50.mean ?? last.max)}, 95 of 100 within ${formatDuration(last.p95.mean ?? last.max)}`,
    ),
    width: WIDTH - 80,
    height: 300,
    layer: [
      layer(
        values,
        { type: "line", interpolate: "monotone", strokeWidth: 2.5, point: { size: 45, filled: true } },
        {
          x: { ...x, field: "at" },
          y: {
            field: "share",
            type: "quantitative",
            title: "done",
            scale: { domain: [0, 1] },
            axis: { format: "~%", grid: true },
          },
          color: { ...step, scale: { domain: names, range: names.map((_, i) => COLOURS[i % COLOURS.length]) } },
          shape: { ...step, scale: { domain: names } },
        },
      ),
      ...(isNear ? objectiveAt(objective, x, unit.seconds) : []),
    ],
  };
}

/**
 * Creates a chart of the fraction of a job's running time that is useful work, by checkpoint interval. The requested
 * and the optimal interval are marked.
 */
export function checkpointsChart({ asked, best, curve }: CheckpointCurve): Chart {
  const points = [
    { ...best, text: `best: ${formatDuration(best.every)}, ${percent(best.kept)}`, place: { dy: -12 } },
    ...(asked && asked.every !== best.every
      ? [
          {
            ...asked,
            text: `asked for: ${formatDuration(asked.every)}, ${percent(asked.kept)}`,
            place: below(asked, best),
          },
        ]
      : []),
  ];
  const drawn = asked && !curve.some(({ every }) => every >= asked.every) ? [...curve, asked] : curve;
  const { domain: _, ...time } = timeAxis(drawn.map(({ every }) => every));
  const x = { field: "every", type: "quantitative", title: "work from one checkpoint to the next", ...time };
  const axis = { format: "~%", grid: true };
  const y = {
    field: "kept",
    type: "quantitative",
    title: "running time kept as work",
    scale: { domain: [0, 1.06] },
    axis: { ...axis, values: [0, 0.25, 0.5, 0.75, 1] },
  };
  return {
    title: titled("How often to save", "too often: the job stands still; too seldom: each interruption undoes more"),
    width: WIDTH - 80,
    height: 260,
    layer: [
      layer(drawn, { type: "line", color: BLUE, strokeWidth: 3 }, { x, y }),
      layer(points, { type: "point", style: "ink", filled: true, size: 80, opacity: 1 }, { x, y }),
      ...points.map((point) => layer([point], { type: "text", ...point.place }, { x, y, text: { field: "text" } })),
    ],
  };
}

/** Positions a label below the curve, on the side facing its peak. */
const below = (asked: { readonly every: number }, best: { readonly every: number }) => ({
  dy: 18,
  align: asked.every > best.every ? "right" : "left",
});

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
