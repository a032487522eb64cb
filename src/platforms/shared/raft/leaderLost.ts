import { majority } from "../../../cluster/quorum/majority.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { World } from "../../../kernel/world.js";
import type { FaultKind, Members } from "../../protocol.js";
import { inTime, type Returns } from "../incident/endingAfter.js";
import type { Step } from "../incident/steps.js";
import type { RaftRules } from "./raftElection.js";
import type { RaftWorld } from "./raftWorld.js";

/** Those of `count` that do not lead: the first one does. */
export function followersNamed(word: string, count: number): Members {
  return { names: Array.from({ length: count - 1 }, (_, i) => `${word}-${i + 2}`), faults: ["kill"] };
}

/** Does the leader live on, out of reach of the others? */
export const isCutOff = (fault: FaultKind): boolean => fault === "partition" || fault === "linkDown";

/** A leader that was cut off until it stepped down leads no more when it is back: there is an election, which is counted as a failover. */
export const unlessSteppedDown =
  (_settings: object, fault: FaultKind): Returns<World> =>
  (noticed, world) =>
    inTime(noticed || (isCutOff(fault) && (world as RaftWorld).oldLeads[0] === 0), world);

/**
 * A leader that is stopped in good order has another campaign at once, whatever leases there are: a message to it, the
 * votes, and its first commit. Source: etcd server (Stop transfers leadership), raft (MsgTimeoutNow).
 */
export function leadershipTransferred(roundTrip: number): readonly Step[] {
  return [
    { name: "transfer", law: deterministic({ value: 1.5 * roundTrip }), ends: "detected" },
    { name: "commit", law: deterministic({ value: roundTrip }), ends: "restored" },
  ];
}

/** Who is left to elect. @throws RangeError when fewer than three members leave nobody. */
export function electorate(members: number): Pick<RaftRules, "followers" | "majority"> {
  if (!Number.isInteger(members) || members < 3) throw new RangeError(`a new leader needs 3 members, not ${members}`);
  return { followers: members - 1, majority: majority(members) };
}

/** Creates the constant delays of a Raft cluster from its tick interval and its network round trip. */
export const createFixedTimings = (
  tick: number,
  roundTrip: number,
): Pick<RaftRules, "tick" | "message" | "roundTrip"> => ({
  tick: deterministic({ value: tick }),
  message: deterministic({ value: roundTrip / 2 }),
  roundTrip: deterministic({ value: roundTrip }),
});
