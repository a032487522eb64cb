// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadHclParser } from "../../../src/api/hclParser.js";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { type ImportedRepository, importRepository } from "../../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../../src/review/repository/projectFormats.js";
import { runHasim } from "../../cli/runCli.js";
import { writeApp } from "../graphHelpers.js";
import { createDeployment, createRepositoryFiles, type TestFiles, writeTemporaryFolder } from "../kustomizeHelpers.js";
import { runIn, writeRepository } from "./repositoryHelpers.js";

const formats = listProjectFormats({ hclParser: await loadHclParser() });

function read(files: TestFiles, name?: string, root = ".") {
  const system = importRepository(
    { roots: [root], files: createRepositoryFiles(files), skipped: [] },
    loadPresetCatalog(),
    { formats, environment: name === undefined ? undefined : { name, by: "--env" } },
  ) as ImportedRepository;
  return {
    ...system,
    ...system.repository,
    names: system.services.map((service) => service.name).sort(),
    reasons: Object.fromEntries(system.repository.skipped.map(({ file, reason }) => [file, reason])),
  };
}

const createWorkload = (name: string, container: object) =>
  createDeployment(name, 1, { containers: [{ name, image: name, ...container }] });

const KUSTOMIZED = { "k8s/kustomization.yaml": { resources: ["api.yaml"] }, "k8s/api.yaml": createDeployment("api") };

describe("manifests for local development", () => {
  const cloudRun = 'provider "google" {}\nresource "google_cloud_run_v2_service" "shop" {\n location = "us-east1"\n}\n';
  const web = { "web/app.yaml": createDeployment("web") };
  const manifests = { rawYaml: ["web/*"] };
  const writeSkaffold = (config: object) => ({ apiVersion: "skaffold/v4beta1", kind: "Config", ...config });
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web" },
    spec: { containers: [{ name: "web", image: "web", imagePullPolicy: "Never" }] },
  };

  it.each<[string, TestFiles]>([
    ["a bare Pod", { "web/app.yaml": pod }],
    ["emulator", { "web/app.yaml": createWorkload("web", { env: [{ name: "PUBSUB_EMULATOR_HOST", value: "q:1" }] }) }],
    ["Skaffold", { ...web, "skaffold.yaml": writeSkaffold({ profiles: [{ name: "local", manifests }] }) }],
    ["Tilt", { ...web, Tiltfile: "k8s_yaml(['web/app.yaml'])\n" }],
  ])("are skipped only beside a production deployment: %s", (sign, files) => {
    const result = read({ ...files, "infra/main.tf": cloudRun });
    expect(result.names).toEqual(["google_cloud_run_v2_service.shop"]);
    expect(result.reasons["web/app.yaml"]).toContain(sign);
    expect(read({ ...files, ...KUSTOMIZED }).names).toEqual(["api"]);
    expect(read(files).names).toEqual(["web"]);
  });

  it("do not include those that another profile deploys too, or that the cloud's cluster may run", () => {
    const skaffold = writeSkaffold({ profiles: ["local", "prod"].map((name) => ({ name, manifests })) });
    expect(read({ ...web, ...KUSTOMIZED, "skaffold.yaml": skaffold }).names).toEqual(["api", "web"]);
    const cluster = `${cloudRun}resource "google_container_cluster" "main" {\n initial_node_count = 3\n}\n`;
    expect(read({ ...web, Tiltfile: "k8s_yaml('web/app.yaml')", "infra/main.tf": cluster }).names).toContain("web");
  });
});

describe("a manifest that no kustomization lists", () => {
  it("is no manifest if it is a JSON message without metadata", () => {
    const message = '{\n "apiVersion": "v1",\n "kind": "Refresh",\n "data": {}\n}\n';
    expect(read({ ...KUSTOMIZED, "a.json": message }).files.map(({ file }) => file)).not.toContain("a.json");
  });
});

describe("the advice on --env", () => {
  it("selects the skipped file, however deep its installation is", () => {
    const paths = ["aws/monolith", "aws/split", "gcp/monolith", "gcp/split"].map((folder) => `${folder}/all.yaml`);
    const files = Object.fromEntries(paths.map((path) => [path, writeApp("web") + writeApp("api")]));
    const { skipped } = read(files);
    expect(skipped).toHaveLength(3);
    for (const { file, reason } of skipped)
      expect(read(files, reason.split("--env ")[1]).files).toMatchObject([{ file }]);
  });

  it("takes no environment from the name of the folder that was passed", () => {
    expect(read({ "my-demo/web-demo.yaml": writeApp("web") }, undefined, "my-demo").environment).toBeUndefined();
  });

  it("does not offer the name of the folder, and gives a name that works", () => {
    const files = {
      "shop/kustomization.yaml": { resources: ["a.yaml", "b.yaml"] },
      "shop/a.yaml": createDeployment("web"),
      "shop/b.yaml": createDeployment("api"),
      ...Object.fromEntries(["web", "api", "search"].map((name) => [`shop/full/${name}.yaml`, createDeployment(name)])),
    };
    const { environment, reasons } = read(files, undefined, "shop");
    expect(environment).toMatchObject({ name: "full", others: ["default"] });
    expect(reasons.shop).toMatch(/--env default$/);
    expect(read(files, "default", "shop").names).toEqual(["api", "web"]);
  });
});

describe("Compose files beside the main one", () => {
  const web = { image: "shop", ports: ["80:80"], environment: { DB_HOST: "db" } };
  const files = {
    "compose.yml": { services: { web } },
    "compose.database.yml": { services: { db: { image: "postgres" } } },
    "compose.metrics.yml": { services: { grafana: { image: "grafana/grafana" } } },
  };

  it("are add-ons and not environments, even if it calls their services", () => {
    const result = read(files);
    expect(result.names).toEqual(["Docker host", "web"]);
    expect(result.unmodeled).toMatchObject([{ name: "db" }]);
    expect(result.environment).toBeUndefined();
    expect(result.reasons).toEqual({
      "compose.database.yml": expect.stringContaining("--env database"),
      "compose.metrics.yml": expect.stringContaining("--env metrics"),
    });
    expect(read(files, "metrics")).toMatchObject({
      names: ["Docker host", "grafana", "web"],
      environment: { others: [] },
    });
  });

  it("are still offered if a subfolder holds a larger copy of the project", () => {
    const copy = { services: { web, db: { image: "postgres" } } };
    expect(read({ ...files, "generated/compose.yml": copy }, "metrics").names).toContain("grafana");
  });

  it.each([["docker.yml"], ["compose.example.yml"], ["compose.prod.yml", "docker-compose.production.yml"]])(
    "never repeat a service: %s",
    (...names) => {
      const variants = Object.fromEntries(names.map((name) => [name, { services: { web: { restart: "always" } } }]));
      expect(read({ ...files, ...variants }).names).toEqual(["Docker host", "web"]);
    },
  );

  it.each([
    ["db-fix-permissions", undefined, false],
    ["prepare", "sh -c 'chown -R 1000 /data && echo done'", false],
    ["schema", "python manage.py migrate --noinput", false],
    ["api", "sh -c 'python manage.py migrate && gunicorn app'", true],
    ["api", "server --migrate", true],
    ["permissions", undefined, true],
  ])("have %s, which runs %s, as a service: %s", (name, command, isService) => {
    const services = { web: { ...web, depends_on: [name] }, [name]: { image: "shop", command } };
    expect(read({ "compose.yml": { services } }).names.includes(name)).toBe(isService);
  });
});

it("tells findings without a service apart by their files", async () => {
  const files = {
    "web.yaml": writeApp("web"),
    "a/kustomization.yaml": { resources: ["db.yaml"] },
    "b/kustomization.yaml": { resources: ["db.yaml"] },
  };
  const { stdout } = await runHasim(["check", "."], {}, writeTemporaryFolder(files));
  for (const folder of ["a", "b"]) expect(stdout).toContain(`cannot be built: ${folder}/kustomization.yaml`);
});

it("names --render if only charts hold the environments to choose from", async () => {
  const folder = writeRepository({
    "shop/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0",
    "helmfile.yaml": "environments: {dev-a: {}, dev-b: {}}\n---\nreleases: [{name: mq, chart: acme/queue}]",
  });
  expect((await runIn(folder, "check .")).stderr).toContain("select one with --env, and add --render");
});

describe("Compose files with unusual names and places", () => {
  const app = { services: { web: { image: "shop", ports: ["80:80"], environment: { MONGO_URI: "${URI}" } } } };

  it("merges a file for production into the one whose name it repeats", () => {
    const scale = (replicas: number) => ({ services: { web: { deploy: { replicas } } } });
    const { services, environment } = read({
      "docker-compose.deploy.yml": app,
      "docker-compose.production-deploy.yml": scale(3),
      "docker-compose.qa-deploy.yml": scale(2),
    });
    expect(environment).toMatchObject({ name: "prod", others: ["qa"] });
    expect(services.filter(({ name }) => name.includes("web"))).toMatchObject([
      { name: "web", fields: { nodes: { value: 3 } } },
    ]);
  });
});

it("reads a production file that has only stores", () => {
  const { names } = read({
    "docker-compose.prod.yml": { services: { db: { image: "postgres" } } },
    "app/docker-compose.prod.yml": { services: { web: { image: "shop" } } },
  });
  expect(names).toEqual(expect.arrayContaining(["db", "web"]));
});

it("names the Jinja templates of a deployment, unless they are rendered beside them", () => {
  const { unsupported } = read({
    "api-cf.yml.j2": "AWSTemplateFormatVersion: 2010-09-09\n{% for a in b %}{% endfor %}\n",
    "web.yaml.j2": "kind: Deployment\n",
    "web.yaml": createDeployment("web"),
    "mail.yaml.j2": "subject: {{ subject }}\n",
  });
  expect(unsupported).toMatchObject([{ file: "api-cf.yml.j2", reason: expect.stringContaining("Jinja template") }]);
});

it("does not take an application with a production overlay for the environment in its name", () => {
  const { names } = read({
    "apps/test-runner/overlays/prod/kustomization.yaml": { resources: ["web.yaml"] },
    "apps/test-runner/overlays/prod/web.yaml": createDeployment("web"),
    "apps/test-runner/cache.yaml": createDeployment("api"),
  });
  expect(names).toEqual(["api", "web"]);
});

it("reads only one of two Compose files that define four of the same applications", () => {
  const write = (names: string) => ({
    services: Object.fromEntries([...names].map((name) => [`${name}x`, { image: `shop/${name}` }])),
  });
  const { reasons } = read({ "docker-compose.prod.yml": write("abcdefghi"), "docker-stack.yml": write("abcdjklmn") });
  expect(Object.keys(reasons)).toEqual(["docker-stack.yml"]);
});

it.each([
  ["{{ if .Values.debug }}", "is an unrendered Helm template"],
  ["{{ if eq .KUBE_NAMESPACE .PROD_ENV }}", "is a template with conditions"],
])("says what kind of template a manifest with %s is", (condition, kind) => {
  const text = writeApp("web").replace("spec:\n", `spec:\n  ${condition}\n  replicas: 2\n  {{ end }}\n`);
  expect(read({ "web.yaml": text }).unreadable).toMatchObject([{ message: expect.stringContaining(kind) }]);
});
