import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { getComplianceUnit, isSharePrecise } from "../../objectives/formatRtoRpoCompliance.js";
import { formatShareResult } from "../../objectives/formatShareResult.js";
import type { ObjectiveAssessment } from "../../objectives/objectiveDefinition.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { getRequiredComplianceShare, type RtoRpoComplianceTarget } from "../../objectives/verdict.js";
import type { CloseCall } from "../../results/planResultSchema.js";
import type { CandidateMetrics } from "../evaluation/candidateMetrics.js";

/*
 * A design can lie so close to an availability target or an RTO that the error of its figures matters. The plan then
 * says so, whichever way it decides.
 */

/** A confidence interval within this share of its estimate is narrow enough to place a design at the target. */
const NARROW = 0.1;

/** Whether a downtime is known precisely, and its estimate is within the target although its interval is not. */
export function isEstimatedToMeet({ modelMetrics }: CandidateMetrics, availability: number): boolean {
  const { mean, high } = modelMetrics.perService.unavailability;
  return mean !== null && mean <= 1 - availability && 1 - availability < high && high <= (1 + NARROW) * mean;
}

/** Says that a recommended design lies at a target; undefined if its margins exceed the error of its figures. */
export function describeCloseCall(
  metrics: CandidateMetrics,
  rto: ObjectiveAssessment | undefined,
  { availability, compliance }: Objectives,
): CloseCall | undefined {
  const calls = [compareWithAvailability(metrics, availability), compareWithRto(rto, compliance)].filter(
    (one) => !!one,
  );
  if (calls.length === 0) return undefined;
  const sentences = calls.map(({ target, isMet, figures }) =>
    isMet
      ? `The recommendation meets ${target} only narrowly. ${figures}`
      : `The recommendation probably meets ${target}, and no option is sure to. ${figures}`,
  );
  return { verdict: calls.every(({ isMet }) => isMet) ? "met" : "inconclusive", text: sentences.join(" ") };
}

/** A target that a design meets, or probably meets, by less than the error of its figures. */
interface NarrowMargin {
  readonly target: string;
  readonly isMet: boolean;
  readonly figures: string;
}

function compareWithRto(
  rto: ObjectiveAssessment | undefined,
  compliance: RtoRpoComplianceTarget,
): NarrowMargin | undefined {
  const required = getRequiredComplianceShare(compliance);
  const kept = rto?.kept;
  if (!kept?.mean || !isSharePrecise(kept, required) || kept.low - (kept.mean - kept.low) >= required) return undefined;
  const range = formatShareResult({ ...kept, mean: null }, required, { format: (share) => formatPercent(share, 1) });
  const figures = `It recovers in time in ${range} of ${getComplianceUnit(compliance)} (${formatPercent(required)} required).`;
  return { target: "the RTO", isMet: kept.low >= required, figures };
}

function compareWithAvailability(
  metrics: CandidateMetrics,
  availability: number | undefined,
): NarrowMargin | undefined {
  const { mean, low, high } = metrics.modelMetrics.perService.unavailability;
  if (availability === undefined || mean === null) return undefined;
  const allowed = 1 - availability;
  if (high + Math.min(high - mean, NARROW * mean) <= allowed) return undefined;
  const format = (share: number) => formatDuration(share * YEAR);
  const figures = `It is down for ${format(low)} to ${format(high)} a year, and the target allows ${format(allowed)}.`;
  return { target: "the availability target", isMet: high <= allowed, figures };
}
