// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("kubernetes.yml");
const healthy = file.replace("minAvailable: 2", "maxUnavailable: 1");
const withPod = (line: string, text = healthy) => text.replace("terminationGracePeriodSeconds: 20", line);
const replicas = (count: number) => healthy.replace("replicas: 2", `replicas: ${count}`);
const list = (...items: object[]) => JSON.stringify({ apiVersion: "v1", items, kind: "List" });
const node = (name: string, zone: string, spec = {}) => ({
  kind: "Node",
  metadata: { name, labels: { "topology.kubernetes.io/zone": zone } },
  spec,
  status: { allocatable: { cpu: "2", memory: "8388608Ki" }, nodeInfo: { kubeletVersion: "v1.30.1" } },
});
const nodes = list(node("n1", "a"), node("n2", "b"), node("n3", "c"));
const spread = (app: string) =>
  `topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: ${app}}}}]`;
const claim = (mode: string) =>
  list({ kind: "PersistentVolumeClaim", metadata: { name: "d" }, spec: { accessModes: [mode] } });
const mounted = withPod("volumes: [{persistentVolumeClaim: {claimName: d}}]");
const pod = (name: string, nodeName: string) => ({
  kind: "Pod",
  metadata: { name, labels: { app: "web" }, ownerReferences: [{}] },
  spec: { nodeName },
  status: { phase: "Running" },
});

describe("Kubernetes manifests", () => {
  testImporterProperties("kubernetes.yml", file);

  it("places a workload on the nodes of another file", () => {
    expect(importChecked(withPod(spread("web")), nodes).values).toMatchObject({
      nodes: 3,
      "pods.count": 2,
      "pods.minAvailable": 1,
      "pods.spread": "required",
      "platform.settings.gracePeriod": "40s",
      "platform.settings.probePeriod": "5s",
      "platform.settings.startFrom": "15s",
      sites: [{ name: "a" }, { name: "b" }, { name: "c" }],
    });
  });

  it("counts a tainted node only for pods that tolerate it", () => {
    const tainted = list(node("n4", "a", { taints: [{ key: "gpu", effect: "NoSchedule" }] }));
    expect(importChecked(healthy, nodes, tainted).values.nodes).toBe(3);
    expect(importChecked(withPod("tolerations: [{key: gpu, operator: Exists}]"), nodes, tainted).values.nodes).toBe(4);
  });

  it("uses an autoscaler's minimum replica count", () => {
    const spec = { scaleTargetRef: { kind: "Deployment", name: "web" }, minReplicas: 4 };
    expect(importChecked(healthy, list({ kind: "HorizontalPodAutoscaler", spec })).values["pods.count"]).toBe(4);
  });

  // A node has room for four pods of 500m.
  it.each([
    ["no-room", [replicas(9), nodes], [replicas(8), nodes]],
    [
      "no-room",
      [replicas(5), replicas(4).replaceAll("web", "api"), nodes],
      [replicas(4), replicas(4).replaceAll("web", "api"), nodes],
    ],
    ["unschedulable", [replicas(13), nodes], [replicas(12), nodes]],
    ["unschedulable", [withPod("nodeSelector: {disk: ssd}"), nodes], [withPod("nodeSelector: {disk: ssd}")]],
    ["budget-blocks-drain", [file.replace("able: 2", "able: 51%")], [file.replace("able: 2", "able: 50%")]],
    ["budget-blocks-drain", [healthy.replace("able: 1", "able: 0")], [healthy.replace("able: 1", "able: 1%")]],
    ["single-replica", [replicas(1)], [healthy]],
    ["one-zone", [healthy, list(node("n1", "a"), node("n2", "a"))], [healthy, nodes]],
    ["one-host", [mounted, claim("ReadWriteOnce")], [mounted, claim("ReadWriteMany")]],
    ["one-host", [healthy, list(node("n1", "a"))], [healthy, nodes]],
    [
      "one-host",
      [healthy, list(pod("web-1", "n1"), pod("web-2", "n1"))],
      [healthy, list(pod("web-1", "n1"), pod("web-2", "n2"))],
    ],
    ["not-spread", [healthy], [withPod(spread("web"))]],
    ["rule-selects-nothing", [withPod(spread("wbe"))], [withPod(spread("web"))]],
    ["stays-on-lost-node", [withPod("tolerations: [{operator: Exists}]")], [healthy]],
    ["even-voters", [healthy.replace("example/web", "etcd")], [replicas(3).replace("example/web", "etcd")]],
    ["data-not-kept", [healthy.replace("example/web", "mysql")], [mounted.replace("example/web", "mysql")]],
    ["no-probe", [healthy.replace("readinessProbe", "startupProbe")], [healthy]],
    ["no-budget", [healthy.split("---")[0]!], [healthy]],
  ])("finds %s", (code, wrong, right) => {
    expect(importChecked(...wrong).codes).toContain(code);
    expect(importChecked(...right).codes).not.toContain(code);
  });

  it("checks the toleration against the RTO for a single pod, but not for one of two", { tags: "deep" }, () => {
    const late = (text: string) =>
      importChecked(text)
        .reviewed(180)
        .findings.find(({ code }) => code === "failover-exceeds-rto");
    // Up to 55 s to become NotReady and 40 s to start leave room for 60 s, and at most 90 s in 95% of cases.
    expect(late(replicas(1))?.change).toMatch(/^tolerationSeconds .*: 300 → [69]0$/);
    expect(late(healthy)).toBeUndefined();
  });

  it.each([
    ["NAME   STATUS   ROLES    AGE   VERSION\nn1 Ready <none> 1d v1.30.1\n", "is kubectl's table output"],
    [file.replace("replicas: 2", "replicas: {{ .Values.replicas }}"), "helm template"],
    ["apiVersion: v1\nkind: ConfigMap\ndata:\n  patroni.yml: |\n    loop_wait: 10\n", "it contains ConfigMap"],
    ["apiVersion: example.com/v1\nkind: Cluster\nspec: {instances: 3}\n", "operator"],
  ])("rejects input with too little information (%#)", (text, message) => {
    expect(getImportErrors(text)).toContain(message);
  });

  for (const [name, count, codes] of [
    ["nodes-one-not-ready", 5, ["node-not-ready", "single-voter"]],
    ["nodes-cluster-info-dump", 2, ["node-not-ready"]],
    ["nodes-two-zones", 2, []],
  ])
    testWithRealSample(`kubernetes/${name}.json`, (source) =>
      expect(importChecked(source)).toMatchObject({ values: { nodes: count }, codes }),
    );

  for (const [name, pods, code] of [
    ["exchange-with-pdb.yaml", [5, 3, 1, 1], "single-replica"],
    ["kafka-three-brokers.yml", [1, 1, 3], "rule-selects-nothing"],
    ["shop-twelve-services.yaml", Array(12).fill(1), "single-replica"],
    ["mysql-zone-spread.yaml", [3], "no-budget"],
    ["helm-template-utf16.yaml", [1, 1, 2, 2, 2, 2, 2, 1, 1], "not-spread"],
  ])
    testWithRealSample(`kubernetes/${name}`, (source) => {
      const { services, codes } = importChecked(source);
      expect(services.map(({ values }) => values["pods.count"] ?? values.nodes)).toEqual(pods);
      expect(codes).toContain(code);
    });

  testWithRealSample("patroni/kubernetes-statefulset.yaml", (source) =>
    expect(importChecked(source)).toMatchObject({
      values: { nodes: 3, "platform.settings.store": "kubernetes", "platform.settings.ttl": "30s" },
      codes: ["not-spread", "no-budget"],
    }),
  );
});
