import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { formatIngressHost } from "../../../catalog/hostNames.js";
import { createRouteEvidence, type ImportEvidence } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import type { KubernetesManifest } from "../manifests.js";
import { findGatewayAttachment, type GatewayAttachment } from "./gateways.js";
import { NamespacedIndex } from "./namespacedIndex.js";

/** A way from outside the cluster to a Service. */
export interface ExternalRoute extends ImportEvidence {
  /** The Ingress or other object that defines it. */
  readonly object: Pick<KubernetesManifest, "kind" | "name">;
  readonly host: string;
  readonly namespace: string | undefined;
  /** The number or the name of the Service's port, if the route gives one. */
  readonly port: string | undefined;
  readonly gateway: GatewayAttachment | undefined;
  /** The name under which the ingress controller that serves it is found. Absent if a cloud provider serves it. */
  readonly controller: string | undefined;
  /** The host names under which users reach it. */
  readonly domains: readonly string[];
  /** The service that the controller asks to authorize each request. */
  readonly authorizer: CalledAddress | undefined;
}

/** Follows a path through mappings and, at `*`, through every item of a list. */
const select = (tree: YamlConfigNode, path: string): YamlConfigNode[] =>
  path
    .split(".")
    .filter(Boolean)
    .reduce((nodes, key) => nodes.flatMap((node) => (key === "*" ? node.items : node.get(key))), [tree])
    .filter(({ exists }) => exists);

interface RouteKind {
  readonly kind: RegExp;
  /** The paths in `spec` of the mappings that name a backend, each with the key of the name. */
  readonly backends: readonly (readonly [path: string, key: string])[];
  /** Whether it takes traffic from outside, and not only from a service mesh. */
  readonly isExternal?: (spec: YamlConfigNode) => boolean;
  /** Returns its ingress class, or "" for the default one. */
  readonly getClass: (manifest: KubernetesManifest, gatewayClasses: ReadonlyMap<string, string>) => string;
}

const ROUTE_KINDS: readonly RouteKind[] = [
  {
    kind: /^Ingress$/,
    backends: ["rules.*.http.paths.*.backend", "defaultBackend", "backend"].flatMap((path) => [
      [`${path}.service`, "name"] as const,
      [path, "serviceName"] as const,
    ]),
    getClass: ({ spec, metadata }) =>
      spec.get("ingressClassName").text ?? metadata.get("annotations", "kubernetes.io/ingress.class").text ?? "",
  },
  {
    kind: /^(?:HTTP|GRPC|TCP|TLS|UDP)Route$/,
    backends: [["rules.*.backendRefs.*", "name"]],
    isExternal: (spec) => select(spec, "parentRefs.*.kind").every(({ text }) => text !== "Service"),
    // ingress-nginx does not implement the Gateway API.
    getClass: ({ spec }, classes) =>
      classes.get(select(spec, "parentRefs.*.name")[0]?.text ?? "")?.replace(/.*nginx.*/, "nginx-gateway") ?? "unknown",
  },
  {
    kind: /^VirtualService$/,
    backends: ["http", "tcp", "tls"].map((protocol) => [`${protocol}.*.route.*.destination`, "host"]),
    isExternal: (spec) => select(spec, "gateways.*").some(({ text }) => text !== "mesh"),
    getClass: () => "istio",
  },
  { kind: /^IngressRoute(?:TCP|UDP)?$/, backends: [["routes.*.services.*", "name"]], getClass: () => "traefik" },
  { kind: /^TargetGroupBinding$/, backends: [["serviceRef", "name"]], getClass: () => "alb" },
  { kind: /^Mapping$/, backends: [["", "service"]], getClass: () => "ambassador" },
  { kind: /^ApisixRoute$/, backends: [["http.*.backends.*", "serviceName"]], getClass: () => "apisix" },
  { kind: /^VirtualServer$/, backends: [["upstreams.*", "service"]], getClass: () => "nginx" },
  { kind: /^HTTPProxy$/, backends: [["routes.*.services.*", "name"]], getClass: () => "contour" },
  {
    kind: /^Route$/,
    backends: [
      ["to", "name"],
      ["alternateBackends.*", "name"],
    ],
    getClass: () => "openshift",
  },
];

const BACKEND_NAME = /^(?:https?:\/\/)?([a-z\d][a-z\d.-]{0,252})(?::(\d+))?$/;

/** The paths under which the kinds of routes give the port of a backend. */
const BACKEND_PORTS = ["port.number", "port.name", "port", "servicePort"];

/** Whether a backend is a Service that gets traffic. AWS's controller names redirect actions as backends too. */
const isServingBackend = (backend: YamlConfigNode): boolean =>
  (backend.get("kind").text ?? "Service") === "Service" &&
  backend.get("weight").text !== "0" &&
  ![backend.get("port", "name").text, backend.get("servicePort").text].includes("use-annotation");

/** Lists the hosts of all Ingress rules, even of those without a backend. */
export const listIngressHosts = (manifests: readonly KubernetesManifest[]): string[] =>
  manifests
    .flatMap(({ kind, spec }) => (kind === "Ingress" ? select(spec, "rules.*.host") : []))
    .flatMap(({ text }) => text?.toLowerCase() ?? []);

const MAX_DOMAINS = 50;

/** Lists the host names under which a route publishes the backends of one of its rules. */
function listDomains(spec: YamlConfigNode, rule: YamlConfigNode): string[] {
  return [
    rule.get("host").text,
    ...[...(rule.get("match").text ?? "").matchAll(/Host\(`([^`]{1,253})`/g)].map(([, host]) => host),
    ...["hostnames.*", "hosts.*", "host", "virtualhost.fqdn"].flatMap((path) =>
      select(spec, path).map(({ text }) => text),
    ),
  ]
    .slice(0, MAX_DOMAINS)
    .flatMap((host) => host?.toLowerCase() ?? []);
}

function findAuthorizer({ metadata, name }: KubernetesManifest): CalledAddress | undefined {
  const { text = "", at } = metadata.get("annotations", "nginx.ingress.kubernetes.io/auth-url");
  const host = /^https?:\/\/([a-z\d][a-z\d.-]{0,252})(?::\d+)?(?:\/[^@]*)?$/.exec(text)?.[1];
  return host === undefined
    ? undefined
    : { host, ...createRouteEvidence("ingress", at, `auth-url of Ingress ${name}`) };
}

/** Lists the backends of Ingresses, of Gateway API routes, and of the ingress controllers' own kinds. */
export function listExternalRoutes(manifests: readonly KubernetesManifest[]): ExternalRoute[] {
  const gatewayClasses = new Map(
    manifests
      .filter(({ kind }) => kind === "Gateway")
      .map(({ name, spec }) => [name, spec.get("gatewayClassName").text ?? "unknown"]),
  );
  const gateways = new NamespacedIndex<KubernetesManifest>();
  for (const one of manifests) if (one.kind === "Gateway") gateways.add(one.namespace, one.name, one);
  return manifests.flatMap((manifest) => {
    const route = ROUTE_KINDS.find(({ kind }) => kind.test(manifest.kind));
    if (!route || route.isExternal?.(manifest.spec) === false) return [];
    const className = route.getClass(manifest, gatewayClasses);
    const product = /nginx-gateway|nginx|traefik|haproxy|istio|kong|contour|ambassador/.exec(className)?.[0];
    const controller = product || className === "" ? formatIngressHost(product) : undefined;
    const gateway = findGatewayAttachment(manifest, gateways);
    return route.backends.flatMap(([path, key]) => {
      const [, rulePath = "", inRule = path] = /^((?:rules|routes)\.\*)\.(.*)/.exec(path) ?? [];
      return select(manifest.spec, rulePath).flatMap((rule) => {
        const domains = listDomains(manifest.spec, rule);
        return select(rule, inRule)
          .filter((backend) => isServingBackend(backend) && BACKEND_NAME.test(backend.get(key).text ?? ""))
          .map((backend) => ({
            host: BACKEND_NAME.exec(backend.get(key).text!)![1]!,
            namespace: backend.get("namespace").text ?? manifest.namespace,
            port:
              BACKEND_PORTS.map((one) => backend.get(...one.split(".")).text).find(Boolean) ??
              BACKEND_NAME.exec(backend.get(key).text!)![2],
            gateway,
            ...createRouteEvidence("ingress", backend.get(key).at, `${manifest.kind} ${manifest.name}`),
            object: manifest,
            controller,
            domains,
            authorizer: findAuthorizer(manifest),
          }));
      });
    });
  });
}
