import { forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { minBy } from "../../kernel/collections.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { estimateFromEpisodes } from "../../metrics/episodeEstimates.js";
import { computeEpisodeMetrics, measureEpisodeOutages } from "../../metrics/fromEpisodes.js";
import { computeRareEventMetrics } from "../../metrics/fromRareEventSample.js";
import { type ModelMetrics, mergeExactAndSimulated } from "../../metrics/solverMetricsResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { EPISODE_REFUSALS } from "../../solvers/episodes/episodeRefusal.js";
import type { EpisodeSolution } from "../../solvers/episodes/solveEpisodes.js";
import { buildMeasurementSpec } from "./buildMeasurementSpec.js";
import type { SolverMethodChoice, SolverSelectionMetrics } from "./chooseSolverMethod.js";
import { recallOrSolveEpisodes } from "./recentEpisodes.js";
import type { SolverRunOptions } from "./solverRunOptions.js";
import { EPISODE_FALLBACK_WARNING_CODE } from "./solverRunOptions.js";
import { hasLargeStateVector } from "./stateSpaceSize.js";

const FALLBACK_REASONS = { ...EPISODE_REFUSALS, stack: "they apply to one cluster, not to a stack of services" };

/** Returns the warning that `--method episodes` fell back to `auto`. */
export const warnOfEpisodeFallback = (reason: keyof typeof FALLBACK_REASONS): ModelMetrics["warnings"][number] => ({
  code: EPISODE_FALLBACK_WARNING_CODE,
  ...toTypedText(
    say`failure episodes were not used, because ${FALLBACK_REASONS[reason]}. The result is that of ${forTerminal("--method auto", "the usual method")}`,
  ),
});

/** Returns the options for what the episode solver cannot evaluate. */
export const withoutEpisodeMethod = (options: SolverRunOptions): SolverRunOptions =>
  options.method === "episodes" ? { ...options, method: "auto" } : options;

/** Rare-event sampling of more events than this takes seconds. */
const MANY_EVENTS = 500_000;

/** Episodes resolve a share of incidents to a few tenths of a percent, which cannot decide a higher target. */
const MAX_COMPLIANCE = 0.99;

/** Whether episodes can stand in for a simulation in judging a scenario's RTO, if it has one. */
export const canEpisodesJudgeRto = ({ objectives: { rto, compliance } }: Scenario): boolean =>
  rto === undefined || (typeof compliance === "number" && compliance <= MAX_COMPLIANCE);

/** The relative error up to which the pilot's outage rate, and so its time to the first outage, is good enough. */
const MAX_PILOT_ERROR = 0.1;

/**
 * Replaces a long rare-event simulation by episodes, if they reach the requested precision. The pilot's replications then
 * give the metrics that episodes lack.
 */
export function preferEpisodes(
  choice: SolverMethodChoice,
  { pilot, run }: SolverSelectionMetrics,
  scenario: Scenario,
  model: Model,
  options: SolverRunOptions,
): SolverMethodChoice {
  const isLong = choice.method === "accelerated" && !("refused" in pilot) && pilot.acceleratedEvents! > MANY_EVENTS;
  if (!run || !isLong || !canEpisodesJudgeRto(scenario) || hasLargeStateVector(model)) return choice;
  const sample = run.runUntil({ ...options, goOn: undefined, left: undefined, replications: run.replications });
  if ("refused" in sample) return choice;
  const { outagesPerYear } = computeRareEventMetrics(model, sample, 0, options.level);
  if (outagesPerYear.high > (1 + MAX_PILOT_ERROR) * (outagesPerYear.mean ?? 0)) return choice;
  const episodes = recallOrSolveEpisodes(model);
  if ("refusal" in episodes) return choice;
  const { mean, low, high } = estimateFromEpisodes(episodes, (one) => one.unavailability, episodes.fine.leftOutShare);
  if (high - low > 2 * options.precision * mean!) return choice;
  return { ...choice, method: "exact", episodes, why: `${choice.why}; failure episodes are as precise, and faster` };
}

/** Reads all metrics of solved episodes, including those that depend on a scenario's RTO and prices. */
export const readEpisodeMetrics = (scenario: Scenario, model: Model, solution: EpisodeSolution): ModelMetrics => ({
  ...computeEpisodeMetrics(model, solution),
  ...measureEpisodeOutages(model, solution, buildMeasurementSpec(scenario)),
});

/** Completes the metrics of solved episodes with those of a short simulation. */
export function mergeEpisodesAndSampled(
  scenario: Scenario,
  model: Model,
  solution: EpisodeSolution,
  sampled: ModelMetrics,
): ModelMetrics {
  const solved = readEpisodeMetrics(scenario, model, solution);
  const downtime = scaleEstimate(solved.unavailability, scenario.horizon);
  return {
    ...mergeExactAndSimulated(solved, sampled),
    // Where late outages are very rare, even a short rare-event simulation counts them more precisely.
    violations: minBy([solved.violations!, sampled.violations!], ({ perYear }) => perYear.high - perYear.low),
    figures: { ...sampled.figures, ...solved.figures },
    mission: sampled.mission && { ...sampled.mission, downtime },
    notes: [
      ...solved.notes,
      "Detection times, the time to the first outage and the counts for the simulated period come from a short simulation. Year-to-year variation needs --method monte-carlo.",
    ],
    warnings: [],
  };
}

/** Says what a result lacks if it comes from episodes alone. */
export const explainEpisodeLimits = ({ slaCredit }: Scenario): string =>
  `Episodes give long-run figures. ${slaCredit ? "SLA credits, the" : "The"} time to the first outage and how downtime varies from year to year need --method monte-carlo.`;
