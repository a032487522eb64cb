import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { CompiledCluster } from "../compiledCluster.js";
import type { NodeId } from "../ids.js";
import { repairWaitsForWorkingHours } from "../node/faultDefinitions.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { takeFifoSequenceNumber } from "../service/workSlotStates.js";

/** The repair crews and the nodes that wait for them. */
interface Repair extends ClusterMechanismContext {
  readonly repair: ActivityHandle;
  /**
   * The number of crews in each pool, the pool that repairs each node, and the specialist pool for each fault (−1 for
   * none).
   */
  readonly crews: readonly number[];
  readonly poolOf: Int32Array;
  readonly specialistPool: Int32Array;
  /** Per node: its position in its pool's queue (0 if not queued). Per pool: the busy crews and the queued nodes. */
  readonly turn: Int32Array;
  readonly busy: Int32Array;
  readonly queued: Int32Array;
}

/** Repairs failed nodes. Crews serve them first come, first served; a repair that needs no crew starts at once. */
export const repairMechanism: ClusterMechanism = {
  name: "repair",
  build(cluster) {
    const { crews, poolOf, specialistPool } = buildCrewPools(cluster);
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
      bind(context) {
        const { view } = context;
        const dedicated: Repair = {
          crews,
          poolOf,
          specialistPool,
          repair: context.activity("repair"),
          turn: view("node", "turn"),
          busy: view("pool", "busy"),
          queued: view("pool", "queued"),
          ...context,
        };
        return {
          onComplete: {
            repair(node) {
              if (context.gates.didRepairSucceed(node)) finishRepair(dedicated, node);
            },
          },
          onSignal: {
            repairRequested: (node) => requestRepair(dedicated, node),
            repairSuspended: (node) => suspendRepair(dedicated, node),
            faultCleared(node) {
              dedicated.repair.cancel(node);
              finishRepair(dedicated, node);
            },
            crewSpeedChanged: (speed) => setRepairSpeed(dedicated, speed),
            sparePartsArrived() {
              for (const pool of crews.keys()) dispatchCrews(dedicated, pool);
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
export function buildCrewPools({
  config,
  nodes,
  faults,
}: CompiledCluster): Pick<Repair, "crews" | "poolOf" | "specialistPool"> {
  const { crews, membership, sites = [] } = config;
  const pools = [crews];
  const poolOf = new Int32Array(nodes);
  let first = 0;
  for (const rack of membership?.network.racks ?? []) {
    if (rack.crews !== undefined) poolOf.fill(pools.push(rack.crews) - 1, first, first + rack.nodes);
    first += rack.nodes;
  }
  for (const { crews: dedicated, first, end } of sites)
    if (dedicated !== undefined) poolOf.fill(pools.push(dedicated) - 1, first, end);
  const skills = new Map<string, number>();
  const specialistPool = Int32Array.from(faults, ({ name, crews: dedicated }) => {
    if (dedicated === undefined) return -1;
    // Node classes may have different crews for failure modes of the same name.
    const skill = `${dedicated} for ${name}`;
    if (!skills.has(skill)) skills.set(skill, pools.push(dedicated) - 1);
    return skills.get(skill)!;
  });
  return { crews: pools, poolOf, specialistPool };
}

/** Returns the pool whose crews repair a failed node. */
function findPool({ nodes, poolOf, specialistPool }: Repair, node: NodeId): number {
  const pool = specialistPool[nodes.fault[node]!]!;
  return pool < 0 ? poolOf[node]! : pool;
}

/**
 * Sends a node that is declared down to repair: at once if no crew is needed, otherwise when one is free. If repair is
 * not possible now, it must be requested again later.
 */
function requestRepair(dedicated: Repair, node: NodeId): void {
  const { cluster, nodes, work, gates, turn, queued } = dedicated;
  if (!gates.mayRepair(node)) return;
  if (!cluster.faults[nodes.fault[node]!]!.needsCrew) return startRepair(dedicated, node);
  const pool = findPool(dedicated, node);
  if (queued[pool] === 0 && canDispatch(dedicated, pool)) return sendCrew(dedicated, node, pool);
  turn[node] = takeFifoSequenceNumber(work, queued.length === 1 && queued[0] === 0);
  queued[pool]!++;
}

/** Cancels a node's repair or its wait for a crew, and frees the crew. */
function suspendRepair(dedicated: Repair, node: NodeId): void {
  const { cluster, nodes, turn, busy, queued } = dedicated;
  const pool = findPool(dedicated, node);
  dedicated.repair.cancel(node);
  if (turn[node]! > 0) {
    turn[node] = 0;
    queued[pool]!--;
  } else if (cluster.faults[nodes.fault[node]!]!.needsCrew) busy[pool]!--;
  dispatchCrews(dedicated, pool);
}

/** Sends each free crew of a pool to the longest-waiting node, as long as there are spare parts. */
function dispatchCrews(dedicated: Repair, pool: number): void {
  while (dedicated.queued[pool]! > 0 && canDispatch(dedicated, pool)) {
    const node = firstInQueue(dedicated, pool);
    dedicated.turn[node] = 0;
    dedicated.queued[pool]!--;
    sendCrew(dedicated, node, pool);
  }
}

/** Returns whether a pool has an idle crew and a spare part is available. */
const canDispatch = ({ crews, busy, gates }: Repair, pool: number): boolean =>
  busy[pool]! < crews[pool]! && gates.hasSparePart();

function sendCrew(dedicated: Repair, node: NodeId, pool: number): void {
  dedicated.busy[pool]!++;
  startRepair(dedicated, node);
  dedicated.signals.crewRepairStarted(node);
}

function startRepair({ cluster, nodes, gates, repair }: Repair, node: NodeId): void {
  const fault = cluster.faults[nodes.fault[node]!]!;
  repair.start(node, fault.repair, repairWaitsForWorkingHours(fault) ? gates.crewSpeed() : 1);
}

/** Pauses or resumes the repairs in progress when working hours end or begin. */
function setRepairSpeed({ cluster, nodes, repair }: Repair, speed: number): void {
  for (const [node, fault] of nodes.fault.entries()) {
    if (fault >= 0 && repairWaitsForWorkingHours(cluster.faults[fault]!)) repair.scale(node, speed);
  }
}

function firstInQueue(dedicated: Repair, pool: number): NodeId {
  const { turn } = dedicated;
  let first = -1;
  for (let node = 0; node < turn.length; node++) {
    const ticket = turn[node]!;
    if (ticket > 0 && findPool(dedicated, node) === pool && (first < 0 || ticket < turn[first]!)) first = node;
  }
  return first;
}

/** Completes a successful repair: the failed mode is renewed, the node recovers and its crew takes the next node. */
function finishRepair(dedicated: Repair, node: NodeId): void {
  const { cluster, nodes, work, signals } = dedicated;
  const { mode, needsCrew, replaces } = cluster.faults[nodes.fault[node]!]!;
  const holdsSlot = nodes.slotOf[node]! >= 0 || dedicated.gates.hostedLoad(node) > 0;
  const asBefore = holdsSlot && nodes.role[node] === NodeRole.RESTARTING && work.unfinished[node] === 0;
  const pool = findPool(dedicated, node);
  if (needsCrew) dedicated.busy[pool]!--;
  nodes.fault[node] = -1;
  work.unfinished[node] = 0;
  signals.nodeRecovered(node, asBefore);
  if (replaces) signals.nodeRenewed(node);
  else signals.componentsRenewed(node, mode);
  dispatchCrews(dedicated, pool);
}
