// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import type { HelmRenderer } from "../../src/review/formats/helm/renderer.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { getImportErrors } from "./importHelpers.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

const read = (files: TestFiles) =>
  importRepository({ roots: ["."], files: createRepositoryFiles(files), skipped: [] }, loadPresetCatalog(), {
    formats: listProjectFormats(),
  }) as ImportedRepository;
const find = (files: TestFiles, name: string) => read(files).services.find((service) => service.name === name);

describe("where a store keeps its data", () => {
  const claim = "persistentVolumeClaim: {claimName: data}";
  const bound = (source: string) =>
    writeObject("PersistentVolumeClaim", "data", "spec: {storageClassName: manual}") +
    writeObject("PersistentVolume", "disk", `spec: {storageClassName: manual, ${source}}`);
  it.each([
    ["hostPath: {path: /srv/db}", "", "keeps its data in a hostPath", true],
    [claim, bound("hostPath: {path: /srv/db}"), "keeps its data in a hostPath", true],
    [claim, bound("local: {path: /srv/db}, nodeAffinity: {}"), undefined, true],
    [claim, bound("csi: {driver: ebs}"), undefined, false],
    ["emptyDir: {}", "", "keeps its data in an emptyDir", false],
    ["hostPath: {path: /etc/localtime}", "", "has no persistent volume", false],
  ])("is read from %s (%#)", (volume, others, text, isOnOneNode) => {
    const db = writeApp("db", { image: "postgres", pod: `volumes: [{name: data, ${volume}}]` });
    const findings = find({ "all.yaml": db + others }, "db")!.findings!;
    expect(findings.find(({ code }) => code === "data-not-kept")?.text).toEqual(text && expect.stringContaining(text));
    expect(findings.some(({ code }) => code === "one-host")).toBe(isOnOneNode);
  });

  it.each([true, false])("does not tie a pod to a disk that it only reads (readOnly: %s)", (readOnly) => {
    const pod = `volumes: [{name: data, gcePersistentDisk: {pdName: maps, readOnly: ${readOnly}}}]`;
    const { findings } = find({ "all.yaml": writeApp("web", { pod }) }, "web")!;
    expect(findings!.some(({ code }) => code === "stays-on-lost-node")).toBe(!readOnly);
  });

  it("is not lost from a hostPath if the pod is pinned to its node", () => {
    const pod = "nodeName: a, volumes: [{name: data, hostPath: {path: /srv/db}}]";
    const { findings } = find({ "all.yaml": writeApp("db", { image: "postgres", pod }) }, "db")!;
    expect(findings!.map(({ code }) => code)).toEqual(["one-host"]);
  });
});

const release = (name: string, chart: string, source: string, rest = "") =>
  writeObject(
    "HelmRelease",
    name,
    `spec: {${rest && `${rest}, `}chart: {spec: {chart: ${chart}, sourceRef: {name: ${source}}}}}`,
  );
const web = (host: string) => writeApp("web", { container: writeEnv({ DB_HOST: host }) }) + writeIngress("web");

describe("a release of a known chart", () => {
  it.each([
    ["postgresql", "{}", "PostgreSQL (Bitnami chart) with 1 pod", "single-replica"],
    ["mysql", "{architecture: replication}", "with 2 pods, no automatic failover", "no-automatic-failover"],
    ["redis", "{}", "with 4 pods, no automatic failover", "no-automatic-failover"],
    ["redis", "{sentinel: {enabled: true}}", "3 sentinels, quorum 2", undefined],
    ["mongodb", "{persistence: {enabled: false}}", "with 1 pod", "data-not-kept"],
  ])("models Bitnami's %s with %s", (chart, values, summary, code) => {
    const files = { "all.yaml": web(`db-${chart}`) + release("db", chart, "bitnami", `values: ${values}`) };
    const db = find(files, "db")!;
    expect(db.summary).toContain(summary);
    expect(db.findings!.map((finding) => finding.code)).toEqual(code ? expect.arrayContaining([code]) : []);
    expect(describeGraph(read(files)).edges).toEqual(["web -> db"]);
  });

  it.each([
    ["", 1],
    ["values: {deployment: {replicas: 3}}", 3],
    ["values: {deployment: {replicas: 3}, autoscaling: {enabled: true, minReplicas: 2}}", 2],
    ["valuesFrom: [{kind: ConfigMap, name: proxy}]", 4],
    ["valuesFrom: [{kind: ConfigMap, name: proxy}], values: {deployment: {replicas: 3}}", 3],
    ["valuesFrom: [{kind: Secret, name: elsewhere}]", undefined],
  ])("counts Traefik's pods with %s", (values, count) => {
    const settings = writeObject("ConfigMap", "proxy", 'data: {values.yaml: "deployment: {replicas: 4}"}');
    const files = { "all.yaml": web("") + settings + release("traefik", "traefik", "traefik", values) };
    expect(find(files, "traefik")?.fields["pods.count"]?.value).toBe(count);
  });

  it("gets the values file of an Argo CD Application", () => {
    const sources = [
      {
        repoURL: "https://charts.bitnami.com/bitnami",
        chart: "rabbitmq",
        helm: { valueFiles: ["$values/mq/values.yaml"] },
      },
    ];
    const system = read({
      "web.yaml": web("mq-rabbitmq"),
      "mq.yaml": `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: mq}\nspec: ${JSON.stringify({ destination: {}, sources })}`,
      "mq/values.yaml": "replicaCount: 3",
    });
    expect(system.services.find(({ name }) => name === "mq")!.fields.nodes).toMatchObject({
      value: 3,
      at: { file: "mq/values.yaml" },
    });
    expect(system.repository.unsupported).toEqual([]);
  });

  it.each([
    ["replicaCount: 3", 3, []],
    ["replicaCount: {{ .Values.count }}", undefined, ["helmfile.yaml"]],
  ])("gets a Helmfile's values for production: %s", (values, count, unread) => {
    const system = read({
      "web.yaml": web("mq-rabbitmq"),
      "helmfile.yaml": `environments: {staging: {}, production: {}}
---
releases:
  - name: mq
    chart: bitnami/rabbitmq
    values: ["{{ .Environment.Name }}.yaml.gotmpl"]`,
      "staging.yaml.gotmpl": "replicaCount: 1",
      "production.yaml.gotmpl": values,
    });
    expect(system.services.find(({ name }) => name === "mq")?.fields.nodes?.value).toBe(count);
    expect(describeGraph(system).edges).toEqual(["web -> mq"]);
    expect(system.repository.unsupported.map(({ file }) => file)).toEqual(unread);
  });
});

it("needs every shard of a Redis Cluster", () => {
  const cache = writeApp("cache", { image: "redis", container: "args: [--cluster-enabled, 'yes']" });
  const system = read({ "all.yaml": web("cache") + cache.replace("spec:\n", "spec:\n  replicas: 6\n") });
  expect(describeGraph(system).needed).toEqual(["cache", "cache shard 2", "cache shard 3", "web"]);
  expect(system.omissions).toEqual([]);
});

it("cites the caller for an address in the callee's ConfigMap", () => {
  const files = {
    "web.yaml": writeApp("web", { container: "envFrom: [{configMapRef: {name: settings}}]" }) + writeIngress("web"),
    "db.yaml": writeApp("db", { image: "postgres" }) + writeObject("ConfigMap", "settings", "data: {DB_HOST: db}"),
  };
  expect(find(files, "web")!.dependsOn).toMatchObject([{ name: "db", at: { file: "web.yaml" } }]);
});

it.each(["", "resources: []"])("names an empty kustomization (%#)", (text) => {
  const { omissions } = read({ "web.yaml": web(""), "api/kustomization.yaml": text });
  expect(omissions).toMatchObject([
    { at: { file: "api/kustomization.yaml" }, text: expect.stringContaining("lists no resources") },
  ]);
});

it("keeps the applications beside the folders of other environments", () => {
  const spec = { source: { path: "apps", directory: { recurse: true } }, destination: {} };
  const names = ["a", "b", "c", "staging", "sandbox"];
  const system = read({
    "root.yaml": { apiVersion: "argoproj.io/v1alpha1", kind: "Application", metadata: { name: "root" }, spec },
    ...Object.fromEntries(names.map((name) => [`apps/${name}/all.yaml`, writeApp(name)])),
  });
  expect(system.services.map(({ name }) => name)).toEqual(["a", "b", "c"]);
});

it.each([
  ["two", '"two" is not'],
  ["hunter2", "the value is not"],
  ["correcthorse", "the value is not"],
])("quotes the replica count %s only if it cannot be a secret", (text, message) => {
  expect(getImportErrors(writeApp("web").replace("spec:\n", `spec:\n  replicas: ${text}\n`))).toContain(message);
});

it("counts the pods of the Traefik that k3s installs in kube-system", () => {
  const config = `apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: {name: traefik, namespace: kube-system}
spec: {valuesContent: "deployment: {replicas: 2}"}`;
  const files = { "web.yaml": web(""), "traefik.yaml": config };
  expect(find(files, "traefik")!.fields["pods.count"]?.value).toBe(2);
  expect(describeGraph(read(files)).edges).toEqual(["web -> traefik"]);
});

it("reads all instances of a base that have their own namespaces in one environment", () => {
  const overlay = (name: string) => [
    `overlays/prod/${name}/kustomization.yaml`,
    { namespace: name, resources: ["../../../base"] },
  ];
  const system = read({
    "base/kustomization.yaml": { resources: ["web.yaml"] },
    "base/web.yaml": writeApp("web"),
    ...Object.fromEntries(["blog", "shop"].map(overlay)),
  });
  expect(system.services.map(({ name }) => name)).toEqual(["blog/web", "shop/web"]);
});

it.each<[string, TestFiles, string]>([
  [
    "a ConfigMap",
    { "flux/values.yaml": writeObject("ConfigMap", "web", 'data: {values.yaml: "replicaCount: 4"}') },
    '{"replicaCount": 4}',
  ],
  [
    "a generator",
    {
      "flux/kustomization.yaml": { configMapGenerator: [{ name: "web", files: ["values.yaml=own.yaml"] }] },
      "flux/own.yaml": "replicaCount: 4",
    },
    "replicaCount: 4",
  ],
])("renders the repository's own chart with the valuesFrom in %s", (_, others, expected) => {
  const given: string[] = [];
  const files = createRepositoryFiles({
    "chart/Chart.yaml": "name: web",
    "flux/web.yaml": release("web", "./chart", "repository", "valuesFrom: [{kind: ConfigMap, name: web}]"),
    ...others,
  });
  const helmRenderer: HelmRenderer = ({ values }) => {
    given.push(...values);
    return { output: "" };
  };
  importRepository({ roots: ["."], files, skipped: [] }, loadPresetCatalog(), {
    formats: listProjectFormats({ helmRenderer }),
  });
  expect(given).toEqual([expected]);
});

it.each([
  ["false", []],
  ["true", ["web -> memcached"]],
])("follows the address of a feature only if it is on: MEMCACHED_ENABLED=%s", (value, edges) => {
  const environment = { MEMCACHED_ENABLED: value, MEMCACHED_LOCATION: "memcached:11211" };
  const listEdges = (files: TestFiles) => describeGraph(read(files)).edges.filter((edge) => edge.endsWith("memcached"));
  expect(listEdges({ "web.yaml": writeApp("web", { container: writeEnv(environment) }) })).toEqual(edges);
  expect(listEdges({ "compose.yaml": { services: { web: { image: "shop", environment } } } })).toEqual(edges);
});

it("takes the Service of a TargetGroupBinding as an entry point", () => {
  const binding = writeObject("TargetGroupBinding", "api", "spec: {serviceRef: {name: api}}");
  expect(describeGraph(read({ "all.yaml": web("") + writeApp("api") + binding })).entries).toEqual(["api", "web"]);
});

it("does not take a developer's restart policy from .env, and says so", () => {
  const system = read({ "compose.yaml": "services: {web: {image: shop, restart: $RESTART}}", ".env": "RESTART=no" });
  expect(system.services.flatMap(({ findings = [] }) => findings.map(({ code }) => code))).toEqual(["one-host"]);
  expect(system.omissions).toMatchObject([{ at: { file: ".env" } }]);
});

it("does not take the options of a Compose project for environments", () => {
  const options = ["a", "b", "c"].map((name) => [`proxy/${name}.yml`, "services: {web: {ports: ['80:80']}}"]);
  const system = read({
    "compose.yaml": "services: {web: {image: shop}}",
    "testing/compose.yaml": "services: {mock: {image: mock}}",
    ...Object.fromEntries(options),
  });
  expect(system.repository.environment).toBeUndefined();
});
