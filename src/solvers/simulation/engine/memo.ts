import { Words } from "../../../kernel/words.js";
import { NEW, UNKNOWN } from "./terms.js";

/** Bytes that states and their scripts may take. */
const ROOM = 16 << 20;
/** A world of more cells has too many states. */
const MOST_CELLS = 4000;
/**
 * In a world of more than a few cells, a state of which more than so many are not as usual hardly comes again: a zone has failed, and its
 * nodes are found out in any order.
 */
const NEAR = { few: 500, unusual: 48 } as const;
/** Bytes that a state takes beside its cells. */
const STATE = 100;
/**
 * To look a state up costs as much as several activities that are recalled save. So many are allowed: at first, for each activity, and for
 * each that is recalled, the first ones more. A model with too many states loses a few per cent.
 */
const MISSES = { atFirst: 200, simulated: 0.003, recalled: 0.15, early: { each: 4, most: 3000 } } as const;
/** One that has stopped goes on once so many are allowed again: a single one would teach it nothing. */
const RESUME = 200;

/** The number of the first state that is met. */
const FIRST = NEW + 1;

/** Stands for the activity that leaves a state where there are several. */
const SEVERAL = -1;

/**
 * Numbers the states of a world, for as long as they come again often enough. Of each it keeps the cells that are not as usual, which is as
 * in the first: where hundreds of nodes are well and one is not, these are few.
 */
export class Memo {
  private readonly states = new Words();
  private usual: Int32Array | undefined;
  /** Of a state, place and value of each cell that differs. */
  private readonly word: Int32Array;
  /** Letters of a state that may come again. */
  private readonly longest: number;
  /** By state, the activity whose script is kept. */
  private readonly leftBy: number[] = [];
  /** Bytes that are left. */
  private room = ROOM;
  private fired = 0;
  private misses = 0;
  private isResting = false;

  constructor(
    private readonly cells: Int32Array,
    private readonly activities: number,
  ) {
    this.word = new Int32Array(2 * Math.min(cells.length, MOST_CELLS));
    this.longest = 2 * (cells.length > NEAR.few ? NEAR.unusual : cells.length);
  }

  /** A handler is about to run. Is it worth looking up the state that it leaves? @param events so far, recalled ones too. */
  pays(events: number): boolean {
    const recalled = Math.max(0, events - this.fired++);
    const { atFirst, simulated, early } = MISSES;
    const allowed =
      atFirst + simulated * events + MISSES.recalled * recalled + Math.min(early.most, early.each * recalled);
    this.isResting = this.cells.length > MOST_CELLS || this.misses + (this.isResting ? RESUME : 0) > allowed;
    return !this.isResting;
  }

  /** Will its script be kept? A state that is left by a second activity needs a table of all. */
  keeps(state: number, activity: number): boolean {
    if (state === UNKNOWN || this.room <= 0) return false;
    if (state !== NEW && this.states.lettersOf(state - FIRST).length > this.longest) return false;
    const before = this.leftBy[state] ?? activity;
    if (before !== activity && before !== SEVERAL) this.take(4 * this.activities);
    this.leftBy[state] = before === activity ? activity : SEVERAL;
    return true;
  }

  /** The state that the cells are in; `UNKNOWN` where it is not worth a number. @param isNeeded true where a script ends in it. */
  find(isNeeded: boolean): number {
    const { states, cells, word } = this;
    this.usual ??= cells.slice();
    const { usual } = this;
    this.misses++;
    let end = 0;
    for (let i = 0; i < cells.length; i++) {
      if (cells[i] === usual[i]) continue;
      if (end === this.longest && !isNeeded) return UNKNOWN;
      word[end++] = i;
      word[end++] = cells[i]!;
    }
    const known = states.find(word, 0, end);
    if (known >= 0) return FIRST + known;
    if (this.room <= 0 && !isNeeded) return UNKNOWN;
    this.take(STATE + 4 * end);
    return FIRST + states.numberOf(word, 0, end);
  }

  /** So many bytes more are kept. */
  take(bytes: number): void {
    this.room -= bytes;
  }

  /** Puts a state into the cells. */
  load(state: number): void {
    const { cells } = this;
    const word = this.states.lettersOf(state - FIRST);
    cells.set(this.usual!);
    for (let i = 0; i < word.length; i += 2) cells[word[i]!] = word[i + 1]!;
  }
}
