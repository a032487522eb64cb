import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { ChangedPart, ChangedSetting } from "../../results/changesFromTodaySchema.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { type Inline, paragraph, type Section, strong, table, titledSection } from "../format/document.js";

const TITLE = "Changes from today";

const listParts = (parts: readonly ChangedPart[]): string =>
  toSentence(joinWithAnd(parts.map(({ text }) => text)) || "nothing");

/** Gives the old and the new value of each setting: "Backup interval: 24h → 6h." */
export const describeChangedSettings = (settings: readonly ChangedSetting[]): string =>
  settings.map(({ label, before, after }) => `${label}: ${before} → ${after}.`).join(" ");

/** Gives the timeouts that a recommendation shortens, except those that its changes from today list. */
export function describeTunedTimeouts({ recommendation }: PlanResult): string[] {
  const { tunedTimeouts = [], changesFromToday } = recommendation ?? {};
  const unlisted = tunedTimeouts.filter(({ key }) => !changesFromToday?.settings.some((other) => other.key === key));
  return unlisted.length > 0 ? [`Shorten these timeouts. ${describeChangedSettings(unlisted)}`] : [];
}

/** Lists the rows of the table. There are none if the plan has no current setup, or recommends it. */
function listRows(plan: PlanResult): (readonly [label: string, text: string])[] {
  const { recommendation, todayUnfit } = plan;
  if (!recommendation?.changesFromToday) return [];
  const { settings, worse, ...parts } = recommendation.changesFromToday;
  // The lists compare with the current setup's figures, which include safeguards that nobody stated.
  const assumedSafeguards = plan.currentSetup?.assumedSafeguards ?? [];
  const needed = (recommendation.safeguards?.included ?? []).filter(({ text }) => assumedSafeguards.includes(text));
  const added = [...parts.added, ...needed.map(({ name, text }) => ({ key: name, text }))];
  const removed = parts.removed.filter(({ text }) => !assumedSafeguards.includes(text));
  if (todayUnfit === null && [added, removed, settings, worse].every(({ length }) => length === 0)) return [];
  return [
    ["Added", listParts(added)],
    ["Removed", listParts(removed)],
    ["Changed", describeChangedSettings(settings) || "No setting."],
    [
      "Gets worse",
      todayUnfit === null
        ? worse.map(({ text }) => text).join(" ") || "Nothing that the plan measures."
        : "Not compared, because the current setup cannot run the workload.",
    ],
  ];
}

/** Builds the table of what a recommendation adds, removes, sets differently and makes worse. It is empty without a current setup. */
export function buildChangesFromTodaySection(plan: PlanResult): Section {
  if (!plan.recommendation?.changesFromToday) return [];
  const rows = listRows(plan).map(([label, text]): Inline[] => [strong(label), text]);
  return titledSection(
    TITLE,
    rows.length > 0 ? table(rows) : paragraph("None. The recommendation is the current setup."),
  );
}
