import { createWorldStateLayout, type WorldState, type WorldStateLayout } from "../../kernel/worldStateLayout.js";

export const ZooKeeperServerState = { FOLLOWING: 0, LOOKING: 1, FINALIZING: 2, DECIDED: 3, LISTENING: 4 } as const;

/**
 * State of the surviving ZooKeeper servers, ranked by their latest transaction and then by id. The last one wins an
 * election.
 */
export interface ZooKeeperModelState extends WorldState {
  /** Number of servers that follow the new leader. */
  readonly joined: Int32Array;
  readonly serving: Int32Array;
  readonly state: Int32Array;
  /** The candidate that the server currently votes for. */
  readonly proposal: Int32Array;
  /** The server's backoff: it resends its vote after 1, 2, 4… times the initial poll timeout. */
  readonly patience: Int32Array;
  /**
   * Per link (sender × servers + receiver): the vote in flight, and 1 + the vote that the receiver has counted (0 =
   * none).
   */
  readonly sent: Int32Array;
  readonly counted: Int32Array;
}

export function createZooKeeperStateLayout(servers: number): WorldStateLayout {
  const value = "value" as const;
  return createWorldStateLayout([
    { name: "ensemble", size: 1, fields: { joined: value, serving: value } },
    { name: "server", size: servers, fields: { state: value, proposal: { link: "server" }, patience: value } },
    { name: "link", size: servers * servers, fields: { sent: { link: "server" }, counted: value } },
  ]);
}
