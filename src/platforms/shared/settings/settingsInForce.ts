import type { SettingRule, SettingUnit } from "./settingRule.js";

/** A setting that the platform adjusts before using it. */
export interface SettingChange {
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
export interface SettingRefusal extends Omit<SettingChange, "used"> {
  /** The nearest value that the platform's rules accept. */
  readonly accepted: number;
}

export interface SettingsInForce<Settings> {
  /** The settings that the platform uses. Rejected values are replaced with acceptable ones. */
  readonly settings: Settings;
  readonly changes: readonly SettingChange[];
  readonly refusals: readonly SettingRefusal[];
}

type Tree = Readonly<Record<string, unknown>>;

/** Applies a platform's rules to its settings in order, each to the result of the previous ones. */
export function settingsInForce<Settings extends object>(
  rules: readonly SettingRule<Settings>[],
  given: Settings,
): SettingsInForce<Settings> {
  const changes = new Map<string, SettingChange>();
  const refusals: SettingRefusal[] = [];
  let settings = given;
  for (const rule of rules) {
    const { setting: name, unit, why, source } = rule;
    const value = valueAt(settings, name);
    if (typeof value !== "number") continue;
    const fitting = rule.fit(value, settings);
    if (fitting === value) continue;
    settings = withValue(settings, name.split("."), fitting);
    if (rule.otherwise === "refused") refusals.push({ name, given: value, accepted: fitting, unit, why, source });
    else changes.set(name, changed(changes.get(name), { name, given: value, used: fitting, unit, why, source }));
  }
  return {
    settings,
    changes: [...changes.values()].filter(({ given, used }) => given !== used),
    refusals: refusals.map((one) => ({ ...one, accepted: valueAt(settings, one.name) as number })),
  };
}

/**
 * Merges two successive changes of one setting, keeping the first given value, the last used value and both reasons.
 */
function changed(before: SettingChange | undefined, change: SettingChange): SettingChange {
  if (before === undefined) return change;
  const source = before.source === change.source ? change.source : `${before.source}; ${change.source}`;
  return { ...change, given: before.given, why: `${before.why}; ${change.why}`, source };
}

/** Returns the value at a dotted path. */
export function valueAt(settings: object, path: string): unknown {
  return path.split(".").reduce<unknown>((tree, key) => (tree as Tree | undefined)?.[key], settings);
}

/** Returns a copy of the settings with a new value at `path`, creating missing blocks. */
export function withValue<Settings extends object>(
  settings: Settings,
  path: readonly string[],
  value: unknown,
): Settings {
  const [key, ...below] = path as [string, ...string[]];
  const inner = ((settings as Tree)[key] ?? {}) as object;
  return { ...settings, [key]: below.length === 0 ? value : withValue(inner, below, value) };
}
