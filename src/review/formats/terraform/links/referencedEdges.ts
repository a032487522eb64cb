import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { getStoreKind, offersProtocol } from "../../../catalog/serviceTraits.js";
import { areCompatibleKinds, findStoreKind } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { createRouteEvidence, createVariableEvidence, getVariableName } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { formatLocalName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers, isPublicResource } from "../serviceTypes.js";
import type { ComponentEdge, Dependencies } from "./dependencies.js";
import { API_TYPE, BACKEND_POOLS, CONNECTORS, LAUNCH_SETTINGS, WORKFLOWS } from "./linkRules.js";
import { hasNoWeight, traceTargetGroups } from "./requestPaths.js";
import type { ResourceLink } from "./resourceLinks.js";
import { describeRoute } from "./routeLabels.js";
import type { Route, ServiceGraph } from "./serviceGraph.js";

/** Whether a store whose address is not in the files is most likely one that a service is already linked to. */
export function isLinkedStore(call: CalledAddress, linked: readonly CloudComponent[]): boolean {
  const wanted = findStoreKind(call.store);
  const variable = toWords(getVariableName(call));
  return linked.some(({ kind, service }) => {
    if (kind !== "cache" && kind !== "database") return false;
    const found = getStoreKind({ ...service, format: "Terraform" });
    // `DB_ENDPOINT` may mean a DynamoDB table, but `DB_HOST` does not.
    if (service.engine === "dynamodb" && /host(?:name|s)?\b/.test(variable) && !/\bdynamo/.test(variable)) return false;
    if (offersProtocol(service, wanted)) return true;
    // A cache often serves as a broker.
    if (wanted?.name === "message broker") return kind === "cache";
    if (wanted?.name === "database" || !found) return kind === (wanted?.family === "cache" ? "cache" : "database");
    return wanted?.family === "cloud API" || (wanted !== undefined && areCompatibleKinds(wanted, found));
  });
}

/** Variables for an address that a service only compares, or hands to browsers. */
export const NOT_CALLED =
  anyWord(`cors origins? allow(?:ed)? permitted trusted csrf cookie redirects? callback logout cdn cloudfront assets? links?-base short-?links?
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
        if (isFirewallInput(route.links[0]!)) return [];
        // What a data source refers to is only how it is looked up.
        return edge && !route.links[0]!.from.isData && !isOwnName(from, route, graph) ? edge : [];
      });
  for (const from of fronts) {
    const { byTarget } = traceTargetGroups(from, graph);
    for (const edge of findEdges(from)) edges.add(from, { ...edge, paths: byTarget.get(edge.to) });
  }
  const configured = new Map(
    components.filter(({ kind }) => kind !== "front" && callsOthers(kind)).map((from) => [from, findEdges(from)]),
  );
  const served = new Map(fronts.map((front) => [front, [...edges.findReachable([front])]]));
  const namesFrontOf = (from: CloudComponent, target: CloudComponent): boolean =>
    configured.get(from)?.some(({ to }) => isPublicFront(to) && served.get(to)!.includes(target)) === true;
  // Two sites that know each other's public address link to each other.
  for (const [from, found] of configured)
    for (const edge of found)
      if (!isPublicFront(edge.to) || !served.get(edge.to)!.some((other) => namesFrontOf(other, from)))
        edges.add(from, edge);
}

/** A remote module is given a security group both to join it and to admit it, so that shows no direction. */
const isFirewallInput = ({ from, path }: ResourceLink): boolean =>
  from.type === "module" && /security_group|(?:^|_)sg(?:_|$)/.test(path[0] ?? "");

export const isPublicFront = ({ kind, resources }: CloudComponent): boolean =>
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

function createRoutingEdge({ to, links }: Route): ComponentEdge | undefined {
  const isDataSource = to.kind === "database" && API_TYPE.test(links[0]!.from.type);
  if (!isDataSource && !callsOthers(to.kind) && to.kind !== "storage" && to.kind !== "queue") return undefined;
  const workflow = links.find((link) => WORKFLOWS.test(link.to.type))?.to;
  if (workflow) {
    // Only an express workflow can answer a request.
    const isExpress = ["type", "state_machine_type"].some((key) => workflow.values.get(key).text === "EXPRESS");
    return {
      to,
      at: links.at(-1)!.at,
      basis: { kind: "reference" },
      origin: `a step of ${formatLocalName(workflow)}`,
      isSoft: !isExpress,
    };
  }
  const group = findOriginGroup(links[0]!);
  if (group) return { to, ...createRouteEvidence("loadBalancer", links[0]!.at, "origin group"), pool: group };
  const pool = links.findLast(({ from }) => isBackendPool(from))?.from;
  const link = pool ? links.at(-1)! : links[0]!;
  const origin = pool && pool.type !== "aws_elb" ? `target of ${formatLocalName(pool)}` : describeRoute(link);
  return { to, ...createRouteEvidence("loadBalancer", link.at, origin), pool, isSoft: hasNoWeight(links[0]!) };
}

/** Finds the group of CloudFront origins, of which one is enough, that a link's origin is in. */
function findOriginGroup({ from: { values }, path }: ResourceLink): YamlConfigNode | undefined {
  const id = path[0] === "origin" && values.get("origin").items[Number(path[1])]?.get("origin_id").text;
  return values
    .get("origin_group")
    .items.find((group) => group.get("member").items.some((one) => one.get("origin_id").text === id));
}

/** Browsers connect to such an API. A service only gives them its address, or pushes messages. */
export const isWebSocketApi = ({ resources }: CloudComponent): boolean =>
  resources[0]!.values.get("protocol_type").text === "WEBSOCKET";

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
  const name = from.values.get("release").exists && !isVariable && keys[0] ? keys.slice(-2).join(".") : key;
  return {
    to,
    ...(path.includes("volume") && !isVariable
      ? { at, basis: { kind: "mount" }, origin: "mounts it as a volume" }
      : createVariableEvidence(name, at)),
    isSoft: to.kind === "topic" || isReadAtBoot || isWebSocketApi(to),
    isVariable: links.some((link) => link.isVariable),
  };
}

export const isObjectStorage = ({ service }: CloudComponent): boolean =>
  /^(?:aws-s3|azure-blob-storage|gcp-cloud-storage)$/.test(String(service.fields.managed?.value));
