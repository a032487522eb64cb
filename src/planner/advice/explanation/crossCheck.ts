import { forTerminal, say, toTypedText } from "../../../input/format/messages/message.js";
import { formatDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { unique } from "../../../kernel/collections.js";
import type { Estimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { scaleEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { usesSimulation } from "../../../metrics/solverMetricsResult.js";
import { formatRtoRpoTarget, getComplianceUnit } from "../../../objectives/formatRtoRpoCompliance.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import { omitSiteLossTargets } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { CrossCheck } from "../../../results/planResultSchema.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { PlanRequirements } from "../../request/planRequirements.js";

const overlaps = (a: Estimate, b: Estimate): boolean => a.low <= b.high && b.low <= a.high;

const formatRange = ({ low, high }: Estimate, format: (value: number) => string): string =>
  unique([format(low), format(high)]).join(" to ");

/**
 * Simulates the cluster of a solved candidate, and says whether the two methods agree on its downtime and on each RTO.
 * Returns undefined if the candidate was simulated anyway.
 */
export function crossCheckBySimulation(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  { objectives: { rto, compliance } }: PlanRequirements,
): CrossCheck | undefined {
  const evaluation = evaluator.evaluate(candidate);
  if (usesSimulation(evaluation.getMetrics().solver)) return undefined;
  const [solved, simulated] = [evaluation.getMetrics(), evaluation.simulate()].map(({ perService }) =>
    scaleEstimate(perService.unavailability, YEAR),
  );
  const conflicts = listRtoRpoTargets(omitSiteLossTargets(rto, candidate.scenario.objectives)).flatMap((time) => {
    const shares = (["simulated", "solved"] as const).map((effort) =>
      evaluation.estimateCompliance(time, compliance, effort),
    );
    const [seen, expected] = shares.map((share) => formatRange(share, (value) => formatPercent(value, 3)));
    return overlaps(shares[0], shares[1])
      ? []
      : [
          `It meets the RTO of ${formatRtoRpoTarget(time)} in ${seen} of simulated ${getComplianceUnit(compliance)}, against ${expected}.`,
        ];
  });
  const agrees = overlaps(solved, simulated) && conflicts.length === 0;
  const figures = `the cluster alone is down ${formatRange(simulated, formatDuration)} a year, against ${formatRange(solved, formatDuration)}`;
  const found = [`A simulation ${agrees ? "agrees" : "disagrees"} with the solver: ${figures}.`, ...conflicts].join(
    " ",
  );
  const text = agrees
    ? found
    : say`${found} Check the design with ${forTerminal("hasim run", "a longer simulation")} before you buy.`;
  return { agrees, solvedDowntimePerYear: solved, simulatedDowntimePerYear: simulated, ...toTypedText(text) };
}
