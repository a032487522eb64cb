import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { ActivityScheduler } from "../../../kernel/stochasticModel.js";

/** An outage of another member during an incident: it is killed and restarted, or frozen and resumed. */
export interface OtherMemberOutage {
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
interface MemberOutageHandlers {
  onDown(memberOutage: OtherMemberOutage, scheduler: ActivityScheduler): void;
  onUp(memberOutage: OtherMemberOutage, scheduler: ActivityScheduler): void;
}

const DOWN = 0;
const UP = 1;

/** Schedules members going down and returning, as two activities in a state group with one entry per member outage. */
export class MemberOutageScheduler {
  readonly activities: readonly { readonly name: string; readonly group: number }[];
  private readonly first: number;
  private readonly memberOutages: readonly OtherMemberOutage[];

  /**
   * @param first the index of the first of the two activities.
   * @param group the state group that has one entry per member outage.
   */
  constructor(first: number, group: number, memberOutages: readonly OtherMemberOutage[]) {
    this.first = first;
    this.memberOutages = memberOutages;
    this.activities = ["member goes", "member comes"].map((name) => ({ name, group }));
  }

  /** Schedules the member outages, and starts those that begin with the fault. */
  begin(scheduler: ActivityScheduler, handlers: MemberOutageHandlers): void {
    for (const [i, { at }] of this.memberOutages.entries()) {
      if (at > 0) scheduler.start(this.first + DOWN, i, fixedDelay(at));
      else this.onDown(i, scheduler, handlers);
    }
  }

  fire(activity: number, i: number, scheduler: ActivityScheduler, handlers: MemberOutageHandlers): void {
    if (activity - this.first === UP) handlers.onUp(this.memberOutages[i]!, scheduler);
    else this.onDown(i, scheduler, handlers);
  }

  private onDown(i: number, scheduler: ActivityScheduler, handlers: MemberOutageHandlers): void {
    const memberOutage = this.memberOutages[i]!;
    if (memberOutage.lasts !== undefined) scheduler.start(this.first + UP, i, fixedDelay(memberOutage.lasts));
    handlers.onDown(memberOutage, scheduler);
  }
}

const fixedDelay = (value: number): Distribution => deterministic({ value });
