import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { buildBestAndWorstCasePresets, formatWorstCasePresetValue } from "../../input/presets/bestAndWorstCase.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { summarizePresetValue } from "../../input/presets/summarizePresetValue.js";
import { listDefaultsUsedByDesign, type ScenarioWithDesign } from "../../study/evaluateDesign.js";
import type { PresetRangeVariants } from "../../study/presetUncertaintyAnalysis.js";
import { type ParsedValidScenario, resolveDesignOrThrow } from "../requests/resolveScenarioDesigns.js";

/**
 * Creates variants of a query with its presets at the ends of their ranges: all at their best, all at their worst, and
 * each alone at its worst.
 */
export function createPresetRangeVariants(
  query: ScenarioWithDesign,
  parsed: ParsedValidScenario,
  catalog: PresetCatalog,
): PresetRangeVariants {
  const uncertain = listUncertainPresets(query);
  const { best, worst } = buildBestAndWorstCasePresets(catalog, uncertain);
  const withPresets = (presets: PresetCatalog) =>
    resolveDesignOrThrow(unwrapOrThrowInputError(parsed.withPresets(presets)));
  return {
    baseline: query,
    extremes: uncertain.length === 0 ? null : { good: withPresets(best), bad: withPresets(worst) },
    worstCases: uncertain.map((assumption) => ({
      what: assumption.what,
      value: summarizePresetValue(catalog.presets.get(assumption.preset)) ?? assumption.value,
      worst: summarizePresetValue(worst.presets.get(assumption.preset)) ?? formatWorstCasePresetValue(assumption),
      build: () => withPresets(buildBestAndWorstCasePresets(catalog, [assumption]).worst),
    })),
  };
}

/** Lists the presets in use that have a range, except prices, which do not affect downtime. */
const listUncertainPresets = ({ scenario, design }: ScenarioWithDesign) =>
  listDefaultsUsedByDesign(scenario, design).filter(({ low, preset }) => low !== undefined && !isMoney(preset));

const isMoney = (preset: string): boolean => /^prices\.|\.price$/.test(preset);
