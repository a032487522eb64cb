import { camelCaseToWords, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { getSettingAt } from "../../platforms/shared/settings/applySettingRules.js";
import type { ChangedPart, ChangedSetting, ChangesFromToday } from "../../results/changesFromTodaySchema.js";
import type { CandidateIdentity } from "../../results/planResultSchema.js";
import { type DesignProperty, listDesignProperties, listNamedProperties } from "./designProperties.js";
import type { PlanCandidate } from "./planCandidate.js";

/** What one design adds to another, removes from it and sets differently. */
export type DesignDifferences = Omit<ChangesFromToday, "worse">;

type DesignName = Omit<CandidateIdentity, "id">;

/** Compares two candidates for the same request. */
export function compareDesigns(from: PlanCandidate, to: PlanCandidate): DesignDifferences {
  const { settings, ...parts } = compareProperties(from, to, listDesignProperties);
  return { ...parts, settings: [...settings, ...comparePlatformSettings(from, to)] };
}

/** Lists the timeouts of a platform that a candidate shortens, with their values before and after. */
export const listTunedTimeouts = (candidate: PlanCandidate): ChangedSetting[] =>
  candidate.untuned ? comparePlatformSettings(candidate.untuned, candidate) : [];

/** Compares two designs by their names alone, for a setup that could not be built. */
export const compareDesignNames = (from: DesignName, to: DesignName): DesignDifferences =>
  compareProperties(from, to, listNamedProperties);

function compareProperties<Design extends DesignName>(
  from: Design,
  to: Design,
  listProperties: (design: Design) => DesignProperty[],
): DesignDifferences {
  const before = listProperties(from);
  const after = listProperties(to);
  return {
    added: [...listExtraNodes(to, from), ...listExtraParts(after, before)],
    removed: [...listExtraNodes(from, to), ...listExtraParts(before, after)],
    settings: after.flatMap(({ key, setting }) => {
      const old = before.find((other) => other.key === key)?.setting;
      return setting && old && old.value !== setting.value
        ? { key, label: setting.label, before: old.value, after: setting.value }
        : [];
    }),
  };
}

function listExtraNodes(design: DesignName, other: DesignName): ChangedPart[] {
  const count = design.copies * design.nodes - other.copies * other.nodes;
  return count > 0 ? [{ key: "nodes", count, text: formatCountWithNoun(count, "server") }] : [];
}

/** Lists the parts that `others` lacks. A part that both have with different values is a setting. */
const listExtraParts = (own: readonly DesignProperty[], others: readonly DesignProperty[]): ChangedPart[] =>
  own.flatMap(({ key, part, setting }) =>
    part === undefined || others.some((other) => other.key === key && (setting || other.part === part))
      ? []
      : { key, text: part },
  );

/**
 * Lists the settings of a platform that only one of the designs states, which are the timeouts that a plan tunes. A new
 * platform is compared with its untuned form.
 */
function comparePlatformSettings(from: PlanCandidate, to: PlanCandidate): ChangedSetting[] {
  const after = to.scenario.platform;
  const before = [from, to.untuned].map((one) => one?.scenario.platform).find((one) => one?.name === after?.name);
  if (!before || !after || to.nodes === 1) return [];
  return [...before.given, ...after.given]
    .filter((path) => before.given.includes(path) !== after.given.includes(path))
    .map((path) => ({
      key: `platform.settings.${path}`,
      label: `${formatPlatformName(after.name)} ${camelCaseToWords(path)}`,
      before: formatPlatformValue(getSettingAt(before.settings, path)),
      after: formatPlatformValue(getSettingAt(after.settings, path)),
    }))
    .filter((setting) => setting.before !== setting.after);
}

const formatPlatformValue = (value: unknown): string =>
  typeof value === "number" ? formatDuration(value) : String(value ?? "not set");
