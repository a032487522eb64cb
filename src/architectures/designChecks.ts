import type { ClusterSpec } from "../cluster/clusterSpec.js";
import type { DesignValidationError } from "./architecture.js";

/** Reports an error unless there are at least `min` nodes. */
export function checkMinNodes(spec: ClusterSpec, min: number, reason: string): DesignValidationError[] {
  if (spec.nodes >= min) return [];
  return [{ path: "nodes", message: `${spec.nodes} is too few; ${reason}`, suggestion: `${min}` }];
}

/** Reports an error unless there is exactly one node. */
export function checkSingleNode(spec: ClusterSpec, name: string): DesignValidationError[] {
  if (spec.nodes === 1) return [];
  return [{ path: "nodes", message: `${name} has 1 node, not ${spec.nodes}`, suggestion: "1" }];
}

/**
 * Reports an error, with `reason` as its message, for each of `network:`, `quorum:` and `fencing:`. They apply only
 * where nodes must agree with each other.
 */
export function rejectMembershipSections(
  { network, quorum, fencing }: ClusterSpec,
  reason: string,
): DesignValidationError[] {
  return Object.entries({ network, quorum, fencing }).flatMap(([path, value]) =>
    value === undefined ? [] : [{ path, message: reason }],
  );
}

/**
 * Rejects `network:`, `quorum:` and `fencing:` in a single-node design. If it was given several nodes, these sections may be
 * default safeguards, and the number of nodes is the error to report.
 */
export const rejectQuorumSetupOnOneNode = (spec: ClusterSpec, name: string): DesignValidationError[] =>
  spec.nodes > 1 ? [] : rejectMembershipSections(spec, `does not apply to ${name}, which has only one node`);

/** Rejects `network:`, `quorum:` and `fencing:` in a design that fails over by site. */
export const rejectQuorumSetupAcrossSites = (spec: ClusterSpec, name: string): DesignValidationError[] =>
  rejectMembershipSections(spec, `does not apply to ${name}, which fails over whole sites instead of single nodes`);

/** Reports an error if more services must be up than exist. */
export function checkRequiredServiceCount({ need }: ClusterSpec, slots: number): DesignValidationError[] {
  if (need === undefined || need <= slots) return [];
  const message = `${need} nodes must be up, but this design has only ${slots} active`;
  return [{ path: "service.need", message, suggestion: `${slots}` }];
}

/** Reports an error if one node cannot carry the load of a service that it serves alone. */
export function checkOneNodeCarriesLoad({ load }: ClusterSpec): DesignValidationError[] {
  if (!load || load.capacityPerNode >= load.minimum * load.demand) return [];
  return [
    {
      path: "service.capacityPerNode",
      message: "one node must carry the whole load in this design, and it cannot; use active-active to share the load",
    },
  ];
}
