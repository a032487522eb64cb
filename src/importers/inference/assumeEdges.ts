import { groupBy } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { classifyContainerImage } from "../catalog/classifyContainerImage.js";
import { listNamePrefixes } from "../catalog/hostNames.js";
import {
  compareNames,
  getManagedName,
  getStoreKind,
  isApplication,
  isGateway,
  isWorker,
  listCalledServices,
  runsContainers,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import { mayMeanSameStore } from "../catalog/storeKinds.js";
import { anyWord, listDistinctiveWords, toWords } from "../catalog/words.js";
import { createAssumedEvidence, isAssumedEvidence, isMount } from "../model/evidence.js";
import type { ImportedDependency } from "../model/importedService.js";
import { countSharedParts } from "../model/paths.js";
import type { AuxiliaryRole } from "../model/roles.js";
import { findEntryPoints, listNeededServices } from "./entryPoints.js";
import { findShardFronts } from "./shards.js";

type Service = ServiceWithConfigFormat;
type AssumedEdge = readonly [caller: Service, target: Service, reason: string];

/**
 * Adds the edges that the layout implies where addresses are built into the images. Without them, the end-to-end
 * figures would cover only the front end.
 */
export function assumeHiddenEdges(services: readonly Service[]): Service[] {
  const heuristics = [
    ["front-end-calls", assumeBackends],
    ["gateway-routes", assumeGatewayRoutes],
    ["shard-members", assumeShardMembers],
    ["own-store", assumeOwnStores],
    ["sole-store", assumeSoleStores],
    ["hidden-address", assumeStoresOfHiddenAddresses],
    ["neighbors", assumeNeighbors],
    ["twins", assumeEdgesOfTwins],
  ] as const;
  return heuristics.reduce(
    (current, [id, assume]) => {
      const added = new Map<Service, ImportedDependency[]>();
      for (const [caller, { name, at }, reason] of assume(current)) {
        const edges = getOrCompute(added, caller, () => []);
        if (!edges.some((edge) => edge.name === name)) edges.push({ name, ...createAssumedEvidence(id, at, reason) });
      }
      return current.map((service) =>
        added.has(service)
          ? { ...service, dependsOn: [...(service.dependsOn ?? []), ...added.get(service)!] }
          : service,
      );
    },
    [...services],
  );
}

/** The most applications that are each assumed to call the same service. With more, the guess says too little. */
const MAX_ASSUMED_CALLERS = 3;

/** With more entry points, the files hold many applications, and servers in one namespace may be unrelated. */
const MAX_ENTRY_POINTS_OF_ONE_APPLICATION = 6;

const listNeeds = ({ dependsOn = [] }: Service): string[] =>
  dependsOn.filter((edge) => !edge.isSoft && !isMount(edge)).map(({ name }) => name);

/** Third-party tools that keep their data in an embedded database, unless a setting names a server. */
const EMBEDS_DATABASE = anyWord("n8n node-red metabase nocodb vaultwarden pocketbase open-webui");

/** Whether a service is such a tool, and the files show all its settings, none of which is an address. */
const isSelfContained = (service: Service): boolean =>
  service.program?.hasHiddenSettings === false &&
  EMBEDS_DATABASE.test(toWords(service.program.image.split("/").at(-1)!)) &&
  !service.otherUses?.[0] &&
  listNeeds(service).length === 0;

/** Says what the files show about the users of a service that no application is seen to call. */
function describeUsers({ name }: Service, services: readonly Service[]): string {
  const tool = services.filter((other) => listCalledServices(other).includes(name)).sort(compareNames)[0];
  return tool ? `only tools such as ${tool.name} are seen to use it` : "no file shows who uses it";
}

const FRONT_END = anyWord("front-?end front ui client (?:api-?)?gateway(?:server)?");
const WEB_SERVER = anyWord("web(?:app)? www nginx");
/** What a gateway calls to find the services behind it, or to let users in. */
const PLUMBING = anyWord("registry eureka(?:server)? discovery naming config(?:server)? consul nacos keycloak");
const BACK_END = anyWord("back-?end api server");

/** Whether a service is a web server or proxy, which uses no store itself. */
const isStockProxy = ({ name, program }: Service): boolean =>
  [name, classifyContainerImage(program?.image).name].some((one) => /^(?:nginx|caddy|haproxy|httpd|envoy)$/.test(one));

/** If no exposed application is seen to call another, the front ends call those that have a Kubernetes Service. */
function assumeBackends(services: readonly Service[]): AssumedEdge[] {
  const applications = services.filter((service) => service.format === "Kubernetes" && isApplication(service));
  const names = new Set(applications.map(({ name }) => name));
  const called = new Set(applications.flatMap(listCalledServices));
  const published = applications.filter(
    ({ name, exposedBy, mayBeInternal }) =>
      exposedBy && (!mayBeInternal || FRONT_END.test(toWords(name)) || WEB_SERVER.test(toWords(name))),
  );
  // If the files expose nothing, users come through the gateway, or through a user interface beside it.
  const hasGateway = applications.some(({ name }) => isGateway(name) && !called.has(name));
  const exposed =
    published[0] || !hasGateway
      ? published
      : applications.filter(({ name }) => !called.has(name) && (isGateway(name) || FRONT_END.test(toWords(name))));
  const isSilent = (service: Service): boolean =>
    !BACK_END.test(toWords(service.name).replace(/api-?gateway|gateway-server/, "")) &&
    listNeeds(service).every((name) => !names.has(name) || PLUMBING.test(toWords(name)));
  if (exposed.length > MAX_ASSUMED_CALLERS || !exposed.every(isSilent)) return [];
  const backends = applications.filter(
    (service) =>
      service.isBackground === false && !exposed.includes(service) && !called.has(service.name) && !isWorker(service),
  );
  // Beside a gateway, a user interface does not call the back ends itself.
  const gateways = exposed.filter(({ name }) => isGateway(name));
  return (gateways[0] ? gateways : exposed).flatMap((front) => {
    // A `web` beside one or two other Services is usually the application itself.
    const isFrontEnd =
      FRONT_END.test(toWords(front.name)) ||
      isGateway(front.name) ||
      (WEB_SERVER.test(toWords(front.name)) && backends.length > 2);
    const isOwnBackEnd = ({ name }: Service): boolean =>
      listNeeds(front).length === 0 && /^(?:back-?end|api)$/.test(listDistinctiveWords(name).at(-1) ?? "");
    return backends
      .filter((backend) => (isFrontEnd || isOwnBackEnd(backend)) && !listCalledServices(backend).includes(front.name))
      .map((backend): AssumedEdge => [front, backend, `no file shows which Services ${front.name} calls`]);
  });
}

/** The only API gateway among cloud services, if it is seen to call none of them, calls those that nothing else does. */
function assumeGatewayRoutes(services: readonly Service[]): AssumedEdge[] {
  const applications = services.filter((service) => !runsContainers(service.format) && isApplication(service));
  const names = new Set(applications.map(({ name }) => name));
  const [gateway, other] = applications.filter(({ name }) => /api[-_]?gateway/i.test(name));
  if (!gateway || other || listNeeds(gateway).some((name) => names.has(name))) return [];
  const called = new Set(services.flatMap(listCalledServices));
  return applications
    .filter((service) => service !== gateway && getManagedName(service) === getManagedName(gateway))
    .filter((service) => !service.exposedBy && !called.has(service.name) && !isWorker(service))
    .map((backend) => [gateway, backend, `no file shows which services ${gateway.name} calls`]);
}

/** `shard-0-web` needs the rest of `shard-0`, if it is one of several alternatives. */
function assumeShardMembers(services: readonly Service[]): AssumedEdge[] {
  const fronts = findShardFronts(services);
  const byName = new Map(services.map((service) => [service.name, service]));
  const called = new Set(services.filter(({ auxiliaryRole }) => !auxiliaryRole).flatMap(listCalledServices));
  return services
    .filter(({ name, auxiliaryRole, exposedBy }) => !called.has(name) && !auxiliaryRole && !exposedBy)
    .filter((service) => !isWorker({ ...service, isBackground: false }))
    .flatMap((member): AssumedEdge[] => {
      const shard = listNamePrefixes(member.name).find((prefix) => fronts.has(prefix));
      const front = shard && byName.get(fronts.get(shard)!);
      return front && !listCalledServices(member).includes(front.name)
        ? [[front, member, `it is part of ${shard}`]]
        : [];
    });
}

/**
 * That no file shows a caller does not make a service unneeded. The entry points need the stores of their namespace or
 * Compose project that nothing is seen to use. They need such servers too, unless the files list what they call.
 */
function assumeNeighbors(services: readonly Service[]): AssumedEdge[] {
  const entries = new Set(findEntryPoints(services).map(({ name }) => name));
  const called = listUsedServices(services);
  const applications = new Map(
    services
      .filter((service) => isApplication(service) && !isSelfContained(service))
      .map((service) => [service.name, service]),
  );
  const listCallees = (service: Service): Service[] =>
    listNeeds(service).flatMap((name) => applications.get(name) ?? []);
  return [...groupBy(services, ({ network }) => network)].flatMap(([network, neighbors]) => {
    const fronts = neighbors.filter(
      (service) => entries.has(service.name) && isApplication(service) && !isSelfContained(service),
    );
    if (!network || fronts.length > MAX_ASSUMED_CALLERS) return [];
    const backends = fronts.filter(({ name }) => !FRONT_END.test(toWords(name)));
    const gateways = fronts.filter(({ name }) => isGateway(name));
    const isCompose = network.startsWith("Compose");
    const where = isCompose ? "Compose project" : "namespace";
    const isServer = (service: Service): boolean =>
      isApplication(service) && !isWorker(service) && !listCalledServices(service).some((name) => entries.has(name));
    // If the files name the store that is used, a second broker of that kind is more likely a leftover. So is any second
    // store in another part of the repository.
    const used = neighbors.filter(({ name }) => called.has(name)).map(getStoreKind);
    const isElsewhere = (store: Service): boolean =>
      fronts.every(({ at }) => at.file.includes("/") && countSharedParts(at.file, store.at.file) === 0);
    const isSpare = (store: Service, kind = getStoreKind(store)): boolean =>
      kind !== undefined && used.includes(kind) && (kind.family === "message broker" || isElsewhere(store));
    return neighbors
      .filter((service) => !isSpare(service))
      .filter(({ name, auxiliaryRole }) => !entries.has(name) && !called.has(name) && !auxiliaryRole)
      .filter(
        (service) =>
          getStoreKind(service) || (entries.size <= MAX_ENTRY_POINTS_OF_ONE_APPLICATION && isServer(service)),
      )
      .flatMap((target) =>
        ([backends, gateways].find(({ length }) => length > 0) ?? fronts).flatMap((front): AssumedEdge[] => {
          const reason = `it runs in the same ${where}, and ${describeUsers(target, services)}`;
          const [next, another] = listCallees(front);
          const isForNext =
            next && (BACK_END.test(toWords(next.name)) || (isStockProxy(front) && getStoreKind(target)));
          if (!next || (!another && !isForNext)) return [[front, target, reason]];
          if (!getStoreKind(target)) return another || isCompose ? [] : [[front, target, reason]];
          return another || listCallees(next)[0]
            ? [[front, target, `${front.name} or a service behind it uses it; no file shows which`]]
            : [[next, target, reason]];
        }),
      );
  });
}

/** Containers with the same image and sources of settings run the same code, so a guess about one holds for all. */
function assumeEdgesOfTwins(services: readonly Service[]): AssumedEdge[] {
  const byName = new Map(services.map((service) => [service.name, service]));
  const getFamily = (name: string) => (byName.has(name) && getStoreKind(byName.get(name)!)?.family) || undefined;
  const groups = groupBy(
    services.filter((service) => service.program?.image && isApplication(service)).sort(compareNames),
    ({ format, program }) => [format, program!.image, ...program!.sources].join(),
  );
  return [...groups.values()].flatMap((twins) => {
    const guesses = twins.flatMap((model) =>
      (model.dependsOn ?? [])
        .filter((edge) => isAssumedEvidence(edge) && !twins.includes(byName.get(edge.name)!))
        .map(({ name }) => ({ model, name })),
    );
    const targets = [...groupBy(guesses, ({ name }) => name)];
    // Without shared settings, one image may hold several servers that have little in common.
    return twins
      .filter((twin) => twin.program!.sources[0] || isWorker(twin))
      .flatMap((twin) =>
        targets.flatMap(([name, same]): AssumedEdge[] => {
          const model = same.find(
            ({ model }) => !model.network || !twin.network || model.network === twin.network,
          )?.model;
          const hasOwn = listCalledServices(twin).some(
            (own) => own === name || (getFamily(own) && getFamily(own) === getFamily(name)),
          );
          return model && !hasOwn ? [[twin, byName.get(name)!, `${model.name} has the same image and settings`]] : [];
        }),
      );
  });
}

/** An address that the files do not hold means the only store of its kind in the namespace that has no known user. */
function assumeStoresOfHiddenAddresses(services: readonly Service[]): AssumedEdge[] {
  const unused = groupBy(listUnusedStores(services), ({ network }) => network);
  const hidden = new Map(
    services.flatMap((one) => (one.format === "" && one.name === one.engine ? [[one.name, getStoreKind(one)!]] : [])),
  );
  return services.filter(isApplication).flatMap((caller) =>
    listNeeds(caller).flatMap((name): AssumedEdge[] => {
      const kind = hidden.get(name);
      const [store, other] = ((kind && caller.network && unused.get(caller.network)) || []).filter((one) =>
        mayMeanSameStore(kind!, getStoreKind(one)!),
      );
      return store && !other ? [[caller, store, `it is the only ${name} without a known user`]] : [];
    }),
  );
}

const UPKEEP_ROLES: readonly AuxiliaryRole[] = ["adminTool", "backupTool", "backups", "bastion", "accessHost"];

/** Lists what is called by something other than admin tools, exporters and backups. */
function listUsedServices(services: readonly Service[]): Set<string> {
  const isUser = ({ name, auxiliaryRole }: Service): boolean =>
    !UPKEEP_ROLES.includes(auxiliaryRole!) && !/exporter/.test(name);
  return new Set(services.filter(isUser).flatMap(listCalledServices));
}

/** Lists the databases, caches and brokers that only admin tools, exporters or backups are seen to call. */
function listUnusedStores(services: readonly Service[]): Service[] {
  const used = listUsedServices(services);
  return services.filter((service) => !used.has(service.name) && isAddressedStore(service));
}

const isAddressedStore = (service: Service): boolean =>
  !service.auxiliaryRole && /database|cache|broker/.test(getStoreKind(service)?.family ?? "");

/** `orders-db` belongs to `orders`, even if others use it too, unless `orders` has such a store or calls a user of this one. */
function assumeOwnStores(services: readonly Service[]): AssumedEdge[] {
  const toStem = (name: string): string => listDistinctiveWords(name).join("-");
  const families = new Map(services.map((service) => [service.name, getStoreKind(service)?.family]));
  const called = new Map(services.map((service) => [service.name, new Set(listCalledServices(service))]));
  const owners = groupBy(services.filter(isApplication), ({ name }) => toStem(name));
  const unknownOwners = groupBy(
    services.filter((service) => service.stub?.isUnmodeled && !service.auxiliaryRole && !getStoreKind(service)),
    ({ name }) => toStem(name),
  );
  return services.filter(isAddressedStore).flatMap((store): AssumedEdge[] => {
    // The name of a cloud resource begins with its module or type, and its owner may be a workload.
    const local =
      store.format === "Terraform" && !owners.has(toStem(store.name)) ? store.name.split(".").at(-1)! : store.name;
    const stem = toStem(local).replace(/-(?:postgres(?:ql)?|mysql|maria|mongo|redis|cache)$/, "");
    const isSubstitute = (name: string) =>
      families.get(name) === families.get(store.name) || called.get(name)?.has(store.name);
    const [owner, other] = owners.get(stem) ?? unknownOwners.get(stem) ?? [];
    const isForeign = local !== store.name && owner?.format !== "Kubernetes";
    return owner && stem !== "" && !other && !isForeign && !listCalledServices(owner).some(isSubstitute)
      ? [[owner, store, `it is named after ${owner.name}`]]
      : [];
  });
}

/**
 * Finds the only SQL database, if only monitoring is seen to call it and it is not named after that. Dashboards often
 * read the application's database, or keep their own tables in it. Another store without any known user must show that
 * the files leave out the application's addresses.
 */
function findMonitoredDatabase(services: readonly Service[]): Service | undefined {
  const [database, other] = services.filter(
    (service) => isAddressedStore(service) && /SQL|Oracle/.test(getStoreKind(service)!.name),
  );
  if (!database || other || listUnusedStores(services).length === 0) return undefined;
  const words = listDistinctiveWords(database.name);
  const callers = services.filter((service) => listCalledServices(service).includes(database.name));
  const isBystander = ({ name, auxiliaryRole }: Service): boolean =>
    auxiliaryRole === "monitoring" && !listDistinctiveWords(name).some((word) => words.includes(word));
  return callers.every(isBystander) && listUsedServices(callers).has(database.name) ? database : undefined;
}

/** If no application is seen to use any store, the last ones on the request path use the only store of each family. */
function assumeSoleStores(services: readonly Service[]): AssumedEdge[] {
  const applications = services.filter((service) => isApplication(service) && !isSelfContained(service));
  // That a bucket, a volume or a queue is used says nothing about who uses the database.
  const addressed = services.filter(
    (service) => !/cloud API|file storage/.test(getStoreKind(service)?.family ?? "cloud API"),
  );
  const stores = new Set(addressed.map(({ name }) => name));
  if (applications.some((service) => listCalledServices(service).some((name) => stores.has(name)))) return [];
  const entries = findEntryPoints(services).map(({ name }) => name);
  const needed = listNeededServices(services, entries);
  const names = new Set(applications.map(({ name }) => name));
  const last = applications.filter(
    (service) => needed.has(service.name) && !listCalledServices(service).some((name) => names.has(name)),
  );
  const backends = last.filter(({ name }) => !FRONT_END.test(toWords(name)));
  const callers = backends.length > 0 ? backends : last;
  const monitored = findMonitoredDatabase(services);
  if (callers.length > MAX_ASSUMED_CALLERS) {
    // Whichever of them uses a store, their only entry point needs it.
    const front = entries.length === 1 && applications.find(({ name }) => name === entries[0]);
    return front
      ? [...listUnusedStores(services), ...(monitored ? [monitored] : [])].map((store) => [
          front,
          store,
          `no file shows which service behind ${front.name} uses it`,
        ])
      : [];
  }
  return [...groupBy(listUnusedStores(services), (store) => getStoreKind(store)!.family)]
    .filter(([, { length }]) => length === 1)
    .flatMap(([family, [store]]) => {
      const isAlone = addressed.every((other) => other === store || getStoreKind(other)!.family !== family);
      const reason = `it is the only ${family}${isAlone ? `, and ${describeUsers(store, services)}` : " without a known user"}`;
      return callers.map((caller): AssumedEdge => [caller, store, reason]);
    })
    .concat(monitored ? callers.map((caller) => [caller, monitored, "it is the only SQL database"]) : []);
}
