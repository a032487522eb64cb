import { printable } from "../input/diagnostics/printable.js";
import { phrase, said } from "../input/format/said.js";
import { formatDuration } from "../input/units/duration.js";
import { formatWindow } from "../input/units/window.js";
import type { Comparison } from "../results/comparison.js";
import type { Estimate, Result } from "../results/result.js";
import { rowsOf } from "../results/rows.js";
import type { SloFigures, SloResult } from "../results/slo.js";
import type { Sweep } from "../results/sweep.js";
import { ALLOWED_MISSES } from "../study/slo/estimateSlo.js";
import type { Cell } from "./csv.js";
import { columns, paintOf, type Style, wrapped } from "./format/layout.js";
import { type Part, type Report, table } from "./html/report.js";
import { describeReleasePace } from "./releasePace.js";
import { formatProbability, formatPromisable, formatTarget, selectDeciding } from "./sloFormat.js";

/** Any result that can include an SLO. */
type Answer = Pick<Result, "slo" | "objectives"> | Comparison | Sweep;

/** The content of an SLO section, shared by terminal output and reports. */
interface Summary {
  readonly title: string;
  readonly conclusions: readonly string[];
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

/** Wraps the text formatter of a result, comparison or sweep so that it appends an SLO section if there is an SLO. */
export const withSloText =
  <One extends Answer>(format: (answer: One, style: Style) => string) =>
  (answer: One, style: Style): string => {
    const summary = summarize(answer);
    if (!summary) return format(answer, style);
    const wrap = (text: string) => wrapped(printable(text), style.width, 2);
    const lines = [
      ...wrap(summary.title).map(paintOf(style).bold),
      ...summary.conclusions.flatMap(wrap),
      "",
      ...columns(summary.rows.map((row) => row.map(printable))),
      "",
      ...summary.notes.flatMap(wrap),
    ];
    return `${format(answer, style)}\n${lines.join("\n")}\n`;
  };

/** Wraps the report builder of a result, comparison or sweep so that it adds an SLO section if there is an SLO. */
export const withSloReport =
  <One extends Answer>(build: (answer: One) => Report) =>
  (answer: One): Report => {
    const [report, summary] = [build(answer), summarize(answer)];
    if (!summary) return report;
    const { title, conclusions, rows, notes } = summary;
    const text = [`${title}.`, ...conclusions].join(" ");
    const parts: Part[] = [text, ...table(rows, true), ...notes];
    const isOnlyQuestion = "objectives" in answer && answer.objectives.length === 0;
    return {
      ...report,
      verdict: isOnlyQuestion ? { ...report.verdict, text } : report.verdict,
      sections: { ...report.sections, objectives: [...(report.sections.objectives ?? []), ...parts] },
    };
  };

function summarize(answer: Answer): Summary | undefined {
  if (!("results" in answer || "points" in answer)) return answer.slo && summarizeOne(answer.slo);
  const rows = rowsOf(answer).flatMap(({ slo, name, at }) => (slo ? [{ slo, name, at }] : []));
  if (rows.length === 0) return undefined;
  if ("results" in answer)
    return summarizeMany(
      rows.map(({ slo, name }) => ({ slo, labels: [name] })),
      ["Design"],
      [],
    );
  const names = answer.vary.map(({ name }) => name);
  const labeled = rows.map(({ slo, at }) => ({ slo, labels: names.map((name) => at[name]!) }));
  return summarizeMany(labeled, names, describeReleasePace(names, rows));
}

function formatTitle({ target, window, errorBudget }: SloResult): string {
  const period = `per ${formatWindow(window)}`;
  if (target === null || errorBudget === null) return `Downtime ${period}`;
  return `SLO ${formatTarget(target)} ${period}: error budget ${formatDuration(errorBudget)}`;
}

const IN_95 = `${100 * (1 - ALLOWED_MISSES)}% of windows`;

function summarizeOne(slo: SloResult): Summary {
  const { inProduction, longerThan, errorBudget } = slo;
  const sides: SloFigures[] = said<SloFigures>(slo, inProduction);
  const row = (label: string, cell: (figures: SloFigures) => string) => [label, ...sides.map(cell)];
  const rows = [
    ["Per service", ...(inProduction ? ["As modeled", `In production (${inProduction.environment})`] : [""])],
    ...(errorBudget === null ? [] : [row("Chance of a miss", (one) => withInterval(one.intervals.missProbability!))]),
    row("Can promise", ({ promisable }) => formatPromisable(promisable)),
    ...(longerThan === undefined
      ? []
      : [
          row(`Outage over ${formatDuration(longerThan)}`, (one) => withInterval(one.intervals.longOutageProbability!)),
        ]),
    row("Mean downtime", ({ meanDowntime }) => formatSpent(meanDowntime, errorBudget)),
  ];
  const { burn } = selectDeciding(slo);
  const causes = burn.slice(0, 5).filter(({ share }) => share >= 0.005);
  const subject = errorBudget === null ? "Downtime by cause" : "What burns the budget";
  return {
    title: formatTitle(slo),
    conclusions: said(conclude(slo)),
    rows,
    notes: said(
      causes.length > 0 &&
        `${subject}${inProduction ? " in production" : ""}: ${causes.map(({ cause, share }) => `${phrase(cause)} ${Math.round(100 * share)}%`).join(", ")}.`,
      `Chances are per window. "Can promise" holds in ${IN_95}.`,
    ),
  };
}

/** States in one sentence whether the SLO is safe to promise, by the same 95% rule as the promisable target. */
function conclude(slo: SloResult): string | undefined {
  const miss = selectDeciding(slo).intervals.missProbability;
  if (!miss) return undefined;
  const finding = `${slo.inProduction ? "in production " : ""}it is missed in ${formatProbability(miss)} of windows`;
  if (miss.high <= ALLOWED_MISSES) return `Safe to promise: ${finding}.`;
  return miss.low > ALLOWED_MISSES ? `Not safe to promise: ${finding}.` : `Borderline: ${finding}.`;
}

function withInterval(estimate: Estimate): string {
  const [text, low, high] = [estimate.mean, estimate.low, estimate.high].map((mean) =>
    formatProbability({ ...estimate, mean }),
  ) as [string, string, string];
  const isPlain = (one: string) => /^\d/.test(one);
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

function summarizeMany(all: readonly LabeledSlo[], header: readonly string[], conclusions: readonly string[]): Summary {
  const titles = [...new Set(all.map(({ slo }) => formatTitle(slo)))];
  const environments = [...new Set(all.flatMap(({ slo }) => slo.inProduction?.environment ?? []))];
  const lengths = [...new Set(all.flatMap(({ slo }) => slo.longerThan ?? []))];
  const hasTarget = all.some(({ slo }) => slo.target !== null);
  const formatOptional = (estimate?: Estimate | null) => (estimate ? formatProbability(estimate) : "");
  const figureColumns = said<readonly [string, (figures: SloFigures) => string]>(
    hasTarget && [["Miss", ({ intervals }) => formatOptional(intervals.missProbability)]],
    [["Promise", ({ promisable }) => formatPromisable(promisable)]],
    lengths.length > 0 && [["Long", ({ intervals }) => formatOptional(intervals.longOutageProbability)]],
  );
  const sides = environments.length > 0 ? [(slo: SloResult) => slo, selectDeciding] : [selectDeciding];
  const showsBudget = titles.length > 1 && hasTarget;
  const heads = sides.flatMap((_, side) => figureColumns.map(([name]) => (side === 0 ? name : `${name}*`)));
  const rows = all.map(({ slo, labels }) => [
    ...labels,
    ...(showsBudget ? [slo.errorBudget === null ? "" : formatDuration(slo.errorBudget)] : []),
    ...sides.flatMap((select) => figureColumns.map(([, cell]) => cell(select(slo)))),
  ]);
  const length = lengths.length === 1 ? formatDuration(lengths[0]!) : "the limit";
  return {
    title: titles.length === 1 ? titles[0]! : "SLOs",
    conclusions,
    rows: [[...header, ...(showsBudget ? ["Budget"] : []), ...heads], ...rows],
    notes: said(
      environments.length > 0 &&
        `* In production (${environments.join(", ")}). Go by these before you promise anything.`,
      hasTarget && "Miss: the chance that one service misses the SLO in a window.",
      `Promise: the highest target that it meets in ${IN_95}.`,
      lengths.length > 0 && `Long: the chance of an outage over ${length} in a window.`,
    ),
  };
}

const CSV_FIGURES = ["missProbability", "promisable", "longOutageProbability"] as const;

/** Lists the SLO columns of a sweep's CSV, named by their JSON paths. Returns none if there is no SLO. */
export function listSloColumns({ points }: Sweep): (readonly [name: string, cell: (result: Result | null) => Cell])[] {
  const slos = points.flatMap(({ result }) => result?.slo ?? []);
  if (slos.length === 0) return [];
  const listSide = (prefix: string, select: (slo?: SloResult) => SloFigures | undefined) =>
    CSV_FIGURES.filter((key) => slos.some((slo) => select(slo)?.intervals[key])).flatMap((key) =>
      (["mean", "low", "high"] as const).map(
        (end) =>
          [
            `${prefix}.${key}${end === "mean" ? "" : `.${end}`}`,
            (result: Result | null): Cell => select(result?.slo)?.intervals[key]?.[end] ?? null,
          ] as const,
      ),
    );
  return [
    ["slo.errorBudget", (result) => result?.slo?.errorBudget ?? null],
    ...listSide("slo", (slo) => slo),
    ...listSide("slo.inProduction", (slo) => slo?.inProduction),
  ];
}
