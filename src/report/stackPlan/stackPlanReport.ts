import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import type { ChangeSetResult, StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { buildAssumptionList } from "../format/assumptionsAndProvenance.js";
import { list, paragraph, titledSection } from "../format/document.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { appendix, chart, columns, type KeyFigure, keyFigures, type ReportDocument } from "../html/reportDocument.js";
import {
  buildAdviceScopeSection,
  buildShortList,
  createReportTitle,
  describeAdviceLimit,
  describeRelianceOnDefaults,
  getAdviceTone,
  listWarningSentences,
} from "../html/sharedReportParts.js";
import {
  describeStackDecision,
  formatExtraCost,
  isPortfolio,
  listStackPlanLimits,
  listStackPlanReasons,
} from "./stackPlanSentences.js";
import {
  buildChangeSetsSection,
  buildChangesSection,
  buildServicesTodaySection,
  buildStackPurchaseTable,
  buildStackTargetsSection,
} from "./stackPlanTables.js";
import { buildBreakEvenSection, describeStackSearch } from "./stackPlanText.js";

/** How many characters the first page has room for: in the list of changes, and in each of the two lists at its foot. */
const [CHANGES_ROOM, FOOT_ROOM] = [640, 560];

/**
 * Builds the report of `plan` for a stack as a decision paper. Its first page is for readers who do not know hasim, so
 * it has no scenario key or flag.
 */
export function buildStackPlanReport(plan: StackPlanResult): ReportDocument {
  const { recommendation, assessment, assumptions, warnings, currency } = plan;
  const shown = (recommendation ?? plan.closest)!;
  const chosen = plan.changes.filter(({ id }) => shown.changes.includes(id));
  // One change can alter the price of another, and a reader will add them up.
  const addsUp = Math.abs(sumBy(chosen, ({ extraCost }) => extraCost) - shown.extraCost) < 1;
  const changes = chosen.map(
    ({ name, extraCost }) => `${name} (${formatExtraCost(extraCost, currency)}/year${addsUp ? "" : " by itself"})`,
  );
  const limits = flattenAndDropFalsy<string>(
    listStackPlanLimits(plan),
    listWarningSentences(warnings),
    describeRelianceOnDefaults(assumptions),
  );
  const breakEvens = recommendation?.wouldChangeIf.map(({ text }) => text) ?? [];
  const isNamedInDecision = recommendation !== null && changes.length === 1;
  return {
    kind: "Decision paper",
    title: createReportTitle(plan.scenario, "Where should we invest in availability?"),
    conclusion: {
      tone: recommendation ? getAdviceTone(assessment) : "fail",
      sentences: [
        describeStackDecision(plan),
        [
          ...dropInstructions(listStackPlanReasons(plan)),
          ...describeAdviceLimit(assessment, "The recommendation"),
        ].join(" "),
      ],
    },
    firstPage: [
      keyFigures(listKeyFigures(plan, shown)),
      ...buildShortList(
        recommendation ? "Recommended changes" : "The changes that come closest",
        isNamedInDecision ? [] : changes,
        CHANGES_ROOM,
      ),
      chart("front"),
      columns(
        buildShortList("What would change the decision", breakEvens, FOOT_ROOM),
        buildShortList("Limits", dropInstructions(limits), FOOT_ROOM),
      ),
    ],
    appendices: [
      appendix("The system today", chart("services"), buildServicesTodaySection(plan)),
      appendix("The system after the changes", chart("after")),
      appendix(
        "Options and changes",
        buildChangeSetsSection(plan),
        buildAdviceScopeSection(assessment, { subject: "Recommended", own: "service failures", decides: "the plan" }),
        titledSection("Targets", ...buildStackTargetsSection(plan)),
        buildChangesSection(plan),
        buildBreakEvenSection(plan),
      ),
      appendix("What to buy", buildStackPurchaseTable(plan)),
      appendix(
        "Assumptions and limits",
        paragraph(`${describeStackSearch(plan)}.`),
        list(listStackPlanLimits(plan)),
        buildWarningsSection(warnings),
        titledSection("Defaults used", buildAssumptionList(assumptions)),
      ),
    ],
  };
}

/** Removes the sentences that tell a user of hasim which flag or key to set. */
const dropInstructions = (texts: readonly string[]): string[] =>
  texts
    .map((text) =>
      text
        .split(/(?<=\.) (?=[A-Z])/)
        .filter((sentence) => !/ --[a-z]|\bneeds\.[a-z]/.test(sentence))
        .join(" "),
    )
    .filter((text) => text !== "");

function listKeyFigures(plan: StackPlanResult, shown: ChangeSetResult): KeyFigure[] {
  const { today, budget, currency } = plan;
  const compare = (label: string, format: (set: ChangeSetResult) => string): KeyFigure => ({
    label,
    value: format(shown),
    note: shown.changes.length > 0 ? `${format(today)} today` : undefined,
  });
  return flattenAndDropFalsy<KeyFigure>(
    {
      label: "Extra cost per year",
      value: formatExtraCost(shown.extraCost, currency),
      note: budget === null ? undefined : `budget ${formatExtraCost(budget, currency)}`,
    },
    !isPortfolio(plan) && [
      compare("Downtime per year", ({ downtimePerYear }) => formatRoughDuration(downtimePerYear)),
      compare("Availability", ({ availability }) => formatAvailability(availability)),
    ],
    today.loss !== null && compare("Outage cost per year", ({ loss }) => formatRoughMoney(loss!, currency)),
    today.targets.length > 0 &&
      compare("Targets met", ({ targets }) => `${targets.filter(({ met }) => met).length} of ${targets.length}`),
  );
}
