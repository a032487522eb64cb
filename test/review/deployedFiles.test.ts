// @module-tag deep
import { describe, expect, it } from "vitest";
import { describeGraph, writeApp, writeEnv, writeIngress } from "./graphHelpers.js";
import type { TestFiles } from "./kustomizeHelpers.js";
import { readRepository as read } from "./repositoryHelpers.js";

const listNames = (files: TestFiles, name?: string): string[] =>
  read(files, name)
    .services.map((service) => service.name)
    .sort();

const createApplication = (path: string) => ({
  apiVersion: "argoproj.io/v1alpha1",
  kind: "Application",
  metadata: { name: "shop" },
  spec: { source: { path } },
});

/** Each overlay deploys the same workload to a namespace of its own. */
const createOverlays = (...names: string[]): TestFiles => ({
  "base/web.yaml": writeApp("web"),
  "base/kustomization.yaml": { resources: ["web.yaml"] },
  ...Object.fromEntries(
    names.map((name) => [`overlays/${name}/kustomization.yaml`, { resources: ["../../base"], namespace: name }]),
  ),
});

const listOverlays = (files: TestFiles, name?: string): string[] =>
  read(files, name).files.flatMap(({ file }) => /^overlays\/([^/]+)/.exec(file)?.[1] ?? []);

describe("the overlay that is read", () => {
  it("is the one that Argo CD deploys, even beside one that is called production", () => {
    const files = { ...createOverlays("metal", "production"), "argocd/shop.yaml": createApplication("overlays/metal") };
    expect(read(files).repository.environment).toEqual({
      name: "metal",
      why: "Argo CD or Flux deploys it",
      others: ["prod"],
    });
    expect(listOverlays(files)).toEqual(["metal"]);
    expect(listOverlays(files, "production")).toEqual(["production"]);
  });

  it("stays production if Argo CD deploys another stage, or if an ApplicationSet may deploy any", () => {
    const overlays = createOverlays("metal", "staging", "production");
    expect(listOverlays({ ...overlays, "argocd/a.yaml": createApplication("overlays/staging") })).toEqual([
      "production",
    ]);
    const set = { ...createApplication(""), kind: "ApplicationSet" };
    const files = { ...overlays, "argocd/a.yaml": createApplication("overlays/metal"), "argocd/set.yaml": set };
    expect(read(files).repository.environment?.name).toBe("prod");
  });

  it("can be any of them, although their base holds the Application of one", () => {
    const files = {
      ...createOverlays("eu", "eu-large", "us"),
      "base/application.yaml": createApplication("overlays/eu"),
      "base/kustomization.yaml": { resources: ["web.yaml", "application.yaml"] },
    };
    expect(listOverlays(files)).toEqual(["eu"]);
    for (const name of ["eu", "eu-large", "us"]) expect(listOverlays(files, name)).toEqual([name]);
  });

  it("takes a patch that adds an object's first annotation, as Kustomize does", () => {
    const patch = "- {op: add, path: /metadata/annotations/team, value: shop}";
    const kustomization = { resources: ["web.yaml"], patches: [{ target: { name: "web" }, patch }] };
    expect(read({ "web.yaml": writeApp("web"), "kustomization.yaml": kustomization }).omissions).toEqual([]);
  });

  it("is not merged with a cloud's resources if it runs on premises", () => {
    const database = 'provider "aws" {}\nresource "aws_db_instance" "main" {\n engine = "postgres"\n}\n';
    const files = { ...createOverlays("homelab"), "terraform/aws/main.tf": database };
    expect(read(files)).toHaveProperty("message", expect.stringContaining("aws and homelab"));
    expect(listNames(files, "homelab")).toEqual(["web"]);
  });

  it("is listed with the installations if --env names none", () => {
    const all = writeApp("web") + writeApp("api");
    expect(read({ "aws/all.yaml": all, "gcp/all.yaml": all }, "azure")).toEqual({
      message: 'has no environment named "azure"; its installations are aws and gcp',
      suggestion: "aws",
    });
  });
});

describe("manifests that are not deployed", () => {
  it("include a template whose rendered copy is there, but not a template alone", () => {
    const template = { "mq/parts/all.yaml.template": writeApp("$APP-queue"), "web.yaml": writeApp("web") };
    expect(listNames({ ...template, "mq/all.yaml": writeApp("shop-queue") })).toEqual(["shop-queue", "web"]);
    expect(listNames(template)).toHaveLength(2);
  });

  it("include those for another cloud's overlay", () => {
    const files = { ...createOverlays("aws", "production"), "setup/aws/queue.yaml": writeApp("queue") };
    expect(listNames(files)).toEqual(["web"]);
    expect(listNames(files, "aws")).toEqual(["queue", "web"]);
  });

  it("include an old copy, even if it has more services", () => {
    const all = writeApp("web") + writeApp("api");
    expect(listNames({ "shop/all.yaml": all, "shop-old/all.yaml": all + writeApp("search") })).toEqual(["api", "web"]);
  });

  it("include those that a kustomization has commented out", () => {
    const kustomization = "resources:\n  - web.yaml\n  # - hooks/route.yaml\n";
    const files = { "kustomization.yaml": kustomization, "web.yaml": writeApp("web") };
    expect(describeGraph(read({ ...files, "hooks/route.yaml": writeIngress("hook") })).entries).toEqual(["web"]);
  });

  it("include the databases for development beside a chart", () => {
    const workload = "kind: Deployment\n";
    const files = {
      "chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
      "chart/templates/web.yaml": workload,
      "chart/templates/api.yaml": workload,
      "devel/postgres.yaml": writeApp("postgres", { image: "postgres:16" }),
    };
    expect(listNames(files)).toEqual([]);
    expect(listNames(files, "dev")).toEqual(["postgres"]);
  });
});

describe("what a service needs", () => {
  const describeWeb = (variables: Record<string, string>, more = "") =>
    describeGraph(
      read({ "all.yaml": writeApp("web", { container: writeEnv(variables) }) + writeIngress("web") + more }),
    );

  it("includes a database whose host is left empty and external object storage, but no dummy host", () => {
    const { edges } = describeWeb({
      DATABASE_URI: "postgresql://:5432/shop",
      S3_ENDPOINT: "https://storage.example.net",
      CLICKHOUSE_HOST: "http://blackhole:9999",
    });
    expect(edges).toEqual(["web -> PostgreSQL", "web -> object storage"]);
  });

  it("includes the cluster of a CloudNativePG database", () => {
    const database = "---\napiVersion: postgresql.cnpg.io/v1\nkind: Database\nmetadata: {name: shop}\n";
    expect(describeWeb({}, `${database}spec: {cluster: {name: shared}}\n`).edges).toEqual(["web -> shared"]);
  });

  it("is unknown if a store has the called name only after a prefix", () => {
    const store = writeApp("prod-postgres", { image: "postgres:16" });
    expect(describeWeb({ DB_HOST: "postgres" }, store)).toMatchObject({
      edges: ["web -> postgres"],
      unknown: ["postgres"],
    });
  });

  it("tells apart the databases of differently named Secrets", () => {
    const write = (name: string) =>
      writeApp(name, {
        container: `env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: ${name}-db-secret, key: url}}}]`,
      });
    expect(describeGraph(read({ "all.yaml": write("orders") + write("users") })).edges).toEqual([
      "orders -> orders database",
      "users -> users database",
    ]);
  });

  it("includes an exporter that it calls, but no spare broker or error page", () => {
    const brokers = ["mq", "old-mq"].map((name) => writeApp(name, { image: "rabbitmq:4" })).join("");
    const others = writeApp("web-exporter") + writeApp("http-404") + writeIngress("http-404");
    const graph = describeWeb({ AMQP_HOST: "mq", EXPORTER_URL: "http://web-exporter" }, brokers + others);
    expect(graph).toMatchObject({ entries: ["web"], edges: ["web -> mq", "web -> web-exporter"] });
  });

  it("is unknown, and not a single pod, if its replica count is a placeholder", () => {
    const api = writeApp("api").replace("spec:\n", "spec:\n  replicas: $REPLICAS\n");
    expect(describeWeb({ API_URL: "http://api" }, api)).toMatchObject({ edges: ["web -> api"], unknown: ["api"] });
  });
});
