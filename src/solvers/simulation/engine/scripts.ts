import type { int } from "../../../kernel/portable.js";
import { Timer } from "../timers.js";
import type { Worth } from "./worth.js";

const NO_TIMER = new Timer(-1);

/** One recorded declaration of a handler. `HandlerActionOpcode` lists the kinds. */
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

/** A handler's recorded declarations, up to the resulting state or up to a choice. */
export class Script {
  deeds: Deed | null = null;
  state: State | null = null;
  choice: Choice | null = null;
}

/** A point in a script where the handler draws one of several branches. */
export class Choice {
  /** The first random stream of this kind of choice, and the subject, which may be renumbered. */
  stream: int = 0;
  subject: int = 0;
  isRenumbered: boolean = false;
  readonly weights: number[] = [];
  /** The script that follows each branch; null until that branch is first taken. */
  readonly scripts: (Script | null)[] = [];
}

/** A world that has been encountered, with the id that the host gave it. */
export class State {
  /** The state's rewards; null until they are measured. */
  worth: Worth | null = null;
  /** Most states are nearly always left by the same activity, so the first one seen is stored inline. */
  private usual: int = -1;
  private usualScript: Script | null = null;
  /** The scripts of the other activities, by id; empty while there are none. */
  private readonly scripts: (Script | null)[] = [];

  constructor(
    readonly number: int,
    private readonly activities: int,
  ) {}

  /** Returns an activity's script in this state, or null if it is not recorded. */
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
