import { advice, flag, forTerminal, say } from "../../input/format/messages/message.js";
import { listSome } from "../../input/format/wordingHelpers.js";
import { groupBy, maxBy, minBy, unique } from "../../kernel/collections.js";
import { includesStack } from "../../results/comparableResult.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { areDowntimesPriced, hasTargets } from "../../results/comparisonRows.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";
import { collectDistinctTexts, getOverallVerdict, groupRunResultsByWarning } from "../../results/namedRunResults.js";
import { tieOnDowntime } from "../../results/relateDowntime.js";
import { USUAL_SAFEGUARDS_CODE } from "../../results/safeguardWarningCodes.js";
import { formatScopeDowntime } from "../assessment/assessmentText.js";
import { nameOwnFailures } from "../assessment/countedCauses.js";
import { describePortfolioDowntime } from "../comparison/applicationsTable.js";
import { formatDowntimeAndTraffic, listLeadingColumns, preparesForSiteLoss } from "../comparison/comparedDesigns.js";
import { explainHiddenMisses } from "../comparison/hiddenMisses.js";
import { MAX_LISTED_SERVICES } from "../comparison/serviceDifferences.js";
import { findRecommendedRow, listShownDesigns, listShownResults } from "../comparison/shownDesigns.js";
import {
  describeWorseDataLosses,
  explainLongRecovery,
  listRecoveryColumnsOfDesigns,
} from "../comparison/suitability.js";
import {
  buildServiceDifferenceSections,
  describeLostTraffic,
  describeUnequalCapacity,
} from "../comparison/summaryText.js";
import { dropWarningsCoveredByForecast } from "../forecast/phrases.js";
import { describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { type Block, type Inline, muted, paragraph } from "../format/document.js";
import { capitalize, formatTargetName } from "../format/labels.js";
import { describePercentile, describeRecoveryOutcome, describeYearlyRecovery } from "../format/recoveryPhrases.js";
import { buildColumnTable } from "../format/tableColumns.js";
import { markVerdict, nameByLostPlace } from "../format/verdictBlocks.js";
import { describeGuessedSiteLoss } from "../run/assumedRates.js";
import { describeDataThreats } from "../run/dataThreatsText.js";
import { buildSloSections } from "../sloSections.js";
import { type Answer, type Caveat, createAnswerFormatter, essential, optional } from "./answer.js";
import { describeChoice } from "./designChoice.js";
import {
  describeDowntimeBasis,
  describeWiderScope,
  isJudgedOnSimulatedDowntime,
  listWiderScopes,
  nameAddedOutages,
} from "./downtimeByScope.js";
import { describeMissedFailures, describeUncoveredFailures, isServerOrSite } from "./failureCaveats.js";
import { buildSparesComparison } from "./gpuJobAnswer.js";
import { TYPICAL_VALUES } from "./runAnswer.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `compare`. */
export function buildComparisonAnswer(comparison: StackComparisonResult): Answer {
  const designs = listShownDesigns(comparison);
  const choice = designs[findRecommendedRow(comparison)];
  const warnings = groupRunResultsByWarning(
    listShownResults(comparison).map((row) => ({ ...row, warnings: dropWarningsCoveredByForecast(row) })),
  ).map(({ of, ...warning }) => ({ ...warning, subject: collectDistinctTexts(of, ({ name }) => name).join(", ") }));
  const hasSafeguards = warnings.some(({ code }) => code === USUAL_SAFEGUARDS_CODE);
  const spares = buildSparesComparison(designs, choice);
  if (spares)
    return { ...spares, caveats: [...spares.caveats, ...listWarningCaveats(warnings), ...optional(TYPICAL_VALUES)] };
  const hasRecovery = designs.every(({ purchase }) => purchase.recovery);
  const failures = comparison.results.flatMap(({ failureTable = [] }) => failureTable);
  return {
    conclusion: describeChoice(comparison, choice).concat(describeGuessedSiteLoss(designs) ?? []),
    tables: [
      [buildTable(designs, choice), ...buildLegend(designs)],
      ...buildServiceDifferenceSections(comparison, MAX_LISTED_SERVICES),
      ...buildSloSections(comparison),
    ],
    caveats: [
      ...describeMissedFailures(failures.filter((row) => !isServerOrSite(row) && row.cause !== "application")),
      ...describeUncoveredFailures(failures),
      ...describeScopes(comparison, designs, choice),
      ...essential(
        describeUnpreparedSiteLoss(designs),
        describeSharedThreats(designs) ?? describeWorseDataLosses(designs),
        describeLostTraffic(designs),
        hasRecovery &&
          designs.some((one) => designs.some((other) => tieOnDowntime(comparison, one, other))) &&
          say`Some tie on downtime. See what each survives${forTerminal(": --draw failures --chart f.svg", ".")}`,
      ),
      ...essential(
        comparison.unit.services > 1 &&
          areDowntimesPriced(designs) &&
          "Your downtime cost is taken as that of all services together.",
      ),
      ...essential(comparison.unit.state ? contrastWithPlan(designs, hasSafeguards) : describeUnequalCapacity(designs)),
      // The table says which designs have no backup, or lose writes.
      ...listWarningCaveats(
        warnings.filter(({ code }) => !(hasRecovery && ["no-copy", "async-loses"].includes(code))),
        includesStack(designs),
      ),
      ...optional(
        describePortfolioDowntime(designs),
        describeEstimatedDefaults(designs.flatMap(({ assumptions }) => assumptions)) && TYPICAL_VALUES,
      ),
    ],
  };
}

export const formatComparisonAnswer = createAnswerFormatter(buildComparisonAnswer);

type Column = readonly [header: string, cell: (design: ComparedDesign) => Inline];

function buildTable(designs: readonly ComparedDesign[], choice: ComparedDesign | undefined): Block {
  const targets: Column[] = designs.some(({ objectives }) => objectives.length > 0) ? [["Targets", formatVerdict]] : [];
  const recovery = listRecoveryColumnsOfDesigns(designs, designs.some(preparesForSiteLoss));
  const columns: Column[] = [
    ...listLeadingColumns(designs),
    ...recovery,
    ["Downtime/yr", formatDowntimeAndTraffic],
    ...targets,
  ];
  const highlight = designs.findIndex(({ purchase }) => purchase === choice?.purchase);
  return buildColumnTable(designs, columns, {
    highlight,
    stackable: [...recovery.map((column) => columns.indexOf(column)), columns.length - targets.length - 1],
  });
}

function buildLegend(designs: readonly ComparedDesign[]): Block[] {
  const server = designs.every(({ purchase }) => purchase.recovery);
  const shares = server ? unique(designs.map(({ purchase }) => purchase.recovery!.share)) : [];
  return [
    ...(server
      ? [describeYearlyRecovery(designs[0]!.purchase.recovery!.serverFailure) ?? describePercentile(...shares)]
      : []),
    ...(server ? explainLongRecovery(designs) : []),
    ...describeSimulatedDesigns(designs),
    ...explainHiddenMisses(designs, { server, site: designs.some(preparesForSiteLoss) }),
  ].map((text) => paragraph(muted(text), { indent: 2, hang: 2 }));
}

/** Names the designs whose availability target is judged on a simulation. */
function describeSimulatedDesigns(designs: readonly ComparedDesign[]): string[] {
  const names = designs.filter(isJudgedOnSimulatedDowntime).map(({ name }) => name);
  if (names.length === 0) return [];
  return [`Downtime is simulated${names.length < designs.length ? ` for ${names.join(", ")}` : ""}.`];
}

/** The most targets that a cell names. */
const MAX_NAMED_TARGETS = 2;

/** Marks whether a design meets its targets, and names those that it does not. */
function formatVerdict(design: ComparedDesign): Inline {
  const worst = getOverallVerdict(design);
  if (worst === "none") return muted("–");
  const names = unique(
    design.objectives.filter(({ verdict }) => verdict === worst).map((one) => formatTargetName(nameByLostPlace(one))),
  );
  return [markVerdict(worst), worst === "met" ? "" : ` ${listSome(names, MAX_NAMED_TARGETS)}`];
}

/** Says why `plan` may choose or price otherwise, if it could be asked the same question. */
function contrastWithPlan(designs: readonly ComparedDesign[], hasSafeguards: boolean): string | undefined {
  const isPriced = areDowntimesPriced(designs);
  if (!hasTargets(designs) && !isPriced) return undefined;
  const { assessment, purchase } = designs[0]!;
  if (hasSafeguards) return "plan differs: it searches other designs too, and tunes each.";
  const weighsDowntime = isPriced || purchase.limits?.downtimePerYear !== undefined;
  return weighsDowntime && assessment.scope === "cluster" && assessment.environment !== "none"
    ? "plan differs: it counts site outages, adds safeguards and tunes each design."
    : "plan differs: it adds safeguards such as backups, and tunes storage and support.";
}

/** Says what ransomware and silent corruption do, if that is the same for every design. */
function describeSharedThreats(designs: readonly ComparedDesign[]): string | undefined {
  const texts = unique(
    designs.map(({ source }) => describeDataThreats("dataThreats" in source ? source.dataThreats : undefined)),
  );
  return texts.length === 1 ? texts[0] : undefined;
}

/** Says what a lost site does to designs that are not meant to outlast it. */
function describeUnpreparedSiteLoss(designs: readonly ComparedDesign[]): string | undefined {
  if (designs.some(preparesForSiteLoss)) return undefined;
  const getLoss = ({ purchase }: ComparedDesign): DisasterRecovery => purchase.recovery!.disasterRecovery!;
  const groups = [...groupBy(designs, (design) => describeRecoveryOutcome(getLoss(design)))].sort(
    ([, a], [, b]) => b.length - a.length,
  );
  const exceptions = groups
    .slice(1)
    .map(([outcome, same]) => `; ${same.map(({ name }) => name).join(", ")}: ${outcome}`);
  return `None survives a lost ${getLoss(designs[0]!).lostPlace}: ${groups[0]![0]}${exceptions.join("")}.`;
}

/** Says what the downtime counts, what more causes would add, and whether the choice would still meet its targets. */
function describeScopes(
  { unit }: StackComparisonResult,
  designs: readonly ComparedDesign[],
  choice: ComparedDesign | undefined,
): Caveat[] {
  const { assessment } = choice ?? designs[0]!;
  const scopes = unique(designs.map((design) => design.assessment.scope));
  if (scopes.length > 1)
    return essential(
      say`The designs count different causes of downtime.${advice` To compare like with like, use ${flag("--scope")}.`}`,
    );
  const own = nameOwnFailures(designs.map(({ source }) => source));
  const counted = describeDowntimeBasis(assessment, own, unit.services > 1 ? "Downtime per service" : "Downtime");
  const atRisk = choice ? describeWiderScope(assessment, choice.name).filter(({ isEssential }) => isEssential) : [];
  // The conclusion then says what the downtime counts.
  if (atRisk.length > 0) return atRisk;
  const [wider] = listWiderScopes(assessment);
  if (!wider) return optional(counted);
  const getSeconds = (design: ComparedDesign): number => design.assessment.downtimePerYear[wider];
  const range = unique(
    [minBy(designs, getSeconds), maxBy(designs, getSeconds)].map((design) =>
      formatScopeDowntime(design.assessment, wider),
    ),
  );
  return optional(
    `${counted} ${capitalize(nameAddedOutages(assessment, wider))}, ${range.length > 1 ? "they are down" : "each is down about"} ${range.join(" to ")} a year.`,
  );
}
