import type { Cluster } from "../../src/cluster/cluster.js";
import type { ClusterWorld } from "../../src/cluster/clusterWorld.js";
import type { Plant } from "../../src/cluster/plant.js";
import { Role } from "../../src/cluster/vocabulary.js";

/** The counts and rewards of a cluster's world, recomputed from its nodes, components and slots. */
export interface Counted {
  readonly status: "up" | "degraded" | "out";
  /** True if too few nodes serve, regardless of anything that halts them all. */
  readonly isShort: boolean;
  readonly served: number;
  readonly serviceDown: number;
  readonly nodesUp: number;
}

const countWhere = (cells: Int32Array, holds: (value: number, index: number) => boolean): number =>
  [...cells].filter(holds).length;

/** Returns the state and the slot of each holder: per node, or per berth if nodes host several slots. */
function holdings({ room }: Plant, world: ClusterWorld): { readonly doing: Int32Array; readonly held: Int32Array } {
  if (room === undefined) return { doing: world.nodes.role, held: world.nodes.slotOf };
  return { doing: world.view("place", "state"), held: world.view("place", "slot") };
}

/** Computes the model's reward variables independently, by scanning every node. */
export function countByScanning({ plant }: Cluster, world: ClusterWorld): Counted {
  const { role } = world.nodes;
  const { doing, held } = holdings(plant, world);
  const serving = countWhere(doing, (r) => r === Role.ACTIVE);
  const unseen = countWhere(doing, (r, place) => r === Role.LOST && held[place] >= 0);
  const { demand, capacityPerNode, minimum } = plant.load ?? { demand: plant.need, capacityPerNode: 1, minimum: 0 };
  const carried = Math.min(serving / Math.max(1, serving + unseen), (serving * capacityPerNode) / demand);
  const each = plant.hosting === "each";
  const isHalted = world.work.halted[0] > 0;
  const served = isHalted ? 0 : each ? serving / plant.slots : carried;
  const cannotCarry = !each && serving * capacityPerNode < minimum * demand;
  const isShort = serving < plant.need || cannotCarry;
  const status = isHalted || isShort ? "out" : served < 1 ? "degraded" : "up";
  return {
    status,
    isShort,
    served: each || status !== "out" ? served : 0,
    serviceDown: each ? 1 - served : status === "out" ? 1 : 0,
    nodesUp: countWhere(role, (r) => r < Role.LOST),
  };
}
