import type { ClusterDesign } from "../architectures/architecture.js";
import { buildClusterDesign } from "../architectures/registry.js";
import { getOrCompute } from "../kernel/memoize.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import type { ModelMetrics } from "../metrics/solverMetricsResult.js";
import { resolveServiceHours } from "../objectives/availability.js";
import type { FailureTableRow } from "../objectives/failures/failureTable.js";
import { isLatencyUnknown } from "../objectives/latencyP99.js";
import { listObjectiveRows } from "../objectives/registry.js";
import { withoutSiteLoss } from "../objectives/siteLoss/siteLossTargets.js";
import type { RunResult } from "../results/runResult.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { doubtDeniedTargets } from "./assessment/doubtTargets.js";
import type { ScenarioWithDesign } from "./design/scenarioWithDesign.js";
import { evaluateStorageGroups } from "./design/storageGroups.js";
import { rtoAndRpoExcludeEnvironment, withoutHostingEnvironment } from "./environment/removeEnvironmentOutages.js";
import { judgeRecoveries } from "./judgeRecoveries.js";
import { type Measurement, measureDesign, resolveSolverMethod } from "./measureDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "./method/solverRunOptions.js";
import { addStandby } from "./siteLoss/addStandby.js";
import type { EvaluatedSiteLoss } from "./siteLoss/evaluateSiteLoss.js";
import { evaluateSiteLoss } from "./siteLoss/evaluateSiteLoss.js";
import { listOverloadRows } from "./workload/loadHeadroom.js";
import { repairsOnlyInWorkingHours, scaleDowntimeToServiceHours } from "./workload/serviceHoursDowntime.js";

/** The verdicts on a measured design, and the further figures that they needed. */
export interface DesignJudgment extends Pick<RunResult, "rto" | "rpo" | "objectives" | "figures" | "storageGroups"> {
  readonly siteLoss: EvaluatedSiteLoss;
  /** Times and judges each cause of failure, apart from a lost site. */
  tabulate(): FailureTableRow[];
}

/** The verdicts on a cluster without its environment, and its unavailability per service. */
export interface ClusterAlone extends DesignJudgment {
  readonly unavailability: Estimate;
}

/** Leaves out the targets for a lost site, which is no event of the long-run model. */
export const withLongRunTargets = (scenario: Scenario): Scenario => ({
  ...scenario,
  objectives: withoutSiteLoss(scenario.objectives),
});

/**
 * Judges every target of a measured design, in the scope that decides.
 * @param alone gives the verdicts on the RTO and the RPO, if these targets do not cover the environment.
 */
export function judgeDesign(
  subject: ScenarioWithDesign,
  metrics: ModelMetrics,
  options: SolverRunOptions,
  alone?: ClusterAlone,
): DesignJudgment {
  const { design } = subject;
  const scenario = withLongRunTargets(subject.scenario);
  const siteLoss = evaluateSiteLoss(subject);
  const hours = resolveServiceHours(scenario.objectives);
  const inHours =
    hours && !repairsOnlyInWorkingHours(scenario)
      ? scaleDowntimeToServiceHours(hours, metrics.perService.unavailability)
      : {};
  const groups = evaluateStorageGroups(scenario, (one) =>
    measureQuietly(one, buildClusterDesign(one.architecture, one.spec), { ...options, mttfEvents: 1 }),
  );
  const figures = { ...metrics.figures, ...groups?.figures, ...metrics.work, ...inHours };
  const { rto, rpo, tabulate } = alone ?? judgeRecoveries({ scenario, design }, metrics, options);
  const objectives = [
    ...listObjectiveRows({ ...metrics, figures, rto, rpo, isLatencyUnknown: isLatencyUnknown(scenario) }, scenario),
    ...siteLoss.rows,
    ...listOverloadRows(scenario, design),
  ];
  return { rto, rpo, objectives, figures, siteLoss, tabulate, ...(groups && { storageGroups: groups.summary }) };
}

/** Limits the effort of a further evaluation to that of a default run, however many runs the main one has. */
const withDefaultEffort = (options: SolverRunOptions): SolverRunOptions => ({
  ...options,
  replications: "auto",
  maxEvents: Math.min(options.maxEvents, DEFAULT_RUN_OPTIONS.maxEvents),
  mttfEvents: 1,
});

/** Returns a design without its environment, and without the loss of its site, which are both counted apart. */
export function isolateCluster(given: Scenario): ScenarioWithDesign {
  const { scope, otherSpec } = given.environment;
  const scenario = { ...withoutHostingEnvironment(withLongRunTargets(given)), countsSiteLoss: undefined };
  const cluster = { scenario, design: buildClusterDesign(scenario.architecture, scenario.spec) };
  // The specification without the environment's sites and partitions is as it was parsed.
  return scope !== "cluster" && otherSpec ? addStandby(cluster) : cluster;
}

/** For the metrics of a design, those of the same cluster without its environment. Metrics may be judged more than once. */
const measurementsAlone = new WeakMap<ModelMetrics, ModelMetrics>();

/**
 * Judges the same cluster without its environment, and measures it unless that has been done.
 * @param whole the measurement with the environment.
 */
export function evaluateClusterAlone(scenario: Scenario, whole: Measurement, given: SolverRunOptions): ClusterAlone {
  // Without a workload to simulate, the cluster alone needs nothing that episodes lack.
  const isSolved = whole.metrics.solver === "episodes" && Object.keys(whole.metrics.work ?? {}).length === 0;
  const effort = rtoAndRpoExcludeEnvironment(scenario) ? given : withDefaultEffort(given);
  const options: SolverRunOptions = isSolved ? { ...effort, method: "episodes" } : effort;
  const cluster = whole.alone ?? isolateCluster(scenario);
  const metrics =
    whole.alone?.metrics ??
    getOrCompute(measurementsAlone, whole.metrics, () => measureQuietly(cluster.scenario, cluster.design, options));
  const judgment = judgeDesign(cluster, metrics, options);
  return { ...doubtDeniedTargets([cluster], judgment), unavailability: metrics.perService.unavailability };
}

/** Measures a further design, without reporting progress. */
function measureQuietly(scenario: Scenario, design: ClusterDesign, given: SolverRunOptions): ModelMetrics {
  const options = { ...given, progress: undefined };
  return measureDesign(resolveSolverMethod(scenario, design, options), scenario, design, options).metrics;
}
