import type { Law } from "../../../kernel/distributions/law.js";
import { exp } from "../../../kernel/math/maths.js";
import { createFixedTimings, electorate } from "./leaderLost.js";
import type { RaftRules, TickLaw } from "./raftElection.js";
import { ticksOf } from "./tickLaws.js";

interface Timers {
  readonly members: number;
  readonly preVote: boolean;
  /** Time from the fault until a follower campaigns, and from one campaign to the next. Both must be bounded. */
  readonly first: Law;
  readonly again: Law;
  readonly roundTrip: number;
}

/** The model divides a follower's mean wait into this many ticks, which is fine enough to tell candidates apart. */
const TICKS = 100;

/**
 * Returns the parameters of a Raft implementation whose followers use timers instead of ticks, and vote for the first
 * candidate that asks.
 */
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
