import { Words } from "../../../kernel/words.js";
import { NEW } from "./terms.js";

/** Bytes that states and their scripts may take. */
const ROOM = 16 << 20;
/** A world of more cells has too many states. */
const MOST_CELLS = 4000;
/** Bytes that a state takes beside its cells. */
const STATE = 100;
/**
 * To look a state up costs as much as several activities that are recalled save. So many are allowed: at first, for each activity, and for
 * each that is recalled, the first ones more. A model with too many states loses a few per cent until the memo is full.
 */
const MISSES = { atFirst: 200, simulated: 0.003, recalled: 0.15, early: { each: 4, most: 3000 } } as const;
/** One that has stopped goes on once so many are allowed again: a single one would teach it nothing. */
const RESUME = 200;

/** The number of the first state that is met. */
const FIRST = NEW + 1;

/** Stands for the activity that leaves a state where there are several. */
const SEVERAL = -1;

/**
 * Numbers the states of a world, for as long as they come again often enough. Of each it keeps the cells that are not as in a new world:
 * where hundreds of nodes are well and one is not, these are few.
 */
export class Memo {
  private readonly states = new Words();
  private readonly newCells: Int32Array;
  /** Of a state, place and value of each cell that differs. */
  private readonly word: Int32Array;
  /** By state, the activity whose script is kept. */
  private readonly leftBy: number[] = [];
  /** Bytes that are left. */
  private room: number;
  private fired = 0;
  private misses = 0;
  private isResting = false;

  /** @param cells those of a world that is still new. */
  constructor(
    private readonly cells: Int32Array,
    private readonly activities: number,
  ) {
    this.newCells = cells.slice();
    this.room = cells.length > MOST_CELLS ? 0 : ROOM;
    this.word = new Int32Array(this.room && 2 * cells.length);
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
    const { states, cells, newCells, word } = this;
    let end = 0;
    for (let i = 0; i < cells.length; i++) {
      if (cells[i] === newCells[i]) continue;
      word[end++] = i;
      word[end++] = cells[i]!;
    }
    const { count } = states;
    const state = states.numberOf(word, 0, end);
    this.misses++;
    if (state === count) this.take(STATE + 4 * end);
    return FIRST + state;
  }

  /** The script of an activity is kept. A state that is left by a second one needs a table of all. */
  keep(state: number, activity: number): void {
    const before = this.leftBy[state] ?? activity;
    if (before !== activity && before !== SEVERAL) this.take(4 * this.activities);
    this.leftBy[state] = before === activity ? activity : SEVERAL;
  }

  /** So many bytes more are kept. */
  take(bytes: number): void {
    this.room -= bytes;
  }

  /** Puts a state into the cells. */
  load(state: number): void {
    const { cells } = this;
    cells.set(this.newCells);
    if (state === NEW) return;
    const word = this.states.lettersOf(state - FIRST);
    for (let i = 0; i < word.length; i += 2) cells[word[i]!] = word[i + 1]!;
  }
}
