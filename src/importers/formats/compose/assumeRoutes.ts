import { isApplication, isWorker, listCalledServices } from "../../catalog/serviceTraits.js";
import { anyWord, toWords } from "../../catalog/words.js";
import { createAssumedEvidence } from "../../model/evidence.js";
import type { ImportedService } from "../../model/importedService.js";

const PROXY = anyWord("nginx haproxy caddy envoy traefik httpd router proxy gateway lb (?:load-?)?balancer");
/** Unlike `payment-gateway`, these names mean a front door even if other services publish ports too. */
const API_GATEWAY = /(?:^|api-?)gateway(?:-(?:service|server))?$/;

const WEB_SERVER = anyWord("web www app api ui front-?end back-?end service gunicorn uwsgi php(?:-?fpm)?");
/** Of more services than this, a plain proxy is taken to reach only those that are named like web servers. */
const MAX_UNNAMED_ROUTES = 5;

const listTargets = (service: ImportedService): string[] => [
  ...listCalledServices(service).map((name) => name.toLowerCase()),
  ...(service.calls ?? []).flatMap(({ host }) => host ?? []),
];

/** Finds the only exposed API gateway, or else a proxy that is the only exposed service. */
function findFrontDoor(services: readonly ImportedService[]): ImportedService | undefined {
  const exposed = services.filter(({ exposedBy, auxiliaryRole }) => exposedBy && !auxiliaryRole);
  const gateways = exposed.filter(({ name }) => API_GATEWAY.test(toWords(name)));
  if (gateways.length === 1) return gateways[0];
  return exposed.length === 1 && PROXY.test(toWords(exposed[0]!.name)) ? exposed[0] : undefined;
}

/**
 * If users enter through a proxy whose routes are built into its image, assumes that it routes to the services that
 * nothing else calls. Otherwise the end-to-end figures would cover only the proxy.
 */
export function assumeProxyRoutes(services: readonly ImportedService[]): ImportedService[] {
  const applications = services.filter((service) => isApplication({ ...service, format: "Compose" }));
  const names = new Set(applications.map(({ name }) => name.toLowerCase()));
  const proxy = findFrontDoor(services);
  if (!proxy || listTargets(proxy).some((name) => names.has(name))) return [...services];
  const called = new Set(
    applications
      .filter((service) => !isWorker(service) && !listTargets(service).includes(proxy.name))
      .flatMap(listTargets),
  );
  const uncalled = applications
    .filter((service) => service !== proxy && !called.has(service.name.toLowerCase()))
    .filter((service) => !isWorker(service) && !listTargets(service).includes(proxy.name));
  // Beside services that restart, one that does not is a tool that is run by hand.
  const lasting = uncalled.filter(({ findings = [] }) => findings.every(({ code }) => code !== "no-restart"));
  const servers = uncalled.filter((one) => !lasting[0] || lasting.includes(one) || WEB_SERVER.test(toWords(one.name)));
  const named = uncalled.filter(({ name }) => WEB_SERVER.test(toWords(name)));
  const isVague = uncalled.length > MAX_UNNAMED_ROUTES && named.length > 0 && !API_GATEWAY.test(toWords(proxy.name));
  const routes = (isVague ? named : servers).map(({ name, at }) => ({
    name,
    ...createAssumedEvidence("proxy-routes", at, `no file shows where ${proxy.name} sends requests`),
  }));
  return services.map((service) =>
    service === proxy ? { ...proxy, dependsOn: [...proxy.dependsOn!, ...routes] } : service,
  );
}
