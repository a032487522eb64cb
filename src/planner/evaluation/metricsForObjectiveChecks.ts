import { collectMeasuredRecoveryTimes } from "../../objectives/empiricalRecoveryTimes.js";
import type { CandidateWithMetrics, RtoCompliance } from "../../objectives/objectiveDefinition.js";
import {
  capRtoComplianceByRerouting,
  computeClientReroutingCompliance,
} from "../../objectives/reroutingRtoCompliance.js";
import { boundLongOutageRate, countAnnualIncidents } from "../../objectives/rtoResult.js";
import type { RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import { judgeShareWithSampleError } from "../../objectives/smallSampleVerdicts.js";
import {
  getRequiredComplianceShare,
  isDisruptionClassUnmodeled,
  judgeAgainstLowerLimit,
  listModeledDisruptionClasses,
  type RtoRpoComplianceTarget,
  UNKNOWN_FRACTION_INTERVAL,
} from "../../objectives/verdict.js";
import { computeLostWorkDistribution } from "../../study/workload/checkpoints/lostWork.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import type { CandidateEvaluator } from "./candidateEvaluator.js";
import { MAX_SIMULATION_STAGES } from "./stagedSimulation.js";

/**
 * How many simulation stages are run before a verdict is left inconclusive. "thorough" runs all of them and "short"
 * only the first few. If both are conclusive, they agree.
 */
export type VerdictSimulationEffort = "short" | "thorough";

const STAGES_BY_EFFORT: Readonly<Record<VerdictSimulationEffort, number>> = {
  short: 2,
  thorough: MAX_SIMULATION_STAGES,
};

/** Provides everything that objectives may query about a candidate. Individual years are simulated only on demand. */
export function createCandidateWithMetrics(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  effort: VerdictSimulationEffort,
): CandidateWithMetrics {
  const metrics = evaluator.measure(candidate);
  const { incidents, dataLosses, splitBrains, modelMetrics, approximated } = metrics;
  // An RTO covers the failures of the cluster itself.
  const { unavailability } = metrics.cluster ?? metrics;
  const { design, scenario } = candidate;
  const stages = STAGES_BY_EFFORT[effort];

  function recovery(time: RtoRpoTarget, compliance: RtoRpoComplianceTarget): RtoCompliance {
    if (isDisruptionClassUnmodeled(design.model, time))
      return { time, kept: UNKNOWN_FRACTION_INTERVAL, verdict: "undecided" };
    // Downtime alone bounds the number of late recoveries per year (Markov's inequality).
    const maxLate = boundLongOutageRate(unavailability.high, time.seconds, approximated);
    const incidentRate = typeof compliance === "number" ? minIncidentRate(time) : 1;
    const low = maxLate === 0 ? 1 : Math.max(0, 1 - maxLate / incidentRate);
    let kept: RtoCompliance["kept"] = { mean: null, low, high: 1, level: unavailability.level };
    let verdict: RtoCompliance["verdict"] = low >= getRequiredComplianceShare(compliance) ? "met" : "undecided";
    for (let stage = 0; stage < stages && verdict === "undecided"; stage++) {
      const simulated = evaluator.rtoCompliance(candidate, time, stage, compliance);
      if (!simulated) break;
      kept = simulated;
      verdict = judgeAgainstLowerLimit(kept, getRequiredComplianceShare(compliance));
    }
    const incidentsPerYear = typeof compliance === "number" ? undefined : countAnnualIncidents(metrics, time.of);
    const evidence = collectMeasuredRecoveryTimes(design.model, time);
    const rerouting = computeClientReroutingCompliance(design.model, time, {
      compliance,
      rtoFrom: scenario.objectives.rtoFrom,
    });
    const limited = capRtoComplianceByRerouting(kept, rerouting, incidentsPerYear !== undefined);
    const { estimate, ...weighed } = judgeShareWithSampleError(
      limited,
      getRequiredComplianceShare(compliance),
      evidence,
      incidentsPerYear,
    );
    return { time, kept: estimate, ...weighed };
  }

  /** A lower bound on the annual rate of disruptions of the class, or of the rarest class. */
  const minIncidentRate = ({ of }: RtoRpoTarget): number =>
    Math.min(
      ...(of === undefined ? listModeledDisruptionClasses(design.model) : [of])
        .map((kind) => incidents(kind))
        // A class that was not observed may still occur: its lower bound of 0 leaves the verdict to a simulation.
        .filter(({ low, high }) => low > 0 || (of !== undefined && high > 0))
        .map(({ low }) => low),
    );

  return {
    ...candidate,
    figures: modelMetrics,
    lossRates: {
      incidents,
      dataLosses,
      splitBrains,
      lostWork: computeLostWorkDistribution(scenario.spec.checkpoints, design.model),
    },
    recovery,
    reportedCompliance({ time, kept, fewObservations }, compliance) {
      const simulated =
        kept.mean === null && kept.high === 1 && !fewObservations
          ? evaluator.rtoCompliance(candidate, time, 0, compliance)
          : null;
      return simulated && simulated.low > kept.low ? simulated : kept;
    },
    workloadMetrics: (stage) => evaluator.workloadMetrics(candidate, stage),
    stages,
  };
}
