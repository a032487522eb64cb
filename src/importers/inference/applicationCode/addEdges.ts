import { groupBy, unique } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { getServiceLabel, isInternalHost } from "../../catalog/hostNames.js";
import {
  getStoreKind,
  isApplication,
  listCalledServices,
  listTargets,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { findStoreKind, mayMeanSameStore, type StoreKind } from "../../catalog/storeKinds.js";
import { nginxImporter } from "../../formats/nginx/importer.js";
import { narrowSharedEdges } from "../../formats/shared/narrowSharedEdges.js";
import { type CalledAddress, createUnmodeledService } from "../../model/importedService.js";
import { EMBEDDED_DATABASE, STORES_WITH_LIBRARIES } from "./clientLibraries.js";
import { type CodeFolder, matchCodeFolders, toCommonName } from "./codeFolders.js";

type Service = ServiceWithConfigFormat;

/**
 * Adds the edges that the code of containers shows, where the deployment shows none of that kind. Built-in settings lead
 * only to services of the system, because production may override them. A driver also shows a database that runs elsewhere.
 * @param onUse is called with each file that gives an edge.
 */
export function addEdgesFromCode(
  services: Service[],
  folders: readonly CodeFolder[],
  onUse: (file: string) => void,
): Service[] {
  if (folders.length === 0) return services;
  const applications = services.filter((service) => service.program && isApplication(service));
  const code = matchCodeFolders(applications, folders);
  const kinds = new Map(services.map((service) => [service.name, getStoreKind(service)]));
  const byName = groupBy(services, ({ name }) => toCommonName(name));
  const stores = services.filter(({ name, auxiliaryRole }) => kinds.get(name) && !auxiliaryRole);
  const called = new Set(applications.flatMap(listCalledServices));
  const applicationNames = new Set(applications.map(({ name }) => name));
  const owners = groupBy(
    services.filter(({ name }) => !kinds.get(name)),
    ({ name }) => toCommonName(name),
  );
  const used = new Set<string>();
  const external = new Map<string, Service>();

  function findByHost(host: string, caller: Service): Service | undefined {
    const [target, other] = (isInternalHost(host) && byName.get(toCommonName(getServiceLabel(host)))) || [];
    if (!target || other || target === caller || target.auxiliaryRole || isInOtherProject(caller, target))
      return undefined;
    // If the deployment wires up both ends in other ways, the built-in address is only a default.
    const hasOwnRoutes = listCalledServices(caller).some((name) => applicationNames.has(name));
    return applicationNames.has(target.name) && hasOwnRoutes && called.has(target.name) ? undefined : target;
  }

  function findByLibrary(
    { store, at }: CalledAddress,
    caller: Service,
    calls: readonly CalledAddress[],
  ): Service | undefined {
    const kind = findStoreKind(store);
    if (!kind) return undefined;
    const matching = stores.filter(({ name }) => mayMeanSameStore(kind, kinds.get(name)!));
    // `orders-db` is for `orders` alone.
    const [target, other] = matching.filter(
      ({ name }) => owners.get(toCommonName(toCommonName(name).replace(/-[^-]*$/, "")))?.includes(caller) ?? true,
    );
    if (matching[0]) return !target || other || isInOtherProject(caller, target) ? undefined : target;
    // A program with several drivers leaves the choice to its settings.
    const hasChoice = calls.some(
      (one) =>
        !one.host && one.store !== store && (one.store === EMBEDDED_DATABASE || isDatabase(findStoreKind(one.store))),
    );
    if (!isDatabase(kind) || hasChoice || kinds.has(kind.name)) return undefined;
    const summary = `the ${kind.name} database that ${caller.name} has a driver for`;
    return getOrCompute(external, kind.name, () => ({
      ...createUnmodeledService(kind.name, at, summary),
      engine: kind.name,
      format: "",
    }));
  }

  const connected = services.map((caller) => {
    const calls = code.get(caller.name)?.listCalls() ?? [];
    const dependsOn = [...(caller.dependsOn ?? [])];
    const statedFamilies = dependsOn.map(({ name }) => kinds.get(name)?.family);
    const isCovered = (kind: StoreKind | undefined): boolean =>
      kind !== undefined &&
      (statedFamilies.includes(kind.family) || dependsOn.some(({ name }) => kinds.get(name) === kind));
    for (const call of calls) {
      const { host, store, at, basis, origin, isSoft } = call;
      if (isCovered(findStoreKind(store))) continue;
      const name = (host ? findByHost(host, caller) : findByLibrary(call, caller, calls))?.name;
      if (!name || isCovered(kinds.get(name)) || dependsOn.some((edge) => listTargets(edge).includes(name))) continue;
      const servers = call.backend ? calls.filter(({ backend }) => backend === call.backend) : [];
      const fallbacks = unique(servers.flatMap((one) => findByHost(one.host!, caller)?.name ?? [])).filter(
        (other) => other !== name,
      );
      dependsOn.push({ name, at, basis, origin, isSoft, ...(fallbacks[0] && { fallbacks }) });
      used.add(at.file);
    }
    return { ...caller, dependsOn };
  });
  for (const file of used) onUse(file);
  // The nginx.conf of an image describes that container, and not another load balancer, unless something else needs that.
  const own = connected.filter(({ format, at }) => format !== nginxImporter.name || !used.has(at.file));
  const reached = new Set(own.flatMap(listCalledServices));
  const kept = connected.some((one) => reached.has(one.name) && !own.includes(one)) ? connected : own;
  return narrowSharedEdges([...kept, ...external.values()], (caller, target) =>
    hasClient(code.get(caller.name)?.listCalls(), kinds.get(target.name)),
  );
}

/** Whether a program can use a kind of store. Undefined if its package file does not show that. */
function hasClient(calls: readonly CalledAddress[] | undefined, kind: StoreKind | undefined): boolean | undefined {
  // Without any known library, a program may get its clients through a shared package.
  if (!kind || !calls?.some(({ host }) => !host)) return undefined;
  if (calls.some(({ store }) => store === kind.name)) return true;
  // Some database toolkits bring their own driver.
  const hasDriver = calls.some(({ store }) => isDatabase(findStoreKind(store)));
  return !STORES_WITH_LIBRARIES.has(kind.name) || (isDatabase(kind) && !hasDriver) ? undefined : false;
}

const isDatabase = (kind: StoreKind | undefined): boolean => kind?.family === "database";

/** Whether two containers are in different Compose projects, which do not share a network by default. */
const isInOtherProject = (caller: Service, target: Service): boolean =>
  caller.format === "Compose" &&
  target.format === "Compose" &&
  caller.network !== target.network &&
  caller.at.file !== target.at.file;
