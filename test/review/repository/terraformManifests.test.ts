// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { type ImportedSystem, importSystemFromFiles } from "../../../src/review/repository/importSystem.js";
import { formatServicesAsScenario } from "../../../src/review/scenario/toScenario.js";
import { describeGraph } from "../graphHelpers.js";
import { runIn, writeRepository } from "./repositoryHelpers.js";
import { importTexts } from "./systemHelpers.js";

const NAMES = ["web", "orders", "stock", "cache"];
const HOST = "kubernetes.io/hostname";
const ZONE = "topology.kubernetes.io/zone";

const workloads = fc.record({
  isStateful: fc.boolean(),
  replicas: fc.constantFrom(undefined, 0, 1, 2, 2, 3, 5),
  minReplicas: fc.constantFrom(undefined, undefined, 1, 3),
  probePeriod: fc.constantFrom(undefined, 5, 30),
  cpu: fc.constantFrom(undefined, "250m", "1500m"),
  antiAffinity: fc.constantFrom(undefined, "required", "preferred"),
  spreadBy: fc.constantFrom(undefined, HOST, ZONE),
  zone: fc.constantFrom(undefined, undefined, undefined, "us-east-1a"),
  minAvailable: fc.constantFrom(undefined, "1", "100%"),
  calls: fc.subarray(NAMES),
  settingsIn: fc.constantFrom("env", "ConfigMap", "Secret"),
  exposure: fc.constantFrom("ClusterIP", "ClusterIP", "NodePort", "LoadBalancer", "Ingress"),
});
const applications = fc.record({
  hasCluster: fc.boolean(),
  workloads: fc
    .array(workloads, { minLength: 1, maxLength: NAMES.length })
    .map((all) =>
      all.map((one, i) => ({ ...one, name: NAMES[i]!, replicas: i === 0 ? one.replicas || 2 : one.replicas })),
    ),
});
type Application = typeof applications extends fc.Arbitrary<infer T> ? T : never;
type Workload = Application["workloads"][number];

const getImage = (name: string): string => (name === "cache" ? "redis:7" : `shop/${name}`);
const listVariables = ({ calls }: Workload) =>
  calls.map((to) => [`${to.toUpperCase()}_URL`, `http://${to}:80`] as const);

/** Writes a workload as the Kubernetes API documents it. */
function writeManifests(workload: Workload) {
  const { name, isStateful, probePeriod, antiAffinity, spreadBy, zone, settingsIn, exposure, minAvailable } = workload;
  const metadata = { name };
  const labels = { app_name: name };
  const variables = listVariables(workload);
  const term = { topologyKey: HOST, labelSelector: { matchLabels: labels } };
  const probe = probePeriod && { httpGet: { path: "/", port: 80 }, periodSeconds: probePeriod };
  const container = {
    name,
    image: getImage(name),
    ports: [{ containerPort: 80 }],
    resources: workload.cpu && { requests: { cpu: workload.cpu } },
    livenessProbe: probe,
    readinessProbe: probe,
    env: settingsIn === "env" ? variables.map(([key, value]) => ({ name: key, value })) : undefined,
    envFrom:
      settingsIn === "env"
        ? undefined
        : [settingsIn === "Secret" ? { secretRef: metadata } : { configMapRef: metadata }],
  };
  const nodeSelectorTerms = [{ matchExpressions: [{ key: ZONE, operator: "In", values: [zone] }] }];
  const affinity = {
    nodeAffinity: zone && { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    podAntiAffinity:
      antiAffinity === "required"
        ? { requiredDuringSchedulingIgnoredDuringExecution: [term] }
        : antiAffinity && { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] },
  };
  const topologySpreadConstraints = spreadBy && [
    { ...term, topologyKey: spreadBy, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" },
  ];
  const kind = isStateful ? "StatefulSet" : "Deployment";
  const specs = {
    [kind]: {
      replicas: workload.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container], affinity, topologySpreadConstraints } },
      volumeClaimTemplates: isStateful ? [{ metadata, spec: { accessModes: ["ReadWriteOnce"] } }] : undefined,
    },
    Service: { selector: labels, ports: [{ port: 80 }], type: exposure === "Ingress" ? undefined : exposure },
    Ingress: exposure === "Ingress" && {
      rules: [{ http: { paths: [{ path: "/", backend: { service: { name, port: { number: 80 } } } }] } }],
    },
    PodDisruptionBudget: minAvailable && { minAvailable, selector: { matchLabels: labels } },
    HorizontalPodAutoscaler: workload.minReplicas && {
      minReplicas: workload.minReplicas,
      maxReplicas: 6,
      scaleTargetRef: { kind, name },
    },
  };
  const data = Object.fromEntries(variables);
  const settings = settingsIn === "Secret" ? { stringData: data } : { data };
  return [
    ...Object.entries(specs).flatMap(([kind, spec]) => (spec ? { apiVersion: "v1", kind, metadata, spec } : [])),
    ...(settingsIn === "env" ? [] : [{ apiVersion: "v1", kind: settingsIn, metadata, ...settings }]),
  ];
}

/** A resource as a plan shows it: blocks are lists of objects, and maps are objects. */
type Resource = readonly [type: string, name: string, values: object];

/** Writes a workload as the provider documents it. What is not set has the value that a plan gives it. */
function writeResources(workload: Workload): Resource[] {
  const { name, isStateful, probePeriod, antiAffinity, spreadBy, zone, settingsIn, exposure, minAvailable } = workload;
  const blockIf = (condition: unknown, block: object): object[] => (condition ? [block] : []);
  const metadata = [{ name }];
  const labels = { app_name: name };
  const variables = listVariables(workload);
  const selector = [{ match_labels: labels, match_expressions: [] }];
  const term = { topology_key: HOST, label_selector: selector };
  const probe = blockIf(probePeriod, { http_get: [{ path: "/", port: "80" }], period_seconds: probePeriod });
  const container = {
    name,
    image: getImage(name),
    port: [{ container_port: 80, host_port: 0, name: "" }],
    resources: blockIf(workload.cpu, { requests: { cpu: workload.cpu } }),
    liveness_probe: probe,
    readiness_probe: probe,
    env: settingsIn === "env" ? variables.map(([key, value]) => ({ name: key, value, value_from: [] })) : [],
    env_from: blockIf(settingsIn !== "env", { [settingsIn === "Secret" ? "secret_ref" : "config_map_ref"]: metadata }),
  };
  const node_selector_term = [{ match_expressions: [{ key: ZONE, operator: "In", values: [zone] }] }];
  const affinity = {
    node_affinity: blockIf(zone, { required_during_scheduling_ignored_during_execution: [{ node_selector_term }] }),
    pod_anti_affinity: blockIf(antiAffinity, {
      required_during_scheduling_ignored_during_execution: blockIf(antiAffinity === "required", term),
      preferred_during_scheduling_ignored_during_execution: blockIf(antiAffinity === "preferred", {
        weight: 1,
        pod_affinity_term: [term],
      }),
    }),
  };
  const pod = {
    container: [container],
    affinity: [affinity],
    node_name: "",
    topology_spread_constraint: blockIf(spreadBy, { ...term, topology_key: spreadBy }),
  };
  const specs = {
    [isStateful ? "stateful_set_v1" : "deployment"]: {
      replicas: workload.replicas,
      selector,
      template: [{ metadata: [{ labels }], spec: [pod] }],
      volume_claim_template: blockIf(isStateful, { metadata, spec: [{ access_modes: ["ReadWriteOnce"] }] }),
    },
    service: { selector: labels, port: [{ port: 80 }], type: exposure === "Ingress" ? null : exposure },
    ingress_v1: exposure === "Ingress" && {
      rule: [{ http: [{ path: [{ path: "/", backend: [{ service: [{ name, port: [{ number: 80 }] }] }] }] }] }],
    },
    pod_disruption_budget_v1: minAvailable && { min_available: minAvailable, max_unavailable: "", selector },
    horizontal_pod_autoscaler_v2beta2: workload.minReplicas && {
      min_replicas: workload.minReplicas,
      max_replicas: 6,
      scale_target_ref: [{ kind: isStateful ? "StatefulSet" : "Deployment", name }],
    },
  };
  const holder = settingsIn === "Secret" ? "kubernetes_secret" : "kubernetes_config_map_v1";
  return [
    ...Object.entries(specs).flatMap(([type, spec]): Resource[] =>
      spec ? [[`kubernetes_${type}`, name, { metadata, spec: [spec] }]] : [],
    ),
    ...(settingsIn === "env" ? [] : [[holder, name, { metadata, data: Object.fromEntries(variables) }] as const]),
  ];
}

const CLUSTER: readonly Resource[] = [
  ["aws_eks_cluster", "main", { name: "main" }],
  [
    "aws_eks_node_group",
    "nodes",
    { cluster_name: "main", instance_types: ["m5.xlarge"], scaling_config: [{ desired_size: 3 }] },
  ],
];

const writeBody = (values: object): string =>
  Object.entries(values)
    .flatMap(([key, value]) =>
      Array.isArray(value) && typeof value[0] !== "string"
        ? value.map((block) => `${key} {\n${writeBody(block)}}\n`)
        : value === undefined || value === ""
          ? []
          : `${key} = ${JSON.stringify(value)}\n`,
    )
    .join("");

const writeSource = (resources: readonly Resource[]): string =>
  resources.map(([type, name, values]) => `resource "${type}" "${name}" {\n${writeBody(values)}}\n`).join("");

const writePlan = (resources: readonly Resource[]): string =>
  JSON.stringify({
    terraform_version: "1.9.0",
    planned_values: { root_module: { resources: resources.map(([type, name, values]) => ({ type, name, values })) } },
  });

const writeYaml = (manifests: readonly object[]): string =>
  manifests.map((manifest) => stringify(manifest, { aliasDuplicateObjects: false })).join("---\n");

/** Writes the files of an application in each notation. */
function writeNotations({ hasCluster, workloads }: Application) {
  const cluster = hasCluster ? CLUSTER : [];
  const manifests = workloads.flatMap(writeManifests);
  const resources = [...cluster, ...workloads.flatMap(writeResources)];
  const wrap = (type: string, write: (manifest: object) => object) =>
    manifests.map(
      (one): Resource => [
        type,
        /Deployment|Set/.test(one.kind) ? one.metadata.name : one.kind + one.metadata.name,
        write(one),
      ],
    );
  const objects = wrap("kubernetes_manifest", (manifest) => ({ manifest }));
  const bodies = wrap("kubectl_manifest", (manifest) => ({ yaml_body: writeYaml([manifest]) }));
  return {
    yaml: { ...(hasCluster && { "main.tf": writeSource(cluster) }), "app.yaml": writeYaml(manifests) },
    sources: [resources, [...cluster, ...objects], [...cluster, ...bodies]].map((all) => ({
      "main.tf": writeSource(all),
    })),
    yamlWithPlan: { ...(hasCluster && { "plan.json": writePlan(cluster) }), "app.yaml": writeYaml(manifests) },
    plans: [resources, [...cluster, ...objects], [...cluster, ...bodies]].map((all) => ({
      "plan.json": writePlan(all),
    })),
  };
}

/** Describes all that decides a result. Equal scenarios have equal figures. */
function describeSystem(system: ImportedSystem) {
  const services = system.services.toSorted((a, b) => a.name.localeCompare(b.name));
  return {
    ...describeGraph(system),
    scenario: formatServicesAsScenario(services, "shop").replace(/ *#.*/g, "").replace(/\n+/g, "\n"),
    findings: [...services, ...system.unmodeled]
      .flatMap(({ name, findings = [] }) =>
        findings.map(({ code, severity, isFatal, effect }) => JSON.stringify([name, code, severity, isFatal, effect])),
      )
      .sort(),
  };
}

describe("an application gives the same result as manifests and as Terraform", () => {
  const catalog = loadPresetCatalog();
  const readFolder = (files: Record<string, string>) => describeSystem(importTexts(files).system);
  const readFiles = (files: Record<string, string>) => {
    const sources = Object.entries(files).map(([file, text]) => ({ file, text }));
    return describeSystem(importSystemFromFiles(sources, catalog) as ImportedSystem);
  };

  it("in its services, edges, findings and scenario", () => {
    const property = fc.property(applications, fc.nat(2), (application, form) => {
      const { yaml, sources, yamlWithPlan, plans } = writeNotations(application);
      const expected = readFolder(yaml);
      expect(expected.entries).not.toEqual([]);
      for (const files of new Set([sources[0]!, sources[form]!])) expect(readFolder(files)).toEqual(expected);
      expect(readFiles(plans[form]!)).toEqual(readFiles(yamlWithPlan));
    });
    fc.assert(property, { numRuns: 6, endOnFailure: true });
  });

  const check = async (files: Record<string, string>) => {
    const { stdout, code } = await runIn(writeRepository(files), "check . --json");
    // The order of the services differs, and with it the rounding of the last digit.
    const round = (_: string, value: unknown) => (typeof value === "number" ? Number(value.toPrecision(12)) : value);
    const { services, endToEnd } = JSON.parse(stdout, round).review;
    const figures = [{ ...endToEnd, name: "all" }, ...services].map(({ name, downtimePerYear }) => [
      name,
      downtimePerYear,
    ]);
    return {
      code,
      singlePoints: endToEnd.singlePoints,
      unconfirmed: endToEnd.unconfirmedSinglePoints,
      ...Object.fromEntries(figures),
    };
  };

  it("for a front end of two pods beside a service of one, on EKS", async () => {
    const plain = { isStateful: false, calls: [], settingsIn: "env" };
    const workloads = [
      { ...plain, name: "frontend", replicas: 2, exposure: "LoadBalancer" },
      { ...plain, name: "orders", replicas: 1, exposure: "ClusterIP" },
    ] as unknown as Workload[];
    const { yaml, sources } = writeNotations({ hasCluster: true, workloads });
    const expected = await check(yaml);
    expect(expected).toMatchObject({ code: 1, singlePoints: ["orders"] });
    expect(await check(sources[0]!)).toEqual(expected);
  });
});

const DATABASE = 'aws_db_instance.db { engine = "postgres"; multi_az = true; backup_retention_period = 7 }';

/** Writes a Deployment in the short form of `toHcl`. */
const writeDeployment = (label: string, container = "", spec = "replicas = 2", name = `"${label}"`): string =>
  `kubernetes_deployment.${label} { metadata { name = ${name};}; spec { ${spec}; template { metadata { labels = {app = "${label}"};}; spec { container { image = "shop/${label}"; ${container};};};};} }`;

const writeService = (label: string, more = "", name = `"${label}"`): string =>
  `kubernetes_service.${label} { metadata { name = ${name};}; spec { selector = {app = "${label}"}; ${more};} }`;

const writeVariable = (name: string, value: string): string => `env { name = "${name}"; value = ${value};}`;

describe("a workload in Terraform", () => {
  it("needs the cloud resources that it refers to, directly or through the keys that it takes from a Secret", () => {
    const takeKey = (key: string): string =>
      `env { name = "${key}"; value_from { secret_key_ref { name = "shared"; key = "${key}";};};}`;
    const { edges, system } = importTexts(
      [
        DATABASE,
        "aws_db_instance.other { multi_az = true }",
        "aws_s3_bucket.files { }",
        'kubernetes_secret.shared { metadata { name = "shared";}; data = { DB_HOST = aws_db_instance.db.address, TOKEN = "a";} }',
        'kubernetes_service.alias { metadata { name = "store";}; spec { type = "ExternalName"; external_name = aws_db_instance.other.address;} }',
        writeDeployment("direct", writeVariable("DB_HOST", "aws_db_instance.other.address")),
        writeDeployment("aliased", writeVariable("DB_HOST", '"store"')),
        writeDeployment("uploads", writeVariable("BUCKET", "aws_s3_bucket.files.id")),
        writeDeployment("secret", takeKey("DB_HOST")),
        writeDeployment("token", takeKey("TOKEN")),
      ].join("\n"),
    );
    expect(edges).toEqual(["aliased -> other", "direct -> other", "secret -> db", "uploads -> files"]);
    expect(system.unmodeled).toEqual([]);
  });

  it("is named after its resource, and is found by the name or address of its Service", () => {
    const unknown = '"${var.prefix}-tax"';
    const { edges, entries } = importTexts(
      [
        'variable "prefix" {}',
        writeDeployment(
          "shop_front",
          `${writeVariable("A_URL", '"http://api"')}; ${writeVariable("B_HOST", "kubernetes_service.tax.spec[0].cluster_ip")}`,
          "",
          '"web"',
        ),
        writeService("shop_front", 'type = "LoadBalancer"'),
        writeDeployment("shop_api", "", "", '"api"'),
        writeService("shop_api", "", '"api"'),
        writeDeployment("tax", "", "", unknown),
        writeService("tax", "", unknown),
      ].join("\n"),
    );
    expect([entries, edges]).toEqual([["shop_front"], ["shop_front -> shop_api", "shop_front -> tax"]]);
  });

  it("has its findings at the line that decides them, with fixes in the user's names", () => {
    const { find } = importTexts({
      "main.tf": `variable "pods" {}\n${writeDeployment("web", "", "replicas = var.pods")}`,
      "terraform.tfvars": "\npods = 1",
    });
    expect(find("web").findings).toMatchObject([
      {
        code: "single-replica",
        at: { file: "terraform.tfvars", line: 2 },
        change: expect.stringContaining("Set `pods = 2`."),
      },
    ]);
  });

  it("says which of its settings are unknown", () => {
    const probe = "liveness_probe { period_seconds = var.n;}";
    const { find, system } = importTexts(
      `variable "n" {}\n${writeDeployment("web", probe)}\n${writeDeployment("api", "", "replicas = var.n")}`,
    );
    expect(system.repository.unreadable).toEqual([]);
    expect(find("api").findings).toContainEqual(expect.objectContaining({ code: "unknown-count" }));
    expect(system.omissions.map(({ text }) => text)).toContainEqual(expect.stringContaining("var.n has no default"));
  });

  it("does not take the place of its cluster if it is only an add-on", () => {
    const resources: Resource[] = [...CLUSTER, ["kubernetes_config_map", "auth", { metadata: [{ name: "aws-auth" }] }]];
    const plan = importSystemFromFiles([{ file: "plan.json", text: writePlan(resources) }], loadPresetCatalog());
    expect(plan).toMatchObject({ services: [{ name: "aws_eks_cluster.main" }] });
    expect(importTexts(`${writeSource(CLUSTER)}${writeDeployment("cluster_autoscaler")}`).entries).toEqual(["main"]);
  });
});
