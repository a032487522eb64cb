import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { IntSequenceInterner } from "../../../kernel/sequenceInterner.js";
import type { ActivityOrChoiceKind } from "../../../kernel/stochasticModel.js";
import type { PhaseTypeApproximationRecord } from "./markovChain.js";
import {
  choosePhaseTypeSubstitute,
  type ErlangPhaseCountByActivity,
  type PhaseTypeFitsByDistribution,
  type PhaseTypeSubstitute,
} from "./phaseTypeApproximation.js";

/** A distribution used by one kind of activity, and the phase-type distribution that represents it. */
interface Entry {
  readonly activity: number;
  readonly law: Distribution;
  readonly substitute: PhaseTypeSubstitute;
}

/** The clock value of an activity that is not pending. */
export const ACTIVITY_NOT_PENDING = -1;

/**
 * Interns the states of pending activities. A clock is a triple of distribution, current phase and aging speed; each
 * distinct triple gets an id, so that an activity's state in the chain is one integer.
 */
export class ActivityPhaseInterner {
  readonly entries: Entry[] = [];
  /** For each clock: its entry, phase and speed, and the rate per second at which the phase ends. */
  readonly entryOf: number[] = [];
  readonly phaseOf: number[] = [];
  readonly speedOf: number[] = [];
  readonly rateOf: number[] = [];
  private readonly entryIds: Map<Distribution, number>[];
  private readonly speeds: number[] = [];
  private readonly interner = new IntSequenceInterner();
  private readonly key = new Int32Array(3);

  constructor(
    private readonly activities: readonly ActivityOrChoiceKind[],
    private readonly choice: ErlangPhaseCountByActivity,
    private readonly fitted?: PhaseTypeFitsByDistribution,
  ) {
    this.entryIds = activities.map(() => new Map<Distribution, number>());
  }

  /** Returns the entry index of an activity's distribution, adding it if new. */
  entry(activity: number, distribution: Distribution): number {
    const existing = this.entryIds[activity]!.get(distribution);
    if (existing !== undefined) return existing;
    const entry =
      this.entries.push({
        activity,
        law: distribution,
        substitute: choosePhaseTypeSubstitute(distribution, this.activities[activity]!.name, this.choice, this.fitted),
      }) - 1;
    this.entryIds[activity]!.set(distribution, entry);
    return entry;
  }

  /** Returns the id of the clock for an entry, phase and aging speed. */
  clock(entry: number, phase: number, speed: number): number {
    this.key[0] = entry;
    this.key[1] = phase;
    this.key[2] = this.speedIndex(speed);
    const clock = this.interner.intern(this.key, 0, 3);
    if (clock === this.entryOf.length) {
      this.entryOf.push(entry);
      this.phaseOf.push(phase);
      this.speedOf.push(speed);
      this.rateOf.push(this.entries[entry]!.substitute.phases.rates[phase]! * speed);
    }
    return clock;
  }

  /** Returns the clock with the same entry and phase at another speed. */
  atSpeed(clock: number, speed: number): number {
    return this.clock(this.entryOf[clock]!, this.phaseOf[clock]!, speed);
  }

  /** Returns the clock that follows when the phase ends, or `ACTIVITY_NOT_PENDING` if the activity completes. */
  next(clock: number): number {
    const entry = this.entryOf[clock]!;
    const phase = this.entries[entry]!.substitute.phases.next[this.phaseOf[clock]!]!;
    return phase < 0 ? ACTIVITY_NOT_PENDING : this.clock(entry, phase, this.speedOf[clock]!);
  }

  /** Returns the number of phases that an entry's distribution would have under other settings. */
  countPhasesWith(entry: number, choice: ErlangPhaseCountByActivity, fitted?: PhaseTypeFitsByDistribution): number {
    const { activity, law: distribution } = this.entries[entry]!;
    return choosePhaseTypeSubstitute(distribution, this.activities[activity]!.name, choice, fitted).phases.rates.length;
  }

  /** Lists the approximated distributions, once per activity and kind. */
  approximations(): PhaseTypeApproximationRecord[] {
    const list = this.entries.flatMap(({ activity, law: distribution, substitute }) => {
      const { by, isExponential, ageless = false } = substitute;
      const { name, clock = false } = this.activities[activity]!;
      return by
        ? [
            {
              activity: name,
              kind: (distribution.restOf ?? distribution).kind,
              by,
              ...(isExponential && { isExponential }),
              ageless: clock && ageless ? distribution.mean : 0,
            },
          ]
        : [];
    });
    const matching = (a: PhaseTypeApproximationRecord) =>
      list.filter((b) => b.activity === a.activity && b.kind === a.kind);
    const longest = (a: PhaseTypeApproximationRecord) => Math.max(...matching(a).map(({ ageless }) => ageless));
    return list.filter((a) => matching(a)[0] === a).map((a) => ({ ...a, ageless: longest(a) }));
  }

  private speedIndex(speed: number): number {
    const existing = this.speeds.indexOf(speed);
    return existing >= 0 ? existing : this.speeds.push(speed) - 1;
  }
}
