import { IntSequenceInterner } from "../../../kernel/sequenceInterner.js";
import { INITIAL_STATE_ID, UNCACHED_STATE_ID } from "./handlerScriptOpcodes.js";

/** Memory budget for states and their scripts, in bytes. */
const MAX_BYTES = 16 << 20;
/** A world with more cells has too many states to cache. */
const MAX_CELLS = 4000;
/**
 * In a world with more than `smallWorld` cells, a state that differs from the baseline in more than `cells` cells
 * rarely recurs. For example, a zone has failed and its nodes are detected in arbitrary order.
 */
const DEVIATION_LIMIT = { smallWorld: 500, cells: 48 } as const;
/** Bytes that a state takes in addition to its cells. */
const STATE_BYTES = 100;
/**
 * A lookup costs as much as several replayed activities save. This is the number of lookups allowed: initially, per
 * event, and per replayed event, with a bonus for the first ones. A model with too many states loses a few percent.
 */
const MISS_BUDGET = { initial: 200, perEvent: 0.003, perHit: 0.15, early: { each: 4, max: 3000 } } as const;
/** After a pause, lookups resume only once this many are allowed again. A single one would achieve nothing. */
const RESUME_MARGIN = 200;

/** The id of the first state encountered. */
const FIRST_STATE = INITIAL_STATE_ID + 1;

/** Stands for the activity that leaves a state if there are several. */
const SEVERAL = -1;

/**
 * Assigns ids to the states of a world, for as long as they recur often enough. It stores only the cells that differ
 * from the first state seen, which are few when one node out of hundreds has failed.
 */
export class WorldStateInterner {
  private readonly states = new IntSequenceInterner();
  private baseline: Int32Array | undefined;
  /** Scratch encoding of a state: the index and value of each cell that differs from the baseline. */
  private readonly diff: Int32Array;
  /** The longest encoding of a state that is likely to recur. */
  private readonly maxDiffLength: number;
  /** For each state, the activity whose script is recorded. */
  private readonly leftBy: number[] = [];
  /** Remaining memory budget. */
  private bytesLeft = MAX_BYTES;
  private fired = 0;
  private misses = 0;
  private isPaused = false;

  constructor(
    private readonly cells: Int32Array,
    private readonly activities: number,
  ) {
    this.diff = new Int32Array(2 * Math.min(cells.length, MAX_CELLS));
    this.maxDiffLength = 2 * (cells.length > DEVIATION_LIMIT.smallWorld ? DEVIATION_LIMIT.cells : cells.length);
  }

  /**
   * Called before a handler runs. Returns whether it is worth looking up the resulting state.
   * @param events the number of events so far, including replayed ones.
   */
  shouldLookUp(events: number): boolean {
    const hits = Math.max(0, events - this.fired++);
    const { initial, perEvent, early } = MISS_BUDGET;
    const allowed = initial + perEvent * events + MISS_BUDGET.perHit * hits + Math.min(early.max, early.each * hits);
    this.isPaused = this.cells.length > MAX_CELLS || this.misses + (this.isPaused ? RESUME_MARGIN : 0) > allowed;
    return !this.isPaused;
  }

  /**
   * Returns whether to record an activity's script in a state. A state with a second script needs a table of all
   * activities.
   */
  shouldRecord(state: number, activity: number): boolean {
    if (state === UNCACHED_STATE_ID || this.bytesLeft <= 0) return false;
    if (state !== INITIAL_STATE_ID && this.states.sequence(state - FIRST_STATE).length > this.maxDiffLength)
      return false;
    const before = this.leftBy[state] ?? activity;
    if (before !== activity && before !== SEVERAL) this.spend(4 * this.activities);
    this.leftBy[state] = before === activity ? activity : SEVERAL;
    return true;
  }

  /**
   * Returns the id of the state in the cells, or `UNCACHED_STATE_ID` if it is not worth an id.
   * @param isNeeded true if a script ends in this state.
   */
  find(isNeeded: boolean): number {
    const { states, cells, diff } = this;
    this.baseline ??= cells.slice();
    const { baseline } = this;
    this.misses++;
    let end = 0;
    for (let i = 0; i < cells.length; i++) {
      if (cells[i] === baseline[i]) continue;
      if (end === this.maxDiffLength && !isNeeded) return UNCACHED_STATE_ID;
      diff[end++] = i;
      diff[end++] = cells[i]!;
    }
    const existing = states.find(diff, 0, end);
    if (existing >= 0) return FIRST_STATE + existing;
    if (this.bytesLeft <= 0 && !isNeeded) return UNCACHED_STATE_ID;
    this.spend(STATE_BYTES + 4 * end);
    return FIRST_STATE + states.intern(diff, 0, end);
  }

  /** Charges bytes to the memory budget. */
  spend(bytes: number): void {
    this.bytesLeft -= bytes;
  }

  /** Writes a state into the cells. */
  load(state: number): void {
    const { cells } = this;
    const word = this.states.sequence(state - FIRST_STATE);
    cells.set(this.baseline!);
    for (let i = 0; i < word.length; i += 2) cells[word[i]!] = word[i + 1]!;
  }
}
