import { exp } from "../../../kernel/math/deterministicMath.js";
import { type int, truncated } from "../../../kernel/portable.js";
import { KeyedRandomStreams } from "../../../kernel/random/indexedStreams.js";
import { ActivityTimer, ActivityTimerSet } from "../activityTimers.js";
import type { OutageTracker } from "../observers/outageTracker.js";
import { pickWeightedBranch } from "../pickWeightedBranch.js";
import { HandlerActionOpcode, INITIAL_STATE_ID, UNCACHED_STATE_ID } from "./handlerScriptOpcodes.js";
import { HandlerScriptRecorder } from "./handlerScriptRecorder.js";
import type { HistogramInsertBuffer } from "./histogramInsertBuffer.js";
import { MemoizedWorldState, type RecordedHandlerAction, type RecordedRandomChoice } from "./memoizedHandlerScripts.js";
import { RewardVectorCache, type SparseRewardVector } from "./rewardVector.js";

const { START_IMMEDIATE, START_EXPONENTIAL, START_DETERMINISTIC, START_UNIFORM, START_LOGNORMAL } = HandlerActionOpcode;
const { CANCEL, SCALE, MARK, MARK_RENUMBERED, EXCHANGE } = HandlerActionOpcode;

/** In the state `INITIAL_STATE_ID`, this timer stands for the start of the replication. */
const START_TIMER = new ActivityTimer(0);

/**
 * The callbacks into JavaScript, for everything that needs the model. The host assigns state ids, starting at
 * `INITIAL_STATE_ID`.
 */
export interface EngineHost {
  /**
   * Runs an activity's handler in a state, or on the cells as they are, and passes its declarations to the event loop.
   * @param events the number of events so far, over all replications.
   * @returns the resulting state, or `UNCACHED_STATE_ID` if it is not to be cached.
   */
  fire(activity: int, state: int, events: number): int;
  /**
   * Writes the reward buffer of `RewardVectorCache`: the model's rewards and, while it is down, the causes of one
   * second of downtime.
   */
  measure(state: int): void;
  /** Samples a distribution, using and updating the stream state in the event loop's `streamState`. */
  sample(distribution: int): number;
  isClock(activity: int): boolean;
}

/**
 * Advances a replication from event to event, memoizing handlers. A handler's declarations are executed and may be
 * recorded as a script. A handler depends only on the world's cells and the branches drawn, so when a state recurs its
 * script is replayed instead. Delays and branches are always drawn afresh, so no result depends on what is cached.
 */
export class SimulationEventLoop extends ActivityTimerSet {
  readonly streams: KeyedRandomStreams;
  readonly rewards: RewardVectorCache;
  readonly recorder: HandlerScriptRecorder = new HandlerScriptRecorder();
  readonly streamState: Int32Array = new Int32Array(4);

  private tracker: OutageTracker<HistogramInsertBuffer> | null = null;
  /** Whether failure clocks that start now get a random age. */
  private randomAges: boolean = false;
  /** Number of events in earlier replications. */
  private earlierEvents: number = 0;
  /** The original index of each renumbered member. */
  private readonly originalIds: Int32Array;
  /** Cached states, by id. */
  private readonly states: MemoizedWorldState[] = [];
  /** The current state; null while it is `UNCACHED_STATE_ID`. */
  private state: MemoizedWorldState | null = null;

  /**
   * The branches drawn for the current activity, and how many of them its handler has yet to reach. Up to that point
   * its script has already been replayed.
   */
  private readonly drawn: int[] = [];
  private branchesToReplay: int = 0;

  /** All parameters but `host` are counts from the model; `members` is the number of renumbered members. */
  constructor(
    private readonly host: EngineHost,
    private readonly activities: int,
    streams: int,
    rewards: int,
    causes: int,
    members: int,
  ) {
    super(activities);
    this.streams = new KeyedRandomStreams(new Int32Array(4), new Int32Array(2 * streams));
    this.rewards = new RewardVectorCache(rewards, causes);
    this.originalIds = new Int32Array(members);
    this.states.push(new MemoizedWorldState(INITIAL_STATE_ID, 1));
  }

  /**
   * Makes the next step start a replication, with everything new or with failure clocks of random ages. That step is
   * not counted as an event.
   */
  reset(replication: number, randomAges: boolean, tracker: OutageTracker<HistogramInsertBuffer>): void {
    this.earlierEvents += this.events;
    this.clear();
    this.streams.startReplication(replication);
    for (let member = 0; member < this.originalIds.length; member++) this.originalIds[member] = member;
    this.tracker = tracker;
    this.state = this.states[INITIAL_STATE_ID];
    this.randomAges = randomAges;
    this.next = START_TIMER;
    this.due = 0;
    this.events = -1;
  }

  /** Fires the activity that is due, and then all resulting immediate activities. */
  step(): void {
    this.tracker!.now = this.due;
    for (let activity = this.endDue(), before = 0; ; activity = this.endImmediate(before++)) {
      this.execute(activity);
      if (this.immediates.length === 0) break;
    }
    this.randomAges = false;
    this.findNext();
  }

  /** Returns the world's rewards, which hold until the next step. */
  currentRewards(): SparseRewardVector {
    const { state } = this;
    if (state) if (state.rewards) return state.rewards!;
    return this.measureRewards();
  }

  /** Called by the host when a handler declares an action. */
  declareAction(verb: int, target: int, subject: int, speed: number, first: number, second: number): void {
    if (this.branchesToReplay > 0) return;
    const action = this.recorder.nextAction();
    action.opcode = verb;
    action.target = target;
    action.subject = subject;
    if (verb < MARK) action.timer = this.getTimer(target);
    action.speed = speed;
    action.first = first;
    action.second = second;
    this.perform(action);
  }

  /** Called by the host with the weight of the next branch of a choice. */
  addWeight(weight: number): void {
    if (this.branchesToReplay === 0) this.recorder.choice.weights.push(weight);
  }

  /** Called by the host when a handler chooses among the branches just added. */
  choose(stream: int, subject: int, isRenumbered: boolean): int {
    const { drawn, recorder } = this;
    const { choice } = recorder;
    if (this.branchesToReplay > 0) return drawn[drawn.length - this.branchesToReplay--];
    choice.stream = stream;
    choice.subject = subject;
    choice.isRenumbered = isRenumbered;
    const branch = this.drawBranch(choice);
    recorder.onBranch(branch);
    return branch;
  }

  /** Replays an activity's script, choice by choice, as far as it is recorded. */
  private execute(activity: int): void {
    const { state, drawn } = this;
    let choice: RecordedRandomChoice | null = null;
    let script = state ? state.getScript(activity) : null;
    while (script) {
      let action = script.actions;
      while (action) {
        this.perform(action);
        action = action.next;
      }
      if (script.state) {
        this.state = script.state;
        return;
      }
      if (choice === null) drawn.length = 0;
      choice = script.choice!;
      drawn.push(this.drawBranch(choice));
      script = choice.scripts[drawn[drawn.length - 1]];
    }
    this.runHandler(activity, choice);
  }

  /** Runs the handler for the unrecorded part: all of it, or what follows the last branch drawn. */
  private runHandler(activity: int, choice: RecordedRandomChoice | null): void {
    const { state, states, drawn } = this;
    this.recorder.begin(state, choice, choice ? drawn[drawn.length - 1] : activity);
    this.branchesToReplay = choice ? drawn.length : 0;
    const reached = this.host.fire(activity, state ? state.id : UNCACHED_STATE_ID, this.earlierEvents + this.events);
    this.state = null;
    if (reached === UNCACHED_STATE_ID) return;
    while (states.length <= reached) states.push(new MemoizedWorldState(states.length, this.activities));
    this.state = states[reached];
    this.recorder.end(states[reached]);
  }

  private measureRewards(): SparseRewardVector {
    const { state } = this;
    this.host.measure(state ? state.id : UNCACHED_STATE_ID);
    if (!state) return this.rewards.readTemporary();
    state.rewards = this.rewards.readPermanent();
    return state.rewards!;
  }

  private perform(action: RecordedHandlerAction): void {
    const { opcode } = action;
    if (opcode >= MARK) {
      if (opcode === EXCHANGE) this.exchange(action.target, action.subject);
      else
        this.tracker!.onMark(
          action.target,
          opcode === MARK_RENUMBERED ? this.originalIds[action.subject] : action.subject,
        );
    } else if (opcode >= CANCEL) {
      if (opcode === SCALE) this.scaleTimer(action.timer, action.speed);
      else this.cancelTimer(action.timer);
    } else if (opcode === START_IMMEDIATE) this.startImmediate(action.timer, action.speed);
    else this.startTimed(action.timer, this.drawDelay(action), action.speed);
  }

  /** Draws a delay exactly as the distribution's own `sample` would. */
  private drawDelay(action: RecordedHandlerAction): number {
    const { opcode } = action;
    if (opcode === START_EXPONENTIAL) return this.streams.stream(action.target).exponential() * action.first;
    let life = action.first;
    if (opcode === START_UNIFORM) life += (action.second - life) * this.streams.stream(action.target).uniform();
    else if (opcode === START_LOGNORMAL) life *= exp(this.streams.stream(action.target).normal() * action.second);
    else if (opcode !== START_DETERMINISTIC) life = this.drawByHost(action);
    return this.randomAges ? this.applyRandomAge(action.target, life) : life;
  }

  private drawByHost(action: RecordedHandlerAction): number {
    const stream = this.streams.stream(action.target);
    stream.save(this.streamState, 0);
    const life = this.host.sample(truncated(action.first));
    stream.load(this.streamState, 0);
    return life;
  }

  private applyRandomAge(activity: int, life: number): number {
    return this.host.isClock(activity) ? life * this.streams.stream(activity).uniform() : life;
  }

  private drawBranch(choice: RecordedRandomChoice): int {
    const subject = choice.isRenumbered ? this.originalIds[choice.subject] : choice.subject;
    return pickWeightedBranch(this.streams.stream(choice.stream + subject).uniform(), choice.weights);
  }

  private exchange(member: int, other: int): void {
    const { originalIds } = this;
    const name = originalIds[member];
    originalIds[member] = originalIds[other];
    originalIds[other] = name;
  }
}
