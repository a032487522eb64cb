import type { PlatformSettingConstraint, SettingUnit } from "./settingConstraintRules.js";

/** A setting that the platform adjusts before using it. */
export interface PlatformAdjustedSetting {
  /** Dotted path of the setting, such as "ttl" or "ring.token". */
  readonly name: string;
  /** The specified or default value, in seconds or as a plain number. */
  readonly given: number;
  readonly used: number;
  readonly unit: SettingUnit;
  readonly why: string;
  readonly source: string;
}

/** A setting with which the platform refuses to start. */
export interface PlatformRejectedSetting extends Omit<PlatformAdjustedSetting, "used"> {
  /** The nearest value that the platform's rules accept. */
  readonly accepted: number;
}

export interface EffectivePlatformSettings<Settings> {
  /** The settings that the platform uses. Rejected values are replaced with acceptable ones. */
  readonly settings: Settings;
  readonly changes: readonly PlatformAdjustedSetting[];
  readonly refusals: readonly PlatformRejectedSetting[];
}

type Tree = Readonly<Record<string, unknown>>;

/** Applies a platform's rules to its settings in order, each to the result of the previous ones. */
export function applySettingRules<Settings extends object>(
  rules: readonly PlatformSettingConstraint<Settings>[],
  given: Settings,
): EffectivePlatformSettings<Settings> {
  const changes = new Map<string, PlatformAdjustedSetting>();
  const refusals: PlatformRejectedSetting[] = [];
  let settings = given;
  for (const rule of rules) {
    const { setting: name, unit, why, source } = rule;
    const value = getSettingAt(settings, name);
    if (typeof value !== "number") continue;
    const adjusted = rule.fit(value, settings);
    if (adjusted === value) continue;
    settings = withSettingAt(settings, name.split("."), adjusted);
    if (rule.otherwise === "refused") refusals.push({ name, given: value, accepted: adjusted, unit, why, source });
    else changes.set(name, mergeChanges(changes.get(name), { name, given: value, used: adjusted, unit, why, source }));
  }
  return {
    settings,
    changes: [...changes.values()].filter(({ given, used }) => given !== used),
    refusals: refusals.map((refusal) => ({ ...refusal, accepted: getSettingAt(settings, refusal.name) as number })),
  };
}

/**
 * Merges two successive changes of one setting, keeping the first given value, the last used value and both reasons.
 */
function mergeChanges(
  before: PlatformAdjustedSetting | undefined,
  change: PlatformAdjustedSetting,
): PlatformAdjustedSetting {
  if (before === undefined) return change;
  const source = before.source === change.source ? change.source : `${before.source}; ${change.source}`;
  return { ...change, given: before.given, why: `${before.why}; ${change.why}`, source };
}

/** Returns the value at a dotted path. */
export function getSettingAt(settings: object, path: string): unknown {
  return path.split(".").reduce<unknown>((tree, key) => (tree as Tree | undefined)?.[key], settings);
}

/** Returns a copy of the settings with a new value at `path`, creating missing blocks. */
export function withSettingAt<Settings extends object>(
  settings: Settings,
  path: readonly string[],
  value: unknown,
): Settings {
  const [key, ...rest] = path as [string, ...string[]];
  const inner = ((settings as Tree)[key] ?? {}) as object;
  return { ...settings, [key]: rest.length === 0 ? value : withSettingAt(inner, rest, value) };
}
