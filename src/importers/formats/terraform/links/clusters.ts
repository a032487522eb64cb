import { groupBy } from "../../../../kernel/collections.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { createAssumedEvidence } from "../../../model/evidence.js";
import type { CloudComponent } from "../components.js";
import { wakesOnlyForEvents } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { LAUNCH_SETTINGS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";

const CLUSTER = /^(?:aws_ecs_cluster|azurerm_container_app_environment)$/;
const FIRST_TIER = anyWord("web front-?end fe ui www nginx proxy gateway");

/** Returns what a service shares with its neighbors: an ECS cluster, a Container Apps environment or a Helm release. */
function findCluster({ resources: [resource] }: CloudComponent, graph: ServiceGraph): unknown {
  return graph.listOutgoing(resource!).find(({ to }) => CLUSTER.test(to.type))?.to;
}

function acceptsRequests(component: CloudComponent, graph: ServiceGraph): boolean {
  const { type, values } = component.resources[0]!;
  if (isWorker(component.service)) return false;
  if (type === "azurerm_container_app") return values.get("ingress").items.length > 0 && !wakesOnlyForEvents(values);
  if (type !== "aws_ecs_service") return true;
  // Without service discovery, others can reach a task only through a port of its host.
  const isOnHost = component.service.fields.managed?.value === "aws-ecs";
  return (
    values.get("service_registries").items.length > 0 ||
    (component.service.aliases ?? []).length > 0 ||
    (isOnHost &&
      graph
        .listMembersWith(component, LAUNCH_SETTINGS)
        .some((member) => /containerPort/.test(member.values.get("container_definitions").text ?? "")))
  );
}

/** Puts the services that accept requests, but that nothing is seen to call, behind the first one of their cluster. */
export function addNeighborEdges(
  serving: readonly CloudComponent[],
  isExposed: (component: CloudComponent) => boolean,
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const reached = edges.findReachable(serving.filter(isExposed));
  const applications = serving.filter(({ kind }) => kind === "application");
  for (const [cluster, members] of groupBy(applications, (component) => findCluster(component, graph))) {
    const first = members.filter(
      (member) => reached.has(member) && edges.listCallers(member).every(({ kind }) => kind === "front"),
    );
    const named = first.filter(({ service }) => FIRST_TIER.test(toWords(service.name)));
    const [from] = [first, named].find(({ length }) => length === 1) ?? [];
    for (const to of cluster && from ? members : [])
      if (!reached.has(to) && edges.listCallers(to).length === 0 && acceptsRequests(to, graph))
        edges.add(from!, {
          to,
          ...createAssumedEvidence(
            "neighbors",
            to.service.at,
            "it accepts requests in the same cluster, and no file shows its caller",
          ),
        });
  }
}
