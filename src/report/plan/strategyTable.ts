import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { describeRepairContract } from "../../planner/designs/settingLabels.js";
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
import { getChoice } from "./choiceRows.js";
import {
  type ComparisonRow,
  explainSharedOutages,
  findReference,
  listComparisonRows,
  listVerdictColumns,
} from "./comparisonTable.js";
import { toOptionLetter } from "./costDowntimeChart.js";
import { readAssumptions } from "./currentSetupText.js";
import { findTodayId, type JudgedOption } from "./evaluatedOptions.js";
import { formatDowntimeCost, formatTotalAnnualCost, isDowntimePriced, TOTAL_TITLE } from "./planCosts.js";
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

/** Finds what doing nothing means: the current setup, or else the option without redundancy or new practices. */
export function findBaselineRow(plan: PlanSummary): ComparedOption | undefined {
  const today = findTodayId(plan);
  return plan.comparison?.rows.find(({ id, strategy, practices }) =>
    today === undefined ? strategy === "none" && !practices?.length : id === today,
  );
}

/** Selects doing nothing, and the best option of each other strategy. */
export function selectStrategyRows(plan: PlanResult): StrategyRow[] {
  const all = listComparisonRows(plan);
  const today = findTodayId(plan);
  const nothing = findBaselineRow(plan);
  const baseline = all.find(({ option }) => option.id === nothing?.id);
  const others = all.filter((row) => row !== baseline);
  const rivals = others.filter(
    ({ option, isRecommended }) =>
      isRecommended ||
      (option.isBestOfStrategy && !(option.strategy === "none" && baseline?.option.strategy === "none")),
  );
  const fillers = others
    .filter((row) => !rivals.includes(row))
    .slice(0, Math.max(0, MIN_ROWS - rivals.length - (baseline ? 1 : 0)));
  const todaysLabel = readAssumptions(plan).assumedSafeguards.length > 0 ? "Only add safeguards" : "Do nothing";
  const baselineLabel = today === undefined ? STRATEGY_NAMES.neither : todaysLabel;
  return [
    ...(baseline ? [{ ...baseline, label: baselineLabel }] : []),
    ...others
      .filter((row) => rivals.includes(row) || fillers.includes(row))
      .map((row) => ({ ...row, label: STRATEGY_NAMES[getChoice(row.option)] })),
  ];
}

/** Keeps a browser from breaking "✓ 2h 50m" in a narrow column. */
const breakOnlyAtCommas = (cell: Inline): Span[] =>
  toSpans(cell).map((span) => ({ ...span, text: span.text.replaceAll(/(?<!,) /g, "\u00a0") }));

/** Builds the table that sets doing nothing against DR and HA, with their costs and a mark for each target. */
export function buildStrategyComparison(plan: PlanResult, rows: readonly StrategyRow[]): Section {
  const { currency, comparison } = plan;
  if (!comparison || rows.length === 0) return [];
  const isPriced = rows.some(({ option }) => isDowntimePriced(option));
  const columns = listVerdictColumns(plan);
  const availability = comparison.targets.find(({ objective }) => objective === "availability")?.label;
  const priceLoss = ({ disasterRecovery }: JudgedOption, header: string): Span[] =>
    disasterRecovery?.costPerLoss !== undefined && header === titleSiteLoss(disasterRecovery.lostPlace)
      ? [
          { text: "\n" },
          muted(
            `average\u00a0${formatRoughDuration(disasterRecovery.meanTime!).replace(" ", "\u00a0")}, costs\u00a0${formatRoughMoney(disasterRecovery.costPerLoss, currency)}`,
          ),
        ]
      : [];
  const cells = rows.map(({ label, name, option, downtime, isRecommended }, i): Inline[] => [
    [strong(`${toOptionLetter(i)}. ${label}`), `${isRecommended ? " Recommended." : ""}\n`, muted(name)],
    formatRoughMoney(option.infrastructure, currency),
    downtime,
    ...(isPriced ? [formatDowntimeCost(option, currency), formatTotalAnnualCost(option, currency)] : []),
    ...columns.map(({ cell, header }) => [...breakOnlyAtCommas(cell(option)), ...priceLoss(option, header)]),
  ]);
  const figures = ["Cost per year", "Downtime per year", ...(isPriced ? ["Downtime cost", TOTAL_TITLE] : [])];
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
    heading("Options compared"),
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
  const { serverFailure, disasterRecovery: recovery } = plan.comparison!.rows[0]!;
  if (!recovery) return [];
  return flattenAndDropFalsy(
    `The last two columns show how long the service is down, and how much recent work is lost; ${formatPercent(recovery.share)} of outages end sooner.`,
    describeYearlyRecovery(serverFailure),
    recovery.costPerLoss !== undefined &&
      `A lost ${recovery.lostPlace} is gone for good, unlike one with an outage; no yearly amount in the table includes it.`,
  );
}

/** Says what the downtime and its cost include. */
function explainDowntime(plan: PlanResult, rows: readonly ComparisonRow[]): string[] {
  const counted = describePlanCauses(plan, SERVER_FAILURES);
  const besides = flattenAndDropFalsy(
    rows.some(({ option }) => option.credits) && "refunds to customers (SLA credits)",
    rows.some(({ option }) => option.dataLossCost) && "lost data",
  );
  return flattenAndDropFalsy(
    counted && `Downtime is a long-run average, and ${counted[0]!.toLowerCase()}${counted.slice(1)}.`,
    besides.length > 0 && `The downtime cost includes ${joinWithAnd(besides)}.`,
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
    verdicts.includes("undecided") && "? inconclusive",
    verdicts.includes(null) && "– not evaluated",
    explainOtherMisses(plan, rows).map((text) => text.slice(0, -1)),
  );
  const absent = Object.entries({ neither: "no redundancy", dr: "DR alone", ha: "HA alone" })
    .filter(([strategy]) => rows.every(({ option }) => getChoice(option) !== strategy))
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
