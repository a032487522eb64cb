import {
  getStateFieldView,
  type StateVariableGroupSpec,
  type WorldState,
  type WorldStateLayout,
} from "../../../kernel/worldStateLayout.js";
import type { EffectiveVotequorumSettings } from "./votequorumSettings.js";

/**
 * The state that a Corosync node records for another node or itself: never seen or lost, a member, or leaving
 * gracefully.
 */
export const CorosyncNodeState = { GONE: 0, MEMBER: 1, LEAVING: 2 } as const;

/** The last reply that qnetd sent to a node: none yet, vote denied, or vote granted. */
export const QnetdReply = { NONE: 0, NO: 1, YES: 2 } as const;

/**
 * What each node of a Corosync cluster has seen and concluded, as views into a world. None of it is global knowledge.
 * Per-pair fields hold node i's view of node j at index i·nodes + j.
 */
export class VotequorumWorld implements WorldState {
  readonly cells: Int32Array;
  /**
   * Per node: 1 if the daemon runs, 1 if it considers itself quorate, the votes it needs, and 1 while it is in
   * wait_for_all.
   */
  readonly running: Int32Array;
  readonly quorate: Int32Array;
  readonly quorum: Int32Array;
  readonly waiting: Int32Array;
  /** Per node: the lowest and highest member when it last had enough votes, or −1 if it never had. */
  readonly lowest: Int32Array;
  readonly highest: Int32Array;
  /** Per node: 1 while its last_man_standing window is running. */
  readonly window: Int32Array;
  /** Per node: 1 if it counts the quorum device's votes, and its last `QnetdReply`. */
  readonly hasDevice: Int32Array;
  readonly told: Int32Array;
  /** Per pair: the other node's `CorosyncNodeState` and its expected votes. */
  readonly standing: Int32Array;
  readonly expected: Int32Array;
  /**
   * Per pair: the flags of the member's last nodeinfo (0 = none, otherwise 1, +1 if quorate, +2 if in wait_for_all),
   * and whether it is in the current and in the previous membership.
   */
  readonly heard: Int32Array;
  readonly member: Int32Array;
  readonly before: Int32Array;

  /** Creates views into cells whose layout includes the groups of `listVotequorumStateGroups`. */
  constructor(layout: WorldStateLayout, cells: Int32Array) {
    const voter = (field: string) => getStateFieldView(layout, cells, "voter", field);
    const pair = (field: string) => getStateFieldView(layout, cells, "acquaintance", field);
    this.cells = cells;
    this.running = voter("running");
    this.quorate = voter("quorate");
    this.quorum = voter("quorum");
    this.waiting = voter("waiting");
    this.lowest = voter("lowest");
    this.highest = voter("highest");
    this.window = voter("window");
    this.hasDevice = voter("hasDevice");
    this.told = voter("told");
    this.standing = pair("standing");
    this.expected = pair("expected");
    this.heard = pair("heard");
    this.member = pair("member");
    this.before = pair("before");
  }
}

/**
 * Returns whether node identities matter. Ids decide ties and a device's vote, and lowered expected votes spread from
 * node to node. Without these options, a node only tracks whether it is still in wait_for_all.
 */
export function votequorumDependsOnNodeIds({
  tieBreaker,
  lastManStanding,
  allowDownscale,
  device,
}: EffectiveVotequorumSettings): boolean {
  return tieBreaker !== "none" || lastManStanding || allowDownscale || device !== null;
}

/**
 * Returns the state groups that votequorum adds to a world of nodes. A field that the options never read, or that
 * follows from the groups, is a label, so that states differing only in it are merged.
 */
export function listVotequorumStateGroups(rules: EffectiveVotequorumSettings): StateVariableGroupSpec[] {
  const { nodes, tieBreaker, lastManStanding, allowDownscale, waitForAll, device } = rules;
  const order = Array.from({ length: nodes }, (_, node) => node);
  const usesIds = votequorumDependsOnNodeIds(rules);
  const onlyIf = (isUsed: boolean) => (isUsed ? "value" : "label");
  const ifIds = onlyIf(usesIds);
  return [
    {
      name: "voter",
      size: nodes,
      within: "node",
      parent: order,
      classes: usesIds ? order : undefined,
      fields: {
        running: "label",
        quorate: onlyIf(usesIds || waitForAll),
        quorum: ifIds,
        waiting: onlyIf(waitForAll),
        lowest: onlyIf(tieBreaker !== "none"),
        highest: onlyIf(tieBreaker === "highest"),
        window: onlyIf(lastManStanding),
        hasDevice: onlyIf(device !== null),
        told: onlyIf(device !== null),
      },
    },
    {
      name: "acquaintance",
      size: nodes * nodes,
      within: "voter",
      parent: order.flatMap((node) => order.map(() => node)),
      classes: order.flatMap(() => order),
      fields: {
        standing: "label",
        expected: ifIds,
        // A message with no new information is ignored, which matters only if the quorum can decrease.
        heard: onlyIf(lastManStanding || allowDownscale),
        member: ifIds,
        before: onlyIf(tieBreaker !== "none"),
      },
    },
  ];
}
