// The parts that several kinds of report have in common.

import { type Message, toText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { toMessageSentence } from "../../planner/judgment/sentences.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { meetsTargets } from "../../results/assessmentSchema.js";
import { collectDistinctTexts } from "../../results/namedRunResults.js";
import type { ReportedAssumption, RunResult } from "../../results/runResult.js";
import { findWiderScopeAtRisk } from "../assessment/assessmentText.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { buildAssumptionList, describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { list, type Section, type Tone, titledSection } from "../format/document.js";

/** Returns the scenario's title. If it has none, or only a one-word name, `description` says what the report is about. */
export function createReportTitle(scenario: string, description: string): string {
  const title = getScenarioTitle(scenario);
  if (title === undefined) return description;
  return title.includes(" ") ? title : `${title}: ${description}`;
}

/** The number of characters that a list as wide as the first page has room for. */
const FULL_WIDTH_LIST_ROOM = 950;
/** Each item leaves part of its last line empty, which takes about this many characters of the room. */
const ITEM_OVERHEAD = 35;

/**
 * Builds a list for the first page: the `items` that fit in `room` characters, earlier ones first, and then a count of
 * the others, which an appendix has.
 */
export function buildShortList(title: string, items: readonly Message[], room: number): Section {
  let used = 0;
  const shown = items.filter((item) => {
    used += toText(item).length + ITEM_OVERHEAD;
    return used <= room;
  });
  const omitted = items.length - shown.length;
  const rest = omitted > 0 && `See the appendices for ${omitted}${shown.length > 0 ? " more" : ""}, in the HTML file.`;
  return titledSection(title, list(flattenAndDropFalsy(shown, rest)));
}

/** Builds the list that ends a first page: what a reader must know before relying on the numbers. */
export const buildLimitsSection = (...items: readonly (Message | readonly Message[] | false | undefined)[]): Section =>
  buildShortList("Limits", flattenAndDropFalsy<Message>(...items), FULL_WIDTH_LIST_ROOM);

/**
 * Turns warnings into sentences.
 * @param names those of the user's designs or services. A sentence that begins with one keeps its case.
 */
export const listWarningSentences = (warnings: RunResult["warnings"], names: readonly string[] = []): Message[] =>
  warnings.map((warning) =>
    toMessageSentence(
      warning,
      names.some((name) => [":", ",", " "].some((end) => warning.text.startsWith(name + end))),
    ),
  );

/** Returns the tone of advice: a warning unless its targets are met in every scope. */
export const getAdviceTone = (assessment: Assessment | null | undefined): Tone =>
  assessment && (!meetsTargets(assessment) || findWiderScopeAtRisk(assessment)) ? "warning" : "pass";

/** What a reader of any cost must know. */
export const COSTS_NOTE = "Costs are estimates, from typical prices wherever you gave none.";

export const DEFAULTS_NOTE = "The model uses defaults where no measurement was given.";

/** Says that a result rests on estimated defaults, if it does. */
export function describeRelianceOnDefaults(assumptions: readonly ReportedAssumption[]): string | undefined {
  const estimates = describeEstimatedDefaults(assumptions);
  return estimates && `${DEFAULTS_NOTE} ${estimates}`;
}

type Caveats = Pick<RunResult, "assumptions"> & Partial<Pick<RunResult, "notModelled" | "forecast">>;

/** Builds the lists of what is not modeled and of the defaults in use, without repeating what results share. */
export function buildMergedAssumptionSections(results: readonly Caveats[]): Section {
  const assumptions = results.flatMap(({ assumptions, forecast }) => [
    ...assumptions,
    ...(forecast?.assumptions ?? []),
  ]);
  const distinct = new Map(assumptions.map((assumption) => [`${assumption.what} ${assumption.value}`, assumption]));
  return [
    ...titledSection("Not modeled", list(collectDistinctTexts(results, ({ notModelled = [] }) => notModelled))),
    ...titledSection("Defaults used", buildAssumptionList([...distinct.values()])),
  ];
}
