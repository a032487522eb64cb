import { createUnmodeledService } from "../../shared/importedService.js";
import type { CloudComponent } from "../components.js";
import { callsOthers, isPublicResource } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { findAuxiliaryRole } from "./roles.js";
import type { ServiceGraph } from "./serviceGraph.js";

/**
 * Adds a service without a figure behind a public load balancer whose target groups are empty, if the files have no
 * application at all. Such a repository holds the platform, and each application is deployed from its own.
 */
export function addMissingTargets(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): CloudComponent[] {
  if (components.some((other) => other.kind === "application" && !findAuxiliaryRole(other))) return [];
  return components.flatMap((front) => {
    const isEmpty = front.kind === "front" && !edges.listFrom(front).some(({ to }) => callsOthers(to.kind));
    if (!isEmpty || !front.root.isSource || !isPublicResource(front.resources[0]!, front.kind)) return [];
    const [group] = graph.listMembersWith(front, /_target_group$/).filter(({ type }) => type.endsWith("_target_group"));
    if (!group) return [];
    const name = `${front.service.name}.targets`;
    const service = createUnmodeledService(name, group.at, `the applications behind ${front.service.name}`);
    const to: CloudComponent = { ...front, service, kind: "application", resources: [group], isOptional: false };
    edges.add(front, { to, at: group.at, origin: "a target group that nothing in the files joins" });
    return to;
  });
}
