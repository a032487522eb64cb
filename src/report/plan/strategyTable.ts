import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { describeRepairContract } from "../../planner/designs/settingLabels.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { ComparedOption, PlanResult } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { describePlanCauses, SERVER_FAILURES } from "../assessment/countedCauses.js";
import {
  heading,
  type Inline,
  muted,
  paragraph,
  type Section,
  type Span,
  strong,
  table,
  toSpans,
} from "../format/document.js";
import { describeYearlyRecovery, titleSiteLoss } from "../format/recoveryPhrases.js";
import { COSTS_NOTE } from "../html/sharedReportParts.js";
import { listChoiceRows } from "./choiceRows.js";
import {
  type ComparisonRow,
  explainSharedOutages,
  findReference,
  listComparisonRows,
  listCostColumns,
  listVerdictColumns,
  withoutAssumedPasses,
} from "./comparisonTable.js";
import { toOptionLetter } from "./costDowntimeChart.js";
import { findTodayId, type JudgedOption } from "./evaluatedOptions.js";
import { computeAvoidedLoss, isDowntimePriced } from "./planCosts.js";
import { describeThreatRates, explainOtherMisses } from "./recoveryText.js";

const STRATEGY_NAMES = {
  neither: "Neither",
  dr: "Disaster recovery (DR)",
  ha: "High availability (HA)",
  both: "Both",
} as const;

/** An option on the first page, labeled with its strategy. */
export type StrategyRow = ComparisonRow & { readonly label: string };

/** If constraints leave fewer strategies, other options fill the table up to this many rows. */
const MIN_ROWS = 3;

/** Finds what doing nothing means: the current setup, or else the option with neither HA nor DR. */
export function findBaselineRow(plan: PlanSummary): ComparedOption | undefined {
  const today = findTodayId(plan);
  const { rows = [], choices } = plan.comparison ?? {};
  if (today !== undefined) return rows.find(({ id }) => id === today);
  if (choices) return listChoiceRows(plan).find(({ choice }) => choice === "neither")?.option;
  return rows.find(({ choice, practices }) => choice === "neither" && !practices?.length);
}

/** Selects the current setup, and the best design of each choice. */
export function selectStrategyRows(plan: PlanResult): StrategyRow[] {
  const all = listComparisonRows(plan);
  const today = findTodayId(plan);
  const choices = listChoiceRows(plan).map(({ option: { id } }) => all.find(({ option }) => option.id === id)!);
  const todays = all.filter((row) => row.option.id === today && !choices.includes(row));
  return (choices.length > 0 ? [...todays, ...choices] : selectBestOfStrategies(plan, all)).map((row) => {
    const name = STRATEGY_NAMES[row.option.choice];
    return {
      ...(todays.includes(row) ? withoutAssumedPasses(plan, row) : row),
      label: todays.includes(row) ? "Today" : `${name}${row.option.id === today ? ", as today" : ""}`,
      isRecommended: row.isRecommended && !plan.comparison!.dependsOnPrice,
    };
  });
}

/** Selects doing nothing and the best option of each other strategy, for a plan that does not list the four choices. */
function selectBestOfStrategies(plan: PlanResult, all: readonly ComparisonRow[]): ComparisonRow[] {
  const nothing = findBaselineRow(plan);
  const baseline = all.find(({ option }) => option.id === nothing?.id);
  const others = all.filter((row) => row !== baseline);
  const rivals = others.filter(
    ({ option, isRecommended }) =>
      isRecommended ||
      (option.isBestOfStrategy && !(option.choice === "neither" && baseline?.option.choice === "neither")),
  );
  const fillers = others
    .filter((row) => !rivals.includes(row))
    .slice(0, Math.max(0, MIN_ROWS - rivals.length - (baseline ? 1 : 0)));
  return [...(baseline ? [baseline] : []), ...others.filter((row) => rivals.includes(row) || fillers.includes(row))];
}

/** Keeps a browser from breaking "✓ 2h 50m" in a narrow column. */
const breakOnlyAtCommas = (cell: Inline): Span[] =>
  toSpans(cell).map((span) => ({ ...span, text: span.text.replaceAll(/(?<!,) /g, "\u00a0") }));

const nameRow = ({ label }: StrategyRow, i: number): Span => strong(`${toOptionLetter(i)}. ${label}`);

const describeRow = (row: StrategyRow, i: number, remark = ""): Inline => [
  nameRow(row, i),
  `${row.isRecommended ? " (recommended)" : remark}\n`,
  muted(row.design),
];

const arePriced = (rows: readonly StrategyRow[]): boolean => rows.some(({ option }) => isDowntimePriced(option));

const VERDICT_REMARKS = { met: "", missed: " (misses a target)", inconclusive: " (may miss a target)" } as const;

/** Builds the table of the loss that each choice avoids, and of the costs that add up to its total. Empty if downtime has no price. */
export function buildAvoidedLossSection(plan: PlanResult, rows: readonly StrategyRow[]): Section {
  if (!arePriced(rows)) return [];
  const { currency } = plan;
  const baseline = rows.find(({ option }) => option.id === findBaselineRow(plan)?.id)?.option;
  const formatAvoided = (option: JudgedOption): string => {
    const loss = computeAvoidedLoss(option, baseline!);
    return option === baseline ? "–" : `${loss < 0 ? "-" : ""}${formatMoneyAmount(Math.abs(loss), currency)}`;
  };
  const columns = [
    ...(baseline ? [{ header: "Loss avoided", cell: formatAvoided }] : []),
    ...listCostColumns(rows, currency),
  ];
  const priced = rows.find(({ option }) => option.siteLossCost !== undefined)?.option.disasterRecovery;
  const place = priced && getPricedPlace(priced);
  const besides = flattenAndDropFalsy(
    rows.some(({ option }) => option.credits) && "refunds to customers (SLA credits)",
    rows.some(({ option }) => option.dataLossCost) && "lost data",
  );
  const legend = flattenAndDropFalsy(
    `All amounts are per year. The total adds to the cost the expected losses from outages${place ? ` and from a lost ${place}` : ""}.`,
    baseline &&
      `The loss avoided is by how much those are lower than in option ${toOptionLetter(rows.findIndex(({ option }) => option === baseline))}.`,
    besides.length > 0 && `The loss from outages includes ${joinWithAnd(besides)}.`,
  );
  return [
    heading(baseline ? "What each choice avoids and costs" : "What each choice costs"),
    table(
      rows.map((row, i) => [
        describeRow(row, i, VERDICT_REMARKS[row.option.verdict]),
        ...columns.map(({ cell }) => cell(row.option)),
      ]),
      {
        header: ["Option", ...columns.map(({ header }) => header)],
        highlight: rows.findIndex(({ isRecommended }) => isRecommended),
      },
    ),
    paragraph(muted(legend.join(" "))),
  ];
}

/** Builds the table of each choice's downtime and recoveries, with a mark for each target. If downtime has no price, it has the costs too. */
export function buildStrategyComparison(plan: PlanResult, rows: readonly StrategyRow[]): Section {
  const { currency, comparison } = plan;
  if (!comparison || rows.length === 0) return [];
  const isPriced = arePriced(rows);
  const columns = listVerdictColumns(plan);
  const availability = comparison.targets.find(({ objective }) => objective === "availability")?.label;
  const priceLoss = ({ disasterRecovery }: JudgedOption, header: string): Span[] =>
    disasterRecovery?.costPerLoss !== undefined && header === titleSiteLoss(getPricedPlace(disasterRecovery))
      ? [
          { text: "\n" },
          muted(
            `average\u00a0${formatRoughDuration(disasterRecovery.meanTime!).replace(" ", "\u00a0")}, costs\u00a0${formatRoughMoney(disasterRecovery.costPerLoss, currency)}`,
          ),
        ]
      : [];
  const cells = rows.map((row, i): Inline[] => [
    ...(isPriced ? [nameRow(row, i)] : [describeRow(row, i), formatRoughMoney(row.option.infrastructure, currency)]),
    row.downtime,
    ...columns.map(({ cell, header }) => [...breakOnlyAtCommas(cell(row.option)), ...priceLoss(row.option, header)]),
  ]);
  const figures = [...(isPriced ? [] : ["Cost per year"]), "Downtime per year"];
  const targets = columns.some(({ target }) => target)
    ? [
        [
          muted("Your targets"),
          ...figures.map(() => ""),
          ...columns.map(({ target }) => breakOnlyAtCommas(muted(target))),
        ],
      ]
    : [];
  const recommended = rows.findIndex(({ isRecommended }) => isRecommended);
  return [
    heading(isPriced ? "How each choice recovers" : "Options compared"),
    table([...targets, ...cells], {
      header: [
        "Option",
        ...figures,
        ...columns.map(({ header }) => (header === availability ? `${header} uptime` : header)),
      ],
      highlight: recommended < 0 ? recommended : targets.length + recommended,
    }),
    paragraph(muted(buildLegend(plan, rows))),
  ];
}

/** Says what the figures of a bad day mean, and which amounts count it. */
function explainBadDays(plan: PlanResult): string[] {
  const { serverFailure, disasterRecovery: recovery, siteLossCost } = plan.comparison!.rows[0]!;
  if (!recovery) return [];
  return flattenAndDropFalsy(
    `The last two columns show how long the service is down, and how much recent work is lost; ${formatPercent(recovery.share)} of outages end sooner.`,
    describeYearlyRecovery(serverFailure),
    recovery.costPerLoss !== undefined &&
      `A lost ${getPricedPlace(recovery)} is gone for good, unlike one with an outage; ${siteLossCost === undefined ? "no yearly figure includes it" : "the totals include it, and the downtime per year does not"}.`,
  );
}

/** Says what the downtime includes. */
function explainDowntime(plan: PlanResult, rows: readonly ComparisonRow[]): string[] {
  const counted = describePlanCauses(plan, SERVER_FAILURES);
  return flattenAndDropFalsy(
    counted && `Downtime is a long-run average, and ${counted[0]!.toLowerCase()}${counted.slice(1)}.`,
    describeThreatRates(plan),
    explainSharedOutages(rows),
  );
}

function buildLegend(plan: PlanResult, rows: readonly ComparisonRow[]): string {
  const { services } = plan;
  const contract = findReference(plan)?.repairContract;
  const verdicts = rows.flatMap((row) => row.verdicts);
  const marks = flattenAndDropFalsy(
    "✓ target met",
    "✗ missed",
    verdicts.includes("inconclusive") && "? inconclusive",
    verdicts.includes(null) && "– not evaluated",
    explainOtherMisses(plan, rows).map((text) => text.slice(0, -1)),
  );
  const absent = Object.entries({ neither: "no redundancy", dr: "DR alone", ha: "HA alone" })
    .filter(([choice]) => rows.every(({ option }) => option.choice !== choice))
    .map(([, name]) => name);
  return flattenAndDropFalsy(
    verdicts.length > 0 && `${marks.join(", ")}.`,
    explainBadDays(plan),
    explainDowntime(plan, rows),
    contract && `Unless noted, options include ${describeRepairContract(contract)}.`,
    COSTS_NOTE,
    "Figures are rounded; s, m, h and d are seconds, minutes, hours and days.",
    services > 1 && `Costs are for all ${services} services, and downtime is per service.`,
    absent.length > 0 && `Not evaluated for this service: ${joinWithAnd(absent)}.`,
  ).join(" ");
}
