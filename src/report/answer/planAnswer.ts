import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { mapOpening } from "../../input/format/messages/combineMessages.js";
import { say } from "../../input/format/messages/message.js";
import { formatDataSize, formatLinkSpeed } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatPercentile } from "../../input/units/fraction.js";
import { P99_ROW_NAME } from "../../objectives/latencyP99.js";
import { describeFeature, describeRepairContract, getFeatures } from "../../planner/designs/settingLabels.js";
import type { UncoveredDisruption } from "../../results/planEnvironmentSchemas.js";
import type { DataSizeBreakEven } from "../../results/planRecoverySchemas.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import type { DecisiveAssumption } from "../../results/planRobustnessSchema.js";
import { type PlanSummary, type SummarizedPlan, toSummarizedPlan } from "../../results/planSummary.js";
import { WITNESS_LABELS } from "../../study/design/summarizeSafeguards.js";
import type { Span } from "../format/document.js";
import { type Inline, muted, paragraph, type Section, table } from "../format/document.js";
import { describePercentile, describeRecoveryOutcome, describeYearlyRecovery } from "../format/recoveryPhrases.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { describeOfferedOptions } from "../plan/alternativesText.js";
import {
  findReference,
  formatOptionDowntime,
  isDecidedByRecovery,
  listCostColumns,
  selectMainRows,
} from "../plan/comparisonTable.js";
import {
  describeExcludingConstraint,
  describeTies,
  findRecommendedResult,
  UNCOVERED_RISKS_TITLE,
} from "../plan/decision.js";
import type { JudgedOption } from "../plan/evaluatedOptions.js";
import { adviseThorough, describeInconclusive } from "../plan/inconclusiveText.js";
import { describeIgnoredDesign, listInputWarnings, listRelaxationsWithFlags } from "../plan/planText.js";
import type { OptionColumn } from "../plan/recoveryText.js";
import {
  describeAssumedDataSize,
  describeAssumedLossRate,
  describeLossyFailovers,
  describeThreatRates,
  explainOtherMisses,
  findAssumedDataSize,
  listRecoveryColumns,
} from "../plan/recoveryText.js";
import { describeWaivers } from "../plan/safeguardsText.js";
import { describeDataThreats } from "../run/dataThreatsText.js";
import { describeBadWeeks } from "../run/gpuJobPhrases.js";
import { type Answer, type Caveat, createAnswerFormatter, essential, optional } from "./answer.js";
import { describeDowntimeBasis, describeWiderScope } from "./downtimeByScope.js";
import { describeUncoveredFailures } from "./failureCaveats.js";
import { buildPlannedSparesTable } from "./gpuJobAnswer.js";
import { listPlanConclusions, USUAL_CONTRACT } from "./planConclusion.js";
import { TYPICAL_VALUES } from "./runAnswer.js";
import { completeAnswer, type StagedAnswer } from "./stagedAnswer.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `plan` for one service. */
export const buildPlanAnswer = (plan: PlanResult): Answer => completeAnswer(stagePlanAnswer(toSummarizedPlan(plan)));

/** Builds the same answer from a summary. It looks up only what it shows, and escapes control characters in all that it reads. */
export function stagePlanAnswer({ summary, lookups }: SummarizedPlan): StagedAnswer {
  const plan = escapeControlCharsDeep(summary);
  const lookUp = <Found>(find: () => Found): Found => escapeControlCharsDeep(find());
  const { recommendation, backupProtection } = plan;
  const [relaxation, ...otherRelaxations] = listRelaxationsWithFlags(plan);
  const cover = showsSiteLoss(plan) ? lookUp(lookups.findSiteLossCover) : undefined;
  const job = findRecommendedResult(plan)?.gpuJob;
  const spares = buildPlannedSparesTable(plan);
  const opening = {
    conclusion: flattenAndDropFalsy(
      listPlanConclusions(plan, lookups),
      describeExcludingConstraint(plan),
      recommendation && !spares && describeContents(plan),
      backupProtection?.text,
      relaxation &&
        say`The nearest way out: ${mapOpening(relaxation, (words) => words.charAt(0).toLowerCase() + words.slice(1))}`,
    ),
    tables: [spares ? [spares] : buildOptionsTable(plan, cover)],
  };
  return {
    opening,
    listFirstCaveats: () => [
      ...essential(describeInconclusive(plan, lookUp(lookups.findNearMissMeasure), adviseThorough(plan))),
      ...essential(describeOfferedOptions(plan, true)),
      ...essential(describeBadWeeks(job), describeLatency(plan)),
      ...describeUncoveredFailures(plan.failureTable),
      ...describeDataRisks(plan),
      ...essential(recommendation?.writeLatency, recommendation?.cheaperWithRisk),
      ...essential(recommendation?.disasterRecovery?.ifRarer?.text, recommendation?.cheaperWithoutStaff?.text),
      ...(plan.assessment ? describeWiderScope(plan.assessment).filter(({ isEssential }) => isEssential) : []),
      ...essential(
        describeIgnoredDesign(plan),
        plan.obstacle?.platformLimits?.map((limit) => `${limit}.`),
      ),
      ...listWarningCaveats([...listDesignWarnings(plan), ...listInputWarnings(plan)]),
      ...optional(otherRelaxations.map((text) => say`Or: ${text}`)),
    ],
    // Any small change moves the best number of spares by one.
    laterCaveats: spares
      ? [() => optional(TYPICAL_VALUES)]
      : [
          () => describeDecisiveDefault(lookUp(lookups.findFirstDecisiveDefault)),
          () => describeDecisiveDataSize(plan, lookUp(lookups.findDataSizeBreakEvens)),
          () => optional((backupProtection?.wouldChangeIf[0] ?? lookUp(lookups.findFirstBreakEven))?.text),
          () => optional(describeTies(plan), TYPICAL_VALUES),
        ],
  };
}

export const formatPlanAnswer = createAnswerFormatter(buildPlanAnswer);

/** Lists the recommendation's warnings, without the one that the sentence about its lossy failovers repeats. */
const listDesignWarnings = (plan: PlanSummary) =>
  (plan.recommendation?.warnings ?? []).filter(({ code }) => code !== "async-loses" || !describeLossyFailovers(plan));

/** Gives the figure behind the mark for a p99 latency. */
const describeLatency = ({ assessment }: PlanSummary): string[] =>
  (assessment?.targets ?? []).flatMap(({ name, got }) => (name === P99_ROW_NAME ? `The p99 latency is ${got}.` : []));

/** Names what the cost includes besides the design. */
function describeContents(plan: PlanSummary): string | undefined {
  const { safeguards, disasterRecovery: recovery, candidate } = plan.recommendation!;
  // The conclusion has named these.
  const named = flattenAndDropFalsy<string>(
    getFeatures(candidate).map(describeFeature),
    recovery?.needsThirdSite && Object.values(WITNESS_LABELS),
  );
  const parts = flattenAndDropFalsy(
    safeguards?.required && safeguards.included.map(({ text }) => text).filter((text) => !named.includes(text)),
    recovery?.replica && !named.includes(REPLICAS[recovery.replica].name) && REPLICAS[recovery.replica].name,
    recovery?.isRequired && recovery.link && `a ${formatLinkSpeed(recovery.link.bitsPerSecond)} link`,
  );
  return parts.length > 0 ? `Includes ${joinWithAnd(parts)}.` : undefined;
}

/** Names the default that comes closest to changing the advice, with how to set it. */
const describeDecisiveDefault = (found: DecisiveAssumption | undefined): Caveat[] =>
  found ? [{ text: found.text, setWith: found.setWith, isEssential: false }] : [];

/** Names the assumed size of the data, if another would change the advice. */
const describeDecisiveDataSize = (plan: PlanSummary, points: readonly DataSizeBreakEven[] = []): Caveat[] =>
  (points.length > 0 ? describeAssumedDataSize(plan, points) : []).map((text) => ({
    text,
    setWith: ["--data-size", formatDataSize(findAssumedDataSize(plan)).replace(" ", "")],
    isEssential: false,
  }));

/** Says how the recommendation can lose data, and what its targets do not cover. */
function describeDataRisks(plan: PlanSummary): Caveat[] {
  const { recommendation, notCovered = [], backupProtection } = plan;
  const recovery = recommendation?.disasterRecovery;
  const isExposed = recovery && !recovery.isRequired && !showsSiteLoss(plan) && recovery.dataLoss !== 0;
  const outcome = isExposed ? ` (${describeRecoveryOutcome(recovery)})` : "";
  const uncovered = flattenAndDropFalsy(
    isExposed &&
      (recovery.place ?? "new-hardware") === "new-hardware" &&
      !notCovered.some((risk) => risk.class === "region") &&
      `${recovery.lostPlace} loss${outcome}`,
    notCovered.map((risk) => risk.label + (risk.class === "region" ? outcome : "")),
  );
  return essential(
    describeWaivers(recommendation),
    describeLossyFailovers(plan),
    describeDataThreats(backupProtection?.threats),
    uncovered.length > 0 &&
      `${notCovered.length > 0 ? UNCOVERED_RISKS_TITLE : "Not covered"}: ${joinWithAnd(uncovered)}.`,
  );
}

/** The most options in the table, unless more are the best of a strategy, a near miss or the current setup. */
const MAX_OPTIONS = 4;

/** Lists the columns for the targets other than the RTO, the RPO and the availability, which have their own. */
const listOtherTargets = (plan: PlanSummary) =>
  (plan.comparison?.targets ?? []).filter(
    ({ objective }) => !["availability", ...(listRecoveryColumns(plan)[0] ? ["rto", "rpo"] : [])].includes(objective),
  );

/** Whether the table has a column for a lost site: if a target covers that, or if there is room. */
function showsSiteLoss(plan: PlanSummary): boolean {
  const [, site] = listRecoveryColumns(plan);
  return site !== undefined && (site.target !== "" || isDecidedByRecovery(plan));
}

/** Names the options whose figures come from a simulation. */
function describeSimulatedRows({ candidates }: PlanSummary, rows: ReturnType<typeof selectMainRows>): string[] {
  const simulated = rows.filter(({ option }) =>
    candidates.some(({ id, fallback, method }) => id === option.id && fallback && method !== "exact"),
  );
  if (simulated.length === 0) return [];
  return [
    simulated.length === rows.length
      ? "All are simulated."
      : `Simulated: ${simulated.map(({ name }) => name).join("; ")}.`,
  ];
}

/** Names the repair contract that the rows leave out, if one of them has no standby and so waits for the repair. */
function nameAssumedContract(plan: PlanSummary, rows: ReturnType<typeof selectMainRows>): string | undefined {
  const contract = findReference(plan)?.repairContract;
  // The conclusion names any other contract of the recommendation.
  if (!contract || (plan.recommendation && contract !== USUAL_CONTRACT)) return undefined;
  const shown = plan.comparison!.rows.filter(({ id }) => rows.some(({ option }) => option.id === id));
  if (!shown.some(({ nodes, repairContract }) => nodes === 1 && repairContract === contract)) return undefined;
  return contract === USUAL_CONTRACT ? `${contract} repairs` : describeRepairContract(contract);
}

/** Says which percentile the times in the table are, and which repair contract they assume. */
function describeTimes(plan: PlanSummary, rows: ReturnType<typeof selectMainRows>): string[] {
  const contract = nameAssumedContract(plan, rows);
  const { serverFailure, disasterRecovery } = plan.comparison!.rows[0]!;
  const hasTimes = listRecoveryColumns(plan).length > 0;
  const yearly = hasTimes && describeYearlyRecovery(serverFailure);
  if (!hasTimes || yearly) return flattenAndDropFalsy(yearly, contract && `Times assume ${contract}.`);
  const { share } = disasterRecovery!;
  return [contract ? `Times (${formatPercentile(share)}) assume ${contract}.` : describePercentile(share)];
}

/** @param cover what would cover the loss of the site. It gets a row. */
function buildOptionsTable(plan: PlanSummary, cover: UncoveredDisruption | undefined): Section {
  const { currency, comparison, notCovered = [] } = plan;
  const withSite = showsSiteLoss(plan);
  // Without that row, the caveat on the loss of the site takes its room.
  const isInCaveat = !withSite && notCovered.some((gap) => gap.class === "region");
  const rows = selectMainRows({ ...plan, notCovered: cover ? [cover] : [] }, MAX_OPTIONS - Number(isInCaveat));
  if (rows.length === 0) return [];
  const availability = comparison!.targets.find(({ objective }) => objective === "availability");
  const mark = (option: JudgedOption, objective: string): Span => {
    const verdict = option.verdicts[objective as keyof JudgedOption["verdicts"]];
    return verdict ? markVerdict(verdict) : muted("–");
  };
  const showsDowntime = availability !== undefined || !withSite;
  const halves = listRecoveryColumns(plan).slice(0, withSite ? 2 : 1);
  // The cost beside it explains a missed budget.
  const unquantified: string[] = listOtherTargets(plan).flatMap(({ objective }) =>
    objective === "budget" ? [] : objective,
  );
  const columns = flattenAndDropFalsy<OptionColumn<JudgedOption>>(
    listCostColumns(rows, currency),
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
  const recommended = rows.findIndex(({ isRecommended }) => isRecommended);
  const legend = flattenAndDropFalsy(
    rows.some(({ verdicts }) => verdicts.includes("undecided")) && "? is inconclusive.",
    explainOtherMisses(plan, rows, unquantified),
    describeTimes(plan, rows),
    !plan.recommendation?.disasterRecovery?.ifRarer && describeAssumedLossRate(plan),
    describeThreatRates(plan),
    showsDowntime && plan.assessment && describeDowntimeBasis(plan.assessment),
    describeSimulatedRows(plan, rows),
  );
  return [
    table([...targets, ...cells], {
      header: ["Option", ...columns.map(({ header }) => header)],
      stackable: halves.map((half) => 1 + columns.indexOf(half)),
      highlight: recommended < 0 ? recommended : targets.length + recommended,
    }),
    ...(legend.length > 0 ? [paragraph(muted(legend.join(" ")), { indent: 2 })] : []),
  ];
}
