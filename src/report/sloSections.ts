import { escapeControlChars } from "../input/diagnostics/escapeControlChars.js";
import { camelCaseToWords, flattenAndDropFalsy } from "../input/format/wordingHelpers.js";
import { formatDuration } from "../input/units/duration.js";
import { formatSloWindow } from "../input/units/sloWindow.js";
import type { ComparisonResult } from "../results/comparisonResultSchema.js";
import { toNamedRunResults } from "../results/namedRunResults.js";
import type { Estimate, RunResult } from "../results/runResult.js";
import type { SloMetrics, SloResult } from "../results/sloResultSchema.js";
import type { SweepResult } from "../results/sweepResultSchema.js";
import { MAX_SHARE_OF_SLO_WINDOWS_MISSED } from "../study/slo/estimateSlo.js";
import type { CsvCell } from "./csv.js";
import { describeDeployFrequencyForSlo } from "./deployFrequencyForSlo.js";
import { alignColumns, createTerminalColors, type TerminalStyle, wrapText } from "./format/textLayout.js";
import { createReportTableBlock, type ReportBlock, type ReportDocument } from "./html/reportDocument.js";
import {
  formatAchievableSloTarget,
  formatSloProbability,
  formatSloTarget,
  selectProductionSloMetrics,
} from "./sloNumberFormat.js";

/** Any result that can include an SLO. */
type ResultWithSlo = Pick<RunResult, "slo" | "objectives"> | ComparisonResult | SweepResult;

/** The content of an SLO section, shared by terminal output and reports. */
interface SloSummary {
  readonly title: string;
  readonly conclusions: readonly string[];
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

/** Wraps the text formatter of a result, comparison or sweep so that it appends an SLO section if there is an SLO. */
export const withSloTextSection =
  <T extends ResultWithSlo>(format: (result: T, style: TerminalStyle) => string) =>
  (result: T, style: TerminalStyle): string => {
    const summary = summarize(result);
    if (!summary) return format(result, style);
    const wrap = (text: string) => wrapText(escapeControlChars(text), style.width, 2);
    const lines = [
      ...wrap(summary.title).map(createTerminalColors(style).bold),
      ...summary.conclusions.flatMap(wrap),
      "",
      ...alignColumns(summary.rows.map((row) => row.map(escapeControlChars))),
      "",
      ...summary.notes.flatMap(wrap),
    ];
    return `${format(result, style)}\n${lines.join("\n")}\n`;
  };

/** Wraps the report builder of a result, comparison or sweep so that it adds an SLO section if there is an SLO. */
export const withSloReportSection =
  <T extends ResultWithSlo>(build: (result: T) => ReportDocument) =>
  (result: T): ReportDocument => {
    const [report, summary] = [build(result), summarize(result)];
    if (!summary) return report;
    const { title, conclusions, rows, notes } = summary;
    const text = [`${title}.`, ...conclusions].join(" ");
    const blocks: ReportBlock[] = [text, ...createReportTableBlock(rows, true), ...notes];
    const isOnlyObjective = "objectives" in result && result.objectives.length === 0;
    return {
      ...report,
      verdict: isOnlyObjective ? { ...report.verdict, text } : report.verdict,
      sections: { ...report.sections, objectives: [...(report.sections.objectives ?? []), ...blocks] },
    };
  };

function summarize(result: ResultWithSlo): SloSummary | undefined {
  if (!("results" in result || "points" in result)) return result.slo && summarizeOne(result.slo);
  const rows = toNamedRunResults(result).flatMap(({ slo, name, at }) => (slo ? [{ slo, name, at }] : []));
  if (rows.length === 0) return undefined;
  if ("results" in result)
    return summarizeMany(
      rows.map(({ slo, name }) => ({ slo, labels: [name] })),
      ["Design"],
      [],
    );
  const names = result.vary.map(({ name }) => name);
  const labeled = rows.map(({ slo, at }) => ({ slo, labels: names.map((name) => at[name]!) }));
  return summarizeMany(labeled, names, describeDeployFrequencyForSlo(names, rows));
}

function formatTitle({ target, window, errorBudget }: SloResult): string {
  const period = `per ${formatSloWindow(window)}`;
  if (target === null || errorBudget === null) return `Downtime ${period}`;
  return `SLO ${formatSloTarget(target)} ${period}: error budget ${formatDuration(errorBudget)}`;
}

const PROMISE_COVERAGE = `${100 * (1 - MAX_SHARE_OF_SLO_WINDOWS_MISSED)}% of windows`;

function summarizeOne(slo: SloResult): SloSummary {
  const { inProduction, longerThan, errorBudget } = slo;
  const sides: SloMetrics[] = flattenAndDropFalsy<SloMetrics>(slo, inProduction);
  const row = (label: string, cell: (metrics: SloMetrics) => string) => [label, ...sides.map(cell)];
  const rows = [
    ["Per service", ...(inProduction ? ["As modeled", `In production (${inProduction.environment})`] : [""])],
    ...(errorBudget === null
      ? []
      : [row("Chance of a miss", (metrics) => formatWithInterval(metrics.intervals.missProbability!))]),
    row("Can promise", ({ promisable }) => formatAchievableSloTarget(promisable)),
    ...(longerThan === undefined
      ? []
      : [
          row(`Outage over ${formatDuration(longerThan)}`, (metrics) =>
            formatWithInterval(metrics.intervals.longOutageProbability!),
          ),
        ]),
    row("Mean downtime", ({ meanDowntime }) => formatSpent(meanDowntime, errorBudget)),
  ];
  const { burn } = selectProductionSloMetrics(slo);
  const causes = burn.slice(0, 5).filter(({ share }) => share >= 0.005);
  const subject = errorBudget === null ? "Downtime by cause" : "What burns the budget";
  return {
    title: formatTitle(slo),
    conclusions: flattenAndDropFalsy(conclude(slo)),
    rows,
    notes: flattenAndDropFalsy(
      causes.length > 0 &&
        `${subject}${inProduction ? " in production" : ""}: ${causes.map(({ cause, share }) => `${camelCaseToWords(cause)} ${Math.round(100 * share)}%`).join(", ")}.`,
      `Chances are per window. "Can promise" holds in ${PROMISE_COVERAGE}.`,
    ),
  };
}

/** States in one sentence whether the SLO is safe to promise, by the same 95% rule as the promisable target. */
function conclude(slo: SloResult): string | undefined {
  const miss = selectProductionSloMetrics(slo).intervals.missProbability;
  if (!miss) return undefined;
  const finding = `${slo.inProduction ? "in production " : ""}it is missed in ${formatSloProbability(miss)} of windows`;
  if (miss.high <= MAX_SHARE_OF_SLO_WINDOWS_MISSED) return `Safe to promise: ${finding}.`;
  return miss.low > MAX_SHARE_OF_SLO_WINDOWS_MISSED ? `Not safe to promise: ${finding}.` : `Borderline: ${finding}.`;
}

function formatWithInterval(estimate: Estimate): string {
  const [text, low, high] = [estimate.mean, estimate.low, estimate.high].map((mean) =>
    formatSloProbability({ ...estimate, mean }),
  ) as [string, string, string];
  const isPlain = (text: string) => /^\d/.test(text);
  return low === high || ![text, low, high].every(isPlain) ? text : `${text} (${low.slice(0, -1)}–${high})`;
}

function formatSpent(seconds: number, budget: number | null): string {
  if (budget === null || seconds === 0) return formatDuration(seconds);
  const percent = Math.round((100 * seconds) / budget);
  return `${formatDuration(seconds)}, ${percent < 1 ? "<1" : percent}% of budget`;
}

interface LabeledSlo {
  readonly slo: SloResult;
  readonly labels: readonly string[];
}

function summarizeMany(
  entries: readonly LabeledSlo[],
  header: readonly string[],
  conclusions: readonly string[],
): SloSummary {
  const titles = [...new Set(entries.map(({ slo }) => formatTitle(slo)))];
  const environments = [...new Set(entries.flatMap(({ slo }) => slo.inProduction?.environment ?? []))];
  const lengths = [...new Set(entries.flatMap(({ slo }) => slo.longerThan ?? []))];
  const hasTarget = entries.some(({ slo }) => slo.target !== null);
  const formatOptional = (estimate?: Estimate | null) => (estimate ? formatSloProbability(estimate) : "");
  const metricColumns = flattenAndDropFalsy<readonly [string, (metrics: SloMetrics) => string]>(
    hasTarget && [["Miss", ({ intervals }) => formatOptional(intervals.missProbability)]],
    [["Promise", ({ promisable }) => formatAchievableSloTarget(promisable)]],
    lengths.length > 0 && [["Long", ({ intervals }) => formatOptional(intervals.longOutageProbability)]],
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
  const length = lengths.length === 1 ? formatDuration(lengths[0]!) : "the limit";
  return {
    title: titles.length === 1 ? titles[0]! : "SLOs",
    conclusions,
    rows: [[...header, ...(showsBudget ? ["Budget"] : []), ...heads], ...rows],
    notes: flattenAndDropFalsy(
      environments.length > 0 &&
        `* In production (${environments.join(", ")}). Go by these before you promise anything.`,
      hasTarget && "Miss: the chance that one service misses the SLO in a window.",
      `Promise: the highest target that it meets in ${PROMISE_COVERAGE}.`,
      lengths.length > 0 && `Long: the chance of an outage over ${length} in a window.`,
    ),
  };
}

const CSV_METRICS = ["missProbability", "promisable", "longOutageProbability"] as const;

/** Lists the SLO columns of a sweep's CSV, named by their JSON paths. Returns none if there is no SLO. */
export function listSweepSloCsvColumns({
  points,
}: SweepResult): (readonly [name: string, cell: (result: RunResult | null) => CsvCell])[] {
  const slos = points.flatMap(({ result }) => result?.slo ?? []);
  if (slos.length === 0) return [];
  const listSide = (prefix: string, select: (slo?: SloResult) => SloMetrics | undefined) =>
    CSV_METRICS.filter((key) => slos.some((slo) => select(slo)?.intervals[key])).flatMap((key) =>
      (["mean", "low", "high"] as const).map(
        (end) =>
          [
            `${prefix}.${key}${end === "mean" ? "" : `.${end}`}`,
            (result: RunResult | null): CsvCell => select(result?.slo)?.intervals[key]?.[end] ?? null,
          ] as const,
      ),
    );
  return [
    ["slo.errorBudget", (result) => result?.slo?.errorBudget ?? null],
    ...listSide("slo", (slo) => slo),
    ...listSide("slo.inProduction", (slo) => slo?.inProduction),
  ];
}
