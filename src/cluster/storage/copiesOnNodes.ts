import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { scaleDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ClusterConfig } from "../clusterConfig.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import { isNodeInDomain } from "../failureDomains/failureDomainSpec.js";
import type { Place } from "../failureDomains/place.js";
import { countLostReplicas } from "../failureDomains/replicaSpread.js";
import type { NodeId } from "../ids.js";
import type { CompiledNodeFault } from "../node/faultDefinitions.js";
import { countDownNodes, isHostDown } from "../node/hostState.js";
import type { CephLayout, StorageHosts, StorageShortage } from "./storageHostsSpec.js";
import type { NodeRebuildSpec } from "./storageSection.js";

/** Where a node's copies are: on that node, being rebuilt on other nodes, or on those. */
export const CopyState = { ON_NODE: 0, REBUILDING: 1, REBUILT: 2 } as const;
const { ON_NODE, REBUILDING, REBUILT } = CopyState;

/** The shortages, from the mildest to the worst. */
const SHORTAGES = [undefined, "copies", "votes"] as const;

interface Copies {
  readonly context: ClusterMechanismContext;
  readonly hosts: StorageHosts;
  /** A single cell: the number of storage units on the nodes that have failed by themselves. */
  readonly missingUnits: Int32Array;
  /** Per node: its `CopyState`. Empty if no copy is ever rebuilt. */
  readonly state: Int32Array;
}

/**
 * Storage that is lost together with some of the nodes. This mechanism says when it has too few copies or votes.
 *
 * Ceph also rebuilds the copies of a node that is down on the other nodes of its zone, after which that node no longer counts
 * as a lost copy. Its monitor is not replaced. A rebuild runs only while the storage accepts writes and the zone has enough
 * working nodes, and starts anew after an interruption. A node that returns has its copies back at once, because the
 * others keep theirs until it has caught up. A node that is only cut off is not rebuilt.
 *
 * The remaining disks are assumed to have room for the copies. An operator is assumed to mark a node out if Ceph does
 * not, as when a quarter of the disks are out already (mon_osd_min_in_ratio).
 */
export const copiesOnNodesMechanism: ClusterMechanism = {
  name: "copies",
  build({ config }) {
    const hosts = config.requiredNodes?.copies;
    if (!hosts) return undefined;
    const rebuild = hosts.layout && config.storage!.nodeRebuild;
    const time = rebuild && sumRebuildTime(rebuild, config);
    return {
      ...(rebuild && {
        fields: { node: { copies: "value" }, whole: { nodesWithoutCopies: "label" } },
        activities: { copiesRebuilt: { of: "node" } },
      }),
      bind(context) {
        const self: Copies = {
          context,
          hosts,
          missingUnits: config.storage?.isOnNodes ? context.view("storage", "missing") : new Int32Array(1),
          state: rebuild ? context.view("node", "copies") : new Int32Array(0),
        };
        const onGate = { findStorageShortage: () => findShortage(self) };
        if (!rebuild) return { onGate };
        const rebuilds: Rebuilds = {
          activity: context.activity("copiesRebuilt"),
          time: time!,
          outlastsWait: context.cluster.faults.map((fault) => mayOutlast(fault, rebuild.wait)),
          nodesWithoutCopies: context.view("whole", "nodesWithoutCopies"),
        };
        return {
          onGate,
          onSignal: { settled: () => reviewRebuilds(self, rebuilds) },
          onComplete: {
            copiesRebuilt(node) {
              self.state[node] = REBUILT;
            },
          },
        };
      },
    };
  },
};

interface Rebuilds {
  readonly activity: ActivityHandle;
  /** From the loss of a node until its copies are on others. */
  readonly time: Distribution;
  /** Per fault: whether it can keep a node down until it is marked out. */
  readonly outlastsWait: readonly boolean[];
  /** A single cell: the number of nodes whose copies are being rebuilt or have been. */
  readonly nodesWithoutCopies: Int32Array;
}

/** Returns the time from the loss of a node until its copies are rebuilt. Each service has data of its own. */
function sumRebuildTime({ wait, copy, load }: NodeRebuildSpec, { hosting, slots }: ClusterConfig): Distribution {
  const factor = load * (hosting === "each" ? slots : 1);
  return sumDistributions([wait, factor > 1 && copy.mean > 0 ? scaleDistribution(copy, factor) : copy]);
}

/** A reboot starts no rebuild, which spares the solvers a timer that hardly ever expires. Nor does maintenance (`noout`). */
const mayOutlast = ({ needsCrew, lifts, isGraceful, repair }: CompiledNodeFault, wait: Distribution): boolean =>
  needsCrew || lifts || (!isGraceful && repair.mean >= wait.mean);

/** A unit that has failed by itself is taken to be on a host that is up, and to share data with those that are lost. */
function findShortage(self: Copies): StorageShortage | undefined {
  const { context, hosts, missingUnits } = self;
  const { places, spare, layout } = hosts;
  const lost = context.gates.countLostPlaces(places);
  if (lost === 0) return undefined;
  if (!layout) return lost + missingUnits[0]! > spare ? "copies" : undefined;
  if (lost + missingUnits[0]! <= spare && layout.monitors.places.length === places.length) return undefined;
  return SHORTAGES[context.gates.rateLostPlaces((isLost) => SHORTAGES.indexOf(judgeLayout(self, layout, isLost)))];
}

function judgeLayout(
  { hosts, state, missingUnits }: Copies,
  { copies, monitors }: CephLayout,
  isLost: (place: Place) => boolean,
): StorageShortage | undefined {
  if (monitors.places.filter(isLost).length > monitors.spare) return "votes";
  const lost = countLostReplicas(copies, (node) => state[node] === REBUILT || !isLost(hosts.places[node]!));
  return lost > 0 && lost + missingUnits[0]! > copies.spare ? "copies" : undefined;
}

/** Gives the nodes that are back their copies, and starts or cancels the rebuilds of those that are down. */
function reviewRebuilds(self: Copies, { activity, time, outlastsWait, nodesWithoutCopies }: Rebuilds): void {
  const { context, state } = self;
  const { cluster, nodes } = context;
  if (nodesWithoutCopies[0] === 0 && countDownNodes(context) === 0) return;
  const reset = (node: NodeId) => {
    if (state[node] === REBUILDING) activity.cancel(node);
    state[node] = ON_NODE;
    nodesWithoutCopies[0]!--;
  };
  let running = 0;
  for (let node = 0; node < cluster.nodes; node++) {
    if (state[node] === ON_NODE) continue;
    if (!isHostDown(context, node) || (state[node] === REBUILDING && !canRebuild(self, node))) reset(node);
    else if (state[node] === REBUILDING) running++;
  }
  for (let node = 0; node < cluster.nodes && running < cluster.config.storage!.rebuilds; node++) {
    const needsRebuild = state[node] === ON_NODE && isHostDown(context, node) && outlastsWait[nodes.fault[node]!];
    if (!needsRebuild || !canRebuild(self, node)) continue;
    state[node] = REBUILDING;
    nodesWithoutCopies[0]!++;
    running++;
    activity.start(node, time);
  }
}

/** Checks whether the storage accepts writes, and a node's zone has a working node for each copy that it may hold. */
function canRebuild(self: Copies, node: NodeId): boolean {
  const { places, layout } = self.hosts;
  const { zones, extra, extraPerZone } = layout!.copies;
  const { first, end, base } = zones.find((zone) => isNodeInDomain(zone, node))!;
  const peers = places.slice(first, end);
  const maxLost = peers.length - base - Math.min(extra, extraPerZone);
  const isBlocked = (isLost: (place: Place) => boolean) =>
    peers.filter(isLost).length > maxLost || judgeLayout(self, layout!, isLost) !== undefined;
  return self.context.gates.rateLostPlaces((isLost) => (isBlocked(isLost) ? 1 : 0)) === 0;
}
