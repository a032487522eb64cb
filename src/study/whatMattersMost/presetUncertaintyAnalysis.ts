import { YEAR } from "../../input/units/timeConstants.js";
import { maxBy, unique } from "../../kernel/collections.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import type { RunResult } from "../../results/runResult.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { isOutOfTime, type SolverRunOptions } from "../method/solverRunOptions.js";
import { hasLargeStateVector } from "../method/stateSpaceSize.js";
import {
  createDowntimeProbe,
  type DowntimeComparison,
  type DowntimeProbe,
  isWorthRefining,
} from "../sensitivity/downtimeProbe.js";
import { estimateFactorRange, predictExtremeFactor, RANGE_LEVEL } from "../sensitivity/downtimeRange.js";
import { isReportable } from "../sensitivity/downtimeReadings.js";
import type { PresetEffects, Severities } from "../sensitivity/presetResponse.js";
import { findWhatMattersMost, type VariantFactory, type VariedInputs } from "./findWhatMattersMost.js";

/** A default, and the query with that default at the unfavorable end of its range. */
interface WorstCasePreset {
  readonly what: string;
  readonly value: string;
  readonly worst: string;
  /**
   * Builds the query on demand: with thousands of nodes, a dozen models take a lot of memory. Defaults from one preset share
   * this function.
   */
  readonly build: VariantFactory;
}

/** The range of a preset in use. `buildWorst` is the `build` of its worst cases. */
export interface PresetRange {
  readonly severities: Severities;
  readonly buildBest: VariantFactory;
  readonly buildWorst: VariantFactory;
}

/**
 * A query with its variations: all presets used at their favorable end, all at their unfavorable end, and one
 * unfavorable at a time.
 */
export interface PresetRangeVariants {
  readonly baseline: ScenarioWithDesign;
  /** Null if the query uses no preset with a known range. */
  readonly extremes: { readonly good: ScenarioWithDesign; readonly bad: ScenarioWithDesign } | null;
  readonly worstCases: readonly WorstCasePreset[];
  readonly ranges?: readonly PresetRange[];
  /** Without these, only the downtime is analyzed. */
  readonly inputs?: VariedInputs;
}

/** Defaults that change the downtime by less than this factor are not reported. */
const NEGLIGIBLE_FACTOR = 1.05;
/** The number of defaults that may be measured again, more closely. */
const MAX_REFINED = 3;
/** The favorable ends are measured if extrapolation overstates the downtime with all of them by this factor. */
const MAX_EXTRAPOLATION_ERROR = 1.5;

type DowntimeAnalysis = Pick<RunResult, "inputUncertainty" | "defaultsThatMatter" | "downtimeRange" | "notes">;

/** The effect of each variant that was tried; undefined for one that the stated values rule out. */
type Effects = Map<VariantFactory, DowntimeComparison | undefined>;

/** Analyzes how a result's downtime depends on the presets, and finds the input that decides its verdict. */
export function analyzeInputUncertainty(
  variants: PresetRangeVariants,
  result: RunResult,
  given: SolverRunOptions,
): DowntimeAnalysis & Pick<RunResult, "whatMattersMost"> {
  const { baseline, inputs } = variants;
  // Ignore the time limit except for the widest models: this takes a second or two, and a replay without a limit must
  // give the same result.
  const options = hasLargeStateVector(baseline.design.model) ? given : { ...given, goOn: undefined, left: undefined };
  const { leader, ...downtime } = analyzeDowntime(variants, result, options);
  const whatMattersMost = inputs && findWhatMattersMost(baseline, inputs, { ...result, ...downtime }, options, leader);
  return { ...downtime, ...(whatMattersMost && { whatMattersMost }) };
}

/**
 * Measures the downtime with all presets at either end of their ranges, and with each alone at its unfavorable end. The
 * factors scale the reported downtime. `leader` is the default that raises it most, even if its factor is too rough to report.
 */
function analyzeDowntime(
  { baseline, extremes, worstCases, ranges = [] }: PresetRangeVariants,
  result: RunResult,
  options: SolverRunOptions,
): DowntimeAnalysis & { leader?: string | undefined } {
  const listNotes = (done: number): RunResult["notes"] =>
    done < worstCases.length && isOutOfTime(options)
      ? [...result.notes, formatTimeoutNote(done, worstCases.length)]
      : result.notes;
  const probe = extremes && !isOutOfTime(options) && createDowntimeProbe(baseline, result, options);
  if (!probe) return { inputUncertainty: null, defaultsThatMatter: [], notes: listNotes(0) };

  const reported = result.perService.unavailability.mean;
  const [good, bad] = measureEffects(probe, [() => extremes.good, () => extremes.bad], options).values();
  const effects = measureEffects(
    probe,
    probe.isRepresentative ? unique(worstCases.map(({ build }) => build)) : [],
    options,
  );
  for (const [build, effect] of refineLargestEffects(probe, effects, options)) effects.set(build, effect);
  const rises = worstCases
    .flatMap(({ build, ...names }) => {
      const { factor, noise = 0 } = effects.get(build) ?? {};
      return factor && factor.value > Math.max(NEGLIGIBLE_FACTOR, 1 + noise) ? { names, factor, noise } : [];
    })
    .sort((a, b) => b.factor.value - a.factor.value);
  const presets = reported && good && bad && completeEffects(probe, ranges, effects, [good, bad], options);
  const downtimeRange = presets && computeDowntimeRange(probe, presets, reported);
  return {
    inputUncertainty: good && bad ? computeSpread(good.factor.value, bad.factor.value, reported) : null,
    defaultsThatMatter: rises.flatMap(({ names, factor }) =>
      isReportable(factor) ? { ...names, factor: factor.value } : [],
    ),
    ...(downtimeRange && { downtimeRange }),
    notes: listNotes(worstCases.filter(({ build }) => effects.has(build)).length),
    leader:
      rises[0] && maxBy(rises, ({ factor, noise }) => factor.value - (isReportable(factor) ? 0 : noise)).names.what,
  };
}

const formatTimeoutNote = (done: number, total: number): string =>
  `The time limit was reached after the sensitivity analysis had varied ${done} of ${total} defaults. Raise --max-time to vary them all.`;

/** Measures variants until the time limit is reached. */
function measureEffects(probe: DowntimeProbe, builders: readonly VariantFactory[], options: SolverRunOptions): Effects {
  const effects: Effects = new Map();
  for (const build of builders) {
    if (isOutOfTime(options)) break;
    const variant = build();
    const effect = variant && probe.compare(variant);
    // Discard a result that the time limit cut short.
    if (effect === null || isOutOfTime(options)) break;
    effects.set(build, effect);
  }
  return effects;
}

/** Measures more closely the largest effects that are nearly precise enough to report. */
function refineLargestEffects(probe: DowntimeProbe, effects: Effects, options: SolverRunOptions): Effects {
  const builders = [...effects]
    .flatMap(([build, effect]) => (effect && isWorthRefining(effect) ? { build, ...effect.factor } : []))
    .sort((a, b) => b.value - a.value)
    .slice(0, MAX_REFINED)
    .filter((factor) => factor.value > NEGLIGIBLE_FACTOR && !isReportable(factor))
    .map(({ build }) => build);
  const longer = builders.length > 0 && !isOutOfTime(options) && probe.getLonger();
  return longer ? measureEffects(longer, builders, options) : new Map();
}

function computeSpread(good: number, bad: number, reported: number | null): RunResult["inputUncertainty"] {
  if (reported === null || (good === 1 && bad === 1)) return null;
  return { low: reported * Math.min(1, good, bad), high: Math.min(1, reported * Math.max(1, good, bad)) };
}

/**
 * Adds the favorable ends that cannot be extrapolated from the unfavorable ones. Returns undefined unless every preset has
 * an effect with a known error, since a range without one of them would be too narrow.
 */
function completeEffects(
  probe: DowntimeProbe,
  ranges: readonly PresetRange[],
  worst: Effects,
  [good, bad]: readonly DowntimeComparison[],
  options: SolverRunOptions,
): PresetEffects[] | undefined {
  const isKnown = (effects: Effects, build: VariantFactory): boolean =>
    effects.has(build) && Number.isFinite(effects.get(build)?.factor.error ?? 0);
  if (ranges.length === 0 || !ranges.every(({ buildWorst }) => isKnown(worst, buildWorst))) return undefined;
  const presets = ranges.map((one) => ({ ...one, worst: worst.get(one.buildWorst) }));
  // The noise hides too much if the effects explain less than half of the rise with all of them, on a log scale.
  if (usesSimulation(probe.base.method) && predictExtremeFactor(probe.base, presets, 1) < Math.sqrt(bad.factor.value))
    return undefined;
  const isOff =
    predictExtremeFactor(probe.base, presets, 0) > MAX_EXTRAPOLATION_ERROR * (good.factor.value + good.factor.error);
  const builders = presets
    .filter(
      ({ severities: ends, worst }) => ends.best < ends.assumed && (isOff || !worst || ends.worst === ends.assumed),
    )
    .map(({ buildBest }) => buildBest);
  const best = measureEffects(probe, builders, options);
  if (!builders.every((build) => isKnown(best, build))) return undefined;
  return presets.map((one) => ({ ...one, best: best.get(one.buildBest) }));
}

function computeDowntimeRange(
  { base }: DowntimeProbe,
  presets: readonly PresetEffects[],
  reported: number,
): RunResult["downtimeRange"] {
  const { low, high } = estimateFactorRange(base, presets);
  if (!(high > NEGLIGIBLE_FACTOR * low)) return undefined;
  return { low: low * reported * YEAR, high: Math.min(1, high * reported) * YEAR, level: RANGE_LEVEL };
}
