import {
  getStateFieldView,
  type StateVariableGroupSpec,
  type WorldStateLayout,
} from "../../../kernel/worldStateLayout.js";
import type { DynamicQuorum } from "./dynamicQuorum.js";

/** Dynamic quorum state, as views into a world. */
export interface DynamicQuorumState extends DynamicQuorum {
  /** One cell: 1 if one of an even number of members must lose its vote, and which one has not been drawn yet. */
  readonly owed: Int32Array;
}

export function createDynamicQuorumState(layout: WorldStateLayout, cells: Int32Array): DynamicQuorumState {
  const seat = (field: string) => getStateFieldView(layout, cells, "seat", field);
  const ballot = (field: string) => getStateFieldView(layout, cells, "ballot", field);
  return {
    member: seat("member"),
    vote: seat("vote"),
    witnessUp: ballot("witnessUp"),
    witnessVote: ballot("witnessVote"),
    owed: ballot("owed"),
  };
}

/** Returns the state groups of the cluster database that all members share: who is a member and who has a vote. */
export function listDynamicQuorumStateGroups(nodes: number): StateVariableGroupSpec[] {
  const parent = Array.from({ length: nodes }, (_, node) => node);
  return [
    { name: "seat", size: nodes, within: "node", parent, fields: { member: "value", vote: "value" } },
    { name: "ballot", size: 1, fields: { witnessUp: "value", witnessVote: "value", owed: "value" } },
  ];
}
