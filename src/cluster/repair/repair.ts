import type { Activity } from "../../kernel/assembly/part.js";
import type { Cluster } from "../cluster.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { keepsHours } from "../node/fault.js";
import { Role } from "../vocabulary.js";
import { lastPlace } from "../work/work.js";

/** The repair crews and the nodes that wait for them. */
interface Repair extends ClusterBench {
  readonly repair: Activity;
  /**
   * The number of crews in each pool, the pool that repairs each node, and the specialist pool for each fault (−1 for
   * none).
   */
  readonly crews: readonly number[];
  readonly poolOf: Int32Array;
  readonly experts: Int32Array;
  /** Per node: its position in its pool's queue (0 if not queued). Per pool: the busy crews and the queued nodes. */
  readonly turn: Int32Array;
  readonly busy: Int32Array;
  readonly queued: Int32Array;
}

/** Repairs failed nodes. Crews serve them first come, first served; a repair that needs no crew starts at once. */
export const repair: ClusterPart = {
  name: "repair",
  build(cluster) {
    const { crews, poolOf, experts } = crewPools(cluster);
    return {
      fields: { node: { turn: "rank" } },
      groups: [
        {
          name: "pool",
          size: crews.length,
          classes: crews.map((_, pool) => pool),
          fields: { busy: "value", queued: "label" },
        },
      ],
      activities: { repair: { of: "node" } },
      bind(bench) {
        const { view } = bench;
        const own: Repair = {
          crews,
          poolOf,
          experts,
          repair: bench.activity("repair"),
          turn: view("node", "turn"),
          busy: view("pool", "busy"),
          queued: view("pool", "queued"),
          ...bench,
        };
        return {
          ends: {
            repair(node) {
              if (bench.gates.isMended(node)) repaired(own, node);
            },
          },
          hears: {
            toRepair: (node) => toRepair(own, node),
            repairHalted: (node) => halted(own, node),
            repairOff(node) {
              own.repair.cancel(node);
              repaired(own, node);
            },
            paceTurned: (speed) => goOnAt(own, speed),
            partsCame() {
              for (const pool of crews.keys()) dispatchCrews(own, pool);
            },
          },
        };
      },
    };
  },
};

/**
 * Builds one shared pool of crews, plus one for each rack, failure domain and failure mode that has dedicated crews.
 */
export function crewPools({ plant, nodes, faults }: Cluster): Pick<Repair, "crews" | "poolOf" | "experts"> {
  const { crews, membership, sites = [] } = plant;
  const pools = [crews];
  const poolOf = new Int32Array(nodes);
  let first = 0;
  for (const rack of membership?.network.racks ?? []) {
    if (rack.crews !== undefined) poolOf.fill(pools.push(rack.crews) - 1, first, first + rack.nodes);
    first += rack.nodes;
  }
  for (const { crews: own, first, end } of sites) if (own !== undefined) poolOf.fill(pools.push(own) - 1, first, end);
  const skills = new Map<string, number>();
  const experts = Int32Array.from(faults, ({ name, crews: own }) => {
    if (own === undefined) return -1;
    // Node classes may have different crews for failure modes of the same name.
    const skill = `${own} for ${name}`;
    if (!skills.has(skill)) skills.set(skill, pools.push(own) - 1);
    return skills.get(skill)!;
  });
  return { crews: pools, poolOf, experts };
}

/** Returns the pool whose crews repair a failed node. */
function poolFor({ nodes, poolOf, experts }: Repair, node: NodeId): number {
  const pool = experts[nodes.fault[node]!]!;
  return pool < 0 ? poolOf[node]! : pool;
}

/**
 * Sends a node that is declared down to repair: at once if no crew is needed, otherwise when one is free. If repair is
 * not possible now, it must be requested again later.
 */
function toRepair(own: Repair, node: NodeId): void {
  const { cluster, nodes, work, gates, turn, queued } = own;
  if (!gates.mayRepair(node)) return;
  if (!cluster.faults[nodes.fault[node]!]!.needsCrew) return startRepair(own, node);
  const pool = poolFor(own, node);
  if (queued[pool] === 0 && isFree(own, pool)) return sendCrew(own, node, pool);
  turn[node] = lastPlace(work, queued.length === 1 && queued[0] === 0);
  queued[pool]!++;
}

/** Cancels a node's repair or its wait for a crew, and frees the crew. */
function halted(own: Repair, node: NodeId): void {
  const { cluster, nodes, turn, busy, queued } = own;
  const pool = poolFor(own, node);
  own.repair.cancel(node);
  if (turn[node]! > 0) {
    turn[node] = 0;
    queued[pool]!--;
  } else if (cluster.faults[nodes.fault[node]!]!.needsCrew) busy[pool]!--;
  dispatchCrews(own, pool);
}

/** Sends each free crew of a pool to the longest-waiting node, as long as there are spare parts. */
function dispatchCrews(own: Repair, pool: number): void {
  while (own.queued[pool]! > 0 && isFree(own, pool)) {
    const node = firstInQueue(own, pool);
    own.turn[node] = 0;
    own.queued[pool]!--;
    sendCrew(own, node, pool);
  }
}

/** Returns whether a pool has an idle crew and a spare part is available. */
const isFree = ({ crews, busy, gates }: Repair, pool: number): boolean => busy[pool]! < crews[pool]! && gates.hasPart();

function sendCrew(own: Repair, node: NodeId, pool: number): void {
  own.busy[pool]!++;
  startRepair(own, node);
  own.signals.crewBegins(node);
}

function startRepair({ cluster, nodes, gates, repair }: Repair, node: NodeId): void {
  const fault = cluster.faults[nodes.fault[node]!]!;
  repair.start(node, fault.repair, keepsHours(fault) ? gates.pace() : 1);
}

/** Pauses or resumes the repairs in progress when working hours end or begin. */
function goOnAt({ cluster, nodes, repair }: Repair, speed: number): void {
  for (const [node, fault] of nodes.fault.entries()) {
    if (fault >= 0 && keepsHours(cluster.faults[fault]!)) repair.scale(node, speed);
  }
}

function firstInQueue(own: Repair, pool: number): NodeId {
  const { turn } = own;
  let first = -1;
  for (let node = 0; node < turn.length; node++) {
    const place = turn[node]!;
    if (place > 0 && poolFor(own, node) === pool && (first < 0 || place < turn[first]!)) first = node;
  }
  return first;
}

/** Completes a successful repair: the failed mode is renewed, the node recovers and its crew takes the next node. */
function repaired(own: Repair, node: NodeId): void {
  const { cluster, nodes, work, signals } = own;
  const { mode, needsCrew, replaces } = cluster.faults[nodes.fault[node]!]!;
  const holdsSlot = nodes.slotOf[node]! >= 0 || own.gates.load(node) > 0;
  const asBefore = holdsSlot && nodes.role[node] === Role.RESTARTING && work.unfinished[node] === 0;
  const pool = poolFor(own, node);
  if (needsCrew) own.busy[pool]!--;
  nodes.fault[node] = -1;
  work.unfinished[node] = 0;
  signals.nodeBack(node, asBefore);
  if (replaces) signals.nodeRenewed(node);
  else signals.partsRenewed(node, mode);
  dispatchCrews(own, pool);
}
