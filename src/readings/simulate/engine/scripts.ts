import type { int } from "../../../kernel/portable.js";
import { Timer } from "../timers.js";
import { UNKNOWN } from "./terms.js";
import type { Worth } from "./worth.js";

/** A world that has been met, by the number that the host gave it. */
export class State {
  /** Null until it is measured. */
  worth: Worth | null = null;
  /** Most states are left by one activity nearly always: the first that was met stands here, close at hand. */
  private usual: int = -1;
  private usualScript: Line | null = null;
  /** Those of the others, by activity; empty while there are none. */
  private readonly scripts: (Line | null)[] = [];

  constructor(
    readonly number: int,
    private readonly activities: int,
  ) {}

  /** The first line of what the handler of an activity does here; null until that is met. */
  scriptOf(activity: int): Line | null {
    if (activity === this.usual) return this.usualScript;
    return this.scripts.length === 0 ? null : this.scripts[activity];
  }

  keep(activity: int, script: Line): void {
    if (this.usual < 0) {
      this.usual = activity;
      this.usualScript = script;
    } else {
      this.scripts.length = this.activities;
      this.scripts[activity] = script;
    }
  }
}

const NO_TIMER = new Timer(-1);
const NO_STATE = new State(UNKNOWN, 0);

/** One thing that a handler declares: `Verb` says what. */
export class Line {
  verb: int = 0;
  next: Line | null = null;
  what: int = 0;
  subject: int = 0;
  timer: Timer = NO_TIMER;
  state: State = NO_STATE;
  other: Line | null = null;
  speed: number = 0;
  first: number = 0;
  second: number = 0;
}

/** A script that is being written. The lines of one that is not kept serve the next. */
export class Draft {
  /** Stands before the first line. */
  readonly head: Line = new Line();
  /** What the next line follows. */
  last: Line = this.head;
  private readonly lines: Line[] = [];
  private count: int = 0;

  begin(): void {
    this.last = this.head;
    this.count = 0;
  }

  /** One that follows nothing yet. */
  line(verb: int): Line {
    if (this.count === this.lines.length) this.lines.push(new Line());
    const line = this.lines[this.count++];
    line.verb = verb;
    line.next = null;
    line.other = null;
    return line;
  }

  append(verb: int): Line {
    const line = this.line(verb);
    this.last.next = line;
    this.last = line;
    return line;
  }

  /** Gives its lines away. @returns the first. */
  kept(): Line {
    const { lines } = this;
    for (let i = 0; i < this.count; i++) lines[i] = new Line();
    return this.head.next!;
  }
}
