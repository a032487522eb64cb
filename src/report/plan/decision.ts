import { formatPointEstimate } from "../../input/format/estimates.js";
import { type Message, toTypedText } from "../../input/format/messages/message.js";
import { formatMoneyAmount } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { describeExclusionCount } from "../../planner/advice/sensitivity/explainInfeasibility.js";
import { describeAlternative } from "../../planner/designs/candidateNames.js";
import { describeHostingEnvironment } from "../../planner/designs/environment/reportHostingEnvironment.js";
import type { BreakEvenPoint, PlanResult } from "../../results/planResultSchema.js";
import type { CandidateSummary, PlanSummary } from "../../results/planSummary.js";
import { formatCauseLabel } from "../format/labels.js";

/** Returns the result of the recommended candidate; undefined if there is no recommendation. */
export const findRecommendedResult = <Plan extends PlanSummary>({
  recommendation,
  candidates,
}: Plan): Plan["candidates"][number] | undefined => candidates.find(({ id }) => id === recommendation?.candidate.id);

/** Whether an option is less sure to meet the targets than the recommendation. Its `why` then names those targets. */
export const isRuledOut = ({ verdict }: Pick<CandidateSummary, "verdict">, plan: PlanSummary): boolean =>
  verdict !== "met" && verdict !== findRecommendedResult(plan)?.verdict;

/** Explains an obstacle that is no target. It names the scenario's keys, so it is only for those who wrote them. */
export const describeExcludingConstraint = ({ obstacle }: PlanSummary): Message | undefined =>
  obstacle?.excludes.length === 0 ? toTypedText(obstacle) : undefined;

/** States the decision of a plan without a recommendation. */
export const describeNoOption = ({ candidates }: PlanSummary): string =>
  `No option ${candidates.some(({ verdict }) => verdict === "inconclusive") ? "is known to meet" : "meets"} the requirements.`;

/** Names an option that is as good as the recommendation, and what would break the tie; empty if there is none. */
export function describeTies(plan: PlanSummary): string[] {
  const { recommendation, candidates, currency } = plan;
  const own = findRecommendedResult(plan);
  const [other, ...more] = candidates.filter(({ id }) => recommendation?.ties.includes(id));
  if (!own || !other) return [];
  const also = more.length === 0 ? "" : `, and for ${more.length} more ${more.length === 1 ? "option" : "options"}`;
  const tie = `The total cost is about the same for ${describeAlternative(other, own)}${also}.`;
  const [cheap, costly] = other.infrastructure < own.infrastructure ? [other, own] : [own, other];
  const difference = costly.infrastructure - cheap.infrastructure;
  if (difference < 1 || cheap.unavailability.low <= costly.unavailability.high)
    return [`${tie} Choose whichever your team knows best.`];
  const [costs, down] = cheap === other ? ["less", "more"] : ["more", "less"];
  return [
    `${tie} That option costs ${formatMoneyAmount(difference, currency)}/year ${costs} to run and has ${down} downtime, so the choice depends on your downtime cost.`,
  ];
}

/** The number of causes named for the environment's downtime. */
const MAX_NAMED_CAUSES = 2;
/** Options whose environment causes downtime within this factor of the recommendation's count as the same. */
const SAME_DOWNTIME_FACTOR = 1.25;

/** Says how much of the downtime comes from the environment, or what it would add; empty without an environment. */
export function describeEnvironmentDowntime(plan: PlanResult): string[] {
  const { environment, comparison } = plan;
  const own = findRecommendedResult(plan);
  if (!environment) return [];
  if (!environment.isIncluded || !own || environment.causes.length === 0) return [environment.text];
  const { downtimePerYear, name, isSpecified, causes } = environment;
  const part = formatRoughDuration(downtimePerYear);
  const whole = formatPointEstimate(own.downtimePerYear, formatRoughDuration);
  const main = joinWithAnd(causes.slice(0, MAX_NAMED_CAUSES).map(({ cause }) => formatCauseLabel(cause)));
  const isSame = (comparison?.rows ?? []).every(
    ({ environmentDowntimePerYear: other, isBaselineOnly }) =>
      isBaselineOnly || Math.max(other, downtimePerYear) <= SAME_DOWNTIME_FACTOR * Math.min(other, downtimePerYear),
  );
  return [
    `Of the causes that the plan counts, ${whole} of downtime/year remains. ${part === whole ? "Nearly all" : part} of it comes from outside the servers, mainly from ${main} in ${describeHostingEnvironment(name, isSpecified)}. ${isSame ? "This part is about the same for all options." : "Practices and placement change this part, but more nodes do not."}`,
  ];
}

/** Lists in sentences what would change the recommendation: at most `max`, and one for each input before a second. */
export function listDecisionChanges(
  { recommendation, backupProtection }: PlanResult,
  max = Number.POSITIVE_INFINITY,
): string[] {
  const points = [...(backupProtection?.wouldChangeIf ?? []), ...(recommendation?.wouldChangeIf ?? [])];
  const rank = (i: number): number => points.slice(0, i).filter(({ input }) => input === points[i]!.input).length;
  const shown = points
    .map((_, i) => i)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, max);
  return points.filter((_, i) => shown.includes(i)).map(({ text }) => text);
}

/** A break-even point is "about" right if it was confirmed within this factor. */
const NARROW_RANGE_FACTOR = 1.0201;

/** Describes a break-even point, with the range beyond it in which the result is inconclusive if that is wide. */
export function describeBreakEvenInFull({ input, direction, value, surelyAt, text }: BreakEvenPoint): string {
  if (value === null || surelyAt === null) return text;
  const isWide =
    input === "rto"
      ? direction === "below" && value / surelyAt >= NARROW_RANGE_FACTOR
      : input === "availability" && (1 - value) / (1 - surelyAt) >= NARROW_RANGE_FACTOR;
  if (!isWide) return text;
  const [low, high] = [Math.min(value, surelyAt), Math.max(value, surelyAt)].map((end) =>
    input === "rto" ? formatDuration(end) : formatPercent(end),
  );
  return `${text} Between ${low} and ${high}, the result is inconclusive.`;
}

/** The title of the disruptions that the targets leave out. */
export const UNCOVERED_RISKS_TITLE = "Not covered by the RTO and RPO";

/**
 * Lists how many candidates each objective excludes alone, and where the size search ended if more nodes might have met
 * the availability target.
 */
export function listPlanInfeasibilityReasons({ obstacle, candidates }: PlanResult): string[] {
  const count = candidates.length;
  const excludes = (obstacle?.excludes ?? []).filter(
    ({ candidates: excluded, inconclusive }) => excluded + inconclusive > 0,
  );
  const isTooFew = excludes.some((entry) => entry.objective === "availability" && entry.candidates === count);
  return [
    ...excludes.map((entry) => describeExclusionCount(entry, count)),
    ...(isTooFew && obstacle?.searchEnd ? [obstacle.searchEnd] : []),
  ];
}
