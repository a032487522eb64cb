// @module-tag deep

import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readRepository } from "../../src/cli/repository/readRepository.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { range } from "../../src/kernel/collections.js";
import type { ServiceWithConfigFormat } from "../../src/review/catalog/serviceTraits.js";
import { breakCycles } from "../../src/review/inference/breakCycles.js";
import { listNeededServices } from "../../src/review/inference/entryPoints.js";
import { mergeImportedServices } from "../../src/review/inference/mergeServices.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { createVariableEvidence } from "../../src/review/model/evidence.js";
import { createUnmodeledService, type ImportedService } from "../../src/review/model/importedService.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { linkServices } from "../../src/review/repository/linkServices.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { importChecked } from "./importHelpers.js";

function importSystem(...texts: string[]): ImportedSystem {
  const system = importSystemFromFiles([createImportedTextFile("app.yaml", texts.join(""))], loadPresetCatalog());
  if ("problems" in system) throw new Error(JSON.stringify(system.problems));
  return system;
}

const importGraph = (...texts: string[]) => describeGraph(importSystem(...texts));
const calling = (name: string, variables: Record<string, string>) => writeApp(name, { container: writeEnv(variables) });
const POSTGRES = writeApp("db", { image: "postgres:17" });

describe("entry points", () => {
  it.each([
    ["Ingress", "spec: {backend: {serviceName: shop}}"],
    [
      "HTTPRoute",
      "spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: shop}, {name: other, weight: 0}]}]}",
    ],
    [
      "VirtualService",
      "spec: {gateways: [edge], http: [{route: [{destination: {host: shop.prod.svc.cluster.local}}]}]}",
    ],
    ["IngressRoute", "spec: {routes: [{services: [{name: shop}]}]}"],
    ["Route", "spec: {to: {kind: Service, name: shop}}"],
    ["Service", "spec: {type: LoadBalancer, selector: {app: shop}}"],
  ])("takes the backend of a %s, with its line", (kind, spec) => {
    const { entryPoints } = importSystem(writeObject(kind, "public", spec), writeApp("shop"), writeApp("other"));
    expect(entryPoints).toMatchObject([{ name: "shop", at: { file: "app.yaml", line: 5 } }]);
  });

  it("does not take a route inside a mesh", () => {
    const route = writeObject("VirtualService", "api", "spec: {http: [{route: [{destination: {host: api}}]}]}");
    expect(importGraph(route, calling("web", { API_URL: "http://api" }), writeApp("api")).entries).toEqual(["web"]);
  });

  it("leaves out an exposed Grafana, unless it is alone", () => {
    const grafana = writeApp("grafana", { image: "grafana/grafana" }) + writeIngress("grafana");
    expect(importGraph(writeApp("web"), grafana).needed).toEqual(["web"]);
    expect(importGraph(grafana).needed).toEqual(["grafana"]);
  });

  it("takes neither a worker nor a store beside an application", () => {
    const others = [calling("worker", { API_URL: "http://api" }), writeApp("cache", { image: "redis" }), POSTGRES];
    expect(importGraph(calling("api", { DB_HOST: "db" }), ...others)).toMatchObject({
      entries: ["api"],
      needed: ["api", "cache", "db"],
    });
  });

  it("needs the ingress controller that serves a route", () => {
    const controller = writeApp("edge", { image: "registry.k8s.io/ingress-nginx/controller:v1.11" });
    const published = writeObject("Service", "lb", "spec: {type: LoadBalancer, selector: {app: edge}}");
    expect(importGraph(writeApp("web"), writeIngress("web"), controller, published)).toMatchObject({
      entries: ["web"],
      edges: ["web -> edge"],
    });
  });

  it("names a route's backend that is not in the files", () => {
    expect(importGraph(writeApp("web"), writeIngress("web"), writeIngress("blog"))).toMatchObject({
      entries: ["blog", "web"],
      unknown: ["blog"],
    });
  });
});

describe("edges between Kubernetes workloads", () => {
  it("resolves names in the caller's namespace", () => {
    const web = writeApp("web", {
      namespace: "a",
      container: writeEnv({ API_URL: "http://api", DB_HOST: "db-0.db.b.svc" }),
    });
    const others = [
      writeApp("api", { namespace: "a" }),
      writeApp("api", { namespace: "b" }),
      writeApp("db", { namespace: "b", image: "postgres" }),
    ];
    expect(importGraph(web, ...others).edges).toEqual(["web -> a/api", "web -> db"]);
  });

  it("takes the workloads behind one Service as alternatives", () => {
    const tracks = [writeApp("api-canary", { labels: "app: api" }), writeApp("api")];
    expect(importGraph(calling("web", { API_URL: "http://api" }), ...tracks).edges).toEqual(["web -> api|api-canary"]);
  });

  it("expands variables, and follows an ExternalName", () => {
    const web = calling("web", { NAME: "store", DATABASE_URL: "postgres://$(NAME)/shop" });
    const alias = writeObject(
      "Service",
      "store",
      "spec: {type: ExternalName, externalName: db.prod.svc.cluster.local}",
    );
    expect(importGraph(web, alias, POSTGRES).edges).toEqual(["web -> db"]);
  });

  it("reads a mounted config file, and gives the line inside it", () => {
    const config = writeObject(
      "ConfigMap",
      "proxy",
      "data:\n  default.conf: |\n    server {\n      proxy_pass http://api:80;\n    }",
    );
    const web = writeApp("web", {
      container: "volumeMounts: [{name: c}]",
      pod: "volumes: [{name: c, configMap: {name: proxy}}]",
    });
    const { dependsOn } = importSystem(config, web, writeApp("api")).services.find(({ name }) => name === "web")!;
    expect(dependsOn).toMatchObject([{ name: "api", at: { line: 8 }, origin: "proxy_pass in default.conf" }]);
  });

  it("takes only the host from a Secret", () => {
    const secret = writeObject(
      "Secret",
      "app",
      `data: {DATABASE_URL: ${btoa("postgres://alice:hunter2@pg.example.net/shop")}}`,
    );
    const system = importSystem(writeApp("web", { container: "envFrom: [{secretRef: {name: app}}]" }), secret);
    expect(describeGraph(system).edges).toEqual(["web -> pg.example.net"]);
    expect(JSON.stringify(system)).not.toMatch(/alice|hunter2/);
  });

  it("names stores and internal services that are not in the files, but no public API or collector", () => {
    const variables = {
      CACHE_URL: "redis://cache",
      USERS_URL: "http://users:80",
      PAY_URL: "https://api.stripe.com",
      JAEGER_HOST: "tracer",
    };
    const hidden = writeApp("api", {
      container: "env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: app, key: url}}}]",
    });
    expect(importGraph(calling("web", variables), hidden).edges).toEqual([
      "api -> database",
      "web -> cache",
      "web -> users",
    ]);
  });

  it("makes edges to telemetry soft", () => {
    const tracer = writeApp("tracer", { image: "jaegertracing/all-in-one" });
    expect(importGraph(calling("web", { REPORT_URL: "http://tracer" }), tracer)).toMatchObject({
      edges: ["web ~> tracer"],
      needed: ["web"],
    });
  });

  it("keeps only the believable edges of a ConfigMap that every workload imports", () => {
    const data =
      "data: {ORDERS_URL: 'http://orders', USERS_URL: 'http://users', ORDERS_DB_HOST: db, REDIS_HOST: cache}";
    const container = "envFrom: [{configMapRef: {name: all}}]";
    const apps = ["gateway", "orders", "users"].map((name) => writeApp(name, { container }));
    const stores = [writeApp("db", { image: "postgres", container }), writeApp("cache", { image: "redis" })];
    expect(importGraph(writeObject("ConfigMap", "all", data), ...apps, ...stores).edges).toEqual([
      ...["gateway -> orders", "gateway -> users", "orders -> cache", "orders -> db", "users -> cache"],
    ]);
  });

  it("assumes that the only application needs the only database, and says so", () => {
    const { dependsOn } = importSystem(writeApp("shop"), POSTGRES).services.find(({ name }) => name === "shop")!;
    expect(dependsOn).toMatchObject([{ name: "db", origin: expect.stringMatching(/^assumed: /) }]);
  });

  it("assumes a front end's backends, and the stores that are named after them", () => {
    const backends = ["carts", "orders"].flatMap((name) => [
      writeApp(name),
      writeApp(`${name}-db`, { image: "mongo" }),
    ]);
    expect(importGraph(writeApp("front-end"), writeIngress("front-end"), ...backends).edges).toEqual([
      ...["carts -> carts-db", "front-end -> carts", "front-end -> orders", "orders -> orders-db"],
    ]);
  });

  it("writes a valid scenario for services that call each other, whatever their order", () => {
    const parts = [calling("b", { A_URL: "http://a" }), calling("a", { B_URL: "http://b" }), writeIngress("b")];
    expect(importChecked(parts.join("")).scenario).toContain("dependsOn");
    for (const texts of [parts, parts.toReversed()])
      expect(importGraph(...texts)).toMatchObject({ entries: ["b"], edges: ["b -> a"] });
  });

  it("finds the eight services that the real-world bank needs", { tags: "samples" }, async () => {
    const graph = describeGraph(
      await readRepository([join(process.env.HASIM_SAMPLES!, "kubernetes/bank-nine-services")], {}),
    );
    expect(graph.entries).toEqual(["frontend"]);
    expect(graph.needed).toHaveLength(8);
    expect(graph.needed).not.toContain("loadgenerator");
  });
});

const at = { file: "file", line: 1 };
const create = (format: string, name: string, rest: Partial<ImportedService> = {}): ServiceWithConfigFormat => ({
  ...{ format, name, at, summary: name, fields: {} },
  ...rest,
});
const edgeTo = (name: string, isSoft = false) => ({ name, isSoft, ...createVariableEvidence("", at) });

describe("edges across formats", () => {
  const rds = (name: string, engine: string) =>
    create("Terraform", name, {
      engine,
      aliases: [`shop-${name}`],
      fields: { managed: { value: "aws-rds", origin: "" } },
    });
  const link = (call: { host?: string; store?: string }, ...others: ServiceWithConfigFormat[]) =>
    linkServices(
      [create("Kubernetes", "web", { calls: [{ ...call, ...createVariableEvidence("URL", at) }] }), ...others],
      new ImportDiagnostics(),
    )
      .services[0]!.dependsOn!.filter(({ origin }) => origin.startsWith("URL"))
      .map(({ name }) => name);

  it("links an RDS host by its identifier, or by its engine", () => {
    const databases = [rds("one", "postgres"), rds("two", "postgres"), rds("three", "mysql")];
    expect(link({ host: "shop-two.x1.us-east-1.rds.amazonaws.com" }, ...databases)).toEqual(["two"]);
    expect(link({ store: "MySQL" }, ...databases)).toEqual(["three"]);
  });

  it("does not guess between equal candidates, or across providers", () => {
    expect(link({ store: "PostgreSQL" }, rds("one", "postgres"), rds("two", "postgres"))).toEqual(["PostgreSQL"]);
    expect(link({ host: "x.postgres.database.azure.com" }, rds("one", "postgres"))).toEqual([
      "x.postgres.database.azure.com",
    ]);
  });

  it("links a chart's Service to its release", () => {
    const release = { ...createUnmodeledService("cache", at, "a Helm release"), format: "Terraform" };
    expect(link({ host: "cache-redis-master.data.svc", store: "Redis" }, release)).toEqual(["cache"]);
  });

  it("replaces a load balancer's backend by the Compose services that it names", () => {
    const balancer = create("nginx", "balancer", { dependsOn: [edgeTo("app")] });
    const backend = create("nginx", "app", { hosts: ["blue", "green"], stub: { formats: [] } });
    const containers = ["blue", "green"].map((name) => create("Compose", name, { hosts: [name] }));
    expect(mergeImportedServices([balancer, backend, ...containers])[0]!.dependsOn).toMatchObject([
      { name: "blue", fallbacks: ["green"] },
    ]);
  });

  it("merges and links a chain of 3,000 services", () => {
    const chain = range(3000).map((i) => create("Compose", `s${i}`, { dependsOn: [edgeTo(`s${(i + 1) % 3000}`)] }));
    const { entryPoints } = linkServices(mergeImportedServices(chain), new ImportDiagnostics());
    expect(entryPoints).toHaveLength(1);
  });
});

describe("breaking cycles", () => {
  it("drops the edge that leads back toward users, whatever the names", () => {
    const calls = { proxy: ["cache", "admin"], admin: ["web"], cache: ["app"], web: ["app"], app: ["cache"] };
    const graph = Object.entries(calls).map(([name, targets]) =>
      create("", name, { dependsOn: targets.map((target) => edgeTo(target, false)) }),
    );
    const broken = breakCycles(graph, ["proxy"], new ImportDiagnostics());
    expect(
      Object.fromEntries(broken.map(({ name, dependsOn }) => [name, dependsOn!.map((edge) => edge.name)])),
    ).toEqual({ ...calls, app: [] });
  });

  it("leaves no cycle, and keeps what the roots need, in every graph of three services", () => {
    const names = ["a", "b", "c"];
    for (const code of range(729)) {
      const digits = [...code.toString(3).padStart(6, "0")];
      const graph = names.map((name) =>
        create("", name, {
          dependsOn: names
            .filter((other) => other !== name)
            .flatMap((other) =>
              [digits.pop()].filter((digit) => digit !== "0").map((digit) => edgeTo(other, digit === "2")),
            ),
        }),
      );
      const broken = breakCycles(graph, ["b"], new ImportDiagnostics());
      expect([...listNeededServices(broken, ["b"])].sort()).toEqual([...listNeededServices(graph, ["b"])].sort());
      // A graph has no cycle if removing services without dependencies empties it.
      let left = broken;
      for (const _ of names)
        left = left.filter(({ dependsOn }) => dependsOn!.some((edge) => left.some(({ name }) => name === edge.name)));
      expect(left).toEqual([]);
    }
  });
});
