import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import { domainHoldsAllData } from "../failureDomains/failureDomainSpec.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { recordDataLoss } from "../service/workSlotStates.js";

const { ACTIVE, LOST } = NodeRole;

interface Writes extends ClusterMechanismContext {
  /** Per node: 1 if it has served without a working replica, so that it alone has the writes from that time. */
  readonly ahead: Int32Array;
}

/**
 * Tracks which node alone has the newest writes. A server that continues without its standby accumulates unreplicated
 * writes. If it fails too and the standby returns first, some platforms promote the standby anyway and lose those
 * writes, while others wait for the server. Once both work, both have everything; catch-up time is not modeled.
 */
export const unreplicatedWritesMechanism: ClusterMechanism = {
  name: "unreplicatedWrites",
  build({ config: { replication } }) {
    if (!replication?.stale) return undefined;
    return {
      fields: { node: { ahead: "value" } },
      bind(context) {
        const self: Writes = { ahead: context.view("node", "ahead"), ...context };
        return {
          onSignal: {
            settled() {
              checkDestroyed(self);
              if (self.nodes.count[ACTIVE]! > 0) trackServer(self);
            },
          },
          onGate: { lacksLatestWrites: (node) => replication.stale === "waits" && findNodeAhead(self, node) >= 0 },
        };
      },
    };
  },
};

/** Returns a failed node that has writes which this node lacks, or −1 if there is none. */
function findNodeAhead({ ahead, nodes }: Writes, node: NodeId): NodeId {
  let other = ahead.indexOf(1);
  while (other >= 0 && (other === node || nodes.role[other]! < LOST)) other = ahead.indexOf(1, other + 1);
  return other;
}

/**
 * Updates the state while a node serves: a failed node's unreplicated writes are lost, and any working standby has the
 * server's writes.
 */
function trackServer(self: Writes): void {
  const { ahead, nodes, work } = self;
  const server = nodes.role.indexOf(ACTIVE);
  const lost = findNodeAhead(self, server);
  if (lost >= 0) loseWrites(self, lost);
  const hasCopy = nodes.role.some((role, node) => role < LOST && node !== server);
  if (hasCopy) ahead.fill(0);
  else if (work.halted[0] === 0) ahead[server] = 1;
}

/** Loses the unreplicated writes of a node whose failure domain was destroyed, since it returns empty. */
function checkDestroyed(self: Writes): void {
  const { ahead, gates } = self;
  const node = ahead.indexOf(1);
  if (node < 0 || !gates.isDestroyed(node)) return;
  if (isAllDataDestroyed(self)) ahead[node] = 0;
  else loseWrites(self, node);
}

/** Returns whether a failure domain that held every node was destroyed. That already counts as the loss of all data. */
function isAllDataDestroyed({ cluster: { config, nodes }, gates }: Writes): boolean {
  const { sites = [] } = config;
  return sites.some((_, domain) => gates.isDomainDestroyed(domain) && domainHoldsAllData(config, nodes, domain));
}

function loseWrites(self: Writes, node: NodeId): void {
  self.ahead[node] = 0;
  recordDataLoss(self, node, "alone", self.cluster.faultOrigin[self.nodes.fault[node]!]!);
}
