import { getServiceLabel } from "../../../catalog/hostNames.js";
import { compareNames } from "../../../catalog/serviceTraits.js";
import { hasWord } from "../../../catalog/words.js";
import { createRouteEvidence, type ImportEvidence, pickEvidence } from "../../../model/evidence.js";
import type { CalledAddress, ImportedService } from "../../../model/importedService.js";
import type { RequestPath } from "../../../model/requestPaths.js";
import type { KubernetesManifest } from "../manifests.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import type { PathTracer } from "./pathTracer.js";
import type { ExternalRoute } from "./routes.js";
import { isService, type ServiceDirectory } from "./serviceDirectory.js";

/** How users reach a workload. */
type Exposure = ImportEvidence &
  Partial<Pick<ExternalRoute, "controller" | "authorizer">> & {
    /** The Service, and all workloads that it selects. */
    readonly service: string;
    readonly names: readonly string[];
    /** This way in, and all others to the same workload. */
    readonly entrances: readonly RequestPath[];
  };

/** Creates the entry point for an exposed Service that selects copies of one workload, of which one is enough. */
export function createBalancer(exposure: Exposure, name: string, fallbacks: readonly string[]): ImportedService {
  const { at, basis, service } = exposure;
  return {
    name: `Service ${service}`,
    at,
    summary: `Kubernetes Service for ${fallbacks.length + 1} workloads`,
    fields: { availability: { value: "100%", origin: "a Service has no process of its own" } },
    exposedBy: pickEvidence(exposure),
    entrances: exposure.entrances,
    dependsOn: [{ name, fallbacks, at, basis, origin: `selected by Service ${service}` }],
    calls: callIngressController(exposure),
  };
}

/** Finds a UDP port of the node that a pod listens on, as media and game servers do. */
export function findHostPort({ container }: ResolvedWorkload): ImportEvidence | undefined {
  const port = container
    .get("ports")
    .items.find((one) => one.get("hostPort").exists && one.get("protocol").text === "UDP");
  return port && createRouteEvidence("port", port.get("hostPort").at, "a UDP port of its node");
}

/** A worker often has a Service only so that Prometheus finds it. */
export function isOnlyForMetrics({ spec }: KubernetesManifest): boolean {
  const { items } = spec.get("ports");
  return items.length > 0 && items.every((port) => hasWord(port.get("name").text ?? "", "metrics"));
}

const compareObjects = (
  { object: a }: Pick<ExternalRoute, "object">,
  { object: b }: Pick<ExternalRoute, "object">,
): number => compareNames({ name: a.kind }, { name: b.kind }) || compareNames(a, b);

/** Finds how users reach each service. A route's backend that is not in the files is listed under its own name. */
export function findExposures(
  manifests: readonly KubernetesManifest[],
  routes: readonly ExternalRoute[],
  directory: ServiceDirectory,
  services: ReadonlySet<string>,
  tracer: PathTracer,
): Map<string, Exposure> {
  const pick = (names: readonly string[]): string | undefined => names.find((name) => services.has(name));
  const routed = routes.map((route) => {
    const { names } = directory.resolve(route.host, route.namespace);
    const label = getServiceLabel(route.host);
    const name = names[0] || services.has(label) ? pick(names) : label;
    return { ...route, names, service: label, name, entrances: tracer.traceRoute(route) };
  });
  const published = manifests
    .filter(
      (manifest) =>
        isService(manifest) &&
        !isOnlyForMetrics(manifest) &&
        /^(?:LoadBalancer|NodePort)$/.test(manifest.spec.get("type").text ?? ""),
    )
    .map((service) => {
      const { text, at } = service.spec.get("type");
      const names = directory.select(service);
      const object = { kind: `${text} Service`, name: service.name };
      const evidence = createRouteEvidence(
        text === "NodePort" ? "nodePort" : "loadBalancer",
        at,
        `${object.kind} ${object.name}`,
      );
      const entrances = tracer
        .tracePorts(service)
        .map((path) => ({ ...path, origin: evidence.origin, isRestricted: text === "NodePort" }));
      return { name: pick(names), names, service: service.name, object, entrances, ...evidence };
    });
  const exposures = new Map<string, Exposure>();
  for (const { name, ...exposure } of [...routed.sort(compareObjects), ...published.sort(compareObjects)]) {
    if (name === undefined || /(?:^|-)metrics$/.test(exposure.object.name)) continue;
    const first = exposures.get(name);
    exposures.set(name, first ? { ...first, entrances: [...first.entrances, ...exposure.entrances] } : exposure);
  }
  return exposures;
}

export const callIngressController = (exposure: Exposure | undefined): CalledAddress[] =>
  exposure?.controller
    ? [
        {
          host: exposure.controller,
          kind: "proxy",
          ...pickEvidence(exposure),
          origin: `serves ${exposure.origin}`,
          isUncertain: true,
        },
      ]
    : [];
