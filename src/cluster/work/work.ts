import type { Bench } from "../../kernel/assembly/part.js";
import type { Cluster } from "../cluster.js";
import { type CountedLoss, lossKind } from "../disruption/dataLoss.js";
import { Impact, numberIncidentKind } from "../disruption/impact.js";
import type { NodeId, OriginId, SlotId } from "../ids.js";
import { become, type LiveNodes } from "../node/nodes.js";
import { Mark, NO_ORIGIN, Role } from "../vocabulary.js";

/** The state of a cluster's work slots: which are waiting for a node, and what each loss is attributed to. */
export interface Work {
  /** Per slot: its position in the queue for a node (0 if not waiting), and the origin of its loss. */
  readonly waitingTurn: Int32Array;
  readonly origin: Int32Array;
  /** Per origin: the number of unserved slots attributed to it. */
  readonly lostBy: Int32Array;
  /** A single cell: the number of waiting slots. */
  readonly waiting: Int32Array;
  /**
   * A single cell: the number of conditions, such as unreachable or corrupted data, that keep all nodes from serving.
   */
  readonly halted: Int32Array;
  /** A single cell: the current load period (see `LoadPeriods`), or 0 while the period does not matter. */
  readonly period: Int32Array;
  /** Per node: 1 if it failed during a takeover, which it must restart when it recovers. */
  readonly unfinished: Int32Array;
  /**
   * Per node: 1 if its takeover is certain to succeed, because it held the slot itself or another node that could take
   * it has recovered.
   */
  readonly sure: Int32Array;
  /** A single cell: the last ticket issued to a slot that waits for a node, or to a node that waits for a crew. */
  readonly tickets: Int32Array;
}

type View = (group: string, field: string) => Int32Array;

/** Creates views of a world's slot states and its load period. */
export const workOf = (view: View, period: Int32Array): Work => ({
  period,
  waitingTurn: view("slot", "turn"),
  origin: view("slot", "origin"),
  lostBy: view("origin", "slots"),
  waiting: view("whole", "waiting"),
  halted: view("whole", "halted"),
  unfinished: view("node", "unfinished"),
  sure: view("node", "sure"),
  tickets: view("whole", "tickets"),
});

interface AtWork {
  readonly cluster: Pick<Cluster, "classOf" | "plant" | "needed" | "faults" | "originOf">;
  readonly nodes: LiveNodes;
  readonly work: Work;
  readonly mark: Bench<never, never>["mark"];
}

/** Starts serving the slot that a node holds. */
export function serve({ nodes, work, mark }: AtWork, node: NodeId): void {
  const slot = nodes.slotOf[node]!;
  become(nodes, node, Role.ACTIVE);
  work.lostBy[work.origin[slot]!]!--;
  work.origin[slot] = NO_ORIGIN;
  if (work.halted[0] === 0) mark(Mark.RESTORED, slot);
}

/** Records that a slot is no longer served, because of `origin`. */
export function slotLost(at: Omit<AtWork, "nodes">, slot: SlotId, origin: OriginId): void {
  const { cluster, work, mark } = at;
  work.origin[slot] = origin;
  work.lostBy[origin]!++;
  if (work.halted[0]! > 0) return;
  markIncident(at, classifySlotLoss(cluster, origin), origin);
  mark(Mark.LOST, slot);
}

function classifySlotLoss(cluster: AtWork["cluster"], origin: OriginId): number {
  if (hasRedundantMembers(cluster)) return Impact.MEMBER_LOST;
  const fault = cluster.faults[cluster.originOf.indexOf(origin)];
  return fault?.passes && fault.inPlace ? Impact.STALL : Impact.OUTAGE;
}

/** Returns whether several slots carry one service that can do without one of them, at least at some hours. */
export function hasRedundantMembers({ plant, needed }: AtWork["cluster"]): boolean {
  if (plant.hosting === "each") return false;
  for (const need of needed) if (need < plant.slots) return true;
  return false;
}

/**
 * Tells observers that an incident with the given `IncidentImpact` begins, and which disruption class its origin
 * belongs to.
 */
export function markIncident(
  { cluster, mark }: Pick<AtWork, "cluster" | "mark">,
  impact: number,
  origin: OriginId,
): void {
  mark(Mark.DISRUPTED + numberIncidentKind(impact, cluster.classOf[origin]!), 0);
}

/**
 * Adds a condition that keeps all slots from being served while the nodes carry on. Served slots are lost because of
 * `origin`.
 */
export function halt(at: Omit<AtWork, "nodes">, origin: OriginId, impact: number = Impact.OUTAGE): void {
  const { work, mark } = at;
  if (work.halted[0] === 0) {
    markIncident(at, impact, origin);
    for (const slot of servedSlots(work)) mark(Mark.LOST, slot);
  }
  work.halted[0]!++;
}

/** Removes a halting condition. If it was the last one, the slots that nodes hold are served again. */
export function resume({ work, mark }: Pick<AtWork, "work" | "mark">): void {
  work.halted[0]!--;
  if (work.halted[0] === 0) for (const slot of servedSlots(work)) mark(Mark.RESTORED, slot);
}

/** Records that all writes since the newest surviving copy are lost, because of `origin`. */
export function loseData(
  { cluster, mark }: Pick<AtWork, "cluster" | "mark">,
  node: NodeId,
  cause: CountedLoss,
  origin: OriginId,
): void {
  mark(Mark.DATA_LOST + lossKind(cause, cluster.classOf[origin]!), node);
}

/** Returns the origin that most of the lost slots are attributed to. */
export function mostCharged({ lostBy }: Pick<Work, "lostBy">): OriginId {
  let most = 0;
  for (let origin = 1; origin < lostBy.length; origin++) if (lostBy[origin]! > lostBy[most]!) most = origin;
  return most;
}

const servedSlots = ({ origin }: Work): SlotId[] => [...origin.keys()].filter((slot) => origin[slot] === NO_ORIGIN);

/**
 * Returns a position at the end of a queue. The first entry takes no ticket, so that the world is unchanged once it has
 * left.
 */
export const lastPlace = ({ tickets }: Work, isFirst: boolean): number => (isFirst ? 1 : 1 + ++tickets[0]!);

/** Queues a slot for which no node is free. The queue is first come, first served. */
export function waitForNode(work: Work, slot: SlotId): void {
  work.waitingTurn[slot] = lastPlace(work, work.waiting[0] === 0);
  work.waiting[0]!++;
}

/** Removes a slot from the queue once it has a node. */
export function waitsNoMore({ waitingTurn, waiting }: Work, slot: SlotId): void {
  waitingTurn[slot] = 0;
  waiting[0]!--;
}

/** Removes and returns the longest-waiting slot, or −1 if none is waiting. */
export function nextWaitingSlot(work: Work): SlotId {
  const { waitingTurn } = work;
  let first = -1;
  for (let slot = 0, left = work.waiting[0]!; left > 0; slot++) {
    const turn = waitingTurn[slot]!;
    if (turn === 0) continue;
    left--;
    if (first < 0 || turn < waitingTurn[first]!) first = slot;
  }
  if (first < 0) return -1;
  waitsNoMore(work, first);
  return first;
}
