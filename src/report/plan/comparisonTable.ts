import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDurationWithin } from "../../input/units/duration.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { formatCandidate } from "../../planner/designs/candidateNames.js";
import { type DesignFeature, isBackupProtection, isPlacement } from "../../planner/designs/choices/designFeature.js";
import { describeRepairContract, getFeatures, subtractFeatures } from "../../planner/designs/settingLabels.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { CandidateIdentity, ComparedOption, PlanResult } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { type Inline, muted, paragraph, type Section, table } from "../format/document.js";
import { capitalize, formatWholePercent } from "../format/labels.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { shortenSetting } from "./choiceRows.js";
import { findTodayId, findTwoSiteOption, type JudgedOption, type NamedOption } from "./evaluatedOptions.js";
import {
  formatDowntimeCost,
  formatTotalAnnualCost,
  isDowntimePriced,
  roundCostParts,
  TOTAL_TITLE,
} from "./planCosts.js";
import { explainOtherMisses, listRecoveryColumns, type OptionColumn } from "./recoveryText.js";

/** One of the options that a decision is between, ready for display. */
export interface ComparisonRow {
  readonly option: JudgedOption;
  /** Its name, with its new practices, and with its repair contract unless that is the recommendation's. */
  readonly name: string;
  /** The same, without saying that it is today's. */
  readonly design: string;
  readonly isRecommended: boolean;
  readonly downtime: string;
  /** The verdict on each of `comparison.targets`; null if it was not evaluated. */
  readonly verdicts: readonly (ObjectiveVerdict | null)[];
}

/** Lists the recommendation and its main alternatives, by strategy and then by price. */
export function listComparisonRows(plan: PlanSummary): ComparisonRow[] {
  const { comparison, recommendation } = plan;
  const today = findTodayId(plan);
  const spread = recommendation && getFeatures(recommendation.candidate).find((feature) => feature.kind === "spread");
  const contrast: DesignFeature[] =
    spread && spread.count > 1 && ["rack", "zone"].includes(spread.domain)
      ? [{ kind: "colocated", domain: spread.domain }]
      : [];
  const name = (option: ComparedOption): string => {
    // A cluster that the plan has not spread out has no placement among its features.
    const isTogether = option.choice === "ha" && option.id !== today && !getFeatures(option).some(isPlacement);
    const own = listDistinctiveFeatures(option, comparison!.rows);
    const features = [
      ...(isTogether ? contrast : []),
      ...(option.id === recommendation?.candidate.id ? own : abridge(own)),
    ];
    return formatCandidate({ ...option, features }, { ...findReference(plan)!, practices: [] });
  };
  const twoSites = findTwoSiteOption(plan);
  // Its figures for a lost region do not belong in a column for a lost zone.
  const fitsColumns = twoSites?.disasterRecovery?.lostPlace === comparison?.rows[0]?.disasterRecovery?.lostPlace;
  const named = flattenAndDropFalsy<NamedOption>(
    comparison?.rows.map((option) => ({ ...option, name: name(option) })),
    fitsColumns && twoSites,
  );
  const additions = plan.currentSetup?.assumedSafeguards.length ? ", with safeguards added" : "";
  return named.map(({ name, ...option }) => ({
    option,
    name: option.id === today ? `Today: ${name}${additions}` : capitalize(name),
    design: capitalize(name) + (option.id === today ? additions : ""),
    isRecommended: option.id === recommendation?.candidate.id,
    downtime: formatOptionDowntime(plan, option),
    verdicts: comparison!.targets.map(({ objective }) => option.verdicts[objective] ?? null),
  }));
}

/**
 * Returns the row of the current setup for a table that calls it only "Today". Its figures assume safeguards, so a
 * recovery that is met only with them is shown as inconclusive.
 */
export function withoutAssumedPasses({ currentSetup }: PlanSummary, row: ComparisonRow): ComparisonRow {
  const halves = (currentSetup?.unconfirmed ?? []).filter((half) => row.option[half]?.verdict === "met");
  if (halves.length === 0) return row;
  const lowered = halves.map((half) => [half, { ...row.option[half], verdict: "inconclusive" }]);
  const verdict = row.option.verdict === "met" ? "inconclusive" : row.option.verdict;
  return {
    ...row,
    option: { ...row.option, ...Object.fromEntries(lowered), verdict },
  };
}

/** Leaves out the times of an option's settings if it has several, whose names would fill several lines. */
const abridge = (features: DesignFeature[]): DesignFeature[] =>
  features.filter(shortenSetting).length < 2 ? features : features.map((one) => shortenSetting(one) ?? one);

/** Leaves out the features that three or more rows of one architecture all have, since they tell none apart. */
function listDistinctiveFeatures(option: ComparedOption, rows: readonly ComparedOption[]): DesignFeature[] {
  const alike = rows.filter(({ architecture }) => architecture === option.architecture).map(getFeatures);
  const isShared = (feature: DesignFeature) =>
    alike.every((others) => subtractFeatures([feature], others).length === 0);
  return getFeatures(option).filter((feature) => alike.length < 3 || isBackupProtection(feature) || !isShared(feature));
}

/** Returns the option whose repair contract the names of all rows leave out. */
export const findReference = ({ recommendation, comparison }: PlanSummary): CandidateIdentity | undefined =>
  recommendation?.candidate ?? comparison?.rows.at(-1);

/** Says in sentences what the names and numbers of the rows leave out. */
function listComparisonNotes(plan: PlanResult, rows: readonly ComparisonRow[]): string[] {
  const contract = !plan.recommendation && findReference(plan)?.repairContract;
  return flattenAndDropFalsy(
    contract ? `Unless noted, options include ${describeRepairContract(contract)}.` : [],
    plan.services > 1 &&
      `Costs are for ${plan.services === 2 ? "both" : `all ${formatInteger(plan.services)}`} services, and downtime is per service.`,
    explainOtherMisses(plan, rows),
    explainSharedOutages(rows),
  );
}

/** HA with at least this share of the downtime of no redundancy looks useless, which needs explaining. */
const SIMILAR_DOWNTIME_SHARE = 0.65;
/** The causes of downtime that stop every node in one place. */
const SHARED_CAUSES = ["rack", "zone", "region", "site", "facility"];

/** Explains why a cluster in one place is down about as long as a single server; empty if none is. */
export function explainSharedOutages(shown: readonly ComparisonRow[]): string[] {
  const rows = shown.map(({ option }) => option);
  const single = rows.find(({ choice }) => choice === "neither")?.downtimePerYear.mean;
  const { cause, share } =
    rows.find(
      ({ choice, downtimePerYear: { mean }, mainCause }) =>
        choice === "ha" &&
        single &&
        (mean ?? 0) >= SIMILAR_DOWNTIME_SHARE * single &&
        mainCause &&
        mainCause.share > 0.5 &&
        SHARED_CAUSES.includes(mainCause.cause),
    )?.mainCause ?? {};
  if (cause === undefined || share === undefined) return [];
  const place = cause === "rack" ? "rack" : "site";
  return [
    `HA in one ${place} gains little over no redundancy: ${place} outages stop all its nodes, and cause ${formatWholePercent(share)} of its downtime.`,
  ];
}

const NOT_EVALUATED = "–";

/** Selects at most `max` rows, unless more are the recommendation, a near miss, the current setup or the best of a strategy. */
export function selectMainRows(plan: PlanSummary, max: number): ComparisonRow[] {
  const all = listComparisonRows(plan).filter(({ option }) => !option.isBaselineOnly);
  const today = all.find(({ option }) => option.id === findTodayId(plan))?.option;
  const isMain = ({ option, isRecommended }: ComparisonRow): boolean =>
    isRecommended ||
    option === today ||
    option.id === plan.recommendation?.nearMiss?.id ||
    plan.comparison!.choices?.some(({ id }) => id === option.id) ||
    (option.isBestOfStrategy && !(option.choice === "neither" && today?.choice === "neither"));
  const isRival = ({ option }: ComparisonRow): number =>
    Number(plan.recommendation?.because.some(({ instead }) => instead === option.id) ?? false);
  const others = all.filter((row) => !isMain(row)).sort((a, b) => isRival(b) - isRival(a));
  const omitted = others.slice(Math.max(0, max - (all.length - others.length)));
  return all.filter((row) => !omitted.includes(row));
}

/** Lists the columns for what the options cost: to run and, if downtime has a price, the expected losses and the total. */
export function listCostColumns(rows: readonly ComparisonRow[], currency: string): OptionColumn<JudgedOption>[] {
  const column = (header: string, cell: (option: JudgedOption) => string) => ({ header, target: "", cell });
  const isPriced = rows.some(({ option }) => isDowntimePriced(option));
  const priced = rows.find(({ option }) => option.siteLossCost !== undefined)?.option.disasterRecovery;
  const place = priced && getPricedPlace(priced);
  return flattenAndDropFalsy<OptionColumn<JudgedOption>>(
    column("Cost/yr", ({ infrastructure }) => formatRoughMoney(infrastructure, currency)),
    isPriced && column("Outages", (option) => formatDowntimeCost(option, currency)),
    place && column(`Lost ${place}`, (option) => formatMoneyAmount(roundCostParts(option).siteLoss, currency)),
    isPriced && column(TOTAL_TITLE, (option) => formatTotalAnnualCost(option, currency)),
  );
}

/** Formats the yearly downtime of an option. */
export const formatOptionDowntime = ({ comparison }: PlanSummary, { downtimePerYear }: JudgedOption): string =>
  formatPointEstimate(downtimePerYear, (seconds) => formatDurationWithin(seconds, comparison?.allowedDowntimePerYear));

/** Lists the columns that judge the options: a failed server and a lost site, and then each other target. */
export function listVerdictColumns(plan: PlanResult): OptionColumn<JudgedOption>[] {
  const halves = listRecoveryColumns(plan);
  const targets = (plan.comparison?.targets ?? []).filter(
    ({ objective }) => halves.length === 0 || (objective !== "rto" && objective !== "rpo"),
  );
  return [
    ...targets.map(({ objective, label }) => ({
      header: label,
      target: "",
      cell: ({ verdicts: { [objective]: verdict } }: JudgedOption) =>
        verdict ? markVerdict(verdict) : muted(NOT_EVALUATED),
    })),
    ...halves,
  ];
}

/** Builds the table of the main alternatives, with both halves of each and a column for each other target. */
export function buildComparisonSection(plan: PlanResult): Section {
  const rows = selectMainRows(plan, Number.POSITIVE_INFINITY);
  if (rows.length === 0) return [];
  const costs = listCostColumns(rows, plan.currency);
  const verdicts = rows.flatMap((row) => row.verdicts);
  const legend = [
    ...(verdicts.includes("inconclusive") ? ["? inconclusive"] : []),
    ...(verdicts.includes(null) ? [`${NOT_EVALUATED} not evaluated`] : []),
  ];
  const columns = listVerdictColumns(plan);
  const targets = columns.some(({ target }) => target)
    ? [[muted("Your targets"), ...costs.map(() => ""), "", ...columns.map(({ target }) => muted(target))]]
    : [];
  const cells = rows.map(({ name, downtime, option }): Inline[] => [
    name,
    ...costs.map(({ cell }) => cell(option)),
    downtime,
    ...columns.map(({ cell }) => cell(option)),
  ]);
  const recommended = rows.findIndex(({ isRecommended }) => isRecommended);
  const notes = flattenAndDropFalsy(legend.join(", "), listComparisonNotes(plan, rows).join(" "));
  const figures = ["Option", ...costs.map(({ header }) => header), "Downtime/yr"];
  return [
    table([...targets, ...cells], {
      header: [...figures, ...columns.map(({ header }) => header)],
      stackable: columns.map((_, i) => figures.length + i),
      highlight: recommended < 0 ? recommended : targets.length + recommended,
    }),
    ...notes.map((note) => paragraph(muted(note), { indent: 2 })),
  ];
}
