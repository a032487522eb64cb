import type { AuxiliaryRole } from "../model/roles.js";
import { anyWord, toWords } from "./words.js";

/** What is known about a workload or container when its role is decided. */
interface RoleClues {
  readonly name: string;
  /** The whole reference of its main image, with registry and owner. */
  readonly image?: string | undefined;
  readonly namespace?: string | undefined;
}

/** Products, recognized in the name of a workload or its image. The first match wins. */
const ROLE_BY_WORD: readonly (readonly [role: AuxiliaryRole, pattern: RegExp])[] = [
  [
    "loadGenerator",
    anyWord(`^load$ load-?gen(?:erator)? load-?test(?:er|ing|s)? (?:traffic|load)-?(?:generator|simulator) locust k6 jmeter
      gatling fortio vegeta artillery virtual-(?:customer|worker|user)`),
  ],
  [
    "monitoring",
    anyWord(`grafana prometheus alertmanager pushgateway thanos mimir victoria-?metrics vm(?:agent|alert) exporter$
      kube-state-metrics metrics-server cadvisor jaeger(?:tracing)? zipkin tempo pyroscope otel(?:col|collector)?(?!-demo)
      opentelemetry-?collector (?:dog)?statsd telegraf datadog newrelic netdata zabbix nagios uptime-kuma gatus kiali
      apm-server wavefront grafana-alloy glitchtip signoz chronograf metricbeat goldilocks kubecost opencost
      ^monitoring$ elastalert2? kminion ^burrow$ turbine-stream hystrix-dashboard falco(?:sidekick)? xray-daemon c(?:loud)?w(?:atch)?-?agent`),
  ],
  [
    "logging",
    anyWord(
      "loki ^seq$ promtail fluentd fluent-?bit logstash filebeat kibana graylog vector-agent logspout dozzle syslog",
    ),
  ],
  [
    "adminTool",
    anyWord(`pgadmin4? phpmyadmin adminer pgweb cloudbeaver mongo-express redis-?commander redis-?insight kafdrop akhq
      kafka-(?:ui|manager) cruise-control kowl redpanda(?:data)?-console control-center opensearch-dashboards cerebro flower$ portainer
      kubernetes-dashboard dashboard-metrics-scraper headlamp swagger-ui (?:docker|swarm)-visualizer dockersamples-visualizer
      temporal(?:io)?-(?:ui|admin-tools) netshoot dnsutils toolset$ spring-boot-admin kube-ops-view kubeview structurizr redoc
      elasticvue prisma-studio pghero dbgate bull-?board schema-registry-ui minio-(?:mc|client)`),
  ],
  // Spring Cloud's clients keep what they have fetched, and need these only to start.
  [
    "discovery",
    anyWord(
      "^config$ config-?server eureka(?:server)? discovery-?server service-?(?:registry|discovery) naming-?server",
    ),
  ],
  ["certificateTool", anyWord("certbot acme-companion letsencrypt")],
  ["mock", anyWord("mocks?$ mock-?server wiremock ^dummy$")],
  ["testPod", anyWord("^(?:test|debug|example)-pod$")],
  ["testMail", anyWord("mailhog mailpit maildev mailcatcher smtp4dev inbucket")],
  [
    "deploymentTool",
    anyWord(
      `argo-?cd argo-(?:rollouts|server) fluxcd flagger jenkins sonarqube gitlab-runner actions-runner watchtower renovate atlantis deployer$
      ^(?:terraform|terragrunt|(?:open)?tofu)$ tekton-(?:pipelines?|triggers|dashboard|chains|results|events) ^(?:docker|container)-registry$`,
    ),
  ],
  ["backupTool", anyWord("velero backups?$ restic pgbackrest (?:pg|mysql|mongo|db)-?dump rsyncd?$ btsync")],
  ["errorPage", anyWord("404 (?:error|maintenance)-?pages? (?:front-?end|web|ui|site)-maintenance$")],
  ["bastion", anyWord("bastion jump-?(?:host|box)")],
  ["fileTransfer", anyWord("^sftp$")],
  [
    "controller",
    anyWord(`operator$ operator-controller controller-manager cert-manager external-dns external-secrets sealed-secrets
      cluster-autoscaler karpenter keda reloader descheduler kyverno opa-gatekeeper chaos-mesh cloudnative-pg cnpg-controller
      load-balancer-controller csi provisioner$ metallb istiod admission default-?(?:http-)?backend`),
  ],
];

const ROLE_BY_NAMESPACE: readonly (readonly [role: AuxiliaryRole, pattern: RegExp])[] = [
  ["monitoring", /^(?:monitoring|observability|prometheus|grafana|tracing|telemetry|datadog)$/],
  ["logging", /^(?:(?:kube-)?logging|loki)$/],
  ["deploymentTool", /^(?:argocd|argo-rollouts|flux-system|tekton-pipelines|jenkins)$/],
  [
    "controller",
    /^(?:cert-manager|external-(?:dns|secrets)|keda|kyverno|velero|(?:kube|cnpg|metallb|elastic|longhorn|crossplane)-system)$/,
  ],
];

/** Returns the owner and name of an image as words, without registry and tag. */
function imageToWords(image: string): string {
  const parts = image.split("@")[0]!.split("/");
  const name = parts.pop()!.split(":")[0]!;
  const owner = parts.at(-1) ?? "";
  return toWords(VENDORS.test(owner) ? `${owner}-${name}` : name);
}

/** Owners whose name says what their images are for. Any other owner may be a team that is named like a tool. */
const VENDORS =
  /^(?:grafana|prometheus|jaegertracing|otel|fluxcd|redpandadata|temporalio|dockersamples|portainer|structurizr|metallb)$/;

/**
 * Says what a workload or container is if it does not serve the application's users.
 * Returns undefined for all others, and for ingress controllers.
 */
export function classifyAuxiliaryRole({ name, image = "", namespace = "" }: RoleClues): AuxiliaryRole | undefined {
  if (findIngressControllerKind({ name, image })) return undefined;
  // An image such as `nginx-with-exporter` bundles a tool with something else.
  const imageWords = imageToWords(image).replace(/.*-(?:with|w)-.*/, "");
  const clues = [imageWords, toWords(name).replace(/-(?:deployment|deploy|service|svc|(?!404)\d+)$/, "")];
  const matches = clues.flatMap((words) => ROLE_BY_WORD.filter(([, pattern]) => pattern.test(words)));
  return (matches[0] ?? ROLE_BY_NAMESPACE.find(([, pattern]) => pattern.test(namespace)))?.[0];
}

/** Says what the servers of a Terraform folder are if it is named after a tool and nothing else: `Jenkins-Server-TF`. */
export function classifyFolderRole(folder: string): AuxiliaryRole | undefined {
  const [tool, other] = toWords(folder)
    .split("-")
    .filter((word) => !/^(?:tf|terraform|server|host|ec2|vm|infra|setup|config|\d+)$/.test(word));
  return tool && !other ? classifyAuxiliaryRole({ name: tool }) : undefined;
}

const INGRESS_CONTROLLERS: readonly (readonly [kind: string, pattern: RegExp])[] = [
  ["nginx", /ingress-nginx(?:-controller|$)|nginx-ingress(?:-controller|$)/],
  ["nginx-gateway", /nginx-gateway-fabric/],
  ["traefik", /(?:^|-)traefik(?:-ingress(?:-controller)?)?$/],
  ["haproxy", /haproxy-ingress|haproxytech-kubernetes-ingress/],
  ["istio", /istio-?ingress(?:gateway)?$/],
  ["kong", /kong-ingress|ingress-kong|kong-kubernetes-ingress/],
  ["ambassador", /(?:^|-)(?:emissary|emissary-ingress|ambassador)$/],
];

/** Returns the product if a workload or container is an ingress controller: "nginx", "traefik". */
export function findIngressControllerKind({ name, image = "" }: RoleClues): string | undefined {
  const clues = [toWords(image.split("@")[0]!.replace(/:[\w.-]{1,128}$/, "")), toWords(name)];
  return INGRESS_CONTROLLERS.find(([, pattern]) => clues.some((words) => pattern.test(words)))?.[0];
}
