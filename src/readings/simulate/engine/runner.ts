import type { Bins } from "../../../kernel/estimators/durations/bins.js";
import { KeyedStreams } from "../../../kernel/keyedStreams.js";
import { exp } from "../../../kernel/maths.js";
import { type int, truncated } from "../../../kernel/portable.js";
import type { Paths } from "../observers/paths.js";
import { Timer, Timers } from "../timers.js";
import { Draft, type Line, State } from "./scripts.js";
import { NEW, UNKNOWN, Verb } from "./terms.js";
import { Worth } from "./worth.js";

const { START_IMMEDIATE, START_EXPONENTIAL, START_DETERMINISTIC, START_UNIFORM, START_LOGNORMAL } = Verb;
const { CANCEL, SCALE, MARK, MARK_RENUMBERED, EXCHANGE, CHOOSE, CHOOSE_RENUMBERED, BRANCH, END } = Verb;

const MOST_SHARED = 64;
const BEGINNING = new Timer(0);

/** What only JavaScript can do: all that needs the model. States are numbered by it, from `NEW` on. */
export interface Host {
  /**
   * Runs the handler of an activity in a state, or on the cells as they are, and tells the runner what that declares.
   * @param events so far, in all replications. @returns the state that it leaves; `UNKNOWN` where that is not to be remembered.
   */
  fire(activity: int, state: int, events: number): int;
  /** Writes `levels` of the runner: those of the model, and while it is down the causes of a second. */
  measure(state: int): void;
  /** Draws from a law, with a stream that stands at `position` of the runner and leaves it there. */
  sample(law: int): number;
  isClock(activity: int): boolean;
}

/**
 * Takes a replication from activity to activity. What a handler declares is written down as a script, and then played. A handler goes by
 * nothing but the cells of the world and the branches drawn, so where a state comes again its script is played without it. Delays and
 * branches are drawn anew: no result depends on what is remembered.
 */
export class Runner extends Timers {
  readonly streams: KeyedStreams;
  readonly levels: Float64Array;
  readonly position: Int32Array = new Int32Array(4);

  private paths: Paths<Bins> | null = null;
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
  private readonly measuring: Worth;
  private readonly shared: Worth[] = [];

  private readonly draft: Draft = new Draft();
  /** The last line of the draft that has been played. */
  private played: Line = this.draft.head;
  /** The branch that was told last. */
  private branch: Line = this.draft.head;
  /** The branches that the present activity has drawn, and how many of them its handler has not come to yet: so far its script is known. */
  private readonly drawn: int[] = [];
  private behind: int = 0;

  /** @param firstCause the levels before the causes; `worths` is of both. @param members that are renumbered. */
  constructor(
    private readonly host: Host,
    private readonly activities: int,
    streams: int,
    private readonly firstCause: int,
    worths: int,
    members: int,
  ) {
    super(activities);
    this.streams = new KeyedStreams(new Int32Array(4), new Int32Array(2 * streams));
    this.levels = new Float64Array(worths);
    this.names = new Int32Array(members);
    this.measuring = new Worth(worths);
    this.states.push(new State(NEW, 1));
  }

  /** The next step begins a replication, with everything new or with clocks of all ages; it is not counted as an activity. */
  reset(replication: number, ofAllAges: boolean, paths: Paths<Bins>): void {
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

  /** For the host: a handler marks something, or members have changed numbers. */
  line(verb: int, what: int, subject: int): void {
    if (this.behind > 0) return;
    const line = this.draft.append(verb);
    line.what = what;
    line.subject = subject;
  }

  /** For the host: a handler declares something of an activity. */
  lineOf(verb: int, activity: int, speed: number, first: number, second: number): void {
    if (this.behind > 0) return;
    const line = this.draft.append(verb);
    line.timer = this.timerOf(activity);
    line.speed = speed;
    line.first = first;
    line.second = second;
  }

  /** For the host: a branch of the choice that was told last. */
  weigh(branch: int, weight: number): void {
    if (this.behind > 0) return;
    const line = this.draft.line(BRANCH);
    line.what = branch;
    line.first = weight;
    if (branch === 0) this.draft.last.next = line;
    else this.branch.other = line;
    this.branch = line;
  }

  /** For the host: which of these branches is it? */
  choose(): int {
    const { drawn } = this;
    if (this.behind > 0) return drawn[drawn.length - this.behind--];
    const branch = this.branchOf(this.playDraft());
    this.draft.last = branch;
    this.played = branch;
    return branch.what;
  }

  /** Plays the script of an activity, choice by choice, as far as it is known. */
  private happen(activity: int): void {
    const { state } = this;
    let branch: Line | null = null;
    let line = state ? state.scriptOf(activity) : null;
    while (line) {
      const last = this.play(line);
      if (last.verb === END) {
        this.state = last.state;
        return;
      }
      if (branch === null) this.drawn.length = 0;
      branch = this.branchOf(last);
      this.drawn.push(branch.what);
      line = branch.next;
    }
    this.learn(activity, branch);
  }

  /** Has the handler tell its script, or the rest of it behind a branch, and keeps that if it leads from state to state. */
  private learn(activity: int, branch: Line | null): void {
    const { draft, state, states } = this;
    draft.begin();
    this.played = draft.head;
    this.behind = branch ? this.drawn.length : 0;
    const reached = this.host.fire(activity, state ? state.number : UNKNOWN, this.earlier + this.events);
    const end = draft.append(END);
    this.playDraft();
    this.state = null;
    if (reached === UNKNOWN) return;
    while (states.length <= reached) states.push(new State(states.length, this.activities));
    end.state = states[reached];
    this.state = end.state;
    if (branch) branch.next = draft.kept();
    else if (state) state.keep(activity, draft.kept());
  }

  private playDraft(): Line {
    return this.play(this.played.next!);
  }

  private measured(): Worth {
    const { state, levels, measuring } = this;
    this.host.measure(state ? state.number : UNKNOWN);
    measuring.read(levels, this.firstCause);
    if (!state) return measuring;
    state.worth = this.keptWorth();
    return measuring;
  }

  /** One like that just measured. Many states share a few, which then stay in the cache of the processor. */
  private keptWorth(): Worth {
    const { measuring, shared } = this;
    for (let i = 0; i < shared.length; i++) if (shared[i].isSameAs(measuring)) return shared[i];
    const worth = new Worth(measuring.count);
    worth.read(this.levels, this.firstCause);
    if (shared.length < MOST_SHARED) shared.push(worth);
    return worth;
  }

  /** Does what lines say, up to a choice or the end, and gives that line. */
  private play(first: Line): Line {
    let line = first;
    for (; line.verb < CHOOSE; line = line.next!) {
      const { verb } = line;
      if (verb >= MARK) {
        if (verb === EXCHANGE) this.exchange(line.what, line.subject);
        else this.paths!.heard(line.what, verb === MARK_RENUMBERED ? this.names[line.subject] : line.subject);
      } else if (verb === SCALE) this.scaleTimer(line.timer, line.speed);
      else if (verb === CANCEL) this.cancelTimer(line.timer);
      else if (verb === START_IMMEDIATE) this.startImmediate(line.timer, line.speed);
      else this.startTimed(line.timer, this.life(line), line.speed);
    }
    return line;
  }

  /** As `sample` of the law has it. */
  private life(line: Line): number {
    const { verb } = line;
    if (verb === START_EXPONENTIAL) return this.streams.of(line.timer.id).exponential() * line.first;
    let life = line.first;
    if (verb === START_UNIFORM) life += line.second * this.streams.of(line.timer.id).uniform();
    else if (verb === START_LOGNORMAL) life *= exp(this.streams.of(line.timer.id).normal() * line.second);
    else if (verb !== START_DETERMINISTIC) life = this.sampled(line);
    return this.ofAllAges ? this.aged(line.timer.id, life) : life;
  }

  private sampled(line: Line): number {
    const stream = this.streams.of(line.timer.id);
    stream.save(this.position, 0);
    const life = this.host.sample(truncated(line.first));
    stream.load(this.position, 0);
    return life;
  }

  private aged(activity: int, life: number): number {
    return this.host.isClock(activity) ? life * this.streams.of(activity).uniform() : life;
  }

  /** As `branchAt` has it. */
  private branchOf(choice: Line): Line {
    const subject = choice.verb === CHOOSE_RENUMBERED ? this.names[choice.subject] : choice.subject;
    let branch = choice.next!;
    for (let rest = this.streams.of(choice.what + subject).uniform(); branch.other; branch = branch.other!) {
      rest -= branch.first;
      if (rest < 0) break;
    }
    return branch;
  }

  private exchange(one: int, other: int): void {
    const { names } = this;
    const name = names[one];
    names[one] = names[other];
    names[other] = name;
  }
}
