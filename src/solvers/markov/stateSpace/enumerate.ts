import { Mark } from "../../../cluster/vocabulary.js";
import { DOWN, type Model } from "../../../kernel/model.js";
import { withRoom } from "../../../kernel/portable.js";
import { TooMuch } from "../../../kernel/tooMuch.js";
import type { World } from "../../../kernel/world.js";
import { Canon } from "./canon.js";
import { type Chain, componentLevel } from "./chain.js";
import { Clocks, STILL } from "./clocks.js";
import type { Found, PhaseChoice } from "./standIns.js";
import { Steps } from "./steps.js";
import { type ChainOptions, isSurelyLarger } from "./stroll.js";
import { type Numbering, numbering, type Stored, Walker } from "./walker.js";

/** Thrown when a Markov chain would exceed the limit on states. */
export class TooManyStates extends TooMuch {
  constructor(limit: number, forecast: number | null) {
    const size =
      forecast === null ? `more than ${limit} states` : `about ${rounded(forecast)} states, more than ${limit}`;
    super(
      `the chain has ${size}; simulate instead (hasim run), use fewer nodes, failure modes or phases, or raise --max-states`,
    );
  }
}

/**
 * Thrown when the states are few, but so large or with so many transitions that generating them would take too long.
 */
class TooMuchToWalk extends TooManyStates {
  constructor(limit: number) {
    super(limit, null);
    this.message =
      "the chain has too many ways from state to state to be followed; use fewer nodes or simulate instead";
  }
}

/** Thrown when the time limit expires during generation. */
class NoTimeLeft extends TooManyStates {
  constructor(limit: number, found: number) {
    super(limit, null);
    this.message = `the time was over when ${found} states of the chain had been found; allow more (--max-time), use fewer nodes, or simulate instead`;
  }
}

/** Formats a rough count with two significant digits. */
function rounded(states: number): string {
  return states < 1e12 ? String(Number(states.toPrecision(2))) : "10¹² or more";
}

export interface EnumerateOptions extends ChainOptions {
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
const WALKED = { least: 2e7, each: 1e4 } as const;
/** Limit on stored cells: 0.2 GB, or twice that with 32-bit cells. */
const MOST_STORED = 1e8;
/** Number of states from which it is worth estimating whether the chain is too large. */
const MANY = 10_000;

/**
 * Generates a model's continuous-time Markov chain by state-space exploration. Every pending activity becomes an edge,
 * every branch of a choice is followed, immediate activities are executed in place, and states that differ only by a
 * permutation of identical nodes are lumped (the model's layout says which members are interchangeable). Its only
 * knowledge of clusters is that a service lost and restored at the same instant was not lost.
 */
export function enumerate<W extends World>(model: Model<W>, options: EnumerateOptions = {}): Chain {
  refuseIfHopeless(model, options);
  return new Explorer(model, options).explore();
}

/** A Markov chain, and an estimate of its size under other phase-type approximations. */
export interface Forecasting {
  readonly chain: Chain;
  statesWith(standIns: Found): number;
}

/**
 * Generates a Markov chain like `generateMarkovChain`, and also returns a function that forecasts its size with more
 * phases.
 */
export function enumerateToForecast<W extends World>(model: Model<W>, options: EnumerateOptions = {}): Forecasting {
  refuseIfHopeless(model, options);
  const explorer = new Explorer(model, options);
  return {
    chain: explorer.explore(),
    statesWith: (standIns) => explorer.statesWith(options.phases ?? {}, standIns),
  };
}

/** Estimates the number of states before phases multiply them, and throws if it is far above the limit. */
function refuseIfHopeless<W extends World>(model: Model<W>, options: EnumerateOptions): void {
  const { phases = {}, maxStates = DEFAULT_MAX_STATES } = options;
  if (Object.keys(phases).length === 0) return;
  // Each phase is at least one state, and the forecast below would allocate them all.
  const mostPhases = 2 * Math.max(maxStates, DEFAULT_MAX_STATES);
  if (Object.values(phases).some((count) => count !== "match" && count > mostPhases))
    throw new TooManyStates(maxStates, null);
  const plain = new Explorer(model, { ...options, phases: {} });
  plain.explore();
  const states = plain.statesWith(phases);
  if (states > 2 * maxStates) throw new TooManyStates(maxStates, states);
}

class Explorer<W extends World> {
  private readonly numbers: Numbering;
  private readonly clocks: Clocks;
  private readonly canon: Canon;
  private readonly walker: Walker<W>;
  private readonly maxStates: number;
  /** Remaining budget of cells to process. */
  private left: number;
  /** The cells and clocks of each state, `width` integers per state. */
  private stored: Stored = new Int16Array(1 << 12);
  private readonly width: number;
  private states = 0;
  private readonly seen: Float64Array;
  private levels = new Float64Array(1 << 10);
  private readonly marks: Float64Array[] = [];
  private firstEdge = new Int32Array(1 << 10);
  private target = new Int32Array(1 << 10);
  private rate = new Float64Array(1 << 10);
  private stepOf = new Int32Array(1 << 10);
  private edges = 0;
  private readonly steps: Steps;
  /** The state being expanded; −1 before the first. */
  private from = -1;
  /** Rate per second at which the current activity advances, summed over its equivalent members. */
  private leaving = 0;
  /** The clock-table entry (distribution) of the current activity. */
  private entry = -1;
  private readonly leaders: number[] = [];
  private readonly many: number[] = [];

  constructor(
    private readonly model: Model<W>,
    private readonly options: EnumerateOptions,
  ) {
    this.maxStates = options.maxStates ?? DEFAULT_MAX_STATES;
    this.left = WALKED.least + WALKED.each * this.maxStates;
    this.numbers = numbering(model);
    this.clocks = new Clocks(model.activities, options.phases ?? {}, options.standIns);
    this.steps = new Steps(model, this.clocks);
    this.canon = new Canon(model, this.numbers.firstOf);
    this.walker = new Walker(model, this.numbers, this.clocks, this.canon, (probability) => this.arrive(probability));
    this.width = this.walker.world.cells.length + this.walker.clocks.length;
    this.seen = new Float64Array(this.levelNames().length);
  }

  explore(): Chain {
    const { model, options } = this;
    this.walker.begin();
    let isLookedAt = false;
    for (let s = 0; s < this.states; s++) {
      this.expand(s);
      if (!isLookedAt && this.states > MANY) {
        isLookedAt = true;
        this.refuseIfLarger();
      }
      if (s % 256 !== 0) continue;
      options.progress?.(s, this.states);
      if (options.goOn?.() === false) throw new NoTimeLeft(this.maxStates, this.states);
    }
    return {
      states: this.states,
      firstEdge: this.firstEdge.slice(0, this.states + 1),
      target: this.target.slice(0, this.edges),
      rate: this.rate.slice(0, this.edges),
      stepOf: this.stepOf.slice(0, this.edges),
      steps: this.steps.list,
      levels: this.levels.slice(0, this.states * this.seen.length),
      levelNames: this.levelNames(),
      services: model.services.count,
      marks: this.marks.map((rates) => withRoom(rates, this.states).slice(0, this.states)),
      approximated: this.clocks.approximations(),
    };
  }

  /** Fails early if a size estimate shows that generation would exceed its limits. */
  private refuseIfLarger(): void {
    const { model, options, maxStates } = this;
    const room = Math.floor(MOST_STORED / this.width);
    if (options.oneFault || !isSurelyLarger(model, options, Math.min(maxStates, room))) return;
    throw maxStates <= room ? new TooManyStates(maxStates, null) : new TooMuchToWalk(maxStates);
  }

  /** Returns the names of the rewards, causes and components, in the order in which they are measured. */
  private levelNames(): string[] {
    const { levels, causes, components = [] } = this.model;
    return [...levels, ...causes, ...components.map((_, c) => componentLevel(c))];
  }

  /** Estimates the number of states that this chain would have with the given phases. */
  statesWith(choice: PhaseChoice, standIns?: Found): number {
    const { canon, clocks, walker } = this;
    const phases = clocks.entryOf.map((entry) => clocks.phasesWith(entry, choice, standIns));
    let total = 0;
    for (let s = 0; s < this.states; s++) {
      walker.load(this.stored, s * this.width);
      canon.numberOf(walker.world.cells, walker.clocks);
      total += canon.variants(walker.world.cells, walker.clocks, phases);
    }
    return total;
  }

  /** Generates the edges of a state, exploring one representative of each set of equivalent pending activities. */
  private expand(s: number): void {
    this.from = s;
    this.findLeaders(s);
    const at = s * this.width;
    const clocksAt = at + this.walker.world.cells.length;
    for (const [i, id] of this.leaders.entries()) {
      if (this.options.oneFault && !this.isOfOneFault(id, s)) continue;
      const clock = this.stored[clocksAt + id]!;
      this.leaving = this.clocks.rateOf[clock]! * this.many[i]!;
      this.entry = this.clocks.entryOf[clock]!;
      this.walker.leave(this.stored, at, id, this.clocks.next(clock));
    }
    this.firstEdge = withRoom(this.firstEdge, s + 2);
    this.firstEdge[s + 1] = this.edges;
  }

  /** In single-fault mode, failure clocks fire only in the initial state; after that only automatic reactions do. */
  private isOfOneFault(id: number, state: number): boolean {
    const { clock = false, reaction = false } = this.model.activities[this.numbers.kindOf[id]!]!;
    return state === 0 ? clock || reaction : reaction;
  }

  /**
   * Finds one representative of each set of equivalent activities that can complete in a state, and the size of each
   * set.
   */
  private findLeaders(s: number): void {
    const { walker, canon, leaders, many, numbers } = this;
    walker.load(this.stored, s * this.width);
    canon.numberOf(walker.world.cells, walker.clocks);
    leaders.length = many.length = 0;
    let firstOfKind = 0;
    let kind = -1;
    for (let id = 0; id < walker.clocks.length; id++) {
      const clock = walker.clocks[id]!;
      if (clock === STILL || !(this.clocks.rateOf[clock]! > 0)) continue;
      if (numbers.kindOf[id] !== kind) firstOfKind = leaders.length;
      kind = numbers.kindOf[id]!;
      const leader = this.leaderOf(id, firstOfKind);
      if (leader === leaders.length) {
        leaders.push(id);
        many.push(1);
      } else many[leader]!++;
    }
  }

  private leaderOf(id: number, from: number): number {
    const { group } = this.model.activities[this.numbers.kindOf[id]!]!;
    const subject = this.numbers.subjectOf[id]!;
    let i = from;
    while (i < this.leaders.length && !this.canon.areAlike(group, this.numbers.subjectOf[this.leaders[i]!]!, subject))
      i++;
    return i;
  }

  /**
   * Called for each outcome: assigns the resulting state an id, and adds an edge to it or increases that edge's rate.
   */
  private arrive(probability: number): void {
    const { walker } = this;
    this.left -= this.width;
    if (this.left < 0) throw new TooMuchToWalk(this.maxStates);
    const to = this.canon.numberOf(walker.world.cells, walker.clocks);
    if (to === this.states) this.store();
    if (this.from < 0) return;
    const rate = this.leaving * probability;
    for (const [i, mark] of walker.marks.entries()) if (this.counts(mark, i)) this.countMark(mark, rate);
    if (to !== this.from) this.addEdge(to, rate, this.steps.numberOf(this.entry, walker.choices));
  }

  /**
   * A fault that hits several nodes of one service at once counts as one disruption, and planned work counts as none.
   */
  private counts(mark: number, at: number): boolean {
    if (mark < Mark.DISRUPTED || mark >= Mark.DATA_LOST) return true;
    const { marks } = this.walker;
    return !marks.includes(Mark.PLANNED) && (this.model.services.marked || marks.indexOf(mark) === at);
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
    const { world, clocks } = this.walker;
    if (this.states >= this.maxStates) throw new TooManyStates(this.maxStates, null);
    const at = this.states * this.width;
    if (at > MOST_STORED) throw new TooMuchToWalk(this.maxStates);
    this.stored = withRoom(this.stored, at + this.width);
    this.keep(world.cells, at);
    this.keep(clocks, at + world.cells.length);
    this.measure(this.states * this.seen.length);
    this.states++;
  }

  /** Stores values in 16 bits, which suffices for nearly all worlds, and switches to 32 bits when one does not fit. */
  private keep(values: Int32Array, at: number): void {
    const { stored } = this;
    for (let i = 0; i < values.length; i++) {
      stored[at + i] = values[i]!;
      if (stored[at + i] === values[i]) continue;
      this.stored = Int32Array.from(stored);
      this.stored.set(values, at);
      return;
    }
  }

  private measure(at: number): void {
    const { model, seen } = this;
    seen.fill(0);
    model.measure(this.walker.world, seen);
    if (seen[DOWN]! > 0) model.attribute(this.walker.world, 1, seen, model.levels.length);
    model.countFailed?.(this.walker.world, seen, model.levels.length + model.causes.length);
    this.levels = withRoom(this.levels, at + seen.length);
    this.levels.set(seen, at);
  }
}

/** Returns the result of `solve`, or null if the Markov chain has too many states. */
export function orTooLarge<Result>(solve: () => Result): Result | null {
  try {
    return solve();
  } catch (error) {
    if (error instanceof TooManyStates) return null;
    throw error;
  }
}
