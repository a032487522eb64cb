// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("patroni.yml");
const withDcs = (line: string) => file.replace("    ttl: 25", `    ${line}`);

describe("Patroni's files", () => {
  testImporterProperties("patroni.yml", file);

  it("imports each value with its source line", () => {
    const { values, scenario } = importChecked(file);
    expect(values).toMatchObject({ architecture: "active-passive", nodes: 2, "replication.mode": "async" });
    expect(scenario).toContain("ttl: 25s # file1:11: ttl");
  });

  it("finds the loop_wait that the daemon rewrites to 25 − 2 × 10", () => {
    expect(importChecked(file).findings).toContainEqual(
      expect.objectContaining({
        code: "setting-rewritten",
        at: { file: "file1", line: 12 },
        change: "loop_wait: 10 → 5",
      }),
    );
  });

  it("prefers show-config output to the bootstrap settings", () => {
    const { values, services } = importChecked(file, "loop_wait: 5\nttl: 60\nsynchronous_mode: quorum\n");
    expect(services).toHaveLength(1);
    expect(values).toMatchObject({ "platform.settings.ttl": "60s", "replication.mode": "sync" });
  });

  it("reads the same from the REST API", () => {
    expect(importChecked('{"ttl": 45, "loop_wait": 5}').values["platform.settings.ttl"]).toBe("45s");
  });

  it("merges the files of several nodes into one cluster and reports conflicts", () => {
    const { services, findings } = importChecked(file, file.replace("db1", "db2").replace("ttl: 25", "ttl: 30"));
    expect(services).toHaveLength(1);
    expect(findings.map(({ text }) => text)).toContain("ttl is 30s here, but 25s in file1:11. The estimates use 25s.");
  });

  it.each([
    ["no-automatic-failover", withDcs("pause: true")],
    ["strict-without-spare", withDcs("synchronous_mode: on\n    synchronous_mode_strict: yes")],
    ["setting-ignored", `${file}ttl: 90\n`],
    ["no-watchdog", `${file}watchdog: {mode: off}\n`],
    ["single-voter", file.replace(",192.0.2.22:2379", "")],
  ])("finds %s", (code, text) => {
    expect(importChecked(file).codes).not.toContain(code);
    expect(importChecked(text).codes).toContain(code);
  });

  it("ignores placeholders in irrelevant settings", () => {
    expect(importChecked(file.replace("192.0.2.11:8008", "{{ ansible_host }}:8008")).values).toEqual(
      importChecked(file).values,
    );
  });

  it.each([
    ["ttl: {{ patroni_ttl | default(30) }}", "file1:11:1 ttl: is a template placeholder"],
    ["ttl: ${TTL}", "file1:11:1 ttl: is a template placeholder"],
    ["ttl: soon", '"soon" is not a number of seconds'],
    ["{% if fast %}", "file1:11:1: contains a template loop or condition"],
  ])("rejects %s", (line, message) => {
    expect(getImportErrors(withDcs(line))).toContain(message);
  });

  for (const [name, nodes, store, codes] of [
    ["raft-russian-comments.yaml", 3, "its own Raft", []],
    ["zookeeper-no-name.yml", 2, "ZooKeeper", []],
    ["consul-pg01.yml", 2, "Consul", ["no-watchdog", "single-voter"]],
    ["etcd3-duplicate-keys.yml", 3, "etcd", []],
    ["etcd-walg-odd-parameters.yml", 2, "etcd", []],
    ["watchdog-required.yml", 3, "etcd", []],
    ["format-of-2015.yml", 2, "etcd", ["single-voter"]],
  ]) {
    testWithRealSample(`patroni/${name}`, (source) => {
      const found = importChecked(source);
      expect(found.services[0].understood).toBe(`Patroni on ${store}, ttl 30s, async replication, ${nodes} nodes`);
      expect(found.codes).toEqual(codes);
    });
  }
});

describe("Patroni's DCS", () => {
  const onStore = (section: string) => file.replace(/etcd3:\n.*/, section);
  const THREE = "{hosts: [a:2379, b:2379, c:2379]}";

  it.each([
    [`etcd3: ${THREE}`, "etcd", 3, []],
    ["etcd: {host: 127.0.0.1:4001}", "etcd", 1, ["etcd"]],
  ])("counts in a review as the members that `%s` lists", (section, name, nodes, singlePoints) => {
    const imported = importChecked(onStore(section));
    const { services, endToEnd } = imported.reviewed();
    expect(services[1]).toMatchObject({ name, values: { nodes } });
    expect(services[1]!.assumed.join()).toContain(`${name} has ${nodes} member`);
    expect(endToEnd).toMatchObject({ unmodeled: [], singlePoints });
    expect(endToEnd!.downtimePerYear).toBeGreaterThan(services[0]!.downtimePerYear!.mean!);
    // The scenario of the file stays a single cluster, and says what it leaves out.
    expect(imported.scenario).not.toContain("stack:");
    expect(imported.scenario).toContain(`Outages of ${name}`);
  });

  it("is replaced by its own file", () => {
    const etcd = "name: a\ninitial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380\nelection-timeout: 5000\n";
    const { services } = importChecked(onStore(`etcd3: ${THREE}`), etcd);
    expect(services).toHaveLength(2);
    expect(services[1]).toMatchObject({ assumed: [], values: { "platform.settings.election": "5s" } });
  });

  it("is unknown behind a local Consul agent", () => {
    const { endToEnd } = importChecked(onStore("consul: {host: 127.0.0.1:8500}")).reviewed();
    expect(endToEnd!.unmodeled).toMatchObject([{ name: "Consul" }]);
  });

  it("is a majority of the Patroni nodes with the built-in Raft", () => {
    const onRaft = (partners: string) => importChecked(onStore(`raft: {self_addr: a:1, partner_addrs: [${partners}]}`));
    const two = onRaft("b:1");
    const three = onRaft("b:1, c:1");
    expect(three.services).toMatchObject([{ values: { nodes: 3, "quorum.policy": "majority" } }]);
    expect(JSON.stringify(three.leftOut)).not.toContain("Raft");
    expect(two.codes).toContain("even-voters");
    // Two members are both needed, so every failure lasts until its repair and not only until the failover.
    const [pair, trio] = [two, three].map(({ reviewed }) => reviewed().services[0]!.downtimePerYear!.mean!);
    expect(pair).toBeGreaterThan(5 * trio!);
  });
});
