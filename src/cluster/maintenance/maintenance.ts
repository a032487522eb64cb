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
 * Planned work on nodes, one after another: a node hands over what it does where another one can take it, is down for a while, and
 * comes back. Nothing is begun while the service is out, or as many nodes are missing as may be away (one, unless told). All nodes fall due
 * together, so that those that stand by go first and the service moves no more than it must; but parts are due when those of their own node
 * are old, or one of them has failed.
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
      /** Which of the nodes that are due is next? */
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

/** Work on a node is over, or not needed any more. The last one of a round is followed by the time until the next. */
function nothingDue(own: Maintenance, upkeep: number): void {
  const plan = planOf(own, upkeep);
  const wasAhead = own.state[upkeep] === AHEAD;
  own.state[upkeep] = AHEAD;
  own.windowCloses.cancel(upkeep);
  const { every, replaces } = own.plans[plan]!;
  if (every && replaces.length > 0) own.partsOld.start(upkeep, every);
  if (hasRounds(own, plan) && !wasAhead && upkeepsOf(own, plan).every((state) => state === AHEAD)) nextRound(own, plan);
}

/** A failed part can be replaced as soon as its node may be taken down; all of its kind are that have failed by then. */
function partReady(own: Maintenance, node: NodeId, fault: FaultId): void {
  const upkeep = own.plans.findIndex(({ mends }) => mends === fault) * own.cluster.nodes + node;
  if (own.state[upkeep] === AHEAD) own.state[upkeep] = DUE;
}

const nextRound = ({ workDue, plans }: Maintenance, plan: number): void => workDue.start(plan, plans[plan]!.every!);

const planOf = ({ cluster }: Maintenance, upkeep: number): number => Math.floor(upkeep / cluster.nodes);

/** Does a plan fall due on all nodes together? */
const hasRounds = ({ plans }: Maintenance, plan: number): boolean =>
  plans[plan]!.every !== undefined && plans[plan]!.replaces.length === 0;

/** How a plan stands with each node. */
const upkeepsOf = ({ state, cluster: { nodes } }: Maintenance, plan: number): Int32Array =>
  state.subarray(plan * nodes, (plan + 1) * nodes);

/** After every activity: may work begin that is due? It does so once all that follows from this activity is done. */
function look(own: Maintenance): void {
  const draining = own.state.indexOf(DRAINING);
  if (draining >= 0 ? !isEmptied(own, draining) : mayBegin(own).length === 0) return;
  own.begins.cancel(0);
  own.begins.start(0, AT_ONCE);
}

/** A node that is drained: is it empty, or lost meanwhile? Else more of what it holds may move now. */
function isEmptied(own: Maintenance, upkeep: number): boolean {
  const { cluster, nodes, gates, signals, first } = own;
  const node: NodeId = upkeep % cluster.nodes;
  if (nodes.role[node] !== IDLE || !gates.isToBeDrained(node)) return true;
  signals.drains(node, first + planOf(own, upkeep));
  return !gates.isToBeDrained(node);
}

/** Work begins on a node that is empty now; one that was lost meanwhile is due still. */
function takeDrained(own: Maintenance): void {
  const upkeep = own.state.indexOf(DRAINING);
  if (own.nodes.role[upkeep % own.cluster.nodes] === IDLE) take(own, upkeep);
  else own.state[upkeep] = DUE;
}

/** What is due and may begin now: while the service is up, and fewer nodes are missing than may be away. */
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

/** Does the service stay up without a node, or is it soon, on others? */
function isSpared(own: Maintenance, node: NodeId): boolean {
  const { cluster, nodes, work } = own;
  const { room, slots } = cluster.plant;
  const idle = nodes.count[IDLE]!;
  if (room !== undefined) return (idle - 1) * room >= slots;
  if (nodes.slotOf[node]! < 0 || (idle > 0 && !staysInPlace(own, node))) return true;
  return suffices(cluster, work, nodes.slotsIn[ACTIVE]! - 1);
}

/** Is a node down, or being emptied, for work that has waited for quiet hours? */
const isQuietWork = ({ state, plans, cluster: { nodes } }: Maintenance): boolean =>
  plans.some(({ inQuietHours }, plan) => {
    if (!inQuietHours) return false;
    for (let upkeep = plan * nodes; upkeep < (plan + 1) * nodes; upkeep++) if (state[upkeep]! > DUE) return true;
    return false;
  });

/** Of the nodes that are due one that stands by is taken, else one that serves; among equals none comes first. */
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

/** The node is taken down. */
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

/** A spare that failed unseen is found by whoever comes to work on it. */
function findBroken({ signals }: Maintenance, node: NodeId): void {
  signals.detectionOff(node);
  signals.nodeFound(node);
}

/** Nobody else could take what a node does: it goes on with it afterwards. Another site is not asked for so little. */
const staysInPlace = ({ cluster, nodes }: Maintenance, node: NodeId): boolean =>
  nodes.slotOf[node]! >= 0 && (!cluster.hasSpares || cluster.plant.recovery !== undefined);

/** The work on a node is over, or parts of it are new after a failure. */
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

/** Parts that have just been replaced need not be replaced soon. */
function renewed(own: Maintenance, node: NodeId, mode: FaultId): void {
  for (const plan of own.plans.keys()) if (own.renews[plan]![mode]) nothingDue(own, plan * own.cluster.nodes + node);
}

/** A new machine has nothing due. */
function replaced(own: Maintenance, node: NodeId): void {
  for (const plan of own.plans.keys()) nothingDue(own, plan * own.cluster.nodes + node);
}
