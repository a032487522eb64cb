import { YEAR } from "../../input/units/timeConstants.js";
import { pairedDifferenceInterval } from "../../kernel/statistics/means/meanInterval.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import type { MonteCarloSample } from "../../metrics/monteCarloSample.js";
import { NO_EFFECT_WARNING_CODE } from "../../platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import { countDefaultsOfAll } from "../../results/assumptionSchemas.js";
import {
  type ClusterOrStackResult,
  type ComparableResult,
  toComparableResult,
} from "../../results/comparableResult.js";
import type {
  ComparisonResult,
  PairwiseDowntimeDifference,
  StackComparisonResult,
} from "../../results/comparisonResultSchema.js";
import { listServiceImpactDifferences, subtractResults } from "../../results/resultDifferences.js";
import type { RunResult } from "../../results/runResult.js";
import { ReplicationResultColumn } from "../../solvers/simulation/observers/measurementSpec.js";
import { buildRunResult, evaluateDesignWithSolver, type ScenarioWithDesign } from "../evaluateDesign.js";
import { listModeledEnvironmentOutages } from "../forecast/environmentOutages.js";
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
import { addSloAssessment } from "../slo/addSloMetricsToResult.js";
import {
  countCopiesForEqualWorkload,
  countNeededNodes,
  type EqualWorkloadSizing,
  evaluateIdenticalClusters,
  sumCostSharedByCopies,
} from "./clusterCountForWorkload.js";
import {
  type ComparedScenario,
  evaluateComparedStack,
  isCluster,
  warnOfUnmodeledSiteLoss,
  withCommonFailures,
} from "./comparedScenario.js";
import { findDesignLimits, measureDesignRecovery } from "./designRecovery.js";

/**
 * Compares each design with the first: clusters per service, and stacks end to end. Clusters simulated by plain Monte
 * Carlo use common random numbers: all run as many replications as the most demanding one needs, and differences are
 * paired by replication. Two exact results differ exactly, and two stacks share the estimates of their common services.
 * Other pairs are treated as independent.
 * @param work the workload that all are sized for. By default, enough copies of each to carry the services of the
 * largest, or one of each if any is a stack.
 */
export function compareDesigns(
  contenders: readonly ScenarioWithDesign[],
  options: SolverRunOptions,
  work?: EqualWorkloadSizing,
): ComparisonResult;
export function compareDesigns(
  contenders: readonly ComparedScenario[],
  options: SolverRunOptions,
  work?: EqualWorkloadSizing,
): StackComparisonResult;
export function compareDesigns(
  given: readonly ComparedScenario[],
  options: SolverRunOptions,
  { unit, bought, costOrder }: EqualWorkloadSizing = countCopiesForEqualWorkload(given),
): StackComparisonResult {
  const contenders = withCommonFailures(given);
  const evaluations = evaluateContenders(contenders, options);
  const rows = evaluations.map(({ result }) => toComparableResult(result));
  const differences = rows.slice(1).map((row, i) => {
    const [first, sample, firstSample] = [rows[0]!, evaluations[i + 1]!.sample, evaluations[0]!.sample];
    const isExact = row.method === "exact" && first.method === "exact";
    const impacts = listServiceImpactDifferences(row, first);
    return {
      architecture: row.architecture,
      against: first.architecture,
      ...(sample && firstSample && !isExact
        ? pairedDifferences(sample, firstSample, row, first, options.level)
        : unpairedDifferences(row, first)),
      ...(impacts && { services: impacts }),
    };
  });
  const results = keepCommonUnusedInputs(evaluations.map(({ result }) => result));
  return {
    results: warnOfUnmodeledSiteLoss(contenders, results).map((result, i) => {
      const query = contenders[i]!;
      if ("services" in result || !isCluster(query)) return result;
      return addSloAssessment(result, query, withShareOfRemainingTime(options, 1 / (contenders.length - i)));
    }),
    defaultCounts: countDefaultsOfAll(results),
    differences,
    unit,
    purchases: bought.map((count) => {
      const [query, result] = [contenders[count.design]!, results[count.design]!];
      const outages = listModeledEnvironmentOutages(query.scenario);
      const limits = findDesignLimits(query.scenario);
      if (!isCluster(query) || "services" in result)
        return { ...evaluateIdenticalClusters(count, rows, outages), limits };
      const recovery = !count.alternative && measureDesignRecovery(query, result);
      return {
        ...evaluateIdenticalClusters(count, rows, outages, sumCostSharedByCopies(query)),
        neededNodes: count.copies * countNeededNodes(query.design.model),
        ...(recovery && { recovery }),
        limits,
      };
    }),
    ...(costOrder && { costOrder }),
  };
}

/** Drops the warning about an input without effect if any design uses it, or if the comparison itself does. */
function keepCommonUnusedInputs(results: readonly ClusterOrStackResult[]): ClusterOrStackResult[] {
  const isUsed = (field: string): boolean =>
    // It is the percentile at which the failover times of clusters are shown.
    (field === "objectives.compliance" && results.some((result) => !("services" in result))) ||
    results.some(({ warnings }) => !warnings.some((other) => other.field === field));
  return results.map((result) => ({
    ...result,
    warnings: result.warnings.filter(({ code, field }) => !(code === NO_EFFECT_WARNING_CODE && field && isUsed(field))),
  }));
}

/** A design's result, and its sample if that can be paired with others. */
interface Evaluation {
  readonly result: ClusterOrStackResult;
  readonly sample: MonteCarloSample | null;
}

/** Evaluates the stacks one after another, so that each finds the services of those before it, then the clusters. */
function evaluateContenders(contenders: readonly ComparedScenario[], options: SolverRunOptions): Evaluation[] {
  let remaining = contenders.length;
  const stacks = contenders.map((query): Evaluation | undefined =>
    isCluster(query)
      ? undefined
      : { result: evaluateComparedStack(query, withShareOfRemainingTime(options, 1 / remaining--)), sample: null },
  );
  const clusters = remaining > 0 ? evaluateClusters(contenders.filter(isCluster), options) : [];
  return stacks.map((stack) => stack ?? clusters.shift()!);
}

function evaluateClusters(contenders: readonly ScenarioWithDesign[], options: SolverRunOptions): Evaluation[] {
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
    const [{ choice, result }, sample] = [partials[i]!, samples[i] ?? null];
    const limited = withShareOfRemainingTime(options, 1 / (contenders.length - i));
    if (result) return { result, sample };
    const measurement = measureFromMonteCarlo(choice, sample!, scenario, design, limited);
    return { result: buildRunResult(scenario, design, measurement, limited), sample };
  });
}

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
      result: choice.sampling === "crude" ? null : evaluateDesignWithSolver(choice, scenario, design, options),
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
    choices[i]!.sampling === "crude"
      ? [{ model: design.model, observation: { ...observed[i]!, warmup, cycle }, seed: scenario.seed }]
      : [],
  );
  const started = startEqualLengthMonteCarloRuns(simulated, options);
  const runs = choices.map(({ sampling }) => (sampling === "crude" ? started.shift()! : null));
  for (const run of runs) run?.prefetch(options.replications);
  while (runs.some((run) => run?.isComplete === false)) {
    for (const run of runs) run?.advance();
    options.progress?.(Math.max(...runs.map((run) => run?.done ?? 0)), null, () =>
      runs.flatMap((run) => (run ? [run.unavailability] : [])),
    );
  }
  return runs.map((run) => run?.sample() ?? null);
}

type Differences = Pick<PairwiseDowntimeDifference, "downtimePerYear" | "outagesPerYear">;

/** Computes paired differences of two samples that use common random numbers. */
function pairedDifferences(
  one: MonteCarloSample,
  other: MonteCarloSample,
  a: ComparableResult,
  b: ComparableResult,
  level: number,
): Differences {
  return {
    downtimePerYear: pairedDifferenceInterval(downtimePerYear(one), downtimePerYear(other), level),
    outagesPerYear: pairedDifferenceInterval(
      outagesPerYear(one, a.perService.services),
      outagesPerYear(other, b.perService.services),
      level,
    ),
  };
}

/** Computes the differences of results that were evaluated separately. */
function unpairedDifferences(a: ComparableResult, b: ComparableResult): Differences {
  return {
    downtimePerYear: subtractResults(a, b, "downtimePerYear"),
    outagesPerYear: subtractResults(a, b, "outagesPerYear"),
  };
}

function downtimePerYear(sample: MonteCarloSample): Float64Array {
  const perYear = YEAR / sample.observation.horizon;
  return sample
    .column(ReplicationResultColumn.REWARDS + SERVICE_DOWN_SHARE_REWARD_INDEX)
    .map((seconds) => seconds * perYear);
}

function outagesPerYear(sample: MonteCarloSample, services: number): Float64Array {
  const perYear = YEAR / sample.observation.horizon / services;
  return sample.column(ReplicationResultColumn.SERVICE_OUTAGES).map((count) => count * perYear);
}
