import type { int } from "../../../kernel/portable.js";
import { Timer } from "../timers.js";
import type { Worth } from "./worth.js";

const NO_TIMER = new Timer(-1);

/** One thing that a handler declares: `Verb` says what. */
export class Deed {
  verb: int = 0;
  next: Deed | null = null;
  what: int = 0;
  subject: int = 0;
  timer: Timer = NO_TIMER;
  speed: number = 0;
  first: number = 0;
  second: number = 0;
}

/** What a handler declares, up to the state that it leaves or else up to a choice. */
export class Script {
  deeds: Deed | null = null;
  state: State | null = null;
  choice: Choice | null = null;
}

/** Where a handler draws one of several branches. */
export class Choice {
  /** The first stream of its kind, and its subject, which may be renumbered. */
  stream: int = 0;
  subject: int = 0;
  isRenumbered: boolean = false;
  readonly weights: number[] = [];
  /** What follows on each branch; null until that is met. */
  readonly scripts: (Script | null)[] = [];
}

/** A world that has been met, by the number that the host gave it. */
export class State {
  /** Null until it is measured. */
  worth: Worth | null = null;
  /** Most states are left by one activity nearly always: the first that was met stands here, close at hand. */
  private usual: int = -1;
  private usualScript: Script | null = null;
  /** Those of the others, by activity; empty while there are none. */
  private readonly scripts: (Script | null)[] = [];

  constructor(
    readonly number: int,
    private readonly activities: int,
  ) {}

  /** What the handler of an activity does here; null until that is met. */
  scriptOf(activity: int): Script | null {
    if (activity === this.usual) return this.usualScript;
    return this.scripts.length === 0 ? null : this.scripts[activity];
  }

  keep(activity: int, script: Script): void {
    if (this.usual < 0) {
      this.usual = activity;
      this.usualScript = script;
    } else {
      this.scripts.length = this.activities;
      this.scripts[activity] = script;
    }
  }
}
