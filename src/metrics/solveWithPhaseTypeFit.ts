import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { toExactPhaseType } from "../kernel/distributions/phaseType.js";
import { fitPhaseTypeToLaplaceTransform } from "../kernel/distributions/phaseTypeLaplaceFit.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../kernel/stochasticModel.js";
import {
  generateChainWithSizeForecast,
  generateMarkovChain,
  type MarkovChainGenerationOptions,
} from "../solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, type MarkovChain } from "../solvers/markov/stateSpace/markovChain.js";
import type { PhaseTypeSubstitute } from "../solvers/markov/stateSpace/phaseTypeApproximation.js";
import {
  type DistributionShapeSensitivity,
  rankDistributionsByShapeEffect,
} from "../solvers/markov/steadyState/distributionShapeSensitivity.js";
import { MAX_GTH_STATES, solveSteadyState, steadyStateMean } from "../solvers/markov/steadyState/steadyState.js";

/**
 * Up to this many states, distributions get phases automatically, because GTH elimination can still solve the chain
 * where iteration fails.
 */
const MAX_FITTED_STATES = MAX_GTH_STATES;
/** A distribution whose shape changes the downtime by less than this fraction may stay exponential. */
const MIN_EFFECT = 1e-3;
/**
 * The numbers of phases in series to try for nearly deterministic distributions. The largest that the chain's size
 * allows is used.
 */
const SERIES_LENGTHS = [100, 20, 5] as const;

/**
 * Downtime that starts with a second fault during the first repair is what the phases are fitted for. Beyond this mean
 * number of faults, later ones arrive when more is left of long repairs.
 */
const MAX_MEAN_FAULTS = 2.5;
const HIGH_CHECK_RATES = [2, 1] as const;
/**
 * In that case the fit is checked against one that captures long repairs better, fitted at these much lower multiples
 * of the fault rate.
 */
const LOW_CHECK_RATES = [1 / 32, 1 / 64] as const;

type Options = MarkovChainGenerationOptions & { readonly onlyMeans?: boolean };

/**
 * A Markov chain and its steady state, with phase-type approximations as close to the true distributions as its size
 * allows.
 */
export interface PhaseTypeFittedSteadyState {
  readonly chain: MarkovChain;
  readonly pi: Float64Array;
  /** The smaller chain with exponential approximations wherever no phases were requested, if that differs. */
  readonly exponential?: { readonly chain: MarkovChain; readonly pi: Float64Array };
  /**
   * The estimated relative error of the downtime, from comparison with another solution; 0 if no distribution is
   * approximated.
   */
  readonly relativeError: number;
  /** Activities for which more phases would help, but would make the chain too large to add them automatically. */
  readonly improvable: ReadonlySet<string>;
}

/**
 * Solves a model with exact phases for phase-type distributions and fitted phases for the other distributions that
 * matter. A first solution with exponentials shows which matter, and at what rates faults occur while they run. The
 * error is estimated from a third solution with phases fitted at other rates, plus the first-order effect of the
 * distributions that stay exponential.
 */
function fitAndSolve(model: Model, options: Options, estimatesError: boolean): PhaseTypeFittedSteadyState {
  const { chain, forecastStates } = generateChainWithSizeForecast(model, options);
  const pi = solveSteadyState(chain);
  const remaining = findReplaceable(chain, options);
  if (remaining.size === 0 || options.onlyMeans) return { chain, pi, relativeError: 0, improvable: new Set() };
  const substitutes = new Map<Distribution, PhaseTypeSubstitute>();
  const fits = (distribution: Distribution, substitute: PhaseTypeSubstitute): boolean => {
    const max = Math.min(MAX_FITTED_STATES, options.maxStates ?? MAX_FITTED_STATES);
    const isSmall = chain.states < max && forecastStates(new Map(substitutes).set(distribution, substitute)) <= max;
    if (isSmall) substitutes.set(distribution, substitute);
    return isSmall;
  };
  for (const distribution of remaining) {
    const phases = toExactPhaseType(distribution);
    if (phases && fits(distribution, { phases })) remaining.delete(distribution);
  }
  const significant = rankDistributionsByShapeEffect(
    chain,
    pi,
    getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX),
    remaining,
  ).filter(({ relativeEffect }) => Math.abs(relativeEffect) > MIN_EFFECT);
  const fitted = significant.filter((sensitivity) =>
    SERIES_LENGTHS.some((max) => fits(sensitivity.distribution, fitSubstitute(sensitivity, [1, 1 / 2], max))),
  );
  const unfitted = significant.filter((sensitivity) => !fitted.includes(sensitivity));
  const unfittedError = unfitted.reduce((sum, { relativeEffect }) => sum + Math.abs(relativeEffect), 0);
  const improvable = new Set(unfitted.map(({ activity }) => activity));
  if (substitutes.size === 0) return { chain, pi, relativeError: unfittedError, improvable };
  const solved = { ...solve(model, { ...options, standIns: substitutes }), exponential: { chain, pi } };
  if (!estimatesError || fitted.length === 0) return { ...solved, relativeError: unfittedError, improvable };
  const alternatives = new Map(substitutes);
  const checkRates = meanFaultsPerOutage(chain, pi) > MAX_MEAN_FAULTS ? LOW_CHECK_RATES : HIGH_CHECK_RATES;
  for (const sensitivity of fitted)
    alternatives.set(
      sensitivity.distribution,
      fitSubstitute(sensitivity, checkRates, checkPhaseCount(substitutes.get(sensitivity.distribution)!)),
    );
  const other = solve(model, { ...options, standIns: alternatives });
  return {
    ...solved,
    relativeError: unfittedError + Math.abs(unavailability(other) / unavailability(solved) - 1),
    improvable,
  };
}

/** Returns the minimum number of faults needed to reach a down state, averaged over the downtime. */
function meanFaultsPerOutage(chain: MarkovChain, pi: Float64Array): number {
  const { states, firstEdge, target, steps, stepOf } = chain;
  const faults = new Float64Array(states).fill(Number.POSITIVE_INFINITY);
  faults[0] = 0;
  for (let count = 0, at = [0]; at.length > 0; count++) {
    const later: number[] = [];
    // Transitions without a fault cost nothing (0-1 breadth-first search), so `at` grows during the loop.
    for (const s of at) {
      for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
        const to = target[e]!;
        const isFault = steps[stepOf[e]!]!.clock;
        if (faults[to]! <= count + Number(isFault)) continue;
        faults[to] = count + Number(isFault);
        (isFault ? later : at).push(to);
      }
    }
    at = later;
  }
  const reward = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
  return (
    steadyStateMean(
      pi,
      reward.map((down, s) => (down > 0 ? down * faults[s]! : 0)),
    ) / steadyStateMean(pi, reward)
  );
}

/**
 * Solves a model with automatically fitted phases. If the caller chose some phases, the error estimate includes their
 * difference from the automatic fit.
 */
export function solveWithPhaseTypeFit(
  model: Model,
  options: Options,
  estimatesError: boolean,
): PhaseTypeFittedSteadyState {
  const solution = fitAndSolve(model, options, estimatesError);
  const isChosen = solution.chain.approximated.some(({ activity }) => options.phases?.[activity] !== undefined);
  if (!estimatesError || !isChosen) return solution;
  const automatic = fitAndSolve(model, { ...options, phases: {} }, estimatesError);
  return {
    ...solution,
    relativeError: automatic.relativeError + Math.abs(unavailability(automatic) / unavailability(solution) - 1),
  };
}

/**
 * Returns the phase limit for the comparison fit. A series of the maximum length is too short, and halving it shows how
 * much that matters.
 */
function checkPhaseCount({ phases }: PhaseTypeSubstitute): number {
  const { length } = phases.rates;
  return (SERIES_LENGTHS as readonly number[]).includes(length) ? Math.ceil(length / 2) : SERIES_LENGTHS[0];
}

/**
 * Returns the distributions that are approximated as exponential by default. Periodic activities observed at a random
 * moment are excluded, since their shape does not matter.
 */
function findReplaceable({ steps }: MarkovChain, { phases = {} }: MarkovChainGenerationOptions): Set<Distribution> {
  const cyclic = new Set(
    steps.flatMap(({ law: distribution }) => (distribution.restOf ? [distribution, distribution.restOf] : [])),
  );
  const remaining = steps.filter(
    ({ activity, law: distribution }) =>
      distribution.kind !== "exponential" && !cyclic.has(distribution) && phases[activity] === undefined,
  );
  return new Set(remaining.map(({ law: distribution }) => distribution));
}

function solve(model: Model, options: MarkovChainGenerationOptions): { chain: MarkovChain; pi: Float64Array } {
  const chain = generateMarkovChain(model, options);
  return { chain, pi: solveSteadyState(chain) };
}

const unavailability = ({ chain, pi }: { chain: MarkovChain; pi: Float64Array }): number =>
  steadyStateMean(pi, getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX));

/**
 * Fits phases to a distribution at multiples of the rate at which faults occur while it runs. For a lifetime, they
 * track the age only roughly.
 */
function fitSubstitute(
  { distribution, faultRate }: DistributionShapeSensitivity,
  [s, t]: readonly [number, number],
  max: number,
): PhaseTypeSubstitute {
  const phases = fitPhaseTypeToLaplaceTransform(distribution, [s * faultRate, t * faultRate], max);
  const count = phases.rates.length;
  return { phases, by: `a fit with ${formatCountWithNoun(count, "phase")}`, ageless: true };
}
