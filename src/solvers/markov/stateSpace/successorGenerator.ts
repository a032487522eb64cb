import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING, type ActivityPhaseInterner } from "./activityPhaseInterner.js";
import type { ActivityIdTable } from "./outcomeEnumerator.js";
import { OutcomeEnumerator } from "./outcomeEnumerator.js";
import type { StateCanonicalizer } from "./symmetryReduction.js";

/** Enumerates the transitions of a Markov chain, whose clocks are exponential phases. */
export class SuccessorStateGenerator<W extends WorldState> extends OutcomeEnumerator<W> {
  /** The marks emitted in this execution and their subjects. A loss that is restored at the same instant is omitted. */
  readonly marks: number[] = [];
  private readonly markSubjects: number[] = [];
  /**
   * The choices of this execution that had alternatives, as a flat list of triples: choice index, branch taken, and its
   * weight.
   */
  readonly choices: number[] = [];

  constructor(
    model: Model<W>,
    ids: ActivityIdTable,
    private readonly clockTable: ActivityPhaseInterner,
    canonicalizer: StateCanonicalizer,
    protected readonly onOutcome: (probability: number) => void,
  ) {
    super(model, ids, canonicalizer);
  }

  override choose(choice: number, _subject: number, weights: readonly number[]): number {
    const taken = this.branch(weights);
    if (weights[taken] !== 1) this.choices.push(choice, taken, weights[taken]!);
    return taken;
  }

  mark(mark: number, subject: number): void {
    const lost =
      mark === ObserverEventKind.RESTORED
        ? this.marks.findIndex((other, i) => other === ObserverEventKind.LOST && this.markSubjects[i] === subject)
        : -1;
    if (lost >= 0) {
      this.marks.splice(lost, 1);
      this.markSubjects.splice(lost, 1);
      return;
    }
    this.marks.push(mark);
    this.markSubjects.push(subject);
  }

  protected startClock(activity: number, distribution: Distribution, speed: number): number {
    if (distribution.mean === Number.POSITIVE_INFINITY) return ACTIVITY_NOT_PENDING;
    const entry = this.clockTable.entry(activity, distribution);
    return this.clockTable.clock(entry, this.branch(this.clockTable.entries[entry]!.substitute.phases.start), speed);
  }

  protected scaleClock(clock: number, speed: number): number {
    return this.clockTable.atSpeed(clock, speed);
  }

  protected onExecution(): void {
    if (this.marks.length > 0) this.marks.length = this.markSubjects.length = 0;
    if (this.choices.length > 0) this.choices.length = 0;
  }
}
