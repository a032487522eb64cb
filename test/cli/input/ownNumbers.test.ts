// @module-tag deep
import { describe, expect, it } from "vitest";
import { capacity } from "../../../src/index.js";
import { parsePower } from "../../../src/input/units/power.js";
import { sampleCases } from "../../sampling.js";
import { runHasim } from "../runCli.js";

const FILES = {
  "vms.csv": `Name,vCPUs,Memory (GB),Storage (TB)\n${"abcd".replace(/./g, "$&,4,16,5\n")}`,
  // Two hosts of either model are N+1. The frugal one costs less in five years.
  "quotes.csv": `Name,Cores,Memory (GB),Price,Power (kW),Support per year
cheap,32,256,$10000,0.5,$5000
frugal,32,256,$20000,500 W,$0`,
  "pools.yaml": `stack:
  pools: {a: {cores: 32, memory: 256GB}, b: {cores: 32, memory: 256GB}}
  services: {x: {pool: a, cores: 4, memory: 16GB}, y: {pool: b, cores: 4, memory: 16GB}}
downtimeCost: $10000/h`,
  "backup.yaml": "architecture: single\ndataSize: 10TB\nbackup: {every: 24h, retention: 90d}",
  "known.yaml": "architecture: single\nmtbf: 99h\nmttr: 1h\nexpect: [{figure: availability, value: 98%}]",
};

const run = (command: string) => runHasim(command.split(" "), FILES);

async function ask(command: string) {
  const { code, stdout, stderr } = await run(`${command} --json`);
  expect(code, stderr).toBeLessThan(2);
  return { code, ...JSON.parse(stdout) };
}

const findCost = async (command: string): Promise<number> => (await ask(command)).assessment.infrastructureCost;
const LOAD = "capacity --demand 400/s --capacity-per-node 500/s";

describe("--set", () => {
  it("reaches the scenarios of check and verify", async () => {
    expect((await run("check backup.yaml --set backup.every=12h")).code).toBe(0);
    expect((await run("check backup.yaml --set backup.every=soon")).code).toBe(2);
    expect((await run("verify known.yaml")).code).toBe(1);
    expect((await run("verify known.yaml --set mtbf=49h")).code).toBe(0);
  });

  it("reaches the clusters of config files", async () => {
    const check = `check ${import.meta.dirname}/../../../scenarios/files/patroni.yml`;
    const usual = await ask(check);
    const slow = await ask(`${check} --set failover=30m`);
    expect(slow.review.assessment.downtimePerYear.cluster).toBeGreaterThan(
      2 * usual.review.assessment.downtimePerYear.cluster,
    );
  });
});

describe("prices", () => {
  it.each(sampleCases(2, ["run --arch single", "plan --arch single"]))(
    "%s takes the price of a server in three ways",
    async (command) => {
      const cost = await findCost(`${command} --server-price $22k`);
      expect(cost).toBeGreaterThan(await findCost(command));
      expect(await findCost(`${command} --host price=$22k`)).toBe(cost);
      expect(await findCost(`${command} --set prices.server=$22,000`)).toBe(cost);
    },
  );

  it.each([LOAD, "capacity vms.csv --host cores=64,memory=1TB"])("%s buys at that price", async (command) => {
    expect((await ask(`${command} --server-price $22k`)).purchase.orders[0]).toMatchObject({ hosts: 2, cost: 44_000 });
  });

  it.each(
    sampleCases(5, [
      "capacity vms.csv --quotes quotes.csv --downtime-cost €9000/h",
      "compare --arch single,active-passive --server-price $22k --downtime-cost €9000/h",
      "capacity vms.csv --quotes quotes.csv --host cores=32,memory=256GB,price=£9k",
      "plan vms.csv --survive site --quotes quotes.csv --downtime-cost €9000/h",
      `${LOAD} --budget €90k`,
    ]),
  )("%s advises a flag that works", async (command) => {
    const [advice] = /--exchange-rate \S+/.exec((await run(command)).stderr)!;
    const { code, stdout } = await run(`${command} ${advice}`);
    expect(code).toBe(0);
    expect(stdout).not.toContain("$");
  });

  it.each([
    "--exchange-rate 0.9",
    "--exchange-rate $1.1",
    "--exchange-rate 0EUR",
    "--server-price $22k --prices cloud",
    "--link 0Mbit/s",
    "--set needs.data.reduction=100%",
  ])("rejects %s", async (flags) => {
    expect(await run(`run --arch single ${flags}`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(flags.split(" ")[0]!),
    });
  });

  it.each(["10kW", "10000", "10000 W", "0.01MW", "10 kilowatts"])("reads %s as 10,000 W", (text) => {
    expect(parsePower(text)).toEqual({ value: 10_000 });
  });
});

describe("a budget in capacity", () => {
  const QUOTED = "capacity vms.csv --quotes quotes.csv --power-price $0.10 --budget";

  it.each([
    ["$40k", "frugal", 40_000, 0],
    ["$39k", "cheap", 20_000, 0],
    ["$19k", "cheap", 20_000, 1],
    ["$9k/y", "frugal", 2 * (20_000 / 5 + 0.5 * 0.1 * 8766), 0],
    ["$8k/y", "frugal", 2 * (20_000 / 5 + 0.5 * 0.1 * 8766), 1],
  ])("of %s chooses the %s quote", async (budget, model, cost, code) => {
    expect(await ask(`${QUOTED} ${budget}`)).toMatchObject({
      code,
      purchase: { model },
      budget: { cost: expect.closeTo(cost) },
    });
  });

  it("is shared by the pools of a stack", async () => {
    const { budget } = await ask("capacity pools.yaml --quotes quotes.csv --spares 1 --budget $65k");
    expect(budget).toMatchObject({ cost: 60_000, verdict: "met" });
  });

  it.each([
    [`${LOAD} --prices cloud --budget $1M`, ["rent"]],
    [`${LOAD} --host price=$8k --budget $1M/y`, ["power", "support"]],
    ["capacity vms.csv --host cores=64,memory=1TB,gpus=8 --budget $1M", ["gpus"]],
  ])("is inconclusive for %s", async (command, unpriced) => {
    expect(await ask(command)).toMatchObject({ code: 1, budget: { verdict: "inconclusive", unpriced } });
  });

  it.each(["", " --details"])("shows the excess%s", async (flag) => {
    for (const command of [`${QUOTED} $19k`, `${LOAD} --host price=$10k --budget $19k`])
      expect((await run(command + flag)).stdout).toContain("$1,000");
  });

  it("is an option of the library", () => {
    const load = "needs: {services: [{demand: 400/s, capacityPerNode: 500/s}]}";
    expect(capacity(load, {}, { host: "price=$8k", budget: "$15k" }).budget).toMatchObject({
      cost: 16_000,
      verdict: "missed",
    });
  });
});

describe("the link of one cluster", () => {
  // 5% of 20 TB a day, written in eight hours.
  const AVERAGE = 8e12 / 86_400;
  const DATA = "--data-size 20TB --rpo 15m";
  const PILOT = `run --arch single --recovery-strategy pilot-light --survive site ${DATA}`;

  it("loses as much as the last write of the peak waits", async () => {
    const { code, disasterRecovery } = await ask(`${PILOT} --link 200Mbit/s`);
    expect(code).toBe(1);
    expect(disasterRecovery.dataLoss).toBeCloseTo(1 + 8 * 3600 * ((3 * AVERAGE) / 200e6 - 1), 0);
  });

  it.each(
    sampleCases(4, [
      PILOT,
      `run --arch warm-standby ${DATA}`,
      `run --arch quorum --sites 3 --survive site ${DATA}`,
      `plan --survive site ${DATA}`,
    ]),
  )("%s misses on a slow link, unless the data shrinks", async (command) => {
    const { code, stdout } = await run(`${command} --link 50Mbit/s`);
    expect(code).toBe(1);
    expect(stdout).toContain("link-too-slow");
    expect((await run(`${command} --link 50Mbit/s --set needs.data.reduction=85%`)).code).toBe(0);
  });

  it("sends 15% of the data after a reduction of 85%, as for a whole site", async () => {
    const flags = "--link 50Mbit/s --set needs.data.reduction=85%";
    const { link } = (await ask(`${PILOT} ${flags}`)).disasterRecovery;
    expect(link.firstCopyTime).toBeCloseTo((0.15 * 8 * 20e12) / (50e6 - 0.15 * AVERAGE));
    const site = (await ask(`plan vms.csv ${flags}`)).disasterRecovery;
    expect(site.link.averageBitsPerSecond).toBeCloseTo((0.15 * 0.05 * 8 * site.storageBytes) / 86_400);
    expect(site.dailyChange.share).toBeCloseTo(0.05);
  });

  it("is not billed", async () => {
    const priced = `${PILOT} --set prices.siteLine=$10000/y`;
    // The 300 Mbit/s that would be bought cost 0.6 times the price of 1 Gbit/s.
    expect((await findCost(priced)) - (await findCost(`${priced} --link 1Gbit/s`))).toBeCloseTo(6000);
  });
});

describe("the daily change", () => {
  const RUN = "run backup.yaml --survive site --link 10Gbit/s --set prices.backupStorage=$100/y";

  it.each([
    [" --daily-change 20%", 0.2, 0.2],
    [" --daily-change 20% --set backup.dailyChange=1%", 0.2, 0.01],
  ])("with%s is %d on the link and %d in the backups", async (flags, onLink, retained) => {
    const { disasterRecovery, assessment } = await ask(RUN + flags);
    expect(disasterRecovery.link.averageBitsPerSecond).toBeCloseTo((8e13 * onLink) / 86_400);
    expect(assessment.infrastructureCost - (await findCost(`${RUN} --daily-change 0%`))).toBeCloseTo(
      0.5 * 100 * 10 * 90 * retained,
    );
  });
});
