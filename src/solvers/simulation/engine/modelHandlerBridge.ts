import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { LognormalDistribution } from "../../../kernel/distributions/lognormal.js";
import type { UniformDistribution } from "../../../kernel/distributions/uniform.js";
import { RandomStream } from "../../../kernel/random/randomStream.js";
import { type ActivityScheduler, type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import { reportStep } from "../../../kernel/tasks/workSteps.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import { type ActivityNumbering, getActivityNumbering } from "../activityNumbering.js";
import type { EngineHost, SimulationEventLoop } from "./eventLoop.js";
import { HandlerActionOpcode, INITIAL_STATE_ID, UNCACHED_STATE_ID } from "./handlerScriptOpcodes.js";
import type { EngineMemoryViewGetter, SimulationEngine } from "./selectWasmOrJsEngine.js";
import { WorldStateInterner } from "./worldStateInterner.js";

// Module constants rather than fields of an imported object, so that the JIT compiler can inline their values in hot
// paths.
const { START_IMMEDIATE, START_EXPONENTIAL, START_DETERMINISTIC, START_UNIFORM, START_LOGNORMAL, START_OTHER } =
  HandlerActionOpcode;
const { CANCEL, SCALE, MARK, MARK_RENUMBERED, EXCHANGE } = HandlerActionOpcode;

/** Approximate sizes in a script, in bytes. */
const ACTION_BYTES = 64;
const CHOICE_BYTES = 300;
const WEIGHT_BYTES = 16;

/** One replication of thousands of nodes can take many seconds, so it reports a step of work after this many events. */
const EVENTS_PER_STEP = 1024;

const scratchStream = new RandomStream();

/**
 * Connects the engine's event loop to a model and its world: runs handlers in JavaScript and forwards what they
 * declare.
 */
export class EngineToModelBridge implements EngineHost, ActivityScheduler {
  readonly loop: SimulationEventLoop;
  readonly rewards: EngineMemoryViewGetter<Float64Array>;

  private readonly calls: SimulationEngine["calls"];
  private readonly streamState: EngineMemoryViewGetter<Int32Array>;
  private readonly numbering: ActivityNumbering;
  private readonly world: WorldState;
  private readonly initialCells: Int32Array;
  private readonly cache: WorldStateInterner;
  /** The id of the state that the cells currently hold, if it has one. */
  private loaded = UNCACHED_STATE_ID;
  /** Whether the current handler's script is being recorded. */
  private isRecording = false;
  /**
   * Distributions that the engine cannot sample itself: those of recorded scripts, followed by the most recent other
   * one.
   */
  private readonly distributions: Distribution[] = [];
  private readonly distributionIds = new Map<Distribution, number>();
  /** The group whose members are renumbered, and a bit set of the marks whose subject is one of them. */
  private readonly group: number;
  private readonly marks: number;

  constructor(
    readonly model: Model,
    master: Int32Array,
    readonly engine: SimulationEngine,
  ) {
    const { calls } = engine;
    const { levels: rewards, causes, layout, renumbering } = model;
    this.calls = calls;
    this.numbering = getActivityNumbering(model);
    this.world = model.newWorld();
    this.initialCells = this.world.cells.slice();
    this.group = renumbering?.group ?? -1;
    this.marks = (renumbering?.marks ?? []).reduce((bits, mark) => bits | (1 << mark), 0);
    const { activities, streams } = this.numbering;
    const members = layout.groups[this.group]?.size ?? 0;
    this.cache = new WorldStateInterner(this.world.cells, activities);
    this.loop = calls.createSimulationEventLoop(
      engine.handle(this),
      activities,
      streams.hashes.length / 2,
      rewards.length,
      causes.length,
      members,
    );
    engine.ints(calls.getRngMasterKeyBuffer(this.loop))().set(master.subarray(0, 4));
    engine.ints(calls.getRngStreamHashBuffer(this.loop))().set(streams.hashes);
    this.rewards = engine.floats(calls.getRewardBuffer(this.loop));
    this.streamState = engine.ints(calls.getRngStreamStateBuffer(this.loop));
  }

  fire(activity: number, state: number, events: number): number {
    if (events % EVENTS_PER_STEP === 0) reportStep();
    const { model, world, cache, numbering } = this;
    const shouldLookUp = cache.shouldLookUp(events);
    this.isRecording = shouldLookUp && cache.shouldRecord(state, activity);
    if (this.isRecording) this.calls.startRecordingHandlerScript(this.loop);
    this.load(state);
    this.loaded = UNCACHED_STATE_ID;
    if (state === INITIAL_STATE_ID) model.begin(world, this);
    else model.fire(numbering.kindOf[activity]!, numbering.subjectOf[activity]!, world, this);
    model.renumbering?.tidy(world, this);
    if (shouldLookUp) this.loaded = cache.find(this.isRecording);
    return this.loaded;
  }

  measure(state: number): void {
    const { model, world } = this;
    const rewards = this.rewards();
    this.load(state);
    model.measure(world, rewards);
    if (!(rewards[SYSTEM_DOWN_REWARD_INDEX]! > 0)) return;
    const firstCause = model.levels.length;
    for (let i = firstCause; i < rewards.length; i++) rewards[i] = 0;
    model.attribute(world, 1, rewards, firstCause);
  }

  sample(distribution: number): number {
    const streamState = this.streamState();
    scratchStream.load(streamState, 0);
    const life = this.distributions[distribution]!.sample(scratchStream);
    scratchStream.save(streamState, 0);
    return life;
  }

  isClock(activity: number): boolean {
    return this.model.activities[this.numbering.kindOf[activity]!]!.clock === true;
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    const id = this.numbering.firstOf[activity]! + subject;
    switch (distribution.kind) {
      case "immediate":
        return this.declare(START_IMMEDIATE, id, 0, speed);
      case "exponential":
        return this.declare(START_EXPONENTIAL, id, 0, speed, distribution.mean);
      case "deterministic":
        return this.declare(START_DETERMINISTIC, id, 0, speed, distribution.mean);
      case "uniform":
        return this.declare(
          START_UNIFORM,
          id,
          0,
          speed,
          (distribution as UniformDistribution).from,
          (distribution as UniformDistribution).to,
        );
      case "lognormal":
        return this.declare(
          START_LOGNORMAL,
          id,
          0,
          speed,
          (distribution as LognormalDistribution).median,
          (distribution as LognormalDistribution).sigma,
        );
      default:
        return this.declare(START_OTHER, id, 0, speed, this.distributionId(distribution));
    }
  }

  cancel(activity: number, subject: number): void {
    this.declare(CANCEL, this.numbering.firstOf[activity]! + subject, 0);
  }

  scale(activity: number, subject: number, speed: number): void {
    this.declare(SCALE, this.numbering.firstOf[activity]! + subject, 0, speed);
  }

  choose(choice: number, subject: number, weights: readonly number[]): number {
    const { calls, loop } = this;
    if (weights[0]! >= 1) return 0;
    if (this.isRecording) this.cache.spend(CHOICE_BYTES + weights.length * WEIGHT_BYTES);
    for (let i = 0; i < weights.length; i++) calls.addRandomBranchWeight(loop, weights[i]!);
    const isRenumbered = this.model.choices[choice]!.group === this.group;
    return calls.drawRandomBranch(loop, this.numbering.firstChoice[choice]!, subject, isRenumbered);
  }

  mark(mark: number, subject: number): void {
    this.declare(mark < 32 && (this.marks >> mark) & 1 ? MARK_RENUMBERED : MARK, mark, subject);
  }

  exchanged(member: number, other: number): void {
    this.declare(EXCHANGE, member, other);
  }

  private declare(opcode: number, target: number, subject: number, speed = 0, first = 0, second = 0): void {
    if (this.isRecording) this.cache.spend(ACTION_BYTES);
    this.calls.declareHandlerAction(this.loop, opcode, target, subject, speed, first, second);
  }

  private load(state: number): void {
    if (state === this.loaded || state === UNCACHED_STATE_ID) return;
    if (state === INITIAL_STATE_ID) this.world.cells.set(this.initialCells);
    else this.cache.load(state);
    this.loaded = state;
  }

  private distributionId(distribution: Distribution): number {
    const existing = this.distributionIds.get(distribution);
    if (existing !== undefined) return existing;
    const { size } = this.distributionIds;
    if (this.isRecording) this.distributionIds.set(distribution, size);
    this.distributions[size] = distribution;
    return size;
  }
}
