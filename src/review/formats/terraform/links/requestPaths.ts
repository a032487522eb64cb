import { unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import type { RequestPath } from "../../../model/requestPaths.js";
import { formatLocalName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { CONNECTORS, LAUNCH_SETTINGS } from "./linkRules.js";
import type { ResourceLink } from "./resourceLinks.js";
import type { Route, ServiceGraph } from "./serviceGraph.js";

const TARGET_GROUP = /^aws_a?lb_target_group$/;

/** Where the target groups of an AWS load balancer lead. */
interface TargetGroupPaths {
  readonly byTarget: ReadonlyMap<CloudComponent, readonly RequestPath[]>;
  /** The addresses of the groups that get requests, but that nothing in the files joins. */
  readonly empty: readonly string[];
}

/** Follows the requests of a load balancer through its target groups to the ports of their machines or containers. */
export function traceTargetGroups(front: CloudComponent, graph: ServiceGraph): TargetGroupPaths {
  const links = graph.listMembers(front).flatMap((member) => graph.listOutgoing(member));
  const groups = unique(
    links.flatMap((link) => (TARGET_GROUP.test(link.to.type) && !hasNoWeight(link) ? link.to : [])),
  );
  const byTarget = new Map<CloudComponent, RequestPath[]>();
  const empty: string[] = [];
  for (const group of groups) {
    const routes = graph.findRoutes([group], [CONNECTORS]).filter(({ to }) => to !== front);
    if (routes.length === 0) empty.push(group.address);
    for (const route of routes) getOrCompute(byTarget, route.to, () => []).push(traceMember(route, graph));
  }
  return { byTarget, empty };
}

function traceMember({ to, links }: Route, graph: ServiceGraph): RequestPath {
  const { from: group, to: member, path } = links[0]!;
  // A container or an attachment overrides the port of its group.
  const isContainer = member.type === "aws_ecs_service";
  const blocks = member.values.get("load_balancer").items;
  const own = isContainer ? (blocks[Number(path[1])] ?? blocks[0])?.get("container_port") : member.values.get("port");
  const port = own?.text || isContainer ? own : group.values.get("port");
  const declared = isContainer ? graph.listMembersWith(to, LAUNCH_SETTINGS).flatMap(listContainerPorts) : [];
  return {
    start: group.address,
    at: port?.at ?? group.at,
    origin: formatLocalName(group),
    port: port?.text,
    listening: /^\d+$/.test(port?.text ?? "") ? { declared, mentioned: [] } : undefined,
  };
}

/** Whether a listener forwards none of its requests along a link, as to the idle half of a blue-green deployment. */
export const hasNoWeight = ({ from, path }: ResourceLink): boolean =>
  path.includes("target_group") &&
  path
    .slice(0, -1)
    .reduce((node, key) => node.items[Number(key)] ?? node.get(key), from.values)
    .get("weight").text === "0";

/** Lists the ports on which an AWS load balancer listens. */
export const listListeners = (front: CloudComponent, graph: ServiceGraph): RequestPath[] =>
  graph
    .listMembers(front)
    .filter(({ type }) => /^aws_a?lb_listener$/.test(type))
    .map((listener) => {
      const { text = "", at } = listener.values.get("port");
      const publishedPort = /^\d+$/.test(text) ? text : undefined;
      return { start: `port ${publishedPort}`, publishedPort, at, origin: formatLocalName(listener) };
    });

/** Lists the ports of a task definition, whose containers are a JSON text in Terraform and a list in CloudFormation. */
function listContainerPorts({ values }: TerraformResource): string[] {
  const { text = "", items } = values.get("container_definitions");
  return [
    ...[...text.matchAll(/"containerPort": *"?(\d+)/g)].map(([, port]) => port!),
    ...items.flatMap((one) => one.get("port_mappings").items).flatMap((one) => one.get("container_port").text ?? []),
  ];
}

/** Lists the target groups that a service joins, but that the files do not define. */
export function listOutsideTargetGroups({ resources }: CloudComponent, graph: ServiceGraph): RequestPath[] {
  const [resource] = resources as [TerraformResource];
  return ["load_balancer", "load_balancers", "target_group_arns"].flatMap((key) => {
    const { items, text, at } = resource.values.get(key);
    if (!items[0] && !text) return [];
    const isDefined = graph.links.listLinks(resource).some(({ path, to }) => path[0] === key && !to.isData);
    return isDefined ? [] : { start: key, at, origin: "a load balancer that is defined elsewhere", isRestricted: true };
  });
}
