import type { ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import type { MembershipWorld } from "./membershipWorld.js";
import { SparseSetCache } from "./sparseSet.js";

/** Short lists of the nodes and slots that need attention, so that groups need not scan thousands of healthy nodes. */
export class FailoverScanCache {
  readonly idle: SparseSetCache;
  readonly latent: SparseSetCache;
  /** Nodes that have been declared down and still hold a slot. */
  readonly broken: SparseSetCache;
  /** Nodes that hold a slot but do not serve it. */
  readonly notServing: SparseSetCache;
  readonly cutOff: SparseSetCache;
  /** Waiting slots, in queue order. */
  readonly waiting: SparseSetCache;
  /** Per slot: the node last seen holding it. */
  readonly holder: Int32Array;
  private readonly slotOf: Int32Array;

  constructor({ nodes: { role, slotOf }, work: { waitingTurn } }: ClusterMechanismContext, state: MembershipWorld) {
    const nodes = (matches: (node: NodeId) => boolean) => new SparseSetCache(role.length, matches);
    this.idle = nodes((node) => role[node] === NodeRole.IDLE);
    this.latent = nodes((node) => role[node] === NodeRole.LATENT);
    this.broken = nodes((node) => role[node] === NodeRole.BROKEN && slotOf[node]! >= 0);
    this.notServing = nodes((node) => role[node] !== NodeRole.ACTIVE && slotOf[node]! >= 0);
    this.cutOff = nodes((node) => state.isCutOff(node));
    this.waiting = new SparseSetCache(waitingTurn.length, (slot) => waitingTurn[slot]! > 0, waitingTurn);
    this.holder = new Int32Array(waitingTurn.length);
    this.slotOf = slotOf;
  }

  /** Updates the lists after a node's role or slot has changed. */
  track(node: NodeId): void {
    const slot = this.slotOf[node]!;
    if (slot < 0) {
      this.idle.track(node);
      this.latent.track(node);
      return;
    }
    this.holder[slot] = node;
    this.broken.track(node);
    this.notServing.track(node);
  }
}
