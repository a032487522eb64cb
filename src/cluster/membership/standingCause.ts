import type { OriginId } from "../ids.js";
import type { GroupsBench } from "./groupsBench.js";

/**
 * Returns the ongoing fault to which a loss is attributed when no fault has just occurred. Network faults come before
 * node faults.
 */
export function standingCause(own: GroupsBench): OriginId {
  const { wireOrigin, portOrigin, witnessOrigin, partitionOrigin, suspicionOrigin } = own.membership;
  const { wireDown, portDown, partitionOn, suspects, witnessDown } = own.state;
  const wire = wireDown.indexOf(1);
  if (wire >= 0) return wireOrigin[wire]!;
  if (portDown.includes(1)) return portOrigin;
  if (partitionOn.includes(1)) return partitionOrigin;
  if (suspects[0]! > 0) return suspicionOrigin;
  const { fault } = own.nodes;
  let least = -1;
  for (let node = 0; node < fault.length; node++) {
    if (fault[node]! >= 0 && (least < 0 || fault[node]! < least)) least = fault[node]!;
  }
  if (least >= 0) return own.cluster.originOf[least]!;
  if (witnessDown[0] === 1) return witnessOrigin;
  return wireOrigin[0] ?? Math.max(0, portOrigin);
}
