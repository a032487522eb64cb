// @module-tag deep
// One system gets one verdict on its RTO and RPO, from every command.

import fc from "fast-check";
import { expect, it } from "vitest";
import { formatJudgedDuration } from "../../src/input/units/duration.js";
import { runHasim } from "../cli/runCli.js";
import { choosePlan } from "../corpus/answerPlan.js";
import { sampleCases } from "../sampling.js";

async function ask(command, scenario) {
  const files = scenario ? { "s.yaml": JSON.stringify(scenario) } : {};
  const { stdout, stderr } = await runHasim([...command.split(" "), "--json"], {
    ...files,
    "vm.csv": "Name,CPUs,Memory (GB),Disk (GB)\ndb,32,256,931.3\n",
  });
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

const listVerdicts = ({ assessment }) => assessment.targets.map(({ verdict }) => verdict);

const designs = fc.constantFrom(
  { architecture: "single" },
  { architecture: "single", state: "stateless" },
  { architecture: "backup-and-restore" },
  { architecture: "active-passive", storage: { kind: "san" } },
  { architecture: "active-passive", replication: { mode: "async", lag: "5m" } },
  { architecture: "active-passive", coverage: "70%" },
  { architecture: "active-active", state: "stateless", detection: "5m" },
);
const systems = fc.sample(
  fc.tuple(
    designs,
    fc.constantFrom("1y", "10y"),
    fc.constantFrom("10s", "3m", "3d"),
    fc.constantFrom("1s", "1h", "2d"),
  ),
  { numRuns: 3 },
);

it.each(systems)("%j with an MTBF of %s, an RTO of %s and an RPO of %s", async (design, mtbf, rto, rpo) => {
  const service = { ...design, mtbf };
  const objectives = { rto, rpo, compliance: "90%" };
  const cluster = { ...service, objectives };
  const inStack = { stack: { services: { service } }, objectives };
  const alone = await ask("run s.yaml", cluster);
  expect(listVerdicts(alone)).not.toContain("inconclusive");
  const stacked = await ask("run s.yaml", inStack);
  expect(listVerdicts(stacked)).toEqual(listVerdicts(alone));
  expect(listVerdicts((await ask("compare s.yaml s.yaml", cluster)).results[0])).toEqual(listVerdicts(alone));

  const server = alone.failureTable.find(({ cause }) => cause === "node");
  const [drilled] = (await ask("drill s.yaml", cluster)).failureTable;
  expect([drilled.rto, drilled.rpo]).toEqual([server.rto, server.rpo]);

  for (const [scenario, { failureTable }] of [
    [cluster, alone],
    [inStack, stacked],
  ]) {
    if (failureTable.some(({ recoveryTime }) => recoveryTime === null)) continue;
    const print = (key) => formatJudgedDuration(Math.max(...failureTable.map((row) => row[key])));
    const again = await ask("run s.yaml", {
      ...scenario,
      objectives: { rto: print("recoveryTime"), rpo: print("dataLoss") },
    });
    expect(listVerdicts(again)).toEqual(["met", "met"]);
  }
});

it("the times that a plan prints get the same plan", async () => {
  const plan = (rto) => choosePlan(`plan --survive site --rpo 5m --data-size 4TB --rto ${rto}`);
  const first = await plan("node=1m,site=4h");
  const print = (cause) =>
    formatJudgedDuration(first.failureTable.find((row) => row.cause === cause).recoveryTime).replace(" ", "");
  const again = await plan(`node=${print("node")},site=${print("site")}`);
  expect(again.outcome.chosen.candidate.id).toBe(first.outcome.chosen.candidate.id);
});

it("a plan accepts a single server for a share of years, as a run does", async () => {
  const scenario = { objectives: { rto: "1h", compliance: { years: "90%" } } };
  expect(listVerdicts(await ask("run s.yaml --arch single", scenario))).toEqual(["met"]);
  expect(listVerdicts(await ask("plan s.yaml --architectures single --waive backup,storage", scenario))).toEqual([
    "met",
  ]);
});

it("a target for the site is judged without --survive", async () => {
  const { results } = await ask("compare --arch active-passive,warm-standby --rto node=2m,site=4h");
  expect(results.map(listVerdicts)).toEqual([
    ["met", "missed"],
    ["met", "met"],
  ]);
});

it("today's stack does not have the backup that its plan adds", async () => {
  const { localChanges } = await ask("plan s.yaml --survive site --rpo 30h", {
    stack: { services: { db: { architecture: "single" } } },
  });
  expect(localChanges.today.targets.map(({ met }) => met)).toEqual([false]);
});

it.each(["13d", "25d"])("an RTO of %s after ransomware is met only on the joint chance", async (rto) => {
  const { ransomware } = (await ask(`plan vm.csv --survive ransomware --rto ransomware=${rto}`)).disasterRecovery;
  const [{ chanceOfRto, verdict }] = ransomware.tiers;
  expect(chanceOfRto).toBeLessThan(1 - ransomware.noCleanCopy);
  expect([verdict, chanceOfRto >= 0.9]).toEqual(rto === "13d" ? ["missed", false] : ["met", true]);
});

it.each(sampleCases(3, [1, 2, 5]))("a drill with seed %i does not pass an RTO below the true p95", async (seed) =>
  expect((await ask(`drill --arch single --state stateless --rto 21h --seed ${seed}`)).passed).toBe(false),
);

it("a drill that misses only its default share says so", async () => {
  const { verdict, warnings } = await ask("drill --arch active-passive --safeguards false --rto 60s");
  expect([verdict, ...warnings.map(({ code }) => code)]).toEqual(["missed", "drill-percentile"]);
});

it("two faults at once are one outage", async () => {
  const fault = { at: "1m", kind: "shutdown", target: "one", for: "3h" };
  const { timeToRecover, faults } = await ask("drill s.yaml", {
    architecture: "quorum",
    nodes: 3,
    experiment: { lasts: "2h", trials: 20, faults: [fault, fault] },
  });
  expect(timeToRecover.count).toBe(20);
  expect(timeToRecover.p5.mean).toBeGreaterThanOrEqual(3 * 3600);
  expect(faults.map(({ recoveredAfter }) => recoveredAfter >= 3 * 3600)).toEqual([true, true]);
});

it("a latency on GPU hosts needs the time of a request", async () => {
  const run = (requests) =>
    ask("run s.yaml --host gpus=4 --method monte-carlo --runs 20", {
      architecture: "active-active",
      nodes: 7,
      service: { demand: "420/s", capacityPerNode: "95/s" },
      requests,
    });
  expect(listVerdicts(await run({ p99: "300ms" }))).toEqual(["inconclusive"]);
  expect(listVerdicts(await run({ p99: "300ms", concurrency: 2 }))).toEqual(["met"]);
});

it("a pair with a sync replica is no single point of failure", async () => {
  const db = { architecture: "active-passive", replication: { mode: "sync" } };
  expect((await ask("run s.yaml", { stack: { services: { db } } })).singlePoints).toEqual([]);
});
