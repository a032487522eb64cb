import type { ClusterConfig } from "../../src/cluster/clusterConfig.js";
import type { ClusterWorld } from "../../src/cluster/clusterWorld.js";
import type { CompiledCluster } from "../../src/cluster/compiledCluster.js";
import { NodeRole } from "../../src/cluster/nodeRolesAndEventKinds.js";

/** The counts and rewards of a cluster's world, recomputed from its nodes, components and slots. */
export interface RecountedState {
  readonly status: "up" | "degraded" | "out";
  /** True if too few nodes serve, regardless of anything that halts them all. */
  readonly isShort: boolean;
  readonly served: number;
  readonly serviceDown: number;
  readonly nodesUp: number;
}

const countWhere = (cells: Int32Array, holds: (value: number, index: number) => boolean): number =>
  [...cells].filter(holds).length;

/** Returns the state and the slot of each holder: per node, or per pod position if nodes host several slots. */
function getHoldings(
  { room }: ClusterConfig,
  world: ClusterWorld,
): { readonly doing: Int32Array; readonly held: Int32Array } {
  if (room === undefined) return { doing: world.nodes.role, held: world.nodes.slotOf };
  return { doing: world.view("place", "state"), held: world.view("place", "slot") };
}

/** Computes the model's reward variables independently, by scanning every node. */
export function countByScanning({ config }: CompiledCluster, world: ClusterWorld): RecountedState {
  const { role } = world.nodes;
  const { doing, held } = getHoldings(config, world);
  const serving = countWhere(doing, (r) => r === NodeRole.ACTIVE);
  const unseen = countWhere(doing, (r, holder) => r === NodeRole.LOST && held[holder] >= 0);
  const { demand, capacityPerNode, minimum } = config.load ?? { demand: config.need, capacityPerNode: 1, minimum: 0 };
  const carried = Math.min(serving / Math.max(1, serving + unseen), (serving * capacityPerNode) / demand);
  const each = config.hosting === "each";
  const isHalted = world.work.halted[0] > 0;
  const served = isHalted ? 0 : each ? serving / config.slots : carried;
  const cannotCarry = !each && serving * capacityPerNode < minimum * demand;
  const isShort = serving < config.need || cannotCarry;
  const status = isHalted || isShort ? "out" : served < 1 ? "degraded" : "up";
  return {
    status,
    isShort,
    served: each || status !== "out" ? served : 0,
    serviceDown: each ? 1 - served : status === "out" ? 1 : 0,
    nodesUp: countWhere(role, (r) => r < NodeRole.LOST),
  };
}
