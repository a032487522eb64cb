import { exp } from "../../../kernel/math/maths.js";
import { type int, truncated } from "../../../kernel/portable.js";
import { KeyedStreams } from "../../../kernel/random/keyedStreams.js";
import { branchAt } from "../branchAt.js";
import type { Paths } from "../observers/paths.js";
import { Timer, Timers } from "../timers.js";
import type { Batch } from "./batch.js";
import { Draft } from "./draft.js";
import { type Choice, type Deed, State } from "./scripts.js";
import { NEW, UNKNOWN, Verb } from "./terms.js";
import { type Worth, Worths } from "./worth.js";

const { START_IMMEDIATE, START_EXPONENTIAL, START_DETERMINISTIC, START_UNIFORM, START_LOGNORMAL } = Verb;
const { CANCEL, SCALE, MARK, MARK_RENUMBERED, EXCHANGE } = Verb;

/** In the state `INITIAL_STATE_ID`, this timer stands for the start of the replication. */
const BEGINNING = new Timer(0);

/**
 * The callbacks into JavaScript, for everything that needs the model. The host assigns state ids, starting at
 * `INITIAL_STATE_ID`.
 */
export interface Host {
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
  sample(law: int): number;
  isClock(activity: int): boolean;
}

/**
 * Advances a replication from event to event, memoizing handlers. A handler's declarations are executed and may be
 * recorded as a script. A handler depends only on the world's cells and the branches drawn, so when a state recurs its
 * script is replayed instead. Delays and branches are always drawn afresh, so no result depends on what is cached.
 */
export class Runner extends Timers {
  readonly streams: KeyedStreams;
  readonly worths: Worths;
  readonly draft: Draft = new Draft();
  readonly position: Int32Array = new Int32Array(4);

  private paths: Paths<Batch> | null = null;
  /** Whether failure clocks that start now get a random age. */
  private ofAllAges: boolean = false;
  /** Number of events in earlier replications. */
  private earlier: number = 0;
  /** The original index of each renumbered member. */
  private readonly names: Int32Array;
  /** Cached states, by id. */
  private readonly states: State[] = [];
  /** The current state; null while it is `UNCACHED_STATE_ID`. */
  private state: State | null = null;

  /**
   * The branches drawn for the current activity, and how many of them its handler has yet to reach. Up to that point
   * its script has already been replayed.
   */
  private readonly drawn: int[] = [];
  private behind: int = 0;

  /** All parameters but `host` are counts from the model; `members` is the number of renumbered members. */
  constructor(
    private readonly host: Host,
    private readonly activities: int,
    streams: int,
    levels: int,
    causes: int,
    members: int,
  ) {
    super(activities);
    this.streams = new KeyedStreams(new Int32Array(4), new Int32Array(2 * streams));
    this.worths = new Worths(levels, causes);
    this.names = new Int32Array(members);
    this.states.push(new State(NEW, 1));
  }

  /**
   * Makes the next step start a replication, with everything new or with failure clocks of random ages. That step is
   * not counted as an event.
   */
  reset(replication: number, ofAllAges: boolean, paths: Paths<Batch>): void {
    this.earlier += this.events;
    this.clear();
    this.streams.replication(replication);
    for (let member = 0; member < this.names.length; member++) this.names[member] = member;
    this.paths = paths;
    this.state = this.states[NEW];
    this.ofAllAges = ofAllAges;
    this.next = BEGINNING;
    this.due = 0;
    this.events = -1;
  }

  /** Fires the activity that is due, and then all resulting immediate activities. */
  step(): void {
    this.paths!.now = this.due;
    for (let activity = this.endDue(), before = 0; ; activity = this.endImmediate(before++)) {
      this.happen(activity);
      if (this.immediates.length === 0) break;
    }
    this.ofAllAges = false;
    this.lookAhead();
  }

  /** Returns the world's rewards, which hold until the next step. */
  worth(): Worth {
    const { state } = this;
    if (state) if (state.worth) return state.worth!;
    return this.measured();
  }

  /** Called by the host when a handler declares an action. */
  declared(verb: int, what: int, subject: int, speed: number, first: number, second: number): void {
    if (this.behind > 0) return;
    const told = this.draft.deed();
    told.verb = verb;
    told.what = what;
    told.subject = subject;
    if (verb < MARK) told.timer = this.timerOf(what);
    told.speed = speed;
    told.first = first;
    told.second = second;
    this.perform(told);
  }

  /** Called by the host with the weight of the next branch of a choice. */
  weigh(weight: number): void {
    if (this.behind === 0) this.draft.choice.weights.push(weight);
  }

  /** Called by the host when a handler chooses among the branches just added. */
  choose(stream: int, subject: int, isRenumbered: boolean): int {
    const { drawn, draft } = this;
    const { choice } = draft;
    if (this.behind > 0) return drawn[drawn.length - this.behind--];
    choice.stream = stream;
    choice.subject = subject;
    choice.isRenumbered = isRenumbered;
    const branch = this.branchOf(choice);
    draft.chosen(branch);
    return branch;
  }

  /** Replays an activity's script, choice by choice, as far as it is recorded. */
  private happen(activity: int): void {
    const { state, drawn } = this;
    let choice: Choice | null = null;
    let script = state ? state.scriptOf(activity) : null;
    while (script) {
      let deed = script.deeds;
      while (deed) {
        this.perform(deed);
        deed = deed.next;
      }
      if (script.state) {
        this.state = script.state;
        return;
      }
      if (choice === null) drawn.length = 0;
      choice = script.choice!;
      drawn.push(this.branchOf(choice));
      script = choice.scripts[drawn[drawn.length - 1]];
    }
    this.learn(activity, choice);
  }

  /** Runs the handler for the unrecorded part: all of it, or what follows the last branch drawn. */
  private learn(activity: int, choice: Choice | null): void {
    const { state, states, drawn } = this;
    this.draft.begin(state, choice, choice ? drawn[drawn.length - 1] : activity);
    this.behind = choice ? drawn.length : 0;
    const reached = this.host.fire(activity, state ? state.number : UNKNOWN, this.earlier + this.events);
    this.state = null;
    if (reached === UNKNOWN) return;
    while (states.length <= reached) states.push(new State(states.length, this.activities));
    this.state = states[reached];
    this.draft.end(states[reached]);
  }

  private measured(): Worth {
    const { state } = this;
    this.host.measure(state ? state.number : UNKNOWN);
    if (!state) return this.worths.measured();
    state.worth = this.worths.kept();
    return state.worth!;
  }

  private perform(deed: Deed): void {
    const { verb } = deed;
    if (verb >= MARK) {
      if (verb === EXCHANGE) this.exchange(deed.what, deed.subject);
      else this.paths!.heard(deed.what, verb === MARK_RENUMBERED ? this.names[deed.subject] : deed.subject);
    } else if (verb >= CANCEL) {
      if (verb === SCALE) this.scaleTimer(deed.timer, deed.speed);
      else this.cancelTimer(deed.timer);
    } else if (verb === START_IMMEDIATE) this.startImmediate(deed.timer, deed.speed);
    else this.startTimed(deed.timer, this.life(deed), deed.speed);
  }

  /** Draws a delay exactly as the distribution's own `sample` would. */
  private life(deed: Deed): number {
    const { verb } = deed;
    if (verb === START_EXPONENTIAL) return this.streams.of(deed.what).exponential() * deed.first;
    let life = deed.first;
    if (verb === START_UNIFORM) life += (deed.second - life) * this.streams.of(deed.what).uniform();
    else if (verb === START_LOGNORMAL) life *= exp(this.streams.of(deed.what).normal() * deed.second);
    else if (verb !== START_DETERMINISTIC) life = this.sampled(deed);
    return this.ofAllAges ? this.aged(deed.what, life) : life;
  }

  private sampled(deed: Deed): number {
    const stream = this.streams.of(deed.what);
    stream.save(this.position, 0);
    const life = this.host.sample(truncated(deed.first));
    stream.load(this.position, 0);
    return life;
  }

  private aged(activity: int, life: number): number {
    return this.host.isClock(activity) ? life * this.streams.of(activity).uniform() : life;
  }

  private branchOf(choice: Choice): int {
    const subject = choice.isRenumbered ? this.names[choice.subject] : choice.subject;
    return branchAt(this.streams.of(choice.stream + subject).uniform(), choice.weights);
  }

  private exchange(one: int, other: int): void {
    const { names } = this;
    const name = names[one];
    names[one] = names[other];
    names[other] = name;
  }
}
