import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { describeRepairContract } from "../../planner/designs/settingLabels.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { CurrentSetup } from "../../results/currentSetupSchema.js";
import type { OfferedOptionSummary, PlanSummary } from "../../results/planSummary.js";

export const findToday = ({ options }: PlanSummary): OfferedOptionSummary | undefined =>
  options.find(({ is }) => is.includes("today"));

const VERBS: Readonly<Record<ObjectiveVerdict, string>> = {
  met: "meets",
  missed: "does not meet",
  inconclusive: "may not meet",
};

/**
 * Says whether the current setup meets the requirements as the user has stated it, and what its figures assume.
 * @param isBrief leaves out a miss that a table of the options already shows.
 */
export function describeCurrentSetup(plan: PlanSummary, isBrief: boolean): string[] {
  const today = findToday(plan);
  if (!today) return plan.todayUnfit === null ? [] : [`The current setup cannot run the workload: ${plan.todayUnfit}.`];
  const current = plan.currentSetup!;
  const { slowerContract } = current;
  const contract = today.repairContract && describeRepairContract(today.repairContract);
  const gap = describeGapInSafeguards(plan);
  // Without a target, every design meets the requirements.
  const hasVerdict = plan.comparison?.targets.length !== 0 || today.verdict !== "met" || today.is.includes("cheapest");
  const sentences = flattenAndDropFalsy<string>(
    gap ?? (hasVerdict && (today.verdict === "met" || !isBrief) && describeVerdict(today, current)),
    describeTodaysAssumptions(plan),
    slowerContract &&
      `The recommendation has ${describeRepairContract(slowerContract)}, which is slower than ${contract}.`,
  );
  return sentences.length > 0 ? [sentences.join(" ")] : [];
}

/** Names what the figures of the current setup assume; undefined if the user has stated it all. */
export function describeTodaysAssumptions(plan: PlanSummary): string | undefined {
  if (!plan.currentSetup) return undefined;
  const { assumedSafeguards, isContractAssumed } = plan.currentSetup;
  const contract = findToday(plan)?.repairContract;
  const assumed = flattenAndDropFalsy<string>(
    describeGapInSafeguards(plan) ? "these" : assumedSafeguards,
    isContractAssumed && contract && describeRepairContract(contract),
  );
  return assumed.length > 0 ? `Today's figures assume ${joinWithAnd(assumed)}, which you did not state.` : undefined;
}

/** Says what to add, if the current setup meets the requirements only with the safeguards that its figures assume. */
export function describeGapInSafeguards(plan: PlanSummary): string | undefined {
  const today = findToday(plan);
  if (today?.verdict !== "met") return undefined;
  const current = plan.currentSetup!;
  if (current.verdict === "met" || current.assumedSafeguards.length === 0) return undefined;
  return `${describeVerdict(today, current)} Add ${joinWithAnd(current.assumedSafeguards)}.`;
}

function describeVerdict(today: OfferedOptionSummary, { verdict, why, assumedSafeguards }: CurrentSetup): string {
  if (today.verdict !== "met")
    return `The current setup ${VERBS[today.verdict]} the requirements. ${toSentence(today.why[0] ?? "")}`;
  if (verdict !== "met")
    return `As stated, the current setup ${VERBS[verdict]} the requirements${why[0] ? `: ${why[0]}` : ""}.`;
  return today.is.includes("cheapest")
    ? `The recommendation is the current setup${assumedSafeguards.length > 0 ? ", with safeguards added" : ""}.`
    : "The current setup also meets the requirements.";
}
