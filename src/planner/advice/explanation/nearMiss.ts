import { forTerminal, type Message, say, toText } from "../../../input/format/messages/message.js";
import { keepParts } from "../../../input/format/messages/storedMessages.js";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import type { ObjectiveName } from "../../../objectives/registry.js";
import type { NearMiss } from "../../../results/planResultSchema.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import { assessCandidate, conservativeTotalCost } from "../../judgment/assessCandidate.js";
import { joinShortfalls, toSentence } from "../../judgment/sentences.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { subtractRoundedTotals } from "./roundedTotals.js";

/** An option lies at a target if it would meet one that allows this many times the downtime, or the late recoveries. */
const SLACK = 1.15;

/** An option is much cheaper if it costs at most this share of the recommendation, in total or to buy. */
const MUCH_CHEAPER = 0.9;

const loosen = (share: number): number => Math.max(0, 1 - SLACK * (1 - share));

/** Finds a much cheaper option that lies at a target; null if there is none. */
export function findNearMiss(
  space: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): CandidateAssessment | null {
  const { availability, compliance } = requirements.objectives;
  const objectives = {
    ...requirements.objectives,
    availability: availability && loosen(availability),
    compliance: typeof compliance === "number" ? loosen(compliance) : { years: loosen(compliance.years) },
  };
  const found = findCheapestFeasible(space, { ...requirements, objectives });
  if (!found) return null;
  const totalRatio = conservativeTotalCost(found, requirements) / conservativeTotalCost(chosen, requirements);
  const priceRatio = found.candidate.infrastructure / chosen.candidate.infrastructure;
  if (!(totalRatio < 1 && Math.min(totalRatio, priceRatio) <= MUCH_CHEAPER)) return null;
  const assessment = assessCandidate(space.evaluator, found.candidate, requirements);
  return assessment.feasible ? null : assessment;
}

/** How to find out whether a design meets a target, if no default decides it. */
const MEASUREMENTS: Partial<Record<ObjectiveName, Message>> = {
  availability: say`Compare your outage history with ${forTerminal("hasim run --history", "these figures")}.`,
  rpo: "Monitor the age of the newest copy at peak load.",
};

/** Says how to find out whether a near miss meets its target after all, if no default decides that. */
export const suggestMeasurement = ({ misses }: CandidateAssessment): Message =>
  MEASUREMENTS[misses[0]!.objective] ?? "Time a full recovery in a test.";

export function describeNearMiss(
  space: CandidatesWithEvaluator,
  { candidate, misses, verdict }: CandidateAssessment,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): Omit<NearMiss, "measure"> {
  const { objective } = misses[0]!;
  const savingPerYear = subtractRoundedTotals(space, chosen.candidate, candidate, requirements);
  const saving = formatRoughMoney(savingPerYear, candidate.scenario.prices.currency);
  const why = toSentence(`${verdict === "inconclusive" ? "" : "it falls just short: "}${joinShortfalls(misses)}`);
  return {
    id: candidate.id,
    objective,
    savingPerYear,
    text: `A cheaper option (${saving}/year less) may be enough: ${describeAlternative(candidate, chosen.candidate)}. ${why}`,
  };
}

export const addMeasure = (nearMiss: Omit<NearMiss, "measure">, measure: Message): NearMiss => ({
  ...nearMiss,
  measure: toText(measure),
  ...keepParts([measure]),
});
