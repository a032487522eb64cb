import { counted } from "../input/format/said.js";
import { fittedPhases } from "../kernel/distributions/fittedPhases.js";
import type { Law } from "../kernel/distributions/law.js";
import { exactPhases } from "../kernel/distributions/phases.js";
import { DOWN, type Model } from "../kernel/model.js";
import { type Chain, levelVector } from "../solvers/markov/stateSpace/chain.js";
import { type EnumerateOptions, enumerate, enumerateToForecast } from "../solvers/markov/stateSpace/enumerate.js";
import type { StandIn } from "../solvers/markov/stateSpace/standIns.js";
import { type Rivalled, rivalled } from "../solvers/markov/steadyState/rivals.js";
import { ELIMINATED_IF_NEED_BE, longRunMean, steadyState } from "../solvers/markov/steadyState/steadyState.js";

/**
 * Up to this many states, distributions get phases automatically, because GTH elimination can still solve the chain
 * where iteration fails.
 */
const SMALL = ELIMINATED_IF_NEED_BE;
/** A distribution whose shape changes the downtime by less than this fraction may stay exponential. */
const SLIGHT = 1e-3;
/**
 * The numbers of phases in series to try for nearly deterministic distributions. The largest that the chain's size
 * allows is used.
 */
const ROWS = [100, 20, 5] as const;

/**
 * Downtime that starts with a second fault during the first repair is what the phases are fitted for. Beyond this mean
 * number of faults, later ones arrive when more is left of long repairs.
 */
const SECOND_FAULT = 2.5;
const OFTEN = [2, 1] as const;
/**
 * In that case the fit is checked against one that captures long repairs better, fitted at these much lower multiples
 * of the fault rate.
 */
const RARELY = [1 / 32, 1 / 64] as const;

type Options = EnumerateOptions & { readonly onlyMeans?: boolean };

/**
 * A Markov chain and its steady state, with phase-type approximations as close to the true distributions as its size
 * allows.
 */
export interface Likened {
  readonly chain: Chain;
  readonly pi: Float64Array;
  /** The smaller chain with exponential approximations wherever no phases were requested, if that differs. */
  readonly plain?: { readonly chain: Chain; readonly pi: Float64Array };
  /**
   * The estimated relative error of the downtime, from comparison with another solution; 0 if no distribution is
   * approximated.
   */
  readonly off: number;
  /** Activities for which more phases would help, but would make the chain too large to add them automatically. */
  readonly nearer: ReadonlySet<string>;
}

/**
 * Solves a model with exact phases for phase-type distributions and fitted phases for the other distributions that
 * matter. A first solution with exponentials shows which matter, and at what rates faults occur while they run. The
 * error is estimated from a third solution with phases fitted at other rates, plus the first-order effect of the
 * distributions that stay exponential.
 */
function likened(model: Model, options: Options, isCompared: boolean): Likened {
  const { chain, statesWith } = enumerateToForecast(model, options);
  const pi = steadyState(chain);
  const open = replaced(chain, options);
  if (open.size === 0 || options.onlyMeans) return { chain, pi, off: 0, nearer: new Set() };
  const found = new Map<Law, StandIn>();
  const fits = (law: Law, standIn: StandIn): boolean => {
    const most = Math.min(SMALL, options.maxStates ?? SMALL);
    const isSmall = chain.states < most && statesWith(new Map(found).set(law, standIn)) <= most;
    if (isSmall) found.set(law, standIn);
    return isSmall;
  };
  for (const law of open) {
    const phases = exactPhases(law);
    if (phases && fits(law, { phases })) open.delete(law);
  }
  const matter = rivalled(chain, pi, levelVector(chain, DOWN), open).filter(({ moves }) => Math.abs(moves) > SLIGHT);
  const fitted = matter.filter((one) => ROWS.some((most) => fits(one.law, fittedTo(one, [1, 1 / 2], most))));
  const left = matter.filter((one) => !fitted.includes(one));
  const rough = left.reduce((sum, { moves }) => sum + Math.abs(moves), 0);
  const nearer = new Set(left.map(({ activity }) => activity));
  if (found.size === 0) return { chain, pi, off: rough, nearer };
  const solved = { ...solve(model, { ...options, standIns: found }), plain: { chain, pi } };
  if (!isCompared || fitted.length === 0) return { ...solved, off: rough, nearer };
  const others = new Map(found);
  const elsewhere = faultsBehind(chain, pi) > SECOND_FAULT ? RARELY : OFTEN;
  for (const one of fitted) others.set(one.law, fittedTo(one, elsewhere, fewer(found.get(one.law)!)));
  const other = solve(model, { ...options, standIns: others });
  return { ...solved, off: rough + Math.abs(down(other) / down(solved) - 1), nearer };
}

/** Returns the minimum number of faults needed to reach a down state, averaged over the downtime. */
function faultsBehind(chain: Chain, pi: Float64Array): number {
  const { states, firstEdge, target, steps, stepOf } = chain;
  const faults = new Float64Array(states).fill(Number.POSITIVE_INFINITY);
  faults[0] = 0;
  for (let count = 0, at = [0]; at.length > 0; count++) {
    const later: number[] = [];
    // Transitions without a fault cost nothing (0-1 breadth-first search), so `at` grows during the loop.
    for (const s of at) {
      for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
        const [to, isFault] = [target[e]!, steps[stepOf[e]!]!.clock];
        if (faults[to]! <= count + Number(isFault)) continue;
        faults[to] = count + Number(isFault);
        (isFault ? later : at).push(to);
      }
    }
    at = later;
  }
  const level = levelVector(chain, DOWN);
  return (
    longRunMean(
      pi,
      level.map((down, s) => (down > 0 ? down * faults[s]! : 0)),
    ) / longRunMean(pi, level)
  );
}

/**
 * Solves a model with automatically fitted phases. If the caller chose some phases, the error estimate includes their
 * difference from the automatic fit.
 */
export function likeTheLaws(model: Model, options: Options, isCompared: boolean): Likened {
  const found = likened(model, options, isCompared);
  const isChosen = found.chain.approximated.some(({ activity }) => options.phases?.[activity] !== undefined);
  if (!isCompared || !isChosen) return found;
  const free = likened(model, { ...options, phases: {} }, isCompared);
  return { ...found, off: free.off + Math.abs(down(free) / down(found) - 1) };
}

/**
 * Returns the phase limit for the comparison fit. A series of the maximum length is too short, and halving it shows how
 * much that matters.
 */
function fewer({ phases }: StandIn): number {
  const { length } = phases.rates;
  return (ROWS as readonly number[]).includes(length) ? Math.ceil(length / 2) : ROWS[0];
}

/**
 * Returns the distributions that are approximated as exponential by default. Periodic activities observed at a random
 * moment are excluded, since their shape does not matter.
 */
function replaced({ steps }: Chain, { phases = {} }: EnumerateOptions): Set<Law> {
  const goesRound = new Set(steps.flatMap(({ law }) => (law.restOf ? [law, law.restOf] : [])));
  const open = steps.filter(
    ({ activity, law }) => law.kind !== "exponential" && !goesRound.has(law) && phases[activity] === undefined,
  );
  return new Set(open.map(({ law }) => law));
}

function solve(model: Model, options: EnumerateOptions): { chain: Chain; pi: Float64Array } {
  const chain = enumerate(model, options);
  return { chain, pi: steadyState(chain) };
}

const down = ({ chain, pi }: { chain: Chain; pi: Float64Array }): number => longRunMean(pi, levelVector(chain, DOWN));

/**
 * Fits phases to a distribution at multiples of the rate at which faults occur while it runs. For a lifetime, they
 * track the age only roughly.
 */
function fittedTo({ law, rate }: Rivalled, [s, t]: readonly [number, number], most: number): StandIn {
  const phases = fittedPhases(law, [s * rate, t * rate], most);
  const count = phases.rates.length;
  return { phases, by: `${counted(count, "phase")} fitted to it`, ageless: true };
}
