import { catchInputProblems, createInputError, InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { formatInteger } from "../../input/format/numbers.js";
import { range, sumBy } from "../../kernel/collections.js";
import { getGoldenRatioPoint } from "../../kernel/math/goldenRatio.js";
import { memoize } from "../../kernel/memoize.js";
import { meetsTargets } from "../../results/assessmentSchema.js";
import { toNamedRunResults } from "../../results/namedRunResults.js";
import type { SweepAxis, SweepCoordinates, SweepResult } from "../../results/sweepResultSchema.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import { type ComparedScenario, isCluster } from "../../study/compare/comparedScenario.js";
import type { SweepPointDesignOrProblems } from "../../study/compare/designOrProblems.js";
import type { SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { listSweepPoints, runParameterSweep } from "../../study/sweep/parameterSweep.js";
import type { JobOutcome } from "../jobOutcome.js";

/** The maximum number of sweep points. With more, the JSON would exceed the maximum string length. */
export const MAX_SWEEP_POINTS = 10_000;

/** A sweep holds the models of all its points. At about 1 kB for each node, more than this exceed Node's heap of 4 GB. */
const MAX_SWEEP_NODES = 5_000_000;
/** Their sum is estimated from this many points, spread over every axis, so that the refusal comes at once. */
const SAMPLE_SIZE = 16;

function rejectOversizedSweep(
  points: readonly SweepCoordinates[],
  source: string,
  load: (point: SweepCoordinates) => SweepPointDesignOrProblems<ComparedScenario>,
): void {
  const sample = range(SAMPLE_SIZE).map((i) => load(points[Math.floor(getGoldenRatioPoint(i) * points.length)]!));
  const sampled = sumBy(sample, (one) => ("problems" in one || !isCluster(one) ? 0 : one.scenario.spec.nodes));
  const nodes = (sampled * points.length) / SAMPLE_SIZE;
  if (nodes > MAX_SWEEP_NODES)
    throw createInputError(
      source,
      `these ${formatInteger(points.length)} combinations have about ${formatInteger(Number(nodes.toPrecision(2)))} nodes in all, and at most ${formatInteger(MAX_SWEEP_NODES)} fit in memory; list fewer values`,
    );
}

/**
 * Resolves the scenario at each point of a sweep.
 * @param source the flag or argument that gave the axes, for messages.
 * @param load throws an `InputError` for an invalid point.
 * @throws InputError with the first point's problems if no point is valid, or if the points do not fit in memory.
 */
export function resolveSweepPoints(
  vary: readonly SweepAxis[],
  source: string,
  load: (point: SweepCoordinates) => ComparedScenario,
): SweepPointDesignOrProblems<ComparedScenario>[] {
  const points = listSweepPoints(vary);
  const resolve = memoize((point: SweepCoordinates) => catchInputProblems(() => load(point)));
  if (points.length > SAMPLE_SIZE) rejectOversizedSweep(points, source, resolve);
  const queries = points.map((point) => resolve(point));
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
