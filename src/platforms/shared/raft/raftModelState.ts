import { createWorldStateLayout, type WorldState, type WorldStateLayout } from "../../../kernel/worldStateLayout.js";

export const RaftRole = { FOLLOWER: 0, PRE_CANDIDATE: 1, CANDIDATE: 2 } as const;

/** The vote of a follower that has not voted in its current term. */
export const RAFT_NOT_VOTED = -1;

/** The state groups of the Raft model. */
export const RaftStateGroupIndex = { CLUSTER: 0, FOLLOWER: 1, MEMBER_OUTAGE: 2 } as const;

/**
 * State of a Raft cluster that has lost its leader: each follower's election timer in ticks, its term and vote, and the
 * requests in flight.
 */
export interface RaftModelState extends WorldState {
  /** 0 = no new leader yet, 1 = elected, 2 = it has committed and serves. */
  readonly newLeader: Int32Array;
  /** 1 while a request to the lost member may still be answered. */
  readonly unanswered: Int32Array;
  /** 1 while the partitioned old leader still considers itself leader. */
  readonly oldLeads: Int32Array;
  /** Ticks since the follower last heard from its leader, voted or campaigned. */
  readonly elapsed: Int32Array;
  /** The follower's randomized election timeout in ticks: E to 2E − 1 for a configured timeout of E. */
  readonly timeout: Int32Array;
  readonly term: Int32Array;
  /** Whom the follower voted for in its term, or `RAFT_NOT_VOTED`. */
  readonly vote: Int32Array;
  readonly role: Int32Array;
  /** 1 while the follower still considers the lost leader its leader. */
  readonly follows: Int32Array;
  /** `away` is 1 while the follower is down. `expected` counts the absent followers that will return. */
  readonly away: Int32Array;
  readonly expected: Int32Array;
  /** Votes or pre-votes that the candidate was granted, including its own. */
  readonly granted: Int32Array;
  /** Term of the candidate's latest request, and whether it is a pre-vote request. */
  readonly askedTerm: Int32Array;
  readonly askedPreVote: Int32Array;
}

/**
 * Returns the state layout of a Raft cluster that has lost its leader, with room for the given number of member
 * outages.
 */
export function createRaftStateLayout(followers: number, memberOutages: number): WorldStateLayout {
  const value = "value" as const;
  return createWorldStateLayout([
    {
      name: "cluster",
      size: 1,
      fields: { newLeader: value, oldLeads: value, expected: value, unanswered: value },
    },
    {
      name: "follower",
      size: followers,
      fields: {
        elapsed: value,
        timeout: value,
        term: value,
        vote: { link: "follower" },
        role: value,
        follows: value,
        granted: value,
        askedTerm: value,
        askedPreVote: value,
        away: value,
      },
    },
    { name: "absence", size: memberOutages, fields: {} },
  ]);
}
