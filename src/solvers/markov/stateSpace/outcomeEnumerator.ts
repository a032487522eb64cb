import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING } from "./activityPhaseInterner.js";
import type { StateCanonicalizer } from "./symmetryReduction.js";

const IMMEDIATE_LIMIT = 100_000;

/** States stored consecutively, each as its cells followed by its clocks. */
export type PackedMarkovStates = Int16Array | Int32Array;

/**
 * Assigns an id to every activity instance of a model. Those of one kind are consecutive, one per member of its group.
 */
export interface ActivityIdTable {
  readonly firstOf: Int32Array;
  readonly kindOf: Int32Array;
  readonly subjectOf: Int32Array;
}

export function buildActivityIdTable({ activities, layout }: Model): ActivityIdTable {
  const sizes = activities.map((kind) => layout.groups[kind.group]!.size);
  return {
    firstOf: Int32Array.from(sizes, (_, k) => sizes.slice(0, k).reduce((a, b) => a + b, 0)),
    kindOf: Int32Array.from(sizes.flatMap((size, k) => new Array<number>(size).fill(k))),
    subjectOf: Int32Array.from(sizes.flatMap((size) => Array.from({ length: size }, (_, i) => i))),
  };
}

/**
 * Executes one activity once for every combination of branches, and reports each outcome with its probability. The
 * resulting state is in `world` and `clocks`. A script lists the branches to take in one execution. Each solver
 * decides what the integer in a clock stands for.
 */
export abstract class OutcomeEnumerator<W extends WorldState> implements ActivityScheduler {
  readonly world: W;
  /** The pending clock of each activity, or `ACTIVITY_NOT_PENDING`. */
  readonly clocks: Int32Array;

  private readonly immediates: number[] = [];
  private script: readonly number[] = [];
  private step = 0;
  private probability = 1;
  private readonly pendingScripts: (readonly number[])[] = [];

  constructor(
    private readonly model: Model<W>,
    private readonly ids: ActivityIdTable,

    private readonly canonicalizer: StateCanonicalizer,
  ) {
    this.world = model.newWorld();
    this.clocks = new Int32Array(ids.kindOf.length).fill(ACTIVITY_NOT_PENDING);
  }

  /** Enumerates the possible initial states of a new world. */
  begin(): void {
    const { cells } = this.world;
    const initial = new Int16Array(cells.length + this.clocks.length);
    initial.set(cells);
    initial.set(this.clocks, cells.length);
    this.enumerateOutcomes(initial, 0, () => this.model.begin(this.world, this));
  }

  /**
   * Enumerates the outcomes when activity `id` of the state at `states[at]` advances to clock `next`, or completes if
   * that is `ACTIVITY_NOT_PENDING`.
   */
  expand(states: PackedMarkovStates, at: number, id: number, next: number): void {
    this.enumerateOutcomes(states, at, () => {
      if (next === ACTIVITY_NOT_PENDING) this.fire(id);
      else this.clocks[id] = next;
    });
  }

  /** Loads a stored state: its cells, then its clocks. */
  load(states: PackedMarkovStates, at: number): void {
    const { cells } = this.world;
    const { clocks } = this;
    for (let i = 0; i < cells.length; i++) cells[i] = states[at + i]!;
    const from = at + cells.length;
    for (let i = 0; i < clocks.length; i++) clocks[i] = states[from + i]!;
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    const id = this.ids.firstOf[activity]! + subject;
    if (distribution.kind === "immediate") this.immediates.push(id);
    else this.clocks[id] = this.startClock(activity, distribution, speed);
  }

  cancel(activity: number, subject: number): void {
    const id = this.ids.firstOf[activity]! + subject;
    this.clocks[id] = ACTIVITY_NOT_PENDING;
    for (let i = this.immediates.length - 1; i >= 0; i--) if (this.immediates[i] === id) this.immediates.splice(i, 1);
  }

  scale(activity: number, subject: number, speed: number): void {
    const id = this.ids.firstOf[activity]! + subject;
    if (this.clocks[id] !== ACTIVITY_NOT_PENDING) this.clocks[id] = this.scaleClock(this.clocks[id]!, speed);
  }

  choose(_choice: number, _subject: number, weights: readonly number[]): number {
    return this.branch(weights);
  }

  /** Among equivalent members only the number selected matters, so n members give n + 1 outcomes instead of 2ⁿ. */
  draw(choice: number, subjects: readonly number[], probability: number): readonly number[] {
    const { group } = this.model.choices[choice]!;
    this.canonicalizer.updateRecords(this.world.cells, this.clocks);
    const classes: number[][] = [];
    for (const subject of subjects) {
      const peers = classes.find(([first]) => this.canonicalizer.areEquivalent(group, first!, subject));
      if (peers) peers.push(subject);
      else classes.push([subject]);
    }
    const drawn = new Set(
      classes.flatMap((members) => members.slice(0, this.branch(binomialWeights(members.length, probability)))),
    );
    return subjects.filter((subject) => drawn.has(subject));
  }

  abstract mark(mark: number, subject: number): void;

  /** Returns the clock of an activity that starts, or `ACTIVITY_NOT_PENDING` if it never fires. */
  protected abstract startClock(activity: number, distribution: Distribution, speed: number): number;

  /** Returns a pending clock at another speed. */
  protected abstract scaleClock(clock: number, speed: number): number;

  /** Called before each execution. */
  protected abstract onExecution(): void;

  /** Called after each execution. */
  protected abstract onOutcome(probability: number): void;

  private enumerateOutcomes(states: PackedMarkovStates, at: number, move: () => void): void {
    this.script = [];
    for (let more = true; more; more = this.nextScript()) {
      this.load(states, at);
      this.onExecution();
      this.step = 0;
      this.probability = 1;
      move();
      this.fireImmediates();
      this.onOutcome(this.probability);
    }
  }

  private nextScript(): boolean {
    const next = this.pendingScripts.pop();
    if (next) this.script = next;
    return next !== undefined;
  }

  private fireImmediates(): void {
    for (let fired = 0; this.immediates.length > 0; fired++) {
      if (fired > IMMEDIATE_LIMIT) throw new Error("a loop of immediate activities: time cannot move on");
      this.fire(this.immediates.shift()!);
    }
  }

  private fire(id: number): void {
    this.clocks[id] = ACTIVITY_NOT_PENDING;
    this.model.fire(this.ids.kindOf[id]!, this.ids.subjectOf[id]!, this.world, this);
  }

  /**
   * Takes the branch given by the script, or else the first possible one, and queues the others for later executions.
   */
  protected branch(weights: readonly number[]): number {
    const first = firstPossible(weights);
    if (weights[first] === 1) return first;
    if (this.step === this.script.length) {
      for (let other = first + 1; other < weights.length; other++)
        if (weights[other]! > 0) this.pendingScripts.push([...this.script, other]);
      this.script = [...this.script, first];
    }
    const taken = this.script[this.step++]!;
    this.probability *= weights[taken]!;
    return taken;
  }
}

/** Returns the binomial probabilities of 0, 1 … `count` successes. */
function binomialWeights(count: number, probability: number): number[] {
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
