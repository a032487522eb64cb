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
  undecided: "may not meet",
};

/**
 * Says whether the current setup meets the requirements as the user has stated it, and what its figures assume.
 * @param isBrief leaves out a miss that a table of the options already shows.
 */
export function describeCurrentSetup(plan: PlanSummary, isBrief: boolean): string[] {
  const today = findToday(plan);
  if (!today) return plan.todayUnfit === null ? [] : [`The current setup cannot run the workload: ${plan.todayUnfit}.`];
  const current = plan.currentSetup ?? restoreCurrentSetup(today);
  const { assumedSafeguards, isContractAssumed, slowerContract } = current;
  const contract = today.repairContract && describeRepairContract(today.repairContract);
  const assumed = flattenAndDropFalsy<string>(isContractAssumed && contract, assumedSafeguards);
  return flattenAndDropFalsy<string>(
    (today.verdict === "met" || !isBrief) && describeVerdict(today, current),
    assumed.length > 0 && `Today's figures assume what you did not state: ${joinWithAnd(assumed)}.`,
    slowerContract &&
      `The recommendation has ${describeRepairContract(slowerContract)}, which is slower than ${contract}.`,
  );
}

type Assumptions = Omit<CurrentSetup, "lowestCost" | "lowestCostWithDowntime">;

/** A plan from before 0.8.0 has not judged the current setup without the safeguards that it added. */
function restoreCurrentSetup({ safeguards }: OfferedOptionSummary): Assumptions {
  const assumedSafeguards = safeguards?.included.flatMap(({ added, text }) => (added ? text : [])) ?? [];
  const verdict = assumedSafeguards.length > 0 ? "undecided" : "met";
  return { verdict, why: [], assumedSafeguards, isContractAssumed: false, slowerContract: null };
}

function describeVerdict(today: OfferedOptionSummary, { verdict, why, assumedSafeguards }: Assumptions): string {
  if (today.verdict !== "met")
    return `The current setup ${VERBS[today.verdict ?? "undecided"]} the requirements. ${toSentence(today.why[0] ?? "")}`;
  const remedy = assumedSafeguards.length > 0 ? ` Add ${joinWithAnd(assumedSafeguards)}.` : "";
  if (verdict !== "met")
    return `As stated, the current setup ${VERBS[verdict]} the requirements${why[0] ? `: ${why[0]}` : ""}.${remedy}`;
  return today.is.includes("cheapest")
    ? `The recommendation is the current setup${remedy && ", with its safeguards"}.`
    : "The current setup also meets the requirements.";
}
