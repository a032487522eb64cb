import {
  DISRUPTION_CLASS_BY_DOMAIN_KIND,
  type FailureDomainKind,
} from "../../cluster/failureDomains/failureDomainSpec.js";
import { formatParameterName } from "../../cluster/trace/parameterDisplayNames.js";
import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatNumber } from "../../input/format/numbers.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { complementEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type {
  DurationQuantiles,
  Estimate,
  GoodputByCheckpointInterval,
  MarkovSensitivityAnalysis,
  RunResult,
  SiteFailoverStep,
  YearlyDowntimeDistribution,
} from "../../results/runResult.js";
import { formatEnvironmentName } from "../assessment/assessmentText.js";
import { describeResultCauses } from "../assessment/countedCauses.js";
import {
  type ForecastableResult,
  formatForecastRange,
  formatPerServiceSuffix,
  listForecastCauses,
} from "../forecast/phrases.js";
import { formatCauseLabel, formatWholePercent } from "../format/labels.js";
import { type DowntimeCauseShare, listDowntimeCauseShares, listDowntimePhaseShares } from "../run/downtimeCauses.js";
import { formatUsefulShare } from "../run/gpuJobPhrases.js";
import { CHART_COLORS, PRIMARY_CHART_COLOR } from "./style/theme.js";
import { chooseAxisTimeUnit, createLogTimeAxis } from "./style/timeAxis.js";
import {
  type Chart,
  computeChartRowLayout,
  createCategoryAxisEncoding,
  createChartRowLabelLayer,
  createChartTextLayer,
  createChartTitle,
  createErrorBars,
  createVegaLiteLayer,
  fitRowHeight,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  wrapLabel,
} from "./vegaLitePrimitives.js";

/** The causes that are named after the part that fails. */
const PART_LABELS = ["hardware", "os", "application", "gpu", "gpuRestart", "cpu"].map(formatCauseLabel);

/**
 * Creates a chart of a cluster's downtime by phase and by initiating fault, with confidence intervals. The downtime of
 * its services is summed.
 */
export function createDowntimeCausesChart(result: RunResult): Chart {
  const { downtimeByPhase, downtimeByOrigin, perService, solver } = result;
  const causes = listCauseBars(listDowntimeCauseShares(downtimeByOrigin));
  const phases = listCauseBars(listDowntimePhaseShares(downtimeByPhase));
  const panels = [
    { name: "By cause", causes },
    { name: "By phase", causes: phases },
  ].filter((panel) => panel.causes.length > 0);
  const title = createChartTitle(
    describeLargestShare(causes, phases),
    describeResultCauses([result]),
    causes.length > 0 && usesSimulation(solver) && "Lines show confidence intervals",
  );
  return drawCauses(title, panels, perService.services > 1 ? `, summed over ${perService.services} services` : "");
}

/** Names the largest cause. That a sole cause has all the downtime is no finding, so its largest phase is named instead. */
function describeLargestShare([cause, ...others]: readonly CauseBar[], phases: readonly CauseBar[]): string {
  if (!cause) return "No downtime was observed";
  const name = `${cause.row}${PART_LABELS.includes(cause.row) ? " failures" : ""}`;
  if (others.length > 0) return `${cause.text} of the downtime comes from ${name}`;
  return phases.length > 1
    ? `${phases[0]!.text} of the downtime from ${name} is spent in ${phases[0]!.row}`
    : `The downtime from ${name} is ${formatRoughDuration(cause.mean)} a year`;
}

/** Creates a chart of the causes of one service's downtime in production. */
export function createForecastCausesChart(
  result: ForecastableResult,
  forecast: ProductionDowntimeForecast,
  design?: string,
): Chart {
  const listed = listForecastCauses(forecast, "services" in result ? "services" : "cluster");
  const causes = listed.map(({ name, downtimePerYear: mean, share }) => ({
    row: name,
    mean,
    low: mean,
    high: mean,
    text: `${formatRoughDuration(mean)} (${share})`,
  }));
  const [largest] = listed;
  const title = createChartTitle(
    largest
      ? `In production, ${largest.share} of the downtime comes from ${largest.name}`
      : "No downtime is expected in production",
    `${design ? `For ${design}: a` : "A"}bout ${formatRoughDuration(forecast.perService.downtimePerYear.mean)} a year (90% range ${formatForecastRange(forecast)})`,
    `A forecast for a typical ${formatEnvironmentName(forecast)}`,
  );
  return drawCauses(
    title,
    causes.length > 0 ? [{ name: "", causes }] : [],
    formatPerServiceSuffix(result) && ", per service",
  );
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
  panels: readonly { readonly name: string; readonly causes: readonly CauseBar[] }[],
  axisNote: string,
): Chart {
  if (panels.length === 0) return { title, ...placeholder("There are no causes to show.") };
  const bars = panels.flatMap(({ causes }) => causes);
  const wrap = ({ row }: CauseBar): string => wrapLabel(row, MAX_LABEL_WIDTH);
  const names = measureWidestLabel(bars.map(wrap));
  const width = MAX_CHART_WIDTH - names - measureWidestLabel(bars.map(({ text }) => text)) - 40;
  const unit = chooseAxisTimeUnit(Math.max(...bars.map(({ mean }) => mean)));
  const max = Math.max(...bars.map(({ mean, high }) => (Number.isFinite(high) ? high : mean))) / unit.seconds;
  const panel = ({ name, causes }: (typeof panels)[number], i: number) => {
    const y = { ...createCategoryAxisEncoding(causes.map(wrap)), axis: { minExtent: names + 8 } };
    const title = i === panels.length - 1 ? `Downtime (${unit.name}/year)${axisNote}` : null;
    const x = { type: "quantitative", title, scale: { domain: [0, max] } };
    const values = causes.map(({ mean, low, high, text }, j) => ({
      row: wrap(causes[j]!),
      text,
      mean: mean / unit.seconds,
      low: low / unit.seconds,
      high: Math.min(max, high / unit.seconds),
    }));
    return {
      title: { text: name, fontSize: 12, fontWeight: "normal", frame: "group", offset: 6 },
      width,
      height: fitRowHeight(causes.map(wrap), 21),
      layer: [
        createVegaLiteLayer(values, { type: "bar", color: PRIMARY_CHART_COLOR }, { y, x: { ...x, field: "mean" } }),
        createErrorBars(values, y, x),
        createChartRowLabelLayer(values, y, width),
      ],
    };
  };
  return { title, spacing: 14, vconcat: panels.map(panel) };
}

/** Causes with a smaller share of the downtime appear only with `--details`. */
const MIN_SHARE = 0.002;

function listCauseBars(causes: readonly DowntimeCauseShare[]) {
  return causes
    .filter(({ share }) => share >= MIN_SHARE)
    .map(({ name, downtime: { mean, low, high }, share }) => ({
      row: name,
      mean: mean ?? 0,
      low,
      high,
      text: formatWholePercent(share),
    }));
}

/** Returns a text to show in place of a chart that has no data. */
function placeholder(text: string) {
  return { width: 480, height: 40, data: { values: [{ text }] }, mark: "text", encoding: { text: { field: "text" } } };
}

type OutageTimes = Pick<RunResult, "outageDuration" | "rto"> &
  Partial<Pick<RunResult, "timeToDetect" | "timeToRecover">>;

/** Creates a chart of the quantiles of outage duration, time to detect and time to recover, with the RTO marked. */
export function createOutageDurationChart(
  { timeToDetect = null, timeToRecover = null, outageDuration, rto }: OutageTimes,
  scope?: string,
): Chart {
  const durations = {
    "Time to detect": timeToDetect,
    "Time to recover": timeToRecover,
    "Outage duration": outageDuration,
  };
  const values = Object.entries(durations).flatMap(([row, times]) => (times ? [quantileRow(row, times)] : []));
  const { y, width } = computeChartRowLayout(values);
  const objective = rto?.objective ?? null;
  const { domain, ...time } = createLogTimeAxis([
    ...values.flatMap(({ p5, max }) => [p5, max]),
    ...(objective ? [objective] : []),
  ]);
  const clamped = values.map((value) => ({ ...value, p5: Math.max(domain[0], value.p5) }));
  const x = { type: "quantitative", title: "Duration (log scale)", ...time };
  const outages = values.at(-1)!;
  const bar = (from: string, to: string, size: number) =>
    createVegaLiteLayer(
      clamped,
      { type: "bar", color: PRIMARY_CHART_COLOR, size },
      { y, x: { ...x, field: from }, x2: { field: to } },
    );
  const point = (field: string, mark: object) =>
    createVegaLiteLayer(clamped, { style: "ink", ...mark }, { y, x: { ...x, field } });
  return {
    title: createChartTitle(
      `Half of all outages end within ${formatRoughDuration(outages.p50)}, and 95% within ${formatRoughDuration(outages.p95)}`,
      "Tick: median. Bar: 5% to 95%, thin to 99%. Dot: longest",
      scope,
    ),
    width,
    height: { step: 34 },
    layer: [
      bar("p5", "p99", 4),
      bar("p5", "p95", 16),
      point("p50", { type: "tick", thickness: 2.5, size: 20 }),
      point("max", { type: "point", filled: true, size: 40, opacity: 1 }),
      createChartRowLabelLayer(values, y, width),
      ...(objective === null ? [] : rtoMarker(objective, x)),
    ],
  };
}

function quantileRow(row: string, { p5, p50, p95, p99, max }: DurationQuantiles) {
  const at = ({ mean }: DurationQuantiles["p5"]) => (mean !== null && Number.isFinite(mean) ? mean : max);
  const median = at(p50);
  return {
    row,
    p5: at(p5),
    p50: median,
    p95: at(p95),
    p99: at(p99),
    max,
    text: `median ${formatRoughDuration(median)}`,
  };
}

/** Creates a vertical line for the RTO, with a label above it. `unit` is the number of seconds per axis unit. */
function rtoMarker(seconds: number, x: object, unit = 1) {
  const values = [{ at: seconds / unit, text: `RTO ${formatDuration(seconds)}` }];
  const at = { ...x, field: "at" };
  return [
    createVegaLiteLayer(values, { type: "rule", style: "alarm", strokeWidth: 2, strokeDash: [5, 3] }, { x: at }),
    createChartTextLayer(values, { style: "alarm", baseline: "bottom", dy: -3 }, at, { value: 0 }),
  ];
}

/** The title names the largest amount of downtime that is exceeded in at least this share of years. */
const MIN_NOTABLE_PROBABILITY = 0.01;

/** Creates a chart of how bad a single year can be: the fraction of years whose downtime exceeds each threshold. */
export function createDowntimeExceedanceChart({ without, within }: YearlyDowntimeDistribution, scope?: string): Chart {
  const limits = within.toSorted((a, b) => a.seconds - b.seconds);
  const values = [
    probabilityBar("Any downtime", complementEstimate(without)),
    ...limits.map(({ seconds, probability }) =>
      probabilityBar(`More than ${formatDuration(seconds)}`, complementEstimate(probability)),
    ),
  ];
  const { y, width } = computeChartRowLayout(values);
  const max = Math.min(1, Math.max(0.01, ...values.map(({ high }) => high)));
  const x = { type: "quantitative", title: "Share of years", scale: { domain: [0, max] }, axis: { format: "~%" } };
  const bars = values.filter(({ mean }) => mean !== null);
  const worst = values.findLast(({ mean }) => mean !== null && mean >= MIN_NOTABLE_PROBABILITY) ?? values[0]!;
  const amount = worst === values[0] ? "some" : `${worst.row.toLowerCase()} of`;
  return {
    title: createChartTitle(
      worst.mean
        ? `A service has ${amount} downtime in ${worst.isBound ? "nearly all" : `${worst.text} of`} years`
        : "No year with downtime was observed",
      scope,
      "Lines show confidence intervals",
    ),
    width,
    height: { step: 21 },
    layer: [
      createVegaLiteLayer(bars, { type: "bar", color: PRIMARY_CHART_COLOR }, { y, x: { ...x, field: "mean" } }),
      createErrorBars(values, y, x),
      createChartRowLabelLayer(values, y, width),
    ],
  };
}

/**
 * Builds the bar for a probability. For an event observed in every year or in none, only a bound is known, and the bar
 * extends to the lower bound.
 */
const probabilityBar = (row: string, estimate: Estimate) => {
  const { mean, low } = estimate;
  return {
    row,
    ...estimate,
    isBound: mean === null,
    mean: mean ?? (low > 0 ? low : null),
    text: formatPointEstimate(estimate, (p) => formatPercent(p, 2)),
  };
};

/**
 * The maximum number of bars in the sensitivity chart. Parameters with an elasticity below `MIN_CHANGE` are omitted.
 */
const MAX_BARS = 12;
const MIN_CHANGE = 0.005;
const MAX_LABEL_WIDTH = 380;

/**
 * Creates a tornado chart of elasticities: the percent change in downtime when a duration or probability in the model
 * grows by 1%.
 */
export function createSensitivityChart({ sensitivity }: MarkovSensitivityAnalysis): Chart {
  const values = sensitivity
    .filter(({ elasticity }) => Math.abs(elasticity) >= MIN_CHANGE)
    .slice(0, MAX_BARS)
    .map(({ parameter, elasticity }) => ({
      name: formatParameterName(parameter),
      row: wrapLabel(formatParameterName(parameter), MAX_LABEL_WIDTH),
      elasticity,
      text: `${elasticity > 0 ? "+" : "−"}${formatNumber(Math.abs(elasticity), 2)}%`,
    }));
  const { y, width } = computeChartRowLayout(values);
  const max = Math.max(...values.map(({ elasticity }) => Math.abs(elasticity)));
  const x = {
    field: "elasticity",
    type: "quantitative",
    title: "Change in downtime (%)",
    scale: { domain: [-max, max] },
  };
  return {
    title: createChartTitle(
      values[0]
        ? `Downtime is most sensitive to the ${values[0].name}`
        : "No single parameter has a notable effect on downtime",
      "Each bar shows how downtime changes if that duration or probability increases by 1%",
    ),
    width,
    height: fitRowHeight(
      values.map(({ row }) => row),
      21,
    ),
    layer: [
      createVegaLiteLayer(values, { type: "bar", color: PRIMARY_CHART_COLOR }, { y, x }),
      createChartRowLabelLayer(values, y, width),
    ],
  };
}

const QUANTILES = [
  ["p5", 0.05],
  ["p50", 0.5],
  ["p95", 0.95],
  ["p99", 0.99],
] as const;

/**
 * Creates a chart of a site failover's steps: for each, the probability that it and all earlier steps have finished by
 * a given time.
 */
export function createSiteFailoverChart(
  steps: readonly SiteFailoverStep[],
  rto: RunResult["rto"],
  layout: RunResult["layout"] = null,
): Chart {
  const last = steps.at(-1)!.done;
  const unit = chooseAxisTimeUnit(last.p99.mean ?? last.max);
  const names = steps.map(({ step }, i) => `${i + 1}. ${camelCaseToWords(step)}`);
  const values = steps.flatMap(({ done }, i) =>
    [
      { at: 0, share: 0 },
      ...QUANTILES.map(([name, share]) => ({ at: (done[name].mean ?? done.max) / unit.seconds, share })),
    ].map((point) => ({ ...point, step: names[i] })),
  );
  const site = layout?.places.find(({ within, first, last }) => within === null && last >= first);
  const siteRto = rto?.byClass?.[DISRUPTION_CLASS_BY_DOMAIN_KIND[(site?.kind ?? "region") as FailureDomainKind]];
  // The axis starts at the loss of the site, so an RTO measured from the declaration cannot be marked on it.
  const objective = rto?.from === "disruption" ? (siteRto?.objective ?? rto.objective) : null;
  const max = Math.max(...values.map(({ at }) => at));
  const x = {
    type: "quantitative",
    title: `Time since the site was lost (${unit.name})`,
    scale: { domain: [0, max], nice: false },
  };
  const step = { field: "step", type: "nominal", title: null };
  const isNear = objective !== null && objective / unit.seconds <= max;
  return {
    title: createChartTitle(
      `Half of all site failovers finish within ${formatRoughDuration(last.p50.mean ?? last.max)}, and 95% within ${formatRoughDuration(last.p95.mean ?? last.max)}`,
      "Each line shows when a step of the failover is complete",
    ),
    width: MAX_CHART_WIDTH - 80,
    height: 240,
    layer: [
      createVegaLiteLayer(
        values,
        { type: "line", interpolate: "monotone", strokeWidth: 2.5, point: { size: 45, filled: true } },
        {
          x: { ...x, field: "at" },
          y: {
            field: "share",
            type: "quantitative",
            title: "Failovers past this step",
            scale: { domain: [0, 1] },
            axis: { format: "~%", grid: true },
          },
          color: {
            ...step,
            scale: { domain: names, range: names.map((_, i) => CHART_COLORS[i % CHART_COLORS.length]) },
          },
          shape: { ...step, scale: { domain: names } },
        },
      ),
      ...(isNear ? rtoMarker(objective, x, unit.seconds) : []),
    ],
  };
}

/** Scales a job's goodput from its running time to all time, so that its own interval has the result's useful time. */
export function toShareOfAllTime(
  { asked, best, curve }: GoodputByCheckpointInterval,
  {
    figures,
    unavailability,
  }: { readonly figures: Readonly<Record<string, Pick<Estimate, "mean">>>; readonly unavailability: Estimate },
): GoodputByCheckpointInterval {
  const useful = figures.effectiveTime?.mean;
  const running = 1 - (unavailability.mean ?? 0);
  // The curve is for the mean failure rate, so it can stand for the result only near its peak.
  const factor = useful && asked && asked.kept > NEAR_PEAK * best.kept ? useful / asked.kept : running;
  const scale = ({ every, kept }: typeof best): typeof best => ({ every, kept: kept * factor });
  return {
    asked: asked && { ...asked, kept: useful ?? asked.kept * factor },
    best: scale(best),
    curve: curve.map(scale),
  };
}

const NEAR_PEAK = 0.9;

/**
 * Creates a chart of the fraction of a job's time that is useful work, by checkpoint interval. The requested
 * and the optimal interval are marked.
 */
export function createCheckpointIntervalChart({ asked, best, curve }: GoodputByCheckpointInterval): Chart {
  const points = [
    { ...best, text: `Optimal: ${formatRoughDuration(best.every)}, ${formatUseful(best)}`, offset: { dy: -12 } },
    ...(asked && asked.every !== best.every
      ? [
          {
            ...asked,
            text: `Configured: ${formatDuration(asked.every)}, ${formatUseful(asked)}`,
            offset: labelBelowCurve(asked, best),
          },
        ]
      : []),
  ];
  const line = asked && !curve.some(({ every }) => every >= asked.every) ? [...curve, asked] : curve;
  const { domain: _, ...time } = createLogTimeAxis(line.map(({ every }) => every));
  const x = { field: "every", type: "quantitative", title: "Checkpoint interval (log scale)", ...time };
  const axis = { format: "~%", grid: true };
  const y = {
    field: "kept",
    type: "quantitative",
    title: "Useful time (goodput)",
    scale: { domain: [0, 1.06] },
    axis: { ...axis, values: [0, 0.25, 0.5, 0.75, 1] },
  };
  return {
    title: createChartTitle(
      `A checkpoint every ${formatRoughDuration(best.every)} keeps ${formatUseful(best)} of the time useful`,
      "Frequent checkpoints pause the job more often, and rare ones lose more work in each failure",
    ),
    width: MAX_CHART_WIDTH - 80,
    height: 260,
    layer: [
      createVegaLiteLayer(line, { type: "line", color: PRIMARY_CHART_COLOR, strokeWidth: 3 }, { x, y }),
      createVegaLiteLayer(points, { type: "point", style: "ink", filled: true, size: 80, opacity: 1 }, { x, y }),
      ...points.map((point) =>
        createVegaLiteLayer([point], { type: "text", ...point.offset }, { x, y, text: { field: "text" } }),
      ),
    ],
  };
}

const formatUseful = ({ kept }: { readonly kept: number }): string => formatUsefulShare(kept);

/** Positions a label below the curve, on the side facing its peak. */
const labelBelowCurve = (point: { readonly every: number }, best: { readonly every: number }) => ({
  dy: 18,
  align: point.every > best.every ? "right" : "left",
});
