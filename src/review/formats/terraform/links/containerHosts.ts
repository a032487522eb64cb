import type { CloudComponent } from "../components.js";
import type { ComponentEdge } from "./dependencies.js";
import { LAUNCH_SETTINGS } from "./linkRules.js";
import { listModules } from "./resourceLinks.js";
import type { ServiceGraph } from "./serviceGraph.js";

/**
 * Finds the machines that the ECS services on EC2 run on: those that join their cluster, or else those that join any.
 * Several groups can replace each other.
 */
export function findContainerHosts(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
): { from: CloudComponent; edge: ComponentEdge }[] {
  const tasks = components.filter(({ service }) => service.fields.managed?.value === "aws-ecs");
  if (tasks.length === 0) return [];
  const listClusters = (component: CloudComponent) =>
    graph
      .listMembersWith(component, LAUNCH_SETTINGS)
      .flatMap((member) => graph.listOutgoing(member).filter(({ to }) => to.type === "aws_ecs_cluster"))
      .map(({ to }) => to);
  const provided = new Set(
    graph.links.resources
      .filter(({ type }) => type === "aws_ecs_capacity_provider")
      .flatMap((provider) => graph.findRoutes([provider], []).map(({ to }) => to)),
  );
  const joinsCluster = (host: CloudComponent): boolean =>
    graph
      .listMembersWith(host, LAUNCH_SETTINGS)
      .some((member) => graph.links.listSettings(member).some(({ text }) => text.includes("ECS_CLUSTER")));
  const machines = components.filter(({ service }) => service.design && !service.kubernetesNodes);
  const all = machines
    .map((to) => ({ to, clusters: listClusters(to) }))
    .filter(({ to, clusters }) => clusters.length > 0 || provided.has(to) || joinsCluster(to));
  return tasks.flatMap((from) => {
    const [cluster] = listClusters(from);
    const providers = graph
      .listOutgoing(from.resources[0]!)
      .filter(({ to }) => to.type === "aws_ecs_capacity_provider");
    const chosen = providers.flatMap((link) => graph.findRoutes([link.to], []));
    // Machines often get their cluster's name as text, from the module that creates both.
    const isBeside = ({ to }: { to: CloudComponent }): boolean =>
      cluster !== undefined && listModules(to.resources[0]!).join() === listModules(cluster).join();
    const joined = all.filter(({ clusters }) => clusters.includes(cluster!));
    const own = [chosen, joined, all.filter(isBeside)].find(({ length }) => length > 0) ?? [];
    return (own.length > 0 ? own : all).map(({ to }) => ({
      from,
      edge: { to, at: to.service.at, basis: { kind: "runsOn" }, origin: "its tasks run there", pool: from },
    }));
  });
}
