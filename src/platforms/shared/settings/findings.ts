import type { Finding, PathPart } from "../../../input/diagnostics/problem.js";
import type { Catalogue } from "../../../input/presets/presets.js";
import { writtenDuration } from "../../../input/units/duration.js";
import type { FaultKind } from "../../protocol.js";
import { type Platform, platformNamed } from "../../registry.js";
import { clientsIncident } from "../clients/withClients.js";
import { settingPaths, settingsOf } from "./defaults.js";
import type { SettingUnit } from "./settingRule.js";
import type { SettingChange, SettingRefusal } from "./settingsInForce.js";

/** Formats a setting's value as a user would write it: `250ms`, `40.95s`, `5`. */
const settingText = (value: number, unit: SettingUnit): string =>
  unit === "s" ? writtenDuration(value) : String(value);

/** Formats an adjusted setting, such as "ttl 1s is used as 20s: ttl cannot be less than 20 s (Patroni 3.2 …)". */
export function settingChangeText({ name, given, used, unit, why, source }: SettingChange): string {
  return `${name} ${settingText(given, unit)} is used as ${settingText(used, unit)}: ${why} (${source})`;
}

/** A platform and the settings that the user specified for it. */
interface Asked {
  readonly name: Platform;
  readonly settings?: object | undefined;
}

/**
 * Returns findings for settings that are well formed but cannot be simulated, because the platform rejects them or they
 * contradict each other.
 */
export function settingFindings(
  { name: platform, settings: given = {} }: Asked,
  fault: FaultKind,
  path: PathPart[],
  catalogue: Catalogue,
): Finding[] {
  const { settings, refusals } = settingsOf(platform, given, catalogue);
  const said = new Set(settingPaths(given));
  if (refusals.length > 0) return refusals.map((one) => refusalFinding(one, said.has(one.name), path));
  try {
    clientsIncident(platformNamed(platform), settings, fault);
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
function refusalFinding(refusal: SettingRefusal, wasGiven: boolean, path: PathPart[]): Finding {
  const { name, given, accepted, unit, why, source } = refusal;
  const [refused, instead] = [settingText(given, unit), settingText(accepted, unit)];
  const because = `is refused: ${why} (${source})`;
  return wasGiven
    ? { path: [...path, ...name.split(".")], message: `${refused} ${because}`, suggestion: instead }
    : { path, message: `${name} ${refused}, the default, ${because}`, suggestion: `${name}: ${instead}` };
}
