import type { int } from "../../../kernel/portable.js";
import { Choice, Deed, Script, type State } from "./scripts.js";

/**
 * Receives the declarations of a running handler. If they are to be memoized, it builds scripts from them; otherwise it
 * reuses one action and one choice object.
 */
export class Draft {
  /** The choice being declared. */
  choice: Choice = new Choice();
  private readonly loose: Deed = new Deed();
  /** The script since the last choice, and its last action; null if nothing is being recorded. */
  private script: Script | null = null;
  private last: Deed | null = null;
  /**
   * Where that script attaches: to branch `branch` of the choice `after`, or else to the activity with that id in
   * `state`.
   */
  private after: Choice | null = null;
  private state: State | null = null;
  private way: int = 0;

  begin(state: State | null, after: Choice | null, way: int): void {
    this.state = state;
    this.after = after;
    this.way = way;
    this.script = null;
    this.choice.weights.length = 0;
  }

  keep(): void {
    this.script = new Script();
    this.last = null;
  }

  /** Returns the next action, for the caller to fill in. */
  deed(): Deed {
    const { script, last } = this;
    if (!script) return this.loose;
    const deed = new Deed();
    if (last) last.next = deed;
    else script.deeds = deed;
    this.last = deed;
    return deed;
  }

  /** Called when a branch of the choice has been drawn. */
  chosen(branch: int): void {
    const { script, choice } = this;
    if (script) {
      choice.scripts.length = choice.weights.length;
      script.choice = choice;
      this.place(script);
      this.choice = new Choice();
    }
    this.begin(null, choice, branch);
    if (script) this.keep();
  }

  end(state: State): void {
    const { script } = this;
    if (!script) return;
    script.state = state;
    this.place(script);
  }

  private place(script: Script): void {
    const { after } = this;
    if (after) after.scripts[this.way] = script;
    else this.state!.keep(this.way, script);
  }
}
