// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { importChecked, testWithRealSample } from "./importHelpers.js";
import { checkAsJson, reviewWithoutFigures, runIn, writeRepository } from "./repository/repositoryHelpers.js";

const HOST = "kubernetes.io/hostname";
const ZONE = "topology.kubernetes.io/zone";
const REGION = "topology.kubernetes.io/region";
const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

const toFile = (objects: readonly object[]) =>
  JSON.stringify({ apiVersion: "v1", kind: "List", items: objects }, null, 1);
const podSpec = (more = {}, container = {}) => ({ containers: [{ image: "shop/web", ...container }], ...more });
const web = (replicas: number, spec: object = podSpec(), status?: object) => ({
  kind: "Deployment",
  metadata: { name: "web", namespace: "shop" },
  spec: { replicas, template: { metadata: { labels: { app: "web" } }, spec } },
  status,
});
const node = (name: string, labels = {}) => ({ kind: "Node", metadata: { name, labels: { [HOST]: name, ...labels } } });
const REGIONAL = ["n0", "n1", "n2", "n3"].map((name) => node(name, { [REGION]: "eu" }));
const ZONAL = ["a1", "a2", "b1", "b2"].map((name) => node(name, { [ZONE]: name[0] }));
const term = (topologyKey: string, app = "web") => ({ topologyKey, labelSelector: { matchLabels: { app } } });
const affinity = (kind: string, terms: unknown, strength = REQUIRED) => ({
  affinity: { [kind]: { [strength]: terms } },
});
const spread = (key: string, more = {}) => ({
  topologySpreadConstraints: [{ ...term(key), maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", ...more }],
});
const ON_N1 = { matchFields: [{ key: "metadata.name", operator: "In", values: ["n1"] }] };

function read(...objects: object[]) {
  const system = importSystemFromFiles([createImportedTextFile("file", toFile(objects))], loadPresetCatalog());
  if ("problems" in system) throw new Error(system.problems[0]!.message);
  const { services, omissions } = system;
  const unread = services.flatMap(({ unreadSettings = [] }) => unreadSettings);
  for (const { at } of unread) expect(omissions.map((one) => one.at)).toContainEqual(at);
  const findings = services.flatMap((one) => one.findings ?? []).filter(({ severity }) => severity !== "note");
  return { services, findings, codes: findings.map(({ code }) => code), unread: unread.map(({ key }) => key) };
}

describe("scheduling settings", () => {
  it.each<[string, object, string, number?]>([
    ["a spread over a label that no node has", web(3, podSpec(spread(ZONE))), "unschedulable"],
    ["affinity to its own pods", web(3, podSpec(affinity("podAffinity", [term(HOST)]))), "one-host"],
    ["anti-affinity in one region", web(3, podSpec(affinity("podAntiAffinity", [term(REGION)]))), "unschedulable", 1],
    ["matchFields", web(3, podSpec(affinity("nodeAffinity", { nodeSelectorTerms: [ON_N1] }))), "one-host"],
    ["a host port", web(6, podSpec({}, { ports: [{ hostPort: 80 }] })), "unschedulable", 4],
    [
      "the host's network",
      web(6, podSpec({ hostNetwork: true }, { ports: [{ containerPort: 80 }] })),
      "unschedulable",
      4,
    ],
  ])("reads %s", (_, workload, code, pods) => {
    expect(read(workload, ...REGIONAL)).toMatchObject({ codes: [code], unread: [] });
    if (pods) expect(importChecked(toFile([workload, ...REGIONAL])).values["pods.count"]).toBe(pods);
  });

  it.each<[string, object]>([
    ["schedulerName", podSpec({ schedulerName: "binpack" })],
    ["runtimeClassName", podSpec({ runtimeClassName: "kata" })],
    ["schedulingGates", podSpec({ schedulingGates: [{ name: "quota" }] })],
    ["aFutureField", podSpec({ aFutureField: {} })],
    ["nvidia.com/gpu", podSpec({}, { resources: { limits: { "nvidia.com/gpu": 1 } } })],
    ["minDomains", podSpec(spread(ZONE, { minDomains: 5 }))],
    ["topologyKey", podSpec(affinity("podAntiAffinity", [term(REGION)]))],
    ["podAffinity", podSpec(affinity("podAffinity", [term(HOST, "cache")]))],
    ["podAffinity", podSpec(affinity("podAffinity", [term(ZONE)]))],
    ["podAffinity", podSpec(affinity("podAffinity", [{ podAffinityTerm: term(HOST) }], PREFERRED))],
    ["podAntiAffinity", podSpec(affinity("podAntiAffinity", [term(HOST, "db")]))],
    ["nodeAffinity", podSpec(affinity("nodeAffinity", [{ preference: ON_N1 }], PREFERRED))],
  ])("declares %s unread", (key, spec) => {
    expect(read(web(3, spec)).unread).toEqual([key]);
  });

  it("declares nothing for defaults and ordinary settings", () => {
    const defaults = {
      schedulerName: "default-scheduler",
      resourceClaims: [],
      dnsPolicy: "ClusterFirst",
      affinity: {},
    };
    expect(read(web(3, podSpec({ ...defaults, ...spread(ZONE), nodeSelector: { disk: "ssd" } }))).unread).toEqual([]);
  });
});

it("says that no single point of failure was found only if every setting was read", async () => {
  const check = async (more = {}) => {
    const folder = writeRepository({ "web.json": toFile([web(3, podSpec({ ...spread(HOST), ...more }))]) });
    return (await runIn(folder, "check .")).stdout;
  };
  expect(await check()).toMatch(/Single points of failure +none found/);
  expect(await check({ schedulerName: "binpack" })).toMatch(/Single points of failure +unknown.*schedulerName/);
});

describe("operators' objects", () => {
  const object = (apiVersion: string, kind: string, spec: object) => ({
    apiVersion,
    kind,
    metadata: { name: "pg" },
    spec,
  });
  const crunchy = (more: object) =>
    object("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", { instances: [{ replicas: 3 }], ...more });
  const zalando = object("acid.zalan.do/v1", "postgresql", { numberOfInstances: 3 });
  const configure = (configuration: object) => ({
    kind: "OperatorConfiguration",
    metadata: { name: "c" },
    configuration,
  });

  it("put Crunchy's one PgBouncer pod between a client and the database", () => {
    const client = web(2, podSpec({}, { env: [{ name: "DB_HOST", value: "pg-pgbouncer" }] }));
    const { services, codes } = read(client, crunchy({ proxy: { pgBouncer: {} } }));
    const edges = services.flatMap(({ name, dependsOn = [] }) => dependsOn.map((edge) => `${name} > ${edge.name}`));
    expect(edges).toEqual(["web > pg-pgbouncer", "pg-pgbouncer > pg"]);
    expect(codes).toEqual(["single-replica"]);
  });

  it("make a pooler as needed as its database", async () => {
    const client = web(2, podSpec({}, { env: [{ name: "DB_HOST", value: "pg-pgbouncer" }] }));
    const folder = writeRepository({ "all.json": toFile([client, crunchy({ proxy: { pgBouncer: {} } })]) });
    const { services } = (await reviewWithoutFigures(folder)).endToEnd;
    expect(services).toContainEqual(expect.objectContaining({ name: "pg-pgbouncer", status: "needed" }));
  });

  it("cap Zalando's pods at max_instances", () => {
    expect(read(zalando, configure({ max_instances: 1 })).codes).toEqual(["single-replica"]);
    expect(read(zalando, configure({ max_instances: -1 }))).toMatchObject({ codes: [], unread: [] });
  });

  it.each<[string, ...object[]]>([
    ["shutdown", crunchy({ shutdown: true, postgresVersion: 17, standby: { enabled: false } })],
    ["replicas", crunchy({ proxy: { pgBouncer: { replicas: 0 } } })],
    ["podAffinity", crunchy({ instances: [{ replicas: 2 }, affinity("podAffinity", [term(HOST)])] })],
    ["etcd_host", zalando, configure({ etcd_host: "etcd:2379" })],
    ["maxScale", object("k8s.mariadb.com/v1alpha1", "MariaDB", { maxScale: { enabled: true } })],
    ["default_queue_type", object("rabbitmq.com/v1beta1", "RabbitmqCluster", { replicas: 3 })],
    ["default.replication.factor", object("kafka.strimzi.io/v1beta2", "Kafka", { kafka: { replicas: 3 } })],
  ])("declare %s unread", (key, ...objects) => {
    expect(read(...objects).unread).toEqual([key]);
  });
});

describe("the output of kubectl get", () => {
  const pods = (nodes: string, ready = nodes, owner = { kind: "ReplicaSet", name: "web-5d8f" }, namespace = "shop") =>
    nodes.split(" ").map((nodeName, i) => ({
      kind: "Pod",
      metadata: { name: `${owner.name}-${i}`, namespace, labels: { app: "web" }, ownerReferences: [owner] },
      spec: podSpec({ nodeName }),
      status: {
        phase: "Running",
        conditions: [{ type: "Ready", status: ready.includes(nodeName) ? "True" : "False" }],
      },
    }));
  const review = async (...objects: object[]) =>
    (await checkAsJson(writeRepository({ "dump.json": toFile([...ZONAL, ...objects]) }))).review.endToEnd;

  it("gives pods on one node the downtime of one pod, and pods in one zone that of a zone", async () => {
    const single = await review(web(1));
    const together = await review(web(2), ...pods("a1 a1"));
    expect(together).toMatchObject({ downtimePerYear: single.downtimePerYear, singlePoints: ["web"] });
    const inZone = await review(web(2), ...pods("a1 a2"));
    expect(inZone.singlePointSites).toContain("a");
    const zone = inZone.sharedCauses.find(({ name }: { name: string }) => name === "a");
    // The pods also share that zone's rack and network, so the zone's own outages are only a part of the difference.
    const spread = await review(web(2), ...pods("a1 b1"));
    expect(zone.downtimePerYear).toBeGreaterThan(1000);
    expect(inZone.downtimePerYear - spread.downtimePerYear).toBeGreaterThan(zone.downtimePerYear);
  });

  it.each<[string, string[], ...object[]]>([
    ["pods in two zones", [], web(2), ...pods("a1 b1")],
    ["two of three pods on one node", ["one-host"], web(3), ...pods("a1 a1 b1")],
    ["pods without their Deployment", ["one-host"], ...pods("a1 a1")],
    ["no ready pod", ["down-now"], web(2), ...pods("a1 b1", "")],
    ["no ready pod and no Deployment", ["down-now"], ...pods("a1 b1", "")],
    ["a status without ready pods", ["down-now"], web(2, podSpec(), { replicas: 2, unavailableReplicas: 2 })],
    ["some ready pods", ["pods-not-ready"], web(3), ...pods("a1 a2 b1", "a1 b1")],
    ["only some of the pods", ["pods-not-ready"], web(3), ...pods("a1", "")],
    ["the pods of another namespace", [], web(2), ...pods("a1 b1", "a1 b1", undefined, "other")],
    ["the pods of a Job", [], web(2), ...pods("a1 a1", "", { kind: "Job", name: "web" })],
    ["an empty status", [], web(2, podSpec(), {})],
    ["a generated status", [], web(2, podSpec(), { replicas: 0, availableReplicas: 0 })],
  ])("reads %s", (_, codes, ...objects) => {
    expect(read(...ZONAL, ...objects).codes).toEqual(codes);
    importChecked(toFile([...ZONAL, ...objects]));
  });

  it("does not ask whether users need the control plane", async () => {
    const planes = ["c1", "c2", "c3"].map((name) => node(name, { "node-role.kubernetes.io/control-plane": "" }));
    expect(await review(web(2), ...planes, ...pods("a1 b1"))).toMatchObject({ questions: [], unknown: [] });
  });

  testWithRealSample("runtime/cluster-two-pods-on-one-node.json", ({ text }) => {
    const { services, codes } = read(...JSON.parse(text).items);
    expect(services).toMatchObject([{ name: "contour", fields: { "pods.count": { value: 1 } } }]);
    expect(codes).toContain("one-host");
  });

  it("misses the target while no pod is ready", async () => {
    const files = {
      "dump.json": toFile([web(2), ...pods("a1 b1", "")]),
      "hasim.yaml": "objectives: {availability: 99%}",
    };
    const { stdout, ...rest } = await runIn(writeRepository(files), "check . --fail-on missed-target");
    expect(stdout).toContain("down now");
    expect(rest).toMatchObject({ code: 1 });
  });
});
