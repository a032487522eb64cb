import { getStateFieldView, type WorldStateLayout } from "../../kernel/worldStateLayout.js";
import { VotequorumWorld } from "../quorum/corosync/votequorumWorld.js";
import { createDynamicQuorumState, type DynamicQuorumState } from "../quorum/dynamic/dynamicQuorumState.js";
import type { CompiledMembership } from "./compiledMembership.js";
import {
  createPlatformPartitionState,
  type PlatformPartitionState,
} from "./platformPartitions/partitionHandlingState.js";

/** The groups of nodes, either as they are or as the nodes perceive them. See `MembershipWorld` for the fields. */
export interface GroupView {
  readonly ports: Int32Array;
  readonly group: Int32Array;
  readonly quorate: Int32Array;
}

/** The connectivity and quorum state of a cluster, as views into the world's cells. */
export class MembershipWorld {
  /** Per link, switch and port: 1 if it is down, and 1 if the nodes know that it is down. */
  readonly wireDown: Int32Array;
  readonly wireKnownDown: Int32Array;
  readonly portDown: Int32Array;
  readonly portKnownDown: Int32Array;
  /**
   * Per partition: 1 if it is active, and 1 if the nodes know of it. Per node and partition: the node's actual side and
   * its known side.
   */
  readonly partitionOn: Int32Array;
  readonly partitionKnown: Int32Array;
  readonly sides: Int32Array;
  readonly knownSides: Int32Array;
  /** Per node, if heartbeats can be lost: 0 = down, 1 = monitored, 2 = suspected dead. */
  readonly watch: Int32Array;
  /** One cell: the number of suspected nodes. */
  readonly suspects: Int32Array;
  /** One cell if there is a witness: 1 while it is down. */
  readonly witnessDown: Int32Array;
  /** Per node: the next node that serves or is about to serve the same slot, or −1. */
  readonly next: Int32Array;
  /** Per node: 0, or 1 + the origin of the fault for which it is being stopped. */
  readonly stopping: Int32Array;
  /** Per node: the lowest node of its actual group and of its perceived group, or −1 if it is absent. */
  readonly group: Int32Array;
  readonly seenGroup: Int32Array;
  /** Per node: 1 if its group has quorum as the nodes perceive it (`may`), and in reality (`able`). */
  readonly may: Int32Array;
  readonly able: Int32Array;
  readonly actual: GroupView;
  readonly perceived: GroupView;
  /** `split` is 1 while some slot has two writers. `parts` is the number of groups with working nodes. */
  readonly split: Int32Array;
  readonly parts: Int32Array;
  /**
   * `whole` is 1 if the network is fully connected and the nodes know it. `united` is 1 if the cluster was converged at
   * the last evaluation (see `isMembershipConverged`).
   */
  readonly whole: Int32Array;
  readonly united: Int32Array;
  /**
   * While the cluster is converged: the number of nodes that are cut off, and per rack 0 = connected, −1 = its switch
   * is down, otherwise 1 + its network segment.
   */
  readonly cutOff: Int32Array;
  readonly rackCutOff: Int32Array;
  private readonly rackOf: Int32Array;

  /** State of the Corosync daemons, or null under another quorum policy. */
  readonly votequorum: VotequorumWorld | null;
  /** The votes of a Windows failover cluster, or null without dynamic quorum. */
  readonly dynamic: DynamicQuorumState | null;

  /** Which nodes are cut off and how far the platform has reacted, or null without a platform. */
  readonly isolation: PlatformPartitionState | null;

  constructor({ votequorum, config, topology }: CompiledMembership, layout: WorldStateLayout, cells: Int32Array) {
    const view = (group: string, field: string) => getStateFieldView(layout, cells, group, field);
    this.wireDown = view("wire", "down");
    this.wireKnownDown = view("wire", "seen");
    this.portDown = view("port", "down");
    this.portKnownDown = view("port", "seen");
    this.partitionOn = view("partition", "on");
    this.partitionKnown = view("partition", "seen");
    this.sides = view("side", "of");
    this.knownSides = view("side", "seen");
    this.watch = view("watch", "state");
    this.suspects = view("suspects", "count");
    this.witnessDown = view("witness", "down");
    this.next = view("node", "next");
    this.stopping = view("node", "stopping");
    this.group = view("node", "group");
    this.seenGroup = view("node", "seenGroup");
    this.may = view("node", "may");
    this.able = view("node", "able");
    this.actual = { ports: this.portDown, group: this.group, quorate: this.able };
    this.perceived = { ports: this.portKnownDown, group: this.seenGroup, quorate: this.may };
    this.split = view("writers", "split");
    this.parts = view("writers", "parts");
    this.whole = view("writers", "whole");
    this.united = view("writers", "united");
    this.cutOff = view("writers", "cutOff");
    this.rackCutOff = view("reach", "cutOff");
    this.rackOf = topology.rackOf;
    this.isolation = config.handling ? createPlatformPartitionState(view) : null;
    this.votequorum = votequorum ? new VotequorumWorld(layout, cells) : null;
    this.dynamic = config.quorum.policy === "dynamic" ? createDynamicQuorumState(layout, cells) : null;
  }

  /** Returns whether a node is cut off from a converged cluster, in reality or as the nodes perceive it. */
  isCutOff(node: number): boolean {
    return this.getIsland(node, this.portDown) !== 0 || this.getIsland(node, this.portKnownDown) !== 0;
  }

  /**
   * Returns a node's island in a converged cluster: 0 = the main group, −1 = isolated, otherwise an id shared with the
   * nodes it can reach.
   * @param ports `portDown` or `portKnownDown`.
   */
  getIsland(node: number, ports: Int32Array): number {
    if (this.cutOff[0] === 0) return 0;
    return ports.length > 0 && ports[node] === 1 ? -1 : this.rackCutOff[this.rackOf[node]!]!;
  }
}
