import type { ClusterSpec } from "../cluster/spec.js";
import type { Complaint } from "./architecture.js";

/** Reports an error unless there are at least `min` nodes. */
export function atLeastNodes(spec: ClusterSpec, least: number, why: string): Complaint[] {
  if (spec.nodes >= least) return [];
  return [{ path: "nodes", message: `${spec.nodes} is too few: ${why}`, suggestion: `${least}` }];
}

/** Reports an error unless there is exactly one node. */
export function oneNode(spec: ClusterSpec, name: string): Complaint[] {
  if (spec.nodes === 1) return [];
  return [{ path: "nodes", message: `${name} has 1 node, not ${spec.nodes}`, suggestion: "1" }];
}

/**
 * Reports an error, with `reason` as its message, for each of `network:`, `quorum:` and `fencing:`. They apply only
 * where nodes must agree with each other.
 */
export function decidesItself({ network, quorum, fencing }: ClusterSpec, why: string): Complaint[] {
  return Object.entries({ network, quorum, fencing }).flatMap(([path, value]) =>
    value === undefined ? [] : [{ path, message: why }],
  );
}

/** Rejects `network:`, `quorum:` and `fencing:` in a single-node design. */
export const nobodyToAgreeWith = (spec: ClusterSpec, name: string): Complaint[] =>
  decidesItself(spec, `${name} is one node, which has nobody to lose touch with`);

/** Rejects `network:`, `quorum:` and `fencing:` in a design that fails over by site. */
export const decidesBySite = (spec: ClusterSpec, name: string): Complaint[] =>
  decidesItself(spec, `${name} decides by site: what nodes agree on among themselves belongs to another design`);

/** Reports an error if more services must be up than exist. */
export function needWithin({ need }: ClusterSpec, slots: number): Complaint[] {
  if (need === undefined || need <= slots) return [];
  const message = `${need} must serve, but only ${slots} ${slots === 1 ? "does" : "do"}`;
  return [{ path: "service.need", message, suggestion: `${slots}` }];
}

/** Reports an error if one node cannot carry the load of a service that it serves alone. */
export function oneNodeCarriesLoad({ load }: ClusterSpec): Complaint[] {
  if (!load || load.capacityPerNode >= load.minimum * load.demand) return [];
  return [
    {
      path: "service.capacityPerNode",
      message: "one node serves alone and cannot carry the demand; nodes share it in active-active",
    },
  ];
}
