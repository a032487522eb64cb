import type { Law } from "../../../kernel/distributions/law.js";
import {
  erlangPhases,
  exactPhases,
  exponentialPhases,
  momentMatched,
  type Phases,
  restOfPhases,
} from "../../../kernel/distributions/phases.js";

/**
 * How non-exponential distributions are approximated, by activity name: a number of Erlang phases, or "match" for a
 * two-moment fit.
 */
export type PhaseChoice = Readonly<Record<string, number | "match">>;

/** The phase-type distribution that represents another distribution in a Markov chain. */
export interface StandIn {
  readonly phases: Phases;
  /** Describes the approximation; undefined if the phases are exact. */
  readonly by?: string;
  /** True if the approximation is memoryless although the distribution depends on age. */
  readonly ageless?: boolean;
}

/**
 * Phase-type substitutes fitted to individual distributions. They apply to activities that have no explicit setting.
 */
export type Found = ReadonlyMap<Law, StandIn>;

/**
 * Returns the phases that represent a distribution of the named activity in the chain. The default is an exponential
 * with the same mean.
 */
export function standIn(law: Law, activity: string, choice: PhaseChoice, found?: Found): StandIn {
  // Represent an equilibrium distribution by the equilibrium of its base's substitute, so that the chain is also
  // observed at a random moment.
  if (law.restOf) {
    const whole = standIn(law.restOf, activity, choice, found);
    return { ...whole, phases: restOfPhases(whole.phases) };
  }
  const asked = choice[activity];
  if (law.kind === "exponential") return { phases: exponentialPhases(law.mean) };
  if (asked === undefined && found?.has(law)) return found.get(law)!;
  if (asked === undefined)
    return { phases: exponentialPhases(law.mean), by: "exponential with the same mean", ageless: true };
  if (asked === "match") {
    const exact = exactPhases(law);
    if (exact) return { phases: exact };
    return { phases: momentMatched(law.mean, law.variance), by: "phases with the same mean and variance" };
  }
  const exact = exactPhases(law);
  if (exact && exact.rates.length === asked && exact.start[0] === 1) return { phases: exact };
  return { phases: erlangPhases(law.mean, asked), by: `Erlang with ${asked} phases and the same mean` };
}
