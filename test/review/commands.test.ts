// @module-tag deep
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { importFiles, reviewFiles, ScenarioError } from "../../src/index.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { readExampleFile } from "./importHelpers.js";

const patroni = readExampleFile("patroni.yml");
const healthy = patroni.replace("ttl: 25", "ttl: 30").replace("22:2379", "22:2379,192.0.2.23:2379");
const zoo =
  "tickTime=2000\ninitLimit=10\nsyncLimit=5\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";
const onZoo = healthy.replace(/etcd3:\n.*/, "zookeeper:\n  hosts: [a:2181, b:2181, c:2181]");
const files = { p: patroni, sound: healthy, zoo, onZoo };
const json = async (...argv) => JSON.parse((await runHasim([...argv, "--json"], files)).stdout);
const QUICK = ["--runs", "20", "--method", "monte-carlo"];

describe("commands accept a cluster's config files", () => {
  it("first prints what was recognized, whatever the file name", async () => {
    const { stdout, code } = await runHasim(["drill", "p"], files);
    expect([code, stdout.split("\n")[0]]).toEqual([0, "p: Patroni on etcd, ttl 25s, async replication, 2 nodes"]);
  });

  it("drills as with the equivalent flags, which override the file", async () => {
    const typed = await json(
      "drill",
      "patroni",
      "--fault",
      "hostLoss",
      "--set",
      "ttl=25s",
      "--set",
      "loopWait=2s",
      "--set",
      "dcsMembers=2",
    );
    expect((await json("drill", "p", "--set", "loopWait=2s")).trials).toEqual(typed.trials);
  });

  it("gives the same result as the scenario that import writes", { tags: "deep" }, async () => {
    const folder = createTempFolder();
    await runHasim(["import", "p", "--out", "s.yaml"], files, folder);
    const { stdout } = await runHasim(["run", "s.yaml", ...QUICK, "--json"], {}, folder);
    expect(await json("run", "p", "--environment", "datacenter", "--scope", "cluster", ...QUICK)).toEqual(
      JSON.parse(stdout),
    );
  });

  it("replaces the DCS stub with the DCS's own file", async () => {
    const { scenario, leftOut } = await json("import", "onZoo", "zoo");
    expect(scenario).toMatch(/dependsOn:\s+- zookeeper/);
    expect(leftOut).toMatchObject([{ text: expect.stringContaining("Every outage of ZooKeeper counts in full") }]);
    expect((await json("drill", "onZoo", "zoo", "--service", "ZooKeeper")).platform).toBe("zookeeper");
  });

  it("drops the file's settings when another platform is chosen", async () => {
    expect((await json("run", "p", "--platform", "repmgr", ...QUICK)).understood).toContain("standby");
  });

  it("writes no password to a report or evidence file", async () => {
    const folder = createTempFolder();
    await runHasim(["drill", "p", "--evidence", "e.json", "--report", "r.html"], files, folder);
    for (const name of ["e.json", "r.html"]) {
      const kept = readFileSync(join(folder, name), "utf8");
      expect(kept).toContain("ttl: 25s");
      expect(kept).not.toContain("hunter2");
    }
  });

  it("quotes nothing from an unrecognized file", async () => {
    const { code, stdout } = await runHasim(["check", "x", "--json"], { x: "user: me\npassword: hunter2\nport: 1\n" });
    expect(code).toBe(2);
    expect(stdout).toContain("nor a supported config file");
    expect(stdout).not.toContain("hunter2");
  });

  it("quotes no password from a file that looks like a scenario", async () => {
    const { code, stdout } = await runHasim(["check", "x", "--json"], {
      x: "architecture: replication\nauth: {password: hunter2}\n",
    });
    expect(code).toBe(2);
    expect(stdout).not.toContain("hunter2");
  });

  it.each([
    ["an old code page", Buffer.from(`# Größe\n${patroni}`, "latin1")],
    ["UTF-16", Buffer.from(`\ufeff${patroni}`, "utf16le")],
  ])("reads %s", async (_, bytes) => {
    const folder = createTempFolder();
    writeFileSync(join(folder, "p"), bytes);
    expect((await runHasim(["import", "p"], {}, folder)).stdout).toContain("ttl: 25s");
  });

  it.each([
    [["import", "p.yml", "--out", "p.yml"], "is an input file, and --out would overwrite it"],
    [["run", "onZoo", "zoo", "--service", "order"], 'try "orders"'],
    [["run", "n+1", "--service", "web"], "but neither was given"],
    [["check", "p", "--diff", "zoo"], "is not a baseline"],
    [["drill", "p", "--set", "ttl=soon"], "--set ttl: "],
    [["verify", "p"], "not a scenario with expected values"],
    [["check", "p", "--rto", "soon"], "--rto"],
  ])("rejects %s", async (argv, message) => {
    const { code, stderr } = await runHasim(argv, { ...files, "p.yml": patroni });
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe("the environment of an imported scenario", () => {
  const findLine = (text: string, environment?: "server-room") =>
    /^environment: .*/m.exec(importFiles({ f: text }, environment && { environment }).scenario)?.[0];
  const onEc2 = zoo.replace("=b:", "=ip-10-0-0-2.ec2.internal:");
  const database = { engine: "postgres", multi_az: true };
  const resources = [{ address: "aws_db_instance.db", mode: "managed", type: "aws_db_instance", values: database }];
  const plan = JSON.stringify({ terraform_version: "1.9.0", values: { root_module: { resources } } });
  const node = (labels: string) => `apiVersion: v1\nkind: Node\nmetadata:\n  name: n\n  labels: {${labels}}\n`;

  it.each([
    ["a Terraform provider", plan, "cloud # f:1: cloud instances"],
    ["a host name", onEc2, "cloud # f:5: a cloud provider's host name"],
    ["an AWS zone", node("topology.kubernetes.io/zone: eu-west-1a"), "cloud # f:5: a cloud provider's zone"],
    [
      "a Google Cloud zone",
      node("topology.kubernetes.io/zone: europe-west4-b"),
      "cloud # f:5: a cloud provider's zone",
    ],
    ["a managed platform", node("kubernetes.azure.com/mode: user"), "cloud # f:5: a managed Kubernetes service"],
    ["a user-defined zone", node("topology.kubernetes.io/zone: basement"), "datacenter # assumed"],
    ["a comment", `# was on ip-10-0-0-2.ec2.internal\n${zoo}`, "datacenter # assumed"],
    ["backups in an object store", `${zoo}backup=b.s3.eu-west-1.amazonaws.com\n`, "datacenter # assumed"],
  ])("is inferred from %s", (_, text, expected) => {
    expect(findLine(text)).toContain(`environment: ${expected}`);
  });

  it("can be overridden", async () => {
    expect(findLine(onEc2, "server-room")).toContain("environment: server-room #");
    const { stdout } = await runHasim(["import", "zoo", "--environment", "none", "--out", "s.yaml"], files);
    expect(stdout).toMatch(/Environment +none \(set by --environment\)/);
    expect((await runHasim(["import", "zoo", "--environment", "moon"], files)).code).toBe(2);
    expect(() => findLine(zoo, "moon" as never)).toThrow('"moon" is not one of cloud, datacenter');
  });

  it("covers the loss of a region, which is otherwise listed as not modeled", () => {
    expect(importFiles({ plan }).scenario).not.toContain("whole region");
    expect(importFiles({ plan }, { environment: "none" }).scenario).toContain("whole region");
  });

  it("is not part of the model when a command reads the files directly", async () => {
    const { stdout } = await runHasim(["run", "n", ...QUICK, "--json"], { n: node("") });
    expect(JSON.parse(stdout).forecast).toMatchObject({ environment: "datacenter", isModeled: false });
  });
});

describe("findings", () => {
  it("set exit code 1, and appear in SARIF with their lines", async () => {
    const folder = createTempFolder();
    const shorter = { p: healthy.replace("ttl: 30", "ttl: 25") };
    expect((await runHasim(["check", "p", "--sarif", "f.sarif"], shorter, folder)).code).toBe(1);
    const physicalLocation = { artifactLocation: { uri: "p" }, region: { startLine: 12 } };
    expect(JSON.parse(readFileSync(join(folder, "f.sarif"), "utf8")).runs[0].results).toMatchObject([
      { ruleId: "setting-rewritten", level: "warning", locations: [{ physicalLocation }] },
    ]);
    expect((await runHasim(["check", "p", "--fail-on", "error"], {}, folder)).code).toBe(0);
  });

  it("suggest a timeout that meets the RTO once applied", () => {
    const [late] = reviewFiles({ p: healthy.replace("ttl: 30", "ttl: 120") }, "60s").findings;
    expect(late).toMatchObject({ code: "failover-exceeds-rto", line: 11, change: "ttl: 120 → 45" });
    // The leader key expires 75 s sooner, and nothing else changes.
    expect(late.effect.now.mean - late.effect.mended.mean).toBeCloseTo(75, 0);
    expect(reviewFiles({ p: healthy.replace("ttl: 30", "ttl: 45") }, "60s").findings).toEqual([]);
  });

  it("report that a paused cluster misses any RTO, also in a drill", async () => {
    const paused = { p: healthy.replace("ttl: 30", "pause: true") };
    expect(reviewFiles(paused, "10min").findings.map(({ code }) => code)).toEqual([
      "no-automatic-failover",
      "failover-exceeds-rto",
    ]);
    expect((await runHasim(["drill", "p"], paused)).stdout).toContain("Config error at p:11: No automatic failover.");
  });

  it("shared by several services are reported once, and again for a service queried alone", {
    tags: "deep",
  }, async () => {
    const deployment = (name) =>
      `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {template: {spec: {containers: [{image: x, ports: [{containerPort: 80}]}]}}}\n`;
    const k = ["a", "b"].map(deployment).join("---\n");
    const unprobed = async (...flags) =>
      JSON.parse((await runHasim(["check", "k", "--json", ...flags], { k })).stdout).review.findings.filter(
        ({ code }) => code === "no-probe",
      );
    expect(await unprobed()).toMatchObject([{ service: "a", text: expect.stringContaining("The same applies to b.") }]);
    expect(await unprobed("--service", "b")).toMatchObject([{ service: "b" }]);
  });

  it("the API throws the same errors as the command line reports", () => {
    expect(() => importFiles({})).toThrow(ScenarioError);
    expect(() => importFiles({ p: patroni.replace("25", "soon") })).toThrow("p:11:1 ttl");
  });
});
