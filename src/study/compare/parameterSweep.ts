import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import type { RunResult } from "../../results/runResult.js";
import type { SweepAxis, SweepCoordinates, SweepPoint, SweepResult } from "../../results/sweepResultSchema.js";
import { evaluateDesignWithSolver, type ScenarioWithDesign } from "../evaluateDesign.js";
import { runEvaluationsInParallel } from "../method/parallelEvaluations.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { addSloAssessment } from "../slo/addSloMetricsToResult.js";
import { chooseSolverUnlessTimedOut, warnOfUnmodeledSiteLoss } from "./compareDesigns.js";

/** Lists every combination of the varied values, with the last name changing fastest. */
export const listSweepPoints = (vary: readonly SweepAxis[]): SweepCoordinates[] =>
  vary.reduce<SweepCoordinates[]>(
    (points, { name, values }) => points.flatMap((point) => values.map((value) => ({ ...point, [name]: value }))),
    [{}],
  );

/** The query at one point of a sweep, or the problems that prevent it. */
export type SweepPointDesignOrProblems = ScenarioWithDesign | { readonly problems: readonly Problem[] };

const evaluateCellTask = registerTaskFunction(
  "cell",
  ({ scenario, design, options }: ScenarioWithDesign & { readonly options: SolverRunOptions }): RunResult => {
    const rounded = { ...options, inPowersOfTwo: true };
    const result = evaluateDesignWithSolver(
      chooseSolverUnlessTimedOut({ scenario, design }, options),
      scenario,
      design,
      rounded,
    );
    return addSloAssessment(result, { scenario, design }, options);
  },
);

/**
 * Evaluates each point of a parameter grid. No result depends on the other points, so a grid can be sharded or extended
 * later. All points use common random numbers, and neighbors mostly have the same number of replications, so they
 * differ only by what is varied.
 * @param queries in the order of `listSweepPoints(vary)`.
 */
export function runParameterSweep(
  vary: readonly SweepAxis[],
  queries: readonly SweepPointDesignOrProblems[],
  options: SolverRunOptions,
): SweepResult {
  const cells = queries.flatMap((query) => ("problems" in query ? [] : [query]));
  const evaluated: RunResult[] = [];
  const progress = () => options.progress?.(evaluated.length, cells.length, undefined, "combinations");
  const jobs = cells.map((cell) => (options: SolverRunOptions) => evaluateCellTask({ ...cell, options }));
  for (const result of runEvaluationsInParallel(jobs, { ...options, progress }, { isBulk: true })) {
    evaluated.push(result);
    progress();
  }
  const results = warnOfUnmodeledSiteLoss(cells, evaluated).reverse();
  const points = listSweepPoints(vary).map((at, i): SweepPoint => {
    const query = queries[i]!;
    if ("problems" in query) return { at, result: null, why: query.problems[0]!.message };
    return { at, result: results.pop()!, why: null };
  });
  return { vary, points };
}
