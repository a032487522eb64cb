import type { ClusterDesign } from "../../architectures/architecture.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { BoundedCache, getOrCompute, lazily, memoize } from "../../kernel/memoize.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { complementEstimate, meanOrUpperBound } from "../../kernel/statistics/estimateArithmetic.js";
import { currentTaskPool } from "../../kernel/tasks/taskPool.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { estimateWorkloadMetrics } from "../../metrics/workloadMetrics.js";
import type { RecoveryEstimator, RecoveryQuery } from "../../objectives/failures/clusterFailures.js";
import { withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import type { RtoRpoComplianceTarget } from "../../objectives/verdict.js";
import type { EpisodeSolution, solveEpisodes } from "../../solvers/episodes/solveEpisodes.js";
import {
  ClusterEvaluation,
  isSolvedAsJob,
  readCompliance,
  readRecoveries,
} from "../../study/clusterEvaluation/clusterEvaluation.js";
import type { P95AnnualDowntimeAndCost } from "../../study/clusterEvaluation/simulatedYears.js";
import { PLAN_CONFIDENCE, SimulatedYears } from "../../study/clusterEvaluation/simulatedYears.js";
import type { ObservedYears } from "../../study/clusterEvaluation/simulateYears.js";
import { episodesTask, RECOVERY_TASKS } from "../../study/clusterEvaluation/solverTasks.js";
import { listResultWarnings } from "../../study/warnings/resultWarnings.js";
import { getCandidateBeforePractices } from "../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { zeroUnseenSplitBrainIfFenced } from "../designs/safeguards/splitBrainRisk.js";
import { addDataThreatOutages, withoutDataThreats } from "./addDataThreatOutages.js";
import {
  addExternalOutagesToMetrics,
  buildModelWithExternalOutages,
  createExternalOutageSampler,
} from "./addExternalOutages.js";
import type { CandidateMetrics } from "./candidateMetrics.js";
import { weighOutages } from "./weighOutages.js";

export type { CandidateMetrics };

type RecoveryResolution = keyof typeof RECOVERY_TASKS;

/** Gives the figures of candidates. They depend on no target, and not on the order of calls. */
export interface CandidateEvaluator {
  /**
   * Returns a candidate's metrics.
   * @param next lists the candidates that may be measured after it, so that workers can solve them meanwhile.
   */
  measure(candidate: PlanCandidate, next?: () => Iterable<PlanCandidate>): CandidateMetrics;
  /**
   * Estimates how often one service meets a recovery time, as a fraction of disruptions or of years, depending on
   * `compliance`. Without a cause, it is that of the worst one.
   */
  rtoCompliance(candidate: PlanCandidate, ...query: Parameters<RecoveryEstimator>): Estimate;
  /** Sketches the same at a coarse resolution, which is quicker; null if only a simulation can tell. */
  sketchRtoCompliance(
    candidate: PlanCandidate,
    time: RecoveryQuery,
    compliance: RtoRpoComplianceTarget,
  ): Estimate | null;
  /** Simulates the workload metrics, such as the fraction of years in which a deadline is met. */
  workloadMetrics(candidate: PlanCandidate): Readonly<Record<string, Estimate>>;
  /** Simulates the 95th-percentile year of all copies. Null for a job, which also loses work. */
  badYear(candidate: PlanCandidate): P95AnnualDowntimeAndCost | null;
  /** Returns the evaluation of a candidate's cluster, without its data threats and its environment. */
  evaluate(candidate: PlanCandidate): ClusterEvaluation;
}

/** A list of this length is a sample, such as the failover times of a platform, which many models share. */
const LEAST_SAMPLE = 100;

/** Creates a function whose result is equal for designs with the same model, such as those that differ only in a price or a backup interval. */
function createModelDescriber(): (design: ClusterDesign) => unknown {
  let lastId = 0;
  const identifyText = memoize((_: string): number => ++lastId);
  const identifySample = memoize((values: readonly unknown[]) => identifyText(JSON.stringify(values)), new WeakMap());
  const abbreviate = (_: string, value: unknown): unknown =>
    Array.isArray(value) && value.length >= LEAST_SAMPLE ? { sample: identifySample(value) } : value;
  return memoize(
    ({ model }: ClusterDesign): unknown =>
      isClusterModel(model) ? JSON.stringify(model.cluster.config, abbreviate) : model,
    new WeakMap(),
  );
}

const toPlainCluster = (candidate: PlanCandidate): PlanCandidate =>
  withoutDataThreats(getCandidateBeforePractices(candidate));

/** The incidents of data threats have a closed form, so only a share of years needs them in the model. */
const toClusterFor = (
  candidate: PlanCandidate,
  { of = "corruption" }: RecoveryQuery,
  compliance: RtoRpoComplianceTarget,
): PlanCandidate => (of === "corruption" && typeof compliance !== "number" ? candidate : toPlainCluster(candidate));

/** Creates an evaluator that solves each distinct model once. */
export function createCandidateEvaluator(): CandidateEvaluator {
  const describeModel = createModelDescriber();
  const solutions = new Map<unknown, () => ReturnType<typeof solveEpisodes>>();
  const startSolving = ({ scenario, design }: PlanCandidate) =>
    getOrCompute(solutions, describeModel(design), () => {
      if (isSolvedAsJob({ scenario, design })) return () => ({ refusal: "size" as const });
      const task = currentTaskPool.submit(episodesTask(design.model));
      return lazily(() => task.result());
    });

  function solveAhead(first: PlanCandidate, next: () => Iterable<PlanCandidate>): void {
    let room = currentTaskPool.lookahead() - 1;
    if (room < 1) return;
    startSolving(toPlainCluster(first));
    for (const other of next()) {
      startSolving(toPlainCluster(other));
      if (--room < 1) return;
    }
  }

  const recoveries = memoize((_: RecoveryResolution) => new Map<unknown, EpisodeSolution | null>());
  const solveRecoveryTimes = ({ design }: PlanCandidate, resolution: RecoveryResolution) =>
    getOrCompute(recoveries(resolution), describeModel(design), () =>
      currentTaskPool.submit(RECOVERY_TASKS[resolution](design.model)).result(),
    );
  const runs = new BoundedCache<ObservedYears>(16);
  const evaluations = new WeakMap<ClusterDesign, ClusterEvaluation>();
  const evaluate = (cluster: PlanCandidate) =>
    getOrCompute(
      evaluations,
      cluster.design,
      () => new ClusterEvaluation(cluster, startSolving(cluster)(), () => solveRecoveryTimes(cluster, "fine"), runs),
    );

  const clusterMetrics = new WeakMap<ClusterDesign, CandidateMetrics>();
  const measureCluster = (cluster: PlanCandidate): CandidateMetrics =>
    getOrCompute(clusterMetrics, cluster.design, () => {
      const plain = withoutDataThreats(cluster);
      return plain === cluster
        ? collectMetrics(cluster, evaluate(cluster))
        : addDataThreatOutages(measureCluster(plain), cluster);
    });

  const measure = memoize((candidate: PlanCandidate): CandidateMetrics => {
    const own = measureCluster(getCandidateBeforePractices(candidate));
    return candidate.outageProfile ? addExternalOutagesToMetrics(own, candidate, candidate.outageProfile.adopted) : own;
  }, new WeakMap());

  const workloads = memoize((_: ClusterDesign) => new Map<unknown, Record<string, Estimate>>(), new WeakMap());

  return {
    evaluate: (candidate) => evaluate(toPlainCluster(candidate)),
    measure(candidate, next) {
      if (next && !clusterMetrics.has(candidate.design)) solveAhead(candidate, next);
      return measure(candidate);
    },
    rtoCompliance: (candidate, time, compliance, effort) =>
      evaluate(toClusterFor(candidate, time, compliance)).estimateCompliance(time, compliance, effort),
    sketchRtoCompliance(candidate, time, compliance) {
      const cluster = toClusterFor(candidate, time, compliance);
      const sketch = readRecoveries(cluster, solveRecoveryTimes(cluster, "sketch"));
      return sketch && readCompliance(sketch, time, compliance);
    },
    workloadMetrics(candidate) {
      const outages = candidate.outageProfile?.adopted;
      return getOrCompute(workloads(candidate.design), outages, () => {
        // The environment's outages delay work too.
        const whole = outages ? buildModelWithExternalOutages(candidate, outages) : candidate;
        return estimateWorkloadMetrics(
          whole.design.model,
          new SimulatedYears(whole, "yearlyShare").sample(),
          PLAN_CONFIDENCE,
        );
      });
    },
    badYear(candidate) {
      const { scenario, copies, outageProfile } = candidate;
      if (scenario.spec.checkpoints) return null;
      return new SimulatedYears(candidate, "badYear").badYear(
        copies,
        outageProfile && createExternalOutageSampler(candidate, outageProfile.adopted),
      );
    },
  };
}

function collectMetrics(cluster: PlanCandidate, evaluation: ClusterEvaluation): CandidateMetrics {
  const { scenario, design } = cluster;
  const metrics = evaluation.getMetrics();
  const { solver, perService } = metrics;
  // A solved candidate has no working hours, so all hours are alike.
  const inHours = usesSimulation(solver) ? metrics.work?.availabilityInHours : undefined;
  return {
    solver,
    fallback: evaluation.fallback,
    unavailability: perService.unavailability,
    modelMetrics: inHours
      ? { ...metrics, perService: { ...perService, unavailability: complementEstimate(inHours) } }
      : metrics,
    ...weighOutages(cluster, evaluation),
    origins: metrics.downtimeByOrigin,
    phases: metrics.downtimeByPhase,
    incidents: memoize(metrics.incidents),
    dataLosses: metrics.dataLosses,
    splitBrains: zeroUnseenSplitBrainIfFenced(scenario, metrics.splitBrain.incidentsPerYear),
    warnings: listResultWarnings({ ...scenario, objectives: withoutSiteLoss(scenario.objectives) }, design, metrics),
  };
}

/** Returns the seconds of downtime per year of one service. */
export const annualDowntime = ({ unavailability }: CandidateMetrics): number => meanOrUpperBound(unavailability) * YEAR;

/** Returns the seconds of downtime per year of one service, weighted by their cost. */
export const costWeightedDowntime = ({ costWeighted }: CandidateMetrics): number =>
  meanOrUpperBound(costWeighted) * YEAR;
