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

/** In the state `NEW` it stands for the beginning. */
const BEGINNING = new Timer(0);

/** What only JavaScript can do: all that needs the model. States are numbered by it, from `NEW` on. */
export interface Host {
  /**
   * Runs the handler of an activity in a state, or on the cells as they are, and tells the runner what that declares.
   * @param events so far, in all replications. @returns the state that it leaves; `UNKNOWN` where that is not to be remembered.
   */
  fire(activity: int, state: int, events: number): int;
  /** Writes `levels` of `Worths`: those of the model, and while it is down the causes of a second. */
  measure(state: int): void;
  /** Draws from a law, with a stream that stands at `position` of the runner and leaves it there. */
  sample(law: int): number;
  isClock(activity: int): boolean;
}

/**
 * Takes a replication from activity to activity. What a handler declares is done, and may be written down as a script. A handler goes by
 * nothing but the cells of the world and the branches drawn, so where a state comes again its script is played without it. Delays and
 * branches are drawn anew: no result depends on what is remembered.
 */
export class Runner extends Timers {
  readonly streams: KeyedStreams;
  readonly worths: Worths;
  readonly draft: Draft = new Draft();
  readonly position: Int32Array = new Int32Array(4);

  private paths: Paths<Batch> | null = null;
  /** Are clocks that start now of any age? */
  private ofAllAges: boolean = false;
  /** Activities of the replications before this one. */
  private earlier: number = 0;
  /** Of each member that is renumbered the number that it began with. */
  private readonly names: Int32Array;
  /** By their numbers. */
  private readonly states: State[] = [];
  /** Null while it is `UNKNOWN`. */
  private state: State | null = null;

  /** The branches that the present activity has drawn, and how many of them its handler has not come to yet: so far its script is known. */
  private readonly drawn: int[] = [];
  private behind: int = 0;

  /** All are numbers of things of the model; `members` are those that are renumbered. */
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

  /** The next step begins a replication, with everything new or with clocks of all ages; it is not counted as an activity. */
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

  /** Lets the activity that is due happen, and every immediate one that follows from it. */
  step(): void {
    this.paths!.now = this.due;
    for (let activity = this.endDue(), before = 0; ; activity = this.endImmediate(before++)) {
      this.happen(activity);
      if (this.immediates.length === 0) break;
    }
    this.ofAllAges = false;
    this.lookAhead();
  }

  /** What the world is worth until the next step. */
  worth(): Worth {
    const { state } = this;
    if (state) if (state.worth) return state.worth!;
    return this.measured();
  }

  /** For the host: a handler declares something. */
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

  /** For the host: the next branch of a choice. */
  weigh(weight: number): void {
    if (this.behind === 0) this.draft.choice.weights.push(weight);
  }

  /** For the host: a handler chooses one of these branches. */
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

  /** Plays the script of an activity, choice by choice, as far as it is known. */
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

  /** Has the handler do the rest: all of it, or what follows the branch last drawn. */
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

  /** As `sample` of the law has it. */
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
