import { expect, it } from "vitest";
import { formatRecoveryAnswer } from "../../src/report/answer/recoveryAnswer.js";
import { describeObligations } from "../../src/report/capacity/obligationText.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const FILES = {
  "vms.csv":
    "VM,Tier,Count,vCPU,RAM (GB),Disk (GB)\nad,Core,4,2,8,100\ndb,Gold,3,16,128,1800\nfiles,Bronze,40,4,16,310",
  "tiers.csv": "Tier,RTO,RPO\nCore,2h,1h\nGold,4h,5m\nBronze,5d,24h",
  "quotes.csv": "Model,Sockets,Cores,RAM (GB),Price\nSR635,1,48,768,$21900",
  "archive.csv": "Name,Count,CPUs,Memory (GB),Disk (TB)\narchive,12,2,16,2",
  "pool.yaml": `stack:
  pools: {p: {cores: 16, memory: 64GB}}
  services: {a: {pool: p, count: 20, cores: 2, memory: 8GB}}`,
};
const HOST = "--host cores=32,memory=384GB,storage=15TB,price=$17k";
const SITE = "plan vms.csv --tiers tiers.csv --restore-rate 600MB/s --daily-change 3% --quotes quotes.csv";

const print = async (command: string): Promise<string> =>
  (await runHasim(command.split(" "), FILES)).stdout.replace(/\s+/g, " ");
const compute = async (command: string) => JSON.parse(await print(`${command} --json`));
const listKinds = ({ obligations }) => obligations.map(({ kind }) => kind);

it("names the pools of an obligation, unless it holds for all", () => {
  const zones = { kind: "spreadOverZones", zones: 3 } as const;
  const groups = [
    { name: "a", purchase: { obligations: [zones, { kind: "restartVms" }] } },
    { name: "b", purchase: { obligations: [zones] } },
  ];
  expect(describeObligations(groups, "host")).toEqual([
    "Spread the hosts evenly over 3 zones.",
    expect.stringMatching(/^a: Turn on/),
  ]);
});

it.each([
  ["archive.csv", `${12 * 2} TiB`],
  ["vms.csv", `${(4 * 100 + 3 * 1800 + 40 * 310).toLocaleString("en-US")} GiB`],
])("prints the disks of %s as the sum of their column, %s", { tags: "deep" }, async (file, total) => {
  expect(await print(`capacity ${file} ${HOST}`)).toContain(`${total} of disk`);
});

it.each(
  sampleCases(4, [
    ["a pool", "capacity pool.yaml"],
    ["a load", "capacity --demand 900/s --capacity-per-node 300/s --scope cluster"],
    ["an inventory", "capacity vms.csv --quotes quotes.csv"],
    ["a plan", "plan vms.csv --quotes quotes.csv --rto 15m"],
  ]),
)("tells %s to use its zones and to place each later order", { tags: "deep" }, async (_, subject) => {
  const command = `${subject} --zones 3 --growth 25% --horizon 4y`;
  const { purchase } = await compute(command);
  expect(listKinds(purchase).slice(0, 2)).toEqual(["orderMore", "spreadOverZones"]);
  const later = purchase.orders.slice(1).map(({ hosts }) => `${hosts} (more )?in [\\d.]+ \\w+`);
  for (const text of [await print(command), await print(`${command} --details`)]) {
    expect(text).toMatch(new RegExp(`order ${later.join("(,| and) ")}\\.`));
    expect(text).toMatch(/Spread the \w+ evenly over 3 zones/);
  }
});

it("gives a pool without a quote its order and its cost", { tags: "deep" }, async () => {
  const { purchase } = await compute("capacity pool.yaml");
  expect(await print("capacity pool.yaml")).toMatch(new RegExp(`Buy ${purchase.hosts} hosts now,? for \\$\\d`));
});

it("has the order of a recovery in its answer, and says why the cheaper cloud lost", {
  tags: "deep",
}, async () => {
  const result = await compute(SITE);
  const plan = result.disasterRecovery;
  const text = formatRecoveryAnswer(result, { color: false, width: 80 }).replace(/\s+/g, " ");
  expect(listKinds(plan)).toEqual(["provideHosts", "provideLink", "replicate", "backUpMoreOften", "declareByRule"]);
  expect(text).toContain(`You pay $${(plan.hosts * 21_900).toLocaleString("en-US")} now`);
  expect(text).toContain(`Buy ${plan.hosts} hosts (SR635) for the second site`);
  expect(text).toContain(`Get a ${plan.link.bitsPerSecond / 1e6} Mbit/s link.`);
  expect(text).toMatch(/Back up Bronze every 12h\. Write a rule to declare a disaster in 15m\./);
  expect(plan.costPerYearInCloud).toBeLessThan(plan.costPerYear);
  expect(text).toMatch(/A cloud would cost .* because you gave its hosts/);
  expect(await print(`${SITE} --owned 1`)).toContain(`Buy ${plan.hosts - 1} more host`);
});
