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

/** States up to which laws get phases that nobody asked for: elimination finds their long run where nothing else does. */
const SMALL = ELIMINATED_IF_NEED_BE;
/** A law that moves the downtime by less may be exponential. */
const SLIGHT = 1e-3;
/** Phases in a row for laws that hardly vary: as many of these as the size of the chain allows. */
const ROWS = [100, 20, 5] as const;

/**
 * Downtime that the second fault begins, during the repair of the first, depends on what phases are fitted to. Faults after that
 * come while more is left of long repairs.
 */
const SECOND_FAULT = 2.5;
const OFTEN = [2, 1] as const;
/** Then phases are held against those that know the long repairs better: fitted to faults that come as much more rarely. */
const RARELY = [1 / 32, 1 / 64] as const;

type Options = EnumerateOptions & { readonly onlyMeans?: boolean };

/** A chain with its long run, whose stand-ins are as like the laws as its size allows. */
export interface Likened {
  readonly chain: Chain;
  readonly pi: Float64Array;
  /** The same with exponential stand-ins for all that nobody chose, where that is another: fewer states. */
  readonly plain?: { readonly chain: Chain; readonly pi: Float64Array };
  /** By what share of itself the downtime may be wrong, as far as another solution tells; 0 where every law is its own. */
  readonly off: number;
  /** Activities whose laws phases would bring nearer, though the chain is too large to have them unasked. */
  readonly nearer: ReadonlySet<string>;
}

/**
 * Solves a model with laws as they are where they are made of phases, and with phases fitted to those others that matter. Which do, and at
 * which rates faults strike meanwhile, is known from a first solution with exponential laws. How far off the answer may be is found by a
 * third one, whose phases are fitted at other rates, and of laws that keep an exponential stand-in by what the first said.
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

/** How many faults, at least, bring about what is down, on average over the downtime. */
function faultsBehind(chain: Chain, pi: Float64Array): number {
  const { states, firstEdge, target, steps, stepOf } = chain;
  const faults = new Float64Array(states).fill(Number.POSITIVE_INFINITY);
  faults[0] = 0;
  for (let count = 0, at = [0]; at.length > 0; count++) {
    const later: number[] = [];
    // What happens without a fault is walked at once: `at` grows while it is gone through.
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

/** The same; phases that somebody chose are held against those that would have been fitted. */
export function likeTheLaws(model: Model, options: Options, isCompared: boolean): Likened {
  const found = likened(model, options, isCompared);
  const isChosen = found.chain.approximated.some(({ activity }) => options.phases?.[activity] !== undefined);
  if (!isCompared || !isChosen) return found;
  const free = likened(model, { ...options, phases: {} }, isCompared);
  return { ...found, off: free.off + Math.abs(down(free) / down(found) - 1) };
}

/** A row as long as allowed is not long enough: how much that matters, half of it shows. */
function fewer({ phases }: StandIn): number {
  const { length } = phases.rates;
  return (ROWS as readonly number[]).includes(length) ? Math.ceil(length / 2) : ROWS[0];
}

/**
 * The laws for which an exponential one stands in, as nobody chose another.
 * Of what goes round for ever and is met at any moment any law will do.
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

/** Phases for a law at multiples of the rate at which faults strike while it runs. Of a life they know the age only roughly. */
function fittedTo({ law, rate }: Rivalled, [s, t]: readonly [number, number], most: number): StandIn {
  const phases = fittedPhases(law, [s * rate, t * rate], most);
  const count = phases.rates.length;
  return { phases, by: `${counted(count, "phase")} fitted to it`, ageless: true };
}
