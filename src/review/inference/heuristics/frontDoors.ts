import {
  getManagedName,
  isApplication,
  isInfrastructure,
  isWorker,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { hasWord } from "../../catalog/words.js";
import { type Heuristic, listNeeds, MAX_ASSUMED_CALLERS } from "./heuristic.js";

type Service = ServiceWithConfigFormat;

/** If no exposed workload is seen to call another, the front ends call those that have a Kubernetes Service and no caller. */
export const frontEndCalls: Heuristic = {
  id: "front-end-calls",
  propose(services) {
    const applications = services.filter((service) => service.format === "Kubernetes" && isApplication(service));
    const names = new Set(applications.map(({ name }) => name));
    const called = new Set(applications.flatMap(listCalledServices));
    const exposed = listFronts(applications, called);
    const isSilent = (service: Service): boolean =>
      !hasWord(service.name, "api") &&
      listNeeds(service).every((name) => !names.has(name) || hasWord(name, "plumbing"));
    if (exposed.length > MAX_ASSUMED_CALLERS || !exposed.every(isSilent)) return [];
    const backends = applications.filter(
      (service) =>
        service.isBackground === false && !exposed.includes(service) && !called.has(service.name) && !isWorker(service),
    );
    // Beside a gateway, a user interface does not call the back ends itself.
    const gateways = exposed.filter(({ name }) => hasWord(name, "gateway"));
    // A `web` beside one or two other Services is usually the application itself.
    const fronts = exposed.filter(
      ({ name }) => hasWord(name, "frontEnd") || (hasWord(name, "webServer") && backends.length > 2),
    );
    return (gateways[0] ? gateways : fronts).flatMap((caller) =>
      backends
        .filter((target) => !listCalledServices(target).includes(caller.name))
        .map((target) => ({ caller, target, reason: `no file shows which Services ${caller.name} calls` })),
    );
  },
};

/** If the files expose nothing, users come through a gateway, or through a user interface beside it. */
function listFronts(applications: readonly Service[], called: ReadonlySet<string>): Service[] {
  const published = applications.filter(
    ({ name, exposedBy, mayBeInternal }) => exposedBy && (!mayBeInternal || hasWord(name, "frontEnd", "webServer")),
  );
  const uncalled = applications.filter(({ name }) => !called.has(name));
  return published[0] || !uncalled.some(({ name }) => hasWord(name, "gateway"))
    ? published
    : uncalled.filter(({ name }) => hasWord(name, "gateway", "frontEnd"));
}

/** A Compose proxy whose routes are built into its image sends requests to the containers that nothing else calls. */
export const proxyRoutes: Heuristic = {
  id: "proxy-routes",
  propose(services) {
    const containers = services.filter(({ format }) => format === "Compose");
    const applications = containers.filter(isApplication);
    const caller = findFrontDoor(containers);
    if (!caller || applications.some(({ name }) => listCalledServices(caller).includes(name))) return [];
    const servers = applications.filter(
      (service) => service !== caller && !isWorker(service) && !listCalledServices(service).includes(caller.name),
    );
    const called = new Set(servers.flatMap(listCalledServices));
    return servers
      .filter(({ name }) => !called.has(name))
      .map((target) => ({ caller, target, reason: `no file shows where ${caller.name} sends requests` }));
  },
};

/** Finds the only exposed gateway, or else a proxy that is the only exposed service. */
function findFrontDoor(containers: readonly Service[]): Service | undefined {
  const exposed = containers.filter(({ exposedBy, auxiliaryRole }) => exposedBy && !auxiliaryRole);
  const gateways = exposed.filter(({ name }) => hasWord(name, "gateway"));
  if (gateways.length === 1) return gateways[0];
  return exposed.length === 1 && hasWord(exposed[0]!.name, "proxy") ? exposed[0] : undefined;
}

/** The only managed load balancer, gateway or CDN without targets sends requests to the only application that nothing calls. */
export const soleTarget: Heuristic = {
  id: "sole-target",
  propose(services) {
    const [caller, another] = services.filter(
      (one) => getManagedName(one) && isInfrastructure(one) && one.exposedBy && !one.dependsOn?.[0],
    );
    if (!caller || another) return [];
    const called = new Set(services.flatMap(listCalledServices));
    const [target, other] = services.filter(
      (one) => one.format === caller.format && isApplication(one) && !isWorker(one) && !called.has(one.name),
    );
    return target && !other ? [{ caller, target, reason: "its only likely target" }] : [];
  },
};
