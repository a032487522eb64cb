// Generates repositories with 12.5 files for each service. The services form chains of four behind an entry point, and
// each chain ends in a data store. They differ in size, probes and placement, and many have findings.

type Files = Record<string, string>;

/** `mixed` has Kustomize overlays, with half of the data stores in Kubernetes and half in Terraform. */
export type RepositoryKind = "mixed" | "kubernetes" | "terraform";

const ROLES = ["web", "api", "search", "billing"];
const FILES_PER_SERVICE = 12.5;

/** Picks an item by a hash, so that the choices for one service do not repeat with a short period. */
function pick<T>(items: readonly T[], index: number, salt: number): T {
  const hash = Math.imul(Math.imul(index + 1, 0x9e3779b1) ^ Math.imul(salt, 0x7f4a7c15), 0x85ebca6b) >>> 16;
  return items[hash % items.length]!;
}

export function repositoryFiles(services: number, kind: RepositoryKind = "mixed"): Files {
  const files: Files = kind === "kubernetes" ? {} : { ...TERRAFORM_ROOT };
  for (let group = 0; group < services / 5; group++) {
    const isManaged = kind === "terraform" || (kind === "mixed" && group % 2 === 0);
    const store = (isManaged ? managedStore : kubernetesStore)(`store-${group}`, kind === "mixed" ? group >> 1 : group);
    Object.assign(files, store.files);
    const names = ROLES.map((role) => `${role}-${group}`);
    for (const [i, name] of names.entries()) {
      const next = names[i + 1];
      const index = group * ROLES.length + i;
      if (kind === "terraform")
        Object.assign(files, computeFiles(name, index, next ? `module.${next}.address` : store.reference));
      else Object.assign(files, workloadFiles(name, index, next ? `http://${next}:8080` : store.url, i === 0));
    }
  }
  for (let i = Object.keys(files).length; i < FILES_PER_SERVICE * services; i++) {
    const lines = Array.from({ length: 20 }, (_, key) => key);
    if (kind === "terraform") files[`infra/policy-${i}.tf`] = POLICY.replaceAll("NAME", `policy_${i}`);
    else files[`config/settings-${i}.yaml`] = lines.map((key) => `option${key}: ${i}\n`).join("");
  }
  return files;
}

const formatObject = (apiVersion: string, kind: string, name: string, body: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${body}`;

const formatService = (name: string, port: number, type = "ClusterIP"): string =>
  formatObject(
    "v1",
    "Service",
    name,
    `spec:\n  type: ${type}\n  selector: {app: ${name}}\n  ports: [{port: ${port}}]\n`,
  );

const formatSpread = (name: string, key: string): string => `      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: ${key}
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: ${name}}}
`;

const formatTemplate = (name: string, image: string): string => `  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: app
          image: ${image}
`;

/** Returns a base with these files, and an overlay for each environment that applies the patch for it. */
function kustomizeFiles(name: string, base: Files, getPatch: (isProduction: boolean) => string): Files {
  const list = Object.keys(base).map((file) => `  - ${file}\n`);
  return Object.fromEntries([
    ...Object.entries(base).map(([file, text]) => [`apps/${name}/base/${file}`, text]),
    [`apps/${name}/base/kustomization.yaml`, `resources:\n${list.join("")}`],
    ...["dev", "staging", "prod"].flatMap((environment) => [
      [
        `apps/${name}/overlays/${environment}/kustomization.yaml`,
        "resources:\n  - ../../base\npatches:\n  - path: size.yaml\n",
      ],
      [`apps/${name}/overlays/${environment}/size.yaml`, getPatch(environment === "prod")],
    ]),
  ]);
}

function workloadFiles(name: string, index: number, url: string, isPublic: boolean): Files {
  const readiness = `          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            initialDelaySeconds: ${pick([0, 5, 10, 15, 20, 30, 60], index, 1)}
            periodSeconds: ${pick([5, 10], index, 2)}
`;
  const liveness = `          livenessProbe:
            httpGet: {path: /live, port: 8080}
            periodSeconds: ${pick([5, 10, 20, 30], index, 3)}
            timeoutSeconds: ${pick([1, 5], index, 4)}
`;
  const spreads = ["kubernetes.io/hostname", "topology.kubernetes.io/zone"].map((key) => formatSpread(name, key));
  const spec = `spec:
${formatTemplate(name, `example/${name}:1.0`)}          envFrom:
            - configMapRef:
                name: ${name}
          resources:
            requests:
              cpu: ${pick([100, 200, 250, 500, 1000], index, 5)}m
              memory: ${pick([128, 256, 512, 1024, 2048], index, 6)}Mi
${pick([readiness + liveness, readiness + liveness, readiness, ""], index, 7)}${pick(["", "", ...spreads], index, 8)}`;
  const budget = `spec:\n  maxUnavailable: 1\n  selector: {matchLabels: {app: ${name}}}\n`;
  const base = {
    "deployment.yaml": formatObject("apps/v1", "Deployment", name, spec),
    "service.yaml": formatService(name, 8080, isPublic ? "LoadBalancer" : "ClusterIP"),
    "config.yaml": formatObject("v1", "ConfigMap", name, `data:\n  BACKEND_URL: ${url}\n`),
    "policy.yaml": pick([true, false], index, 9)
      ? formatObject("policy/v1", "PodDisruptionBudget", name, budget)
      : formatObject("v1", "ServiceAccount", name, ""),
  };
  const replicas = pick([1, 1, 2, 2, 3, 4, 6], index, 10);
  return kustomizeFiles(name, base, (isProduction) =>
    formatObject("apps/v1", "Deployment", name, `spec:\n  replicas: ${isProduction ? replicas : 1}\n`),
  );
}

const KUBERNETES_STORES = [
  { image: "postgres:16", scheme: "postgres", port: 5432, replicas: 1 },
  { image: "rabbitmq:3.13", scheme: "amqp", port: 5672, replicas: 3 },
  { image: "mongo:7", scheme: "mongodb", port: 27017, replicas: 3, args: "[--replSet, rs0]" },
  { image: "ghcr.io/zalando/spilo-16:3.2", scheme: "postgres", port: 5432, replicas: 2 },
  { image: "redis:7", scheme: "redis", port: 6379, replicas: 1 },
  { image: "apache/kafka:3.8.0", scheme: "kafka", port: 9092, replicas: 3 },
  { image: "elasticsearch:8.15.0", scheme: "http", port: 9200, replicas: 3 },
  { image: "quay.io/coreos/etcd:v3.5.15", scheme: "http", port: 2379, replicas: 5 },
];

function kubernetesStore(name: string, index: number) {
  const { image, scheme, port, replicas, args = "[]" } = KUBERNETES_STORES[index % KUBERNETES_STORES.length]!;
  const spec = `spec:
  serviceName: ${name}
${formatTemplate(name, image)}          args: ${args}
          resources: {requests: {cpu: ${pick([1, 2], index, 11)}, memory: 4Gi}}
${pick(["", formatSpread(name, "topology.kubernetes.io/zone")], index, 12)}  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
`;
  const base = {
    "set.yaml": formatObject("apps/v1", "StatefulSet", name, spec),
    "service.yaml": formatService(name, port),
  };
  const files = kustomizeFiles(name, base, (isProduction) =>
    formatObject("apps/v1", "StatefulSet", name, `spec:\n  replicas: ${isProduction ? replicas : 1}\n`),
  );
  return { files, url: `${scheme}://${name}:${port}`, reference: "" };
}

const MANAGED_STORES = [
  { module: "database", host: "x.eu-west-1.rds.amazonaws.com:5432" },
  { module: "cache", host: "x.euw1.cache.amazonaws.com:6379" },
  { module: "aurora", host: "cluster-x.eu-west-1.rds.amazonaws.com:3306" },
];

const formatModule = (name: string, source: string, size: number, more = ""): Files => ({
  [`infra/${name}.tf`]: `module "${name}" {
  source  = "./modules/${source}"
  name    = "${name}"
  size    = var.is_production ? ${size} : 1
  subnets = aws_subnet.private[*].id
${more}}
`,
});

function managedStore(name: string, index: number) {
  const { module, host } = MANAGED_STORES[index % MANAGED_STORES.length]!;
  const files = formatModule(name, module, pick([1, 2, 3], index, 13));
  return { files, url: `${name}.${host}`, reference: `module.${name}.address` };
}

const computeFiles = (name: string, index: number, backend: string): Files =>
  formatModule(
    name,
    pick(["containers", "containers", "instances", "function"], index, 14),
    pick([1, 2, 2, 3, 4, 6], index, 15),
    `  backend = ${backend}\n`,
  );

const formatModuleSource = (address: string, resources: string): string => `variable "name" {}
variable "size" {}
variable "subnets" {}
variable "backend" { default = "" }
output "address" { value = ${address} }
${resources}`;

const TERRAFORM_ROOT: Files = {
  "infra/prod.tfvars": "is_production = true\n",
  "infra/dev.tfvars": "is_production = false\n",
  "infra/main.tf": `provider "aws" { region = "eu-west-1" }
variable "is_production" { default = false }
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_subnet" "private" {
  count             = 3
  vpc_id            = aws_vpc.main.id
  availability_zone = "eu-west-1\${element(["a", "b", "c"], count.index)}"
}
`,
  "infra/modules/database/main.tf": formatModuleSource(
    "aws_db_instance.this.address",
    `resource "aws_db_instance" "this" {
  identifier     = var.name
  engine         = "postgres"
  instance_class = "db.m6i.large"
  multi_az       = var.size > 1
}
`,
  ),
  "infra/modules/cache/main.tf": formatModuleSource(
    "aws_elasticache_replication_group.this.primary_endpoint_address",
    `resource "aws_elasticache_replication_group" "this" {
  replication_group_id       = var.name
  node_type                  = "cache.m6g.large"
  num_cache_clusters         = var.size
  automatic_failover_enabled = var.size > 1
  multi_az_enabled           = var.size > 2
}
`,
  ),
  "infra/modules/aurora/main.tf": formatModuleSource(
    "aws_rds_cluster.this.endpoint",
    `resource "aws_rds_cluster" "this" {
  cluster_identifier = var.name
  engine             = "aurora-mysql"
}
resource "aws_rds_cluster_instance" "this" {
  count              = var.size
  cluster_identifier = aws_rds_cluster.this.id
  instance_class     = "db.r6g.large"
}
`,
  ),
  "infra/modules/containers/main.tf": formatModuleSource(
    "aws_ecs_service.this.name",
    `resource "aws_ecs_task_definition" "this" {
  family                = var.name
  cpu                   = 512
  memory                = 1024
  container_definitions = jsonencode([{ name = "app", environment = [{ name = "BACKEND", value = var.backend }] }])
}
resource "aws_ecs_service" "this" {
  name            = var.name
  launch_type     = "FARGATE"
  desired_count   = var.size
  task_definition = aws_ecs_task_definition.this.arn
  network_configuration { subnets = var.subnets }
}
`,
  ),
  "infra/modules/instances/main.tf": formatModuleSource(
    "aws_autoscaling_group.this.name",
    `resource "aws_launch_template" "this" {
  instance_type = "m6i.large"
  user_data     = base64encode("BACKEND=\${var.backend}")
}
resource "aws_autoscaling_group" "this" {
  name                = var.name
  min_size            = var.size
  max_size            = var.size * 2
  vpc_zone_identifier = var.subnets
  launch_template { id = aws_launch_template.this.id }
}
`,
  ),
  "infra/modules/function/main.tf": formatModuleSource(
    "aws_lambda_function.this.arn",
    `resource "aws_lambda_function" "this" {
  function_name = var.name
  environment { variables = { BACKEND = var.backend } }
}
`,
  ),
};

const POLICY = `locals {
  NAME_actions = [for verb in ["Get", "List", "Put"] : "s3:\${verb}Object"]
}
resource "aws_iam_policy" "NAME" {
  name = "NAME-\${var.is_production ? "prod" : "dev"}"
  tags = merge({ Team = "platform" }, { Name = "NAME" })
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = local.NAME_actions, Resource = "*" }]
  })
}
`;
