import { groupBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { anyWord, toWords } from "../../graph/words.js";
import type { ImportEvidence } from "../../shared/importedService.js";
import { getResourceName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import { callsOthers } from "../serviceTypes.js";
import { BACKEND_POOLS, CONNECTORS, IDENTITIES, LAUNCH_SETTINGS, PERMISSIONS } from "./linkRules.js";
import type { IngressRule } from "./securityGroups.js";
import type { Route, ServiceGraph } from "./serviceGraph.js";

/** A dependency between two components. */
export interface ComponentEdge extends ImportEvidence {
  readonly to: CloudComponent;
  readonly isSoft?: boolean;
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

  /** Returns these components and all that they depend on, directly or not. */
  findReachable(roots: readonly CloudComponent[]): Set<CloudComponent> {
    const reached = new Set(roots);
    for (const current of reached) for (const to of this.outgoing.get(current)?.keys() ?? []) reached.add(to);
    return reached;
  }

  add(from: CloudComponent, edge: ComponentEdge): void {
    if (this.has(from, edge.to) || this.findReachable([edge.to]).has(from)) return;
    getOrCompute(this.outgoing, from, () => new Map()).set(edge.to, edge);
    getOrCompute(this.incoming, edge.to, () => []).push(from);
  }
}

/** Variables for an address that a service only compares, or hands to browsers. */
const NOT_CALLED =
  anyWord(`cors origins? allow(?:ed)? trusted csrf cookie redirects? callback logout cdn cloudfront assets?
  (?:front-?end|client|site|ui|web|app|public)-(?:base-)?(?:ur[il]s?|domain|host)`);

/** Adds the edges that references show: first the routes of load balancers, then the addresses that applications use. */
export function addReferencedEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const fronts = components.filter(({ kind }) => kind === "front");
  for (const from of [...fronts, ...components.filter(({ kind }) => kind !== "front" && callsOthers(kind))])
    for (const route of graph.findRoutes(graph.listMembers(from), [CONNECTORS, LAUNCH_SETTINGS])) {
      const edge = from.kind === "front" ? createRoutingEdge(route) : createConfiguredEdge(route);
      if (edge) edges.add(from, edge);
    }
}

function createRoutingEdge({ to, links }: Route): ComponentEdge | undefined {
  if (!callsOthers(to.kind) && to.kind !== "storage" && to.kind !== "queue") return undefined;
  const pool = links.findLast(({ from }) => BACKEND_POOLS.test(from.type))?.from;
  const { at, key } = links.at(-1)!;
  const origin = pool && pool.type !== "aws_elb" ? `target of ${getResourceName(pool)}` : key;
  return { to, at, origin, pool };
}

function createConfiguredEdge({ to, links }: Route): ComponentEdge | undefined {
  const { at, key } =
    links.find(({ isVariable }) => isVariable) ??
    links.find(({ from }) => LAUNCH_SETTINGS.test(from.type)) ??
    links[0]!;
  if (callsOthers(to.kind) && NOT_CALLED.test(toWords(key))) return undefined;
  // A bucket that a boot script mentions is needed to start a machine, not to keep it running.
  const isReadAtBoot =
    to.service.fields.managed?.value === "aws-s3" && links.some(({ path }) => /^user_data/.test(path[0]!));
  return { to, at, origin: key, isSoft: to.kind === "topic" || isReadAtBoot };
}

/**
 * Adds the edges that security groups allow. Where several services share the group that is admitted, and references
 * show which of them use the target, the others are not linked.
 */
export function addAdmittedEdges(
  rules: ReadonlyMap<CloudComponent, readonly IngressRule[]>,
  isServing: (component: CloudComponent) => boolean,
  edges: Dependencies,
): void {
  const found = [...rules].flatMap(([to, ofTarget]) =>
    ofTarget.flatMap(({ group, at, isForAdmins, sources, members }) => {
      const peers = members.filter(({ kind }) => callsOthers(kind));
      if (isForAdmins || to.kind === "function" || (callsOthers(to.kind) && peers.length > 1)) return [];
      const edge = { to, at, origin: `admitted by ${getResourceName(group)}` };
      return sources
        .filter((admitted) => !admitted.some((from) => edges.has(from, to)))
        .flat()
        .filter((from) => callsOthers(from.kind) && isServing(from))
        .filter((from) => from.kind !== "front" || (callsOthers(to.kind) && edges.listFrom(from).length === 0))
        .map((from) => ({ from, edge }));
    }),
  );
  // A load balancer's edge goes first, so that a rule in the opposite direction is the one that gives way.
  found.sort((a, b) => Number(b.from.kind === "front") - Number(a.from.kind === "front"));
  for (const { from, edge } of found) edges.add(from, edge);
}

/** Adds the edges that IAM policies allow. A permission alone does not show that requests need a bucket or a queue. */
export function addPermittedEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const found = components
    .filter(({ kind }) => kind === "application" || kind === "function")
    .flatMap((from) =>
      graph.findRoutes(graph.listMembers(from), [PERMISSIONS, LAUNCH_SETTINGS, CONNECTORS]).flatMap(({ to, links }) => {
        const identity = links.find((link) => IDENTITIES.test(link.to.type))?.to;
        return identity && !callsOthers(to.kind) ? [{ from, to, identity, at: links.at(-1)!.at }] : [];
      }),
    );
  for (const ofIdentity of groupBy(found, ({ identity }) => identity).values())
    for (const [to, routes] of groupBy(ofIdentity, (route) => route.to)) {
      if (routes.some(({ from }) => edges.has(from, to))) continue;
      const isSoft = to.kind !== "database" && to.kind !== "cache";
      for (const { from, identity, at } of routes)
        edges.add(from, { to, at, origin: `allowed for ${getResourceName(identity)}`, isSoft });
    }
}

const BACKEND = anyWord("api backend back-end be app application server");
const FRONTEND = anyWord("web front-?end fe ui www nginx");

/** Returns the only one of these applications, or else the only one whose name has one of these words. */
function pickApplication(applications: readonly CloudComponent[], words: RegExp): CloudComponent | undefined {
  const named = applications.filter(({ service }) => words.test(toWords(service.name.replace(/\b\w+_\w+\./g, ""))));
  return [applications, named].find(({ length }) => length === 1)?.[0];
}

/**
 * Adds edges that nothing shows but that are all but certain: from the only load balancer without targets to the only
 * application, and from that to the only database and the only cache that nothing uses.
 */
export function addAssumedEdges(serving: readonly CloudComponent[], edges: Dependencies): void {
  const byRoot = groupBy(serving, ({ root }) => root);
  const listApplications = (near: CloudComponent): CloudComponent[] =>
    ["application", "function"]
      .flatMap((kind) => [byRoot.get(near.root)!, serving].map((scope) => scope.filter((other) => other.kind === kind)))
      .find(({ length }) => length > 0) ?? [];
  const findOnly = (test: (component: CloudComponent) => boolean): CloudComponent | undefined => {
    const found = serving.filter((component) => !component.isOptional && test(component));
    return found.length === 1 ? found[0] : undefined;
  };
  const front = findOnly((other) => other.kind === "front" && edges.listFrom(other).length === 0);
  const unrouted = front ? listApplications(front).filter((other) => edges.listCallers(other).length === 0) : [];
  const target = pickApplication(unrouted, FRONTEND);
  if (front && target)
    edges.add(front, { to: target, at: front.service.at, origin: "assumed: its only likely target" });
  const isTable = ({ service }: CloudComponent): boolean => service.engine === "dynamodb";
  const stores = [
    findOnly((other) => other.kind === "database" && !isTable(other)) ?? findOnly(({ kind }) => kind === "database"),
    findOnly(({ kind }) => kind === "cache"),
  ];
  for (const to of stores) {
    if (!to || edges.listCallers(to).some(({ kind }) => kind === "application")) continue;
    const applications = listApplications(to);
    if (edges.listCallers(to).length > 0 && applications[0]?.kind === "function") continue;
    const lastTier = applications.filter((other) => !edges.listFrom(other).some((edge) => callsOthers(edge.to.kind)));
    const from = pickApplication(lastTier, BACKEND);
    if (from) edges.add(from, { to, at: to.service.at, origin: `assumed: it is the only ${to.kind}` });
  }
}
