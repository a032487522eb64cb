import { groupBy, unique } from "../../../../kernel/collections.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { createAssumedEvidence, isAssumedEvidence } from "../../../model/evidence.js";
import type { CloudComponent } from "../components.js";
import { callsOthers } from "../serviceTypes.js";
import { listCalls } from "./addressCalls.js";
import { addNeighborEdges } from "./clusters.js";
import { lacksSettingFor } from "./containerSettings.js";
import type { Dependencies } from "./dependencies.js";
import { hasDatabaseSetting } from "./grants.js";
import type { ServiceGraph } from "./serviceGraph.js";

const BACKEND = anyWord("api backend back-end be app application server was");
const FRONTEND = anyWord("web front-?end fe ui www nginx");

/** Returns the only one of these applications, or else the only one whose name has one of these words. */
function pickApplication(applications: readonly CloudComponent[], words: RegExp): CloudComponent | undefined {
  const named = applications.filter((application) => hasWord(application, words));
  return [applications, named].find(({ length }) => length === 1)?.[0];
}

const hasWord = ({ service }: CloudComponent, words: RegExp): boolean =>
  words.test(toWords(service.name.replace(/\b\w+_\w+\./g, "")));

/** Links the only application behind a load balancer to the only back end, or load balancer of one, that nothing calls. */
function addBackendTier(serving: readonly CloudComponent[], isExposed: ExposureTest, edges: Dependencies): void {
  const isApplication = ({ kind, service }: CloudComponent) => kind === "application" && !service.kubernetesNodes;
  const [from, another] = [...edges.findReachable(serving.filter(isExposed))].filter(isApplication);
  // A front end that is published beside its back end, and needs nothing else, calls it from the browser.
  const pair = serving.filter(isApplication).filter(isExposed);
  const [site, api] = [/\bfront-?end\b/, /\b(?:back-?end|api)\b/].map((words) =>
    pair.find((one) => hasWord(one, words)),
  );
  if (pair.length === 2 && site && api && edges.listFrom(site).length === 0)
    edges.add(site, {
      to: api,
      ...createAssumedEvidence("front-end-calls", api.service.at, "it is the only back end"),
    });
  const isProxy = from !== undefined && hasWord(from, /(?:^|-)(?:reverse-)?proxy(?:-|$)/);
  if (!from || another || !(isProxy || hasWord(from, FRONTEND))) return;
  const [to, other] = serving.filter(
    (component) =>
      component !== from &&
      !isExposed(component) &&
      edges.listCallers(component).length === 0 &&
      [...edges.findReachable([component])].some(
        (tier) => isApplication(tier) && (isProxy ? tier !== component : hasWord(tier, BACKEND)),
      ),
  );
  if (to && !other)
    edges.add(from, { to, ...createAssumedEvidence("front-end-calls", to.service.at, "it is the only back end") });
}

type ExposureTest = (component: CloudComponent) => boolean;

/**
 * Adds edges that nothing shows but that are all but certain: from the only load balancer without targets to the only
 * application, from a front end to the only back end, and from that to the databases and caches that nothing uses.
 */
export function addAssumedEdges(
  serving: readonly CloudComponent[],
  isExposed: ExposureTest,
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const byRoot = groupBy(serving, ({ root }) => root);
  const listApplications = (near: CloudComponent): CloudComponent[] =>
    ["application", "function"]
      .flatMap((kind) => [byRoot.get(near.root)!, serving].map((scope) => scope.filter((other) => other.kind === kind)))
      .find(({ length }) => length > 0) ?? [];
  const findOnly = (test: (component: CloudComponent) => boolean): CloudComponent | undefined => {
    const found = serving.filter((component) => !component.isOptional && test(component));
    return found.length === 1 ? found[0] : undefined;
  };
  const front = findOnly(
    (other) =>
      other.kind === "front" && !edges.listFrom(other).some(({ to }) => serving.includes(to) || to.kind !== "storage"),
  );
  const isUncalled = (other: CloudComponent): boolean => edges.listCallers(other).length === 0;
  // Among several fronts, a public application is no more likely than the others to be the target.
  const hasOtherFronts = serving.filter((other) => other.kind === "front" && isExposed(other)).length > 2;
  const unrouted = front
    ? listApplications(front).filter(
        (other) => isUncalled(other) && !isWorker(other.service) && !(hasOtherFronts && isExposed(other)),
      )
    : [];
  // A CDN often names its origin by a host name whose record is kept elsewhere.
  const origins = front ? front.resources[0]!.values.get("origin").items : [];
  const balancer =
    origins.some((origin) => origin.get("custom_origin_config").exists) &&
    findOnly((other) => other !== front && other.kind === "front" && isExposed(other) && isUncalled(other));
  const isCdn = balancer && balancer.resources[0]!.type === front!.resources[0]!.type;
  const target = (!isCdn && balancer) || pickApplication(unrouted, FRONTEND);
  if (front && target)
    edges.add(front, {
      to: target,
      ...createAssumedEvidence("sole-target", front.service.at, "its only likely target"),
    });
  addBackendTier(serving, isExposed, edges);
  addNeighborEdges(serving, isExposed, graph, edges);
  const isTable = ({ service }: CloudComponent): boolean => service.engine === "dynamodb";
  const stores = [
    findOnly((other) => other.kind === "database" && !isTable(other)) ?? findOnly(({ kind }) => kind === "database"),
    findOnly(({ kind }) => kind === "cache"),
  ];
  for (const to of stores) {
    if (!to || edges.listCallers(to).some((from) => from.kind === "application" && serving.includes(from))) continue;
    // Few services use a cache, so one that some are seen to use is theirs.
    if (to.kind === "cache" && edges.listCallers(to).some((from) => serving.includes(from))) continue;
    const applications = listApplications(to);
    if (edges.listCallers(to).length > 0 && applications[0]?.kind === "function") continue;
    // Among several functions, a name says too little about which one uses a table.
    if (isTable(to) && applications[0]?.kind === "function" && applications.length > 1) continue;
    const lastTier = applications.filter((other) => !edges.listFrom(other).some((edge) => callsOthers(edge.to.kind)));
    const backends = lastTier.filter((other) => hasWord(other, BACKEND));
    // A variable that holds an address is resolved later, and is better evidence than this guess.
    const configured = applications.filter(
      (other) =>
        to.kind === "database" &&
        !isTable(to) &&
        hasDatabaseSetting(other, graph) &&
        !listCalls(other, graph, edges).some(({ store }) => findStoreKind(store)?.family === "database"),
    );
    for (const from of unique([
      ...configured,
      ...(backends.length > 0 ? backends : lastTier.length === 1 ? lastTier : []),
    ]))
      if (to.kind === "database" || !lacksSettingFor(from, to, graph))
        edges.add(from, { to, ...createAssumedEvidence("sole-store", to.service.at, `it is the only ${to.kind}`) });
  }
  // Stores exist for the only application, or for what runs on the only cluster. Those in other regions are for disaster
  // recovery.
  const reached = edges.findReachable(serving.filter(isExposed));
  const only =
    findOnly(({ kind }) => kind === "application") ??
    // Tools beside a cluster do not make it less likely that its workloads use the stores.
    [findOnly((other) => other.kind === "application" && reached.has(other))].find(
      (one) => one?.service.kubernetesNodes,
    );
  if (!only) return;
  const isCluster = only.service.kubernetesNodes !== undefined;
  // If the files name one of an application's databases, they would name the others too.
  const known = new Set(edges.listFrom(only).flatMap((edge) => (isAssumedEvidence(edge) ? [] : edge.to.kind)));
  const reason = isCluster ? "only the cluster's workloads can use it" : "no other application can use it";
  for (const to of serving)
    if (
      /database|cache/.test(to.kind) &&
      !to.isOptional &&
      (isCluster || !known.has(to.kind)) &&
      edges.listCallers(to).length === 0 &&
      to.region === only.region &&
      (isCluster || to.root === only.root)
    )
      edges.add(only, { to, ...createAssumedEvidence("sole-store", to.service.at, reason) });
}
