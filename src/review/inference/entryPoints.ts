import { groupBy } from "../../kernel/collections.js";
import {
  compareNames,
  describesDeployment,
  getStoreKind,
  isApplication,
  isInfrastructure,
  isIngressController,
  isWorker,
  listCalledServices,
  runsContainers,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import { hasWord } from "../catalog/words.js";
import type { ImportEvidence } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";

/** A service that users reach, and how the files show it. */
export interface ImportedEntryPoint extends ImportEvidence {
  readonly name: string;
}

/** The origin of an entry point that is one only because the files hold nothing that uses it. */
const STORE_WITHOUT_APPLICATION = "a data store whose application is not in these files";

/**
 * Finds the services that users reach: those that are exposed, and of each format that these do not lead to, those that
 * no other service calls. Beside an application, a store or a worker is none.
 */
export function findEntryPoints(services: readonly ServiceWithConfigFormat[]): ImportedEntryPoint[] {
  const serving = services.filter(({ auxiliaryRole }) => !auxiliaryRole);
  const applications = new Set(serving.filter(isApplication).map(({ name }) => name));
  const leadsToApplication = ({ dependsOn = [] }: ImportedService): boolean =>
    dependsOn.some(({ name }) => applications.has(name));
  const published = dropStaffSites(serving.filter(({ exposedBy }) => exposedBy));
  const hasFront =
    applications.size > 0 || published.some((service) => !isBackingStore(service) && !isIngressController(service));
  // Beside exposed pods, an open machine that needs nothing is a node, a bastion or somebody's experiment,
  // and a cluster is where they run.
  const hasPods = published.some(({ name, format }) => format === "Kubernetes" && applications.has(name));
  const open = published
    .filter((service) => !hasFront || !isBackingStore(service))
    .filter(({ isVirtualMachine, dependsOn }) => !(hasPods && isVirtualMachine && !dependsOn?.length))
    .filter(({ kubernetesNodes }) => !(hasPods && kubernetesNodes))
    .filter((service) => applications.size === 0 || !isIngressController(service) || leadsToApplication(service));
  const isPublic = open.some(({ isLocalOnly }) => !isLocalOnly);
  // If no container publishes a well-known port, a proxy on the host serves the site, and can reach a port on localhost.
  const hasHostProxy = open.every(({ mayBeInternal }) => mayBeInternal);
  const exposed = dropInternalServices(
    services,
    open.filter(({ name, isLocalOnly }) => !(isPublic && isLocalOnly) || (hasHostProxy && hasWord(name, "site"))),
  );
  const reached = listNeededServices(
    services,
    exposed.map(({ name }) => name),
  );
  const answersRequests = serving.some((service) => applications.has(service.name) && !isWorker(service));
  const mayFaceUsers = (service: ServiceWithConfigFormat): boolean => {
    if (hasFront && getStoreKind(service)?.name === "SQS") return false;
    if (applications.size === 0) return !(hasFront && runsContainers(service.format) && isBackingStore(service));
    if (applications.has(service.name)) return !answersRequests || !isWorker(service);
    return describesDeployment(service.format) ? leadsToApplication(service) : !getStoreKind(service);
  };
  const candidates = serving.filter(
    (service) => service.format !== "" && !service.stub?.isUnmodeled && mayFaceUsers(service),
  );
  const called = new Set(candidates.flatMap(listCalledServices));
  // Beside exposed containers, cloud machines that nothing exposes are most likely their hosts.
  const isServedByContainers = exposed.some(({ format }) => runsContainers(format));
  const uncalled = [...groupBy(candidates, ({ format }) => format).values()]
    .filter((group) => !group.some(({ name }) => reached.has(name)))
    .filter(([{ format }]) => !(isServedByContainers && describesDeployment(format) && !runsContainers(format)))
    .flatMap((group) => group.filter(({ name }) => !called.has(name)));
  return [
    ...exposed.map(({ name, exposedBy }) => ({ name, ...exposedBy! })),
    ...uncalled.map((service): ImportedEntryPoint => {
      const { name, at, format } = service;
      const isStore = describesDeployment(format) && isBackingStore(service);
      const origin = isStore ? STORE_WITHOUT_APPLICATION : "no other service calls it";
      return { name, at, basis: { kind: "uncalled", isStore }, origin };
    }),
  ].sort(compareNames);
}

/**
 * Drops the admin interfaces, dashboards and documentation sites beside the application, and the load balancers that serve
 * only those. They are then unconfirmed. If most of what is published has such a name, that is what the application is called.
 */
function dropStaffSites(published: readonly ServiceWithConfigFormat[]): readonly ServiceWithConfigFormat[] {
  const isForStaff = (service: ServiceWithConfigFormat): boolean => {
    const targets = isInfrastructure(service) ? listCalledServices(service) : [];
    return (targets[0] ? targets : [service.name]).every((name) => hasWord(name, "staffSite"));
  };
  const sites = published.filter((service) => !isBackingStore(service) && !isIngressController(service));
  const forStaff = new Set(sites.filter(isForStaff));
  return 2 * forStaff.size > sites.length ? published : published.filter((service) => !forStaff.has(service));
}

/** Drops the services with a debugging port that users reach through another one. Those in a cycle stay. */
function dropInternalServices<Service extends ImportedService>(
  services: readonly Service[],
  exposed: readonly Service[],
): Service[] {
  const listBehind = (fronts: readonly Service[]): Set<string> =>
    listNeededServices(
      services,
      fronts.flatMap(({ dependsOn = [] }) => dependsOn.flatMap(({ name, isSoft }) => (isSoft ? [] : name))),
    );
  const called = listBehind(exposed);
  const behind = listBehind(exposed.filter(({ name, mayBeInternal }) => !mayBeInternal || !called.has(name)));
  return exposed.filter(({ name, mayBeInternal }) => !mayBeInternal || !behind.has(name));
}

/** A store with a published port is open to its administrators. A bucket may serve a website. */
const isBackingStore = (service: ServiceWithConfigFormat): boolean =>
  (getStoreKind(service)?.family ?? "cloud API") !== "cloud API" || service.engine === "minio";

/** Returns the names of these services and of all that they cannot work without, nearest first. */
export function listNeededServices(services: readonly ImportedService[], roots: readonly string[]): Set<string> {
  const byName = new Map(services.map((service) => [service.name, service]));
  const needed = new Set(roots);
  for (const current of needed)
    for (const { name, fallbacks = [], isSoft } of byName.get(current)?.dependsOn ?? [])
      if (!isSoft) for (const other of [name, ...fallbacks]) needed.add(other);
  return needed;
}
