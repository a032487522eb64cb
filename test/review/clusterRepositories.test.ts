// @module-tag deep
import { describe, expect, it } from "vitest";
import { explainEmptyRepository } from "../../src/api/importFileTrees.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { parseEndpoints } from "../../src/review/catalog/parseEndpoints.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { createUnmodeledService } from "../../src/review/model/importedService.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { linkServices } from "../../src/review/repository/linkServices.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";

import { describeGraph, writeApp, writeEnv, writeIngress } from "./graphHelpers.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

const read = (files: TestFiles) =>
  importRepository({ roots: ["."], files: createRepositoryFiles(files), skipped: [] }, loadPresetCatalog(), {
    formats: listProjectFormats(),
  }) as ImportedRepository;

const readGraph = (...objects: string[]) => describeGraph(read({ "all.yaml": objects.join("") }));

describe("what a repository deploys", () => {
  it("is not the Compose file beside a chart that is not rendered", () => {
    const system = read({ "chart/Chart.yaml": "name: shop", "compose.yaml": "services: {web: {image: shop}}" });
    expect(system.services).toEqual([]);
    expect(explainEmptyRepository(system).map(({ file }) => file)).toEqual([".", "chart/Chart.yaml", "compose.yaml"]);
  });

  it("includes manifests in which a pipeline substitutes words, but no other templates", () => {
    const system = read({
      "k8s/web-production.tmpl": writeApp("web", { image: "acme/web:__TAG__" }),
      "k8s/api.yaml.tpl": `{{ if .api }}\n${writeApp("api")}{{ end }}`,
    });
    expect(system.services.map(({ name }) => name)).toEqual(["web"]);
    expect(system.repository.unreadable).toEqual([]);
  });

  it("leaves out an Argo CD Application whose only overlay is for development", () => {
    const system = read({
      "argocd/search.yaml": {
        apiVersion: "argoproj.io/v1alpha1",
        kind: "Application",
        metadata: { name: "search" },
        spec: { source: { path: "search/overlays/dev" }, destination: {} },
      },
      "search/overlays/dev/all.yaml": writeApp("search"),
      "web/overlays/prod/all.yaml": writeApp("web"),
      "skaffold.yaml": "apiVersion: skaffold/v4beta1\nkind: Config",
      "a-values.yaml": "replicaCount: 1",
      "b-values.yaml": "replicaCount: 2",
    });
    expect(system.services.map(({ name }) => name)).toEqual(["web"]);
    expect(system.repository.unsupported).toEqual(
      ["a-values.yaml", "b-values.yaml"].map((file) => ({ file, reason: expect.stringContaining("-f FILE") })),
    );
  });

  it("is not a tool's settings in the form of a Kubernetes object", () => {
    const metadata = { name: "shop", annotations: { "config.kubernetes.io/local-config": "true" } };
    const system = read({
      "metadata.yaml": { apiVersion: "blueprints.cloud.google.com/v1alpha1", kind: "BlueprintMetadata", metadata },
      "compose.yaml": "services: {web: {image: shop}}",
    });
    expect(system.files.map(({ format }) => format)).toEqual(["Compose"]);
    expect(system.repository.skipped).toEqual([]);
  });

  it("counts a loose copy of what an overlay builds once", () => {
    const system = read({
      "base/kustomization.yaml": { resources: ["web.yaml"] },
      "base/web.yaml": writeApp("web"),
      "overlays/prod/kustomization.yaml": { namespace: "shop", resources: ["../../base"] },
      "release/web.yaml": writeApp("web"),
    });
    expect(system.services.map(({ name, at }) => [name, at.file])).toEqual([["web", "base/web.yaml"]]);
  });
});

describe("charts from elsewhere", () => {
  const release = (values: object) => ({
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    metadata: { name: "wiki", namespace: "apps" },
    spec: { values },
  });
  const database = {
    apiVersion: "postgresql.cnpg.io/v1",
    kind: "Cluster",
    metadata: { name: "pg", namespace: "apps" },
    spec: { instances: 3 },
  };

  it("finds a release's Ingress and stores in its values, except in disabled sections", () => {
    const system = read({
      "wiki.yaml": release({
        ingress: { enabled: true },
        externalDatabase: { existingSecret: "pg-app" },
        extraEnv: [{ name: "CACHE_URL", value: "redis://cache" }],
        search: { enabled: false, url: "http://index:9200" },
      }),
      "pg.yaml": database,
      "others.yaml": writeApp("cache", { image: "redis" }) + writeApp("index"),
    });
    expect(describeGraph(system)).toMatchObject({ unknown: ["wiki"], edges: ["wiki -> cache", "wiki -> pg"] });
    expect(system.entryPoints).toContainEqual(expect.objectContaining({ name: "wiki", origin: "ingress.enabled" }));
  });

  it("models a release of app-template from its values", () => {
    const image = { repository: "acme/wiki", tag: "1" };
    const env = {
      DB_URL: { valueFrom: { secretKeyRef: { name: "pg-app", key: "uri" } } },
      API_URL: "http://{{ .Release.Name }}-api",
    };
    const system = read({
      "wiki.yaml": release({
        controllers: {
          wiki: { replicas: 2, containers: { app: { image, env } } },
          api: { containers: { app: { image } } },
          old: { enabled: false, containers: { app: { image } } },
        },
        service: { wiki: { controller: "wiki" }, api: { controller: "api" } },
        ingress: { app: { hosts: [{ paths: [{ service: { identifier: "wiki" } }] }] } },
        persistence: { data: { accessMode: "ReadWriteOnce", advancedMounts: { api: {} } } },
      }),
      "pg.yaml": database,
    });
    expect(describeGraph(system)).toMatchObject({
      entries: ["wiki"],
      unknown: [],
      edges: ["wiki -> pg", "wiki -> wiki-api"],
    });
    const listWith = (code: string) =>
      system.services.filter(({ findings }) => findings.some((one) => one.code === code)).map(({ name }) => name);
    expect(listWith("single-replica")).toEqual(["wiki-api"]);
    expect(listWith("stays-on-lost-node")).toEqual(["wiki-api"]);
  });
});

describe("dependencies", () => {
  it("reads the hosts of Pgpool's numbered backends", () => {
    expect(parseEndpoints("0:db-0.db:5432,1:db-1.db:5432,").map(({ host }) => host)).toEqual(["db-0.db", "db-1.db"]);
  });

  it("puts silent services and their stores behind the only exposed web server", () => {
    const { entries, needed } = readGraph(
      writeIngress("web"),
      ...["web", "cart", "catalog", "payment", "user"].map((name) => writeApp(name)),
      ...["mysql", "mongo"].map((image) => writeApp(image, { image })),
    );
    expect(entries).toEqual(["web"]);
    expect(needed).toEqual(["cart", "catalog", "mongo", "mysql", "payment", "user", "web"]);
  });

  it("puts the services behind a gateway that is seen to call only their registry", () => {
    const container = writeEnv({ EUREKA_URL: "http://registry:8761", KC_HOSTNAME: "login" });
    const apps = ["gateway", "blog"].map((name) => writeApp(name, { container }));
    expect(readGraph(writeIngress("gateway"), writeApp("registry"), ...apps).needed).toEqual([
      "blog",
      "gateway",
      "registry",
    ]);
  });

  it("takes no workload for an entry point whose Service is only for metrics", () => {
    const indexer = writeApp("indexer").replace("spec: {selector:", "spec: {ports: [{name: metrics}], selector:");
    expect(readGraph(writeApp("shop"), indexer).entries).toEqual(["shop"]);
  });

  it("takes a monitoring stack for the application only if it is alone", () => {
    const monitoring = [
      writeIngress("grafana"),
      writeApp("grafana", { container: writeEnv({ GF_DATABASE_HOST: "db:5432" }) }),
      writeApp("db", { image: "postgres" }),
    ];
    expect(readGraph(...monitoring)).toMatchObject({ entries: ["grafana"], needed: ["db", "grafana"] });
    expect(readGraph(...monitoring, writeApp("shop"))).toMatchObject({ entries: ["shop"], needed: ["shop"] });
  });

  it("takes a server in a folder that is named only after a tool for that tool", () => {
    const servers = ["Jenkins-Server-TF", "jenkins-shop"].map((name) => ({
      ...createUnmodeledService(name, { file: `${name}/main.tf`, line: 1 }, name),
      stub: undefined,
      format: "Terraform",
    }));
    expect(linkServices(servers, new ImportDiagnostics()).entryPoints).toMatchObject([{ name: "jenkins-shop" }]);
  });
});

describe("stores whose address is hidden", () => {
  const shop = writeApp("shop", { namespace: "shop", container: writeEnv({ DATABASE_HOST: "$HOST" }) });
  const importSecret = (name: string) => ({ container: `envFrom: [{secretRef: {name: ${name}}}]` });

  it("finds the only database in a shared namespace, beside an operator that is named like it", () => {
    const operator = `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: postgres, namespace: shared}
spec: {chart: {spec: {chart: cloudnative-pg}}}
`;
    const shared = [
      writeApp("pg", { namespace: "shared", image: "postgres" }),
      writeApp("sso", { namespace: "shared" }),
    ];
    expect(readGraph(writeIngress("shop"), shop, operator, ...shared).edges).toEqual(["shop -> pg"]);
  });

  it("takes a Secret for a database's if it is named after a service", () => {
    const product = writeApp("product", importSecret("productdb-secret"));
    expect(readGraph(product, writeApp("films", importSecret("themoviedb"))).edges).toEqual(["product -> database"]);
    const stores = ["productdb", "usersdb"].map((name) => writeApp(name, { image: "postgres" }));
    const users = writeApp("users", importSecret("usersdb"));
    expect(readGraph(product, users, ...stores).edges).toEqual(["product -> productdb", "users -> usersdb"]);
  });

  it.each([
    [{ CACHE_HOST: "redis" }, ["product -> product-db", "product -> redis"]],
    [{ CACHE_HOST: "redis", SEARCH_URL: "http://search" }, ["product -> redis", "product -> search"]],
  ])("gives a store that another service uses to its namesake, unless that calls the user (%j)", (env, edges) => {
    const graph = readGraph(
      writeApp("product", { container: writeEnv(env) }),
      writeApp("search", { container: writeEnv({ DB_HOST: "product-db" }) }),
      writeApp("product-db", { image: "postgres" }),
      writeApp("redis", { image: "redis" }),
    );
    expect(graph.edges).toEqual([...edges, "search -> product-db"]);
  });
});

it.each([
  ["acme/web", /run at least 2 replicas/, "placesPods"],
  ["postgres", /^Add a standby on another node, with data replication/, "standbysFollow"],
  ["zookeeper", /cluster that replicates its data/, expect.any(String)],
])("proposes a fix that suits %s on one node", (image, change, design) => {
  const [service] = read({ "all.yaml": writeApp("main", { image, pod: "nodeName: n1" }) }).services;
  expect(service!.findings.find(({ code }) => code === "one-host")).toMatchObject({
    change: expect.stringMatching(change),
    effect: { fixed: { design } },
  });
});

describe("an operator's database with one pod on a local volume", () => {
  const cluster = `---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pg}
spec: {instances: 1, storage: {storageClass: local-path}}
`;
  const listCodes = (job: string) =>
    read({
      "all.yaml": `${cluster}---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: ${job}}\nspec: {jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: a}]}}}}}\n`,
    }).services[0]!.findings.map(({ code }) => code);

  it("has one warning about redundancy, and none about backups if a CronJob makes them", () => {
    expect(listCodes("pg-backup")).toEqual(["single-replica"]);
    expect(listCodes("reports").sort()).toEqual(["no-backups", "single-replica"]);
  });
});

it("does not reach a store through the ingress controller that also exposes it", () => {
  const { edges } = readGraph(
    writeApp("traefik", { image: "traefik" }),
    writeApp("shop", { container: writeEnv({ CACHE_HOST: "redis" }) }),
    writeApp("redis", { image: "redis" }),
    ...["shop", "redis"].map(writeIngress),
  );
  expect(edges).toEqual(["shop -> redis", "shop -> traefik"]);
});
