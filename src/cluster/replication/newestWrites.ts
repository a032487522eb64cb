import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { holdsData } from "../site/sitesSpec.js";
import { Role } from "../vocabulary.js";
import { loseData } from "../work/work.js";

const { ACTIVE, LOST } = Role;

interface Writes extends ClusterBench {
  /** Per node: 1 if it has served without a working replica, so that it alone has the writes from that time. */
  readonly ahead: Int32Array;
}

/**
 * Tracks which node alone has the newest writes. A server that continues without its standby accumulates unreplicated
 * writes. If it fails too and the standby returns first, some platforms promote the standby anyway and lose those
 * writes, while others wait for the server. Once both work, both have everything; catch-up time is not modeled.
 */
export const newestWrites: ClusterPart = {
  name: "newestWrites",
  build({ plant: { replication } }) {
    if (!replication?.stale) return undefined;
    return {
      fields: { node: { ahead: "value" } },
      bind(bench) {
        const own: Writes = { ahead: bench.view("node", "ahead"), ...bench };
        return {
          hears: {
            settled() {
              destroyed(own);
              if (own.nodes.count[ACTIVE]! > 0) served(own);
            },
          },
          answers: { isBehind: (node) => replication.stale === "waits" && aheadOf(own, node) >= 0 },
        };
      },
    };
  },
};

/** Returns a failed node that has writes which this node lacks, or −1 if there is none. */
const aheadOf = ({ ahead, nodes }: Writes, node: NodeId): NodeId =>
  ahead.findIndex((is, other) => is === 1 && other !== node && nodes.role[other]! >= LOST);

/**
 * Updates the state while a node serves: a failed node's unreplicated writes are lost, and any working standby has the
 * server's writes.
 */
function served(own: Writes): void {
  const { ahead, nodes, work } = own;
  const server = nodes.role.indexOf(ACTIVE);
  const lost = aheadOf(own, server);
  if (lost >= 0) lose(own, lost);
  const hasCopy = nodes.role.some((role, node) => role < LOST && node !== server);
  if (hasCopy) ahead.fill(0);
  else if (work.halted[0] === 0) ahead[server] = 1;
}

/** Loses the unreplicated writes of a node whose failure domain was destroyed, since it returns empty. */
function destroyed(own: Writes): void {
  const { ahead, gates } = own;
  const node = ahead.indexOf(1);
  if (node < 0 || !gates.isDestroyed(node)) return;
  if (isAllGone(own)) ahead[node] = 0;
  else lose(own, node);
}

/** Returns whether a failure domain that held every node was destroyed. That already counts as the loss of all data. */
function isAllGone({ cluster: { plant, nodes }, gates }: Writes): boolean {
  const { sites = [] } = plant;
  return sites.some(({ fails }, domain) => fails?.destroys && gates.isDark(domain) && holdsData(plant, nodes, domain));
}

function lose(own: Writes, node: NodeId): void {
  own.ahead[node] = 0;
  loseData(own, node, "alone", own.cluster.originOf[own.nodes.fault[node]!]!);
}
