import { groupBy, unique } from "../../../kernel/collections.js";
import { getServiceLabel, isInternalHost } from "../../catalog/hostNames.js";
import {
  getStoreKind,
  isApplication,
  listCalledServices,
  listTargets,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { findStoreKind, type StoreKind } from "../../catalog/storeKinds.js";
import { nginxImporter } from "../../formats/nginx/importer.js";
import { type CodeFolder, matchCodeFolders, toCommonName } from "./codeFolders.js";

type Service = ServiceWithConfigFormat;

/**
 * Adds the edges that the settings in containers' images show, where the deployment shows none of that kind. They lead only
 * to services of the system, because production may override them.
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
  const called = new Set(applications.flatMap(listCalledServices));
  const applicationNames = new Set(applications.map(({ name }) => name));
  const used = new Set<string>();

  function findByHost(host: string, caller: Service): Service | undefined {
    const [target, other] = (isInternalHost(host) && byName.get(toCommonName(getServiceLabel(host)))) || [];
    if (!target || other || target === caller || target.auxiliaryRole || isInOtherProject(caller, target))
      return undefined;
    // If the deployment wires up both ends in other ways, the built-in address is only a default.
    const hasOwnRoutes = listCalledServices(caller).some((name) => applicationNames.has(name));
    return applicationNames.has(target.name) && hasOwnRoutes && called.has(target.name) ? undefined : target;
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
      const name = findByHost(host!, caller)?.name;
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
  return connected.some((one) => reached.has(one.name) && !own.includes(one)) ? connected : own;
}

/** Whether two containers are in different Compose projects, which do not share a network by default. */
const isInOtherProject = (caller: Service, target: Service): boolean =>
  caller.format === "Compose" &&
  target.format === "Compose" &&
  caller.network !== target.network &&
  caller.at.file !== target.at.file;
