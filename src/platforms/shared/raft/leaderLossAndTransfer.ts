import { majoritySize } from "../../../cluster/quorum/majority.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { memoize } from "../../../kernel/memoize.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import type { FaultableClusterMembers, FaultKind } from "../../platformFailoverModel.js";
import type { FailoverPhase } from "../incident/sequentialFailoverModel.js";
import { type MidFailoverNodeReturnPolicy, resumeNodeIfFaultUndetected } from "../incident/transientFault.js";
import type { RaftElectionParams } from "./raftElection.js";
import type { RaftModelState } from "./raftModelState.js";

/** Returns the followers among `count` members, of which the first is the leader. */
export function listRaftFollowers(prefix: string, count: number): FaultableClusterMembers {
  return { names: Array.from({ length: count - 1 }, (_, i) => `${prefix}-${i + 2}`), faults: ["kill"] };
}

/** Returns whether the fault leaves the leader running but unreachable. */
export const leavesLeaderAliveButUnreachable = (fault: FaultKind): boolean =>
  fault === "partition" || fault === "linkDown";

/**
 * Return policy of a Raft leader. One that was cut off until it stepped down does not lead when it returns: an election
 * follows, which counts as a failover.
 */
export const resumeLeaderUnlessSteppedDown =
  (_settings: object, fault: FaultKind): MidFailoverNodeReturnPolicy<WorldState> =>
  (detected, world) =>
    resumeNodeIfFaultUndetected(
      detected || (leavesLeaderAliveButUnreachable(fault) && (world as RaftModelState).oldLeads[0] === 0),
      world,
    );

/**
 * Returns the steps of a Raft leadership transfer on graceful shutdown. The target campaigns at once, regardless of
 * leases, which takes a message, the votes and its first commit. Sources: etcd server (Stop transfers leadership), raft
 * (MsgTimeoutNow).
 */
export function raftLeadershipTransferPhases(roundTrip: number): readonly FailoverPhase[] {
  return [
    { name: "transfer", law: deterministic({ value: 1.5 * roundTrip }), ends: "detected" },
    { name: "commit", law: deterministic({ value: roundTrip }), ends: "restored" },
  ];
}

/**
 * The fewest members that can elect a new leader. A smaller cluster detects a loss as soon as this one would, and its
 * voting rules then keep it down (`clusterRules/nodesNeeded.ts`).
 */
export const MIN_ELECTING_MEMBERS = 3;

/** Returns the number of followers left after the leader is lost, and the majority they need. */
export function countRaftFollowersAndMajority(members: number): Pick<RaftElectionParams, "followers" | "majority"> {
  const electing = Math.max(MIN_ELECTING_MEMBERS, members);
  return { followers: electing - 1, majority: majoritySize(electing) };
}

/** Creates the constant delays of a Raft cluster from its tick interval and its network round trip. */
export const createConstantRaftDelays = (
  tick: number,
  roundTrip: number,
): Pick<RaftElectionParams, "tick" | "waitForTick" | "message" | "roundTrip"> => ({
  tick: deterministic({ value: tick }),
  waitForTick: memoize((n: number) => uniform({ from: (n - 1) * tick, to: n * tick })),
  message: deterministic({ value: roundTrip / 2 }),
  roundTrip: deterministic({ value: roundTrip }),
});
