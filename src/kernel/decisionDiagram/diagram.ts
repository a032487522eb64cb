import { TooMuch } from "../tooMuch.js";
import type { Logic } from "./logic.js";

/** Cells per entry: three for the key and one for the value plus 1, where 0 marks a free entry. */
const WIDTH = 4;

/** A hash map from three integers to a non-negative integer, stored in one flat array. */
class Triples {
  size = 0;
  private cells = new Int32Array(64 * WIDTH);

  /** Returns the value for a key, or −1 if there is none. */
  get(a: number, b: number, c: number): number {
    return this.cells[this.placeOf(a, b, c) + 3]! - 1;
  }

  /** Inserts a key, which must not be present yet. */
  add(a: number, b: number, c: number, value: number): void {
    if (2 * WIDTH * this.size >= this.cells.length) this.grow();
    const { cells } = this;
    const at = this.placeOf(a, b, c);
    cells[at] = a;
    cells[at + 1] = b;
    cells[at + 2] = c;
    cells[at + 3] = value + 1;
    this.size++;
  }

  private placeOf(a: number, b: number, c: number): number {
    const { cells } = this;
    const mask = cells.length - WIDTH;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
    let at = (hash ^ (hash >>> 15)) & mask;
    while (cells[at + 3] !== 0 && (cells[at] !== a || cells[at + 1] !== b || cells[at + 2] !== c))
      at = (at + WIDTH) & mask;
    return at;
  }

  private grow(): void {
    const old = this.cells;
    this.cells = new Int32Array(2 * old.length);
    this.size = 0;
    for (let at = 0; at < old.length; at += WIDTH)
      if (old[at + 3] !== 0) this.add(old[at]!, old[at + 1]!, old[at + 2]!, old[at + 3]! - 1);
  }
}

/** A node of a binary decision diagram, which stands for a Boolean function. Equal functions have equal numbers. */
export type Statement = number;

const NEVER: Statement = 0;
const ALWAYS: Statement = 1;
/** Number of steps beyond which a structure counts as too complex to solve. Each step creates at most one node. */
export const MOST_STEPS = 1_000_000;
/** Maximum recursion depth of one operation, in events. The call stack holds little more. */
const DEEPEST = 4_500;
/** The event index of the terminal nodes, which sorts after every real event. */
const NOTHING = 0x3fffffff;

/** Thrown when the dependencies between services are so complex that their decision diagram exceeds the size limit. */
export class TooEntangled extends TooMuch {
  constructor() {
    super("the services depend on one another in too many ways to be put together; ask about a part of them");
  }
}

/**
 * Boolean functions of independent events as a reduced ordered binary decision diagram (R. E. Bryant, IEEE Transactions
 * on Computers 35(8), 1986). Every path tests events in index order, each at most once, so a dependency shared by
 * several services is counted once.
 */
export class Diagram implements Logic<Statement> {
  readonly never = NEVER;
  /** For each node, the event it tests; `high` and `low` are its children if that event has and has not occurred. */
  private readonly event = [NOTHING, NOTHING];
  private readonly yes: Statement[] = [NEVER, ALWAYS];
  private readonly no: Statement[] = [NEVER, ALWAYS];
  private readonly known = new Triples();
  private readonly answered = new Triples();
  /** The most recently queried root and its descendants, in order of creation. */
  private last = { of: NEVER, below: new Int32Array(0) };
  /** Scratch space, indexed by node. */
  private chance = new Float64Array([0, 1]);
  private reached = new Float64Array(2);

  constructor(private mostSteps = MOST_STEPS) {}

  /** The number of steps taken so far to build the diagram. */
  get steps(): number {
    return this.answered.size;
  }

  /** Allows another `MAX_BDD_STEPS` steps from now. */
  allowMore(): void {
    this.mostSteps = this.steps + MOST_STEPS;
  }

  /** Returns the node that is true exactly when the event has occurred. */
  happened(event: number): Statement {
    return this.asking(event, ALWAYS, NEVER);
  }

  either(a: Statement, b: Statement): Statement {
    return this.choice(a, ALWAYS, b);
  }

  both(a: Statement, b: Statement): Statement {
    return this.choice(a, b, NEVER);
  }

  without(a: Statement, b: Statement): Statement {
    return this.choice(b, NEVER, a);
  }

  /**
   * Returns the probability that a function is true, given the probability of each event. Only positive terms are
   * added, so small probabilities keep their precision.
   */
  probability(of: Statement, events: ArrayLike<number>): number {
    const below = this.below(of);
    const { chance, event, yes, no } = this;
    for (let i = 0; i < below.length; i++) {
      const statement = below[i]!;
      const p = events[event[statement]!]!;
      chance[statement] = p * chance[yes[statement]!]! + (1 - p) * chance[no[statement]!]!;
    }
    return chance[of]!;
  }

  /** Returns whether a function is true when exactly these events have occurred. */
  holds(of: Statement, happened: ReadonlySet<number>): boolean {
    let left = of;
    while (left > ALWAYS) left = happened.has(this.event[left]!) ? this.yes[left]! : this.no[left]!;
    return left === ALWAYS;
  }

  /**
   * Returns the Birnbaum importance of each event: the function's probability given that the event has occurred, minus
   * that given that it has not. This is the derivative with respect to the event's probability.
   */
  importance(of: Statement, events: ArrayLike<number>): Float64Array {
    this.probability(of, events);
    const below = this.below(of);
    const { chance, reached } = this;
    const importance = new Float64Array(events.length);
    reached[of] = 1;
    // A node is created after its descendants, so reverse order visits all of a node's parents before it.
    for (let i = below.length - 1; i >= 0; i--) {
      const statement = below[i]!;
      const event = this.event[statement]!;
      const yes = this.yes[statement]!;
      const no = this.no[statement]!;
      const here = reached[statement]!;
      reached[statement] = 0;
      importance[event]! += here * (chance[yes]! - chance[no]!);
      reached[yes]! += here * events[event]!;
      reached[no]! += here * (1 - events[event]!);
    }
    return importance;
  }

  private below(of: Statement): Int32Array {
    if (this.last.of === of) return this.last.below;
    if (this.chance.length <= of) {
      this.chance = new Float64Array(this.event.length).fill(1, ALWAYS);
      this.reached = new Float64Array(this.event.length);
    }
    const { reached } = this;
    const found: Statement[] = [];
    const reach = (statement: Statement) => {
      if (statement > ALWAYS && reached[statement]!++ === 0) found.push(statement);
    };
    reach(of);
    for (const statement of found) {
      reach(this.yes[statement]!);
      reach(this.no[statement]!);
    }
    for (const statement of found) reached[statement] = 0;
    this.last = { of, below: new Int32Array(found).sort() };
    return this.last.below;
  }

  /** The if-then-else operator: if `a` then `b` else `c`. */
  private choice(a: Statement, b: Statement, c: Statement, depth = 0): Statement {
    if (a === ALWAYS || b === c) return b;
    if (a === NEVER) return c;
    if (b === ALWAYS && c === NEVER) return a;
    if (b === ALWAYS ? a === c : c === NEVER && a === b) return a;
    const before = this.answered.get(a, b, c);
    if (before >= 0) return before;
    if (this.steps >= this.mostSteps || depth > DEEPEST) throw new TooEntangled();
    const event = Math.min(this.event[a]!, this.event[b]!, this.event[c]!);
    const { yes, no } = this;
    const statement = this.asking(
      event,
      this.choice(this.left(a, event, yes), this.left(b, event, yes), this.left(c, event, yes), depth + 1),
      this.choice(this.left(a, event, no), this.left(b, event, no), this.left(c, event, no), depth + 1),
    );
    this.answered.add(a, b, c, statement);
    return statement;
  }

  /** Returns what remains of a function once `event` is fixed; `children` selects the value. */
  private left(of: Statement, event: number, by: readonly Statement[]): Statement {
    return this.event[of] === event ? by[of]! : of;
  }

  private asking(event: number, yes: Statement, no: Statement): Statement {
    if (yes === no) return yes;
    const before = this.known.get(event, yes, no);
    if (before >= 0) return before;
    this.event.push(event);
    this.yes.push(yes);
    this.no.push(no);
    this.known.add(event, yes, no, this.event.length - 1);
    return this.event.length - 1;
  }
}
