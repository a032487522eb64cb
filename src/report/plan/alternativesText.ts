import { formatDurationEstimate, formatMoneyEstimate, formatNinesEstimate } from "../../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatP99Latency } from "../../objectives/latencyP99.js";
import { formatAddedDataSafeguards } from "../../planner/advice/explanation/explainSafeguards.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import { describeCandidate, formatCandidate } from "../../planner/designs/candidateNames.js";
import { describeRepairContract } from "../../planner/designs/settingLabels.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type {
  CandidateResult,
  OfferedOptionReason,
  OfferedPlanOption,
  PlanResult,
} from "../../results/planResultSchema.js";
import type { OfferedOptionSummary, PlanSummary } from "../../results/planSummary.js";
import type { Estimate } from "../../results/runResult.js";
import { type Inline, list, type Section, table, titledSection } from "../format/document.js";
import {
  capitalize,
  formatCauseLabel,
  formatPhaseLabel,
  formatShareList,
  formatTargetLabel,
  formatWholePercent,
} from "../format/labels.js";
import type { TableColumn } from "../format/tableColumns.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { describeCurrentSetup, findToday } from "./currentSetupText.js";
import { findRecommendedResult, isRuledOut } from "./decision.js";
import { isDowntimePriced, roundCostParts } from "./planCosts.js";

const KIND_LABELS: Readonly<Record<OfferedOptionReason, string>> = {
  cheapest: "recommendation",
  bestForBudget: "most available option within the budget",
  nearestInBudget: "closest option within the budget",
  leastChange: "smallest change that meets the requirements",
  today: "current setup",
};

/**
 * Describes in sentences the options for a budget or a current setup, and what else the recommendation is best at.
 * @param isBrief leaves out what a table of the options already shows about the current setup.
 */
export function describeOfferedOptions(plan: PlanSummary, isBrief: boolean): string[] {
  const describe = (option: OfferedOptionSummary): string[] => {
    const is = option.is.filter((kind) => kind !== "today" || option.is.some((other) => other.endsWith("Budget")));
    // A current setup that meets the requirements needs no change, apart from its safeguards.
    const isOffered = is.some(
      (kind) => kind !== "cheapest" && !(kind === "leastChange" && findToday(plan)?.verdict === "met"),
    );
    return isOffered ? [describeOption({ ...option, is }, plan)] : [];
  };
  return [...describeCurrentSetup(plan, isBrief), ...plan.options.flatMap(describe)];
}

function describeOption(option: OfferedOptionSummary, plan: PlanSummary): string {
  const { is, changes, practices, verdict, why } = option;
  const names = joinWithAnd(is.flatMap((kind) => (kind === "cheapest" ? [] : `the ${KIND_LABELS[kind]}`)));
  const safeguards = formatAddedDataSafeguards(option.safeguards);
  // The last change is to provide the safeguards, which get a sentence of their own.
  const changed = (safeguards ? changes?.slice(0, -1) : changes) ?? [];
  const steps = joinWithAnd(
    changed.length === 1 && practices?.length ? ["keep the current cluster", ...changed] : changed,
  );
  const how = is.includes("leastChange") && steps ? ` To get there, ${steps}.` : "";
  if (is.includes("cheapest")) return `The recommendation is also ${names}.${how}`;
  const caveat =
    verdict === "met"
      ? ""
      : `${verdict === "missed" ? "does" : "may"} not meet the requirements.${isRuledOut(option, plan) ? ` ${toSentence(why[0] ?? "")}` : ""}`;
  const needs =
    safeguards && safeguards !== formatAddedDataSafeguards(findToday(plan)?.safeguards)
      ? ` That design needs ${safeguards}.`
      : "";
  const { repairContract } = option;
  const isOtherContract = repairContract && repairContract !== plan.recommendation?.candidate.repairContract;
  const contract = isOtherContract ? `, with ${describeRepairContract(repairContract)}` : "";
  if (is.length === 1 && how)
    return `${capitalize(names)} is to ${steps} (${formatRoughMoney(option.infrastructure, plan.currency)} a year${contract}).${describeSurcharge(option, plan)}${needs}`;
  return `${capitalize(names)} is ${describeCandidate(option)}.${caveat && ` It ${caveat}`}${how}`;
}

/** Says what the fewer steps of the smallest change cost, since a reader may take "smallest" for "cheapest". */
function describeSurcharge(option: OfferedOptionSummary, plan: PlanSummary): string {
  const own = findRecommendedResult(plan)!;
  const toRun = roundEstimatedCost(option.infrastructure) - roundEstimatedCost(own.infrastructure);
  const [extra, basis] =
    toRun > 0 || !isDowntimePriced(own)
      ? [toRun, ""]
      : [roundCostParts(option).total - roundCostParts(own).total, " with expected losses"];
  return extra > 0
    ? ` That takes fewer steps than the recommendation, but costs ${formatRoughMoney(extra, plan.currency)} a year more${basis}.`
    : "";
}

/** The number of downtime causes shown per option. */
const MAX_CAUSES = 2;

/** Builds a table with a column per offered option, including its result for every target. */
export function buildOfferedOptionsSection(plan: PlanResult): Section {
  const { options, currency, services } = plan;
  const row = (name: string, cell: (option: OfferedPlanOption) => Inline): Inline[] => [name, ...options.map(cell)];
  const rows = [
    row("Design", (option) => formatCandidate(option)),
    ...(options[0]?.objectives ?? []).map(({ name, asked }) =>
      row(`${formatTargetLabel(name)}: ${asked}`, (option) => {
        const outcome = option.objectives.find((outcome) => outcome.name === name);
        return outcome ? [markVerdict(outcome.verdict), ` ${outcome.got}`] : "";
      }),
    ),
    ...(options.some(({ changes }) => changes?.length)
      ? [row("Changes", ({ changes }) => changes?.join("; ") || "none")]
      : []),
    row("Nines", ({ nines }) => formatNinesEstimate(nines)),
    row(`Downtime/year${services > 1 ? " per service" : ""}`, ({ downtimePerYear }) =>
      formatDurationEstimate(downtimePerYear),
    ),
    row("Infrastructure/year", ({ infrastructure }) => formatMoneyAmount(infrastructure, currency)),
    ...(options.some(({ outageCost, credits }) => outageCost || credits)
      ? [row("Total cost/year", ({ total }) => formatMoneyEstimate(total, currency))]
      : []),
    ...(options.some(({ underLoad }) => underLoad) ? PEAK_LOAD_COLUMNS.map(([name, cell]) => row(name, cell)) : []),
    row("By cause", ({ downtimeByOrigin }) => formatTopShares(downtimeByOrigin, formatCauseLabel)),
    row("By phase", ({ downtimeByPhase }) => formatTopShares(downtimeByPhase, formatPhaseLabel)),
  ];
  const header = row("", ({ is }) => capitalize(is.map((kind) => KIND_LABELS[kind]).join(", ")));
  return titledSection(
    "Results in detail",
    table(options.length === 0 ? [] : rows, { header }),
    list(describeOfferedOptions(plan, false)),
  );
}

function formatTopShares(parts: Readonly<Record<string, Estimate>>, formatLabel: (key: string) => string): string {
  const observed = Object.entries(parts).flatMap(([key, { mean }]) => (mean ? [{ name: formatLabel(key), mean }] : []));
  const total = observed.reduce((sum, { mean }) => sum + mean, 0);
  const shares = observed.map(({ name, mean }) => ({ name, share: mean / total })).sort((a, b) => b.share - a.share);
  return formatShareList(shares, MAX_CAUSES);
}

/** The columns for a candidate at peak load, shown if a demand is specified. */
export const PEAK_LOAD_COLUMNS: readonly TableColumn<Pick<CandidateResult, "underLoad">>[] = [
  ["Peak utilization", ({ underLoad }) => (underLoad ? formatUtilization(underLoad.utilisation) : "")],
  ["p99 latency", ({ underLoad }) => (underLoad ? formatP99Latency(underLoad) : "")],
  [
    "With one node down",
    ({ underLoad }) => {
      if (!underLoad) return "";
      const { oneLost } = underLoad;
      return oneLost ? `${formatUtilization(oneLost.utilisation)}, ${formatP99Latency(oneLost)}` : "service is down";
    },
  ],
];

/** Unlike a share, utilization can exceed 100%. */
const formatUtilization = (utilization: number): string =>
  utilization > 1 ? `${Math.round(100 * utilization)}%` : formatWholePercent(utilization);
