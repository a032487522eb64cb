// Results as one table of designs × sweep points × metrics. A run is one row, a comparison has a row per design, and a
// sweep a row per point. A stack has the metrics and objectives of a row, plus its services. Texts, tables, charts and
// exit codes all use these rows.

import { minBy, unique } from "../kernel/collections.js";
import type { Verdict } from "../objectives/results.js";
import type { Comparison } from "./comparison.js";
import type { Estimate, Result } from "./result.js";
import type { Place, Sweep } from "./sweep.js";

/** The result of one design at one sweep point. `at` is empty if nothing is varied. */
export type Row = Result & { readonly name: string; readonly at: Place };

/** Converts a run, comparison or sweep to named rows. Sweep points with an invalid cluster are skipped. */
export function rowsOf(answer: Result | Pick<Comparison, "results"> | Sweep): Row[] {
  if ("points" in answer)
    return answer.points.flatMap(({ at, result }) => (result ? [{ ...result, at, name: placeText(at) }] : []));
  const results = "results" in answer ? answer.results : [answer];
  const name = NAMES.find((way) => ofAny(results, way).length === results.length) ?? NAMES.at(-1)!;
  return results.map((result) => ({ ...result, at: {}, name: name(result) }));
}

/** Designs are named by the first of these schemes that distinguishes them. */
const NAMES: readonly ((result: Result) => string)[] = [
  ({ architecture }) => architecture,
  ({ scenario }) => scenario,
  ({ architecture, nodes }) => `${architecture} of ${nodes}`,
  ({ architecture, scenario, nodes }) => `${scenario} (${architecture}, ${nodes})`,
];

/** Formats the values at a sweep point: "nodes 4, repair 8h". */
export const placeText = (at: Place): string =>
  Object.entries(at)
    .map(([name, value]) => `${name} ${value}`)
    .join(", ");

/** Collects the distinct texts that `select` returns for the rows. */
export const ofAny = <Of>(rows: readonly Of[], says: (row: Of) => string | readonly string[]): string[] =>
  unique(rows.flatMap(says));

/**
 * Finds the row with the least downtime (by its upper bound if no outage was observed), and the rows whose confidence
 * intervals overlap with it.
 */
export function leastDown<One extends Result>(rows: readonly One[]): { best: One; alike: One[] } {
  const size = (one: One) => downOf(one).mean ?? downOf(one).high;
  const best = minBy(rows, size);
  return { best, alike: rows.filter((one) => one !== best && downOf(one).low <= downOf(best).high) };
}

export const downOf = ({ perService }: Result): Estimate => perService.downtimePerYear;

/** Lists the names of the objectives that have the given verdict. */
export const judged = ({ objectives }: Pick<Result, "objectives">, verdict: Verdict): string[] =>
  objectives.filter((one) => one.verdict === verdict).map(({ name }) => name);

/** Returns the combined verdict of all objectives; "none" if there are none. */
export const verdictOf = (answer: Pick<Result, "objectives">): Verdict | "none" =>
  (["missed", "undecided", "met"] as const).find((verdict) => judged(answer, verdict).length > 0) ?? "none";

/** Whether every stated objective is met. */
export const willDo = (row: Pick<Result, "objectives">): boolean =>
  row.objectives.every(({ verdict }) => verdict === "met");

/** Lists each distinct warning with the rows that it applies to. */
export function warningsOf(rows: readonly Row[]): (Row["warnings"][number] & { readonly of: readonly Row[] })[] {
  const concerned = new Map<string, { code: string; text: string; of: Row[] }>();
  for (const row of rows) {
    for (const { code, text } of row.warnings) {
      const warning = concerned.get(`${code} ${text}`) ?? { code, text, of: [] };
      if (warning.of.at(-1) !== row) warning.of.push(row);
      concerned.set(`${code} ${text}`, warning);
    }
  }
  return [...concerned.values()];
}
