import type { ClusterBench } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { Role } from "../vocabulary.js";
import { Few } from "./few.js";
import type { MembershipWorld } from "./membershipWorld.js";

/** Short lists of the nodes and slots that need attention, so that groups need not scan thousands of healthy nodes. */
export class Rosters {
  readonly idle: Few;
  readonly latent: Few;
  /** Nodes that have been declared down and still hold a slot. */
  readonly broken: Few;
  /** Nodes that hold a slot but do not serve it. */
  readonly unserving: Few;
  readonly cutOff: Few;
  /** Waiting slots, in queue order. */
  readonly waiting: Few;
  /** Per slot: the node last seen holding it. */
  readonly holder: Int32Array;
  private readonly slotOf: Int32Array;

  constructor({ nodes: { role, slotOf }, work: { waitingTurn } }: ClusterBench, state: MembershipWorld) {
    const nodes = (isSo: (node: NodeId) => boolean) => new Few(role.length, isSo);
    this.idle = nodes((node) => role[node] === Role.IDLE);
    this.latent = nodes((node) => role[node] === Role.LATENT);
    this.broken = nodes((node) => role[node] === Role.BROKEN && slotOf[node]! >= 0);
    this.unserving = nodes((node) => role[node] !== Role.ACTIVE && slotOf[node]! >= 0);
    this.cutOff = nodes((node) => state.isCutOff(node));
    this.waiting = new Few(waitingTurn.length, (slot) => waitingTurn[slot]! > 0, waitingTurn);
    this.holder = new Int32Array(waitingTurn.length);
    this.slotOf = slotOf;
  }

  /** Updates the lists after a node's role or slot has changed. */
  note(node: NodeId): void {
    const slot = this.slotOf[node]!;
    if (slot < 0) {
      this.idle.note(node);
      this.latent.note(node);
      return;
    }
    this.holder[slot] = node;
    this.broken.note(node);
    this.unserving.note(node);
  }
}
