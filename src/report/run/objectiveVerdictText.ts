import { formatProbabilityEstimate, formatYearlyRateEstimate } from "../../input/format/estimates.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import type { ObjectiveVerdict, RtoResult, RtoResultPerDisruption } from "../../objectives/objectiveResultSchemas.js";
import { describeWhereRtoClockStops } from "../../objectives/rto.js";
import type { RunResult, SolverMethod } from "../../results/runResult.js";
import { formatAtRiskTargets } from "../forecast/terminalText.js";
import { truncateLine } from "../format/summaryLayout.js";
import { alignColumns, type TerminalColors, wrapText } from "../format/textLayout.js";

/** Describes the design that was modeled: its architecture, layout and node count. */
export const describeModeledDesign = ({ architecture, understood, nodes }: RunResult): string =>
  `${architecture}: ${understood}, ${formatCountWithNoun(nodes, "node")}`;

/** Formats the scenario's title and the modeled design, one line each, truncated only if `width` is given. */
export function formatTitleAndDesignHeader(
  result: RunResult,
  paint: TerminalColors,
  width = Number.POSITIVE_INFINITY,
): string[] {
  const { scenario, architecture } = result;
  const title = scenario === "" || scenario === architecture ? [] : [truncateLine(scenario, width)];
  return [...title, paint.bold(truncateLine(describeModeledDesign(result), width))];
}

/** Formats a result's warnings, each with its code. */
export function formatWarningLines(
  { warnings }: Pick<RunResult, "warnings">,
  paint: TerminalColors,
  width: number,
): string[] {
  return warnings.flatMap(({ code, text }) => wrapText(`warning: ${text} [${code}]`, width, 2).map(paint.yellow));
}

/** Describes the disruption classes that have no RTO or RPO although others do. */
export function describeDisruptionsWithoutRtoRpo({ rto, rpo }: Pick<RunResult, "rto" | "rpo">): string[] {
  const classes = Object.entries({ RTO: rto, RPO: rpo }).flatMap(([name, result]) =>
    result?.outOfScope?.length ? [`${name} of ${result.outOfScope.join(", ")}`] : [],
  );
  return classes.length === 0 ? [] : [`out of scope: ${classes.join("; ")}`];
}

/** Formats each objective's target and result and, if there is no RTO, the recovery time one could promise. */
export function formatObjectivesSection(result: RunResult, paint: TerminalColors, width: number): string[] {
  const { objectives, rto } = result;
  return [
    paint.bold("Objectives"),
    ...(objectives.length === 0 ? ["  none given"] : formatObjectiveLines(objectives, paint)),
    ...formatAtRiskTargets(result, paint, width - 2).map((line) => `  ${line}`),
    ...describeDisruptionsWithoutRtoRpo(result).flatMap((line) => wrapText(`  ${line}`, width, 4)),
    ...(rto ? alignColumns(buildRtoComplianceRows(rto)) : formatAchievableRto(result, width)),
  ];
}

/** Formats one line per objective, with its verdict, target and result. */
export function formatObjectiveLines(objectives: RunResult["objectives"], paint: TerminalColors): string[] {
  const lines = alignColumns(objectives.map((o) => [o.verdict, o.name, `asked ${o.asked}`, `got ${o.got}`]));
  return lines.map((line, i) => line.replace(/\w+/, (word) => getVerdictColor(paint, objectives[i]!.verdict)(word)));
}

/** Formats the objectives for a summary, each truncated to one line. */
export function formatObjectiveVerdictSummary(
  objectives: RunResult["objectives"],
  paint: TerminalColors,
  width: number,
): string[] {
  const rows = objectives.map((o) => [o.verdict.toUpperCase(), o.name, `asked ${o.asked}`, `got ${o.got}`]);
  return alignColumns(rows).map((line, i) =>
    getVerdictColor(paint, objectives[i]!.verdict)(truncateLine(line.trimStart(), width)),
  );
}

/** Returns the coloring function for a verdict. */
export function getVerdictColor(paint: TerminalColors, verdict: ObjectiveVerdict): (text: string) => string {
  return { met: paint.green, missed: paint.red, undecided: paint.yellow }[verdict];
}

/**
 * Builds the rows on the RTO: how often outages exceed it, between which events they are timed, and the fraction that
 * meet it.
 */
export function buildRtoComplianceRows(rto: RtoResult): string[][] {
  const { objective, from, violationsPerYear, withinShare } = rto;
  const since = ` from the ${from}${describeWhereRtoClockStops(rto)}`;
  const label =
    objective === null
      ? "outages longer than asked for their class,"
      : `outages longer than ${formatDuration(objective)}`;
  return [
    [`${label}${since}`, formatYearlyRateEstimate(violationsPerYear)],
    ...(withinShare ? [["outages within it, of any kind", formatProbabilityEstimate(withinShare)]] : []),
    ...Object.entries(rto.byClass ?? {}).flatMap(([name, entry]) => (entry.inModel ? [classRow(name, entry)] : [])),
  ];
}

function classRow(name: string, { objective, violationsPerYear, kept }: RtoResultPerDisruption): string[] {
  const within = kept.low > 0 || kept.high < 1 ? `, met in ${formatProbabilityEstimate(kept)} of incidents` : "";
  return [
    `  ${name}: longer than ${formatDuration(objective)}`,
    `${formatYearlyRateEstimate(violationsPerYear)}${within}`,
  ];
}

/** Formats the labeled line with the recovery time one could promise. */
export function formatAchievableRto(result: RunResult, width: number): string[] {
  return wrapText(`  recovery time one could promise: ${describeAchievableRto(result)}`, width, 4);
}

/** Describes the recovery time one could promise, or why there is none. */
export function describeAchievableRto({ promise, outageDuration, method, unavailability }: RunResult): string {
  const { rto95, rto99 } = promise;
  if (rto95 === null && unavailability.mean === 1) return "none, as the service is down for good";
  if (rto95 === null) return NO_PROMISE[method];
  const within = [`95 % of outages end within ${formatDuration(rto95)}`];
  if (rto99 !== null) within.push(`99 % within ${formatDuration(rto99)}`);
  if (outageDuration) within.push(`the longest seen lasted ${formatDuration(outageDuration.max)}`);
  return within.join(", ");
}

const NO_PROMISE: Readonly<Record<SolverMethod, string>> = {
  crude: "none from this run, in which no outage was seen",
  accelerated: "none from this run, in which too few outages were seen",
  exact: "the exact reading follows no single outages; simulate to see them",
};
