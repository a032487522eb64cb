import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/timeConstants.js";
import { groupBy } from "../../kernel/collections.js";
import { formatDowntimeAsAvailability } from "../../report/forecast/phrases.js";
import {
  code,
  headline,
  type Inline,
  list,
  muted,
  paragraph,
  type Section,
  strong,
  table,
  titledSection,
} from "../../report/format/document.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import type {
  ConfigReview,
  ConfigReviewFinding,
  RevisionComparison,
} from "../../results/configImportAndReviewSchemas.js";
import type { OpenQuestion, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { groupAlikeFindings } from "../study/rankFindings.js";
import {
  describeGaps,
  describeTarget,
  formatMonthlyCost,
  listUnreadSettings,
  markTarget,
  nameEntryPoints,
} from "./endToEndText.js";
import { countFindings, formatSeconds, getRuleTitle, markCodeSpans } from "./findingText.js";
import { describeUnmodeledCauses, isBelowModelLimit } from "./modelLimitText.js";
import { areUnconfirmed, buildQuestionSection, formatRange, isWide } from "./questionText.js";
import { describeDevelopmentCompose } from "./reviewText.js";

/** Smaller changes are not reported: half a second and half a unit of currency per month. */
const MIN_DOWNTIME_PER_YEAR = 0.5;
const MIN_COST_PER_YEAR = 6;

/** A comment lists at most this many changes, and as many findings of each kind. */
const MAX_LISTED = 10;

const ASSUMED = "Not in the files:";

const formatAssumptions = (all: readonly string[]): string =>
  flattenAndDropFalsy(all.slice(0, MAX_LISTED), all.length > MAX_LISTED && `${all.length - MAX_LISTED} more`).join(
    "; ",
  );

type Pair = RevisionComparison["costPerYear"];

const subtract = ({ before, after }: Pair): number | null =>
  before === null || after === null ? null : after - before;

const withSign = (value: number | null, min: number, format: (size: number) => string): string | undefined =>
  value === null || Math.abs(value) < min ? undefined : `${value < 0 ? "−" : "+"}${format(Math.abs(value))}`;

/** Keeps the minutes of more than an hour, so that two figures and their difference add up. */
const formatComparableDowntime = (seconds: number): string =>
  seconds < HOUR ? formatSeconds(seconds) : formatDuration(seconds);

const formatDowntimeChange = (seconds: number | null): string | undefined =>
  withSign(seconds, MIN_DOWNTIME_PER_YEAR, (size) => `${formatComparableDowntime(Math.max(1, size))}/year`);

const formatCostChange = (perYear: number | null, currency: string): string | undefined =>
  withSign(perYear, MIN_COST_PER_YEAR, (size) => formatMonthlyCost(size, currency));

/** Builds the pull request comment: how downtime, cost and findings differ from the base. It is one line if none does. */
export function buildComparisonSections(
  review: ConfigReview,
  comparison: RevisionComparison,
  style: TerminalStyle,
): Section[] {
  const { base, downtimePerYear, newFindings, resolvedFindings, newlyMissedTargets, newlyMetTargets } = comparison;
  const { currency, unmodeled, whyNotEstimated } = review.endToEnd!;
  const environment = review.repository?.environment?.name;
  const where = environment ? ` in ${environment}` : "";
  const scope = review.assessment ? ` (${review.assessment.scope} scope)` : "";
  const newFindingsSection = titledSection(
    "New findings",
    list(listFindings(newFindings, (group) => describeNewFindings(group, style))),
  );
  const { before: repaired, after: broken } = comparison.unreadable;
  const { lostServices: lost = [], settingsChanges = [] } = comparison;
  const lead = `hasim: ${settingsChanges.length > 0 ? "hasim.yaml changed; " : ""}`;
  const settingsSection = buildSettingsSection(comparison);
  const targets = [...newlyMissedTargets, ...newlyMetTargets];
  const stillUnmet = review.endToEnd!.targets.filter(
    (one) =>
      !one.isMet && !targets.some(({ objective, service }) => objective === one.objective && service === one.service),
  );
  const describeStill = (target: ReviewedTarget): string => `Target still not met: ${describeTarget(target)}.`;
  const targetList = list([
    ...targets.map(
      (target): Inline => [
        markTarget(target),
        " ",
        strong(`Target ${target.isMet ? "now met" : target.verdict}:`),
        ` ${describeTarget(target)}.`,
      ],
    ),
    ...stillUnmet.map((target): Inline => [markTarget(target), ` ${describeStill(target)}`]),
  ]);
  const verdicts = [...groupBy(newlyMissedTargets, ({ verdict }) => verdict)].map(
    ([verdict, { length }]) => `${formatCountWithNoun(length, "target")} ${verdict}`,
  );
  if (broken.length > 0)
    return [
      [
        headline(
          [
            `${lead}no comparison with ${base}, because ${formatDistinctNames(broken)} can no longer be read`,
            ...verdicts,
          ].join("; "),
        ),
      ],
      settingsSection,
      [targetList],
      newFindingsSection,
    ];
  const downtime = describeDowntimeChange(comparison);
  const questions = listQuestionsOnChange(review, comparison);
  const outside = questions.filter(({ isOutside }) => isOutside).length;
  const cost = formatCostChange(subtract(comparison.costPerYear), currency);
  const isNewlyKnown = (downtimePerYear.before === null) !== (downtimePerYear.after === null);
  const unknown = new Set(unmodeled.map(({ name }) => name));
  const changes = comparison.changes.filter(
    (change) =>
      change.downtimePerYear === null ||
      unknown.has(change.subject) ||
      formatDowntimeChange(change.downtimePerYear) ||
      formatCostChange(change.costPerYear, currency),
  );
  const newlyUnknown = changes.filter(({ subject }) => unknown.has(subject)).map(({ subject }) => subject);
  const { unsupported = [], unreadable = [] } = review.repository ?? {};
  const unread = [...unreadable, ...unsupported, ...listUnreadSettings(review)].map(({ file }) => file);
  // The change may be in one of these files.
  const notRead = unread.length > 0 && `Not read: ${formatDistinctNames(unread)}.`;
  const development = describeDevelopmentCompose(review);
  const assumed = comparison.assumptions?.length ? `${formatAssumptions(comparison.assumptions)}.` : undefined;
  const unchanged = `hasim: no change in downtime, cost or findings${where} compared with ${base}${scope}.`;
  if (
    !downtime &&
    !cost &&
    !isNewlyKnown &&
    newFindings.length +
      resolvedFindings.length +
      targets.length +
      newlyUnknown.length +
      settingsChanges.length +
      outside ===
      0
  )
    return [
      [
        paragraph(
          flattenAndDropFalsy(
            unchanged,
            stillUnmet.map(describeStill),
            assumed && `${ASSUMED} ${assumed}`,
            development,
            notRead,
          ).join(" "),
        ),
      ],
    ];
  const omitted = flattenAndDropFalsy<string>(
    formatDistinctNames(newlyUnknown),
    outside > 0 && formatCountWithNoun(outside, "new outside service"),
  ).join(" or ");
  const summary = flattenAndDropFalsy(
    (downtime ?? describeUnchangedDowntime(comparison)) +
      (omitted && downtimePerYear.after !== null ? ` (not counting ${omitted})` : ""),
    cost,
    verdicts,
    newFindings.length > 0 &&
      formatCountWithNoun(
        newFindings.length,
        newFindings.every(({ severity }) => severity === "note") ? "new note" : "new finding",
      ),
    resolvedFindings.length > 0 && `${formatCountWithNoun(resolvedFindings.length, "finding")} resolved`,
  );
  const nameNeeded = (names: readonly string[]): string =>
    `${formatDistinctNames(names)}, which users ${areUnconfirmed(names, review.endToEnd!) ? "may " : ""}need`;
  const lostNotice = lost.length > 0 ? `this change takes away ${nameNeeded(lost)}; ` : "";
  const known = review.findings.length - newFindings.length;
  const footer = flattenAndDropFalsy(
    `Estimates for ${nameEntryPoints(review.endToEnd!) || "the system"}${where}${scope}, from default failure rates and prices.`,
    known > 0 && `${formatCountWithNoun(known, "finding")} from before ${known === 1 ? "remains" : "remain"}.`,
    notRead,
  );
  return [
    [headline(`${lead}${lostNotice}${summary.join(", ")}`), ...(development ? [paragraph(development)] : [])],
    settingsSection,
    [buildTotalsTable(comparison, currency)],
    flattenAndDropFalsy(
      targetList,
      assumed !== undefined && paragraph([strong(ASSUMED), " ", ...markCodeSpans(assumed, style)]),
      unknown.size > 0 && paragraph([strong("Not included:"), ` ${nameNeeded([...unknown])} but hasim cannot model.`]),
      [downtimePerYear.before, downtimePerYear.after].some(isBelowModelLimit) &&
        paragraph(
          `A figure above 99.9999% is no forecast. Real downtime then comes from what is not modeled: ${describeUnmodeledCauses(review)}.`,
        ),
      review.endToEnd!.gaps.length > 0 && paragraph(describeGaps(review.endToEnd!, false)!),
      repaired.length > 0 &&
        paragraph(`The figures for ${base} leave out ${formatDistinctNames(repaired)}, which cannot be read there.`),
      downtimePerYear.after === null &&
        whyNotEstimated !== null &&
        paragraph(`The downtime is unknown: ${whyNotEstimated}.`),
    ),
    // If a whole system comes or goes, its downtime has no share for each service.
    isNewlyKnown && Object.values(comparison.costPerYear).includes(0)
      ? []
      : buildChangesSection(changes, base, currency),
    buildQuestionSection(
      { ...review, endToEnd: { ...review.endToEnd!, questions } },
      style,
      false,
      `Open ${questions[1] ? "questions" : "question"} on this change`,
    ),
    newFindingsSection,
    titledSection("Resolved findings", list(listFindings(resolvedFindings, (group) => summarizeFindings(group, base)))),
    [paragraph(muted(footer.join(" ")))],
  ];
}

function buildSettingsSection({ base, settingsChanges = [], usesBaseSettings }: RevisionComparison): Section {
  if (settingsChanges.length === 0) return [];
  const show = (value: string | null) => (value === null ? "not set" : code(value));
  return titledSection(
    "Changes to hasim.yaml",
    list(settingsChanges.map(({ key, before, after }) => [code(key), ": ", show(before), " → ", show(after)])),
    paragraph(
      `The targets and exclusions of ${base} apply too${usesBaseSettings ? ", and the figures below are for its hasim.yaml" : ""}.`,
    ),
  );
}

/** Formats how each end of the range moves, or returns undefined for one that stays. */
const formatRangeChanges = ({ downtimeRange: range }: RevisionComparison): (string | undefined)[] =>
  (["low", "high"] as const).map((end) =>
    formatDowntimeChange(subtract({ before: range?.before?.[end] ?? null, after: range?.after?.[end] ?? null })),
  );

/** Lists the open questions that a change touches, unless it has the same effect whatever the answer. */
function listQuestionsOnChange({ endToEnd }: ConfigReview, comparison: RevisionComparison): OpenQuestion[] {
  const single = formatDowntimeChange(subtract(comparison.downtimePerYear));
  const isSettled = formatRangeChanges(comparison).every((change) => change === single);
  return endToEnd!.questions.filter(
    ({ service, assumedAvailability }) =>
      comparison.changedQuestions!.includes(service) && (!isSettled || assumedAvailability !== null),
  );
}

/** States the change in downtime, if there is one, with the questions on which it depends. */
function describeDowntimeChange(comparison: RevisionComparison): string | undefined {
  const [low, high] = formatRangeChanges(comparison);
  const { before, after } = comparison.downtimeRange!;
  const single = formatDowntimeChange(subtract(comparison.downtimePerYear));
  const names = formatDistinctNames(comparison.changedQuestions!);
  const isWorseAtWorst =
    before && after && after.high - before.high > Math.max(0, subtract(comparison.downtimePerYear)!);
  const change = (isWorseAtWorst && high) || single || high;
  if (change === low || !names) return change && `${change} of downtime`;
  return change && `${change} of downtime ${change === high ? "if" : "depending on whether"} users need ${names}`;
}

function describeUnchangedDowntime({ downtimePerYear: { before, after }, downtimeRange }: RevisionComparison): string {
  if (after === null) return "downtime unknown";
  const range = downtimeRange!.after ?? { low: after, high: after };
  return before === null ? `${formatRange(range, formatComparableDowntime)}/year of downtime (new)` : "same downtime";
}

function buildTotalsTable(comparison: RevisionComparison, currency: string) {
  const { base, downtimePerYear, costPerYear, downtimeCostPerYear } = comparison;
  const ranges = [comparison.downtimeRange!.before, comparison.downtimeRange!.after];
  const [low = "0", high = "0"] = formatRangeChanges(comparison);
  const rangeRow = [
    "Range, until confirmed",
    ...ranges.map((range) => (range ? `${formatRange(range, formatComparableDowntime)}/year` : "–")),
    low !== high ? `${low} to ${high}` : low === "0" ? "" : low,
  ];
  const isOpen = ranges.some((range) => range && isWide(range));
  const row = (label: string, pair: Pair, format: (value: number) => string, change = ""): string[][] =>
    pair.before === null && pair.after === null
      ? []
      : [[label, ...[pair.before, pair.after].map((value) => (value === null ? "–" : format(value))), change]];
  const costRow = (label: string, pair: Pair): string[][] =>
    row(label, pair, (value) => formatMonthlyCost(value, currency), formatCostChange(subtract(pair), currency));
  return table(
    [
      ...row(
        "Downtime",
        downtimePerYear,
        (value) => `${formatComparableDowntime(value)}/year`,
        formatDowntimeChange(subtract(downtimePerYear)),
      ),
      ...(isOpen ? [rangeRow] : []),
      ...row("Availability", downtimePerYear, formatDowntimeAsAvailability),
      ...costRow("Infrastructure cost", costPerYear),
      ...costRow("Cost of downtime", downtimeCostPerYear),
    ],
    { header: ["", base, "This change", "Difference"] },
  );
}

function buildChangesSection(changes: RevisionComparison["changes"], base: string, currency: string): Section {
  const getSize = ({ downtimePerYear }: RevisionComparison["changes"][number]): number =>
    Math.abs(downtimePerYear ?? 0);
  const items = changes
    .toSorted((a, b) => getSize(b) - getSize(a))
    .slice(0, MAX_LISTED)
    .map((change): Inline => {
      const effects = flattenAndDropFalsy(
        formatDowntimeChange(change.downtimePerYear),
        formatCostChange(change.costPerYear, currency),
      );
      return [
        ...(effects.length > 0 ? [strong(`${effects.join(", ")}:`), " "] : []),
        `${change.subject}, ${change.text} (`,
        code(formatSourceLocation(change)),
        change.isRemoval ? ` in ${base})` : ")",
      ];
    });
  const more = changes.length - MAX_LISTED;
  return titledSection(
    "Causes",
    list(more > 0 ? [...items, `and ${formatCountWithNoun(more, "more change")}`] : items),
  );
}

type FindingGroup = readonly [ConfigReviewFinding, ...ConfigReviewFinding[]];

/** Lists findings with one item for each rule and fix. */
function listFindings(findings: readonly ConfigReviewFinding[], describe: (group: FindingGroup) => Inline): Inline[] {
  const groups = groupAlikeFindings(findings);
  const rest = groups.slice(MAX_LISTED).flat();
  return [
    ...groups.slice(0, MAX_LISTED).map(describe),
    ...(rest.length > 0 ? [`and ${countFindings(rest)} more`] : []),
  ];
}

function describeNewFindings(group: FindingGroup, style: TerminalStyle): Inline {
  const [first, ...others] = group;
  if (first.severity === "note") return [strong("Note:"), " ", ...summarizeFindings(group)];
  const severity = first.severity[0]!.toUpperCase() + first.severity.slice(1);
  const likewise = others
    .slice(0, MAX_LISTED)
    .flatMap((other, i) => [i === 0 ? " Also " : ", ", `${other.service} (`, code(formatSourceLocation(other)), ")"]);
  const more = others.length > MAX_LISTED ? ` and ${others.length - MAX_LISTED} more` : "";
  return [
    strong(`${severity}${first.isConditional ? " (if needed)" : ""}:`),
    " ",
    ...markCodeSpans(first.text.replace(/\.$/, ""), style),
    " (",
    code(formatSourceLocation(first)),
    "). Fix: ",
    ...markCodeSpans(first.change, style),
    ...likewise,
    others.length > 0 ? `${more}.` : "",
  ];
}

/**
 * Gives the rule's title, the services and the first line.
 * @param base the revision that the line is in, unless it is the current one.
 */
const summarizeFindings = (group: FindingGroup, base?: string) => [
  `${getRuleTitle(group[0].code)}: ${group.length > 5 ? formatDistinctNames(group.map(({ service }) => service)) : joinWithAnd(group.map(({ service, file }) => service || file))} (`,
  code(formatSourceLocation(group[0])),
  base ? ` in ${base})` : ")",
];
