import { createWorldStateLayout, type WorldState, type WorldStateLayout } from "../../kernel/worldStateLayout.js";
import { createIncidentModelState } from "../shared/incident/incidentModelFactory.js";

/** A sentinel's view of the master's state. */
export const SentinelMasterView = { UP: 0, PING_DUE: 1, UNANSWERED: 2, OVERDUE: 3, SDOWN: 4 } as const;
export const SentinelStateGroupIndex = { MASTER: 0, SENTINEL: 1, PAIR: 2, MEMBER_OUTAGE: 3 } as const;
export const NO_SENTINEL_CANDIDATE = -1;

export interface SentinelModelState extends WorldState {
  readonly served: Int32Array;
  /** The sentinel that leads the failover, and its ticks since the election. */
  readonly candidate: Int32Array;
  readonly steps: Int32Array;
  /**
   * `waits` is 1 while the candidate waits for votes. `stale` is 1 once the replicas have been without a master too
   * long for a sentinel that sees SDOWN only now.
   */
  readonly waits: Int32Array;
  readonly stale: Int32Array;
  /** Number of sentinels that are down and will return. */
  readonly expected: Int32Array;
  /** 1 once the replicas report their master link as down. They count in whole seconds. */
  readonly linkGone: Int32Array;
  readonly view: Int32Array;
  /**
   * Flags per sentinel: it is running (`here`), the others reach it (`linked`), it may not start a failover (`barred`),
   * and it finds the replicas too stale to promote (`late`).
   */
  readonly here: Int32Array;
  readonly linked: Int32Array;
  readonly barred: Int32Array;
  readonly late: Int32Array;
  /** For sentinels i and j, at index i·n + j: j has told i that it agrees, and j has replied within the ask period. */
  readonly agrees: Int32Array;
  readonly answered: Int32Array;
  /**
   * Per sentinel: it sent INFO to the chosen replica within the last second, and the reply reported the master link as
   * down.
   */
  readonly recent: Int32Array;
  readonly reported: Int32Array;
}

/**
 * Returns the state layout for the master, `n` sentinels, what each knows about each other, and the given number of
 * member outages.
 */
export function createSentinelStateLayout(n: number, memberOutages: number): WorldStateLayout {
  const asker = Int32Array.from({ length: n * n }, (_, pair) => Math.floor(pair / n));
  return createWorldStateLayout([
    {
      name: "master",
      size: 1,
      fields: {
        served: "value",
        candidate: { link: "sentinel" },
        steps: "value",
        linkGone: "value",
        waits: "value",
        stale: "value",
        expected: "value",
      },
    },
    {
      name: "sentinel",
      size: n,
      fields: {
        view: "value",
        recent: "value",
        reported: "value",
        here: "value",
        linked: "value",
        barred: "value",
        late: "value",
      },
    },
    { name: "pair", size: n * n, within: "sentinel", parent: asker, fields: { agrees: "value", answered: "value" } },
    { name: "absence", size: memberOutages, fields: {} },
  ]);
}

/** Creates the initial state, in which all sentinels see the master as up. */
export function createSentinelModelState(layout: WorldStateLayout, cells?: Int32Array): SentinelModelState {
  const world = createIncidentModelState<SentinelModelState>(layout, cells);
  world.candidate[0] = NO_SENTINEL_CANDIDATE;
  return world;
}
