import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ClusterConfig } from "../clusterConfig.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import { mapNodesToZones } from "../failureDomains/failureDomainSpec.js";
import type { NodeId } from "../ids.js";
import type { CompiledNodeFault } from "../node/faultDefinitions.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { isZoneMostlyDown, type MassEvictionGuardSpec, mayEvictFromZone } from "./massEvictionGuard.js";

const { BROKEN } = NodeRole;

/**
 * The eviction state of a failed node's work: not yet cleared to leave, cleared to leave after a delay, or free to
 * leave.
 */
export const EvictionHoldState = { OPEN: 0, HELD: 1, RELEASED: 2 } as const;
const { OPEN, HELD, RELEASED } = EvictionHoldState;

interface Evictions extends ClusterMechanismContext {
  readonly rule: MassEvictionGuardSpec | undefined;
  /** Each node's `EvictionHoldState` and zone index. */
  readonly stay: Int32Array;
  readonly zoneOf: Int32Array;
  /** The number of slots on each node, if a node can hold several. */
  readonly held: Int32Array | undefined;
  readonly tolerated: ActivityHandle;
  readonly givenUp: ActivityHandle;
  /** Rate limiting, if nodes can fail together. `pausing` is 1 for each zone whose next eviction must wait. */
  readonly pacing?: {
    readonly pausing: Int32Array;
    readonly pauseEnds: ActivityHandle;
    readonly pause: Distribution;
    readonly slowPause: Distribution;
  };
}

/**
 * Keeps a failed node's work on it in case it returns: for the time that its fault specifies, or until an operator
 * confirms that it is gone. The eviction rule also keeps it there while most nodes of its zone, or all nodes, are down.
 * Nodes that fail together are evicted one after another. Without zones, all nodes count as one zone.
 */
export const evictionDelayMechanism: ClusterMechanism = {
  name: "evictions",
  build({ config, mayDelayEviction, nodes: count, faults }) {
    const { evictions: rule, sites } = config;
    if (!mayDelayEviction || !(rule || faults.some(({ held }) => held))) return undefined;
    const zoneOf = mapNodesToZones(sites, count);
    const paced = rule && hasCorrelatedFailures(config) ? rule : undefined;
    return {
      groups: paced ? [{ name: "zone", size: Math.max(...zoneOf) + 1, fields: { pausing: "value" } }] : [],
      fields: { node: { stay: "value" } },
      activities: {
        /** The toleration period for a failed node's work expires. */
        tolerated: { of: "node", reaction: true },
        /** An operator confirms that a node is permanently gone. */
        givenUp: { of: "node" },
        /** The next node of a zone may be evicted. */
        ...(paced && { pauseEnds: { of: "zone", reaction: true } }),
      },
      bind(context) {
        const self: Evictions = {
          rule,
          zoneOf,
          stay: context.view("node", "stay"),
          held: config.room === undefined ? undefined : context.view("node", "held"),
          tolerated: context.activity("tolerated"),
          givenUp: context.activity("givenUp"),
          ...(paced && {
            pacing: {
              pausing: context.view("zone", "pausing"),
              pauseEnds: context.activity("pauseEnds"),
              pause: deterministic({ value: paced.pause }),
              slowPause: deterministic({ value: paced.slowPause }),
            },
          }),
          ...context,
        };
        return {
          onGate: {
            mayEvict: (node) => mayEvict(self, node),
            keepsIncidentClass: (node) => holdsWork(self, node) && !mayEvict(self, node),
            // A replacement node is launched only once evicted work needs one.
            mayRepair: (node) => (self.stay[node] === HELD && getFault(self, node).replaces ? false : undefined),
            countHeldSlots: (byOperator) => countHeldSlots(self, byOperator),
          },
          onComplete: {
            tolerated: (node) => evict(self, node),
            givenUp: (node) => evict(self, node),
            ...(paced && {
              pauseEnds(zone: number) {
                self.pacing!.pausing[zone] = 0;
              },
            }),
          },
          onSignal: {
            nodeDeclaredDown(node) {
              if (holdsWork(self, node)) startHold(self, node);
              else if (self.stay[node] === OPEN || !getFault(self, node).held) pauseZone(self, node);
            },
            nodeRecovered(node) {
              self.tolerated.cancel(node);
              self.givenUp.cancel(node);
              self.stay[node] = OPEN;
            },
            settled: () => reviewHolds(self),
          },
        };
      },
    };
  },
};

/** Returns whether nodes can fail together. Otherwise two evictions hardly ever fall within the same few seconds. */
const hasCorrelatedFailures = ({ sites = [], commonCause, disruptions = [] }: ClusterConfig): boolean =>
  commonCause !== undefined ||
  sites.some(({ fails }) => fails) ||
  disruptions.some(({ perNode }) => perNode !== undefined);

const getFault = ({ cluster, nodes }: Evictions, node: NodeId): CompiledNodeFault =>
  cluster.faults[nodes.fault[node]!]!;
const holdsWork = ({ nodes, gates }: Evictions, node: NodeId): boolean =>
  nodes.slotOf[node]! >= 0 || gates.hostedLoad(node) > 0;
const isHeldForOperator = (self: Evictions, node: NodeId): boolean =>
  getFault(self, node).held === self.cluster.config.takeover.manual;

function mayEvict(self: Evictions, node: NodeId): boolean {
  if (self.stay[node] === RELEASED || self.gates.isAttended(node)) return true;
  return getFault(self, node).held === undefined && ruleAllowsEviction(self, node);
}

/**
 * Returns whether the eviction rule alone allows an eviction now. A controller that sees every node down assumes that
 * it is cut off itself, and evicts nothing.
 */
function ruleAllowsEviction(self: Evictions, node: NodeId): boolean {
  const { rule, pacing, zoneOf } = self;
  if (!rule) return true;
  return (
    pacing?.pausing[zoneOf[node]!] !== 1 && !areAllLost(self) && mayEvictFromZone(rule, countZoneLosses(self, node))
  );
}

const areAllLost = ({ cluster, nodes }: Evictions): boolean => nodes.count[BROKEN] === cluster.nodes;

/** Starts the waiting period for a failed node's work, if it can be evicted at all in the current state. */
function startHold(self: Evictions, node: NodeId): void {
  const { stay, givenUp, tolerated } = self;
  const { held } = getFault(self, node);
  const needsOperator = isHeldForOperator(self, node);
  if (!needsOperator && !ruleAllowsEviction(self, node)) return;
  if (!held) return evict(self, node);
  stay[node] = HELD;
  (needsOperator ? givenUp : tolerated).start(node, held);
  if (!needsOperator) pauseZone(self, node);
}

function evict(self: Evictions, node: NodeId): void {
  const { nodes, signals, stay } = self;
  const { mode, takeover, replaces } = getFault(self, node);
  const wasHeld = stay[node] === HELD;
  stay[node] = RELEASED;
  if (wasHeld) nodes.fault[node] = mode;
  signals.nodeDeclaredDown(node, takeover);
  if (wasHeld && replaces) signals.repairRequested(node);
}

/** Makes the next eviction in the node's zone wait. */
function pauseZone(self: Evictions, node: NodeId): void {
  const { rule, pacing, zoneOf } = self;
  const zone = zoneOf[node]!;
  if (!rule || !pacing || pacing.pausing[zone] === 1) return;
  pacing.pausing[zone] = 1;
  pacing.pauseEnds.start(zone, isZoneMostlyDown(rule, countZoneLosses(self, node)) ? pacing.slowPause : pacing.pause);
}

/**
 * Checks after every activity whether more evictions are now allowed, or none. A node that is already being replaced is
 * left as it is.
 */
function reviewHolds(self: Evictions): void {
  if (self.nodes.slotsByRole[BROKEN] === 0) return;
  if (self.rule && areAllLost(self)) return cancelHolds(self);
  for (const node of listHoldingNodes(self)) {
    const { held, replaces } = getFault(self, node);
    if (self.stay[node] === OPEN && !(held && replaces)) startHold(self, node);
  }
}

/** Cancels all pending evictions except those that wait for an operator. Their timers restart later. */
function cancelHolds(self: Evictions): void {
  const { stay, tolerated, signals } = self;
  for (const node of stay.keys()) {
    if (stay[node] !== HELD || isHeldForOperator(self, node)) continue;
    tolerated.cancel(node);
    stay[node] = OPEN;
    if (getFault(self, node).replaces) signals.repairRequested(node);
  }
}

/**
 * Counts the slots that remain on failed nodes for now, either until an operator confirms the loss or until they are
 * evicted automatically.
 */
function countHeldSlots(self: Evictions, byOperator: boolean): number {
  const { stay, held } = self;
  let slots = 0;
  for (let node = 0; node < stay.length; node++)
    if (stay[node] === HELD && isHeldForOperator(self, node) === byOperator) slots += held?.[node] ?? 1;
  return slots;
}

/**
 * Returns the size of a failed node's zone and how many of its nodes are down, counting this node even if it is not yet
 * declared down.
 */
function countZoneLosses({ nodes: { role }, zoneOf }: Evictions, node: NodeId): { size: number; lost: number } {
  let size = 0;
  let lost = 0;
  for (let other = 0; other < zoneOf.length; other++) {
    if (zoneOf[other] !== zoneOf[node]) continue;
    size++;
    if (other === node || role[other] === BROKEN) lost++;
  }
  return { size, lost };
}

/** Returns the failed nodes that still hold work, in an order that does not depend on their indices. */
function listHoldingNodes({ nodes, work, view, gates }: Evictions): NodeId[] {
  const { role, fault, slotOf } = nodes;
  const load = (node: NodeId) => (slotOf[node]! >= 0 ? 2 + work.origin[slotOf[node]!]! : gates.hostedLoad(node));
  const lost: NodeId[] = [];
  for (let node = 0; node < role.length; node++) if (role[node] === BROKEN && load(node) > 0) lost.push(node);
  if (lost.length < 2) return lost;
  const turn = view("node", "turn");
  return lost.sort((a, b) => turn[a]! - turn[b]! || fault[a]! - fault[b]! || load(a) - load(b));
}
