import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { fractionSchema } from "../../input/document/quantityFieldSchemas.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import { buildBestAndWorstCasePresets, formatPresetEnds, isSuccessRate } from "../../input/presets/bestAndWorstCase.js";
import { overridePreset, type PresetCatalog } from "../../input/presets/catalog.js";
import { summarizePresetValue } from "../../input/presets/summarizePresetValue.js";
import { listArgumentsForDefault } from "../../scenario/argumentsForDefault.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { listDefaultsUsedByDesign } from "../../study/design/usedDefaults.js";
import type { RangeEnd, VariedDefault } from "../../study/whatMattersMost/findWhatMattersMost.js";
import type { PresetRange, PresetRangeVariants } from "../../study/whatMattersMost/presetUncertaintyAnalysis.js";
import { type ParsedValidScenario, resolveDesignOrThrow } from "../requests/resolveScenarioDesigns.js";
import { buildDesignIfValid, listStatedValueVariants, listTimeoutVariants } from "./documentVariants.js";
import { readSeverities } from "./presetSeverities.js";

/** Creates variants of a query with its presets at the ends of their ranges, all together and each alone. */
export function createPresetRangeVariants(
  query: ScenarioWithDesign,
  parsed: ParsedValidScenario,
  catalog: PresetCatalog,
): PresetRangeVariants {
  const uncertain = listUncertainPresets(query);
  const ends = buildBestAndWorstCasePresets(catalog, uncertain);
  const withPresets = (presets: PresetCatalog) =>
    resolveDesignOrThrow(unwrapOrThrowInputError(parsed.withPresets(presets)));
  const vary = (assumption: AssumedDefault): VariedDefault => {
    const { what, preset: id } = assumption;
    const preset = catalog.presets.get(id);
    const buildWith = (value: unknown) => () =>
      preset && buildDesignIfValid(parsed.withPresets(overridePreset(catalog, id, value)));
    const describeEnd = (end: "best" | "worst"): RangeEnd => {
      const moved = ends[end].presets.get(id);
      const shown = formatPresetEnds(assumption)[end];
      return {
        value: summarizePresetValue(moved) ?? shown,
        setWith: listArgumentsForDefault(assumption, moved?.value ?? shown),
        setWithSpread: listArgumentsForDefault(assumption, moved?.value ?? shown, true),
        build: buildWith(moved?.value),
      };
    };
    const success = isSuccessRate(id) ? fractionSchema.safeParse(preset?.value).data : undefined;
    return {
      what,
      value: summarizePresetValue(preset) ?? assumption.value,
      best: describeEnd("best"),
      worst: describeEnd("worst"),
      ...(success !== undefined && { failure: { chance: 1 - success, buildWithout: buildWith("100%") } }),
    };
  };
  const defaults = uncertain.map(vary);
  const ranges = new Map(
    uncertain.flatMap(({ preset: id }, i): [string, PresetRange][] => {
      const preset = catalog.presets.get(id);
      if (!preset) return [];
      const severities = readSeverities(preset);
      return [[id, { severities, buildBest: defaults[i].best.build, buildWorst: defaults[i].worst.build }]];
    }),
  );
  return {
    baseline: query,
    extremes: uncertain.length === 0 ? null : { good: withPresets(ends.best), bad: withPresets(ends.worst) },
    worstCases: defaults.map(({ what, value, worst }, i) => ({
      what,
      value,
      worst: worst.value,
      build: ranges.get(uncertain[i].preset)?.buildWorst ?? worst.build,
    })),
    ranges: [...ranges.values()],
    inputs: {
      defaults,
      listTimeouts: () => listTimeoutVariants(query, parsed),
      listStated: () => listStatedValueVariants(parsed),
    },
  };
}

/** Lists the presets in use that have a range, except prices, which do not affect downtime. */
const listUncertainPresets = ({ scenario, design }: ScenarioWithDesign) =>
  listDefaultsUsedByDesign(scenario, design).filter(({ low, preset }) => low !== undefined && !isMoney(preset));

const isMoney = (preset: string): boolean => /^prices\.|\.price$/.test(preset);
