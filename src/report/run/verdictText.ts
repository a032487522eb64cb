import { chance, rate } from "../../input/format/numbers.js";
import { counted } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import type { RtoOfClass, RtoResult, Verdict } from "../../objectives/results.js";
import { untilText } from "../../objectives/rto.js";
import type { Method, Result } from "../../results/result.js";
import { formatRisks } from "../forecast/text.js";
import { columns, type Paint, wrapped } from "../format/layout.js";
import { cut } from "../format/tenSeconds.js";

/** Describes the design that was modeled: its architecture, layout and node count. */
export const modelled = ({ architecture, understood, nodes }: Result): string =>
  `${architecture}: ${understood}, ${counted(nodes, "node")}`;

/** Formats the scenario's title and the modeled design, one line each, truncated only if `width` is given. */
export function understoodText(result: Result, paint: Paint, width = Number.POSITIVE_INFINITY): string[] {
  const { scenario, architecture } = result;
  const title = scenario === "" || scenario === architecture ? [] : [cut(scenario, width)];
  return [...title, paint.bold(cut(modelled(result), width))];
}

/** Formats a result's warnings, each with its code. */
export function warningsText({ warnings }: Pick<Result, "warnings">, paint: Paint, width: number): string[] {
  return warnings.flatMap(({ code, text }) => wrapped(`warning: ${text} [${code}]`, width, 2).map(paint.yellow));
}

/** Describes the disruption classes that have no RTO or RPO although others do. */
export function outOfScope({ rto, rpo }: Pick<Result, "rto" | "rpo">): string[] {
  const told = Object.entries({ RTO: rto, RPO: rpo }).flatMap(([name, result]) =>
    result?.outOfScope?.length ? [`${name} of ${result.outOfScope.join(", ")}`] : [],
  );
  return told.length === 0 ? [] : [`out of scope: ${told.join("; ")}`];
}

/** Formats each objective's target and result and, if there is no RTO, the recovery time one could promise. */
export function verdictText(result: Result, paint: Paint, width: number): string[] {
  const { objectives, rto } = result;
  return [
    paint.bold("Objectives"),
    ...(objectives.length === 0 ? ["  none given"] : objectiveLines(objectives, paint)),
    ...formatRisks(result, paint, width - 2).map((line) => `  ${line}`),
    ...outOfScope(result).flatMap((line) => wrapped(`  ${line}`, width, 4)),
    ...(rto ? columns(rtoRows(rto)) : promiseLines(result, width)),
  ];
}

/** Formats one line per objective, with its verdict, target and result. */
export function objectiveLines(objectives: Result["objectives"], paint: Paint): string[] {
  const lines = columns(objectives.map((o) => [o.verdict, o.name, `asked ${o.asked}`, `got ${o.got}`]));
  return lines.map((line, i) => line.replace(/\w+/, (word) => painted(paint, objectives[i]!.verdict)(word)));
}

/** Formats the objectives for a summary, each truncated to one line. */
export function briefVerdicts(objectives: Result["objectives"], paint: Paint, width: number): string[] {
  const rows = objectives.map((one) => [one.verdict.toUpperCase(), one.name, `asked ${one.asked}`, `got ${one.got}`]);
  return columns(rows).map((line, i) => painted(paint, objectives[i]!.verdict)(cut(line.trimStart(), width)));
}

/** Returns the coloring function for a verdict. */
export function painted(paint: Paint, verdict: Verdict): (text: string) => string {
  return { met: paint.green, missed: paint.red, undecided: paint.yellow }[verdict];
}

/**
 * Builds the rows on the RTO: how often outages exceed it, between which events they are timed, and the fraction that
 * meet it.
 */
export function rtoRows(rto: RtoResult): string[][] {
  const { objective, from, violationsPerYear, withinShare } = rto;
  const since = ` from the ${from}${untilText(rto)}`;
  const of =
    objective === null
      ? "outages longer than asked for their class,"
      : `outages longer than ${formatDuration(objective)}`;
  return [
    [`${of}${since}`, rate(violationsPerYear)],
    ...(withinShare ? [["outages within it, of any kind", chance(withinShare)]] : []),
    ...Object.entries(rto.byClass ?? {}).flatMap(([name, one]) => (one.inModel ? [classRow(name, one)] : [])),
  ];
}

function classRow(name: string, { objective, violationsPerYear, kept }: RtoOfClass): string[] {
  const within = kept.low > 0 || kept.high < 1 ? `, met in ${chance(kept)} of incidents` : "";
  return [`  ${name}: longer than ${formatDuration(objective)}`, `${rate(violationsPerYear)}${within}`];
}

/** Formats the labeled line with the recovery time one could promise. */
export function promiseLines(result: Result, width: number): string[] {
  return wrapped(`  recovery time one could promise: ${promiseOf(result)}`, width, 4);
}

/** Describes the recovery time one could promise, or why there is none. */
export function promiseOf({ promise, outageDuration, method, unavailability }: Result): string {
  const { rto95, rto99 } = promise;
  if (rto95 === null && unavailability.mean === 1) return "none, as the service is down for good";
  if (rto95 === null) return NO_PROMISE[method];
  const within = [`95 % of outages end within ${formatDuration(rto95)}`];
  if (rto99 !== null) within.push(`99 % within ${formatDuration(rto99)}`);
  if (outageDuration) within.push(`the longest seen lasted ${formatDuration(outageDuration.max)}`);
  return within.join(", ");
}

const NO_PROMISE: Readonly<Record<Method, string>> = {
  crude: "none from this run, in which no outage was seen",
  accelerated: "none from this run, in which too few outages were seen",
  exact: "the exact reading follows no single outages; simulate to see them",
};
