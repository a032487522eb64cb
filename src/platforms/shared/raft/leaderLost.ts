import { majority } from "../../../cluster/quorum/majority.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { World } from "../../../kernel/world.js";
import type { FaultKind, Members } from "../../protocol.js";
import { inTime, type Returns } from "../incident/endingAfter.js";
import type { Step } from "../incident/steps.js";
import type { RaftRules } from "./raftElection.js";
import type { RaftWorld } from "./raftWorld.js";

/** Returns the followers among `count` members, of which the first is the leader. */
export function followersNamed(word: string, count: number): Members {
  return { names: Array.from({ length: count - 1 }, (_, i) => `${word}-${i + 2}`), faults: ["kill"] };
}

/** Returns whether the fault leaves the leader running but unreachable. */
export const isCutOff = (fault: FaultKind): boolean => fault === "partition" || fault === "linkDown";

/**
 * Return policy of a Raft leader. One that was cut off until it stepped down does not lead when it returns: an election
 * follows, which counts as a failover.
 */
export const unlessSteppedDown =
  (_settings: object, fault: FaultKind): Returns<World> =>
  (noticed, world) =>
    inTime(noticed || (isCutOff(fault) && (world as RaftWorld).oldLeads[0] === 0), world);

/**
 * Returns the steps of a Raft leadership transfer on graceful shutdown. The target campaigns at once, regardless of
 * leases, which takes a message, the votes and its first commit. Sources: etcd server (Stop transfers leadership), raft
 * (MsgTimeoutNow).
 */
export function leadershipTransferred(roundTrip: number): readonly Step[] {
  return [
    { name: "transfer", law: deterministic({ value: 1.5 * roundTrip }), ends: "detected" },
    { name: "commit", law: deterministic({ value: roundTrip }), ends: "restored" },
  ];
}

/**
 * Returns the number of followers left after the leader is lost, and the majority they need.
 * @throws RangeError if there are fewer than three members.
 */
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
