/**
 * Writes that are acknowledged while they are only in memory. A failure is taken to be uniform between two saves. A
 * drill counts every such loss, whereas a long run leaves out those that take two independent failures of servers.
 */
export interface UnflushedWritesSpec {
  /** The seconds between two saves to disk. */
  readonly every: number;
  /**
   * What loses them. `restart`: they are in the primary's process, and if that restarts without a failover, its replicas
   * discard them too. `power`: they are in the page cache of each copy, and are lost only with the hosts of all copies.
   */
  readonly lostBy: "restart" | "power";
  /** How many nodes, counting from the first, hold data. */
  readonly dataNodes: number;
  /** How many of them hold each write. */
  readonly copies: number;
}
