import { Mark } from "../../../cluster/vocabulary.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare, Model } from "../../../kernel/model.js";
import type { World } from "../../../kernel/world.js";
import type { Canon } from "./canon.js";
import { type Clocks, STILL } from "./clocks.js";

const IMMEDIATE_LIMIT = 100_000;

/** States stored consecutively, each as its cells followed by its clocks. */
export type Stored = Int16Array | Int32Array;

/**
 * Assigns an id to every activity instance of a model. Those of one kind are consecutive, one per member of its group.
 */
export interface Numbering {
  readonly firstOf: Int32Array;
  readonly kindOf: Int32Array;
  readonly subjectOf: Int32Array;
}

export function numbering({ activities, layout }: Model): Numbering {
  const sizes = activities.map((kind) => layout.groups[kind.group]!.size);
  return {
    firstOf: Int32Array.from(sizes, (_, k) => sizes.slice(0, k).reduce((a, b) => a + b, 0)),
    kindOf: Int32Array.from(sizes.flatMap((size, k) => new Array<number>(size).fill(k))),
    subjectOf: Int32Array.from(sizes.flatMap((size) => Array.from({ length: size }, (_, i) => i))),
  };
}

/**
 * Executes one activity once for every combination of branches, and reports each outcome with its probability. The
 * resulting state is in `world` and `clocks`, and the emitted marks in `marks`. A script lists the branches to take in
 * one execution.
 */
export class Walker<W extends World> implements Declare {
  readonly world: W;
  /** The pending clock of each activity, or `ACTIVITY_NOT_PENDING`. */
  readonly clocks: Int32Array;
  /** The marks emitted in this execution and their subjects. A loss that is restored at the same instant is omitted. */
  readonly marks: number[] = [];
  private readonly marked: number[] = [];
  /**
   * The choices of this execution that had alternatives, as a flat list of triples: choice index, branch taken, and its
   * weight.
   */
  readonly choices: number[] = [];
  private readonly immediates: number[] = [];
  private script: readonly number[] = [];
  private step = 0;
  private probability = 1;
  private readonly others: (readonly number[])[] = [];

  constructor(
    private readonly model: Model<W>,
    private readonly numbers: Numbering,
    private readonly known: Clocks,
    private readonly canon: Canon,
    private readonly arrive: (probability: number) => void,
  ) {
    this.world = model.newWorld();
    this.clocks = new Int32Array(numbers.kindOf.length).fill(STILL);
  }

  /** Enumerates the possible initial states of a new world. */
  begin(): void {
    const { cells } = this.world;
    const before = new Int16Array(cells.length + this.clocks.length);
    before.set(cells);
    before.set(this.clocks, cells.length);
    this.walk(before, 0, () => this.model.begin(this.world, this));
  }

  /**
   * Enumerates the outcomes when activity `id` of the state at `states[at]` advances to clock `next`, or completes if
   * that is `ACTIVITY_NOT_PENDING`.
   */
  leave(states: Stored, at: number, id: number, next: number): void {
    this.walk(states, at, () => {
      if (next === STILL) this.fire(id);
      else this.clocks[id] = next;
    });
  }

  /** Loads a stored state: its cells, then its clocks. */
  load(states: Stored, at: number): void {
    const { cells } = this.world;
    const { clocks } = this;
    for (let i = 0; i < cells.length; i++) cells[i] = states[at + i]!;
    const from = at + cells.length;
    for (let i = 0; i < clocks.length; i++) clocks[i] = states[from + i]!;
  }

  start(activity: number, subject: number, law: Law, speed = 1): void {
    const id = this.numbers.firstOf[activity]! + subject;
    if (law.kind === "immediate") {
      this.immediates.push(id);
      return;
    }
    if (law.mean === Number.POSITIVE_INFINITY) {
      this.clocks[id] = STILL;
      return;
    }
    const entry = this.known.entry(activity, law);
    this.clocks[id] = this.known.clock(entry, this.branch(this.known.entries[entry]!.standIn.phases.start), speed);
  }

  cancel(activity: number, subject: number): void {
    const id = this.numbers.firstOf[activity]! + subject;
    this.clocks[id] = STILL;
    for (let i = this.immediates.length - 1; i >= 0; i--) if (this.immediates[i] === id) this.immediates.splice(i, 1);
  }

  scale(activity: number, subject: number, speed: number): void {
    const id = this.numbers.firstOf[activity]! + subject;
    if (this.clocks[id] !== STILL) this.clocks[id] = this.known.atSpeed(this.clocks[id]!, speed);
  }

  choose(choice: number, _subject: number, weights: readonly number[]): number {
    const taken = this.branch(weights);
    if (weights[taken] !== 1) this.choices.push(choice, taken, weights[taken]!);
    return taken;
  }

  /** Among equivalent members only the number selected matters, so n members give n + 1 outcomes instead of 2ⁿ. */
  draw(choice: number, subjects: readonly number[], probability: number): readonly number[] {
    const { group } = this.model.choices[choice]!;
    this.canon.lookAt(this.world.cells, this.clocks);
    const alike: number[][] = [];
    for (const subject of subjects) {
      const others = alike.find(([first]) => this.canon.areAlike(group, first!, subject));
      if (others) others.push(subject);
      else alike.push([subject]);
    }
    const drawn = new Set(alike.flatMap((some) => some.slice(0, this.branch(binomial(some.length, probability)))));
    return subjects.filter((subject) => drawn.has(subject));
  }

  mark(mark: number, subject: number): void {
    const lost =
      mark === Mark.RESTORED ? this.marks.findIndex((one, i) => one === Mark.LOST && this.marked[i] === subject) : -1;
    if (lost >= 0) {
      this.marks.splice(lost, 1);
      this.marked.splice(lost, 1);
      return;
    }
    this.marks.push(mark);
    this.marked.push(subject);
  }

  private walk(states: Stored, at: number, move: () => void): void {
    this.script = [];
    for (let more = true; more; more = this.nextScript()) {
      this.load(states, at);
      if (this.marks.length > 0) this.marks.length = this.marked.length = 0;
      if (this.choices.length > 0) this.choices.length = 0;
      this.step = 0;
      this.probability = 1;
      move();
      this.settle();
      this.arrive(this.probability);
    }
  }

  private nextScript(): boolean {
    const next = this.others.pop();
    if (next) this.script = next;
    return next !== undefined;
  }

  private settle(): void {
    for (let fired = 0; this.immediates.length > 0; fired++) {
      if (fired > IMMEDIATE_LIMIT) throw new Error("a loop of immediate activities: time cannot move on");
      this.fire(this.immediates.shift()!);
    }
  }

  private fire(id: number): void {
    this.clocks[id] = STILL;
    this.model.fire(this.numbers.kindOf[id]!, this.numbers.subjectOf[id]!, this.world, this);
  }

  /**
   * Takes the branch given by the script, or else the first possible one, and queues the others for later executions.
   */
  private branch(weights: readonly number[]): number {
    const first = firstPossible(weights);
    if (weights[first] === 1) return first;
    if (this.step === this.script.length) {
      for (let other = first + 1; other < weights.length; other++)
        if (weights[other]! > 0) this.others.push([...this.script, other]);
      this.script = [...this.script, first];
    }
    const taken = this.script[this.step++]!;
    this.probability *= weights[taken]!;
    return taken;
  }
}

/** Returns the binomial probabilities of 0, 1 … `count` successes. */
function binomial(count: number, probability: number): number[] {
  let weights = [1];
  for (let trial = 0; trial < count; trial++)
    weights = [...weights, 0].map((weight, k) => weight * (1 - probability) + (weights[k - 1] ?? 0) * probability);
  return weights;
}

function firstPossible(weights: readonly number[]): number {
  let first = 0;
  while (!(weights[first]! > 0)) first++;
  return first;
}
