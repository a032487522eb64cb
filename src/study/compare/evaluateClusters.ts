import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import type { MonteCarloSample } from "../../metrics/monteCarloSample.js";
import type { ClusterOrStackResult } from "../../results/comparableResult.js";
import type { RunResult } from "../../results/runResult.js";
import { buildRunResult } from "../buildRunResult.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { evaluateDesignWithSolver, evaluateInSeries } from "../evaluateDesign.js";
import { buildMeasurementSpecWithWorkload, measureFromMonteCarlo, resolveSolverMethod } from "../measureDesign.js";
import { FALLBACK_SOLVER_ON_TIMEOUT, type SolverMethodChoice } from "../method/chooseSolverMethod.js";
import { runEvaluationsInParallel } from "../method/parallelEvaluations.js";
import { startEqualLengthMonteCarloRuns } from "../method/runMonteCarlo.js";
import {
  isOutOfTime,
  type ProgressCallback,
  type SolverRunOptions,
  withShareOfRemainingTime,
} from "../method/solverRunOptions.js";
import { addSimulatedFigures, solveCluster } from "../solveCluster.js";

/** A design's result, and its sample if that can be paired with others. */
export interface ComparedEvaluation {
  readonly result: ClusterOrStackResult;
  readonly sample: MonteCarloSample | null;
}

interface ComparedClusterEvaluation extends ComparedEvaluation {
  readonly result: RunResult;
}

/**
 * Solves the clusters of a comparison where it can, and simulates the others.
 * @param needsSimulatedFigures whether to simulate the solved ones too, for the figures that a solution lacks. They run apart
 * from the others, whose samples would otherwise grow with theirs.
 */
export function evaluateClusters(
  clusters: readonly ScenarioWithDesign[],
  options: SolverRunOptions,
  needsSimulatedFigures: boolean,
): ComparedEvaluation[] {
  const inSeries = clusters.map((cluster, i) =>
    evaluateInSeries(cluster, withShareOfRemainingTime(options, 1 / (clusters.length - i)), needsSimulatedFigures),
  );
  const solutions = clusters.map((cluster, i) => (inSeries[i] ? undefined : solveCluster(cluster, options)));
  const unsolved = clusters.filter((_, i) => !inSeries[i] && !solutions[i]);
  const completed = needsSimulatedFigures ? clusters.filter((_, i) => solutions[i]) : [];
  const simulated = evaluateTogether(unsolved, options);
  const beside = evaluateTogether(completed, options);
  return solutions.map((solved, i) => {
    if (inSeries[i]) return { result: inSeries[i], sample: null };
    if (!solved) return simulated.shift()!;
    return {
      result: needsSimulatedFigures ? addSimulatedFigures(solved, beside.shift()!.result) : solved,
      sample: null,
    };
  });
}

/** Evaluates clusters by the methods that `run` would take, with common random numbers where they are simulated. */
function evaluateTogether(
  contenders: readonly ScenarioWithDesign[],
  options: SolverRunOptions,
): ComparedClusterEvaluation[] {
  if (contenders.length === 0) return [];
  const partials: PartialEvaluation[] = [];
  const means: (number | null)[] = [];
  const progress: ProgressCallback = (_done, _of, soFar) =>
    options.progress?.(
      partials.length,
      contenders.length,
      () => [...means, ...[soFar?.() ?? []].flat().filter(isNumber)],
      "designs",
    );
  const jobs = contenders.map(
    (orders) => (options: SolverRunOptions) =>
      evaluateContenderTask({ scenario: orders.scenario, design: orders.design, options }),
  );
  for (const orders of runEvaluationsInParallel(
    jobs,
    { ...options, progress },
    { among: () => contenders.length - means.length },
  )) {
    partials.push(orders);
    if (orders.result) means.push(orders.result.unavailability.mean);
    progress(0, null);
  }
  const samples = simulatePaired(
    contenders,
    partials.map(({ choice }) => choice),
    options,
  );
  return contenders.map(({ scenario, design }, i) => {
    const { choice, result } = partials[i]!;
    const sample = samples[i] ?? null;
    const limited = withShareOfRemainingTime(options, 1 / (contenders.length - i));
    if (result) return { result, sample };
    const measurement = measureFromMonteCarlo(choice, sample!, scenario, design, limited);
    return { result: buildRunResult(scenario, design, measurement, limited), sample };
  });
}

const isPaired = ({ sampling, isClosedForm }: SolverMethodChoice): boolean => sampling === "crude" && !isClosedForm;

const isNumber = (known: unknown): known is number => typeof known === "number";

/** The method chosen for a design, and its result unless it awaits a paired simulation. */
interface PartialEvaluation {
  readonly choice: SolverMethodChoice;
  readonly result: RunResult | null;
}

const evaluateContenderTask = registerTaskFunction(
  "contender",
  ({ scenario, design, options }: ScenarioWithDesign & { readonly options: SolverRunOptions }): PartialEvaluation => {
    const choice = chooseSolverUnlessTimedOut({ scenario, design }, options);
    const { run: _run, started: _started, ...transferable } = choice;
    return {
      choice: transferable,
      result: isPaired(choice) ? null : evaluateDesignWithSolver(choice, scenario, design, options),
    };
  },
);

/** Chooses the method for one of many designs, or skips the choice if the time limit is reached. */
export const chooseSolverUnlessTimedOut = (
  { scenario, design }: ScenarioWithDesign,
  options: SolverRunOptions,
): SolverMethodChoice =>
  isOutOfTime(options) ? FALLBACK_SOLVER_ON_TIMEOUT : resolveSolverMethod(scenario, design, options);

/**
 * Simulates the plain Monte Carlo designs with equal replication counts over the same period; null for the other
 * designs.
 */
function simulatePaired(
  contenders: readonly ScenarioWithDesign[],
  choices: readonly SolverMethodChoice[],
  options: SolverRunOptions,
): (MonteCarloSample | null)[] {
  const observed = contenders.map(({ scenario, design }) => buildMeasurementSpecWithWorkload(scenario, design));
  const warmup = Math.max(...observed.map((observation) => observation.warmup));
  const cycle = Math.max(...observed.map((observation) => observation.cycle ?? 0));
  const simulated = contenders.flatMap(({ scenario, design }, i) =>
    isPaired(choices[i]!)
      ? [{ model: design.model, observation: { ...observed[i]!, warmup, cycle }, seed: scenario.seed }]
      : [],
  );
  const started = startEqualLengthMonteCarloRuns(simulated, options);
  const runs = choices.map((choice) => (isPaired(choice) ? started.shift()! : null));
  for (const run of runs) run?.prefetch(options.replications);
  while (runs.some((run) => run?.isComplete === false)) {
    for (const run of runs) run?.advance();
    options.progress?.(Math.max(...runs.map((run) => run?.done ?? 0)), null, () =>
      runs.flatMap((run) => (run ? [run.unavailability] : [])),
    );
  }
  return runs.map((run) => run?.sample() ?? null);
}
