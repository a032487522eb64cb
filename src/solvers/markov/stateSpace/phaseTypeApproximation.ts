import type { Distribution } from "../../../kernel/distributions/distribution.js";
import {
  erlangPhaseType,
  exponentialPhaseType,
  fitPhaseTypeToMoments,
  type PhaseType,
  residualLifePhaseType,
  toExactPhaseType,
} from "../../../kernel/distributions/phaseType.js";

/**
 * How non-exponential distributions are approximated, by activity name: a number of Erlang phases, or "match" for a
 * two-moment fit.
 */
export type ErlangPhaseCountByActivity = Readonly<Record<string, number | "match">>;

/** The phase-type distribution that represents another distribution in a Markov chain. */
export interface PhaseTypeSubstitute {
  readonly phases: PhaseType;
  /** Describes the approximation; undefined if the phases are exact. */
  readonly by?: string;
  /** True for the default approximation, which keeps only the mean. */
  readonly isExponential?: true;
  /** True if the approximation is memoryless although the distribution depends on age. */
  readonly ageless?: boolean;
}

/**
 * Phase-type substitutes fitted to individual distributions. They apply to activities that have no explicit setting.
 */
export type PhaseTypeFitsByDistribution = ReadonlyMap<Distribution, PhaseTypeSubstitute>;

/**
 * Returns the phases that represent a distribution of the named activity in the chain. The default is an exponential
 * with the same mean.
 */
export function choosePhaseTypeSubstitute(
  distribution: Distribution,
  activity: string,
  choice: ErlangPhaseCountByActivity,
  fitted?: PhaseTypeFitsByDistribution,
): PhaseTypeSubstitute {
  // Represent an equilibrium distribution by the equilibrium of its base's substitute, so that the chain is also
  // observed at a random moment.
  if (distribution.restOf) {
    const base = choosePhaseTypeSubstitute(distribution.restOf, activity, choice, fitted);
    return { ...base, phases: residualLifePhaseType(base.phases) };
  }
  const requested = choice[activity];
  if (distribution.kind === "exponential") return { phases: exponentialPhaseType(distribution.mean) };
  if (requested === undefined && fitted?.has(distribution)) return fitted.get(distribution)!;
  if (requested === undefined)
    return {
      phases: exponentialPhaseType(distribution.mean),
      by: "exponential with the same mean",
      isExponential: true,
      ageless: true,
    };
  if (requested === "match") {
    const exact = toExactPhaseType(distribution);
    if (exact) return { phases: exact };
    return {
      phases: fitPhaseTypeToMoments(distribution.mean, distribution.variance),
      by: "phases with the same mean and variance",
    };
  }
  const exact = toExactPhaseType(distribution);
  if (exact && exact.rates.length === requested && exact.start[0] === 1) return { phases: exact };
  return {
    phases: erlangPhaseType(distribution.mean, requested),
    by: `Erlang with ${requested} phases and the same mean`,
  };
}
