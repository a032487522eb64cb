import type { FieldPathSegment, ValidationFinding } from "../../../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../../../input/presets/catalog.js";
import { serializeDuration } from "../../../input/units/duration.js";
import type { FaultKind } from "../../platformFailoverModel.js";
import { getPlatform, type PlatformName } from "../../registry.js";
import { createFailoverModelWithClients } from "../clients/failoverWithClients.js";
import type { PlatformAdjustedSetting, PlatformRejectedSetting } from "./applySettingRules.js";
import { listSettingPaths, resolvePlatformSettings } from "./platformDefaults.js";
import type { SettingUnit } from "./settingConstraintRules.js";

/** Formats a setting's value as a user would write it: `250ms`, `40.95s`, `5`. */
const formatSetting = (value: number, unit: SettingUnit): string =>
  unit === "s" ? serializeDuration(value) : String(value);

/** Formats an adjusted setting, such as "ttl 1s is used as 20s: ttl cannot be less than 20 s (Patroni 3.2 …)". */
export function formatAdjustedSetting({ name, given, used, unit, why, source }: PlatformAdjustedSetting): string {
  return `${name} is adjusted from ${formatSetting(given, unit)} to ${formatSetting(used, unit)}: ${why} (${source})`;
}

/** A platform and the settings that the user specified for it. */
interface PlatformInput {
  readonly name: PlatformName;
  readonly settings?: object | undefined;
}

/**
 * Returns findings for settings that are well formed but cannot be simulated, because the platform rejects them or they
 * contradict each other.
 */
export function validatePlatformSettings(
  { name: platform, settings: given = {} }: PlatformInput,
  fault: FaultKind,
  path: FieldPathSegment[],
  catalog: PresetCatalog,
): ValidationFinding[] {
  const { settings, refusals } = resolvePlatformSettings(platform, given, catalog);
  const specified = new Set(listSettingPaths(given));
  if (refusals.length > 0) return refusals.map((refusal) => toFinding(refusal, specified.has(refusal.name), path));
  try {
    createFailoverModelWithClients(getPlatform(platform), settings, fault);
    return [];
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return [{ path, message: error.message }];
  }
}

/**
 * Converts a rejected setting to a finding. A default that conflicts with the user's settings has no line of its own,
 * so it is reported at the enclosing block.
 */
function toFinding(refusal: PlatformRejectedSetting, wasGiven: boolean, path: FieldPathSegment[]): ValidationFinding {
  const { name, given, accepted, unit, why, source } = refusal;
  const refused = formatSetting(given, unit);
  const instead = formatSetting(accepted, unit);
  const because = `is rejected: ${why} (${source})`;
  return wasGiven
    ? { path: [...path, ...name.split(".")], message: `${refused} ${because}`, suggestion: instead }
    : { path, message: `${name} ${refused}, the default, ${because}`, suggestion: `${name}: ${instead}` };
}
