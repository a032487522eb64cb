import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { listImportedAssumptions, summarizeImportedService } from "../../src/review/scenario/toScenario.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

const read = (files: TestFiles, name?: string) =>
  importRepository({ roots: ["."], files: createRepositoryFiles(files), skipped: [] }, loadPresetCatalog(), {
    formats: listProjectFormats(),
    environment: name ? { name, by: "--env" } : undefined,
  }) as ImportedRepository;

const listNames = ({ services }: ImportedRepository): string[] => services.map(({ name }) => name).sort();
const readObjects = (...objects: string[]) => read({ "all.yaml": objects.join("") });

describe("the environment that is read", () => {
  const tools = { "ingress/a.yaml": writeApp("traefik"), "ingress/b.yaml": writeApp("grafana") };

  it("is the one with the application, and not the tools that all share", () => {
    const system = read({ ...tools, "envs/eks/a.yaml": writeApp("web"), "envs/local/a.yaml": writeApp("web") });
    expect(system.repository.environment?.name).toBe("eks");
  });

  it("is asked for if several have the application, or if production has only tools", () => {
    expect(read({ ...tools, "envs/eks/a.yaml": writeApp("web"), "envs/gke/a.yaml": writeApp("web") })).toMatchObject({
      message: expect.stringContaining("eks and gke"),
    });
    expect(read({ "envs/prod/a.yaml": writeApp("traefik"), "envs/dev/a.yaml": writeApp("web") })).toMatchObject({
      suggestion: "dev",
    });
  });

  it("gives no result for the tools beside a chart that is not rendered", () => {
    expect(read({ ...tools, "chart/Chart.yaml": "name: shop" }).services).toEqual([]);
  });

  it("includes an overlay that deploys other workloads, but not one that deploys the same", () => {
    const overlay = (name: string, base: string) => ({
      [`overlays/${name}/kustomization.yaml`]: { resources: [`../../base/${base}`] },
      [`base/${base}/kustomization.yaml`]: { resources: ["a.yaml"] },
      [`base/${base}/a.yaml`]: writeApp(base),
    });
    const system = read({
      LICENSE: "",
      "version.txt": "",
      ...overlay("production", "web"),
      ...overlay("production-eu", "web"),
      ...overlay("production-ops", "proxy"),
      ...overlay("development-ops", "proxy"),
    });
    expect(listNames(system)).toEqual(["proxy", "web"]);
    expect(system.repository.environment?.others).toContain("prod-eu");
  });

  it("leaves out the options beside a base, unless that has no workloads", () => {
    const option = { "components/a.yaml": writeApp("search") };
    expect(listNames(read({ ...option, "base/a.yaml": writeApp("web") }))).toEqual(["web"]);
    expect(listNames(read({ ...option, "base/a.yaml": writeObject("Namespace", "shop", "") }))).toEqual(["search"]);
  });

  it("is no Compose file that only adds a service, unless --env names it", () => {
    const files = { "compose.yaml": "services: {web: {image: a}}", "compose.pad.yaml": "services: {pad: {image: b}}" };
    expect(read(files).repository.environment).toBeUndefined();
    expect(listNames(read(files, "pad"))).toContain("pad");
  });

  it("is the larger of two Compose projects that run the same image on the same port", () => {
    const web = "web: {image: acme/web, ports: ['443:443']}";
    const system = read({
      "single/compose.yaml": `services: {${web}}`,
      "multi/compose.yaml": `services: {${web}, search: {image: acme/search}}`,
    });
    expect(listNames(system)).toEqual(["Docker host", "search", "web"]);
    expect(system.repository.environment?.others).toEqual(["single"]);
  });

  it("is complete without the unread files of a tool", () => {
    const files = { "web/a.yaml": writeApp("web"), "loki/main.jsonnet": "{}", "shop/main.dhall": "{=}" };
    expect(read(files).repository.unsupported.map(({ file }) => file)).toEqual(["shop/main.dhall"]);
  });
});

describe("what an entry point needs", () => {
  it("includes the stores and servers of its namespace, but no worker, tool or client", () => {
    const { needed } = describeGraph(
      readObjects(
        writeIngress("shop"),
        writeApp("shop", { container: writeEnv({ DB_HOST: "db" }) }),
        writeApp("db", { image: "postgres" }),
        writeApp("sessions", { image: "redis" }),
        writeApp("reports", { container: writeEnv({ SHOP_URL: "http://shop" }) }),
        writeApp("elsewhere", { namespace: "other" }),
        ...["search", "mail-worker", "grafana", "loadgenerator"].map((name) => writeApp(name)),
      ),
    );
    expect(needed).toEqual(["db", "search", "sessions", "shop"]);
  });

  it("is not the database in another application's namespace", () => {
    const { edges } = describeGraph(
      readObjects(
        writeApp("login", { namespace: "login", container: writeEnv({ DB_HOST: "db" }) }),
        writeApp("db", { namespace: "login", image: "postgres" }),
        writeApp("shop", { namespace: "shop", container: writeEnv({ DB_HOST: "$HOST" }) }),
      ),
    );
    expect(edges).toEqual(["login -> db", "shop -> database"]);
  });

  it.each([
    "backend all\\n  server-template shard 0-5 _http._tcp.web.default.svc.cluster.local:80 check",
    "upstream all {\\n  server east-web:80;\\n  server west-web:80;\\n}",
  ])("is one of the shards behind %j", (config) => {
    const system = readObjects(
      writeIngress("proxy"),
      writeObject("ConfigMap", "proxy", `data: {proxy.cfg: "${config}"}`),
      writeApp("proxy", {
        pod: "volumes: [{name: v, configMap: {name: proxy}}]",
        container: "volumeMounts: [{name: v, mountPath: /etc}]",
      }),
      writeObject("Service", "web", "spec: {selector: {role: web}}"),
      ...["east", "west"].map((shard) => writeApp(`${shard}-web`, { labels: `app: ${shard}-web, role: web` })),
    );
    expect(describeGraph(system).edges).toEqual(["proxy -> east-web|west-web"]);
    const single = system.services.filter(({ findings }) => findings?.some(({ code }) => code === "single-replica"));
    expect(single.map(({ name }) => name)).toEqual(["proxy"]);
  });

  it("is one of the copies that an exposed Service selects", () => {
    const system = readObjects(
      writeIngress("web"),
      writeObject("Service", "web", "spec: {selector: {role: web}}"),
      ...["web-a", "web-b"].map((name) => writeApp(name, { labels: "role: web" })),
    );
    expect(describeGraph(system)).toMatchObject({ entries: ["Service web"], edges: ["Service web -> web-a|web-b"] });
  });
});

it("takes a public UDP port for an entry point, but no port on localhost and no empty VIRTUAL_HOST", () => {
  const services = {
    web: { image: "acme/web", ports: ["8443:8443"], depends_on: ["media"], environment: { S3_URL: null } },
    media: { image: "acme/media", ports: [{ published: 10000, target: 10000, protocol: "udp" }] },
    focus: { image: "acme/focus", ports: ["127.0.0.1:8888:8888"] },
    cleaner: { image: "acme/cleaner", environment: { VIRTUAL_HOST: null } },
  };
  expect(describeGraph(read({ "compose.yaml": stringify({ services }) }))).toMatchObject({
    entries: ["media", "web"],
    needed: ["Docker host", "focus", "media", "web"],
  });
});

it("describes pods that are confined to a zone without a second count", () => {
  const confine = (zone: string) =>
    writeApp(zone, { pod: `nodeSelector: {topology.kubernetes.io/zone: ${zone}}` }).replace(
      "spec:\n",
      "spec:\n  replicas: 2\n",
    );
  const [service] = readObjects(confine("east"), confine("west")).services;
  expect(summarizeImportedService(service!)).toBe("Kubernetes Deployment with 2 pods");
  expect(listImportedAssumptions(service!).join()).not.toContain("no zones");
});
