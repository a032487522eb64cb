/** The unit of a numeric setting: seconds, or none (a count, fraction or threshold). */
export type SettingUnit = "s" | "";

/**
 * How a platform adjusts or rejects one of its settings before using it. Rules are data: a setting, a function that
 * returns a valid value, and what happens to an invalid one.
 */
export interface PlatformSettingConstraint<Settings> {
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
export type SettingCorrectionFn<Settings> = (value: number, settings: Settings) => number;

/** Returns builders for setting rules that all cite the same source. */
export function createSettingRuleBuilders<Settings>(source: string) {
  const rule =
    (otherwise: "used" | "refused", unit: SettingUnit) =>
    (
      setting: keyof Settings & string,
      fit: SettingCorrectionFn<Settings>,
      why: string,
    ): PlatformSettingConstraint<Settings> => ({
      setting,
      unit,
      otherwise,
      fit,
      why,
      source,
    });
  return {
    /** Builds a rule by which the platform uses a different duration than the one given. */
    adjustTime: rule("used", "s"),
    adjustNumber: rule("used", ""),
    /** Builds a rule by which the platform rejects an invalid duration. */
    rejectTime: rule("refused", "s"),
    rejectNumber: rule("refused", ""),
  };
}

/** Adapts the rules of a settings block for use when it is nested in another block. */
export function nestSettingRules<Outer, Inner>(
  block: string,
  inner: (settings: Outer) => Inner,
  rules: readonly PlatformSettingConstraint<Inner>[],
): PlatformSettingConstraint<Outer>[] {
  return rules.map((rule) => ({
    ...rule,
    setting: `${block}.${rule.setting}`,
    fit: (value, settings) => rule.fit(value, inner(settings)),
  }));
}

export const createMinClampAdjustment = (min: number) => (value: number) => Math.max(min, value);
export const createMaxClampAdjustment = (max: number) => (value: number) => Math.min(max, value);
export const createRangeClampAdjustment = (min: number, max: number) => (value: number) =>
  Math.min(max, Math.max(min, value));
/** Returns an adjustment that replaces any value with a constant that is hard-coded in the platform. */
export const createFixedValueAdjustment = (constant: number) => () => constant;

/**
 * Adjustments that round a duration down, to the nearest or up to a multiple of 1/`perSecond` seconds (1000 for
 * milliseconds).
 */
export const createRoundDownAdjustment = (perSecond: number) => quantize(perSecond, Math.floor);
export const createRoundNearestAdjustment = (perSecond: number) =>
  quantize(perSecond, (units) => Math.floor(units + 0.5));
export const createRoundUpAdjustment = (perSecond: number) => quantize(perSecond, Math.ceil);

/** Differences below a millionth of a unit are treated as floating-point error. */
const GRAIN = 1e6;

function quantize(perSecond: number, round: (units: number) => number) {
  return (value: number): number => {
    const units = Math.round(value * perSecond * GRAIN) / GRAIN;
    return Number.isInteger(units) ? value : round(units) / perSecond;
  };
}
