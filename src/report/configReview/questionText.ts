import { isSettingsFile } from "../../importers/repository/findDeployables.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { MINUTE, YEAR } from "../../input/units/timeConstants.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import type { DowntimeRange, OpenQuestion } from "../../results/systemReviewSchemas.js";
import { quoteShellWord } from "../format/assumptionsAndProvenance.js";
import { code, type Inline, muted, paragraph, type Section, table } from "../format/document.js";
import { formatSeconds } from "./findingText.js";
import { formatNames } from "./nameLists.js";

/** Whether the ends of a range differ by enough to show both: a minute, or a tenth of the high end. */
export const isWide = ({ low, high }: DowntimeRange): boolean => high - low >= Math.max(1, Math.min(MINUTE, high / 10));

/** Formats both ends of a range, with enough digits to tell them apart, or only one if it is not wide. */
export function formatRange(range: DowntimeRange, format = formatSeconds): string {
  const { low, high } = range;
  if (!isWide(range)) return format(high);
  return [low, high].map((end) => (format(low) === format(high) ? formatDuration(end) : format(end))).join(" to ");
}

export const formatQuestion = ({ service, caller }: OpenQuestion): string =>
  caller === null ? `Do users need ${service}?` : `Does ${caller} work without ${service}?`;

/** Formats the downtime that depends on an answer: "7m 10s/year". */
export function formatStake({ downtimePerYear: seconds, assumedAvailability }: OpenQuestion): string {
  if (seconds === null) return "unknown";
  if (seconds > 0.99 * YEAR) return "all year";
  return `${assumedAvailability === null ? "" : "~"}${formatSeconds(seconds)}/year`;
}

const MAX_QUESTIONS = 3;

function describeHowToAnswer({ repository, files }: ConfigReview, count: number): Inline[] {
  if (!repository) return ["answer in the hasim.yaml of a folder, and check that"];
  if (files.some(({ file }) => isSettingsFile(file)))
    return ["set ", code("optional: true"), " or ", code("false"), " in hasim.yaml"];
  return [code(`hasim init ${quoteShellWord(repository.roots[0]!)}`), ` records ${count > 1 ? "them" : "it"}`];
}

/**
 * Builds the open questions with the most downtime at stake, and says which answers the single figures assume.
 * @param isDetailed whether to list all.
 * @param heading what they are, if they are not all of the system's.
 */
export function buildQuestionSection(review: ConfigReview, isDetailed: boolean, heading?: string): Section {
  const { questions = [], downtimeRange } = review.endToEnd ?? {};
  if (questions.length === 0) return [];
  const shown = isDetailed ? questions : questions.slice(0, MAX_QUESTIONS);
  const title =
    shown.length < questions.length
      ? `Of ${questions.length} open questions, these matter most`
      : `${["One answer", "Two answers"][shown.length - 1] ?? formatCountWithNoun(shown.length, "answer")} would settle it`;
  const assumed = shown.find(({ assumedAvailability }) => assumedAvailability !== null)?.assumedAvailability;
  const [counted, others] = [true, false].map((isCounted) =>
    formatNames(
      questions.flatMap((one) => (one.isCounted === isCounted && one.assumedAvailability === null ? one.service : [])),
      isDetailed,
    ),
  );
  const legend = flattenAndDropFalsy<string>(
    assumed ? `~ if it is up ${formatAvailability(assumed)} of the time (assumed; not in the range).` : undefined,
    !heading &&
      downtimeRange &&
      isWide(downtimeRange) &&
      `Single figures ${counted ? `count ${counted}${others && `, but not ${others}`}` : `do not count ${others}`}.`,
  );
  return flattenAndDropFalsy(
    paragraph([`${heading ?? title} (`, ...describeHowToAnswer(review, questions.length).flat(), "):"]),
    table(
      shown.map((one) => [formatQuestion(one), formatStake(one), `${formatSourceLocation(one)} (${one.evidence})`]),
    ),
    legend.length > 0 && paragraph(muted(legend.join(" ")), { indent: 2 }),
  );
}
