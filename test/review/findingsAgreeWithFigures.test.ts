// @module-tag deep

import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { MINUTE, YEAR } from "../../src/input/units/timeConstants.js";
import { RULES } from "../../src/review/model/rules.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { createSystemReviewer } from "../../src/review/study/reviewSystem.js";
import { buildImportSummaryAndScenario } from "../../src/review/study/systemToScenario.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { sampleCases } from "../sampling.js";

const etcd = (members: number, more = "") =>
  `name: m1\ninitial-cluster: ${Array.from({ length: members }, (_, i) => `m${i + 1}=http://10.0.0.${i + 1}:2380`).join()}\n${more}`;
const patroni = (settings: string) => `scope: pg\nrestapi: {}\nbootstrap:\n  dcs: {loop_wait: 10, ${settings}}\n`;
const kafka = (settings: string) =>
  `process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n${settings}\n`;
const corosync = (nodes: number, quorum: string) =>
  `totem {\nversion: 2\n}\nnodelist {\n${Array.from({ length: nodes }, (_, i) => `node {\nring0_addr: 10.0.0.${i + 1}\nnodeid: ${i + 1}\n}\n`).join("")}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
const cib = (
  nodes: string,
  resource: string,
  fence = "primitive fence stonith:fence_ipmilan op monitor interval=60s",
) =>
  `${nodes}\nprimitive web ocf:heartbeat:apache op monitor interval=10s ${resource}\n${fence}\nproperty cib-bootstrap-options: stonith-enabled=true\n`;
const manifest = (apiVersion: string, kind: string, spec: object) =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: app}\nspec: ${JSON.stringify(spec)}\n`;
const deployment = (replicas: number, cpu = 1, container = {}) =>
  manifest("apps/v1", "Deployment", {
    replicas,
    selector: { matchLabels: { app: "app" } },
    template: {
      metadata: { labels: { app: "app" } },
      spec: { containers: [{ name: "app", image: "shop/app", resources: { requests: { cpu } }, ...container }] },
    },
  });
const NODE = "---\napiVersion: v1\nkind: Node\nmetadata: {name: n}\nstatus: {allocatable: {cpu: 2, memory: 8Gi}}\n";
const HAPROXY = "frontend in\n  bind :80\n  default_backend web\nbackend web\n  server a 10.0.0.1:80 check\n";
const STRICT = { synchronous_mode: true, synchronous_mode_strict: true };
const zalando = (numberOfInstances: number) =>
  manifest("acid.zalan.do/v1", "postgresql", { numberOfInstances, patroni: STRICT });
const replicaSet = (members: readonly object[], settings = {}) =>
  JSON.stringify({ _id: "rs", members: members.map((one, _id) => ({ _id, host: `m${_id}:27017`, ...one })), settings });

/** The rules that say that a service never works, each with files that break it. */
const NEVER_WORKS: Readonly<Record<string, readonly string[]>> = {
  "does-not-start": [etcd(3).replace("name: m1", "name: other")],
  "setting-refused": [etcd(3, "heartbeat-interval: 1000\nelection-timeout: 1000")],
  "too-few-copies": [kafka("offsets.topic.replication.factor=1\nmin.insync.replicas=2"), zalando(1)],
  "quorum-out-of-reach": [corosync(3, "expected_votes: 9")],
  "killed-while-starting": [
    deployment(2, 1, { command: ["sh", "-c", "sleep 90; app"], livenessProbe: { tcpSocket: { port: 80 } } }),
  ],
  "down-now": [`${deployment(2)}status: {replicas: 2, unavailableReplicas: 2}\n`],
  unschedulable: [deployment(2, 64) + NODE],
  "service-selects-nothing": [deployment(2) + manifest("v1", "Service", { selector: { app: "ap" } })],
};

/** The rules that say that the loss of one node stops a service until that node is back. */
const SINGLE_POINTS: Readonly<Record<string, readonly string[]>> = {
  "single-voter": [etcd(1)],
  "even-voters": [etcd(2), corosync(2, "")],
  "strict-without-spare": [
    patroni("synchronous_mode: true, synchronous_mode_strict: true"),
    patroni("postgresql: {parameters: {synchronous_standby_names: '*'}}"),
    kafka("default.replication.factor=2\nmin.insync.replicas=2"),
    replicaSet([{}, {}, { arbiterOnly: true }], { getLastErrorDefaults: { w: "majority" } }),
    manifest("postgresql.cnpg.io/v1", "Cluster", { instances: 3, postgresql: { synchronous: { number: 2 } } }),
  ],
  "unreplicated-topics": [kafka("default.replication.factor=1")],
  "single-replica": ["sentinel monitor m 10.0.0.1 6379 1\nsentinel config-epoch m 1\n"],
  "single-server": [HAPROXY],
  "single-balancer": [HAPROXY],
  "one-host": ["services:\n  web: {image: shop/web, restart: always, ports: ['80:80']}\n"],
};

const PAIR = cib("node a\nnode b", "");

/** The rules that say that no node takes over by itself, each with a file that breaks it and the same file corrected. */
const MANUAL_FAILOVERS: Readonly<Record<string, readonly [broken: string, corrected: string]>> = {
  "no-automatic-failover": [replicaSet([{}, { priority: 0 }, { priority: 0 }]), replicaSet([{}, {}, {}])],
  "no-fence-device": [cib("node a\nnode b", "", ""), PAIR],
  unmanaged: [cib("node a\nnode b", "meta is-managed=false"), PAIR],
  "node-in-standby": [cib("node a\nnode b attributes standby=on", ""), PAIR],
};

/** The rules that claim none of this. Each is about one particular node or zone, a further condition, or something else. */
const OTHER_RULES = `
  cannot-be-built cannot-be-read needed-service-lost failover-exceeds-rto files-disagree setting-ignored
  setting-rewritten unknown-count no-standby not-spread one-gateway one-zone zonal-storage rule-selects-nothing
  single-link arbiter-in-majority deciding-voter expected-votes forces-new-cluster no-spare-sentinel node-twice
  quorum-ignored two-node-of-many witness-shares-fate fence-race no-fencing no-watchdog stop-ignored two-masters
  two-node-needs-fencing two-node-without-fencing check-only-connects check-too-hasty health-check-unheeded
  no-health-check no-monitor no-probe no-role-check nothing-tracked unknown-script weight-never-moves weight-unchecked
  leftover-constraint listener-bypassed manual-region-failover no-restart no-room node-not-ready not-for-a-swarm
  port-taken rejoins-by-hand restarts-end requests-not-retried resources-not-grouped resources-not-ordered
  restart-only-on-failure slow-connect-timeout sessions-not-cut stays-on-lost-node budget-blocks-drain no-budget
  data-not-kept database-replaced no-backups unclean-election two-copies deploy-downtime request-path-broken
  webhook-blocks-itself volume-stays-behind scaled-to-zero load-carried load-inconclusive overload-collapse survivors-overloaded
  pods-not-ready`;

it("knows what every rule claims", () => {
  const known = [
    ...Object.keys({ ...NEVER_WORKS, ...SINGLE_POINTS, ...MANUAL_FAILOVERS }),
    ...OTHER_RULES.trim().split(/\s+/),
  ];
  expect(known.toSorted()).toEqual(Object.keys(RULES).toSorted());
});

function importSystem(file: string): ImportedSystem {
  const system = importSystemFromFiles([createImportedTextFile("file", file)], loadPresetCatalog());
  if ("problems" in system) throw new Error(system.problems[0]!.message);
  return system;
}

/** One reviewer for all files, so that each cluster is evaluated once. */
const reviewer = createSystemReviewer(importSystem(PAIR), loadPresetCatalog());

/** Drills the platform of an imported scenario. Undefined if it has none, so that `drill` says that it stays down. */
function drill(file: string, fault = "hostLoss", more = {}) {
  const document = parse(buildImportSummaryAndScenario(importSystem(file)).scenario);
  if (!document.platform) return undefined;
  const { name: platform, settings } = document.platform;
  const text = JSON.stringify({ ...document, drill: { platform, settings, fault, trials: 20, ...more } });
  const parsed = parseScenario(text, "drill", loadPresetCatalog());
  if ("problems" in parsed) throw new Error(parsed.problems[0]!.message);
  return simulatePlatformDrill(parsed.scenario, parsed.scenario.drill!);
}

/** Reviews a file with only the findings of one rule, because computing the effects of the others takes time. */
function review(code: string, file: string) {
  const system = importSystem(file);
  const services = system.services.map((one) => ({ ...one, findings: one.findings?.filter((f) => f.code === code) }));
  const result = reviewer.review({ ...system, services });
  const finding = result.findings.find((one) => one.code === code);
  expect(finding).toBeDefined();
  const downtime = result.services.find(({ name }) => name === finding!.service)!.downtimePerYear!;
  return { effect: finding!.effect, downtime, endToEnd: result.endToEnd, drilled: drill(file) };
}

const listCases = (rules: Readonly<Record<string, readonly string[]>>) =>
  Object.entries(rules).flatMap(([code, files]) => files.map((file, i) => [code, i + 1, file] as const));

describe("a finding agrees with the downtime and the drill", () => {
  it.each(sampleCases(5, listCases(NEVER_WORKS)))("%s means down all year (%i)", (code, _, file) => {
    const { downtime, effect, endToEnd, drilled } = review(code, file);
    expect(downtime.mean).toBe(YEAR);
    expect(effect!.now.mean).toBe(YEAR);
    expect(effect!.mended!.high).toBeLessThan(YEAR / 100);
    if (endToEnd) expect(endToEnd.downtimePerYear).toBeCloseTo(YEAR, 0);
    if (drilled) expect(drilled.notRecovered).toBe(20);
  });

  it.each(sampleCases(7, listCases(SINGLE_POINTS)))("%s means that a lost node is waited for (%i)", (code, _, file) => {
    const { downtime, effect, drilled } = review(code, file);
    // With the default failure rates, failovers alone cost a few minutes a year.
    expect(downtime.mean).toBeGreaterThan(10 * MINUTE);
    if (effect?.of === "downtime") expect(effect.now.low).toBeLessThanOrEqual(downtime.high);
    if (drilled) expect(drilled.notRecovered).toBe(20);
  });

  it.each(sampleCases(4, Object.entries(MANUAL_FAILOVERS)))(
    "%s means that an operator is waited for",
    (code, [broken, corrected]) => {
      const { downtime, drilled } = review(code, broken);
      expect(downtime.low).toBeGreaterThan(reviewer.review(importSystem(corrected)).services[0]!.downtimePerYear!.high);
      expect([drilled!.notRecovered, drill(corrected)!.notRecovered]).toEqual([20, 0]);
    },
  );
});

it("fails over when Patroni loses its DCS, unless failsafe_mode is on", () => {
  const cut = (settings: string) => drill(patroni(settings), "dcsCut", { for: "2min" });
  expect(cut("failsafe_mode: false")).toMatchObject({ failovers: 20, unharmed: 0 });
  expect(cut("failsafe_mode: true")).toMatchObject({ failovers: 0, unharmed: 20 });
});
