import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { BoundedCache, getOrCompute, lazily, memoize } from "../../kernel/memoize.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { exactEstimate, meanOrUpperBound, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { explainNoStandbyReplica } from "../../objectives/dataLoss/lossModes.js";
import { createObjectiveShortfall } from "../../objectives/metricLimitObjective.js";
import type { ObjectiveAssessment } from "../../objectives/objectiveDefinition.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { getObjectiveDefinition, type ObjectiveName } from "../../objectives/registry.js";
import { withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import { combineVerdicts, type ObjectiveShortfall } from "../../objectives/verdict.js";
import { sumAnnualCost } from "../../results/assessmentSchema.js";
import { findDataPrices } from "../../scenario/prices/dataPrices.js";
import {
  concernsPart,
  type DesignDoubt,
  listDenyingDoubts,
  listDesignDoubts,
} from "../../study/assessment/designDoubts.js";
import { estimateYearlyDataLossCost } from "../../study/dataThreats/dataLossCost.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { CandidateEvaluator, CandidateMetrics } from "../evaluation/candidateEvaluator.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { listStatedObjectives } from "../request/planRequirements.js";
import { isEstimatedToMeet } from "./closeCall.js";
import { createCandidateWithMetrics } from "./metricsForObjectiveChecks.js";
import {
  addSiteLossVerdicts,
  estimateSiteLossCost,
  listSiteLossMisses,
  listSiteLossVerdicts,
} from "./siteLossJudgment.js";

/** A shortfall, with the objective that it concerns. */
export interface MissedObjective extends ObjectiveShortfall {
  readonly objective: ObjectiveName;
}

/** The outcome of checking a candidate against the requirements. */
export interface CandidateAssessment {
  readonly candidate: PlanCandidate;
  readonly metrics: CandidateMetrics;
  /** The worst verdict on any objective. That of a close call is inconclusive, even if the search accepts it. */
  readonly verdict: ObjectiveVerdict;
  /** Whether the search may choose it, because it has no `misses`. This is no verdict: it includes accepted close calls. */
  readonly feasible: boolean;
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
  /** The expected loss of a site; null unless it counts and has a price. */
  readonly siteLoss: number | null;
  readonly total: ConfidenceInterval;
}

/** Verdicts by evaluator, candidate and target. A search asks for the same ones under many prices and other targets. */
const verdicts = memoize(
  (evaluator: CandidateEvaluator) =>
    memoize(
      (candidate: PlanCandidate) => ({
        evidence: createCandidateWithMetrics(evaluator, candidate),
        getDoubts: lazily(() => listDesignDoubts(candidate)),
        byTarget: new BoundedCache<ObjectiveAssessment>(),
      }),
      new WeakMap(),
    ),
  new WeakMap(),
);

function judgeObjective(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  name: ObjectiveName,
  requirements: PlanRequirements,
): ObjectiveAssessment {
  const { evidence, byTarget, getDoubts } = verdicts(evaluator)(candidate);
  const { compliance, [name]: target } = withoutSiteLoss(requirements.objectives);
  const judgeLocally = () =>
    getOrCompute(byTarget, JSON.stringify([name, target, compliance]), () =>
      getObjectiveDefinition(name).judge(target, evidence, { compliance }),
    );
  const afterLoss = listSiteLossVerdicts(candidate, name, requirements);
  const judged =
    afterLoss.length === 0
      ? judgeLocally()
      : addSiteLossVerdicts(target === undefined ? undefined : judgeLocally(), afterLoss);
  const doubts = judged.verdict === "missed" ? [] : listDenyingDoubts(getDoubts(), name, requirements.objectives);
  return doubts.length > 0 ? doubtAssessedObjective(judged, doubts) : judged;
}

/** Makes a verdict that is not missed inconclusive, as a run of the same design does. */
const doubtAssessedObjective = (judged: ObjectiveAssessment, doubts: readonly DesignDoubt[]): ObjectiveAssessment => ({
  ...judged,
  verdict: "inconclusive",
  misses: [{ ...createObjectiveShortfall(doubts[0]!.warning.text, "inconclusive"), doubt: doubts[0]!.warning.text }],
  rows: () =>
    judged
      .rows()
      .map((row) =>
        row.verdict === "met" && doubts.some((doubt) => concernsPart(doubt, row.lostPlace))
          ? { ...row, verdict: "inconclusive" }
          : row,
      ),
  reasons: () => [],
  kept: null,
});

/** Checks a candidate against the requirements. Checks that may need a simulation are made only if no other has failed. */
export function assessCandidate(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): CandidateAssessment {
  const misses = [...listObjectivesMissedUpFront(candidate, requirements)];
  const byObjective: Partial<Record<ObjectiveName, ObjectiveAssessment>> = {};
  for (const basis of ["figures", "years"] as const) {
    if (basis === "years" && misses.some(({ unclear }) => !unclear)) break;
    for (const name of listStatedObjectives(requirements)) {
      if (getObjectiveDefinition(name).basis !== basis) continue;
      const result = judgeObjective(evaluator, candidate, name, requirements);
      byObjective[name] = result;
      if (name === "availability" && isAcceptedCloseCall(evaluator.measure(candidate), requirements)) continue;
      for (const miss of result.misses)
        if (!(miss.isProbablyMet && requirements.acceptsCloseCall)) misses.push({ ...miss, objective: name });
    }
  }
  if (misses.every(({ objective }) => objective !== "availability"))
    misses.push(...listPatchingMisses(candidate, evaluator.measure(candidate), requirements));
  return {
    candidate,
    metrics: evaluator.measure(candidate),
    verdict: combineVerdicts([
      ...misses.map(({ unclear }) => (unclear ? "inconclusive" : "missed")),
      ...Object.values(byObjective).flatMap(({ verdict }) => verdict ?? []),
    ]),
    feasible: misses.length === 0,
    misses,
    byObjective,
  };
}

/** Without a spare, each node that is patched stops the service. `capacity` counts that too. */
function listPatchingMisses(
  { patchingWithoutSpare: share }: PlanCandidate,
  { unavailability }: CandidateMetrics,
  { objectives: { availability } }: PlanRequirements,
): MissedObjective[] {
  if (!share || availability === undefined || (unavailability.mean ?? 0) + share <= 1 - availability) return [];
  const text = `without a spare, patching its nodes adds ${formatRoughDuration(share * YEAR)} of downtime a year, which misses the availability target`;
  return [{ objective: "availability", text }];
}

const isAcceptedCloseCall = (metrics: CandidateMetrics, { acceptsCloseCall, objectives }: PlanRequirements): boolean =>
  acceptsCloseCall === true && isEstimatedToMeet(metrics, objectives.availability!);

/** Assesses every stated objective, even if others are missed. */
export function assessEachObjective(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): ObjectiveAssessment[] {
  return listStatedObjectives(requirements).map((name) => judgeObjective(evaluator, candidate, name, requirements));
}

/** A search asks for these several times. */
const missesUpFront = memoize(
  (_: PlanRequirements) => new WeakMap<PlanCandidate, readonly MissedObjective[]>(),
  new WeakMap(),
);

/**
 * Lists the objectives that a candidate misses by construction, without solving or simulating it. The budget comes
 * first.
 */
export const listObjectivesMissedUpFront = (
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): readonly MissedObjective[] =>
  getOrCompute(missesUpFront(requirements), candidate, () => findMissesUpFront(candidate, requirements));

function findMissesUpFront(candidate: PlanCandidate, requirements: PlanRequirements): MissedObjective[] {
  const { dataLossCost } = requirements;
  const objectives = withoutSiteLoss(requirements.objectives);
  const local = listStatedObjectives({ ...requirements, objectives })
    .toReversed()
    .flatMap((name): MissedObjective[] => {
      const objective = getObjectiveDefinition(name);
      const target = objectives[name];
      if (objective.basis === "purchase")
        return objective.judge(target, candidate, objectives).misses.map((miss) => ({ ...miss, objective: name }));
      const text = objective.explainStaticMiss?.(target, candidate, objectives);
      return text === undefined ? [] : [{ objective: name, text }];
    });
  const misses = [...local, ...listSiteLossMisses(candidate, requirements)];
  // A stated price of lost writes asks for a copy, from which to tell how many are lost. An assumed price asks for nothing.
  const lost = dataLossCost ? explainNoStandbyReplica(candidate) : undefined;
  return !lost || misses.some(({ text }) => text === lost.text)
    ? misses
    : [...misses, { objective: "rpo", text: lost.text }];
}

/** Returns the yearly cost of the data that a candidate loses while it has its site; null if data has no price. */
function estimateDataLossCost(
  { scenario, design, outageProfile }: PlanCandidate,
  { dataLosses }: CandidateMetrics,
  requirements: PlanRequirements,
): number | null {
  const prices = findDataPrices(scenario, requirements);
  if (!prices) return null;
  const outages = outageProfile?.adopted.outages.map(({ disruption }) => disruption);
  return estimateYearlyDataLossCost(scenario, prices, { recoveryPoint: design.recoveryPoint, dataLosses }, outages);
}

/** Computes a candidate's annual cost from its metrics. An outage of one of N services costs 1/N of a full outage. */
export function computeCandidateCost(
  candidate: PlanCandidate,
  metrics: CandidateMetrics,
  requirements: PlanRequirements,
): AnnualCostBreakdown {
  const { downtimeCost } = requirements;
  const dataLoss = estimateDataLossCost(candidate, metrics, requirements);
  const outage = downtimeCost === 0 ? exactEstimate(0) : scaleEstimate(metrics.costWeighted, YEAR * downtimeCost);
  const credits = requirements.slaCredit ? metrics.credits : null;
  const siteLoss = estimateSiteLossCost(candidate, requirements);
  const parts = { infrastructure: candidate.infrastructure, outage, credits, dataLoss, siteLoss };
  return { ...parts, total: sumAnnualCost(parts)! };
}

/** Returns an assessed candidate's mean total yearly cost, or its upper bound if the mean is unknown. */
export const conservativeTotalCost = (
  { candidate, metrics }: CandidateAssessment,
  requirements: PlanRequirements,
): number => meanOrUpperBound(computeCandidateCost(candidate, metrics, requirements).total);
