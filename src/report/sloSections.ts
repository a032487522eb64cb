import { flattenAndDropFalsy } from "../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import { formatSloWindow } from "../input/units/sloWindow.js";
import { unique } from "../kernel/collections.js";
import { formatIntervalLabel } from "../objectives/formatShareResult.js";
import { judgeAgainstUpperLimit } from "../objectives/verdict.js";
import type { StackComparisonResult } from "../results/comparisonResultSchema.js";
import { toNamedRunResults } from "../results/namedRunResults.js";
import type { Estimate, RunResult } from "../results/runResult.js";
import type { SloMetrics, SloResult } from "../results/sloResultSchema.js";
import type { SweepResult } from "../results/sweepResultSchema.js";
import type { DowntimeScope } from "../scenario/environment/scope.js";
import { MAX_SHARE_OF_SLO_WINDOWS_MISSED } from "../study/slo/estimateSlo.js";
import { withShownName } from "./comparison/shownDesigns.js";
import { describeDeployFrequencyForSlo } from "./deployFrequencyForSlo.js";
import { fail, heading, muted, paragraph, pass, type Section, type Span, table, warning } from "./format/document.js";
import { capitalize, formatCauseLabel, formatShareList } from "./format/labels.js";
import {
  formatAchievableSloTarget,
  formatSloProbability,
  formatSloTarget,
  selectProductionSloMetrics,
} from "./sloNumberFormat.js";

type SingleResult = Pick<RunResult, "slo" | "assessment"> & { readonly cost: Pick<RunResult["cost"], "credits"> };

/** Any result that can include an SLO. */
type ResultWithSlo = SingleResult | StackComparisonResult | SweepResult;

/** The content of an SLO section, shared by terminal output and reports. */
interface SloSummary {
  readonly title: string;
  readonly conclusions: readonly string[];
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

/** Builds the SLO section of a result, comparison or sweep. Returns nothing if there is no SLO. */
export function buildSloSections(result: ResultWithSlo): Section[] {
  const summary = summarize(result);
  if (!summary) return [];
  const { title, conclusions, rows, notes } = summary;
  const [header = [], ...body] = rows;
  return [
    [heading(title), ...conclusions.map((text) => paragraph(text))],
    [table(body, { header }), ...notes.map((note) => paragraph(muted(note), { indent: 2 }))],
  ];
}

function summarize(result: ResultWithSlo): SloSummary | undefined {
  if (!("results" in result || "points" in result))
    return result.slo && summarizeOne(result.slo, result.assessment.scope, noteCreditScope([result]));
  const rows = toNamedRunResults(result)
    .map((row) => ("results" in result ? withShownName(row) : row))
    .flatMap(({ slo, name, at, source }) => (slo ? [{ slo, name, at, source }] : []));
  if (rows.length === 0) return undefined;
  const ofCredits = noteCreditScope(rows.map(({ source }) => source));
  if ("results" in result)
    return summarizeMany(
      rows.map(({ slo, name }) => ({ slo, labels: [name] })),
      ["Design"],
      [],
      ofCredits,
    );
  const names = result.vary.map(({ name }) => name);
  const labeled = rows.map(({ slo, at }) => ({ slo, labels: names.map((name) => at[name]!) }));
  return summarizeMany(labeled, names, describeDeployFrequencyForSlo(names, rows), ofCredits);
}

/** Says which causes the SLA credits count, if the SLO is also judged with more of them. */
function noteCreditScope(results: readonly SingleResult[]): string | false {
  const narrower = results.filter(({ slo, cost }) => slo?.inProduction && cost.credits);
  const scopes = unique(narrower.map(({ assessment }) => assessment.scope));
  return (
    scopes.length > 0 &&
    `The SLA credits in the cost count only the ${scopes.join(" or ")} scope. For those in production, use --scope production.`
  );
}

function formatTitle({ target, window, errorBudget }: SloResult): string {
  const period = `per ${formatSloWindow(window)}`;
  if (target === null || errorBudget === null) return `Downtime ${period}`;
  return `SLO ${formatSloTarget(target)} ${period}: error budget ${formatDuration(errorBudget)}`;
}

const PROMISE_COVERAGE = `${formatPercent(1 - MAX_SHARE_OF_SLO_WINDOWS_MISSED)} of windows`;

const ACHIEVABLE_SLO_NOTE = `The achievable SLO is the highest target that is met in ${PROMISE_COVERAGE}.`;

function summarizeOne(slo: SloResult, scope: DowntimeScope, ofCredits: string | false): SloSummary {
  const { inProduction, longerThan, errorBudget } = slo;
  const sides: SloMetrics[] = flattenAndDropFalsy<SloMetrics>(slo, inProduction);
  const row = (label: string, cell: (metrics: SloMetrics) => string) => [label, ...sides.map(cell)];
  const rows = [
    ["Per service and window", ...(inProduction ? [`${capitalize(scope)} only`, "In production"] : [""])],
    ...(errorBudget === null
      ? []
      : [row("Chance of missing the SLO", (metrics) => formatSloProbability(metrics.intervals.missProbability!))]),
    row("Achievable SLO", ({ promisable }) => formatAchievableSloTarget(promisable)),
    ...(longerThan === undefined
      ? []
      : [
          row(`Chance of an outage over ${formatDuration(longerThan)}`, (metrics) =>
            formatSloProbability(metrics.intervals.longOutageProbability!),
          ),
        ]),
    row("Mean downtime", ({ meanDowntime }) => formatSpent(meanDowntime, errorBudget)),
  ];
  const { burn } = selectProductionSloMetrics(slo);
  const causes = burn.map(({ cause, share }) => ({
    name: cause === "cluster" ? "the cluster" : formatCauseLabel(cause),
    share,
  }));
  const subject = errorBudget === null ? "Downtime" : "Error budget burn";
  return {
    title: formatTitle(slo),
    conclusions: flattenAndDropFalsy(conclude(slo)),
    rows,
    notes: flattenAndDropFalsy(
      causes.length > 0 && `${subject}${inProduction ? " in production" : ""} by cause: ${formatShareList(causes, 5)}.`,
      ACHIEVABLE_SLO_NOTE,
      ofCredits,
    ),
  };
}

const SLO_VERDICTS = {
  met: { label: "Safe to promise", tone: pass },
  missed: { label: "Not safe to promise", tone: fail },
  inconclusive: { label: "Borderline", tone: warning },
} as const;

/** Judges whether an SLO is safe to promise, by the same 95% rule as the achievable SLO. Undefined without a target. */
function judgeSlo(slo: SloResult) {
  const miss = selectProductionSloMetrics(slo).intervals.missProbability;
  return miss ? { miss, ...SLO_VERDICTS[judgeAgainstUpperLimit(miss, MAX_SHARE_OF_SLO_WINDOWS_MISSED)] } : undefined;
}

/** Sums up an SLO for a headline: "SLO: safe to promise". Returns undefined if it has no target. */
export function summarizeSloVerdict(slo: SloResult): Span | undefined {
  const verdict = judgeSlo(slo);
  return verdict?.tone(`SLO: ${verdict.label.toLowerCase()}`);
}

function conclude(slo: SloResult): string | undefined {
  const verdict = judgeSlo(slo);
  if (!verdict) return undefined;
  const chance = verdict.tone === warning ? formatWithInterval(verdict.miss) : formatSloProbability(verdict.miss);
  const limit = formatPercent(MAX_SHARE_OF_SLO_WINDOWS_MISSED);
  return `${verdict.label}: ${slo.inProduction ? "in production, " : ""}the SLO is missed in ${chance} of windows (up to ${limit} counts as safe).`;
}

function formatWithInterval(estimate: Estimate): string {
  const [text, low, high] = [estimate.mean, estimate.low, estimate.high].map((mean) =>
    formatSloProbability({ ...estimate, mean }),
  ) as [string, string, string];
  const isPlain = (text: string) => /^\d/.test(text);
  return low === high || ![text, low, high].every(isPlain)
    ? text
    : `${text} (${formatIntervalLabel(estimate.level)} ${low} to ${high})`;
}

function formatSpent(seconds: number, budget: number | null): string {
  if (budget === null || seconds === 0) return formatRoughDuration(seconds);
  const percent = Math.round((100 * seconds) / budget);
  return `${formatRoughDuration(seconds)} (${percent < 1 ? "<1" : percent}% of budget)`;
}

interface LabeledSlo {
  readonly slo: SloResult;
  readonly labels: readonly string[];
}

function summarizeMany(
  entries: readonly LabeledSlo[],
  header: readonly string[],
  conclusions: readonly string[],
  ofCredits: string | false,
): SloSummary {
  const titles = [...new Set(entries.map(({ slo }) => formatTitle(slo)))];
  const environments = [...new Set(entries.flatMap(({ slo }) => slo.inProduction?.environment ?? []))];
  const lengths = [...new Set(entries.flatMap(({ slo }) => slo.longerThan ?? []))];
  const length = lengths.length === 1 ? formatDuration(lengths[0]!) : "the limit";
  const hasTarget = entries.some(({ slo }) => slo.target !== null);
  const formatOptional = (estimate?: Estimate | null) => (estimate ? formatSloProbability(estimate) : "");
  const metricColumns = flattenAndDropFalsy<readonly [string, (metrics: SloMetrics) => string]>(
    hasTarget && [["Chance of a miss", ({ intervals }) => formatOptional(intervals.missProbability)]],
    [["Achievable SLO", ({ promisable }) => formatAchievableSloTarget(promisable)]],
    lengths.length > 0 && [
      [`Outage over ${length}`, ({ intervals }) => formatOptional(intervals.longOutageProbability)],
    ],
  );
  const sides =
    environments.length > 0 ? [(slo: SloResult) => slo, selectProductionSloMetrics] : [selectProductionSloMetrics];
  const showsBudget = titles.length > 1 && hasTarget;
  const heads = sides.flatMap((_, side) => metricColumns.map(([name]) => (side === 0 ? name : `${name}*`)));
  const rows = entries.map(({ slo, labels }) => [
    ...labels,
    ...(showsBudget ? [slo.errorBudget === null ? "" : formatDuration(slo.errorBudget)] : []),
    ...sides.flatMap((select) => metricColumns.map(([, cell]) => cell(select(slo)))),
  ]);
  return {
    title: titles.length === 1 ? titles[0]! : "SLOs",
    conclusions,
    rows: [[...header, ...(showsBudget ? ["Error budget"] : []), ...heads], ...rows],
    notes: flattenAndDropFalsy(
      environments.length > 0 &&
        `* In production (${environments.join(", ")} environment); base an SLO on these. The other columns are for the scope that decides (--scope).`,
      (hasTarget || lengths.length > 0) && "Chances are per service and window.",
      ACHIEVABLE_SLO_NOTE,
      ofCredits,
    ),
  };
}

const CSV_METRICS = ["missProbability", "promisable", "longOutageProbability"] as const;

/** Lists the SLO columns of a sweep's CSV, named by their JSON paths. Returns none if there is no SLO. */
export function listSweepSloCsvColumns({
  points,
}: Pick<SweepResult, "points">): (readonly [
  name: string,
  cell: (result: Pick<RunResult, "slo"> | null) => number | null,
])[] {
  const slos = points.flatMap(({ result }) => result?.slo ?? []);
  if (slos.length === 0) return [];
  const listSide = (prefix: string, select: (slo?: SloResult) => SloMetrics | undefined) =>
    CSV_METRICS.filter((key) => slos.some((slo) => select(slo)?.intervals[key])).flatMap((key) =>
      (["mean", "low", "high"] as const).map(
        (end) =>
          [
            `${prefix}.${key}${end === "mean" ? "" : `.${end}`}`,
            (result: Pick<RunResult, "slo"> | null): number | null =>
              select(result?.slo)?.intervals[key]?.[end] ?? null,
          ] as const,
      ),
    );
  return [
    ["slo.errorBudget", (result) => result?.slo?.errorBudget ?? null],
    ...listSide("slo", (slo) => slo),
    ...listSide("slo.inProduction", (slo) => slo?.inProduction),
  ];
}
