import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare } from "../../../kernel/model.js";

/** An outage of another member during an incident: it is killed and restarted, or frozen and resumed. */
export interface Absence {
  /** The member's index in `PlatformFailoverModel.members`. */
  readonly member: number;
  readonly kind: "kill" | "freeze";
  /** Set if the member died with its host, so that nothing restarts it in place. */
  readonly hostLost?: true;
  /** When the member goes down, in seconds from the fault that starts the incident. */
  readonly at: number;
  /** Seconds until the member returns, or undefined if it never does. */
  readonly lasts: number | undefined;
}

/** How a protocol reacts when a member goes down and when it returns. */
interface Handlers {
  goes(absence: Absence, declare: Declare): void;
  comes(absence: Absence, declare: Declare): void;
}

const GOES = 0;
const COMES = 1;

/** Schedules members going down and returning, as two activities in a state group with one entry per absence. */
export class Absences {
  readonly activities: readonly { readonly name: string; readonly group: number }[];
  private readonly first: number;
  private readonly all: readonly Absence[];

  /**
   * @param first the index of the first of the two activities.
   * @param group the state group that has one entry per absence.
   */
  constructor(first: number, group: number, all: readonly Absence[]) {
    this.first = first;
    this.all = all;
    this.activities = ["member goes", "member comes"].map((name) => ({ name, group }));
  }

  /** Schedules the absences, and starts those that begin with the fault. */
  begin(declare: Declare, handlers: Handlers): void {
    for (const [i, { at }] of this.all.entries()) {
      if (at > 0) declare.start(this.first + GOES, i, after(at));
      else this.goes(i, declare, handlers);
    }
  }

  fire(activity: number, i: number, declare: Declare, handlers: Handlers): void {
    if (activity - this.first === COMES) handlers.comes(this.all[i]!, declare);
    else this.goes(i, declare, handlers);
  }

  private goes(i: number, declare: Declare, handlers: Handlers): void {
    const absence = this.all[i]!;
    if (absence.lasts !== undefined) declare.start(this.first + COMES, i, after(absence.lasts));
    handlers.goes(absence, declare);
  }
}

const after = (value: number): Law => deterministic({ value });
