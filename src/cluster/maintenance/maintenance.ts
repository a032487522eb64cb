import { oneOf } from "../../kernel/assembly/part.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { ClusterPart } from "../clusterPart.js";
import type { FaultId, NodeId } from "../ids.js";
import { become } from "../node/nodes.js";
import { Mark, Role } from "../vocabulary.js";
import { isOut, suffices } from "../work/service.js";
import { attribute, isAttended, isPlanned, type Maintenance, Stand } from "./plannedDowntime.js";

const { ACTIVE, IDLE, LATENT, RESTARTING } = Role;
const { AHEAD, DUE, UNDER_WAY, OVERRUN, DRAINING } = Stand;
const AT_ONCE = immediate();

/**
 * Rolling maintenance. Each node hands its work to another if possible, goes down for a time and returns. No work
 * starts while the service is down or while the allowed number of nodes (default 1) is already missing. All nodes
 * become due together, so standbys go first and the service moves no more than necessary. Component replacements are
 * the exception: they are due per node, by age or after a failure.
 */
export const maintenance: ClusterPart = {
  name: "maintenance",
  faults: ({ maintenance: plans = [] }) =>
    plans.map(({ origin, takes, moves }) => ({
      name: origin,
      disruption: "node",
      looksLike: "stop",
      detection: AT_ONCE,
      repair: takes,
      needsCrew: false,
      moves,
    })),
  build({ plant: { maintenance: plans = [] }, nodes, faults, faultOf }) {
    if (plans.length === 0) return undefined;
    const members = plans.flatMap((_, plan) => Array.from({ length: nodes }, (_, node) => ({ plan, node })));
    return {
      plans: true,
      groups: [
        { name: "round", size: plans.length, classes: [...plans.keys()], fields: {} },
        {
          name: "upkeep",
          size: members.length,
          within: "node",
          parent: members.map(({ node }) => node),
          classes: members.map(({ plan }) => plan),
          positions: members.map(({ plan, node }) => `node/${node}/upkeep/${plan}`),
          fields: { state: "value" },
        },
      ],
      activities: {
        workDue: { of: "round", clock: true },
        partsOld: { of: "upkeep", clock: true },
        workBegins: { of: "whole" },
        windowCloses: { of: "upkeep" },
      },
      /** Which of the due nodes goes next. */
      choices: { workTurn: { of: "whole" } },
      bind(bench) {
        const own: Maintenance = {
          plans,
          first: faultOf("maintenance"),
          renews: plans.map(({ replaces, mends }) =>
            faults.map(({ name }, f) => replaces.includes(name) || f === mends),
          ),
          state: bench.view("upkeep", "state"),
          workDue: bench.activity("workDue"),
          partsOld: bench.activity("partsOld"),
          begins: bench.activity("workBegins"),
          windowCloses: bench.activity("windowCloses"),
          turn: bench.choice("workTurn"),
          ...bench,
        };
        return {
          ends: {
            workDue: (plan) => void upkeepsOf(own, plan).fill(DUE),
            partsOld(upkeep) {
              own.state[upkeep] = DUE;
            },
            workBegins: () => (own.state.includes(DRAINING) ? takeDrained(own) : beginNext(own)),
            windowCloses(upkeep) {
              own.state[upkeep] = OVERRUN;
            },
          },
          hears: {
            begin() {
              for (const plan of plans.keys()) if (hasRounds(own, plan)) nextRound(own, plan);
              for (const upkeep of own.state.keys()) nothingDue(own, upkeep);
            },
            partReady: (node, fault) => partReady(own, node, fault),
            partsRenewed: (node, fault) => repaired(own, node, fault),
            nodeRenewed: (node) => replaced(own, node),
            settled: () => look(own),
          },
          answers: {
            isAttended: (node) => isAttended(own, node),
            isQuietWork: () => isQuietWork(own),
            isPlanned: (slot) => isPlanned(own, slot),
            attribute: (seconds, sums, from) => attribute(own, seconds, sums, from),
          },
        };
      },
    };
  },
};

/**
 * Marks work on a node as finished or no longer needed. The last node of a round starts the timer for the next round.
 */
function nothingDue(own: Maintenance, upkeep: number): void {
  const plan = planOf(own, upkeep);
  const wasAhead = own.state[upkeep] === AHEAD;
  own.state[upkeep] = AHEAD;
  own.windowCloses.cancel(upkeep);
  const { every, replaces } = own.plans[plan]!;
  if (every && replaces.length > 0) own.partsOld.start(upkeep, every);
  if (hasRounds(own, plan) && !wasAhead && upkeepsOf(own, plan).every((state) => state === AHEAD)) nextRound(own, plan);
}

/**
 * Makes the replacement of a failed component due as soon as its node may go down. All components of that kind that
 * have failed by then are replaced.
 */
function partReady(own: Maintenance, node: NodeId, fault: FaultId): void {
  const upkeep = own.plans.findIndex(({ mends }) => mends === fault) * own.cluster.nodes + node;
  if (own.state[upkeep] === AHEAD) own.state[upkeep] = DUE;
}

const nextRound = ({ workDue, plans }: Maintenance, plan: number): void => workDue.start(plan, plans[plan]!.every!);

const planOf = ({ cluster }: Maintenance, upkeep: number): number => Math.floor(upkeep / cluster.nodes);

/** Returns whether a plan becomes due on all nodes together. */
const hasRounds = ({ plans }: Maintenance, plan: number): boolean =>
  plans[plan]!.every !== undefined && plans[plan]!.replaces.length === 0;

/** Returns the state of a plan on each node. */
const upkeepsOf = ({ state, cluster: { nodes } }: Maintenance, plan: number): Int32Array =>
  state.subarray(plan * nodes, (plan + 1) * nodes);

/**
 * Checks after every activity whether due work can start. It starts once all consequences of this activity have been
 * handled.
 */
function look(own: Maintenance): void {
  const draining = own.state.indexOf(DRAINING);
  if (draining >= 0 ? !isEmptied(own, draining) : mayBegin(own).length === 0) return;
  own.begins.cancel(0);
  own.begins.start(0, AT_ONCE);
}

/** Returns whether a draining node is empty or has failed meanwhile. Otherwise first moves whatever may move now. */
function isEmptied(own: Maintenance, upkeep: number): boolean {
  const { cluster, nodes, gates, signals, first } = own;
  const node: NodeId = upkeep % cluster.nodes;
  if (nodes.role[node] !== IDLE || !gates.isToBeDrained(node)) return true;
  signals.drains(node, first + planOf(own, upkeep));
  return !gates.isToBeDrained(node);
}

/** Starts work on a node that has been drained. If it failed meanwhile, the work stays due. */
function takeDrained(own: Maintenance): void {
  const upkeep = own.state.indexOf(DRAINING);
  if (own.nodes.role[upkeep % own.cluster.nodes] === IDLE) take(own, upkeep);
  else own.state[upkeep] = DUE;
}

/**
 * Returns the due tasks that may start now. The service must be up, and fewer nodes may be missing than the plan
 * allows.
 */
function mayBegin(own: Maintenance): number[] {
  const { cluster, nodes, work, state, plans } = own;
  if (!state.includes(DUE) || work.halted[0] !== 0 || isOut(cluster, nodes, work)) return [];
  const isThere = (role: number) => role === ACTIVE || role === IDLE || role === LATENT;
  const { count } = nodes;
  const away = cluster.nodes - count[ACTIVE]! - count[IDLE]! - count[LATENT]!;
  if (plans.every(({ atOnce }) => away >= atOnce)) return [];
  return [...state.keys()].filter((upkeep) => {
    const node: NodeId = upkeep % cluster.nodes;
    if (state[upkeep] !== DUE || !isThere(nodes.role[node]!)) return false;
    return away === 0 || (away < plans[planOf(own, upkeep)]!.atOnce && isSpared(own, node));
  });
}

/** Returns whether the service stays up without a node, or soon comes back up on others. */
function isSpared(own: Maintenance, node: NodeId): boolean {
  const { cluster, nodes, work } = own;
  const { room, slots } = cluster.plant;
  const idle = nodes.count[IDLE]!;
  if (room !== undefined) return (idle - 1) * room >= slots;
  if (nodes.slotOf[node]! < 0 || (idle > 0 && !staysInPlace(own, node))) return true;
  return suffices(cluster, work, nodes.slotsIn[ACTIVE]! - 1);
}

/** Returns whether some node is down or draining for work that waited for off-peak hours. */
const isQuietWork = ({ state, plans, cluster: { nodes } }: Maintenance): boolean =>
  plans.some(({ inQuietHours }, plan) => {
    if (!inQuietHours) return false;
    for (let upkeep = plan * nodes; upkeep < (plan + 1) * nodes; upkeep++) if (state[upkeep]! > DUE) return true;
    return false;
  });

/** Starts work on one due node, preferring a standby to a serving node. Ties are broken at random. */
function beginNext(own: Maintenance): void {
  const { nodes, cluster, gates, turn } = own;
  const due = mayBegin(own);
  const isIdle = (node: NodeId) => nodes.slotOf[node]! < 0 && gates.load(node) === 0;
  const idle = due.filter((upkeep) => isIdle(upkeep % cluster.nodes));
  const next = oneOf(turn, 0, idle.length > 0 ? idle : due);
  if (next !== undefined) begin(own, next);
}

function begin(own: Maintenance, upkeep: number): void {
  const { cluster, nodes, gates, state } = own;
  const node: NodeId = upkeep % cluster.nodes;
  if (nodes.role[node] === LATENT) return findBroken(own, node);
  if (gates.isToBeDrained(node)) state[upkeep] = DRAINING;
  else take(own, upkeep);
}

/** Takes a node down for maintenance. */
function take(own: Maintenance, upkeep: number): void {
  const { cluster, nodes, signals, state, plans, first } = own;
  const node: NodeId = upkeep % cluster.nodes;
  const plan = planOf(own, upkeep);
  state[upkeep] = UNDER_WAY;
  const { window } = plans[plan]!;
  if (window) own.windowCloses.start(upkeep, window);
  own.mark(Mark.PLANNED, 0);
  signals.nodeStops(node, cluster.originOf[first + plan]!);
  nodes.fault[node] = first + plan;
  if (staysInPlace(own, node)) become(nodes, node, RESTARTING);
  else {
    signals.nodeGone(node, cluster.faults[first + plan]!.takeover);
    signals.nodeOff(node);
  }
  signals.toRepair(node);
}

/** Detects a spare's latent failure when maintenance starts on it. */
function findBroken({ signals }: Maintenance, node: NodeId): void {
  signals.detectionOff(node);
  signals.nodeFound(node);
}

/**
 * Returns whether a node keeps its slot during maintenance because no other node can take it. Maintenance never causes
 * a site failover.
 */
const staysInPlace = ({ cluster, nodes }: Maintenance, node: NodeId): boolean =>
  nodes.slotOf[node]! >= 0 && (!cluster.hasSpares || cluster.plant.recovery !== undefined);

/** Handles the end of maintenance on a node, or the renewal of its components after a failure. */
function repaired(own: Maintenance, node: NodeId, fault: FaultId): void {
  const plan = fault - own.first;
  if (plan < 0 || plan >= own.plans.length) return renewed(own, node, fault);
  nothingDue(own, plan * own.cluster.nodes + node);
  const { mends } = own.plans[plan]!;
  if (mends !== undefined) return own.signals.partsRenewed(node, mends);
  for (const [mode, isNew] of own.renews[plan]!.entries()) {
    if (!isNew) continue;
    own.signals.modeRenewed(node, mode);
    renewed(own, node, mode);
  }
}

/** Restarts the replacement timers of components that have just been replaced. */
function renewed(own: Maintenance, node: NodeId, mode: FaultId): void {
  for (const plan of own.plans.keys()) if (own.renews[plan]![mode]) nothingDue(own, plan * own.cluster.nodes + node);
}

/** Clears all due work on a new machine. */
function replaced(own: Maintenance, node: NodeId): void {
  for (const plan of own.plans.keys()) nothingDue(own, plan * own.cluster.nodes + node);
}
