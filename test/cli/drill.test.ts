// @module-tag deep
import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { runHasim } from "./runCli.js";

const folder = (name: string) => fileURLToPath(new URL(`../../scenarios/${name}/`, import.meta.url));
const listScenarios = (name: string) =>
  readdirSync(folder(name))
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => folder(name) + file);

const kill = ["drill", "--platform", "etcd", "--fault", "kill"];

const ETCD_CLIENTS = ["clients.silenceTo", "clients.retry"];

describe("hasim drill", () => {
  it.concurrent("needs no file, and gives identical output for the same seed", async () => {
    const run = (seed: string) => runHasim([...kill, "--trials", "200", "--seed", seed, "--json"]);
    const [a, again, b] = await Promise.all([run("a"), run("a"), run("b")]);
    expect(a.code).toBe(0);
    expect(again.stdout).toBe(a.stdout);
    expect(b.stdout).not.toBe(a.stdout);
    const result = JSON.parse(a.stdout);
    expect(result).toMatchObject({
      platform: "etcd",
      fault: "kill",
      trials: { count: 200 },
      seed: "a",
      passed: true,
      thresholds: [],
    });
    const own = ["members", "heartbeat", "election", "preVote", "roundTrip"];
    expect(Object.keys(result.settings)).toEqual([...own, "clients"]);
    expect(result.assumptions.map(({ what }: { what: string }) => what)).toEqual([...own, ...ETCD_CLIENTS]);
  });

  it.concurrent("injects a host loss by default, or a partition with --for, and lists the other faults", async () => {
    const patroni = ["drill", "--platform", "patroni", "--trials", "20"];
    const [text, implied, explicit, temporary, inFile] = await Promise.all([
      runHasim([...patroni, "--details"]),
      runHasim([...patroni, "--json"]),
      runHasim([...patroni, "--fault", "hostLoss", "--json"]),
      runHasim([...patroni, "--for", "5s", "--json"]),
      runHasim([...patroni, "s.yaml", "--json"], { "s.yaml": "drill: {platform: etcd, fault: kill}\n" }),
    ]);
    expect(text.stdout).toMatch(/^Patroni: the primary's host fails\n\nClients recover in/);
    expect(text.stdout).toMatch(/default fault is hostLoss\. Choose another with --fault: kill,[\s\S]*dcsCut\./);
    expect(implied.stdout).toBe(explicit.stdout);
    // A history matches its entries by this title.
    expect(JSON.parse(implied.stdout).scenario).toBe("patroni, hostLoss");
    expect([temporary, inFile].map(({ stdout }) => JSON.parse(stdout).fault)).toEqual(["partition", "kill"]);
  });

  it("has a default fault that every platform models", () => {
    for (const { faults } of Object.values(PLATFORM_REGISTRY)) expect(faults).toContain("hostLoss");
  });

  it.concurrent("accepts individual settings, including nested ones", async () => {
    const [etcd, ring] = await Promise.all([
      runHasim([...kill, "--set", "heartbeat=500ms", "--set", "election=5s", "--trials", "50", "--json"]),
      runHasim([
        "drill",
        "--platform",
        "pacemaker",
        "--fault",
        "kill",
        "--set",
        "ring.token=1s",
        "--trials",
        "50",
        "--json",
      ]),
    ]);
    const { settings, timeToDetect, assumptions } = JSON.parse(etcd.stdout);
    expect(settings).toMatchObject({ members: 3, heartbeat: 0.5, election: 5, preVote: true });
    expect(timeToDetect.p5.mean).toBeGreaterThan(4.5);
    expect(assumptions.map(({ what }: { what: string }) => what)).toEqual([
      "members",
      "preVote",
      "roundTrip",
      ...ETCD_CLIENTS,
    ]);
    expect(JSON.parse(ring.stdout).settings.ring).toMatchObject({ token: 1, nodes: 3 });
  });

  it.concurrent("exits with 1 if a threshold fails, and writes JUnit XML", async () => {
    const args = [...kill, "--trials", "300", "--threshold", "ttr p99 < 1s", "--threshold", "ttd max < 1h"];
    const junit = join(mkdtempSync(join(tmpdir(), "hasim-junit-")), "drill.xml");
    const { code, stdout } = await runHasim([...args, "--junit", junit]);
    expect(code).toBe(1);
    expect(stdout).toMatch(/✗ ttr p99 < 1s/);
    expect(stdout).toMatch(/✓ ttd max < 1h/);
    expect(readFileSync(junit, "utf8")).toContain('tests="2" failures="1"');
  });

  it.concurrent("runs a scenario file, with flags overriding it", async () => {
    const file = `${folder("drills")}sentinel-default-timeout.yaml`;
    const [asIs, sooner] = await Promise.all([
      runHasim(["drill", file, "--json"]),
      runHasim(["drill", file, "--set", "downAfter=5s", "--rto", "10s", "--trials", "100", "--json"]),
    ]);
    expect([asIs.code, JSON.parse(asIs.stdout).thresholds[0].expression]).toEqual([1, "ttrClients p95 < 30s"]);
    expect([sooner.code, JSON.parse(sooner.stdout).thresholds[0].expression]).toEqual([0, "ttrClients p95 < 10s"]);
  });

  it.concurrent("reports when clients recover, using their own settings, and applies the RTO to them by default", async () => {
    const args = ["drill", "--platform", "keepalived", "--fault", "stop", "--rto", "1s"];
    const slow = [...args, "--set", "clients.retry=10s"];
    const [clients, server, wrong] = await Promise.all([
      runHasim([...slow, "--json"]),
      runHasim([...slow, "--rto-at", "server", "--json"]),
      runHasim([...args, "--set", "clients.retryMost=500ms", "--set", "clients.rety=1s"]),
    ]);
    const held = JSON.parse(clients.stdout);
    const loose = JSON.parse(server.stdout);
    expect([clients.code, server.code]).toEqual([1, 0]);
    expect([held.rto, loose.rto]).toEqual([
      { objective: 1, at: "clients" },
      { objective: 1, at: "server" },
    ]);
    expect(held.trials.ttrClients).toEqual(loose.trials.ttrClients);
    // The skew time, plus one retry every 10 s.
    expect(Math.abs(held.trials.ttrClients.mean.mean - 5.609)).toBeLessThan((5 * 10) / Math.sqrt(12 * 1000));
    expect(wrong.code).toBe(2);
    expect(wrong.stderr).toContain('clients.rety: unknown key; try "retry"');
  });

  it.concurrent("reports the settings that the platform changes, and uses the changed values", async () => {
    const patroni = ["drill", "--platform", "patroni", "--fault", "kill"];
    const args = [...patroni, "--set", "ttl=1s", "--set", "loopWait=1s", "--set", "retryTimeout=0s"];
    const [text, json] = await Promise.all([runHasim(args), runHasim([...args, "--json"])]);
    expect(text.stdout).toMatch(
      /Patroni: .*retryTimeout is adjusted from 0s to 3s[\s\S]*ttl is adjusted from 1s to 20s/,
    );
    const { settings, settingChanges, timeToRecover } = JSON.parse(json.stdout);
    expect(settings).toMatchObject({ ttl: 20, loopWait: 1, retryTimeout: 3 });
    expect(settingChanges[1]).toEqual({
      name: "ttl",
      given: 1,
      used: 20,
      unit: "s",
      why: "ttl must be at least 20s",
      source: expect.stringMatching(/^Patroni 3\.2 and later, patroni\/config\.py/),
    });
    // The lease expires after 19 to 20 s, scans run every half second, and promotion takes 0.1 to 0.3 s.
    expect(Math.abs(timeToRecover.mean.mean - 19.95)).toBeLessThan(0.1);
  });

  it.concurrent("temporarily cuts a healthy primary off from etcd", async () => {
    const cut = ["drill", "--platform", "patroni", "--fault", "dcs-cut", "--for", "14.8s", "--json"];
    const set = (...settings: string[]) => settings.flatMap((setting) => ["--set", setting]);
    const [short, long] = await Promise.all([
      runHasim([...cut, ...set("ttl=30s", "loopWait=10s", "retryTimeout=30s")]),
      runHasim([...cut, ...set("ttl=60s", "loopWait=10s", "retryTimeout=20s")]),
    ]);
    const demoted = JSON.parse(short.stdout);
    const ridden = JSON.parse(long.stdout);
    expect(demoted).toMatchObject({ fault: "dcsCut", lasts: 14.8, unharmed: 0, notRecovered: 0 });
    expect(Math.abs(demoted.serviceDown.mean.mean - 12)).toBeLessThan(1);
    expect(ridden).toMatchObject({ unharmed: 1000, settingChanges: [], serviceDown: { max: 0 } });
  });

  it.concurrent("run also warns about changed settings", async () => {
    const args = ["run", "--arch", "active-passive", "--platform", "patroni", "--set", "ttl=1s", "--runs", "20"];
    const [text, json] = await Promise.all([runHasim(args), runHasim([...args, "--json"])]);
    expect(text.stdout).toMatch(/Warning: Patroni: ttl is adjusted from 1s to 20s/);
    expect(
      JSON.parse(json.stdout)
        .settingChanges.map(({ name }: { name: string }) => name)
        .sort(),
    ).toEqual(["loopWait", "retryTimeout", "ttl"]);
  });

  it.concurrent("models lists a platform's settings with their sources", async () => {
    const { stdout } = await runHasim(["models", "platforms.etcd", "--json"]);
    const ids = JSON.parse(stdout).map(({ id }: { id: string }) => id);
    const { rules } = JSON.parse(stdout).find(({ id }: { id: string }) => id === "platforms.etcd.election");
    expect(rules).toContainEqual({
      otherwise: "refused",
      why: "--election-timeout must be at most 50s",
      source: expect.stringContaining("embed/config.go"),
    });
    expect(ids).toEqual(
      ["release", "members", "heartbeat", "election", "preVote", "roundTrip", ...ETCD_CLIENTS].map(
        (name) => `platforms.etcd.${name}`,
      ),
    );
  });
});

describe("hasim verify on drills", () => {
  it.concurrent.each(["measured", "drills"])("passes scenarios/%s", async (name) => {
    const { code, stdout, stderr } = await runHasim(["verify", ...listScenarios(name), "--json"]);
    const misses = JSON.parse(stdout).files.flatMap(
      ({ file, checks }: { file: string; checks: { verdict: string }[] }) =>
        checks.filter(({ verdict }) => verdict !== "pass").map((check) => ({ file, ...check })),
    );
    expect(misses).toEqual([]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  });

  it.concurrent("fails a wrong expected value", async () => {
    const text =
      "drill: {platform: keepalived, fault: stop, trials: 50}\nexpect: [{figure: timeToRecover.p50, between: [1s, 2s]}]\n";
    const { code, stdout } = await runHasim(["verify", "s.yaml"], { "s.yaml": text });
    expect(code).toBe(1);
    expect(stdout.replace(/\s+/g, " ")).toContain(
      "Missed timeToRecover.p50 (simulated, expected 1 to 2): 0.6094 is outside the range",
    );
  });
});

const drill = "drill: {platform: etcd, fault: kill}\n";
const INVALID_CASES: [what: string, words: string[], files: Record<string, string>, says: RegExp][] = [
  [
    "nothing to inject a fault into",
    ["drill"],
    {},
    /^--platform: is missing; pass a scenario, a config file or --arch/m,
  ],
  [
    "an unknown platform",
    ["drill", "--platform", "etdc", "--fault", "kill"],
    {},
    /^--platform: unknown platform "etdc".*try "etcd"/m,
  ],
  [
    "several settings that the platform rejects, reported together",
    ["drill", "--platform", "aws-alb", "--fault", "kill", "--set", "interval=4s", "--set", "unhealthy=1"],
    {},
    /^--set interval: 4s is rejected.*try "5s"\n--set\b.*timeout 5s, the default, is rejected.*try "timeout: 4s"/m,
  ],
  [
    "a duration for a fault that takes none",
    ["drill", "--platform", "patroni", "--fault", "kill", "--for", "3s"],
    {},
    /^--for: the kill fault is permanent, .*the faults that can are dcsCut/m,
  ],
  [
    "a fault that the platform does not model",
    ["drill", "--platform", "etcd", "--fault", "parentKill"],
    {},
    /^--fault: "parentKill" is not one of kill/m,
  ],
  ["a wrong unit", [...kill, "--set", "heartbeat=3 parsec"], {}, /^--set heartbeat: "3 parsec" is not a duration/m],
  ["an unknown setting", [...kill, "--set", "hartbeat=1s"], {}, /^--set hartbeat: unknown key; try "heartbeat"/m],
  [
    "a setting without a value",
    [...kill, "--set", "heartbeat"],
    {},
    /^--set: "heartbeat" is not in the form name=value/m,
  ],
  [
    "contradictory settings",
    [...kill, "--set", "election=50ms"],
    {},
    /^--set election: 50ms is rejected: .*at least 5 times --heartbeat-interval.*try "500ms"/m,
  ],
  ["an invalid threshold", [...kill, "--threshold", "ttr below 1s"], {}, /^--threshold: .*is not a threshold/m],
  ["an invalid number of trials", [...kill, "--trials", "many"], {}, /^--trials: must be a number/m],
  [
    "an unknown setting in a file",
    ["drill", "s.yaml"],
    { "s.yaml": "drill:\n  platform: etcd\n  fault: kill\n  settings: {hb: 1s}\n" },
    /^s\.yaml:4:14 drill\.settings\.hb: unknown key/m,
  ],
  ["a scenario without a drill", ["drill", "s.yaml"], { "s.yaml": "needs: {}\n" }, /^s\.yaml: has nothing to drill/m],
  [
    "a drill run as a cluster",
    ["run", "s.yaml"],
    { "s.yaml": drill },
    /^s\.yaml:1:1 architecture: is missing; this scenario describes only a drill/m,
  ],
];

describe("invalid input gets a one-sentence error with its location, exit code 2 and no other output", () => {
  for (const [what, args, files, pattern] of INVALID_CASES) {
    it.concurrent(what, async () => {
      const { code, stdout, stderr, files: left } = await runHasim(args, files);
      expect(stderr).toMatch(pattern);
      expect(stderr).not.toMatch(/^\s+at /m);
      expect({ code, stdout, left }).toEqual({ code: 2, stdout: "", left: Object.keys(files) });
    });
  }
});
