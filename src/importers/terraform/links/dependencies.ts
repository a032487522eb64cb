import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { MOUNTS } from "../../graph/serviceTraits.js";
import { findStoreKind } from "../../graph/storeKinds.js";
import { anyWord, listDistinctiveWords, toWords } from "../../graph/words.js";
import type { ImportEvidence } from "../../shared/importedService.js";
import { formatLocalName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import { isWorkload } from "../kubernetes/workload.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers, isPublicResource } from "../serviceTypes.js";
import { lacksSettingFor } from "./containerSettings.js";
import { BACKEND_POOLS, CONNECTORS, IDENTITIES, LAUNCH_SETTINGS, PERMISSIONS, WORKFLOWS } from "./linkRules.js";
import { listModules, type ResourceLink } from "./resourceLinks.js";
import { describeRoute } from "./routeLabels.js";
import type { IngressRule } from "./securityGroups.js";
import type { Route, ServiceGraph } from "./serviceGraph.js";

/** A dependency between two components. */
export interface ComponentEdge extends ImportEvidence {
  readonly to: CloudComponent;
  readonly isSoft?: boolean;
  /** Set if a variable of the caller leads to the target. */
  readonly isVariable?: boolean;
  /** The first label of the host name that the caller uses. */
  readonly hostLabel?: string | undefined;
  /** Edges with the same pool lead to interchangeable services. */
  readonly pool?: unknown;
}

/** The dependencies of a system. It never has a cycle: of two opposite edges, the one that is added first stays. */
export class Dependencies {
  private readonly outgoing = new Map<CloudComponent, Map<CloudComponent, ComponentEdge>>();
  private readonly incoming = new Map<CloudComponent, CloudComponent[]>();

  listFrom(from: CloudComponent): ComponentEdge[] {
    return [...(this.outgoing.get(from)?.values() ?? [])];
  }

  listCallers(to: CloudComponent): readonly CloudComponent[] {
    return this.incoming.get(to) ?? [];
  }

  has(from: CloudComponent, to: CloudComponent): boolean {
    return this.outgoing.get(from)?.has(to) === true;
  }

  /**
   * Returns these components and all that they depend on, directly or not.
   * @param isFollowed whether to follow the edges of a component. Default: those of all.
   */
  findReachable(
    roots: readonly CloudComponent[],
    isFollowed = (_: CloudComponent): boolean => true,
  ): Set<CloudComponent> {
    const reached = new Set(roots);
    for (const current of reached)
      if (isFollowed(current)) for (const to of this.outgoing.get(current)?.keys() ?? []) reached.add(to);
    return reached;
  }

  add(from: CloudComponent, edge: ComponentEdge): void {
    if (this.has(from, edge.to) || this.findReachable([edge.to]).has(from)) return;
    getOrCompute(this.outgoing, from, () => new Map()).set(edge.to, edge);
    getOrCompute(this.incoming, edge.to, () => []).push(from);
  }
}

/** Whether a store whose address is not in the files is most likely one that a service is already linked to. */
export const isLinkedStore = (store: string | undefined, linked: readonly CloudComponent[]): boolean =>
  linked.some(({ kind }) => kind === "cache" || (kind === "database" && findStoreKind(store)?.family !== "cache"));

/** Variables for an address that a service only compares, or hands to browsers. */
export const NOT_CALLED =
  anyWord(`cors origins? allow(?:ed)? trusted csrf cookie redirects? callback logout cdn cloudfront assets?
  (?:front-?end|client|site|ui|web|app|public)-(?:base-)?(?:ur[il]s?|domain|host)`);

/** Adds the edges that references show: first the routes of load balancers, then the addresses that applications use. */
export function addReferencedEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const fronts = components.filter(({ kind }) => kind === "front");
  const findEdges = (from: CloudComponent): ComponentEdge[] =>
    graph
      .findRoutes(graph.listMembers(from), [CONNECTORS, from.kind === "front" ? WORKFLOWS : LAUNCH_SETTINGS])
      .flatMap((route) => {
        const edge = from.kind === "front" ? createRoutingEdge(route) : createConfiguredEdge(route);
        // What a data source refers to is only how it is looked up.
        return edge && !route.links[0]!.from.isData && !isOwnName(from, route, graph) ? edge : [];
      });
  for (const from of fronts) for (const edge of findEdges(from)) edges.add(from, edge);
  const configured = new Map(
    components.filter(({ kind }) => kind !== "front" && callsOthers(kind)).map((from) => [from, findEdges(from)]),
  );
  const served = new Map(fronts.map((front) => [front, [...edges.findReachable([front])]]));
  const namesFrontOf = (from: CloudComponent, target: CloudComponent): boolean =>
    configured.get(from)?.some(({ to }) => isPublicFront(to) && served.get(to)!.includes(target)) === true;
  // Two sites that know each other's public address link to each other.
  for (const [from, found] of configured)
    for (const edge of found)
      if (served.get(edge.to)?.includes(from)) addSiblingEdge(from, edge, edges);
      else if (!isPublicFront(edge.to) || !served.get(edge.to)!.some((other) => namesFrontOf(other, from)))
        edges.add(from, edge);
}

const API_KEY = anyWord("api back-?end graphql");

/** An API's address at the caller's own load balancer means the other target there that the address is named after. */
function addSiblingEdge(from: CloudComponent, edge: ComponentEdge, edges: Dependencies): void {
  if (!API_KEY.test(toWords(edge.origin))) return;
  const own = listDistinctiveWords(from.service.name);
  const siblings = edges.listFrom(edge.to).filter(({ to }) => to !== from && to.kind === "application");
  const findNamed = (clue: string): ComponentEdge[] =>
    siblings.filter(({ to }) =>
      listDistinctiveWords(to.service.name).some(
        (word) => !own.includes(word) && listDistinctiveWords(clue).includes(word),
      ),
    );
  const isApi = own.some((word) => API_KEY.test(word));
  const [sibling, other] =
    [edge.hostLabel ?? "", isApi ? "" : `${edge.origin} api backend`].map(findNamed).find(({ length }) => length > 0) ??
    [];
  if (sibling && !other)
    edges.add(from, { ...edge, to: sibling.to, origin: `${edge.origin}, through their load balancer` });
}

const isPublicFront = ({ kind, resources }: CloudComponent): boolean =>
  kind === "front" && isPublicResource(resources[0]!, kind);

/** Whether a route leads through a name that the caller itself is registered under, as both halves of a blue/green pair are. */
const isOwnName = (from: CloudComponent, { links }: Route, graph: ServiceGraph): boolean =>
  links.some(
    ({ to }) =>
      to.type === "aws_service_discovery_service" &&
      graph.listOutgoing(to).some((link) => graph.findOwner(link.to) === from),
  );

/** An Azure gateway lists its pools in its own resource, so its targets are known to be interchangeable if it has one. */
const isBackendPool = ({ type, values }: TerraformResource): boolean =>
  BACKEND_POOLS.test(type) ||
  ["backend_address_pool", "backend_pool"].some((key) => values.get(key).items.length === 1);

/** APIs that can call a table or a queue themselves. */
const API_TYPE = /^aws_(?:appsync|api_?gateway)/;

function createRoutingEdge({ to, links }: Route): ComponentEdge | undefined {
  const isDataSource = to.kind === "database" && API_TYPE.test(links[0]!.from.type);
  if (!isDataSource && !callsOthers(to.kind) && to.kind !== "storage" && to.kind !== "queue") return undefined;
  const workflow = links.find((link) => WORKFLOWS.test(link.to.type))?.to;
  if (workflow) {
    // Only an express workflow can answer a request.
    const isExpress = ["type", "state_machine_type"].some((key) => workflow.values.get(key).text === "EXPRESS");
    return { to, at: links.at(-1)!.at, origin: `a step of ${formatLocalName(workflow)}`, isSoft: !isExpress };
  }
  const group = findOriginGroup(links[0]!);
  if (group) return { to, at: links[0]!.at, origin: "origin group", pool: group };
  const pool = links.findLast(({ from }) => isBackendPool(from))?.from;
  const link = pool ? links.at(-1)! : links[0]!;
  const origin = pool && pool.type !== "aws_elb" ? `target of ${formatLocalName(pool)}` : describeRoute(link);
  return { to, at: link.at, origin, pool, isSoft: hasNoWeight(links[0]!) };
}

/** Finds the group of CloudFront origins, of which one is enough, that a link's origin is in. */
function findOriginGroup({ from: { values }, path }: ResourceLink): YamlConfigNode | undefined {
  const id = path[0] === "origin" && values.get("origin").items[Number(path[1])]?.get("origin_id").text;
  return values
    .get("origin_group")
    .items.find((group) => group.get("member").items.some((one) => one.get("origin_id").text === id));
}

/** Whether a listener forwards none of its requests along a link, as to the idle half of a blue-green deployment. */
const hasNoWeight = ({ from, path }: ResourceLink): boolean =>
  path.includes("target_group") &&
  path
    .slice(0, -1)
    .reduce((node, key) => node.items[Number(key)] ?? node.get(key), from.values)
    .get("weight").text === "0";

/** Products to which browsers report page views. */
const ANALYTICS = anyWord("matomo plausible umami posthog");

function createConfiguredEdge({ to, links }: Route): ComponentEdge | undefined {
  const { at, key } =
    links.find(({ isVariable }) => isVariable) ??
    links.find(({ from }) => LAUNCH_SETTINGS.test(from.type)) ??
    links[0]!;
  if (/^no_proxy$/i.test(key) || (callsOthers(to.kind) && NOT_CALLED.test(toWords(key)))) return undefined;
  // A bucket that a boot script mentions is needed to start a machine, not to keep it running.
  const isReadAtBoot =
    to.service.fields.managed?.value === "aws-s3" && links.some(({ path }) => /^user_data/.test(path[0]!));
  const [{ from, path, isVariable }] = links as [ResourceLink];
  // In a chart's values, `host` says little without its section.
  const keys = path.slice(1).filter((part) => /^[A-Za-z][\w-]{0,40}$/.test(part));
  const origin = isWorkload(from) && !isVariable && keys[0] ? keys.slice(-2).join(".") : key;
  return {
    to,
    at,
    origin: path.includes("volume") && !isVariable ? `${MOUNTS} it as a volume` : origin,
    isSoft: to.kind === "topic" || isReadAtBoot || (callsOthers(to.kind) && ANALYTICS.test(toWords(key))),
    isVariable: links.some((link) => link.isVariable),
    hostLabel: links.flatMap(
      ({ to }) => (to.type === "aws_route53_record" && to.values.get("name").text?.split(".")[0]) || [],
    )[0],
  };
}

export const isObjectStorage = ({ service }: CloudComponent): boolean =>
  /^(?:aws-s3|azure-blob-storage|gcp-cloud-storage)$/.test(String(service.fields.managed?.value));

/**
 * Whether an edge leads to object storage that a variable names beside a database or cache. Such a bucket mostly holds
 * uploads or exports, which few requests touch.
 */
export const isSecondaryStorage = (from: CloudComponent, edge: ComponentEdge, edges: Dependencies): boolean =>
  from.kind !== "front" &&
  edge.isVariable === true &&
  isObjectStorage(edge.to) &&
  edges.listFrom(from).some(({ to, isSoft }) => !isSoft && (to.kind === "database" || to.kind === "cache"));

const MAX_SERVICES_OF_ONE_APPLICATION = 3;

/**
 * Adds the edges that security groups allow. Where several services share the group that is admitted, and references
 * show which of them use the target, the others are not linked. None is linked if references show that they use another
 * store of the same kind in the target's group, because that explains the rule. Nor is a container whose environment
 * has no setting for the store.
 * @param hosts the services on each machine that runs containers. Only a load balancer's access to such a machine is a
 * dependency. What it may reach itself says little if it runs many services.
 */
export function addAdmittedEdges(
  rules: ReadonlyMap<CloudComponent, readonly IngressRule[]>,
  isServing: (component: CloudComponent) => boolean,
  hosts: ReadonlyMap<CloudComponent, readonly unknown[]>,
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const found = [...rules].flatMap(([to, ofTarget]) =>
    ofTarget.flatMap(({ group, at, isForAdmins, sources, members }) => {
      const peers = members.filter(({ kind }) => callsOthers(kind));
      if (isForAdmins || to.kind === "function" || (callsOthers(to.kind) && peers.length > 1)) return [];
      // A read replica shares the group of its primary.
      if (to.kind === "database" && to.isOptional && members.some(({ isOptional }) => !isOptional)) return [];
      const edge = { to, at, origin: `${formatLocalName(group)} lets it connect` };
      const twins = members.filter(
        ({ kind, service }) =>
          (kind === "database" || kind === "cache") && kind === to.kind && service.engine === to.service.engine,
      );
      const usesTwin = (from: CloudComponent): boolean =>
        isServing(from) && twins.some((twin) => edges.has(from, twin));
      return sources
        .filter((admitted) => admitted.length < 2 || !admitted.some(usesTwin))
        .filter((admitted) => !admitted.some((from) => isServing(from) && edges.has(from, to)))
        .flatMap((admitted) => admitted.filter((from) => admitted.length < 2 || !lacksSettingFor(from, to, graph)))
        .filter((from) => callsOthers(from.kind) && isServing(from) && (from.kind === "front" || !hosts.has(to)))
        .filter((from) => (hosts.get(from)?.length ?? 0) <= MAX_SERVICES_OF_ONE_APPLICATION)
        .filter((from) => from.kind !== "front" || (callsOthers(to.kind) && edges.listFrom(from).length === 0))
        .map((from) => ({ from, edge }));
    }),
  );
  // A load balancer's edge goes first, so that a rule in the opposite direction is the one that gives way.
  found.sort((a, b) => Number(b.from.kind === "front") - Number(a.from.kind === "front"));
  for (const { from, edge } of found) edges.add(from, edge);
}

const mayInvoke = (policy: TerraformResource, graph: ServiceGraph): boolean =>
  graph.links.listSettings(policy).some(({ text }) => text === "lambda:InvokeFunction");

/** Adds the edges that IAM policies allow. A permission alone does not show that requests need a bucket or a queue. */
export function addPermittedEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const found = components
    .filter(({ kind, resources }) => kind === "application" || kind === "function" || API_TYPE.test(resources[0]!.type))
    .flatMap((from) =>
      graph.findRoutes(graph.listMembers(from), [PERMISSIONS, LAUNCH_SETTINGS, CONNECTORS]).flatMap(({ to, links }) => {
        // A remote module creates its own role from the policy that it is given.
        const policy = links[0]!.from.type === "module" && PERMISSIONS.test(links[0]!.to.type) ? links[0] : undefined;
        const identity = (links.find((link) => IDENTITIES.test(link.to.type)) ?? policy)?.to;
        // A service does not run as an account that one of its variables names.
        const isNamed = links.some((link) => link.isVariable && link.to.type === "google_service_account");
        const isInvoked = to.kind === "function" && from.kind === "application" && mayInvoke(links.at(-1)!.from, graph);
        return identity && !isNamed && (isInvoked || !callsOthers(to.kind))
          ? [{ from, to, identity, at: links.at(-1)!.at }]
          : [];
      }),
    );
  for (const ofIdentity of groupBy(found, ({ identity }) => identity).values())
    for (const [to, routes] of groupBy(ofIdentity, (route) => route.to)) {
      const isShared = ofIdentity.some(({ from }) => from !== ofIdentity[0].from);
      if (isShared && edges.listCallers(to).length > 0) continue;
      const isSoft = to.kind !== "database" && to.kind !== "cache";
      for (const { from, identity, at } of routes)
        edges.add(from, { to, at, origin: `${formatLocalName(identity)} gives access to it`, isSoft });
    }
}

/**
 * Finds the machines that the ECS services on EC2 run on: those that join their cluster, or else those that join any.
 * Several groups can replace each other.
 */
export function findContainerHosts(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
): { from: CloudComponent; edge: ComponentEdge }[] {
  const tasks = components.filter(
    ({ service, resources }) => service.fields.managed?.value === "aws-ecs" && !isWorkload(resources[0]!),
  );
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
  const groups = machines.filter(({ resources }) => resources[0]!.type === "aws_autoscaling_group");
  const guessed = all.length === 0 && groups.length === 1 ? groups : [];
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
    const origin = guessed[0] ? "assumed: its tasks run on the only Auto Scaling group" : "its tasks run there";
    const hosts = [...(own.length > 0 ? own : all).map(({ to }) => to), ...guessed];
    return hosts.map((to) => ({ from, edge: { to, at: to.service.at, origin, pool: from } }));
  });
}
