import type { Assumption } from "./assumption.js";
import type { Catalogue } from "./presets.js";

/** Presets of which more is better for the service. Of every other duration, rate (a life is given as one) or share less is. */
const MORE_IS_BETTER = /(^|\.)(coverage|success|stops)$/;

/** The catalogue with every preset that a scenario leans on at its favourable end, and at its unfavourable one. */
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

/** The unfavourable end of an assumption's range, in words. */
export const worstOf = ({ preset, low, high }: Assumption): string => (MORE_IS_BETTER.test(preset) ? low : high) ?? "";
