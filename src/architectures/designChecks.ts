import type { ClusterSpec } from "../cluster/clusterSpec.js";
import type { DesignValidationError } from "./architecture.js";

/** Reports an error unless there are at least `min` nodes. */
export function checkMinNodes(spec: ClusterSpec, min: number, reason: string): DesignValidationError[] {
  if (spec.nodes >= min) return [];
  return [{ path: "nodes", message: `${spec.nodes} is too few: ${reason}`, suggestion: `${min}` }];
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

/** Rejects `network:`, `quorum:` and `fencing:` in a single-node design. */
export const rejectQuorumSetupOnOneNode = (spec: ClusterSpec, name: string): DesignValidationError[] =>
  rejectMembershipSections(spec, `${name} is one node, which has nobody to lose touch with`);

/** Rejects `network:`, `quorum:` and `fencing:` in a design that fails over by site. */
export const rejectQuorumSetupAcrossSites = (spec: ClusterSpec, name: string): DesignValidationError[] =>
  rejectMembershipSections(
    spec,
    `${name} decides by site: what nodes agree on among themselves belongs to another design`,
  );

/** Reports an error if more services must be up than exist. */
export function checkRequiredServiceCount({ need }: ClusterSpec, slots: number): DesignValidationError[] {
  if (need === undefined || need <= slots) return [];
  const message = `${need} must serve, but only ${slots} ${slots === 1 ? "does" : "do"}`;
  return [{ path: "service.need", message, suggestion: `${slots}` }];
}

/** Reports an error if one node cannot carry the load of a service that it serves alone. */
export function checkOneNodeCarriesLoad({ load }: ClusterSpec): DesignValidationError[] {
  if (!load || load.capacityPerNode >= load.minimum * load.demand) return [];
  return [
    {
      path: "service.capacityPerNode",
      message: "one node serves alone and cannot carry the demand; nodes share it in active-active",
    },
  ];
}
