import { formatSourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy, unique } from "../../../../kernel/collections.js";
import type { ImportEvidence } from "../../../model/evidence.js";
import { getFolder } from "../../../model/paths.js";
import type { CloudComponent } from "../components.js";

export type EvidenceLocator = <Evidence extends ImportEvidence>(evidence: Evidence, of: CloudComponent) => Evidence;

/**
 * Creates a function that moves evidence about a service from inside a module to the block that calls it, if several
 * blocks do. A line of such a module does not show which service is meant.
 */
export function createEvidenceLocator(components: readonly CloudComponent[]): EvidenceLocator {
  const listCalls = (same: readonly CloudComponent[]): string[] =>
    unique(
      same.flatMap(({ resources: [resource] }) => (resource!.calledAt ? formatSourceLocation(resource!.calledAt) : [])),
    );
  const shared = new Set(
    [...groupBy(components, ({ service }) => formatSourceLocation(service.at)).values()]
      .filter((same) => listCalls(same).length > 1)
      .flat(),
  );
  return (evidence, component) => {
    const { at, calledAt } = component.resources[0]!;
    const isInside = shared.has(component) && getFolder(evidence.at.file) === getFolder(at.file);
    return isInside && calledAt ? { ...evidence, at: calledAt } : evidence;
  };
}
