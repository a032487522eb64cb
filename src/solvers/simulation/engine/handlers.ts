import type { Law } from "../../../kernel/distributions/law.js";
import type { Lognormal } from "../../../kernel/distributions/lognormal.js";
import type { Uniform } from "../../../kernel/distributions/uniform.js";
import { type Declare, DOWN, type Model } from "../../../kernel/model.js";
import { Stream } from "../../../kernel/random/stream.js";
import type { World } from "../../../kernel/world.js";
import { type Numbering, numberingOf } from "../numbering.js";
import type { Engine, Shared } from "./engine.js";
import { Memo } from "./memo.js";
import type { Host, Runner } from "./runner.js";
import { NEW, UNKNOWN, Verb } from "./terms.js";

// Module constants rather than fields of an imported object, so that the JIT compiler can inline their values in hot
// paths.
const { START_IMMEDIATE, START_EXPONENTIAL, START_DETERMINISTIC, START_UNIFORM, START_LOGNORMAL, START_OTHER } = Verb;
const { CANCEL, SCALE, MARK, MARK_RENUMBERED, EXCHANGE } = Verb;

/** Approximate sizes in a script, in bytes. */
const [DEED, CHOICE, WEIGHT] = [64, 300, 16];

const stream = new Stream();

/**
 * Connects the engine's event loop to a model and its world: runs handlers in JavaScript and forwards what they
 * declare.
 */
export class Handlers implements Host, Declare {
  readonly runner: Runner;
  readonly levels: Shared<Float64Array>;

  private readonly calls: Engine["calls"];
  private readonly position: Shared<Int32Array>;
  private readonly numbering: Numbering;
  private readonly world: World;
  private readonly newCells: Int32Array;
  private readonly memo: Memo;
  /** The id of the state that the cells currently hold, if it has one. */
  private loaded = UNKNOWN;
  /** Whether the current handler's script is being recorded. */
  private isKept = false;
  /**
   * Distributions that the engine cannot sample itself: those of recorded scripts, followed by the most recent other
   * one.
   */
  private readonly laws: Law[] = [];
  private readonly numbers = new Map<Law, number>();
  /** The group whose members are renumbered, and the marks whose subject is one of them. */
  private readonly group: number;
  private readonly marks: readonly number[];

  constructor(
    readonly model: Model,
    master: Int32Array,
    readonly engine: Engine,
  ) {
    const { calls } = engine;
    const { levels, causes, layout, renumbering } = model;
    this.calls = calls;
    this.numbering = numberingOf(model);
    this.world = model.newWorld();
    this.newCells = this.world.cells.slice();
    this.group = renumbering?.group ?? -1;
    this.marks = renumbering?.marks ?? [];
    const { activities, streams } = this.numbering;
    const members = layout.groups[this.group]?.size ?? 0;
    this.memo = new Memo(this.world.cells, activities);
    this.runner = calls.newRunner(
      engine.handle(this),
      activities,
      streams.hashes.length / 2,
      levels.length,
      causes.length,
      members,
    );
    engine.ints(calls.master(this.runner))().set(master.subarray(0, 4));
    engine.ints(calls.hashes(this.runner))().set(streams.hashes);
    this.levels = engine.floats(calls.levels(this.runner));
    this.position = engine.ints(calls.position(this.runner));
  }

  fire(activity: number, state: number, events: number): number {
    const { model, world, memo, numbering } = this;
    const pays = memo.pays(events);
    this.isKept = pays && memo.keeps(state, activity);
    if (this.isKept) this.calls.keep(this.runner);
    this.load(state);
    this.loaded = UNKNOWN;
    if (state === NEW) model.begin(world, this);
    else model.fire(numbering.kindOf[activity]!, numbering.subjectOf[activity]!, world, this);
    model.renumbering?.tidy(world, this);
    if (pays) this.loaded = memo.find(this.isKept);
    return this.loaded;
  }

  measure(state: number): void {
    const { model, world } = this;
    const levels = this.levels();
    this.load(state);
    model.measure(world, levels);
    if (!(levels[DOWN]! > 0)) return;
    const firstCause = model.levels.length;
    for (let i = firstCause; i < levels.length; i++) levels[i] = 0;
    model.attribute(world, 1, levels, firstCause);
  }

  sample(law: number): number {
    const position = this.position();
    stream.load(position, 0);
    const life = this.laws[law]!.sample(stream);
    stream.save(position, 0);
    return life;
  }

  isClock(activity: number): boolean {
    return this.model.activities[this.numbering.kindOf[activity]!]!.clock === true;
  }

  start(activity: number, subject: number, law: Law, speed = 1): void {
    const id = this.numbering.firstOf[activity]! + subject;
    switch (law.kind) {
      case "immediate":
        return this.tell(START_IMMEDIATE, id, 0, speed);
      case "exponential":
        return this.tell(START_EXPONENTIAL, id, 0, speed, law.mean);
      case "deterministic":
        return this.tell(START_DETERMINISTIC, id, 0, speed, law.mean);
      case "uniform":
        return this.tell(START_UNIFORM, id, 0, speed, (law as Uniform).from, (law as Uniform).to);
      case "lognormal":
        return this.tell(START_LOGNORMAL, id, 0, speed, (law as Lognormal).median, (law as Lognormal).sigma);
      default:
        return this.tell(START_OTHER, id, 0, speed, this.numberOf(law));
    }
  }

  cancel(activity: number, subject: number): void {
    this.tell(CANCEL, this.numbering.firstOf[activity]! + subject, 0);
  }

  scale(activity: number, subject: number, speed: number): void {
    this.tell(SCALE, this.numbering.firstOf[activity]! + subject, 0, speed);
  }

  choose(choice: number, subject: number, weights: readonly number[]): number {
    const { calls, runner } = this;
    if (weights[0]! >= 1) return 0;
    if (this.isKept) this.memo.take(CHOICE + weights.length * WEIGHT);
    for (let i = 0; i < weights.length; i++) calls.weigh(runner, weights[i]!);
    const isRenumbered = this.model.choices[choice]!.group === this.group;
    return calls.choose(runner, this.numbering.firstChoice[choice]!, subject, isRenumbered);
  }

  mark(mark: number, subject: number): void {
    this.tell(this.marks.includes(mark) ? MARK_RENUMBERED : MARK, mark, subject);
  }

  exchanged(one: number, other: number): void {
    this.tell(EXCHANGE, one, other);
  }

  private tell(verb: number, what: number, subject: number, speed = 0, first = 0, second = 0): void {
    if (this.isKept) this.memo.take(DEED);
    this.calls.declared(this.runner, verb, what, subject, speed, first, second);
  }

  private load(state: number): void {
    if (state === this.loaded || state === UNKNOWN) return;
    if (state === NEW) this.world.cells.set(this.newCells);
    else this.memo.load(state);
    this.loaded = state;
  }

  private numberOf(law: Law): number {
    const known = this.numbers.get(law);
    if (known !== undefined) return known;
    const { size } = this.numbers;
    if (this.isKept) this.numbers.set(law, size);
    this.laws[size] = law;
    return size;
  }
}
