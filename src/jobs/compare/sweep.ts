import { catchInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { meetsTargets } from "../../results/assessmentSchema.js";
import { toNamedRunResults } from "../../results/namedRunResults.js";
import type { SweepAxis, SweepCoordinates, SweepResult } from "../../results/sweepResultSchema.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import type { ComparedScenario } from "../../study/compare/comparedScenario.js";
import type { SweepPointDesignOrProblems } from "../../study/compare/designOrProblems.js";
import type { SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { listSweepPoints, runParameterSweep } from "../../study/sweep/parameterSweep.js";
import type { JobOutcome } from "../jobOutcome.js";

/** The maximum number of sweep points. With more, the JSON would exceed the maximum string length. */
export const MAX_SWEEP_POINTS = 10_000;

/**
 * Resolves the scenario at each point of a sweep.
 * @param source the flag or argument that gave the axes, for messages.
 * @param load throws an `InputError` for an invalid point.
 * @throws InputError with the first point's problems if no point is valid.
 */
export function resolveSweepPoints(
  vary: readonly SweepAxis[],
  source: string,
  load: (point: SweepCoordinates) => ComparedScenario,
): SweepPointDesignOrProblems<ComparedScenario>[] {
  const queries = listSweepPoints(vary).map((point) => catchInputProblems(() => load(point)));
  const [first] = queries;
  if (!first || !("problems" in first) || !queries.every((query) => "problems" in query)) return queries;
  const isVaried = ({ file, path }: Problem) => file === SET_FLAG && vary.some(({ name }) => path.startsWith(name));
  throw new InputError(first.problems.map((problem) => (isVaried(problem) ? { ...problem, file: source } : problem)));
}

/** Compares every combination of some values. The targets are met if any combination meets them. */
export function sweepDesigns(
  axes: readonly SweepAxis[],
  points: readonly SweepPointDesignOrProblems<ComparedScenario>[],
  solver: SolverRunOptions,
): JobOutcome<"sweep", SweepResult> {
  const result = runParameterSweep(axes, points, solver);
  const areTargetsMet = toNamedRunResults(result).some(({ assessment }) => meetsTargets(assessment));
  return { kind: "sweep", result, areTargetsMet };
}
