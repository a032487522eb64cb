import { FAILURE_CAUSES, type FailureCause, failureCauseIndex } from "../../cluster/disruption/failureCause.js";
import { measureRepairLoad } from "../../cluster/training/spareServers.js";
import { COST_WEIGHTED_DOWNTIME_REWARD } from "../../cluster/workload/downtimeCostProfile.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { type BoundedCache, lazily, memoize } from "../../kernel/memoize.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { exactEstimate, takeLowestEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { EpisodeRecoveries } from "../../metrics/episodeEstimates.js";
import { computeEpisodeMetrics } from "../../metrics/fromEpisodes.js";
import { computeJobMetrics, findQueuedMode, hasJobClosedForm } from "../../metrics/fromJobClosedForm.js";
import { computeMonteCarloMetrics } from "../../metrics/fromMonteCarlo.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { boundUnseenDowntime } from "../../metrics/unseenOutages/unseenDowntime.js";
import { solveWorkloadMetrics } from "../../metrics/workloadMetrics.js";
import type { RecoveryEstimator, RecoveryQuery } from "../../objectives/failures/clusterFailures.js";
import { listModeledCauses } from "../../objectives/failures/modeledCauses.js";
import type { RtoRpoComplianceTarget } from "../../objectives/verdict.js";
import type { EpisodeRefusal } from "../../solvers/episodes/episodeRefusal.js";
import { type EpisodeSolution, refineRecoveries, type solveEpisodes } from "../../solvers/episodes/solveEpisodes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { prefersJobClosedForm } from "../method/jobMethod.js";
import { observedTooFewOutages } from "../method/quickEvaluation.js";
import { hasLargeStateVector } from "../method/stateSpaceSize.js";
import { buildWorkloadTrackers } from "../workload/workloadTrackers.js";
import { solveEnclosingDomainOutages } from "./enclosingDomainOutages.js";
import { FREQUENT_DISRUPTION_CLASS, omitFrequentFailures } from "./rareIncidents.js";
import type { SimulationPurpose } from "./simulatedYears.js";
import { PLAN_CONFIDENCE, SimulatedYears } from "./simulatedYears.js";
import type { ObservedYears } from "./simulateYears.js";
import { simulateRareEvents, solveExactChain } from "./solverTasks.js";

/** Why a cluster is simulated: the episode solver refuses it, or its cost depends on how its work proceeds. */
export type SimulationFallback = EpisodeRefusal | "workload";

/** A downtime whose confidence interval reaches this many times its estimate is worth a rare-event simulation. */
const VAGUE_FACTOR = 1.5;
/** So is one to which unseen outages may add this share. */
const MAX_UNSEEN_SHARE = 0.25;

/** Whether a solution lacks a metric that the cost of outages depends on. */
const lacksCostMetrics = ({ work = {} }: ModelMetrics): boolean =>
  [work.effectiveTime, work[COST_WEIGHTED_DOWNTIME_REWARD]].some((estimate) => estimate?.mean === null);

const hasExponentialRepairs = ({ scenario }: ScenarioWithDesign): boolean =>
  scenario.spec.classes.every(({ modes }) => modes.every(({ repair }) => repair.kind === "exponential"));

/** With this many servers in repair on average, failures overlap so often that episodes are slow, or refuse the model. */
const BUSY_REPAIRS = 0.1;

function isBusyJob({ scenario: { spec, downtimeCost }, design: { model } }: ScenarioWithDesign): boolean {
  if (!spec.checkpoints || downtimeCost?.later) return false;
  // The time to solve a long queue grows with the square of the servers.
  const queued = hasLargeStateVector(model) ? undefined : findQueuedMode(spec);
  return hasJobClosedForm(model, queued) && spec.nodes * measureRepairLoad(spec).perServer >= BUSY_REPAIRS;
}

/** Whether a plan solves a job in closed form: if `run` does, or if it is too large or too busy to evaluate otherwise at every size. */
export const isSolvedAsJob = ({ scenario, design }: ScenarioWithDesign): boolean =>
  prefersJobClosedForm(scenario, design.model) ||
  (hasLargeStateVector(design.model) && hasJobClosedForm(design.model)) ||
  isBusyJob({ scenario, design });

/**
 * The figures of one cluster. They come from its episodes, or from its Markov chain where that is exact, and otherwise
 * from simulations of a fixed length. Each is computed when it is first read, and none depends on a target or on what was
 * read before.
 */
export class ClusterEvaluation {
  /** Null if the episode solver has refused the model. */
  readonly episodes: EpisodeSolution | null;
  private readonly recoveries: EpisodeRecoveries | null;

  /** @param refine solves the recovery times at their finest resolution. */
  constructor(
    readonly cluster: ScenarioWithDesign,
    private readonly solution: ReturnType<typeof solveEpisodes>,
    private readonly refine = () => refineRecoveries(cluster.design.model),
    private readonly runs?: BoundedCache<ObservedYears>,
  ) {
    this.episodes = "refusal" in solution ? null : solution;
    this.recoveries = readRecoveries(cluster, this.episodes);
  }

  readonly getYears = memoize((purpose: SimulationPurpose) => new SimulatedYears(this.cluster, purpose, this.runs));

  readonly getMetrics = lazily((): ModelMetrics => {
    const solved = this.solve();
    return solved && !lacksCostMetrics(solved) ? solved : this.simulate();
  });

  /** Why some of its figures are simulated; undefined if the episodes give them all. */
  get fallback(): SimulationFallback | undefined {
    if (isSolvedAsJob(this.cluster)) return undefined;
    if ("refusal" in this.solution) return this.solution.refusal;
    return usesSimulation(this.getMetrics().solver) ? "workload" : undefined;
  }

  /**
   * Estimates the share of incidents of the worst cause, or the share of years, in which a service meets an RTO. It
   * simulates them if that is the effort, or if there are no episodes.
   */
  readonly estimateCompliance: RecoveryEstimator = (time, compliance, effort) => {
    if (!this.recoveries || effort === "simulated") return this.simulateCompliance(time, compliance);
    return readCompliance(effort === "fine" ? this.getFineRecoveries() : this.recoveries, time, compliance);
  };

  private readonly getFineRecoveries = lazily(() => readRecoveries(this.cluster, this.refine()) ?? this.recoveries!);

  private simulateCompliance(time: RecoveryQuery, compliance: RtoRpoComplianceTarget): Estimate {
    if (typeof compliance !== "number") return this.getYears("yearlyShare").complianceByYears(time);
    const causes = time.of ? [time.of] : listModeledCauses(this.cluster.design.model);
    const getYears = (of: FailureCause) =>
      of === FREQUENT_DISRUPTION_CLASS ? this.getYears("downtime") : this.getRareIncidentYears();
    return takeLowestEstimate(causes.map((of) => getYears(of).complianceByIncidents(of, time.seconds)));
  }

  /** Simulates the long-run metrics, with rare-event simulation if plain years hold too few of the outages that matter. */
  simulate(): ModelMetrics {
    const { model } = this.cluster.design;
    const plain = solveEnclosingDomainOutages(
      model,
      computeMonteCarloMetrics(model, this.getYears("downtime").sample(), null, PLAN_CONFIDENCE),
    );
    // A large job is interrupted all the time, so nothing about it is rare.
    if (this.cluster.scenario.spec.checkpoints && hasLargeStateVector(model)) return plain;
    const { mean, low, high } = plain.perService.unavailability;
    const isSparse = observedTooFewOutages(plain);
    const unseen = boundUnseenDowntime(model, plain.simulatedYears * YEAR, PLAN_CONFIDENCE).perService;
    const isVague = mean === null ? unseen >= high : high > VAGUE_FACTOR * mean || unseen > MAX_UNSEEN_SHARE * mean;
    const found = isSparse || isVague ? simulateRareEvents(this.cluster) : null;
    if (!found) return plain;
    const rare = { ...solveEnclosingDomainOutages(model, found), work: plain.work ?? {} };
    const { unavailability } = rare.perService;
    return isSparse || unavailability.high - unavailability.low < high - low ? rare : plain;
  }

  private solve(): ModelMetrics | null {
    const { cluster, episodes } = this;
    if (isSolvedAsJob(cluster)) return computeJobMetrics(cluster.scenario.spec);
    const exact = (episodes?.isMarkovian ?? hasExponentialRepairs(cluster)) ? solveExactChain(cluster) : null;
    if (exact || !episodes) return exact;
    const metrics = computeEpisodeMetrics(cluster.design.model, episodes);
    return { ...metrics, work: solveWorkloadMetrics(buildWorkloadTrackers(cluster.scenario, cluster.design), metrics) };
  }

  private readonly getRareIncidentYears = lazily(
    () => new SimulatedYears(omitFrequentFailures(this.cluster) ?? this.cluster, "rareIncidents", this.runs),
  );
}

/** Reads the recovery times of a cluster from its episodes, if it has any. */
export const readRecoveries = ({ scenario, design }: ScenarioWithDesign, solution: EpisodeSolution | null) =>
  solution && new EpisodeRecoveries(solution, design.model.services.count, scenario.objectives.rtoFrom);

/** Reads from solved episodes the share of incidents of the worst cause, or the share of years, that meet an RTO. */
export function readCompliance(
  recoveries: EpisodeRecoveries,
  { of, seconds }: RecoveryQuery,
  compliance: RtoRpoComplianceTarget,
): Estimate {
  const causes = (of ? [of] : FAILURE_CAUSES).map(failureCauseIndex);
  if (typeof compliance !== "number") return recoveries.estimateViolations(causes, () => seconds).yearWithout;
  const shares = causes.flatMap((one) => recoveries.estimateCompliance([one], () => seconds) ?? []);
  // Episodes follow every fault, so a cause without incidents does not interrupt the service.
  return shares.length === 0 ? exactEstimate(1) : takeLowestEstimate(shares);
}
