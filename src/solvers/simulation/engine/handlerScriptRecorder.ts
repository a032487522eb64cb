import type { int } from "../../../kernel/portable.js";
import {
  MemoizedHandlerScript,
  type MemoizedWorldState,
  RecordedHandlerAction,
  RecordedRandomChoice,
} from "./memoizedHandlerScripts.js";

/**
 * Receives the declarations of a running handler. If they are to be memoized, it builds scripts from them; otherwise it
 * reuses one action and one choice object.
 */
export class HandlerScriptRecorder {
  /** The choice being declared. */
  choice: RecordedRandomChoice = new RecordedRandomChoice();
  private readonly scratch: RecordedHandlerAction = new RecordedHandlerAction();
  /** The script since the last choice, and its last action; null if nothing is being recorded. */
  private script: MemoizedHandlerScript | null = null;
  private last: RecordedHandlerAction | null = null;
  /**
   * Where that script attaches: to branch `branch` of the choice `after`, or else to the activity with that id in
   * `state`.
   */
  private after: RecordedRandomChoice | null = null;
  private state: MemoizedWorldState | null = null;
  private branch: int = 0;

  begin(state: MemoizedWorldState | null, after: RecordedRandomChoice | null, branch: int): void {
    this.state = state;
    this.after = after;
    this.branch = branch;
    this.script = null;
    this.choice.weights.length = 0;
  }

  startScript(): void {
    this.script = new MemoizedHandlerScript();
    this.last = null;
  }

  /** Returns the next action, for the caller to fill in. */
  nextAction(): RecordedHandlerAction {
    const { script, last } = this;
    if (!script) return this.scratch;
    const action = new RecordedHandlerAction();
    if (last) last.next = action;
    else script.actions = action;
    this.last = action;
    return action;
  }

  /** Called when a branch of the choice has been drawn. */
  onBranch(branch: int): void {
    const { script, choice } = this;
    if (script) {
      choice.scripts.length = choice.weights.length;
      script.choice = choice;
      this.attach(script);
      this.choice = new RecordedRandomChoice();
    }
    this.begin(null, choice, branch);
    if (script) this.startScript();
  }

  end(state: MemoizedWorldState): void {
    const { script } = this;
    if (!script) return;
    script.state = state;
    this.attach(script);
  }

  private attach(script: MemoizedHandlerScript): void {
    const { after } = this;
    if (after) after.scripts[this.branch] = script;
    else this.state!.setScript(this.branch, script);
  }
}
