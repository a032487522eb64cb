/** The unit of a numeric setting: seconds, or none (a count, fraction or threshold). */
export type SettingUnit = "s" | "";

/**
 * How a platform adjusts or rejects one of its settings before using it. Rules are data: a setting, a function that
 * returns a valid value, and what happens to an invalid one.
 */
export interface SettingRule<Settings> {
  /**
   * Dotted path of the setting, such as "ttl" or "ring.token". The rule is skipped if the setting is unset or not a
   * number.
   */
  readonly setting: string;
  readonly unit: SettingUnit;
  /** What happens to an invalid value: the platform uses the adjusted one, or refuses to start. */
  readonly otherwise: "used" | "refused";
  /** Returns the valid value to use instead of `value`, or `value` itself if it is valid. */
  fit(value: number, settings: Settings): number;
  /** The reason, which completes a message such as "ttl 1s is used as 20s: …". */
  readonly why: string;
  /** Where the rule comes from: the platform with its version, and the file or page. */
  readonly source: string;
}

/** Returns a valid value for a setting. `settings` already reflects the earlier rules. */
export type Fit<Settings> = (value: number, settings: Settings) => number;

/** Returns builders for setting rules that all cite the same source. */
export function rulesFrom<Settings>(source: string) {
  const rule =
    (otherwise: "used" | "refused", unit: SettingUnit) =>
    (setting: keyof Settings & string, fit: Fit<Settings>, why: string): SettingRule<Settings> => ({
      setting,
      unit,
      otherwise,
      fit,
      why,
      source,
    });
  return {
    /** Builds a rule by which the platform uses a different duration than the one given. */
    usesTime: rule("used", "s"),
    usesNumber: rule("used", ""),
    /** Builds a rule by which the platform rejects an invalid duration. */
    refusesTime: rule("refused", "s"),
    refusesNumber: rule("refused", ""),
  };
}

/** Adapts the rules of a settings block for use when it is nested in another block. */
export function within<Outer, Inner>(
  block: string,
  inner: (settings: Outer) => Inner,
  rules: readonly SettingRule<Inner>[],
): SettingRule<Outer>[] {
  return rules.map((rule) => ({
    ...rule,
    setting: `${block}.${rule.setting}`,
    fit: (value, settings) => rule.fit(value, inner(settings)),
  }));
}

export const atLeast = (least: number) => (value: number) => Math.max(least, value);
export const atMost = (most: number) => (value: number) => Math.min(most, value);
export const between = (least: number, most: number) => (value: number) => Math.min(most, Math.max(least, value));
/** Returns an adjustment that replaces any value with a constant that is hard-coded in the platform. */
export const only = (constant: number) => () => constant;

/**
 * Adjustments that round a duration down, to the nearest or up to a multiple of 1/`perSecond` seconds (1000 for
 * milliseconds).
 */
export const cut = (perSecond: number) => whole(perSecond, Math.floor);
export const rounded = (perSecond: number) => whole(perSecond, (parts) => Math.floor(parts + 0.5));
export const takenUp = (perSecond: number) => whole(perSecond, Math.ceil);

/** Differences below a millionth of a unit are treated as floating-point error. */
const GRAIN = 1e6;

function whole(perSecond: number, how: (parts: number) => number) {
  return (value: number): number => {
    const parts = Math.round(value * perSecond * GRAIN) / GRAIN;
    return Number.isInteger(parts) ? value : how(parts) / perSecond;
  };
}
