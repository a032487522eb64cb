import { memoize } from "../../../../kernel/memoize.js";
import { computeMonteCarloMetrics } from "../../../../metrics/fromMonteCarlo.js";
import { usesSimulation } from "../../../../metrics/solverMetricsResult.js";
import type { RecoveryQuery } from "../../../../objectives/failures/clusterFailures.js";
import { guessShare } from "../../../../objectives/failures/failureRow.js";
import type { RtoRpoComplianceTarget } from "../../../../objectives/verdict.js";
import { PLAN_CONFIDENCE, SimulatedYears } from "../../../../study/clusterEvaluation/simulatedYears.js";
import { estimateCostWeightedDowntime } from "../../../../study/cost/outageCost.js";
import type { PlanCandidate } from "../../../designs/planCandidate.js";
import { withoutDataThreats } from "../../../evaluation/addDataThreatOutages.js";
import type { CandidateEvaluator } from "../../../evaluation/candidateEvaluator.js";
import type { CandidateMetrics } from "../../../evaluation/candidateMetrics.js";
import type { DowntimeFactors } from "./whatIf.js";

/**
 * Measures how a cluster changes under other presets, by solving it again or by short simulations with common random
 * numbers. Only differences from the original cluster are used, so most of the error cancels.
 */
export class ClusterProbe {
  constructor(private readonly evaluator: CandidateEvaluator) {}

  /** Returns the factors by which a cluster's downtime changes. */
  compareDowntime(original: PlanCandidate, varied: PlanCandidate): DowntimeFactors {
    const isSolved = !usesSimulation(this.evaluator.measure(original).solver);
    const [before, after] = [original, varied].map(isSolved ? this.solve : this.simulate);
    const ratio = (key: keyof DowntimeFactors) => (before[key].mean ? (after[key].mean ?? 0) / before[key].mean : 1);
    return { unavailability: ratio("unavailability"), costWeighted: ratio("costWeighted") };
  }

  /** Returns by how much the share of a cluster's recoveries that meet an RTO changes. */
  compareCompliance(
    original: PlanCandidate,
    varied: PlanCandidate,
    time: RecoveryQuery,
    compliance: RtoRpoComplianceTarget,
  ): number {
    const sketch = (cluster: PlanCandidate) => this.evaluator.sketchRtoCompliance(cluster, time, compliance);
    const first = sketch(original);
    const second = first && sketch(varied);
    const shares =
      first && second
        ? [first, second]
        : [original, varied].map((cluster) => this.evaluator.rtoCompliance(cluster, time, compliance, "first"));
    const [before, after] = shares.map(guessShare);
    return after - before;
  }

  private readonly solve = (cluster: PlanCandidate): CandidateMetrics => {
    const measured = this.evaluator.measure(cluster);
    return measured.cluster ?? measured;
  };

  private readonly simulate = memoize((cluster: PlanCandidate) => {
    const plain = withoutDataThreats(cluster);
    const metrics = computeMonteCarloMetrics(
      plain.design.model,
      new SimulatedYears(plain, "variation").sample(),
      null,
      PLAN_CONFIDENCE,
    );
    return {
      unavailability: metrics.perService.unavailability,
      costWeighted: estimateCostWeightedDowntime(plain.scenario, metrics),
    };
  });
}
