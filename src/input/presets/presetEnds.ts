import type { Assumption } from "./assumption.js";
import type { Catalogue } from "./presets.js";

/**
 * Matches presets for which a higher value is better for the service. For every other duration, rate (lifetimes are
 * given as rates) or fraction, lower is better.
 */
const MORE_IS_BETTER = /(^|\.)(coverage|success|stops)$/;

/**
 * Returns two catalogs, with every preset that a scenario relies on set to the favorable and to the unfavorable end of
 * its range.
 */
export function atBothEnds(
  catalogue: Catalogue,
  assumptions: readonly Assumption[],
): { good: Catalogue; bad: Catalogue } {
  const good = new Map(catalogue.presets);
  const bad = new Map(catalogue.presets);
  for (const id of new Set(assumptions.map(({ preset }) => preset))) {
    const preset = catalogue.presets.get(id);
    if (preset?.low === undefined || preset.high === undefined) continue;
    const [better, worse] = MORE_IS_BETTER.test(id) ? [preset.high, preset.low] : [preset.low, preset.high];
    good.set(id, { ...preset, value: better });
    bad.set(id, { ...preset, value: worse });
  }
  return { good: { presets: good }, bad: { presets: bad } };
}

/** Returns the unfavorable end of an assumption's range, formatted for display. */
export const worstOf = ({ preset, low, high }: Assumption): string => (MORE_IS_BETTER.test(preset) ? low : high) ?? "";
