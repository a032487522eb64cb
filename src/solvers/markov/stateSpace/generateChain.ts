import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { ComputationTooLargeError } from "../../../kernel/computationTooLargeError.js";
import { withRoom } from "../../../kernel/portable.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING, ActivityPhaseInterner } from "./activityPhaseInterner.js";
import { failedUnitsRewardName, type MarkovChain } from "./markovChain.js";
import type { ActivityIdTable, PackedMarkovStates } from "./outcomeEnumerator.js";
import { buildActivityIdTable } from "./outcomeEnumerator.js";
import type { ErlangPhaseCountByActivity, PhaseTypeFitsByDistribution } from "./phaseTypeApproximation.js";
import { probeExceedsStateLimit, type StateSpaceOptions } from "./stateLimitProbe.js";
import { SuccessorStateGenerator } from "./successorGenerator.js";
import { StateCanonicalizer } from "./symmetryReduction.js";
import { TransitionKindInterner } from "./transitionKindInterner.js";

/** Thrown when a Markov chain would exceed the limit on states. */
export class TooManyStatesError extends ComputationTooLargeError {
  constructor(limit: number, forecast: number | null) {
    const size =
      forecast === null ? `more than ${limit} states` : `about ${formatMagnitude(forecast)} states, more than ${limit}`;
    super(
      `the Markov chain has ${size}; simulate instead (hasim run), use fewer nodes, failure modes or phases, or raise --max-states`,
    );
  }
}

/**
 * Thrown when the states are few, but so large or with so many transitions that generating them would take too long.
 */
class TooManyTransitionsError extends TooManyStatesError {
  constructor(limit: number) {
    super(limit, null);
    this.message = "the Markov chain has too many transitions; use fewer nodes, or simulate instead (hasim run)";
  }
}

/** Thrown when the time limit expires during generation. */
class GenerationTimeoutError extends TooManyStatesError {
  constructor(limit: number, found: number) {
    super(limit, null);
    this.message = `the time limit was reached after ${found} states of the Markov chain; raise --max-time, use fewer nodes, or simulate instead (hasim run)`;
  }
}

/** Formats a rough count with two significant digits. */
function formatMagnitude(states: number): string {
  return states < 1e12 ? String(Number(states.toPrecision(2))) : "10¹² or more";
}

export interface MarkovChainGenerationOptions extends StateSpaceOptions {
  readonly maxStates?: number;
  /**
   * If true, generates only the states that one fault leads to before any repair. The result cannot be solved, but
   * shows what a single fault takes down.
   */
  readonly oneFault?: boolean;
  /** Called periodically with the number of states expanded and the number discovered so far. */
  readonly progress?: (done: number, known: number) => void;
}

const DEFAULT_MAX_STATES = 300_000;
/**
 * Budget of cells to process while generating a chain: about half a second's worth, plus an allowance per permitted
 * state.
 */
const CELL_BUDGET = { min: 2e7, perState: 1e4 } as const;
/** Limit on stored cells: 0.2 GB, or twice that with 32-bit cells. */
const MAX_STORED_CELLS = 1e8;
/** Number of states from which it is worth estimating whether the chain is too large. */
const SIZE_CHECK_THRESHOLD = 10_000;

/**
 * Generates a model's continuous-time Markov chain by state-space exploration. Every pending activity becomes an edge,
 * every branch of a choice is followed, immediate activities are executed in place, and states that differ only by a
 * permutation of identical nodes are lumped (the model's layout says which members are interchangeable). Its only
 * knowledge of clusters is that a service lost and restored at the same instant was not lost.
 */
export function generateMarkovChain<W extends WorldState>(
  model: Model<W>,
  options: MarkovChainGenerationOptions = {},
): MarkovChain {
  checkPhaseExpansion(model, options);
  return new StateSpaceExplorer(model, options).explore();
}

/** A Markov chain, and an estimate of its size under other phase-type approximations. */
export interface ChainWithStateCountForecast {
  readonly chain: MarkovChain;
  forecastStates(standIns: PhaseTypeFitsByDistribution): number;
}

/**
 * Generates a Markov chain like `generateMarkovChain`, and also returns a function that forecasts its size with more
 * phases.
 */
export function generateChainWithSizeForecast<W extends WorldState>(
  model: Model<W>,
  options: MarkovChainGenerationOptions = {},
): ChainWithStateCountForecast {
  checkPhaseExpansion(model, options);
  const explorer = new StateSpaceExplorer(model, options);
  return {
    chain: explorer.explore(),
    forecastStates: (standIns) => explorer.forecastStates(options.phases ?? {}, standIns),
  };
}

/** Estimates the number of states before phases multiply them, and throws if it is far above the limit. */
function checkPhaseExpansion<W extends WorldState>(model: Model<W>, options: MarkovChainGenerationOptions): void {
  const { phases = {}, maxStates = DEFAULT_MAX_STATES } = options;
  if (Object.keys(phases).length === 0) return;
  // Each phase is at least one state, and the forecast below would allocate them all.
  const maxPhases = 2 * Math.max(maxStates, DEFAULT_MAX_STATES);
  if (Object.values(phases).some((count) => count !== "match" && count > maxPhases))
    throw new TooManyStatesError(maxStates, null);
  const exponential = new StateSpaceExplorer(model, { ...options, phases: {} });
  exponential.explore();
  const states = exponential.forecastStates(phases);
  if (states > 2 * maxStates) throw new TooManyStatesError(maxStates, states);
}

class StateSpaceExplorer<W extends WorldState> {
  private readonly ids: ActivityIdTable;
  private readonly clocks: ActivityPhaseInterner;
  private readonly canonicalizer: StateCanonicalizer;
  private readonly successors: SuccessorStateGenerator<W>;
  private readonly maxStates: number;
  /** Remaining budget of cells to process. */
  private cellsLeft: number;
  /** The cells and clocks of each state, `width` integers per state. */
  private stored: PackedMarkovStates = new Int16Array(1 << 12);
  private readonly width: number;
  private states = 0;
  private readonly marks: Float64Array[] = [];
  private firstEdge = new Int32Array(1 << 10);
  private target = new Int32Array(1 << 10);
  private rate = new Float64Array(1 << 10);
  private stepOf = new Int32Array(1 << 10);
  private edges = 0;
  private readonly steps: TransitionKindInterner;
  /** The state being expanded; −1 before the first. */
  private from = -1;
  /** Rate per second at which the current activity advances, summed over its equivalent members. */
  private currentRate = 0;
  /** The clock-table entry (distribution) of the current activity. */
  private entry = -1;
  private readonly representatives: number[] = [];
  private readonly multiplicity: number[] = [];

  constructor(
    private readonly model: Model<W>,
    private readonly options: MarkovChainGenerationOptions,
  ) {
    this.maxStates = options.maxStates ?? DEFAULT_MAX_STATES;
    this.cellsLeft = CELL_BUDGET.min + CELL_BUDGET.perState * this.maxStates;
    this.ids = buildActivityIdTable(model);
    this.clocks = new ActivityPhaseInterner(model.activities, options.phases ?? {}, options.standIns);
    this.steps = new TransitionKindInterner(model, this.clocks);
    this.canonicalizer = new StateCanonicalizer(model, this.ids.firstOf);
    this.successors = new SuccessorStateGenerator(model, this.ids, this.clocks, this.canonicalizer, (probability) =>
      this.arrive(probability),
    );
    this.width = this.successors.world.cells.length + this.successors.clocks.length;
  }

  explore(): MarkovChain {
    const { model, options } = this;
    this.successors.begin();
    let isSizeChecked = false;
    for (let s = 0; s < this.states; s++) {
      this.expand(s);
      if (!isSizeChecked && this.states > SIZE_CHECK_THRESHOLD) {
        isSizeChecked = true;
        this.checkEstimatedSize();
      }
      if (s % 256 !== 0) continue;
      options.progress?.(s, this.states);
      if (options.goOn?.() === false) throw new GenerationTimeoutError(this.maxStates, this.states);
    }
    return {
      states: this.states,
      firstEdge: this.firstEdge.slice(0, this.states + 1),
      target: this.target.slice(0, this.edges),
      rate: this.rate.slice(0, this.edges),
      stepOf: this.stepOf.slice(0, this.edges),
      steps: this.steps.list,
      levels: this.measureStates(),
      levelNames: this.levelNames(),
      services: model.services.count,
      marks: this.marks.map((rates) => withRoom(rates, this.states).slice(0, this.states)),
      approximated: this.clocks.approximations(),
    };
  }

  /** Fails early if a size estimate shows that generation would exceed its limits. */
  private checkEstimatedSize(): void {
    const { model, options, maxStates } = this;
    const capacity = Math.floor(MAX_STORED_CELLS / this.width);
    if (options.oneFault || !probeExceedsStateLimit(model, options, Math.min(maxStates, capacity))) return;
    throw maxStates <= capacity ? new TooManyStatesError(maxStates, null) : new TooManyTransitionsError(maxStates);
  }

  /** Returns the names of the rewards, causes and components, in the order in which they are measured. */
  private levelNames(): string[] {
    const { levels, causes, components = [] } = this.model;
    return [...levels, ...causes, ...components.map((_, c) => failedUnitsRewardName(c))];
  }

  /** Estimates the number of states that this chain would have with the given phases. */
  forecastStates(choice: ErlangPhaseCountByActivity, standIns?: PhaseTypeFitsByDistribution): number {
    const { canonicalizer, clocks, successors } = this;
    const phases = clocks.entryOf.map((entry) => clocks.countPhasesWith(entry, choice, standIns));
    let total = 0;
    for (let s = 0; s < this.states; s++) {
      successors.load(this.stored, s * this.width);
      canonicalizer.stateId(successors.world.cells, successors.clocks);
      total += canonicalizer.countPhaseVariants(successors.world.cells, successors.clocks, phases);
    }
    return total;
  }

  /** Generates the edges of a state, exploring one representative of each set of equivalent pending activities. */
  private expand(s: number): void {
    this.from = s;
    this.findRepresentatives(s);
    const at = s * this.width;
    const clocksAt = at + this.successors.world.cells.length;
    for (const [i, id] of this.representatives.entries()) {
      if (this.options.oneFault && !this.isSingleFaultStep(id, s)) continue;
      const clock = this.stored[clocksAt + id]!;
      this.currentRate = this.clocks.rateOf[clock]! * this.multiplicity[i]!;
      this.entry = this.clocks.entryOf[clock]!;
      this.successors.expand(this.stored, at, id, this.clocks.next(clock));
    }
    this.firstEdge = withRoom(this.firstEdge, s + 2);
    this.firstEdge[s + 1] = this.edges;
  }

  /** In single-fault mode, failure clocks fire only in the initial state; after that only automatic reactions do. */
  private isSingleFaultStep(id: number, state: number): boolean {
    const { clock = false, reaction = false } = this.model.activities[this.ids.kindOf[id]!]!;
    return state === 0 ? clock || reaction : reaction;
  }

  /**
   * Finds one representative of each set of equivalent activities that can complete in a state, and the size of each
   * set.
   */
  private findRepresentatives(s: number): void {
    const { successors, canonicalizer, representatives, multiplicity, ids } = this;
    successors.load(this.stored, s * this.width);
    canonicalizer.stateId(successors.world.cells, successors.clocks);
    representatives.length = multiplicity.length = 0;
    let firstOfKind = 0;
    let kind = -1;
    for (let id = 0; id < successors.clocks.length; id++) {
      const clock = successors.clocks[id]!;
      if (clock === ACTIVITY_NOT_PENDING || !(this.clocks.rateOf[clock]! > 0)) continue;
      if (ids.kindOf[id] !== kind) firstOfKind = representatives.length;
      kind = ids.kindOf[id]!;
      const match = this.findEquivalent(id, firstOfKind);
      if (match === representatives.length) {
        representatives.push(id);
        multiplicity.push(1);
      } else multiplicity[match]!++;
    }
  }

  private findEquivalent(id: number, from: number): number {
    const { group } = this.model.activities[this.ids.kindOf[id]!]!;
    const subject = this.ids.subjectOf[id]!;
    let i = from;
    while (
      i < this.representatives.length &&
      !this.canonicalizer.areEquivalent(group, this.ids.subjectOf[this.representatives[i]!]!, subject)
    )
      i++;
    return i;
  }

  /**
   * Called for each outcome: assigns the resulting state an id, and adds an edge to it or increases that edge's rate.
   */
  private arrive(probability: number): void {
    const { successors } = this;
    this.cellsLeft -= this.width;
    if (this.cellsLeft < 0) throw new TooManyTransitionsError(this.maxStates);
    const to = this.canonicalizer.stateId(successors.world.cells, successors.clocks);
    if (to === this.states) this.store();
    if (this.from < 0) return;
    const rate = this.currentRate * probability;
    for (const [i, mark] of successors.marks.entries()) if (this.shouldCountMark(mark, i)) this.countMark(mark, rate);
    if (to !== this.from) this.addEdge(to, rate, this.steps.intern(this.entry, successors.choices));
  }

  /**
   * A fault that hits several nodes of one service at once counts as one disruption, and planned work counts as none.
   */
  private shouldCountMark(mark: number, at: number): boolean {
    if (mark < ObserverEventKind.DISRUPTED || mark >= ObserverEventKind.DATA_LOST) return true;
    const { marks } = this.successors;
    return !marks.includes(ObserverEventKind.PLANNED) && (this.model.services.marked || marks.indexOf(mark) === at);
  }

  private countMark(mark: number, rate: number): void {
    const rates = withRoom(this.marks[mark] ?? new Float64Array(1 << 10), this.from + 1);
    rates[this.from]! += rate;
    this.marks[mark] = rates;
  }

  private addEdge(to: number, rate: number, step: number): void {
    const { target, stepOf, edges } = this;
    for (let e = this.firstEdge[this.from]!; e < edges; e++) {
      if (target[e] !== to || stepOf[e] !== step) continue;
      this.rate[e]! += rate;
      return;
    }
    if (edges === target.length) {
      this.stepOf = withRoom(stepOf, edges + 1);
      this.target = withRoom(target, edges + 1);
      this.rate = withRoom(this.rate, edges + 1);
    }
    this.stepOf[this.edges] = step;
    this.target[this.edges] = to;
    this.rate[this.edges++] = rate;
  }

  private store(): void {
    const { world, clocks } = this.successors;
    if (this.states >= this.maxStates) throw new TooManyStatesError(this.maxStates, null);
    const at = this.states * this.width;
    if (at > MAX_STORED_CELLS) throw new TooManyTransitionsError(this.maxStates);
    this.stored = withRoom(this.stored, at + this.width);
    this.writeValues(world.cells, at);
    this.writeValues(clocks, at + world.cells.length);
    this.states++;
  }

  /** Stores values in 16 bits, which suffices for nearly all worlds, and switches to 32 bits when one does not fit. */
  private writeValues(values: Int32Array, at: number): void {
    const { stored } = this;
    for (let i = 0; i < values.length; i++) {
      stored[at + i] = values[i]!;
      if (stored[at + i] === values[i]) continue;
      this.stored = Int32Array.from(stored);
      this.stored.set(values, at);
      return;
    }
  }

  /** Measures every state. This comes last, because many chains turn out to be too large. */
  private measureStates(): Float64Array {
    const { model, successors } = this;
    const { world } = successors;
    const measured = new Float64Array(this.levelNames().length);
    const levels = new Float64Array(this.states * measured.length);
    for (let s = 0; s < this.states; s++) {
      successors.load(this.stored, s * this.width);
      measured.fill(0);
      model.measure(world, measured);
      if (measured[SYSTEM_DOWN_REWARD_INDEX]! > 0) model.attribute(world, 1, measured, model.levels.length);
      model.countFailed?.(world, measured, model.levels.length + model.causes.length);
      levels.set(measured, s * measured.length);
    }
    return levels;
  }
}

/** Returns the result of `solve`, or null if the Markov chain has too many states. */
export function nullIfTooManyStates<Result>(solve: () => Result): Result | null {
  try {
    return solve();
  } catch (error) {
    if (error instanceof TooManyStatesError) return null;
    throw error;
  }
}
