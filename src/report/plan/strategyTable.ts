import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { ComparedOption, PlanResult } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { formatScopeDowntime } from "../assessment/assessmentText.js";
import { describePlanCauses, nameCountedCauses, SERVER_FAILURES } from "../assessment/countedCauses.js";
import { heading, type Inline, muted, paragraph, type Section, strong, table, toSpans } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { COSTS_NOTE } from "../html/sharedReportParts.js";
import { describeAssumedSafeguards } from "./alternativesText.js";
import { type ComparisonRow, explainSharedOutages, listComparisonRows, listVerdictColumns } from "./comparisonTable.js";
import { toOptionLetter } from "./costDowntimeChart.js";
import { findTodayId } from "./evaluatedOptions.js";
import { isDowntimePriced } from "./planCosts.js";
import { explainOtherMisses } from "./recoveryText.js";

const STRATEGY_NAMES = {
  none: "No redundancy",
  dr: "Disaster recovery (DR)",
  ha: "High availability (HA)",
  "ha+dr": "HA and DR",
} as const;

const DEFINITIONS: Readonly<Record<string, string>> = {
  rto: "RTO is the longest acceptable outage.",
  rpo: "RPO is the most data that may be lost, measured in time.",
};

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
  // Building a cluster of several nodes is not doing nothing.
  const baselineLabel = today !== undefined || nothing?.nodes === 1 ? "Do nothing" : STRATEGY_NAMES.none;
  return [
    ...(baseline ? [{ ...baseline, label: baselineLabel }] : []),
    ...others
      .filter((row) => rivals.includes(row) || fillers.includes(row))
      .map((row) => ({ ...row, label: STRATEGY_NAMES[row.option.strategy] })),
  ];
}

/** Names the total annual cost of some options after the losses that it includes. */
export const titleTotalCost = (options: readonly Pick<ComparedOption, "siteLossCost">[]): string =>
  options.some(({ siteLossCost }) => siteLossCost) ? "With downtime and site loss" : "Total with downtime";

/** Keeps a browser from breaking "✓ 2h 50m" in a narrow column. */
const breakOnlyAtCommas = (cell: Inline): Inline =>
  toSpans(cell).map((span) => ({ ...span, text: span.text.replaceAll(/(?<!,) /g, "\u00a0") }));

/** Builds the table that sets doing nothing against DR and HA, with their costs and a mark for each target. */
export function buildStrategyComparison(plan: PlanResult, rows: readonly StrategyRow[]): Section {
  const { currency, comparison } = plan;
  if (!comparison || rows.length === 0) return [];
  const isPriced = rows.some(({ option }) => isDowntimePriced(option));
  const columns = listVerdictColumns(plan);
  const availability = comparison.targets.find(({ objective }) => objective === "availability")?.label;
  const cells = rows.map((row, i): Inline[] => [
    [strong(`${toOptionLetter(i)}. ${row.label}`), `${row.isRecommended ? " Recommended." : ""}\n`, muted(row.name)],
    formatRoughMoney(row.option.infrastructure, currency),
    ...(isPriced ? [row.totalCost] : []),
    row.downtime,
    ...columns.map(({ cell }) => breakOnlyAtCommas(cell(row.option))),
  ]);
  const header = [
    "Option",
    "Annual cost",
    ...(isPriced ? [titleTotalCost(rows.map(({ option }) => option))] : []),
    "Downtime per year",
    ...columns.map(({ header }) => (header === availability ? `${header} uptime` : header)),
  ];
  return [
    heading("Options compared"),
    table(cells, { header, highlight: rows.findIndex(({ isRecommended }) => isRecommended) }),
    paragraph([
      [COSTS_NOTE, describeForecastAccuracy(plan), ...explainSharedOutages(rows)].join(" "),
      " ",
      muted(buildLegend(plan, rows)),
    ]),
  ];
}

/** The caveat on the downtime column, which a reader of the first page must not miss. */
function describeForecastAccuracy(plan: PlanResult): string {
  const { assessment, scope } = plan;
  const production = assessment && scope !== "production" && assessment.environment !== "none";
  const counted = describePlanCauses(plan, SERVER_FAILURES);
  return flattenAndDropFalsy(
    counted && `Downtime ${counted[0]!.toLowerCase()}${counted.slice(1)}.`,
    production
      ? `${capitalize(nameCountedCauses([assessment], "production"))}, the recommendation is down about ${formatScopeDowntime(assessment, "production")} a year, a rough forecast that can be off by a factor of several.`
      : "Downtime in production is a rough forecast that can be off by a factor of several.",
  ).join(" ");
}

function buildLegend(plan: PlanResult, rows: readonly ComparisonRow[]): string {
  const { comparison, services } = plan;
  const assumed = describeAssumedSafeguards(plan);
  const verdicts = rows.flatMap((row) => row.verdicts);
  const marks = flattenAndDropFalsy(
    "✓ target met",
    "✗ missed",
    verdicts.includes("undecided") && "? inconclusive",
    verdicts.includes(null) && "– not evaluated",
    explainOtherMisses(plan, rows).map((text) => text.slice(0, -1)),
  );
  const absent = Object.entries({ none: "no redundancy", dr: "DR alone", ha: "HA alone" })
    .filter(([strategy]) => rows.every(({ option }) => option.strategy !== strategy))
    .map(([, name]) => name);
  return flattenAndDropFalsy(
    verdicts.length > 0 && `${marks.join(", ")}.`,
    comparison!.targets.flatMap(({ objective }) => DEFINITIONS[objective] ?? []),
    assumed || [],
    services > 1 && `Costs are for all ${services} services, and downtime is per service.`,
    absent.length > 0 && `Not evaluated for this service: ${joinWithAnd(absent)}.`,
  ).join(" ");
}
