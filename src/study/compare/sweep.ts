import type { Problem } from "../../input/diagnostics/problem.js";
import { task } from "../../kernel/tasks/task.js";
import type { Result } from "../../results/result.js";
import type { Place, Sweep, SweepPoint, Varied } from "../../results/sweep.js";
import { answerBy, type Question } from "../answer.js";
import type { Ask } from "../method/ask.js";
import { answersTo } from "../method/several.js";
import { addSlo } from "../slo/assessSlo.js";
import { chosenInTime, withSpared } from "./compare.js";

/** Lists every combination of the varied values, with the last name changing fastest. */
export const placesOf = (vary: readonly Varied[]): Place[] =>
  vary.reduce<Place[]>(
    (places, { name, values }) => places.flatMap((place) => values.map((value) => ({ ...place, [name]: value }))),
    [{}],
  );

/** The query at one point of a sweep, or the problems that prevent it. */
export type Asked = Question | { readonly problems: readonly Problem[] };

const cellOf = task("cell", ({ scenario, design, ask }: Question & { readonly ask: Ask }): Result => {
  const alike = { ...ask, inPowersOfTwo: true };
  const result = answerBy(chosenInTime({ scenario, design }, ask), scenario, design, alike);
  return addSlo(result, { scenario, design }, ask);
});

/**
 * Evaluates each point of a parameter grid. No result depends on the other points, so a grid can be sharded or extended
 * later. All points use common random numbers, and neighbors mostly have the same number of replications, so they
 * differ only by what is varied.
 * @param queries in the order of `listSweepPoints(vary)`.
 */
export function sweep(vary: readonly Varied[], questions: readonly Asked[], ask: Ask): Sweep {
  const cells = questions.flatMap((question) => ("problems" in question ? [] : [question]));
  const found: Result[] = [];
  const progress = () => ask.progress?.(found.length, cells.length, undefined, "combinations");
  const askings = cells.map((cell) => (ask: Ask) => cellOf({ ...cell, ask }));
  for (const result of answersTo(askings, { ...ask, progress }, { isBulk: true })) {
    found.push(result);
    progress();
  }
  const results = withSpared(cells, found).reverse();
  const points = placesOf(vary).map((at, i): SweepPoint => {
    const question = questions[i]!;
    if ("problems" in question) return { at, result: null, why: question.problems[0]!.message };
    return { at, result: results.pop()!, why: null };
  });
  return { vary, points };
}
