// What a product's name brings. The expected values are those of its manual.

import { describe, expect, it } from "vitest";
import { explainDesignLimit } from "../../src/study/platform/designLimits.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";
import { parseValidScenario } from "../scenario/fixtures.js";

const run = (command: string) => runHasim(command.split(" "));
const ask = async (command: string) => JSON.parse((await run(`${command} --json`)).stdout);

/** RDS uploads its logs every five minutes, and an upload is assumed to take ten seconds. */
const AGE_OF_LOGS = 310;

describe("a managed database", () => {
  it.each([
    ["aurora", "0s", "met"],
    ["rds", "{node: 0s, storage: any}", "met"],
    // An EBS volume can be lost.
    ["rds", "0s", "missed"],
    ["rds", "6m", "met"],
  ])("one instance of %s with an RPO of %s: %s", (platform, rpo, verdict) => {
    const result = evaluateLongRun(`platform: ${platform}\nnodes: 1\nobjectives: {rpo: ${rpo}}`);
    expect(result.rpo!.verdict).toBe(verdict);
  });

  it("loses the volume of RDS at the rate that AWS states for EBS, and all data with it if backups are off", () => {
    const { storage } = parseValidScenario("platform: rds\nnodes: 1").spec;
    expect((365.25 * 86400) / storage!.life.mean).toBeCloseTo(0.002, 6);
    const result = evaluateLongRun("platform: rds\nnodes: 1\nbackup: no\nobjectives: {rpo: 1d}");
    expect(result.rpo!.causes.storage!.from).toBe("nothing");
  });

  it.each(["rds", "aurora"])(
    "%s restores corrupted data to a point in time, whatever backup it has besides",
    (name) => {
      const text = `platform: ${name}\ncorruption: {}\ndataSize: 40GB\nbackup: {every: 7d}\nobjectives: {rpo: {corruption: 10m}}`;
      const { spec } = parseValidScenario(text);
      // Half an hour, and 40 GB at 100 MB/s.
      expect(spec.corruption!.mended.mean).toBeCloseTo(1800 + 400, 3);
      const { rpo } = evaluateLongRun(text);
      expect(rpo!.byClass!.corruption!.causes.corruption!.longest).toBe(AGE_OF_LOGS);
    },
  );

  it.each(sampleCases(2, ["rds", "aurora"]))(
    "the backups of %s outlive a zone, but not the region",
    { tags: "deep" },
    async (name) => {
      const lose = async (place: string) =>
        (await ask(`run --platform ${name} --nodes 1 --survive ${place}`)).answer.siteIsLost.dataLossSeconds;
      expect(await lose("zone")).toBeLessThanOrEqual(AGE_OF_LOGS);
      expect(await lose("zone")).not.toBeNull();
      expect(await lose("region")).toBeNull();
    },
  );

  it.each(sampleCases(2, ["rds", "aurora"]))(
    "the table of one instance of %s loses nothing with it",
    { tags: "deep" },
    async (name) => {
      const { failureTable } = await ask(`drill --platform ${name} --nodes 1 --fault all`);
      expect(failureTable.find(({ fault }) => fault === "server").dataLoss).toBe(0);
    },
  );

  it.each([
    ["rds", 7],
    ["aurora", 1],
  ])("%s keeps its backups for %i days, and lists that once", (name, days) => {
    const { spec, assumptions } = parseValidScenario(`platform: ${name}`);
    expect(spec.backup.retention).toBe(days * 86400);
    expect(assumptions.filter(({ what }) => what === "backup.retention")).toHaveLength(1);
  });

  it.each(sampleCases(2, ["--platform aurora", "--set needs.constraints.platforms=[aurora]"], 1))(
    "a plan with %s restores one instance to a point in time, and names the time to notice apart",
    { tags: "deep" },
    async (platform) => {
      const { answer } = await ask(`plan ${platform} --data-size 40GB --rto corruption=3h --rpo corruption=10m`);
      expect([answer.servers, answer.verdict]).toEqual([1, "met"]);
      expect(answer.warnings.map(({ code }) => code)).toContain("assumed-point-in-time-restore");
    },
  );

  it("fails over within 35s as a Multi-AZ DB cluster of RDS, and within 120s with one standby", () => {
    const readLongest = (nodes: number) =>
      (parseValidScenario(`platform: rds\nnodes: ${nodes}`).platform!.settings as { to: number }).to;
    expect([2, 3].map(readLongest)).toEqual([120, 35]);
  });
});

it("a Multi-AZ DB cluster of RDS needs a reader to commit", { tags: "deep" }, async () => {
  const { failureTable } = await ask("drill --platform rds --nodes 3 --fault all");
  const outcomes = Object.fromEntries(failureTable.map(({ fault, outcome }) => [fault, outcome]));
  expect(outcomes).toMatchObject({ server: "fails-over", "two-at-once": "stops" });
});

it("an async replica does not give a cloud server an RPO of zero for a lost volume", { tags: "deep" }, async () => {
  const line = "run --arch single --prices cloud --recovery-strategy pilot-light --rpo";
  expect([(await run(`${line} 0s`)).code, (await run(`${line} 1m`)).code]).toEqual([1, 0]);
});

it("a cluster that declines a backup loses all data with its storage", () => {
  const judge = (backup: string) =>
    evaluateLongRun(`platform: pacemaker\nstorage: san\n${backup}\nobjectives: {rpo: 2d}`).rpo!.verdict;
  expect(["backup: yes", "backup: no"].map(judge)).toEqual(["met", "missed"]);
});

it.each([
  ["--platform sql-server --nodes 9 --set commit=synchronous --set requiredSecondaries=6", 2],
  ["--platform kafka --nodes 3 --set replicationFactor=5", 1],
])("%s does not pass", async (flags, code) => {
  expect((await run(`drill ${flags} --rto 5m --trials 100`)).code).toBe(code);
});

describe("what a product cannot have", () => {
  it.each([
    ["rds", "--nodes", "4", "3"],
    ["aurora", "--nodes", "17", "16"],
    ["mongodb", "--nodes", "9", "7"],
    ["windows", "--nodes", "70", "64"],
    ["vsphere", "--nodes", "120", "96"],
    ["sql-server", "--nodes", "10", "9"],
    ["innodb-cluster", "--nodes", "11", "9"],
    ["etcd", "--quorum", "none", "majority"],
    ["cockroachdb", "--quorum", "none", "majority"],
    ["zookeeper", "--quorum", "dynamic", "majority"],
    ["mongodb", "--quorum", "autopilot", "majority"],
  ])("%s refuses %s %s, and accepts %s", async (platform, flag, value, fix) => {
    const { code, stderr } = await run(`drill --platform ${platform} --fault all ${flag} ${value}`);
    expect(code).toBe(2);
    expect(stderr).toMatch(new RegExp(`^${flag}: .*${value}.*try "${fix}"`));
    expect(() => parseValidScenario(`platform: ${platform}\n${flag.slice(2)}: ${fix}`)).not.toThrow();
  });

  it.each(["platform: aurora\nbackup: no", "platform: etcd\nnodes: 3\nquorum: {noQuorumPolicy: ignore}"])(
    "%j is refused at its line",
    async (text) => {
      const { code, stderr } = await runHasim(["run", "a.yaml"], { "a.yaml": text });
      expect([code, stderr]).toEqual([2, expect.stringMatching(/a\.yaml:[23]:\d+ .*remove it/)]);
    },
  );

  it.each([
    ["platform: sql-server\nquorum: {policy: votequorum, twoNode: true}", true],
    ["platform: rds\narchitecture: n+1\nnodes: 4", true],
    ["platform: pacemaker\nquorum: {policy: votequorum, twoNode: true}", false],
    ["platform: rds", false],
  ])("%j is beyond its platform: %s", (text, isBeyond) => {
    expect(explainDesignLimit(parseValidScenario(text)) !== undefined).toBe(isBeyond);
  });

  it.each([
    "platform: pacemaker\nquorum: none",
    "platform: consul\nquorum: autopilot",
    "platform: windows\nquorum: dynamic",
    "platform: rds\narchitecture: warm-standby\nnodes: 4",
  ])("%j is accepted", (text) => {
    expect(() => parseValidScenario(text)).not.toThrow();
  });
});

it.each([
  ["platform: keepalived", "stateless"],
  ["platform: haproxy\narchitecture: active-active", "stateless"],
  ["platform: keepalived\nstate: stateful", "stateful"],
  ["platform: keepalived\nreplication: {mode: async}", "stateful"],
  // Otherwise the target would be met by an assumption.
  ["platform: keepalived\nobjectives: {rpo: 0s}", "stateful"],
  ["platform: pacemaker", "stateful"],
])("%j is %s", (text, state) => {
  expect(parseValidScenario(text).state).toBe(state);
});

it("a SQL Server pair without a witness waits for the repair of either node in half of the cases", {
  tags: "deep",
}, async () => {
  const { failureTable, warnings } = await ask("drill --platform sql-server --fault all --witness none --rto 4h");
  for (const row of failureTable.filter(({ fault }) => fault === "server" || fault === "standby")) {
    expect([row.outcome, row.rto.verdict]).toEqual(["stops", "missed"]);
    // Four standard errors of a share in 2,000 trials.
    expect(Math.abs(row.outcomeShare - 0.5)).toBeLessThan(0.045);
  }
  expect(warnings.map(({ code }) => code)).not.toContain("assumed-outside-vote");
});

it("CockroachDB on six nodes rides out the outage of one of three zones, unless it has no localities", {
  tags: "deep",
}, () => {
  const sites =
    "[{name: a, kind: zone, nodes: 2, mtbf: 1y, mttr: 10h}, {name: b, kind: zone, nodes: 2}, {name: c, kind: zone, nodes: 2}]";
  const measure = (settings: string) =>
    evaluateLongRun(`platform: {name: cockroachdb, settings: ${settings}}\nsites: ${sites}\nscope: cluster`, {
      method: "crude",
      replications: 30,
    }).downtimePerYear.mean!;
  expect(measure("{}")).toBeLessThan(0.5 * 3600);
  expect(measure("{zoneAware: false}")).toBeGreaterThan(9 * 3600);
});

it.each(sampleCases(2, ["region=24h region=48h", "region=3h region=5m"]))(
  "a cloud instance is replaced and keeps its volume, so one is enough for %s",
  { tags: "deep" },
  async (targets) => {
    const [rto, rpo] = targets.split(" ");
    const { answer } = await ask(
      `plan --prices cloud --survive region --rto node=15m,${rto} --rpo node=0s,storage=any,${rpo}`,
    );
    expect([answer.choice, answer.verdict, answer.serverFails.dataLossSeconds]).toEqual(["dr", "met", 0]);
  },
);

it("a run says where it assumes the replicas, if a zone can fail", { tags: "deep" }, async () => {
  const { warnings } = await ask("run --platform cassandra --nodes 6 --zones 3 --set consistency=quorum");
  expect(warnings.map(({ code }) => code)).toContain("assumed-place");
});
