import { YEAR } from "../../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { exactEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { explainNoStandbyReplica } from "../../objectives/dataLoss/lossModes.js";
import type { ObjectiveAssessment, ObjectiveShortfall } from "../../objectives/objectiveDefinition.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import {
  getObjectiveDefinition,
  OBJECTIVE_NAMES,
  type ObjectiveName,
  type TargetsFromOtherSections,
} from "../../objectives/registry.js";
import { sumAnnualCost } from "../../results/assessmentSchema.js";
import { estimateYearlyDataLossCost } from "../../study/dataThreats/dataLossCost.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import type { CandidateEvaluator, CandidateMetrics } from "./candidateEvaluator.js";
import { isEstimatedToMeet } from "./closeCall.js";
import { createCandidateWithMetrics, type VerdictSimulationEffort } from "./metricsForObjectiveChecks.js";

/** The objectives that a candidate must meet, and the prices of its outages. */
export interface PlanRequirements {
  readonly objectives: Objectives & TargetsFromOtherSections;
  /** Cost per second with all services down, at the first nonzero rate; 0 if unspecified. */
  readonly downtimeCost: number;
  /** Whether the SLA credits in the candidates' scenarios count toward the cost. */
  readonly slaCredit: boolean;
  /** Cost per second of lost data. */
  readonly dataLossCost?: number | undefined;
  /** True to accept an inconclusive availability or RTO whose precise estimate meets the target. It is the last resort. */
  readonly acceptsCloseCall?: boolean;
}

/** Lists the objectives that the requirements state. */
export const listStatedObjectives = ({ objectives }: PlanRequirements): ObjectiveName[] =>
  OBJECTIVE_NAMES.filter((name) => objectives[name] !== undefined);

/** Returns the requirements with a new value for one objective; undefined removes it. */
export const withObjective = (
  requirements: PlanRequirements,
  name: ObjectiveName,
  value: unknown,
): PlanRequirements => ({
  ...requirements,
  objectives: { ...requirements.objectives, [name]: value },
});

/** Returns the requirements without one objective. */
export const withoutObjective = (requirements: PlanRequirements, name: ObjectiveName): PlanRequirements =>
  withObjective(requirements, name, undefined);

/** Returns the requirements with all objectives but one removed. */
export const withOnlyObjective = (requirements: PlanRequirements, name: ObjectiveName): PlanRequirements =>
  listStatedObjectives(requirements)
    .filter((other) => other !== name)
    .reduce(withoutObjective, requirements);

/** A shortfall, with the objective that it concerns. */
export interface MissedObjective extends ObjectiveShortfall {
  readonly objective: ObjectiveName;
}

/** The outcome of checking a candidate against the requirements. */
export interface CandidateAssessment {
  readonly candidate: PlanCandidate;
  readonly metrics: CandidateMetrics;
  readonly feasible: boolean;
  /** True if it is infeasible only because a verdict is inconclusive. */
  readonly unclear: boolean;
  readonly misses: readonly MissedObjective[];
  /** The assessment of each objective. Those that need simulated years are present only if nothing else is missed. */
  readonly byObjective: Readonly<Partial<Record<ObjectiveName, ObjectiveAssessment>>>;
}

/** A candidate's cost per year, by component. */
export interface AnnualCostBreakdown {
  readonly infrastructure: number;
  readonly outage: ConfidenceInterval;
  /** SLA credits paid to customers; null without an SLA. */
  readonly credits: ConfidenceInterval | null;
  /** Null if data loss is not priced. */
  readonly dataLoss: number | null;
  readonly total: ConfidenceInterval;
}

/**
 * Checks a candidate against the requirements. A thorough assessment does not leave a candidate inconclusive because of
 * its availability while a more precise estimate could decide it.
 */
export function assessCandidate(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
  effort: VerdictSimulationEffort,
): CandidateAssessment {
  const assessment = assessAsMeasured(evaluator, candidate, requirements, effort);
  const { unclear, misses, byObjective } = assessment;
  if (effort === "short" || !unclear || !misses.some(({ objective }) => objective === "availability"))
    return assessment;
  const others = assessAsMeasured(evaluator, candidate, withoutObjective(requirements, "availability"), effort);
  if (!others.feasible && !others.unclear) return { ...others, byObjective: { ...byObjective, ...others.byObjective } };
  return evaluator.refine(candidate) ? assessCandidate(evaluator, candidate, requirements, effort) : assessment;
}

/** Checks a candidate with its present metrics. The cheap checks come first, and a simulation runs only if they pass. */
function assessAsMeasured(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
  effort: VerdictSimulationEffort,
): CandidateAssessment {
  const evidence = createCandidateWithMetrics(evaluator, candidate, effort);
  const misses = listObjectivesMissedUpFront(candidate, requirements);
  const byObjective: Partial<Record<ObjectiveName, ObjectiveAssessment>> = {};
  for (const basis of ["figures", "years"] as const) {
    if (basis === "years" && misses.length > 0) break;
    for (const name of listStatedObjectives(requirements)) {
      const objective = getObjectiveDefinition(name);
      if (objective.basis !== basis) continue;
      const result = objective.judge(requirements.objectives[name], evidence, requirements.objectives);
      byObjective[name] = result;
      if (name === "availability" && isAcceptedCloseCall(evaluator.measure(candidate), requirements)) continue;
      for (const miss of result.misses)
        if (!(miss.isProbablyMet && requirements.acceptsCloseCall)) misses.push({ ...miss, objective: name });
    }
  }
  return {
    candidate,
    metrics: evaluator.measure(candidate),
    feasible: misses.length === 0,
    unclear: misses.length > 0 && misses.every(({ unclear }) => unclear),
    misses,
    byObjective,
  };
}

const isAcceptedCloseCall = (metrics: CandidateMetrics, { acceptsCloseCall, objectives }: PlanRequirements): boolean =>
  acceptsCloseCall === true && isEstimatedToMeet(metrics, objectives.availability!);

/** Assesses every stated objective thoroughly, even if others are missed. */
export function assessEachObjective(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): ObjectiveAssessment[] {
  const evidence = createCandidateWithMetrics(evaluator, candidate, "thorough");
  return listStatedObjectives(requirements).map((name) =>
    getObjectiveDefinition(name).judge(requirements.objectives[name], evidence, requirements.objectives),
  );
}

/**
 * Lists the objectives that a candidate misses by construction, without solving or simulating it. The budget comes
 * first.
 */
export function listObjectivesMissedUpFront(
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): MissedObjective[] {
  const { objectives, dataLossCost } = requirements;
  const misses = listStatedObjectives(requirements)
    .toReversed()
    .flatMap((name): MissedObjective[] => {
      const objective = getObjectiveDefinition(name);
      const target = objectives[name];
      if (objective.basis === "purchase")
        return objective.judge(target, candidate, objectives).misses.map((miss) => ({ ...miss, objective: name }));
      const text = objective.explainStaticMiss?.(target, candidate, objectives);
      return text === undefined ? [] : [{ objective: name, text }];
    });
  // Data loss cannot be priced if there is no copy from which to tell how much is lost.
  const lost = dataLossCost === undefined ? undefined : explainNoStandbyReplica(candidate);
  return !lost || misses.some(({ text }) => text === lost.text)
    ? misses
    : [...misses, { objective: "rpo", text: lost.text }];
}

/** Computes a candidate's annual cost from its metrics. An outage of one of N services costs 1/N of a full outage. */
export function computeCandidateCost(
  candidate: PlanCandidate,
  metrics: CandidateMetrics,
  requirements: PlanRequirements,
): AnnualCostBreakdown {
  const { downtimeCost, dataLossCost } = requirements;
  const { scenario, design } = candidate;
  const dataLoss =
    (dataLossCost ?? scenario.dataValue) === undefined
      ? null
      : estimateYearlyDataLossCost(
          { ...scenario, dataLossCost },
          { recoveryPoint: design.recoveryPoint, dataLosses: metrics.dataLosses },
        );
  const outage = downtimeCost === 0 ? exactEstimate(0) : scaleEstimate(metrics.costWeighted, YEAR * downtimeCost);
  const credits = requirements.slaCredit ? metrics.credits : null;
  const parts = { infrastructure: candidate.infrastructure, outage, credits, dataLoss };
  return { ...parts, total: sumAnnualCost(parts)! };
}
