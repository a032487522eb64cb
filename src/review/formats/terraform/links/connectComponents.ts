import { groupBy } from "../../../../kernel/collections.js";
import { getManagedName, isWorker } from "../../../catalog/serviceTraits.js";
import type { BackgroundWork } from "../../../model/configValueReader.js";
import { createRouteEvidence, type ImportEvidence } from "../../../model/evidence.js";
import type { ImportedDependency, ImportedService } from "../../../model/importedService.js";
import type { AuxiliaryRole } from "../../../model/roles.js";
import type { CloudComponent, TerraformRoot } from "../components.js";
import { callsOthers } from "../serviceTypes.js";
import { listCalls } from "./addressCalls.js";
import { addAdmittedEdges } from "./admittedEdges.js";
import { listContainerFindings } from "./containerFindings.js";
import { findContainerHosts } from "./containerHosts.js";
import { findDeadLetterQueues } from "./deadLetterQueues.js";
import { type ComponentEdge, Dependencies } from "./dependencies.js";
import { addDnsRouting } from "./dnsRouting.js";
import { addInvokerEdges, addPermittedEdges } from "./grants.js";
import { findTriggered, markBackgroundFunctions } from "./jobs.js";
import { addMissingTargets } from "./missingTargets.js";
import { createEvidenceLocator, type EvidenceLocator } from "./moduleCalls.js";
import { listOtherUses } from "./otherUses.js";
import { addProviderApiEdges } from "./providerApis.js";
import { addReferencedEdges, isWebSocketApi } from "./referencedEdges.js";
import { listListeners, listOutsideTargetGroups, traceTargetGroups } from "./requestPaths.js";
import { ResourceLinks } from "./resourceLinks.js";
import {
  admitsOnlyAdmins,
  findAuxiliaryRole,
  findExposure,
  findNonProductionCopies,
  findPrivateServices,
  findPublicBuckets,
} from "./roles.js";
import { readIngressRules } from "./securityGroups.js";
import { ServiceGraph } from "./serviceGraph.js";

/** The components that an engineer would draw, with their edges, entry points and roles, and those that are left out. */
export interface ConnectedComponents {
  readonly kept: readonly CloudComponent[];
  readonly leftOut: readonly CloudComponent[];
  /** The buckets, queues and the like that are left out because of their role. */
  readonly auxiliary: readonly ImportedService[];
  /** The functions that only events or schedules run. They are neither kept nor among those that are left out. */
  readonly triggered: readonly BackgroundWork[];
  readonly graph: ServiceGraph;
  listDependencies(component: CloudComponent): ImportedDependency[];
}

/**
 * Connects the components of a system. Weaker evidence of a dependency counts only where stronger evidence is missing.
 * @param clients the Kubernetes objects that may use them.
 */
export function connectComponents(
  roots: readonly TerraformRoot[],
  own: readonly CloudComponent[],
  clients: readonly CloudComponent[],
): ConnectedComponents {
  const graph = new ServiceGraph(own, new ResourceLinks(roots.map(({ inventory }) => inventory)));
  const rules = readIngressRules(own, graph);
  const edges = new Dependencies();
  addReferencedEdges([...own, ...clients], graph, edges);
  const { dns, idle } = addDnsRouting(graph, edges);
  const added = [...dns, ...addMissingTargets(own, graph, edges)];
  const components = [...own, ...added];
  const isRouted = (component: CloudComponent) => edges.listCallers(component).some(({ kind }) => kind === "front");
  const deadLetterQueues = findDeadLetterQueues(graph);
  const imaged = new Set(
    graph.links.resources
      .filter(({ type }) => type === "aws_ami_from_instance")
      .flatMap((image) => graph.findRoutes([image], []).map(({ to }) => to)),
  );
  const copies = findNonProductionCopies(own, edges);
  for (const one of listNeededOnlyBy([...copies], components, edges)) if (one.kind === "storage") copies.add(one);
  const roles = assignRoles(own, (component) => {
    if (copies.has(component)) return "notProduction";
    if (deadLetterQueues.has(component)) return "deadLetterQueue";
    if (imaged.has(component) && !isRouted(component)) return "imageSource";
    const isServed = edges.listCallers(component).some((from) => from.kind === "front" && !findAuxiliaryRole(from));
    if (component.kind === "storage" && isServed && findAuxiliaryRole(component) !== "maintenancePage")
      return undefined;
    const isAccessHost = edges.listCallers(component).length === 0 && admitsOnlyAdmins(component, rules.get(component));
    const hasWork = edges.listFrom(component).some(({ isSoft }) => !isSoft);
    return (
      findAuxiliaryRole(component) ??
      (isAccessHost && !hasWork && component.kind === "application" ? "accessHost" : undefined)
    );
  });
  // A store that a service is configured with is in its diagram, whatever it is named.
  const sideStores = new Set(
    [...own, ...clients]
      .filter((from) => !roles.has(from))
      .flatMap((from) => edges.listFrom(from))
      .flatMap(({ to, isVariable }) =>
        isVariable && roles.has(to) && !callsOthers(to.kind) && !to.service.design && !to.service.standalone ? to : [],
      ),
  );
  for (const store of sideStores) roles.delete(store);
  for (const component of listNeededOnlyBy(idle, components, edges)) roles.set(component, "idleStandby");
  const isServing = (component: CloudComponent): boolean => !roles.has(component);
  const hosted = findContainerHosts(own, graph);
  addAdmittedEdges(
    rules,
    isServing,
    groupBy(hosted, ({ edge }) => edge.to),
    edges,
  );
  addPermittedEdges([...own.filter(isServing), ...clients], graph, edges);
  addInvokerEdges(own.filter(isServing), graph, edges);

  const exposures = new Map<CloudComponent, ImportEvidence>(
    dns.map((component) => [
      component,
      createRouteEvidence("publicAddress", component.service.at, "a public DNS name"),
    ]),
  );
  const hasApplications = own.some((one) => one.kind === "application" && isServing(one));
  const privateServices = findPrivateServices(graph);
  for (const component of own.filter(({ kind }) => kind === "front")) {
    const ends = [...edges.findReachable([component], (one) => one.kind === "front" && isServing(one))].filter(
      (one) => one !== component && (one.kind !== "front" || !isServing(one) || edges.listFrom(one).length === 0),
    );
    // A CDN's main origin may be a host name that leads nowhere in the files.
    const hasOtherOrigin = component.resources[0]!.values.get("origin").items.length > edges.listFrom(component).length;
    if (ends[0] && !ends.some(isServing) && !(hasOtherOrigin && roles.get(ends[0]) === "maintenancePage"))
      roles.set(component, roles.get(ends[0])!);
  }
  for (const component of own) {
    const targets = edges.listFrom(component);
    const isUnused = component.kind === "front" && component.isOptional && targets.length === 0;
    const mayBePublic = isServing(component) && !isUnused && !privateServices.has(component);
    const exposure = mayBePublic && findExposure(component, graph, hasApplications, rules.get(component));
    if (exposure) exposures.set(component, exposure);
    else if (mayBePublic && isRestApi(component) && edges.listCallers(component).length === 0)
      exposures.set(component, {
        at: component.service.at,
        basis: { kind: "uncalled" },
        origin: "a private API, whose callers are elsewhere",
      });
  }
  markBackgroundFunctions([...components, ...clients], [...exposures.keys()], graph, edges, roles);
  for (const { from, edge } of hosted) edges.add(from, edge);
  addProviderApiEdges([...own.filter(isServing), ...clients], graph, edges);

  // A public bucket must not take the place of applications whose own entry points are not in the files.
  const mayAddBuckets = exposures.size > 0 || !own.some((other) => isServing(other) && callsOthers(other.kind));
  const buckets = new Map(mayAddBuckets ? [...findPublicBuckets(graph)].filter(([bucket]) => isServing(bucket)) : []);
  for (const [bucket, grant] of buckets) if (!exposures.has(bucket)) exposures.set(bucket, grant);

  const isCalled = (component: CloudComponent) => edges.listCallers(component).some(isServing);
  const isLeftOut = (component: CloudComponent): boolean => {
    const { service, isOptional } = component;
    // Machines and databases stay for their cost and their findings.
    if (!isServing(component)) return !service.design && !service.standalone;
    return isOptional && !isCalled(component) && !exposures.has(component) && edges.listFrom(component).length === 0;
  };
  const leftOut = new Set(components.filter(isLeftOut));
  const isOnlyUnmodeled =
    exposures.size === 0 &&
    components.every((other) => !callsOthers(other.kind) || !isServing(other) || other.service.stub);
  const reached = edges.findReachable([...exposures.keys()]);
  const findEntry = (component: CloudComponent): ImportEvidence | undefined => {
    const { at, kubernetesNodes } = component.service;
    // A public service is an entry point even if a background job calls it too.
    const callers = edges
      .listCallers(component)
      .filter(
        (from) =>
          isServing(from) &&
          (from.kind === "front" || !(buckets.has(component) || isWebSocketApi(component) || isCdn(component))),
      );
    if (callers.some((from) => !exposures.has(component) || from.kind === "front" || reached.has(from)))
      return undefined;
    // A cluster's own load balancers are created by its workloads, and are not in the files.
    if (kubernetesNodes)
      return { at, basis: { kind: "uncalled" }, origin: "the cluster, because no manifest shows what runs on it" };
    // Otherwise the stores behind applications in remote modules would be the entry points.
    const hasWork = edges.listFrom(component).length > 0 || component.resources[0]!.values.get("container_port").exists;
    return isOnlyUnmodeled && callsOthers(component.kind) && hasWork && !isWorker(component.service)
      ? { at, basis: { kind: "uncalled" }, origin: "no other service calls it" }
      : exposures.get(component);
  };
  const locate = createEvidenceLocator(own);
  const locateEntry = (component: CloudComponent, evidence = findEntry(component)) =>
    evidence && locate(evidence, component);
  const listDependencies = (from: CloudComponent): ImportedDependency[] =>
    toDependencies(
      edges
        .listFrom(from)
        .filter(({ to }) => !leftOut.has(to))
        .map((edge) => (sideStores.has(edge.to) ? { ...edge, isSoft: true } : edge)),
      locate,
    );
  const eventDriven = findTriggered(components, graph);
  const kept = components
    .filter((component) => !leftOut.has(component))
    .map((component) => ({ component, calls: added.includes(component) ? [] : listCalls(component, graph, edges) }))
    .map(({ component, calls }) => ({
      ...component,
      service: {
        ...component.service,
        dependsOn: listDependencies(component),
        calls,
        otherUses: added.includes(component) ? [] : listOtherUses(component, graph, edges, calls),
        exposedBy: locateEntry(component),
        entrances: [
          ...(exposures.has(component) ? listListeners(component, graph) : []),
          ...listOutsideTargetGroups(component, graph),
        ],
        emptyRoutes: component.kind === "front" ? traceTargetGroups(component, graph).empty : undefined,
        auxiliaryRole: roles.get(component),
        ...(component.kind === "application" &&
          eventDriven.has(component) &&
          !isCalled(component) && { isBackground: true }),
        // Nobody runs two bastion hosts.
        findings: listContainerFindings(
          component,
          graph,
          hosted.some(({ from }) => from === component),
        ).filter(({ effect, code }) => (!effect && code !== "unknown-count") || isServing(component)),
      },
    }));
  const triggered = new Set([...leftOut].filter((one) => one.kind === "function" && eventDriven.has(one)));
  const listUses = (from: CloudComponent): string[] => edges.listFrom(from).map(({ to }) => to.service.name);
  return {
    kept,
    graph,
    listDependencies,
    auxiliary: [...leftOut]
      .filter((one) => !isServing(one) && one.kind !== "function" && !one.resources[0]!.isData)
      .map((one) => ({ ...one.service, auxiliaryRole: roles.get(one) })),
    triggered: [...triggered].map((one) => ({ name: one.service.name, at: one.service.at, uses: listUses(one) })),
    leftOut: [...leftOut].filter((one) => !triggered.has(one) && (isServing(one) || one.kind === "function")),
  };
}

const isCdn = ({ service }: CloudComponent): boolean => /cloudfront|-cdn$/.test(getManagedName(service));
const isRestApi = ({ resources }: CloudComponent): boolean => resources[0]!.type === "aws_api_gateway_rest_api";

/** Lists these components together with those that no others need. */
function listNeededOnlyBy(
  roots: readonly CloudComponent[],
  components: readonly CloudComponent[],
  edges: Dependencies,
): CloudComponent[] {
  const below = edges.findReachable(roots);
  const needed = edges.findReachable(components.filter((component) => !below.has(component)));
  return [...below].filter((component) => roots.includes(component) || !needed.has(component));
}

/** Assigns the auxiliary roles. A repository that runs nothing but tools, such as Jenkins, exists for those. */
function assignRoles(
  components: readonly CloudComponent[],
  findRole: (component: CloudComponent) => AuxiliaryRole | undefined,
): Map<CloudComponent, AuxiliaryRole> {
  const roles = new Map<CloudComponent, AuxiliaryRole>();
  for (const component of components) {
    const role = findRole(component);
    if (role) roles.set(component, role);
  }
  const applications = components.filter(({ kind }) => kind === "application");
  const hasOthers = components.some((other) => !roles.has(other) && !other.isOptional && other.kind !== "front");
  if (hasOthers && components.some((other) => !roles.has(other) && /application|function/.test(other.kind)))
    return roles;
  const tools = applications.filter((other) => roles.get(other) !== "accessHost");
  for (const component of tools.length > 0 || hasOthers ? tools : applications) roles.delete(component);
  return roles;
}

function toDependencies(edges: readonly ComponentEdge[], locate: EvidenceLocator): ImportedDependency[] {
  const kept = edges.map((edge) => locate(edge, edge.to));
  return [...groupBy(kept, (edge) => edge.pool ?? edge).values()].map(
    ([{ to, at, basis, origin, isSoft, paths }, ...others]) => ({
      name: to.service.name,
      at,
      basis,
      origin,
      paths,
      ...(isSoft && { isSoft }),
      ...(others.length > 0 && { fallbacks: others.map((other) => other.to.service.name) }),
    }),
  );
}
