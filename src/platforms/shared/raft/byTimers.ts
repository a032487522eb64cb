import type { Law } from "../../../kernel/distributions/law.js";
import { exp } from "../../../kernel/math/maths.js";
import { createFixedTimings, electorate } from "./leaderLost.js";
import type { RaftRules, TickLaw } from "./raftElection.js";
import { ticksOf } from "./tickLaws.js";

interface Timers {
  readonly members: number;
  readonly preVote: boolean;
  /** From the fault until a follower campaigns, and from a campaign to the next one; both have a longest time. */
  readonly first: Law;
  readonly again: Law;
  readonly roundTrip: number;
}

/** This many ticks make the mean wait of a follower, fine enough to tell candidates apart. */
const TICKS = 100;

/** The rules of a Raft whose followers go by timers and not by ticks, and vote for whoever asks first. */
export function byTimers({ members, preVote, first, again, roundTrip }: Timers): RaftRules {
  if (!(roundTrip < again.mean / 2))
    throw new RangeError(`roundTrip (${roundTrip} s) must be less than ${again.mean / 2} s, or votes come too late`);
  const tick = first.mean / TICKS;
  const campaigns = inTicks(again, tick);
  return {
    ...electorate(members),
    preVote,
    lease: "none",
    leaseTicks: 0,
    ...createFixedTimings(tick, roundTrip),
    first: inTicks(first, tick),
    again: campaigns,
    stepsDown: campaigns,
  };
}

function inTicks(law: Law, tick: number): TickLaw {
  const outlasts = (time: number) => exp(-law.cumulativeHazard(time));
  const endsAround = (time: number) => outlasts(time - tick / 2) - outlasts(time + tick / 2);
  return ticksOf(endsAround, law.inverseHazard(0), law.inverseHazard(Number.POSITIVE_INFINITY), tick);
}
