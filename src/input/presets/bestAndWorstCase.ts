import type { AssumedDefault } from "./assumedDefault.js";
import type { PresetCatalog } from "./catalog.js";

/**
 * Whether a preset is a chance of success, for which more is better. For all others, `low` is the favorable end: the
 * shorter duration, the smaller fraction, or the longer lifetime.
 */
export const isSuccessRate = (id: string): boolean => /(coverage|success|stops|helps|rush)$/i.test(id);

/**
 * Returns two catalogs, with every preset that a scenario relies on set to the favorable and to the unfavorable end of
 * its range.
 */
export function buildBestAndWorstCasePresets(
  catalog: PresetCatalog,
  assumptions: readonly AssumedDefault[],
): { best: PresetCatalog; worst: PresetCatalog } {
  const good = new Map(catalog.presets);
  const bad = new Map(catalog.presets);
  for (const id of new Set(assumptions.map(({ preset }) => preset))) {
    const preset = catalog.presets.get(id);
    if (preset?.low === undefined || preset.high === undefined) continue;
    const [better, worse] = isSuccessRate(id) ? [preset.high, preset.low] : [preset.low, preset.high];
    good.set(id, { ...preset, value: better });
    bad.set(id, { ...preset, value: worse });
  }
  return { best: { presets: good }, worst: { presets: bad } };
}

/** Returns the favorable and the unfavorable end of an assumption's range, formatted for display. */
export const formatPresetEnds = ({ preset, low = "", high = "" }: AssumedDefault): { best: string; worst: string } =>
  isSuccessRate(preset) ? { best: high, worst: low } : { best: low, worst: high };
