import type { Model } from "../../kernel/stochasticModel.js";
import { computeEpisodeMetrics, measureEpisodeOutages } from "../../metrics/fromEpisodes.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { EPISODE_REFUSALS } from "../../solvers/episodes/episodeRefusal.js";
import type { EpisodeSolution } from "../../solvers/episodes/solveEpisodes.js";
import { buildMeasurementSpec } from "./buildMeasurementSpec.js";
import type { SolverRunOptions } from "./solverRunOptions.js";

const FALLBACK_REASONS = { ...EPISODE_REFUSALS, stack: "they apply to one cluster, not to a stack of services" };

/** Returns the warning that `--method episodes` fell back to `auto`. */
export const warnOfEpisodeFallback = (reason: keyof typeof FALLBACK_REASONS): ModelMetrics["warnings"][number] => ({
  code: "episodes-not-used",
  text: `failure episodes were not used, because ${FALLBACK_REASONS[reason]}. The result is that of --method auto`,
});

/** Returns the options for what the episode solver cannot evaluate. */
export const withoutEpisodeMethod = (options: SolverRunOptions): SolverRunOptions =>
  options.method === "episodes" ? { ...options, method: "auto" } : options;

/** Reads all metrics of solved episodes, including those that depend on a scenario's RTO and prices. */
export const readEpisodeMetrics = (scenario: Scenario, model: Model, solution: EpisodeSolution): ModelMetrics => ({
  ...computeEpisodeMetrics(model, solution),
  ...measureEpisodeOutages(model, solution, buildMeasurementSpec(scenario)),
});

/** Says what a result lacks if it comes from episodes alone. */
export const explainEpisodeLimits = ({ slaCredit }: Scenario): string =>
  `Episodes give long-run figures. ${slaCredit ? "SLA credits, the" : "The"} time to the first outage and how downtime varies from year to year need a simulation (--method auto).`;
