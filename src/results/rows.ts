// Answers as one table of designs × places × figures: a run is one row, a comparison one a design, a sweep one a place. A stack has the
// figures and objectives of a row, and its services beside them. Texts, tables, charts and exit codes ask here.

import { minBy, unique } from "../kernel/collections.js";
import type { Verdict } from "../objectives/results.js";
import type { Comparison } from "./comparison.js";
import type { Estimate, Result } from "./result.js";
import type { Place, Sweep } from "./sweep.js";

/** The figures of a design at a place, which is empty where nothing is varied. */
export type Row = Result & { readonly name: string; readonly at: Place };

/** Places where no such cluster can be have no row. */
export function rowsOf(answer: Result | Pick<Comparison, "results"> | Sweep): Row[] {
  if ("points" in answer)
    return answer.points.flatMap(({ at, result }) => (result ? [{ ...result, at, name: placeText(at) }] : []));
  const results = "results" in answer ? answer.results : [answer];
  const name = NAMES.find((way) => ofAny(results, way).length === results.length) ?? NAMES.at(-1)!;
  return results.map((result) => ({ ...result, at: {}, name: name(result) }));
}

/** Designs are called in the first of these ways that tells them apart. */
const NAMES: readonly ((result: Result) => string)[] = [
  ({ architecture }) => architecture,
  ({ scenario }) => scenario,
  ({ architecture, nodes }) => `${architecture} of ${nodes}`,
  ({ architecture, scenario, nodes }) => `${scenario} (${architecture}, ${nodes})`,
];

/** A place in words: "nodes 4, repair 8h". */
export const placeText = (at: Place): string =>
  Object.entries(at)
    .map(([name, value]) => `${name} ${value}`)
    .join(", ");

/** What any of the rows says, each text once. */
export const ofAny = <Of>(rows: readonly Of[], says: (row: Of) => string | readonly string[]): string[] =>
  unique(rows.flatMap(says));

/** The row that is down least, by its bound where no outage was seen, and the others whose intervals reach it. */
export function leastDown<One extends Result>(rows: readonly One[]): { best: One; alike: One[] } {
  const size = (one: One) => downOf(one).mean ?? downOf(one).high;
  const best = minBy(rows, size);
  return { best, alike: rows.filter((one) => one !== best && downOf(one).low <= downOf(best).high) };
}

export const downOf = ({ perService }: Result): Estimate => perService.downtimePerYear;

/** Names of the objectives with a verdict. */
export const judged = ({ objectives }: Pick<Result, "objectives">, verdict: Verdict): string[] =>
  objectives.filter((one) => one.verdict === verdict).map(({ name }) => name);

/** All objectives in a word; "none" where nothing is asked. */
export const verdictOf = (answer: Pick<Result, "objectives">): Verdict | "none" =>
  (["missed", "undecided", "met"] as const).find((verdict) => judged(answer, verdict).length > 0) ?? "none";

/** Is all met that is asked, if anything is? */
export const willDo = (row: Pick<Result, "objectives">): boolean =>
  row.objectives.every(({ verdict }) => verdict === "met");

/** Each warning once, with the rows that it concerns. */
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
