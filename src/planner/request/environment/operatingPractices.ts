import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { readBlock, type ScenarioFields, type SectionFields } from "../../../scenario/scenarioFields.js";

/** The operating practices that a plan may recommend, in the order in which they are listed. */
export const OPERATING_PRACTICE_NAMES = [
  "canary",
  "fast-rollback",
  "on-call",
  "overload-protection",
  "dependency-fallbacks",
] as const;
export type OperatingPracticeName = (typeof OPERATING_PRACTICE_NAMES)[number];

const LABELS: Readonly<Record<OperatingPracticeName, string>> = {
  canary: "canary releases",
  "fast-rollback": "faster rollback",
  "on-call": "on-call",
  "overload-protection": "overload protection",
  "dependency-fallbacks": "dependency fallbacks",
};

const TAGS: Readonly<Record<OperatingPracticeName, string>> = {
  canary: "canary",
  "fast-rollback": "rollback",
  "on-call": "oncall",
  "overload-protection": "overload",
  "dependency-fallbacks": "fallbacks",
};

/** Returns the suffix that practices add to a candidate's id: "/canary+rollback". */
export function formatPracticeIdSuffix(names: readonly string[]): string {
  if (names.length === 0) return "";
  return names.length === OPERATING_PRACTICE_NAMES.length
    ? "/all-practices"
    : `/${names.map((name) => TAGS[name as OperatingPracticeName]).join("+")}`;
}

/** Returns the name of a practice for use in a sentence. */
export const getPracticeLabel = (name: string): string => LABELS[name as OperatingPracticeName] ?? name;

/** Lists practices in a sentence: "canary releases and on-call". */
export const formatOperatingPractices = (names: readonly string[]): string => joinWithAnd(names.map(getPracticeLabel));

/**
 * Returns the keys `changes:` and `practices:` for a team that works as in `document` and also adopts these practices.
 */
export function buildPracticeScenarioFields(
  document: ScenarioFields,
  names: readonly OperatingPracticeName[],
  presets: PresetDefaultsTracker,
): ScenarioFields {
  const changes: SectionFields<"changes"> = {
    ...readBlock(document.changes),
    ...(names.includes("canary") && { rollout: "canary" }),
    ...(names.includes("fast-rollback") && {
      rollback: `${formatForInput(presets.seconds("changes.rollback", "settings.practices.fast-rollback.takes") / 60)}min`,
    }),
  };
  const listed = names.filter((name) => name !== "canary" && name !== "fast-rollback");
  const practices = [...new Set([...(document.practices ?? []), ...listed])];
  return {
    changes: Object.keys(changes).length > 0 ? changes : undefined,
    practices: practices.length > 0 ? practices : undefined,
  };
}

/** Returns the staff hours per year that a practice takes, for the whole team. */
export const getPracticeStaffHours = (name: OperatingPracticeName, presets: PresetDefaultsTracker): number =>
  presets.count(`hours a year for ${LABELS[name]}`, `settings.practices.${name}.hours`);
