// The lists on the first page of a decision paper: why, what more money would buy, and what could make it wrong.

import { formatOnceIn } from "../../input/format/frequency.js";
import { wordMessage } from "../../input/format/messages/wordMessage.js";
import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { UncoveredDisruption } from "../../results/planEnvironmentSchemas.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { formatScopeDowntime } from "../assessment/assessmentText.js";
import { nameCountedCauses } from "../assessment/countedCauses.js";
import { capitalize } from "../format/labels.js";
import { describeRecoveryOutcome } from "../format/recoveryPhrases.js";
import { DEFAULTS_NOTE } from "../html/sharedReportParts.js";
import { describeDataThreats } from "../run/dataThreatsText.js";
import { describeAcceptedFaults } from "./acceptedFaults.js";
import { computeBusinessCase } from "./businessCase.js";
import { toOptionLetter } from "./costDowntimeChart.js";
import { findRecommendedResult } from "./decision.js";
import { findTodayId, type JudgedOption, listEvaluatedOptions } from "./evaluatedOptions.js";
import { isDowntimePriced, roundCostParts } from "./planCosts.js";
import { describeLossyFailovers, nameCountedLoss } from "./recoveryText.js";
import { describeWaivers } from "./safeguardsText.js";
import type { StrategyRow } from "./strategyTable.js";

/** Says why the recommendation wins, and why each other option in the table does not. */
export function listPlainReasons(plan: PlanResult, rows: readonly StrategyRow[]): string[] {
  const own = rows.find(({ isRecommended }) => isRecommended)?.option;
  if (!own) return plan.recommendation!.because.map((factor) => wordMessage(factor));
  const count = formatCountWithNoun(listEvaluatedOptions(plan).length, "option");
  const counted = flattenAndDropFalsy(isDowntimePriced(own) && "downtime", nameCountedLoss(plan));
  const basis = counted.length > 0 ? `, counting ${joinWithAnd(counted)}` : "";
  const { cheaperWithRisk, ties } = plan.recommendation!;
  const rank = flattenAndDropFalsy(
    ties.length > 0 ? "there is none cheaper" : "it is the cheapest",
    plan.comparison!.targets.length > 0 && `that ${own.verdict === "met" ? "meets" : "probably meets"} your targets`,
    cheaperWithRisk && "without a new risk",
  ).join(" ");
  const rivals = rows.flatMap(({ option }, i) =>
    option === own
      ? []
      : listObjections(plan, option, own).map((objection) => ({ objection, letter: toOptionLetter(i) })),
  );
  const objections = [...groupBy(rivals, ({ objection }) => objection)].map(
    ([objection, same]) => `${joinWithAnd(same.map(({ letter }) => letter))} ${objection}.`,
  );
  return flattenAndDropFalsy(
    `Of ${count}, ${rank}${basis}.`,
    nameCountedLoss(plan) && !plan.recommendation?.disasterRecovery?.isLossRateStated && "That rate is a guess.",
    objections,
  );
}

/** Warns that the recommendation has no place of recovery, and says when one would pay. */
export function describeExposure(plan: PlanResult, rows: readonly StrategyRow[]): string[] {
  const recovery = plan.recommendation?.disasterRecovery;
  if (recovery?.place !== "new-hardware" || recovery.isRequired) return [];
  return flattenAndDropFalsy(
    `The design is not prepared for a lost ${recovery.lostPlace} (${describeRecoveryOutcome(recovery)}), and no target asks for that.`,
    // If the totals count the loss, the figures that turn the choice say when DR pays.
    !nameCountedLoss(plan) && (weighCoveringRow(plan, rows) ?? recovery.breakEven?.text),
  );
}

/** Says from the table's own figures when its option for a lost site pays; undefined if it has none, or no prices. */
function weighCoveringRow({ notCovered }: PlanResult, rows: readonly StrategyRow[]): string | undefined {
  const id = notCovered?.find((gap) => gap.class === "region")?.design?.id;
  const index = rows.findIndex(({ option }) => option.id === id);
  const own = rows.find(({ isRecommended }) => isRecommended)?.option;
  const cover = rows[index]?.option;
  const [before, after] = [own, cover].map((option) => option?.disasterRecovery?.costPerLoss);
  if (before === undefined || after === undefined) return undefined;
  const extra = roundCostParts(cover!).total - roundCostParts(own!).total;
  if (!(extra > 0 && before > after)) return undefined;
  return `Option ${toOptionLetter(index)} is prepared, and pays if that is likelier than ${formatOnceIn((before - after) / extra)}.`;
}

/** Lists what speaks against an option, as predicates that suit one option or several. */
function listObjections(plan: PlanResult, option: JudgedOption, own: JudgedOption): string[] {
  const { verdicts, serverFailure, disasterRecovery } = option;
  const badDays = flattenAndDropFalsy(
    serverFailure?.verdict === "missed" && "for a failed server",
    disasterRecovery?.verdict === "missed" && `for a lost ${disasterRecovery.lostPlace}`,
  );
  const missed = plan.comparison!.targets.filter(
    ({ objective }) => verdicts[objective] === "missed" && !(badDays.length > 0 && ["rto", "rpo"].includes(objective)),
  );
  const misses = [
    ...badDays.map((day) => `would miss the target ${day}`),
    ...missed.map(({ objective, label }) =>
      objective === "budget" ? "would exceed the budget" : `would miss the ${label} target`,
    ),
  ];
  if (misses.length > 0) return misses;
  if (Object.values(verdicts).includes("inconclusive")) return ["may miss a target"];
  if (option.id === findTodayId(plan) && computeBusinessCase(plan)?.isLowerBound)
    return ["would cost more with the contract and the safeguards that are assumed for it"];
  const extra = roundCostParts(option).total - roundCostParts(own).total;
  const basis = isDowntimePriced(own) ? " in total" : "";
  return extra > 0 ? [`would cost ${formatMoneyAmount(extra, plan.currency)} a year more${basis}`] : [];
}

/** Lists the faster recoveries that a little more money buys, and the price of each risk that the targets leave out. */
export function listUpgrades(plan: PlanResult, rows: readonly StrategyRow[]): string[] {
  const { notCovered = [], recommendation } = plan;
  const own = roundEstimatedCost(findRecommendedResult(plan)!.infrastructure);
  const describePrice = ({ label, design, extraCostPerYear }: UncoveredDisruption): string => {
    // A reader will subtract the costs in the table, so these are the rounded ones.
    const extra = design && extraCostPerYear ? roundEstimatedCost(design.infrastructure) - own : extraCostPerYear!;
    const row = rows.findIndex(({ option }) => option.id === design?.id);
    const option = row < 0 ? "" : ` (option ${toOptionLetter(row)})`;
    return `Covering ${label}${option} costs ${formatRoughMoney(extra || extraCostPerYear!, plan.currency)} a year more to run.`;
  };
  const coverable = notCovered.filter(({ extraCostPerYear }) => extraCostPerYear !== null);
  const free = coverable.filter(({ extraCostPerYear }) => extraCostPerYear! < 1);
  const prices = unique(coverable.filter((risk) => !free.includes(risk)).map(describePrice));
  const them = prices.length > 1 ? "them" : "it";
  return flattenAndDropFalsy(
    prices.length > 0 &&
      `${prices.join(" ")} The plan leaves ${them} out only because your targets do not name ${them}.`,
    recommendation!.disasterRecovery?.faster?.map(({ text }) => text),
    free.length > 0 &&
      `Recovery from ${joinWithAnd(unique(free.map(({ label }) => label)), "or")} can probably meet your targets without more money.`,
  );
}

/** Lists what a reader must know before relying on the recommendation, the most important first. */
export function listDoubts(plan: PlanResult): string[] {
  const { recommendation, notCovered = [], assumed, backupProtection } = plan;
  const { text, decisive = [] } = recommendation!.robustness ?? {};
  const [first, ...others] = decisive.map((one) => one.text);
  const beyond = unique(notCovered.flatMap(({ label, extraCostPerYear }) => (extraCostPerYear === null ? label : [])));
  return flattenAndDropFalsy(
    describeWaivers(recommendation),
    describeLossyFailovers(plan),
    describeAcceptedFaults(recommendation!.acceptedFaults),
    describeDataThreats(backupProtection?.threats),
    beyond.length > 0 && `Recovery from ${joinWithAnd(beyond, "or")} would miss your targets with every option.`,
    first ?? text ?? (assumed && `${DEFAULTS_NOTE} ${toSentence(assumed)}`),
    describeForecastAccuracy(plan),
    recommendation!.writeLatency && wordMessage(recommendation!.writeLatency),
    others,
  );
}

function describeForecastAccuracy({ assessment, scope }: PlanResult): string {
  return assessment && scope !== "production" && assessment.environment !== "none"
    ? `${capitalize(nameCountedCauses([assessment], "production"))}, which the table leaves out, expect about ${formatScopeDowntime(assessment, "production")} of downtime a year. That forecast can be off several times over.`
    : "Downtime in production is a rough forecast that can be off by a factor of several.";
}
