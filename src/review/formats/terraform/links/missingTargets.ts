import { createRouteEvidence } from "../../../model/evidence.js";
import { createUnmodeledService } from "../../../model/importedService.js";
import type { CloudComponent } from "../components.js";
import { callsOthers, isPublicResource } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { findAuxiliaryRole } from "./roles.js";
import type { ServiceGraph } from "./serviceGraph.js";

const TARGET_GROUP = /_(?:target|frontdoor_origin)_group$/;

/**
 * Adds a service without a figure behind a public front whose target groups lead to no service, if the files have no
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
    const [group] = graph.listMembersWith(front, TARGET_GROUP).filter(({ type }) => TARGET_GROUP.test(type));
    if (!group) return [];
    const name = `${front.service.name}.targets`;
    const service = createUnmodeledService(name, group.at, `the applications behind ${front.service.name}`);
    const to: CloudComponent = { ...front, service, kind: "application", resources: [group], isOptional: false };
    const origin = group.type.endsWith("_origin_group")
      ? "its origins are defined elsewhere"
      : "a target group that nothing in the files joins";
    edges.add(front, { to, ...createRouteEvidence("loadBalancer", group.at, origin) });
    return to;
  });
}
