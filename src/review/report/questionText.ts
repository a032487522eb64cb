import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { MINUTE, YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { code, type Inline, list, muted, paragraph, type Section, table } from "../../report/format/document.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import type { DowntimeRange, EndToEndReview, OpenQuestion } from "../../results/systemReviewSchemas.js";
import { getFileName } from "../model/paths.js";
import { isSettingsFile } from "../repository/findDeployables.js";
import { formatSeconds } from "./findingText.js";

/** Whether the ends of a range differ by enough to show both: a minute, or a tenth of the high end. */
export const isWide = ({ low, high }: DowntimeRange): boolean => high - low >= Math.max(1, Math.min(MINUTE, high / 10));

/** Formats both ends of a range, with enough digits to tell them apart, or only one if it is not wide. */
export function formatRange(range: DowntimeRange, format = formatSeconds): string {
  const { low, high } = range;
  if (!isWide(range)) return format(high);
  return [low, high].map((end) => (format(low) === format(high) ? formatDuration(end) : format(end))).join(" to ");
}

/** Whether it is still open, for each of these services, whether users need it. */
export const areUnconfirmed = (names: readonly string[], { services, questions }: EndToEndReview): boolean =>
  names.every(
    (name) =>
      questions.some(({ service }) => service === name) ||
      services.some((service) => service.name === name && service.status === "unconfirmed"),
  );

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
  if (files.some(({ file }) => isSettingsFile(file))) return [code("optional: true/false"), " in hasim.yaml"];
  return [code(`hasim init ${quoteShellWord(repository.roots[0]!)}`), ` records ${count > 1 ? "them" : "it"}`];
}

/** Lists the questions whose answers would change the figure as it is printed, or that it cannot include. */
export function listMaterialQuestions({ questions, downtimeRange }: EndToEndReview): OpenQuestion[] {
  const isOpen = downtimeRange !== undefined && isWide(downtimeRange);
  return questions.filter(
    ({ downtimePerYear: stake, assumedAvailability }) =>
      stake === null || assumedAvailability !== null || (isOpen && stake > 0),
  );
}

/** Formats where the evidence of a question is, with as much of its path and its description as fits in `room` columns. */
function formatEvidence(question: OpenQuestion, room: number): string {
  const place = formatSourceLocation(question);
  const evidence = ` (${question.evidence})`;
  const short = formatSourceLocation({ ...question, file: getFileName(question.file) });
  return [place + evidence, short + evidence, place, short].find(({ length }) => length <= room) ?? "";
}

/**
 * Builds the open questions with the most downtime at stake.
 * @param isDetailed whether to list all, with all their evidence.
 * @param heading what they are, if they are not all of the system's.
 */
export function buildQuestionSection(
  review: ConfigReview,
  style: TerminalStyle,
  isDetailed: boolean,
  heading?: string,
): Section {
  const { endToEnd } = review;
  const questions = (endToEnd && (isDetailed ? endToEnd.questions : listMaterialQuestions(endToEnd))) ?? [];
  if (questions.length === 0) return [];
  const shown = isDetailed ? questions : questions.slice(0, MAX_QUESTIONS);
  const title =
    shown.length < questions.length
      ? `Of ${questions.length} open questions, these matter most`
      : `${["One answer", "Two answers", "Three answers"][shown.length - 1] ?? `${shown.length} answers`} would settle it`;
  const assumed = shown.find(({ assumedAvailability }) => assumedAvailability !== null)?.assumedAvailability;
  const used = sumBy(
    [formatQuestion, formatStake],
    (format) => 2 + Math.max(...shown.map((one) => format(one).length)),
  );
  const room = isDetailed || style.markdown ? Number.POSITIVE_INFINITY : style.width - 2 - used;
  const rows = shown.map((one) => [formatQuestion(one), formatStake(one), formatEvidence(one, room)]);
  return flattenAndDropFalsy(
    paragraph([`${heading ?? title} (`, ...describeHowToAnswer(review, questions.length).flat(), "):"]),
    style.markdown
      ? list(rows.map(([question, stake, evidence]) => `${question} ${stake} at stake; ${evidence}`))
      : table(rows),
    typeof assumed === "number" &&
      paragraph(muted(`~ if it is up ${formatAvailability(assumed)} of the time (assumed; not in the range).`), {
        indent: 2,
      }),
  );
}
