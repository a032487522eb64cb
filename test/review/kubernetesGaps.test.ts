import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";

const importText = (...texts: string[]) =>
  importSystemFromFiles([createImportedTextFile("app.yaml", texts.join(""))], loadPresetCatalog()) as ImportedSystem;

const listEdges = (...texts: string[]): string[] => describeGraph(importText(...texts)).edges;

const listOtherUses = ({ services }: ImportedSystem): string[] =>
  services.flatMap(({ otherUses = [] }) => otherUses.map(({ origin }) => origin)).sort();

const writeWeb = (container: string, pod = ""): string => writeApp("web", { container, pod }) + writeIngress("web");

const writeSecretVariable = (name: string): string =>
  `{name: ${name}, valueFrom: {secretKeyRef: {name: settings, key: ${name}}}}`;

describe("settings that are not in the files", () => {
  it("are named, unless they are optional or are only a mounted Secret", () => {
    const container = `envFrom: [{secretRef: {name: vars}}, {configMapRef: {name: extra, optional: true}}],
      volumeMounts: [{name: a}, {name: b}]`;
    const pod = "volumes: [{name: a, configMap: {name: files}}, {name: b, secret: {secretName: tls}}]";
    expect(listOtherUses(importText(writeWeb(container, pod)))).toEqual([
      "unknown settings in ConfigMap files",
      "unknown settings in Secret vars",
    ]);
  });

  it("may be a connection string whose variable ends in CONN", () => {
    expect(listEdges(writeWeb(`env: [${writeSecretVariable("SQL_ALCHEMY_CONN")}]`))).toEqual(["web -> database"]);
  });

  it("may name a graph database beside the main one", () => {
    const env = `env: [${["DATABASE_URL", "NEO4J_URL"].map(writeSecretVariable)}]`;
    expect(listEdges(writeWeb(env))).toEqual(["web -> Neo4j", "web -> database"]);
  });

  it("mean the only database without a known user, which then gets no other caller", () => {
    const stores = ["main", "stock-pg"].map((name) => writeApp(name, { image: "postgres" }));
    const stock = writeApp("stock", { container: writeEnv({ DB_HOST: "stock-pg" }) }) + writeIngress("stock");
    expect(listEdges(writeWeb(`env: [${writeSecretVariable("POSTGRES_URL")}]`), stock, ...stores)).toEqual([
      "stock -> stock-pg",
      "web -> main",
    ]);
  });
});

it("does not take a time series database for the one that a hidden DB_HOST means", () => {
  const web = writeWeb(`env: [${writeSecretVariable("DB_HOST")}]`);
  const system = importText(web, writeApp("series", { image: "influxdb" }));
  const edges = system.services.flatMap(({ dependsOn = [] }) => dependsOn);
  expect(edges.filter(({ origin }) => origin.includes("DB_HOST")).map(({ name }) => name)).toEqual(["database"]);
});

describe("a gateway", () => {
  const services = ["kong", "orders", "users", "shop-ui"].map((name) => writeApp(name));

  it("stands in front of back ends that have a NodePort", () => {
    const system = importText(
      ...services.map((text) => text.replace("spec: {selector", "spec: {type: NodePort, selector")),
    );
    expect(describeGraph(system)).toMatchObject({
      entries: ["kong", "shop-ui"],
      edges: ["kong -> orders", "kong -> users"],
    });
  });

  it("names missing routes, and is assumed to call the back ends", () => {
    const system = importText(...services);
    expect(describeGraph(system).entries).toEqual(["kong", "shop-ui"]);
    expect(listOtherUses(system)).toEqual(["its routes, which hasim did not find"]);
  });
});

describe("an address that leads to no other service", () => {
  const env = writeEnv({ REDIS_URL: "redis://:$(REDIS_PASSWORD)@$(REDIS_HOST):$(REDIS_PORT)" });

  it("has a host from an undefined variable", () => {
    const system = importText(writeWeb(env));
    expect(describeGraph(system).edges).toEqual([]);
    expect(listOtherUses(system)).toEqual(["REDIS_URL with an undefined host"]);
  });

  it("counts if a missing Secret may define that variable", () => {
    expect(listEdges(writeWeb(`${env}, envFrom: [{secretRef: {name: vars}}]`))).toEqual(["web -> Redis"]);
  });

  it("has the host of the system's own Ingress, or of one that is switched off", () => {
    const web = writeWeb(writeEnv({ API_URL: "https://shop.corp.internal/api", AUTH_URL: "https://shop.local/auth" }));
    expect(listEdges(web, writeObject("Ingress", "own", "spec: {rules: [{host: shop.corp.internal}]}"))).toEqual([]);
  });
});

describe("a pod with local state", () => {
  const listFindings = (container: string, pod = ""): Record<string, string> =>
    Object.fromEntries(
      importText(writeWeb(container, pod)).services[0]!.findings!.map(({ code, change }) => [code, change]),
    );
  const sqlite = writeEnv({ DATABASE_URL: "sqlite:////data/app.db" });
  const mountAt = (path: string): string => `volumeMounts: [{name: files, mountPath: ${path}}]`;
  const emptyDir = "volumes: [{name: files, emptyDir: {}}]";

  it("must leave SQLite before it gets a second replica", () => {
    expect(listFindings(sqlite)).toEqual({
      "data-not-kept": "Mount a PersistentVolumeClaim, or use a database server.",
      "single-replica": expect.stringMatching(/First move its SQLite database .* Then set `replicas: 2`\.$/),
    });
  });

  it("loses no data with SQLite on a claim", () => {
    const findings = listFindings(sqlite, "volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]");
    expect(findings["single-replica"]).toContain("First move its SQLite database");
    expect(findings).not.toHaveProperty("data-not-kept");
  });

  it("must move a data folder off an emptyDir", () => {
    expect(listFindings(mountAt("/app/uploads"), emptyDir)).toEqual({
      "data-not-kept": expect.stringContaining("PersistentVolumeClaim"),
      "single-replica": expect.stringContaining("First move its files"),
    });
  });

  it.each([
    [mountAt("/tmp/data"), emptyDir],
    [mountAt("/assets"), "volumes: [{name: files, hostPath: {path: /mnt/web-static-assets}}]"],
    [writeEnv({ SQLITE_PATH: "/data/app.db", DB_TYPE: "postgres" }), ""],
  ])("has none with %s", (container, pod) => {
    expect(listFindings(container, pod)).toEqual({
      "single-replica":
        "Set `replicas: 2`. If the service keeps state in memory or in local files, move that to a shared store first.",
    });
  });
});

it("takes a user of a broker that no request needs for background work, although it has a Service", () => {
  const container = writeEnv({ AMQP_URL: "amqp://broker" });
  const system = importText(
    writeWeb(container),
    writeApp("broker", { image: "rabbitmq" }),
    writeApp("audit", { container }),
    ...["a", "b", "c"].map((name) => writeApp(name) + writeIngress(name)),
  );
  expect(system.backgroundWork.map(({ name }) => name)).toContain("audit");
});

describe("a Service that is named after a workload", () => {
  const listSelectorFindings = (...texts: string[]) =>
    importText(...texts).services.flatMap(({ findings = [] }) =>
      findings.filter(({ code }) => code === "service-selects-nothing"),
    );

  it("is an error if its selector matches no pod", () => {
    expect(listSelectorFindings(writeApp("web", { labels: "app: wbe" }))).toMatchObject([
      { severity: "error", at: { line: 13 }, text: expect.stringContaining("differ in the label `app`") },
    ]);
  });

  it("leads to that workload in the estimates, as if its selector were corrected", () => {
    const text = writeApp("web", { labels: "app: wbe" }).replace("{app: web}}", "{app: web}, type: LoadBalancer}");
    expect(importText(text, writeApp("cron")).entryPoints).toMatchObject([
      { name: "web", origin: "LoadBalancer Service web" },
    ]);
  });

  it.each([
    ["it matches", writeApp("web")],
    [
      "it matches another workload",
      writeApp("web", { labels: "app: old" }) +
        writeApp("next", { labels: "app: web" }).replace("app: next", "app: web"),
    ],
    ["a pipeline fills in the label", writeApp("web", { labels: "app: $APP" })],
    [
      "the label is set at run time",
      writeApp("web").replace("selector: {app: web}", "selector: {app: web, role: leader}"),
    ],
  ])("is none if %s", (_, text) => {
    expect(listSelectorFindings(text)).toEqual([]);
  });
});
