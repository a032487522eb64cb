import type { Method } from "../../results/result.js";
import { type AcceleratedRun, rough } from "./accelerated.js";
import type { Replications } from "./replications.js";

/** Cheap advance measurements of a design, used to choose a method. Work is counted in activities. */
export interface Signs {
  /**
   * The size of the Markov chain; null if it is too large, or was not generated because a distribution would have to be
   * approximated.
   */
  readonly chain: { readonly states: number; readonly replacedLaws: number } | null;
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
  readonly run?: AcceleratedRun;
  /** The first plain replications of the result, if the prediction used them. */
  readonly begun?: Replications | undefined;
}

/** The method chosen for a query, and the reason. */
export interface Choice {
  readonly method: Method;
  /** How individual outages are sampled, which the exact solver does not track; null if they are not. */
  readonly sampling: Exclude<Method, "exact"> | null;
  readonly why: string;
  /**
   * Replications already started, to be continued: `run` for rare-event simulation, `started` for plain Monte Carlo.
   */
  readonly run?: AcceleratedRun | undefined;
  readonly begun?: Replications | undefined;
}

/** The fallback to plain Monte Carlo when the time limit is reached before a method is chosen. */
export const UNCHOSEN: Choice = { method: "crude", sampling: "crude", why: "the time was over" };

/**
 * Chooses the method for `--method auto`. The first match wins:
 * - exact, if the chain is small and needs no approximation or the user accepts phase-type ones;
 * - plain Monte Carlo, if rare-event simulation is impossible or saw no outage, or the budget suffices without it;
 * - otherwise the simulation that needs fewer activities.
 * If the diagnostics of a rare-event run later fail, the result falls back to plain Monte Carlo.
 */
export function chooseMethod(signs: Signs): Choice {
  const { chain, phasesAccepted, run, begun } = signs;
  const sampled = { ...chooseSampling(signs), run, begun };
  if (chain === null || (chain.replacedLaws > 0 && !phasesAccepted)) return { method: sampled.sampling, ...sampled };
  const laws = chain.replacedLaws > 0 ? "phases stand in for laws, as asked" : "every law is its own";
  return { ...sampled, method: "exact", why: `the chain is small (${chain.states} states) and ${laws}` };
}

function chooseSampling({ pilot, budget }: Signs): { sampling: "crude" | "accelerated"; why: string } {
  if ("refused" in pilot) return { sampling: "crude", why: pilot.refused };
  const { crudeEvents, acceleratedEvents } = pilot;
  if (crudeEvents === Number.POSITIVE_INFINITY) return { sampling: "crude", why: "a pilot saw no outage" };
  if (crudeEvents <= budget || acceleratedEvents === null) {
    return { sampling: "crude", why: `outages are frequent: about ${rough(crudeEvents)} events show enough of them` };
  }
  const needs = `an ordinary simulation needs about ${rough(crudeEvents)} events, an accelerated one ${rough(acceleratedEvents)}`;
  return acceleratedEvents < crudeEvents
    ? { sampling: "accelerated", why: `outages are rare: ${needs}` }
    : { sampling: "crude", why: needs };
}
