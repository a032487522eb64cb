// The table of a plan's answer: the four choices, or the main options of a job.

import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatPercentile } from "../../input/units/fraction.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { describeRepairContract } from "../../planner/designs/settingLabels.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { cannotAdvance } from "../../study/workload/gpuJob.js";
import type { Span } from "../format/document.js";
import { type Inline, muted, paragraph, type Section, table } from "../format/document.js";
import { describePercentile, describeYearlyRecovery } from "../format/recoveryPhrases.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { CHOICE_NAMES, listChoiceRows, nameChoiceDesign, USUAL_CONTRACT } from "../plan/choiceRows.js";
import {
  type ComparisonRow,
  findReference,
  formatOptionDowntime,
  listComparisonRows,
  listCostColumns,
  selectMainRows,
  withoutAssumedPasses,
} from "../plan/comparisonTable.js";
import { findRecommendedResult } from "../plan/decision.js";
import type { JudgedOption } from "../plan/evaluatedOptions.js";
import { findTodayId } from "../plan/evaluatedOptions.js";
import { isDowntimePriced, roundCostParts } from "../plan/planCosts.js";
import type { OptionColumn } from "../plan/recoveryText.js";
import { describeThreatRates, explainOtherMisses, listRecoveryColumns } from "../plan/recoveryText.js";
import { describeDowntimeBasis } from "./downtimeByScope.js";

/** The most options in the table, unless more are the best of a strategy, a near miss or the current setup. */
const MAX_OPTIONS = 4;

/** Lists the columns for the targets other than the RTO, the RPO and the availability, which have their own. */
const listOtherTargets = (plan: PlanSummary) =>
  (plan.comparison?.targets ?? []).filter(
    ({ objective }) =>
      !["availability", ...(listRecoveryColumns(plan).length > 0 ? ["rto", "rpo"] : [])].includes(objective),
  );

/** Whether the table has a column for a lost site. That of a job has none. */
export const showsSiteLoss = (plan: PlanSummary): boolean => listRecoveryColumns(plan).length > 0;

/** Lists a row for each choice and one for today's setup, or else the main options. */
export function selectRows(plan: PlanSummary): ComparisonRow[] {
  const choices = listChoiceRows(plan);
  if (choices.length === 0) return selectMainRows(plan, MAX_OPTIONS);
  const all = listComparisonRows(plan);
  const today = all.find(({ option }) => option.id === findTodayId(plan));
  return [
    ...(today ? [{ ...withoutAssumedPasses(plan, today), name: "Today", isRecommended: false }] : []),
    ...choices.map(({ choice, option: { id } }) => ({
      ...all.find(({ option }) => option.id === id)!,
      name: CHOICE_NAMES[choice],
    })),
  ];
}

/** Names the design of each choice, except the one that the conclusion has named. */
const describeChoices = (plan: PlanSummary): string[] =>
  listChoiceRows(plan)
    .filter(({ option }) => option.id !== plan.recommendation?.candidate.id)
    .map(({ choice, option }) => `${CHOICE_NAMES[choice]}: ${nameChoiceDesign(plan, option)}.`);

/** Says why the arrow is not on the lowest total that meets the targets, if it is not. */
function explainTie(rows: readonly ComparisonRow[]): string | undefined {
  const own = rows.find(({ isRecommended }) => isRecommended)?.option;
  const isLower = ({ option, name }: ComparisonRow): boolean =>
    name !== "Today" && option.verdict === "met" && roundCostParts(option).total < roundCostParts(own!).total;
  return own && isDowntimePriced(own) && rows.some(isLower)
    ? "The lowest totals are equal within their error."
    : undefined;
}

/** Names the options whose figures come from a simulation. */
function describeSimulatedRows({ candidates }: PlanSummary, rows: readonly ComparisonRow[]): string[] {
  const simulated = rows.filter(({ option }) =>
    candidates.some(({ id, fallback, solver }) => id === option.id && fallback && usesSimulation(solver)),
  );
  if (simulated.length === 0) return [];
  return [
    simulated.length === rows.length
      ? "All are simulated."
      : `Simulated: ${simulated.map(({ name }) => name).join("; ")}.`,
  ];
}

/** Names the repair contract that the rows leave out, if one of them has no standby and so waits for the repair. */
function nameAssumedContract(plan: PlanSummary, rows: readonly ComparisonRow[]): string | undefined {
  const contract = listChoiceRows(plan).length > 0 ? USUAL_CONTRACT : findReference(plan)?.repairContract;
  // The conclusion names any other contract of the recommendation.
  if (!contract || (plan.recommendation && contract !== USUAL_CONTRACT)) return undefined;
  const shown = plan.comparison!.rows.filter(({ id }) => rows.some(({ option }) => option.id === id));
  const contracts = shown.flatMap(({ nodes, repairContract }) => (nodes === 1 ? [repairContract] : []));
  if (!contracts.includes(contract)) return undefined;
  if (contract !== USUAL_CONTRACT) return describeRepairContract(contract);
  return `${contract} repairs${contracts.every((one) => one === contract) ? "" : ", unless noted"}`;
}

/** Says which percentile the times in the table are, and which repair contract they assume. */
function describeTimes(plan: PlanSummary, rows: readonly ComparisonRow[]): string[] {
  const contract = nameAssumedContract(plan, rows);
  const { serverFailure, disasterRecovery } = plan.comparison!.rows[0]!;
  const hasTimes = listRecoveryColumns(plan).length > 0;
  const yearly = hasTimes && describeYearlyRecovery(serverFailure);
  if (!hasTimes || yearly) return flattenAndDropFalsy(yearly, contract && `Times assume ${contract}.`);
  const { share } = disasterRecovery!;
  return [contract ? `Times (${formatPercentile(share)}) assume ${contract}.` : describePercentile(share)];
}

/** Builds the table of a plan's answer, with its legend. */
export function buildOptionsTable(plan: PlanSummary): Section {
  const { currency, comparison } = plan;
  const withSite = showsSiteLoss(plan);
  const rows = selectRows(plan);
  if (rows.length === 0) return [];
  const availability = comparison!.targets.find(({ objective }) => objective === "availability");
  const mark = (option: JudgedOption, objective: string): Span => {
    const verdict = option.verdicts[objective as keyof JudgedOption["verdicts"]];
    return verdict ? markVerdict(verdict) : muted("–");
  };
  const showsDowntime = availability !== undefined || !withSite;
  const costs = listCostColumns(rows, currency);
  const hasChoices = listChoiceRows(plan).length > 0;
  const halves = listRecoveryColumns(plan, hasChoices && costs.length > 1).slice(0, withSite ? 2 : 1);
  // The cost beside it explains a missed budget.
  const unquantified: string[] = listOtherTargets(plan).flatMap(({ objective }) =>
    objective === "budget" ? [] : objective,
  );
  const columns = flattenAndDropFalsy<OptionColumn<JudgedOption>>(
    costs,
    showsDowntime && {
      header: "Downtime/yr",
      target: availability?.label ?? "",
      cell: (option) => {
        const downtime = formatOptionDowntime(plan, option);
        return availability ? [mark(option, "availability"), ` ${downtime}`] : downtime;
      },
    },
    listOtherTargets(plan).map(({ objective, label }) => ({
      header: label,
      target: "",
      cell: (option: JudgedOption) => [
        mark(option, objective),
        unquantified.includes(objective) && option.missReasons?.[objective] ? "*" : "",
      ],
    })),
    halves,
  );
  const targets = columns.some(({ target }) => target)
    ? [[muted("Your targets"), ...columns.map(({ target }) => muted(target))]]
    : [];
  const cells = rows.map(({ name, option }): Inline[] => [name, ...columns.map(({ cell }) => cell(option))]);
  const isStalled = cannotAdvance(findRecommendedResult(plan)?.gpuJob);
  const recommended = isStalled ? -1 : rows.findIndex(({ isRecommended }) => isRecommended);
  const legend = flattenAndDropFalsy(
    describeChoices(plan),
    explainTie(rows),
    rows.some(({ verdicts, option }) =>
      [...verdicts, option.serverFailure?.verdict, option.disasterRecovery?.verdict].includes("inconclusive"),
    ) && "? is inconclusive.",
    explainOtherMisses(plan, rows, unquantified),
    describeTimes(plan, rows),
    costs.length > 1 && "Losses are per year.",
    describeThreatRates(plan),
    showsDowntime && plan.assessment && describeDowntimeBasis(plan.assessment),
    describeSimulatedRows(plan, rows),
  );
  return [
    table([...targets, ...cells], {
      header: [hasChoices ? "" : "Option", ...columns.map(({ header }) => header)],
      stackable: halves.map((half) => 1 + columns.indexOf(half)),
      highlight: recommended < 0 ? recommended : targets.length + recommended,
    }),
    ...(legend.length > 0 ? [paragraph(muted(legend.join(" ")), { indent: 2 })] : []),
  ];
}
