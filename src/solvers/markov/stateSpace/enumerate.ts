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

/** Thrown when a chain would be larger than allowed. */
export class TooManyStates extends TooMuch {
  constructor(limit: number, forecast: number | null) {
    const size =
      forecast === null ? `more than ${limit} states` : `about ${rounded(forecast)} states, more than ${limit}`;
    super(
      `the chain has ${size}; simulate instead (hasim run), use fewer nodes, failure modes or phases, or raise --max-states`,
    );
  }
}

/** Thrown when its states are few, but so wide, or each left in so many ways, that nobody waits until they are found. */
class TooMuchToWalk extends TooManyStates {
  constructor(limit: number) {
    super(limit, null);
    this.message =
      "the chain has too many ways from state to state to be followed; use fewer nodes or simulate instead";
  }
}

/** Thrown when nobody waits any longer. */
class NoTimeLeft extends TooManyStates {
  constructor(limit: number, found: number) {
    super(limit, null);
    this.message = `the time was over when ${found} states of the chain had been found; allow more (--max-time), use fewer nodes, or simulate instead`;
  }
}

/** A number of which only the size is known, in words a person can read. */
function rounded(states: number): string {
  return states < 1e12 ? String(Number(states.toPrecision(2))) : "10¹² or more";
}

export interface EnumerateOptions extends ChainOptions {
  readonly maxStates?: number;
  /**
   * True: only the states that one fault leads to before anything is mended.
   * No chain to be solved, but enough for what one fault takes down.
   */
  readonly oneFault?: boolean;
  /** Told now and then how many states have been followed, and how many are known so far. */
  readonly progress?: (done: number, known: number) => void;
}

const DEFAULT_MAX_STATES = 300_000;
/** Cells that may be gone through to find a chain: half a second of them, and more for each state that is allowed. */
const WALKED = { least: 2e7, each: 1e4 } as const;
/** Cells that may be stored: a fifth of a gigabyte, or twice that. */
const MOST_STORED = 1e8;
/** States from which on it pays to look whether there are too many. */
const MANY = 10_000;

/**
 * The enumerate reading: every pending activity is an edge of a Markov chain, a branch is walked all ways, immediate
 * activities are carried out on the spot, and states that differ only in which of equal nodes is which are one.
 * Of clusters it knows only that what is lost and back at the same moment was not lost: a model's layout says what may be swapped.
 */
export function enumerate<W extends World>(model: Model<W>, options: EnumerateOptions = {}): Chain {
  refuseIfHopeless(model, options);
  return new Explorer(model, options).explore();
}

/** A chain, and about how many states it would have with other stand-ins of laws. */
export interface Forecasting {
  readonly chain: Chain;
  statesWith(standIns: Found): number;
}

/** The same, of which more may be asked. */
export function enumerateToForecast<W extends World>(model: Model<W>, options: EnumerateOptions = {}): Forecasting {
  refuseIfHopeless(model, options);
  const explorer = new Explorer(model, options);
  return {
    chain: explorer.explore(),
    statesWith: (standIns) => explorer.statesWith(options.phases ?? {}, standIns),
  };
}

/** Counts, before phases multiply the states of a chain, about how many there will be. */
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
  /** Cells that may still be gone through. */
  private left: number;
  /** Of each state its cells and its clocks, `width` integers in all. */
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
  /** The state whose edges are being found; −1 before the first. */
  private from = -1;
  /** Rate per second at which the activity being followed moves on, in all its alike members together. */
  private leaving = 0;
  /** The law under which it does. */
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

  /** Says at once what would be found out only after all that is allowed had been walked. */
  private refuseIfLarger(): void {
    const { model, options, maxStates } = this;
    const room = Math.floor(MOST_STORED / this.width);
    if (options.oneFault || !isSurelyLarger(model, options, Math.min(maxStates, room))) return;
    throw maxStates <= room ? new TooManyStates(maxStates, null) : new TooMuchToWalk(maxStates);
  }

  /** Levels, causes and components, in the order in which they are measured. */
  private levelNames(): string[] {
    const { levels, causes, components = [] } = this.model;
    return [...levels, ...causes, ...components.map((_, c) => componentLevel(c))];
  }

  /** About how many states these would be with phases. */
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

  /** Finds the edges of a state: one walk for all pending activities that are alike. */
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

  /** Clocks strike the new world alone; after that only what is done by itself counts. */
  private isOfOneFault(id: number, state: number): boolean {
    const { clock = false, reaction = false } = this.model.activities[this.numbers.kindOf[id]!]!;
    return state === 0 ? clock || reaction : reaction;
  }

  /** The activities that can end in a state, one of each that are alike, and how many it stands for. */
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

  /** A walk has ended: its state is numbered, and the way to it is an edge, or more of one. */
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

  /** What strikes several nodes of one service at once is one disruption, and what is done by plan is none. */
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

  /** Half the room does for nearly all worlds; one that needs more gets it. */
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
