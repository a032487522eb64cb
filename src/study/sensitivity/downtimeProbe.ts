import { lazily } from "../../kernel/memoize.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import type { RunResult } from "../../results/runResult.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { canAddEnvironmentInSeries } from "../environment/measureInSeries.js";
import type { WallClockLimit } from "../method/solverRunOptions.js";
import {
  type BoundedValue,
  type DowntimeReadings,
  estimateFactor,
  isReportable,
  summarizeReadings,
} from "./downtimeReadings.js";
import { createSeriesReading } from "./seriesReadings.js";
import { createMonteCarloReader, createRareEventReader, type DowntimeReader } from "./simulatedReadings.js";
import { readEpisodes, readJobClosedForm, readMarkovChain } from "./solvedReadings.js";

/** The downtime of a variant, beside that of the scenario itself. */
export interface DowntimeComparison {
  readonly base: DowntimeReadings;
  readonly varied: DowntimeReadings;
  readonly factor: BoundedValue;
  /** The part of the factor's error that comes from sampling. */
  readonly noise: number;
}

/** Compares variants of a scenario with it. */
export interface DowntimeProbe {
  readonly base: DowntimeReadings;
  /** False if a simulation may lack half of the downtime, so that it cannot tell single defaults apart. */
  readonly isRepresentative: boolean;
  /** Null if the time limit is reached. */
  compare(variant: ScenarioWithDesign): DowntimeComparison | null;
  /** Returns a probe with the full resolution, and simulations that are `LONGER_EFFORT` times as long. */
  getLonger(): DowntimeProbe | null;
}

const LONGER_EFFORT = 9;
/** Episodes may miss most of a downtime far below a second a year. It is simulated unless they find this share of it. */
const MIN_RESOLVED_SHARE = 0.5;

/**
 * Creates a probe with the first method that applies: the Markov chain if the result came from it, failure episodes, or a
 * simulation. A variant that this method refuses gets the next. Null if no downtime is found.
 */
export function createDowntimeProbe(
  baseline: ScenarioWithDesign,
  result: Pick<RunResult, "solver" | "isClosedForm" | "perService">,
  limit: WallClockLimit,
  effort = 1,
): DowntimeProbe | null {
  const inSeries = canAddEnvironmentInSeries(baseline) ? createSeriesReading() : undefined;
  const measured = inSeries?.isolate(baseline) ?? baseline;
  const methods: DowntimeReader[] = [
    ({ scenario, design }) => (result.isClosedForm ? readJobClosedForm(scenario.spec, design.model) : null),
    ({ design }) => (result.solver === "markov" ? readMarkovChain(design.model) : null),
    createEpisodeReader(measured, effort),
    ...(result.solver === "monte-carlo" ? [] : [createRareEventReader(measured, effort)]),
    createMonteCarloReader(measured, effort, limit),
  ];
  const readers = inSeries ? methods.map(inSeries.addEnvironment) : methods;
  for (const [index, read] of readers.entries()) {
    const base = read(baseline);
    if (!base) continue;
    const { value, error } = summarizeReadings(base.method, base.total);
    const { mean, low, high } = result.perService.unavailability;
    if (base.method === "episodes" && value < MIN_RESOLVED_SHARE * Math.min(value + error, mean ?? 1)) continue;
    if (value === 0) return null;
    // Readings that lack the long outages that the result has, or allows for, do not show that in their own error.
    const unseen = usesSimulation(base.method) ? high - value - error : 0;
    const bias = Math.max(0, low - value, value - high, unseen) / value;
    const longer = lazily(() => ({ probe: createDowntimeProbe(baseline, result, limit, LONGER_EFFORT) }));
    return {
      base,
      isRepresentative: !usesSimulation(base.method) || bias + error / value < 1,
      compare: (variant) => compareWith(base, bias, readers.slice(index), variant),
      getLonger: () => longer().probe,
    };
  }
  return null;
}

/** The quick resolution is used if the scenario's errors with it stay within these shares of the downtime. */
const MAX_QUICK_ERROR = { shown: 0.02, hidden: 0.005 } as const;

function createEpisodeReader(baseline: ScenarioWithDesign, effort: number): DowntimeReader {
  const choose = lazily(() => {
    const quick = readEpisodes(baseline.design.model, "quick");
    const { value, error } = summarizeReadings("episodes", quick?.total ?? []);
    const isEnough =
      quick && error < MAX_QUICK_ERROR.shown * value && quick.hiddenError! < MAX_QUICK_ERROR.hidden * value;
    return { quick: isEnough ? quick : null };
  });
  return (variant) => {
    const quick = effort === 1 && choose().quick;
    return quick && variant === baseline ? quick : readEpisodes(variant.design.model, quick ? "quick" : "full");
  };
}

function compareWith(
  base: DowntimeReadings,
  bias: number,
  readers: readonly DowntimeReader[],
  variant: ScenarioWithDesign,
): DowntimeComparison | null {
  for (const read of readers) {
    const varied = read(variant);
    if (!varied) continue;
    const { value, error } = estimateFactor(base, varied);
    return {
      base,
      varied,
      factor: { value, error: error + bias * Math.abs(value - 1) },
      noise: usesSimulation(varied.method) ? error : 0,
    };
  }
  return null;
}

/** Whether the longer probe is likely to make a factor reportable. */
export const isWorthRefining = ({ factor: { value, error } }: DowntimeComparison): boolean =>
  isReportable({ value, error: error / Math.sqrt(LONGER_EFFORT) });
