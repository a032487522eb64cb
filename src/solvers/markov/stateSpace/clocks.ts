import type { Law } from "../../../kernel/distributions/law.js";
import type { Kind } from "../../../kernel/model.js";
import { Words } from "../../../kernel/words.js";
import type { Approximation } from "./chain.js";
import { type Found, type PhaseChoice, type StandIn, standIn } from "./standIns.js";

/** A distribution used by one kind of activity, and the phase-type distribution that represents it. */
interface Entry {
  readonly activity: number;
  readonly law: Law;
  readonly standIn: StandIn;
}

/** The clock value of an activity that is not pending. */
export const STILL = -1;

/**
 * Interns the states of pending activities. A clock is a triple of distribution, current phase and aging speed; each
 * distinct triple gets an id, so that an activity's state in the chain is one integer.
 */
export class Clocks {
  readonly entries: Entry[] = [];
  /** For each clock: its entry, phase and speed, and the rate per second at which the phase ends. */
  readonly entryOf: number[] = [];
  readonly phaseOf: number[] = [];
  readonly speedOf: number[] = [];
  readonly rateOf: number[] = [];
  private readonly known: Map<Law, number>[];
  private readonly speeds: number[] = [];
  private readonly words = new Words();
  private readonly word = new Int32Array(3);

  constructor(
    private readonly activities: readonly Kind[],
    private readonly choice: PhaseChoice,
    private readonly found?: Found,
  ) {
    this.known = activities.map(() => new Map<Law, number>());
  }

  /** Returns the entry index of an activity's distribution, adding it if new. */
  entry(activity: number, law: Law): number {
    const known = this.known[activity]!.get(law);
    if (known !== undefined) return known;
    const entry =
      this.entries.push({
        activity,
        law,
        standIn: standIn(law, this.activities[activity]!.name, this.choice, this.found),
      }) - 1;
    this.known[activity]!.set(law, entry);
    return entry;
  }

  /** Returns the id of the clock for an entry, phase and aging speed. */
  clock(entry: number, phase: number, speed: number): number {
    this.word[0] = entry;
    this.word[1] = phase;
    this.word[2] = this.speedIndex(speed);
    const clock = this.words.numberOf(this.word, 0, 3);
    if (clock === this.entryOf.length) {
      this.entryOf.push(entry);
      this.phaseOf.push(phase);
      this.speedOf.push(speed);
      this.rateOf.push(this.entries[entry]!.standIn.phases.rates[phase]! * speed);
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
    const phase = this.entries[entry]!.standIn.phases.next[this.phaseOf[clock]!]!;
    return phase < 0 ? STILL : this.clock(entry, phase, this.speedOf[clock]!);
  }

  /** Returns the number of phases that an entry's distribution would have under other settings. */
  phasesWith(entry: number, choice: PhaseChoice, found?: Found): number {
    const { activity, law } = this.entries[entry]!;
    return standIn(law, this.activities[activity]!.name, choice, found).phases.rates.length;
  }

  /** Lists the approximated distributions, once per activity and kind. */
  approximations(): Approximation[] {
    const list = this.entries.flatMap(({ activity, law, standIn: { by, ageless = false } }) => {
      const { name, clock = false } = this.activities[activity]!;
      return by
        ? [{ activity: name, kind: (law.restOf ?? law).kind, by, ageless: clock && ageless ? law.mean : 0 }]
        : [];
    });
    const alike = (a: Approximation) => list.filter((b) => b.activity === a.activity && b.kind === a.kind);
    const longest = (a: Approximation) => Math.max(...alike(a).map(({ ageless }) => ageless));
    return list.filter((a) => alike(a)[0] === a).map((a) => ({ ...a, ageless: longest(a) }));
  }

  private speedIndex(speed: number): number {
    const known = this.speeds.indexOf(speed);
    return known >= 0 ? known : this.speeds.push(speed) - 1;
  }
}
