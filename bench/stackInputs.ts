import { DEPENDENCY_SHAPES, generateList, stackScenario } from "./sizes.js";

/** Generators for the inputs of `npm run bench -- stack`: written stacks, Terraform plans and Kubernetes manifests. */

const ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];

/** Five kinds of cluster, with the number of zones that each spans. */
const CLUSTER_KINDS: readonly (readonly [definition: string, zones: number])[] = [
  ["architecture: active-active, nodes: 3, service: {need: 2}", 3],
  ["architecture: active-passive, nodes: 2", 2],
  ["architecture: quorum, nodes: 3", 3],
  ["architecture: n+1, nodes: 4", 2],
  ["architecture: single, nodes: 1", 1],
];

/** Returns a stack of five kinds of cluster. In each group of five, the first depends on the other four. */
export function fiveKindsStack(services: number, hasZones: boolean): string {
  const lines = generateList(services, (s) => {
    const [definition, zones] = CLUSTER_KINDS[s % 5]!;
    const placement = hasZones ? `, in: [${ZONES.slice(0, zones).join(", ")}]` : "";
    const needs = s % 5 === 0 ? `, dependsOn: [${generateList(4, (i) => `s${s + i + 1}`).join(", ")}]` : "";
    return `    s${s}: {${definition}${placement}${needs}}\n`;
  });
  const sites = hasZones ? `  sites: [${ZONES.map((name) => `{name: ${name}, kind: zone}`).join(", ")}]\n` : "";
  return `stack:\n${sites}  services:\n${lines.join("")}`;
}

/** Five kinds of AWS resource, as a type and its planned values. */
const RESOURCE_KINDS: readonly (readonly [type: string, values: object])[] = [
  ["aws_autoscaling_group", { min_size: 3, health_check_type: "ELB", availability_zones: ZONES }],
  ["aws_autoscaling_group", { min_size: 2, health_check_type: "EC2", availability_zones: ZONES.slice(0, 2) }],
  ["aws_db_instance", { multi_az: true, backup_retention_period: 7 }],
  ["aws_elasticache_replication_group", { num_cache_clusters: 3, automatic_failover_enabled: true }],
  ["aws_instance", { availability_zone: ZONES[0] }],
];

/** Returns the JSON of a Terraform plan with five kinds of resource. */
export function fiveKindsTerraformPlan(services: number): string {
  const resources = generateList(services, (s) => {
    const [type, values] = RESOURCE_KINDS[s % 5]!;
    return { address: `${type}.s${s}`, mode: "managed", type, name: `s${s}`, values };
  });
  const plan = { format_version: "1.2", terraform_version: "1.9.2", planned_values: { root_module: { resources } } };
  return JSON.stringify(plan, null, 2);
}

const deployment = (name: string, replicas: number, probeSeconds: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  labels: {app: ${name}}
spec:
  replicas: ${replicas}
  selector:
    matchLabels: {app: ${name}}
  template:
    metadata:
      labels: {app: ${name}}
    spec:
      containers:
        - name: app
          image: example/${name}:1.4
          ports: [{containerPort: 8080}]
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          readinessProbe: {httpGet: {path: /ready, port: 8080}}
          livenessProbe: {httpGet: {path: /live, port: 8080}, periodSeconds: ${probeSeconds}}
`;

const node = (n: number): string => `apiVersion: v1
kind: Node
metadata:
  name: node-${n}
  labels: {kubernetes.io/hostname: node-${n}, topology.kubernetes.io/zone: ${ZONES[n % ZONES.length]}}
status:
  allocatable: {cpu: "32", memory: 128Gi, pods: "110"}
  conditions: [{type: Ready, status: "True"}]
  nodeInfo: {kubeletVersion: v1.32.1}
`;

/** Returns Deployments of `kinds` kinds, which differ in replicas (1 to 6) and probes, and Nodes in three zones. */
export function kubernetesManifests(deployments: number, kinds: number, nodes: number): string {
  const workloads = generateList(deployments, (d) => {
    const kind = d % kinds;
    return deployment(`app-${d}`, 1 + ((kind + 1) % 6), 5 + 5 * Math.floor(kind / 6));
  });
  return [...generateList(nodes, node), ...workloads].join("---\n");
}

/** Two pods on different nodes. Their outages are so rare that rare-event sampling uses its whole event budget. */
export const TWO_SPREAD_PODS = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: shop/web:1, readinessProbe: {httpGet: {path: /, port: 80}}}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: web}}
`;

/** Returns a stack of different clusters: pairs whose failovers take 10s, 11s and so on. */
export const distinctClustersStack = (services: number): string =>
  stackScenario(
    services,
    () => [],
    (s) => `architecture: active-passive, nodes: 2, failover: ${10 + s}s`,
  );

/** Ten different clusters and their node counts. */
const TEN_CLUSTERS: readonly (readonly [definition: string, nodes: number])[] = [
  ["architecture: active-active, service: {need: 4}", 6],
  ["architecture: active-active, service: {need: 2}", 3],
  ["architecture: active-active, service: {need: 1}", 2],
  ["architecture: active-active, service: {need: 3}", 4],
  ["architecture: active-passive", 2],
  ["architecture: active-passive, failover: 2min", 2],
  ["architecture: active-passive, platform: patroni", 2],
  ["architecture: quorum", 3],
  ["architecture: quorum, platform: etcd", 3],
  ["architecture: n+1", 4],
];

/**
 * Returns a request for a plan over ten different clusters, the first of which depends on the others.
 * @param hasUpgrades true to list five upgrades for each service, in place of the planner's own options.
 */
export function tenServicesPlan(hasUpgrades: boolean): string {
  const stack = stackScenario(
    10,
    DEPENDENCY_SHAPES.star,
    (s) => `${TEN_CLUSTERS[s]![0]}, nodes: ${TEN_CLUSTERS[s]![1]}`,
  );
  const upgrades = TEN_CLUSTERS.flatMap(([, nodes], s) =>
    [`nodes: ${nodes + 2}`, "mttr: 4h", "mttr: 1h", "coverage: 99.9%", "manualRecovery: 5min"].map(
      (change, u) =>
        `    - {name: s${s} upgrade ${u}, price: $${500 + 700 * u + 100 * s}/y, change: {s${s}: {${change}}}}\n`,
    ),
  );
  return `${stack}downtimeCost: $500/min\nneeds:\n  budget: $25k/y\n${hasUpgrades ? `  constraints: {keep: all}\n  upgrades:\n${upgrades.join("")}` : ""}`;
}
