import type { Activity } from "../../kernel/assembly/part.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import type { Fault } from "../node/fault.js";
import type { Plant } from "../plant.js";
import { zonesOf } from "../site/sitesSpec.js";
import { Role } from "../vocabulary.js";
import { type EvictionRule, isMostlyLost, mayLeaveZone } from "./evictionRule.js";

const { BROKEN } = Role;

/** What a lost node had: nothing says yet that it may leave; it may do so after a while; it may. */
export const Stay = { OPEN: 0, HELD: 1, LET_GO: 2 } as const;
const { OPEN, HELD, LET_GO } = Stay;

interface Evictions extends ClusterBench {
  readonly rule: EvictionRule | undefined;
  /** Of each node: `Stay`, and its zone, by number. */
  readonly stay: Int32Array;
  readonly zoneOf: Int32Array;
  /** How many slots each node holds, where that may be several. */
  readonly held: Int32Array | undefined;
  readonly tolerated: Activity;
  readonly givenUp: Activity;
  /** Where nodes are lost together: of each zone 1 = the next node has to wait, and how long. */
  readonly pacing?: {
    readonly pausing: Int32Array;
    readonly pauseEnds: Activity;
    readonly pause: Law;
    readonly slowPause: Law;
  };
}

/**
 * What a lost node had stays with it until it is back: for as long as its fault says, as the node may be back soon, or until a person says
 * that it is gone; and, by the rule, while most nodes of its zone are lost, or all there are. Of several that are lost together one is let
 * go after the other. Where no zones are told, all nodes are in one.
 */
export const evictions: ClusterPart = {
  name: "evictions",
  build({ plant, mayHold, nodes: count, faults }) {
    const { evictions: rule, sites } = plant;
    if (!mayHold || !(rule || faults.some(({ held }) => held))) return undefined;
    const zoneOf = zonesOf(sites, count);
    const paced = rule && areLostTogether(plant) ? rule : undefined;
    return {
      groups: paced ? [{ name: "zone", size: Math.max(...zoneOf) + 1, fields: { pausing: "value" } }] : [],
      fields: { node: { stay: "value" } },
      activities: {
        /** What a lost node had has stayed with it for long enough. */
        tolerated: { of: "node", reaction: true },
        /** A person says that a node is gone for good. */
        givenUp: { of: "node" },
        /** The next node of a zone may be let go. */
        ...(paced && { pauseEnds: { of: "zone", reaction: true } }),
      },
      bind(bench) {
        const own: Evictions = {
          rule,
          zoneOf,
          stay: bench.view("node", "stay"),
          held: plant.room === undefined ? undefined : bench.view("node", "held"),
          tolerated: bench.activity("tolerated"),
          givenUp: bench.activity("givenUp"),
          ...(paced && {
            pacing: {
              pausing: bench.view("zone", "pausing"),
              pauseEnds: bench.activity("pauseEnds"),
              pause: deterministic({ value: paced.pause }),
              slowPause: deterministic({ value: paced.slowPause }),
            },
          }),
          ...bench,
        };
        return {
          answers: {
            mayLeave: (node) => mayLeave(own, node),
            keepsIncident: (node) => holds(own, node) && !mayLeave(own, node),
            // A new node is launched for what has none.
            mayRepair: (node) => (own.stay[node] === HELD && faultOf(own, node).replaces ? false : undefined),
            slotsHeld: (byPerson) => slotsHeld(own, byPerson),
          },
          ends: {
            tolerated: (node) => letGo(own, node),
            givenUp: (node) => letGo(own, node),
            ...(paced && {
              pauseEnds(zone: number) {
                own.pacing!.pausing[zone] = 0;
              },
            }),
          },
          hears: {
            nodeGone(node) {
              if (holds(own, node)) hold(own, node);
              else if (own.stay[node] === OPEN || !faultOf(own, node).held) pause(own, node);
            },
            nodeBack(node) {
              own.tolerated.cancel(node);
              own.givenUp.cancel(node);
              own.stay[node] = OPEN;
            },
            settled: () => look(own),
          },
        };
      },
    };
  },
};

/** Where nodes fail one by one, hardly ever two of them are to be let go in the same few seconds. */
const areLostTogether = ({ sites = [], commonCause, disruptions = [] }: Plant): boolean =>
  commonCause !== undefined ||
  sites.some(({ fails }) => fails) ||
  disruptions.some(({ perNode }) => perNode !== undefined);

const faultOf = ({ cluster, nodes }: Evictions, node: NodeId): Fault => cluster.faults[nodes.fault[node]!]!;
const holds = ({ nodes, gates }: Evictions, node: NodeId): boolean => nodes.slotOf[node]! >= 0 || gates.load(node) > 0;
const isHeldByPerson = (own: Evictions, node: NodeId): boolean =>
  faultOf(own, node).held === own.cluster.plant.takeover.manual;

function mayLeave(own: Evictions, node: NodeId): boolean {
  if (own.stay[node] === LET_GO || own.gates.isAttended(node)) return true;
  return faultOf(own, node).held === undefined && isLetGoNow(own, node);
}

/** By the rule alone: who sees every node lost is cut off itself, and lets nothing go. */
function isLetGoNow(own: Evictions, node: NodeId): boolean {
  const { rule, pacing, zoneOf } = own;
  if (!rule) return true;
  return pacing?.pausing[zoneOf[node]!] !== 1 && !areAllLost(own) && mayLeaveZone(rule, lossesAround(own, node));
}

const areAllLost = ({ cluster, nodes }: Evictions): boolean => nodes.count[BROKEN] === cluster.nodes;

/** A lost node has something, which begins to wait there, if it may ever leave as things are. */
function hold(own: Evictions, node: NodeId): void {
  const { stay, givenUp, tolerated } = own;
  const { held } = faultOf(own, node);
  const isByPerson = isHeldByPerson(own, node);
  if (!isByPerson && !isLetGoNow(own, node)) return;
  if (!held) return letGo(own, node);
  stay[node] = HELD;
  (isByPerson ? givenUp : tolerated).start(node, held);
  if (!isByPerson) pause(own, node);
}

function letGo(own: Evictions, node: NodeId): void {
  const { nodes, signals, stay } = own;
  const { mode, takeover, replaces } = faultOf(own, node);
  const wasHeld = stay[node] === HELD;
  stay[node] = LET_GO;
  if (wasHeld) nodes.fault[node] = mode;
  signals.nodeGone(node, takeover);
  if (wasHeld && replaces) signals.toRepair(node);
}

/** The next node of its zone has to wait. */
function pause(own: Evictions, node: NodeId): void {
  const { rule, pacing, zoneOf } = own;
  const zone = zoneOf[node]!;
  if (!rule || !pacing || pacing.pausing[zone] === 1) return;
  pacing.pausing[zone] = 1;
  pacing.pauseEnds.start(zone, isMostlyLost(rule, lossesAround(own, node)) ? pacing.slowPause : pacing.pause);
}

/** After every activity: may more be let go than before, or nothing any more? What is being replaced already goes on with what it had. */
function look(own: Evictions): void {
  if (own.nodes.slotsIn[BROKEN] === 0) return;
  if (own.rule && areAllLost(own)) return stop(own);
  for (const node of holding(own)) {
    const { held, replaces } = faultOf(own, node);
    if (own.stay[node] === OPEN && !(held && replaces)) hold(own, node);
  }
}

/** Nothing is let go but by a person, and later the time begins anew. */
function stop(own: Evictions): void {
  const { stay, tolerated, signals } = own;
  for (const node of stay.keys()) {
    if (stay[node] !== HELD || isHeldByPerson(own, node)) continue;
    tolerated.cancel(node);
    stay[node] = OPEN;
    if (faultOf(own, node).replaces) signals.toRepair(node);
  }
}

/** Slots that stay with lost nodes for now: until a person says that these are gone, or until they leave by themselves. */
function slotsHeld(own: Evictions, byPerson: boolean): number {
  const { stay, held } = own;
  let slots = 0;
  for (let node = 0; node < stay.length; node++)
    if (stay[node] === HELD && isHeldByPerson(own, node) === byPerson) slots += held?.[node] ?? 1;
  return slots;
}

/** The zone of a node that is lost, whether it is declared yet or not. */
function lossesAround({ nodes: { role }, zoneOf }: Evictions, node: NodeId): { size: number; lost: number } {
  let size = 0;
  let lost = 0;
  for (const [other, zone] of zoneOf.entries()) {
    if (zone !== zoneOf[node]) continue;
    size++;
    if (other === node || role[other] === BROKEN) lost++;
  }
  return { size, lost };
}

/** Lost nodes that still hold something, in an order that does not go by their numbers. */
function holding({ nodes, work, view, gates }: Evictions): NodeId[] {
  const { role, fault, slotOf } = nodes;
  const turn = view("node", "turn");
  const load = (node: NodeId) => (slotOf[node]! >= 0 ? 2 + work.origin[slotOf[node]!]! : gates.load(node));
  const lost = [...role.keys()].filter((node) => role[node] === BROKEN && load(node) > 0);
  return lost.sort((a, b) => turn[a]! - turn[b]! || fault[a]! - fault[b]! || load(a) - load(b));
}
