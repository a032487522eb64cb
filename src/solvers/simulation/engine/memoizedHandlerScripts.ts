import type { int } from "../../../kernel/portable.js";
import { ActivityTimer } from "../activityTimers.js";
import type { SparseRewardVector } from "./rewardVector.js";

const NO_TIMER = new ActivityTimer(-1);

/** One recorded declaration of a handler. `HandlerActionOpcode` lists the kinds. */
export class RecordedHandlerAction {
  opcode: int = 0;
  next: RecordedHandlerAction | null = null;
  target: int = 0;
  subject: int = 0;
  timer: ActivityTimer = NO_TIMER;
  speed: number = 0;
  first: number = 0;
  second: number = 0;
}

/** A handler's recorded declarations, up to the resulting state or up to a choice. */
export class MemoizedHandlerScript {
  actions: RecordedHandlerAction | null = null;
  state: MemoizedWorldState | null = null;
  choice: RecordedRandomChoice | null = null;
}

/** A point in a script where the handler draws one of several branches. */
export class RecordedRandomChoice {
  /** The first random stream of this kind of choice, and the subject, which may be renumbered. */
  stream: int = 0;
  subject: int = 0;
  isRenumbered: boolean = false;
  readonly weights: number[] = [];
  /** The script that follows each branch; null until that branch is first taken. */
  readonly scripts: (MemoizedHandlerScript | null)[] = [];
}

/** A world that has been encountered, with the id that the host gave it. */
export class MemoizedWorldState {
  /** The state's rewards; null until they are measured. */
  rewards: SparseRewardVector | null = null;
  /** Most states are nearly always left by the same activity, so the first one seen is stored inline. */
  private firstActivity: int = -1;
  private firstScript: MemoizedHandlerScript | null = null;
  /** The scripts of the other activities, by id; empty while there are none. */
  private readonly scripts: (MemoizedHandlerScript | null)[] = [];

  constructor(
    readonly id: int,
    private readonly activities: int,
  ) {}

  /** Returns an activity's script in this state, or null if it is not recorded. */
  getScript(activity: int): MemoizedHandlerScript | null {
    if (activity === this.firstActivity) return this.firstScript;
    return this.scripts.length === 0 ? null : this.scripts[activity];
  }

  setScript(activity: int, script: MemoizedHandlerScript): void {
    if (this.firstActivity < 0) {
      this.firstActivity = activity;
      this.firstScript = script;
    } else {
      this.scripts.length = this.activities;
      this.scripts[activity] = script;
    }
  }
}
