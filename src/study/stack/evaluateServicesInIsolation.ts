import { YEAR } from "../../input/units/timeConstants.js";
import { ComputationTooLargeError } from "../../kernel/computationTooLargeError.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import type { RunResult } from "../../results/runResult.js";
import type { ExternalService } from "../../scenario/resolvedScenarioTypes.js";
import { TooManyStatesError } from "../../solvers/markov/stateSpace/generateChain.js";
import { DEFAULT_RARE_EVENT_TUNING } from "../../solvers/rareEvent/rareEventSimulator.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { evaluateDesignWithSolver } from "../evaluateDesign.js";
import { resolveSolverMethod } from "../measureDesign.js";
import { buildMeasurementSpec } from "../method/buildMeasurementSpec.js";
import { FALLBACK_SOLVER_ON_TIMEOUT, type SolverMethodChoice } from "../method/chooseSolverMethod.js";
import { runEvaluationsInParallel } from "../method/parallelEvaluations.js";
import { ImportanceSamplingRun } from "../method/rareEventRun.js";
import { isOutOfTime, type SolverRunOptions, withShareOfRemainingTime } from "../method/solverRunOptions.js";
import { isExactlySolvable } from "../method/solverSelectionMetrics.js";
import type { ServiceMetricsInIsolation, StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { planSharedPass, sharedServiceResults, sharesServiceResults } from "./comparedServiceResults.js";
import { type EvaluationStep, planFirstPass, planRefinements, planSiteLossTrials } from "./effortAllocation.js";
import { buildStackDiagram } from "./faultTree/buildStackDiagram.js";
import { groupIdenticalClusters, withSeedFromDefinition } from "./identicalClusters.js";
import type { IsolatedServiceResult } from "./isolatedServiceResult.js";
import { hasManyClusters, MANY_CLUSTERS } from "./stackSize.js";

/** Each service in isolation (null if it cannot fail by itself), and their combination. */
export interface IsolatedAndCombinedResults {
  readonly alone: readonly (IsolatedServiceResult | null)[];
  readonly diagram: StackReliabilityDiagram;
}

/**
 * Evaluates each service in isolation: all roughly, then those that matter precisely enough for the user-facing result.
 * Identical clusters are evaluated once and share one result object. So do those of stacks that are compared.
 * @param baselines the clusters to evaluate. Domains that fail in the query but not here become shared causes.
 * @throws ComputationTooLargeError if the time limit is far too short to look at each cluster once.
 */
export function evaluateServicesInIsolation(
  query: ServiceStackWithDesigns,
  given: SolverRunOptions,
  baselines: ServiceStackWithDesigns["clusters"] = query.clusters,
): IsolatedAndCombinedResults {
  const { progress, ...rest } = given;
  const options = { ...rest, effort: hasManyClusters(query) ? SHORT_SERVICE_TUNING : SERVICE_TUNING };
  const { members } = query.stack;
  const baseline = { ...query, clusters: baselines };
  const groups = groupIdenticalClusters(baseline);
  const addSeed = (member: number): ScenarioWithDesign => withSeedFromDefinition(baseline, member);
  // The second pass continues the simulation of the first if it gets the same object. Many would take too much memory.
  const getSeeded = groups.length > MANY_CLUSTERS ? addSeed : memoize(addSeed);
  const isolated = members.map(({ own }): IsolatedServiceResult | null =>
    own?.kind === "external" ? { metrics: computeExternalMetrics(own), result: null } : null,
  );
  const lossTrials = planSiteLossTrials(groups.length, options);
  const latest = Math.min(0, options.left?.() ?? 0) - MAX_OVERTIME_MS;
  const evaluate = (
    steps: readonly EvaluationStep[],
    label: string,
    soFar?: () => number,
  ): IsolatedAndCombinedResults => {
    const jobs = steps.map(({ group, ...effort }) => (limited: SolverRunOptions) => {
      const [member] = group.members;
      const input = { name: members[member]!.name, cluster: getSeeded(member), options: limited };
      return evaluateServiceTask({ ...input, isKnown: isolated[member] !== null, ...effort });
    });
    let done = 0;
    for (const result of runEvaluationsInParallel(jobs, withShareOfRemainingTime(options, TIME_SHARE))) {
      const { group } = steps[done++]!;
      const shared = result && { metrics: result, result };
      if (shared) for (const member of group.members) isolated[member] = shared;
      progress?.(done, steps.length, soFar, label);
      if (!soFar && done < steps.length && (options.left?.() ?? 0) < latest)
        throw new ComputationTooLargeError(
          `the time limit was reached after ${done} of the ${steps.length} different clusters of this stack; raise --max-time`,
        );
    }
    return combineIndependentServices(query, [...isolated], baselines, lossTrials);
  };
  if (sharesServiceResults(query, options)) {
    const steps = planSharedPass(baseline, groups, options);
    for (const { group, key } of steps)
      for (const member of group.members) isolated[member] = sharedServiceResults.get(key) ?? null;
    const missing = steps.filter(({ key }) => !sharedServiceResults.has(key));
    const combined = evaluate(
      missing.map(({ key: _, ...step }) => step),
      "services evaluated",
    );
    for (const { group, key } of missing) sharedServiceResults.set(key, isolated[group.members[0]]!);
    return combined;
  }
  const rough = planFirstPass(query, groups, options);
  const first = evaluate(rough, "services evaluated");
  if (options.method === "crude" || options.method === "accelerated" || isOutOfTime(options)) return first;
  const unavailability = first.diagram.getMeans(first.diagram.whole.down).share;
  const metrics = first.alone.map((alone) => alone?.metrics ?? null);
  const refinements = planRefinements(baseline, rough, { metrics, unavailability }, options);
  return refinements.length === 0 ? first : evaluate(refinements, "services refined", () => unavailability);
}

interface ServiceTaskInput extends Pick<SolverRunOptions, "precision" | "maxEvents"> {
  readonly name: string;
  readonly cluster: ScenarioWithDesign;
  /** The run options of the whole stack. */
  readonly options: SolverRunOptions;
  readonly isKnown: boolean;
}

/** Evaluates one service. Returns null if it already has a rough result and the time limit is reached. */
const evaluateServiceTask = registerTaskFunction(
  "service",
  ({ name, cluster, options, isKnown, ...own }: ServiceTaskInput): RunResult | null =>
    isKnown && isOutOfTime(options)
      ? null
      : evaluateSteadyState(name, cluster, chooseServiceMethod(cluster, options), {
          ...options,
          ...own,
        }),
);

/** The share of the time limit for the rough pass, and of the remainder for the precise one. */
const TIME_SHARE = 0.5;
/** With fewer milliseconds left for a cluster, trying other methods would use them up. */
const MIN_CHOICE_MS = 10;
/** The milliseconds by which the time limit may be exceeded, so that every cluster gets a first result. */
const MAX_OVERTIME_MS = 3_000;

/**
 * Forces second faults less than the default: a service is mostly taken down by a failed failover, and seldom by a
 * second fault.
 */
const SERVICE_TUNING = { ...DEFAULT_RARE_EVENT_TUNING, force: 0.5 };
/** Makes the first pass smaller. Most of many services matter too little to need more. */
const SHORT_SERVICE_TUNING = { ...SERVICE_TUNING, excursions: 8 };

const rareEventRuns = new WeakMap<ScenarioWithDesign, ImportanceSamplingRun>();

/** Solves a small chain exactly; otherwise uses rare-event simulation, which falls back if it does not help. */
function chooseServiceMethod(cluster: ScenarioWithDesign, options: SolverRunOptions): SolverMethodChoice {
  const { scenario, design } = cluster;
  if (options.method !== "auto") return resolveSolverMethod(scenario, design, options);
  if ((options.left?.() ?? Number.POSITIVE_INFINITY) < MIN_CHOICE_MS) return FALLBACK_SOLVER_ON_TIMEOUT;
  if (isExactlySolvable(design.model, scenario.seed, options))
    return { method: "exact", sampling: null, why: "the Markov chain is small" };
  if (isOutOfTime(options)) return FALLBACK_SOLVER_ON_TIMEOUT;
  const run = getOrCompute(
    rareEventRuns,
    cluster,
    () => new ImportanceSamplingRun(design.model, buildMeasurementSpec(scenario), scenario.seed, options.effort),
  );
  return { method: "accelerated", sampling: "accelerated", why: "the default for a service in a stack", run };
}

/** Combines isolated services as if they were independent, apart from the failures left out of `baselines`. */
export const combineIndependentServices = (
  query: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
  baselines?: ServiceStackWithDesigns["clusters"],
  lossTrials?: number,
): IsolatedAndCombinedResults => ({
  alone: isolated,
  diagram: buildStackDiagram(
    query,
    isolated.map((isolated) => isolated?.metrics ?? null),
    baselines,
    lossTrials,
  ),
});

function computeExternalMetrics({ unavailability, outage }: ExternalService): ServiceMetricsInIsolation {
  return {
    unavailability: exactEstimate(unavailability),
    outagesPerYear: exactEstimate((unavailability * YEAR) / outage.mean),
    degraded: exactEstimate(0),
  };
}

/** Evaluates a cluster's steady state. The mission and individual outages are evaluated for the whole stack. */
function evaluateSteadyState(
  name: string,
  { scenario, design }: ScenarioWithDesign,
  choice: SolverMethodChoice,
  options: SolverRunOptions,
): RunResult {
  const reduced = { ...options, mttfEvents: 1, exact: { ...options.exact, insight: false } };
  try {
    if (choice.method !== "exact") return evaluateDesignWithSolver(choice, scenario, design, reduced);
    return evaluateDesignWithSolver({ ...choice, sampling: null }, { ...scenario, horizon: 0 }, design, reduced);
  } catch (error) {
    if (error instanceof TooManyStatesError) error.message = `${name}: ${error.message}`;
    throw error;
  }
}
