/** A repository of Kustomize overlays and Terraform modules, with 12.5 files for each service. */
export function repositoryFiles(services: number): Record<string, string> {
  const files: Record<string, string> = {};
  const groups = services / 5;
  for (let group = 0; group < groups; group++) {
    const names = ["web", "api", "search", "billing"].map((role) => `${role}-${group}`);
    for (const [i, name] of names.entries()) {
      const calls = [
        names[i + 1] ? `http://${names[i + 1]}:8080` : `postgres://db-${group}.x.eu-west-1.rds.amazonaws.com/app`,
      ];
      Object.assign(files, workloadFiles(name, group * 4 + i, calls, i === 0));
    }
    files[`infra/db-${group}.tf`] =
      `module "db_${group}" {\n  source = "./modules/database"\n  name = "db-${group}"\n  multi_az = var.multi_az && ${group % 3} > 0\n}\n`;
  }
  files["infra/main.tf"] = 'provider "aws" {\n  region = "eu-west-1"\n}\nvariable "multi_az" {\n  default = false\n}\n';
  files["infra/prod.tfvars"] = "multi_az = true\n";
  files["infra/dev.tfvars"] = "multi_az = false\n";
  files["infra/modules/database/main.tf"] = `variable "name" {}\nvariable "multi_az" {}
resource "aws_db_instance" "this" {
  identifier     = var.name
  engine         = "postgres"
  instance_class = "db.m6i.large"
  multi_az       = var.multi_az
}\n`;
  for (let i = Object.keys(files).length; i < 12.5 * services; i++)
    files[`config/settings-${i}.yaml`] = Array.from({ length: 40 }, (_, key) => `option${key}: ${i}\n`).join("");
  return files;
}

function workloadFiles(
  name: string,
  index: number,
  calls: readonly string[],
  isPublic: boolean,
): Record<string, string> {
  const object = (apiVersion: string, kind: string, body: string): string =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${body}`;
  const base: Record<string, string> = {
    "deployment.yaml": object(
      "apps/v1",
      "Deployment",
      `spec:
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: app
          image: example/${name}:1.0
          envFrom:
            - configMapRef:
                name: ${name}
          resources:
            requests:
              cpu: ${100 * (1 + (index % 5))}m
              memory: ${128 * (1 + (index % 7))}Mi
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            initialDelaySeconds: ${5 * (index % 4)}
          livenessProbe:
            httpGet: {path: /live, port: 8080}
            periodSeconds: ${10 + 5 * (index % 3)}
`,
    ),
    "service.yaml": object(
      "v1",
      "Service",
      `spec:\n  type: ${isPublic ? "LoadBalancer" : "ClusterIP"}\n  selector:\n    app: ${name}\n  ports:\n    - port: 8080\n`,
    ),
    "config.yaml": object(
      "v1",
      "ConfigMap",
      `data:\n${calls.map((url, i) => `  BACKEND_${i}_URL: ${url}\n`).join("")}`,
    ),
    "account.yaml": object("v1", "ServiceAccount", ""),
  };
  const overlay = (environment: string, replicas: number): Record<string, string> => ({
    [`apps/${name}/overlays/${environment}/kustomization.yaml`]:
      "resources:\n  - ../../base\npatches:\n  - path: replicas.yaml\n",
    [`apps/${name}/overlays/${environment}/replicas.yaml`]: object(
      "apps/v1",
      "Deployment",
      `spec:\n  replicas: ${replicas}\n`,
    ),
  });
  return {
    ...Object.fromEntries(Object.entries(base).map(([file, text]) => [`apps/${name}/base/${file}`, text])),
    [`apps/${name}/base/kustomization.yaml`]: `resources:\n${Object.keys(base)
      .map((file) => `  - ${file}\n`)
      .join("")}`,
    ...overlay("dev", 1),
    ...overlay("staging", 1),
    ...overlay("prod", 1 + (index % 3)),
  };
}
