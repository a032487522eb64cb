import { Words } from "../../../kernel/words.js";
import { NEW } from "./terms.js";

/** Bytes that states and their scripts may take. */
const ROOM = 16 << 20;
/** A world of which fewer fit has too many states. */
const FEWEST_STATES = 2000;
/**
 * To look a state up costs as much as several activities that are recalled save. So many are allowed: at first, for each activity, and for
 * each that is recalled, the first ones more. A model with too many states loses a few per cent until the memo is full.
 */
const MISSES = { atFirst: 200, simulated: 0.003, recalled: 0.15, early: { each: 4, most: 3000 } } as const;
/** One that has stopped goes on once so many are allowed again: a single one would teach it nothing. */
const RESUME = 200;

/** The number of the first state that is met. */
const FIRST = NEW + 1;

/** Numbers the states of a world, for as long as they come again often enough. */
export class Memo {
  private readonly states = new Words();
  /** Bytes that a state takes at most, and that are left. */
  private readonly each: number;
  private room: number;
  private fired = 0;
  private misses = 0;
  private isResting = false;

  constructor(
    private readonly cells: Int32Array,
    activities: number,
  ) {
    this.each = 4 * (cells.length + activities);
    this.room = ROOM / this.each < FEWEST_STATES ? 0 : ROOM;
  }

  /** A handler is about to run. Is it worth looking up the state that it leaves? @param events so far, recalled ones too. */
  pays(events: number): boolean {
    const recalled = Math.max(0, events - this.fired++);
    const { atFirst, simulated, early } = MISSES;
    const allowed =
      atFirst + simulated * events + MISSES.recalled * recalled + Math.min(early.most, early.each * recalled);
    this.isResting = this.room <= 0 || this.misses + (this.isResting ? RESUME : 0) > allowed;
    return !this.isResting;
  }

  /** The state that the cells are in. */
  find(): number {
    const { states, cells } = this;
    const { count } = states;
    const state = states.numberOf(cells, 0, cells.length);
    this.misses++;
    if (state === count) this.take(this.each);
    return FIRST + state;
  }

  /** So many bytes more are kept. */
  take(bytes: number): void {
    this.room -= bytes;
  }

  /** Puts a state into the cells. */
  load(state: number): void {
    this.states.write(state - FIRST, this.cells);
  }
}
