// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { MINUTE, YEAR } from "../../src/input/units/timeConstants.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { listImportedPools } from "../../src/review/scenario/pooledServices.js";
import { buildStackDocument, patchImportedService } from "../../src/review/scenario/toScenario.js";
import { createImportedServiceEvaluator } from "../../src/review/study/cachedServiceEvaluator.js";
import { createStackEstimator } from "../../src/study/stack/estimateStack.js";
import { runHasim } from "../cli/runCli.js";
import { parseStackQuery } from "../study/stack/parseStack.js";
import { importChecked } from "./importHelpers.js";

const list = (...items: object[]) => JSON.stringify({ apiVersion: "v1", kind: "List", items });
const requesting = (cpu: string) => ({ resources: { requests: { cpu } } });
const deployment = (name: string, replicas = 1, container = {}, pod = {}, kind = "Deployment") => ({
  kind,
  metadata: { name },
  spec: {
    replicas,
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name, image: `example/${name}`, ...container }], ...pod },
    },
  },
});
const nodes = (count: number, allocatable: object = { cpu: "2", memory: "8Gi" }) =>
  Array.from({ length: count }, (_, i) => ({ kind: "Node", metadata: { name: `n${i}` }, status: { allocatable } }));
const spread = (app: string, maxSkew = 1, topologyKey = "kubernetes.io/hostname") => ({
  topologySpreadConstraints: [
    { maxSkew, topologyKey, whenUnsatisfiable: "DoNotSchedule", labelSelector: { matchLabels: { app } } },
  ],
});

function importSystem(...texts: string[]): ImportedSystem {
  const system = importSystemFromFiles(
    texts.map((text, i) => createImportedTextFile(`file${i}`, text)),
    loadPresetCatalog(),
  );
  if ("problems" in system) throw new Error(JSON.stringify(system.problems));
  return system;
}

const toQuery = ({ services }: ImportedSystem, ...seen: string[]) =>
  parseStackQuery(
    JSON.stringify({
      environment: "none",
      ...buildStackDocument(services, { entryPoints: seen.map((name) => ({ name })) }),
    }),
  );
const downtimeOf = (objects: object[], ...seen: string[]) =>
  createStackEstimator()(toQuery(importSystem(list(...objects)), ...seen)).whole.unavailability * YEAR;
const getPool = (...objects: object[]) => toQuery(importSystem(list(...objects))).stack.pools![0]!.pool;
const getCodes = (...objects: object[]) => importChecked(list(...objects)).codes;

describe("the pool of Kubernetes workloads", () => {
  it("is three typical nodes for small workloads, however many pods they have", () => {
    const pool = getPool(deployment("web", 10), deployment("api", 2), deployment("worker"));
    expect(pool).toMatchObject({ hosts: 3, capacity: { cores: 4, memory: 16 * 2 ** 30 } });
    expect(pool.workloads).toMatchObject([{ replicas: 10, need: 5, perHost: 4 }, { replicas: 2 }, { replicas: 1 }]);
  });

  it("has one node more than the requests need, after those of DaemonSets, and one in eight for gaps", () => {
    const web = deployment("web", 8, requesting("2"));
    expect(getPool(web).hosts).toBe(4 + 1);
    expect(getPool(web, deployment("agent", 1, requesting("100m"), {}, "DaemonSet")).hosts).toBe(8 + 1 + 1);
  });

  it("has room to lose a zone, so that more replicas do not add downtime", () => {
    const zonal = (name: string, replicas: number) =>
      deployment(name, replicas, requesting("1"), spread(name, 1, "topology.kubernetes.io/zone"));
    const others = ["a", "b", "c", "d", "e"].map((name) => zonal(name, 4));
    expect(getPool(zonal("web", 4), ...others)).toMatchObject({ hosts: 6 + 3, sites: [0, 1, 2] });
    for (const replicas of [3, 5, 8])
      expect(downtimeOf([zonal("web", replicas), ...others], "web", "a", "b", "c", "d", "e")).toBeLessThan(MINUTE);
  });

  it("has a node for each pod that needs one to itself", () => {
    const term = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "web" } } };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    expect(getPool(deployment("web", 5, {}, { affinity })).hosts).toBe(5);
  });

  it("is the Node objects if there are any, and more if the pods do not fit on them", () => {
    expect(getPool(deployment("web", 2), ...nodes(7))).toMatchObject({ hosts: 7, capacity: { cores: 2 } });
    const full = [deployment("web", 2, requesting("2")), deployment("api", 2, requesting("2")), ...nodes(3)];
    const { services } = importChecked(list(...full));
    expect(services[0]!.assumed).toContain("4 nodes, because the pods do not fit on 3 nodes");
  });

  it("is the node group of a Terraform plan, which is then no service", () => {
    const values = { instance_types: ["m5.2xlarge"], scaling_config: [{ desired_size: 4, min_size: 4, max_size: 4 }] };
    const resources = [{ address: "aws_eks_node_group.main", type: "aws_eks_node_group", name: "main", values }];
    const plan = JSON.stringify({
      format_version: "1.2",
      terraform_version: "1.9.0",
      planned_values: { root_module: { resources } },
    });
    const system = importSystem(list(deployment("web", 2), deployment("api")), plan);
    expect(system.services.map(({ name }) => name).sort()).toEqual(["api", "web"]);
    expect(listImportedPools(system.services)).toMatchObject([{ fields: { size: { value: "m5.2xlarge" } } }]);
    expect(toQuery(system).stack.pools![0]!.pool).toMatchObject({ hosts: 4, capacity: { cores: 8 } });
  });

  it("is the node groups of an eksctl ClusterConfig", () => {
    const managedNodeGroups = [{ instanceType: "r5.xlarge", desiredCapacity: 3 }, {}];
    const config = { apiVersion: "eksctl.io/v1alpha5", kind: "ClusterConfig", managedNodeGroups };
    expect(getPool(deployment("web"), config)).toMatchObject({
      hosts: 5,
      sites: [1, 2, 3], // The region is site 0.
      capacity: { cores: 4, memory: 32 * 2 ** 30 },
    });
  });

  it("gives the same end-to-end downtime with a workload that users do not need", () => {
    const shop = [deployment("web"), deployment("api", 1, requesting("500m"))];
    const before = downtimeOf(shop, "web", "api");
    const zonal = spread("grafana", 1, "topology.kubernetes.io/zone");
    for (const other of [deployment("admin", 1, requesting("1")), deployment("grafana", 5, {}, zonal)]) {
      expect(downtimeOf([other, ...shop], "web", "api")).toBeCloseTo(before, 6);
      expect(downtimeOf([...shop, other], "web", "api")).toBeCloseTo(before, 6);
    }
  });

  it("gives the same end-to-end downtime whatever the size of a workload with spare replicas", () => {
    const singles = ["a", "b", "c", "d"].map((name) => deployment(name, 1, requesting("100m")));
    const downtimes = [2, 3, 4, 5].map((replicas) =>
      downtimeOf([deployment("web", replicas, requesting("1"), spread("web")), ...singles, ...nodes(6)]),
    );
    expect(Math.max(...downtimes) - Math.min(...downtimes)).toBeLessThan(1);
  });

  it("is left out for one workload, which stays a cluster", () => {
    const { scenario } = importChecked(list(deployment("web", 2)));
    expect(scenario).toContain("architecture: orchestrated");
    expect(scenario).not.toContain("pool");
  });
});

describe("two pods on two nodes", () => {
  // A node fails about once a year, and its pods are back after 5 to 6 minutes.
  it.each([
    ["no spread rule", {}],
    ["a maxSkew of 2", spread("web", 2)],
  ])("end up together with %s", (_, rule) => {
    const objects = [deployment("web", 2, {}, rule), ...nodes(2)];
    expect(downtimeOf(objects)).toBeGreaterThan(5 * MINUTE);
    expect(downtimeOf(objects)).toBeLessThan(6.5 * MINUTE);
    expect(getCodes(...objects)).toContain("not-spread");
  });

  it("stay apart with a maxSkew of 1, on the pool and as a cluster", () => {
    const objects = [deployment("web", 2, {}, spread("web")), ...nodes(2)];
    expect(downtimeOf(objects)).toBeLessThan(1);
    expect(importChecked(list(...objects))).toMatchObject({ values: { "pods.perNode": 1 }, codes: ["no-budget"] });
  });
});

describe("the estimate for one workload", () => {
  const probe = { livenessProbe: { timeoutSeconds: 30 }, readinessProbe: { initialDelaySeconds: 60 } };
  const system = importSystem(
    list(deployment("api", 1, probe), deployment("db", 1, {}, {}, "StatefulSet"), deployment("web")),
  );
  const evaluator = createImportedServiceEvaluator(loadPresetCatalog(), system);
  const [api, , web] = system.services;
  /** Returns the downtime that a service has in the stack without that of its dependencies, here the database. */
  function getOwnDowntime(whole: ImportedSystem, service: number): number {
    const { diagram } = createStackEstimator()(toQuery(whole));
    return diagram.getMeans({ service, part: "own" }).share * YEAR;
  }

  it("is its figure in the stack", () => {
    expect(web!.dependsOn).toMatchObject([{ name: "db" }]);
    for (const [member, service] of system.services.entries())
      expect(evaluator.downtime(service)!.mean).toBeCloseTo(getOwnDowntime(system, member), 6);
  });

  it("after a fix is the figure of the fixed stack", () => {
    const fixed = patchImportedService(
      web!,
      web!.findings!.find(({ code }) => code === "single-replica")!.effect!.fixed,
    );
    const inStack = getOwnDowntime({ ...system, services: system.services.with(2, fixed) }, 2);
    expect(evaluator.downtime(fixed)!.mean).toBeCloseTo(inStack, 3);
  });

  it("of a hung process follows the liveness probe", () => {
    // Half a period, three timeouts of 30 s, the termination grace period and the start.
    expect(evaluator.failover(api!, "freeze")!.mean.mean).toBeCloseTo(5 + 3 * 30 + 30 + 72.5, -1);
    expect([api, web].map((service) => service!.fields["platform.settings.livenessProbe"]?.value)).toEqual([
      true,
      false,
    ]);
  });
});

describe("a frozen container", () => {
  // The kubelet starts a probe every 10 s or, if it is later, when the previous one ends (pkg/kubelet/prober/worker.go).
  // The first starts after 5 s on average.
  // Recovery adds the grace period of 30 s and a start of 5 to 30 s.
  it.each([
    [{ failureThreshold: 5 }, 5 + 4 * 10 + 1],
    [{ timeoutSeconds: 30 }, 5 + 3 * 30],
    [{ timeoutSeconds: 30, failureThreshold: 5 }, 5 + 5 * 30],
  ])("with the liveness probe %j is detected after %i s", async (livenessProbe, seconds) => {
    const files = { "web.json": list(deployment("web", 1, { livenessProbe })) };
    const { stdout } = await runHasim(["drill", "web.json", "--fault", "freeze", "--json"], files);
    const { timeToDetect, timeToRecover } = JSON.parse(stdout);
    // The standard errors of 1,000 trials are 0.09 s and 0.25 s.
    expect(Math.abs(timeToDetect.mean.mean - seconds)).toBeLessThan(0.4);
    expect(Math.abs(timeToRecover.mean.mean - (seconds + 30 + 17.5))).toBeLessThan(1);
  });
});

describe("a pod's requests", () => {
  const sidecar = { restartPolicy: "Always", ...requesting("1") };
  it.each([
    ["for the whole pod", requesting("3"), requesting("2")],
    ["as a limit for the whole pod", { resources: { limits: { cpu: "3" } } }, { resources: { limits: { cpu: "2" } } }],
    [
      "of a sidecar that starts before an init container",
      { initContainers: [sidecar, requesting("1500m")] },
      { initContainers: [requesting("1500m"), sidecar] },
    ],
  ])("count %s", (_, tooMuch, enough) => {
    expect(getCodes(deployment("web", 2, {}, tooMuch), ...nodes(3))).toContain("unschedulable");
    expect(getCodes(deployment("web", 2, {}, enough), ...nodes(3))).not.toContain("unschedulable");
  });

  it("include one of a node's pods", () => {
    expect(getCodes(deployment("web", 7), ...nodes(3, { cpu: "2", pods: "2" }))).toContain("unschedulable");
    expect(getCodes(deployment("web", 6), ...nodes(3, { cpu: "2", pods: "2" }))).not.toContain("unschedulable");
  });
});

describe("the replica count", () => {
  const { spec } = deployment("web");
  const knative = (annotations: object) => ({
    apiVersion: "serving.knative.dev/v1",
    kind: "Service",
    metadata: { name: "web" },
    spec: { template: { ...spec.template, metadata: { annotations } } },
  });
  const keda = (bounds: object) => ({ kind: "ScaledObject", spec: { scaleTargetRef: { name: "web" }, ...bounds } });
  const rollout = { kind: "Rollout", spec: { replicas: 4, workloadRef: { kind: "Deployment", name: "web" } } };
  it.each([
    ["a Knative Service", [knative({ "autoscaling.knative.dev/min-scale": "3" })], 3],
    ["a Knative Service that scales to zero", [knative({})], 1],
    ["a KEDA ScaledObject", [deployment("web", 0), keda({ minReplicaCount: 2 })], 2],
    ["a KEDA ScaledObject that scales to zero", [deployment("web", 5), keda({})], 1],
    ["an Argo Rollout that refers to a Deployment", [deployment("web", 0), rollout], 4],
    ["an OpenShift DeploymentConfig", [deployment("web", 2, {}, {}, "DeploymentConfig")], 2],
  ])("comes from %s", (_, objects, count) => {
    const { services, leftOut } = importChecked(list(...objects));
    expect(services.map(({ values }) => values["pods.count"])).toEqual([count]);
    expect(leftOut).toEqual([]);
  });
});
