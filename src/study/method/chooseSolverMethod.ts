import { formatInteger } from "../../input/format/numbers.js";
import type {} from "../../results/runResult.js";
import type { EpisodeRefusal } from "../../solvers/episodes/episodeRefusal.js";
import type { EpisodeSolution } from "../../solvers/episodes/solveEpisodes.js";
import { formatRoughCount, type ImportanceSamplingRun } from "./rareEventRun.js";
import type { SequentialMonteCarloRun } from "./runMonteCarlo.js";
import type { SolverMethod } from "./solverRunOptions.js";

/** Cheap advance measurements of a design, used to choose a method. Work is counted in activities. */
export interface SolverSelectionMetrics {
  /**
   * The size of the Markov chain; null if it is too large, or was not generated because a distribution would have to be
   * approximated.
   */
  readonly chain: { readonly states: number; readonly replacedDistributions: number } | null;
  /** True if the user has specified which distributions may be approximated by phase-type ones. */
  readonly phasesAccepted: boolean;
  /**
   * The activities that a pilot run predicts for the requested precision, or why rare-event simulation is not possible.
   * `acceleratedEvents` is null if a plain run has shown it to be unnecessary.
   */
  readonly pilot:
    | { readonly crudeEvents: number; readonly acceleratedEvents: number | null }
    | { readonly refused: string };
  /** The number of activities that may be simulated. */
  readonly budget: number;
  /** The rare-event replications run for the prediction. */
  readonly run?: ImportanceSamplingRun;
  /** The first plain replications of the result, if the prediction used them. */
  readonly started?: SequentialMonteCarloRun | undefined;
}

/** The method chosen for a query, and the reason. */
export interface SolverMethodChoice {
  readonly method: SolverMethod;
  /** How individual outages are sampled, which the exact solver does not track; null if they are not. */
  readonly sampling: Exclude<SolverMethod, "exact"> | null;
  readonly why: string;
  /** The solution, if the exact method is the episode solver instead of a Markov chain. */
  readonly episodes?: EpisodeSolution;
  /** True if the exact method is the closed form of a training job. */
  readonly isClosedForm?: boolean;
  /** Why episodes were requested but not used. */
  readonly refusal?: EpisodeRefusal | undefined;
  /**
   * Replications already started, to be continued: `run` for rare-event simulation, `started` for plain Monte Carlo.
   */
  readonly run?: ImportanceSamplingRun | undefined;
  readonly started?: SequentialMonteCarloRun | undefined;
}

/** The fallback to plain Monte Carlo when the time limit is reached before a method is chosen. */
export const FALLBACK_SOLVER_ON_TIMEOUT: SolverMethodChoice = {
  method: "crude",
  sampling: "crude",
  why: "the time limit was reached before a method could be chosen",
};

/**
 * Chooses the method for `--method auto`. The first match wins:
 * - exact, if the chain is small and needs no approximation or the user accepts phase-type ones;
 * - plain Monte Carlo, if rare-event simulation is impossible or saw no outage, or the budget suffices without it;
 * - otherwise the simulation that needs fewer activities.
 * If the diagnostics of a rare-event run later fail, the result falls back to plain Monte Carlo.
 */
export function chooseSolverMethod(indicators: SolverSelectionMetrics): SolverMethodChoice {
  const { chain, phasesAccepted, run, started } = indicators;
  const sampled = { ...chooseSampling(indicators), run, started };
  if (chain === null || (chain.replacedDistributions > 0 && !phasesAccepted))
    return { method: sampled.sampling, ...sampled };
  const reason =
    chain.replacedDistributions > 0 ? "--phases allows approximate distributions" : "needs no approximation";
  return {
    ...sampled,
    method: "exact",
    why: `the Markov chain is small (${formatInteger(chain.states)} states) and ${reason}`,
  };
}

function chooseSampling({ pilot, budget }: SolverSelectionMetrics): { sampling: "crude" | "accelerated"; why: string } {
  if ("refused" in pilot) return { sampling: "crude", why: pilot.refused };
  const { crudeEvents, acceleratedEvents } = pilot;
  if (crudeEvents === Number.POSITIVE_INFINITY)
    return { sampling: "crude", why: "no outage occurred in the pilot run" };
  if (crudeEvents <= budget || acceleratedEvents === null) {
    return {
      sampling: "crude",
      why: `outages are frequent, so about ${formatRoughCount(crudeEvents)} simulated events are enough`,
    };
  }
  const needs = `Monte Carlo needs about ${formatRoughCount(crudeEvents)} events and rare-event sampling about ${formatRoughCount(acceleratedEvents)}`;
  return acceleratedEvents < crudeEvents
    ? { sampling: "accelerated", why: `outages are rare: ${needs}` }
    : { sampling: "crude", why: needs };
}
