import { Words } from "../../../kernel/words.js";
import { NEW, UNKNOWN } from "./terms.js";

/** Memory budget for states and their scripts, in bytes. */
const ROOM = 16 << 20;
/** A world with more cells has too many states to cache. */
const MOST_CELLS = 4000;
/**
 * In a world with more than `smallWorld` cells, a state that differs from the baseline in more than `cells` cells
 * rarely recurs. For example, a zone has failed and its nodes are detected in arbitrary order.
 */
const NEAR = { few: 500, unusual: 48 } as const;
/** Bytes that a state takes in addition to its cells. */
const STATE = 100;
/**
 * A lookup costs as much as several replayed activities save. This is the number of lookups allowed: initially, per
 * event, and per replayed event, with a bonus for the first ones. A model with too many states loses a few percent.
 */
const MISSES = { atFirst: 200, simulated: 0.003, recalled: 0.15, early: { each: 4, most: 3000 } } as const;
/** After a pause, lookups resume only once this many are allowed again. A single one would achieve nothing. */
const RESUME = 200;

/** The id of the first state encountered. */
const FIRST = NEW + 1;

/** Stands for the activity that leaves a state if there are several. */
const SEVERAL = -1;

/**
 * Assigns ids to the states of a world, for as long as they recur often enough. It stores only the cells that differ
 * from the first state seen, which are few when one node out of hundreds has failed.
 */
export class Memo {
  private readonly states = new Words();
  private usual: Int32Array | undefined;
  /** Scratch encoding of a state: the index and value of each cell that differs from the baseline. */
  private readonly word: Int32Array;
  /** The longest encoding of a state that is likely to recur. */
  private readonly longest: number;
  /** For each state, the activity whose script is recorded. */
  private readonly leftBy: number[] = [];
  /** Remaining memory budget. */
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

  /**
   * Called before a handler runs. Returns whether it is worth looking up the resulting state.
   * @param events the number of events so far, including replayed ones.
   */
  pays(events: number): boolean {
    const recalled = Math.max(0, events - this.fired++);
    const { atFirst, simulated, early } = MISSES;
    const allowed =
      atFirst + simulated * events + MISSES.recalled * recalled + Math.min(early.most, early.each * recalled);
    this.isResting = this.cells.length > MOST_CELLS || this.misses + (this.isResting ? RESUME : 0) > allowed;
    return !this.isResting;
  }

  /**
   * Returns whether to record an activity's script in a state. A state with a second script needs a table of all
   * activities.
   */
  keeps(state: number, activity: number): boolean {
    if (state === UNKNOWN || this.room <= 0) return false;
    if (state !== NEW && this.states.lettersOf(state - FIRST).length > this.longest) return false;
    const before = this.leftBy[state] ?? activity;
    if (before !== activity && before !== SEVERAL) this.take(4 * this.activities);
    this.leftBy[state] = before === activity ? activity : SEVERAL;
    return true;
  }

  /**
   * Returns the id of the state in the cells, or `UNCACHED_STATE_ID` if it is not worth an id.
   * @param isNeeded true if a script ends in this state.
   */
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

  /** Charges bytes to the memory budget. */
  take(bytes: number): void {
    this.room -= bytes;
  }

  /** Writes a state into the cells. */
  load(state: number): void {
    const { cells } = this;
    const word = this.states.lettersOf(state - FIRST);
    cells.set(this.usual!);
    for (let i = 0; i < word.length; i += 2) cells[word[i]!] = word[i + 1]!;
  }
}
