// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { DAY, YEAR } from "../../src/input/units/timeConstants.js";
import { sumBy } from "../../src/kernel/collections.js";
import { assumeStartTime, buildContainerStartSteps } from "../../src/platforms/shared/incident/containerStart.js";
import { getPlatformDefaults } from "../../src/platforms/shared/settings/platformDefaults.js";
import { runHasim } from "../cli/runCli.js";
import { importChecked } from "./importHelpers.js";

const workload = (spec: string, container = "", kind = "Deployment", image = "acme/gate") => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: gate, namespace: ops}
spec:
  ${spec.replaceAll("; ", "\n  ")}
  template:
    metadata: {labels: {app: gate}}
    spec: {containers: [{name: c, image: ${image}, ${container}}]}
`;
const listCodes = (text: string) => importChecked(text).findings.map(({ code }) => code);
const hasim = (command: string, text: string) => runHasim(`${command} k.yml`.split(" "), { "k.yml": text });
const asJson = async (command: string, text: string) =>
  JSON.parse((await hasim(`${command} --format json`, text)).stdout);

const RECREATE = "strategy: {type: Recreate}";
const rolling = (limits: string) => `strategy: {rollingUpdate: {${limits}}}`;

describe("a rollout", () => {
  it.each([
    [workload(`replicas: 3; ${RECREATE}`), true],
    [workload(`replicas: 3; ${rolling("maxUnavailable: 100%")}`), true],
    [workload(`replicas: 3; ${rolling("maxUnavailable: 99%")}`), false],
    [workload(`replicas: 1; ${rolling("maxUnavailable: 1")}`), true],
    [workload(`replicas: 1; ${rolling("maxSurge: 0")}`), true],
    [workload("replicas: 1"), false],
    [workload("replicas: 1", "", "StatefulSet"), true],
    [workload("replicas: 2", "", "StatefulSet"), false],
    [workload("updateStrategy: {type: OnDelete}", "", "StatefulSet"), false],
    [workload(RECREATE, "", "Deployment", "postgres"), false],
  ])("stops all pods or not: case %#", (text, stopsAll) => {
    expect(listCodes(text).includes("deploy-downtime")).toBe(stopsAll);
  });

  it("costs the exit and the start at each deploy, in check as in run, until it is fixed", async () => {
    const text = workload(`replicas: 3; ${RECREATE}`, "readinessProbe: {initialDelaySeconds: 60}");
    const expected = 240 * (5 + 60 + 12.5);
    const { services, findings } = (await asJson("check", text)).review;
    expect(services[0].downtimePerYear.mean / expected).toBeCloseTo(1, 2);
    expect(findings[0].code).toBe("deploy-downtime");
    expect(findings[0].effect.mended.mean).toBeLessThan(1);
    expect((await asJson("run --runs 50", text)).downtimePerYear.mean / expected).toBeCloseTo(1, 1);
  });

  it.each(["architecture: single, mtbf: 100000y", "pool: p"])(
    "follows the rate in changes, for a service with %s",
    async (service) => {
      const pools = service === "pool: p" ? "pools: {p: {hosts: 2, mtbf: 100000y}}," : "";
      const stack = `stack: {${pools} services: {a: {${service}, disruptions: [{kind: deploy, mended: 1min}]}}}`;
      const text = `environment: none\nchanges: {deploys: daily, failureRate: 0.000001%}\n${stack}`;
      const { downtimePerYear, outagesPerYear } = await asJson("run", text);
      expect(downtimePerYear.mean / ((60 * YEAR) / (DAY + 60))).toBeCloseTo(1, 2);
      expect(outagesPerYear.mean / (YEAR / DAY)).toBeCloseTo(1, 1);
    },
  );
});

describe("a probe during start-up", () => {
  const LIVE = "livenessProbe: {tcpSocket: {port: 80}}";
  const SLEEPS = 'command: [sh, -c, "sleep 60 && serve"]';

  it.each([
    [LIVE, undefined],
    ["livenessProbe: {periodSeconds: 1}", undefined],
    [`${LIVE}, readinessProbe: {initialDelaySeconds: 60}`, "warning"],
    [`${LIVE}, ${SLEEPS}`, "error"],
    [`${LIVE}, ${SLEEPS}, startupProbe: {failureThreshold: 30}`, undefined],
    [`${SLEEPS}, startupProbe: {failureThreshold: 5}`, "error"],
  ])("%s", (container, severity) => {
    const { findings } = importChecked(workload("replicas: 2", container));
    expect(findings.find(({ code }) => code === "killed-while-starting")?.severity).toBe(severity);
  });

  it("never lets a pod start whose stated start time is longer", async () => {
    const drill = async (flags: string) =>
      (await hasim(`drill --fault kill${flags}`, workload("replicas: 1", LIVE))).stdout;
    expect(await drill(" --set startFrom=60s --set startTo=90s")).toContain("stays down until an operator");
    expect(await drill("")).toContain("Clients recover");
  });

  it("costs the budget and a backoff for each start that is killed", () => {
    const steps = buildContainerStartSteps({ startFrom: 20, startTo: 40, startupBudget: 30 });
    // Half of the starts are killed, and the backoffs are 10, 20, 40, 80, 160 and then 300 s.
    expect(sumBy(steps, ({ law }) => law.mean)).toBeCloseTo(25 + 30 + 5 * 5 + 300 / 32, 6);
  });

  it("knows the start time that the presets assume", () => {
    expect(getPlatformDefaults("kubernetes", loadPresetCatalog())).toMatchObject(assumeStartTime());
  });
});

describe("an admission webhook", () => {
  const hook = (extra = "", replicas = 1) => `${workload(`replicas: ${replicas}`)}---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
  - clientConfig: {service: {name: gate, namespace: ops}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
    ${extra}
`;
  const outside = (name: string) =>
    `namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [${name}]}]}`;

  it.each([
    [hook(), true],
    [hook("", 3), true],
    [hook(outside("kube-system")), true],
    [hook().replace("[pods]", '["*"]'), true],
    [hook().replaceAll("ops", "kube-system").concat("---\n", workload("replicas: 2").replaceAll("gate", "web")), true],
    [hook(outside("ops")), false],
    [hook("failurePolicy: Ignore"), false],
    [hook("namespaceSelector: {matchLabels: {inject: enabled}}"), false],
    [hook("objectSelector: {matchLabels: {app: other}}"), false],
    [hook().replace("k8s.io/v1", "k8s.io/v1beta1"), false],
    [hook().replace("CREATE", "UPDATE"), false],
    [hook().replace("[pods]", "[pods/exec]"), false],
    [hook().replace("service: {name: gate", "service: {name: other"), false],
  ])("blocks its own pods or not: case %#", (text, blocks) => {
    expect(listCodes(text).includes("webhook-blocks-itself")).toBe(blocks);
  });

  it("keeps its only pod down after a node is lost, but not after a crash", async () => {
    expect((await hasim("drill", hook())).stdout).toContain("stays down until an operator");
    expect((await hasim("drill --fault kill", hook())).stdout).toContain("Clients recover");
    expect((await hasim("drill", hook("", 2))).stdout).not.toContain("stays down");
    const [{ severity, effect }] = (await asJson("check", hook())).review.findings;
    expect(severity).toBe("error");
    expect(effect.now.mean).toBeGreaterThan(effect.mended.mean + 60);
  });
});
