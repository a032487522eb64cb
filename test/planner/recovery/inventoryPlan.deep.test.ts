// @module-tag deep
import { resolve } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { sumBy } from "../../../src/kernel/collections.js";
import { recoveryPlanResultSchema } from "../../../src/results/recoveryPlanResultSchema.js";
import { stackPlanResultSchema } from "../../../src/results/stackPlanResultSchema.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { buy, HOST, listHosts, planAll, SIXTY, TEN, targets, toInventory, vms } from "../sizing/hostDesigns.js";

const BOTH = targets("{node: 15m, region: 9h}");
const OFFICE = resolve("scenarios/inventory/office.csv");

it("gives ten VMs two mirrored hosts and a witness, and calls the host assumed", () => {
  const overrides = { ...targets("15m", "0s"), "needs.constraints.platforms": "[vsphere]" };
  const { result, areTargetsMet } = planAll(toInventory({ workloads: TEN }), overrides, {}, "inventoryCapacity");
  expect(areTargetsMet).toBe(true);
  expect(result.purchase).toMatchObject({ hosts: 2, ownedHosts: 0, isHostAssumed: true });
  expect(result.purchase.designs[0]).toMatchObject({ kind: "pair", product: "vsan", hasWitness: true });
});

it("stretches a cluster that may lose nothing with its site", () => {
  const ask = (more = {}) =>
    planAll(
      toInventory({ workloads: SIXTY }),
      { ...targets("30m", "0s"), "needs.survive": "site", ...more },
      { host: HOST },
    ).result;
  const { total, purchase, disasterRecovery } = ask();
  expect(total.verdict).toBe("met");
  expect(purchase.hosts).toBe(buy(SIXTY, { zones: 2 }).hosts);
  expect(disasterRecovery.tiers).toMatchObject([{ strategy: "stretched", dataLoss: 0 }]);
  expect(total.bill.filter(({ item }) => ["witness", "siteLine", "siteBackupLine", "hci"].includes(item))).toHaveLength(
    4,
  );
  expect(ask({ "needs.survive": "region" }).disasterRecovery.verdict).toBe("missed");
});

it("names the model of the largest of several stretched clusters", () => {
  const inventory = toInventory(
    { workloads: TEN, hosts: listHosts(2, 48, 768, 0) },
    { workloads: SIXTY, hosts: listHosts(3, 32, 384, 0) },
  );
  const { disasterRecovery } = planAll(inventory, { ...targets("30m", "0s"), "needs.survive": "site" }).result;
  expect(disasterRecovery.tiers).toMatchObject([{ strategy: "stretched" }]);
  expect(disasterRecovery.host).toMatchObject({ cores: 32, memoryBytes: 384 * 2 ** 30, isAssumed: false });
});

it("restores the data that the VMs have", () => {
  const inventory = toInventory({ workloads: [vms(1, 16, 128, 9000), vms(1, 2, 8, 60)] });
  const { restoreOnly, tiers } = planAll(inventory, { ...BOTH, "needs.data.restoreRate": "200MB/s" }).result
    .disasterRecovery;
  expect(restoreOnly.recoveryTime).toBeGreaterThan((9060 * 2 ** 30) / 200e6);
  expect(tiers[0].strategy).toBe("pilot-light");
});

it("sizes each present cluster by itself", () => {
  const inventory = toInventory(
    { workloads: SIXTY, hosts: listHosts(3, 32, 384, 0) },
    { workloads: TEN, hosts: listHosts(6, 32, 384, 0) },
  );
  const { clusters, total } = planAll(inventory, targets("15m"), {}, "inventoryCapacity").result;
  expect(clusters.map(({ purchase }) => purchase.hosts)).toEqual([4, 2]);
  expect(total.now).toBe(clusters[0].purchase.orders[0].cost);
});

it("agrees with capacity and with the recovery alone, and its total is their sum", () => {
  const question = fc.record({
    count: fc.integer({ min: 2, max: 90 }),
    storage: fc.constantFrom(undefined, "ceph", "vsan", "shared"),
    growth: fc.constantFrom(0, 20),
  });
  const check = ({ count, storage, growth }) => {
    const workloads = [vms(count, 4, 12, 200)];
    const options = { host: `${HOST},support=$900/y`, storage, growth: `${growth}%`, license: "none" };
    const { total, purchase, disasterRecovery } = recoveryPlanResultSchema.parse(
      planAll(toInventory({ workloads }), BOTH, options).result,
    );
    const alone = planAll(toInventory({ workloads }), targets("9h"), options).result;
    expect(alone.total).toBeUndefined();
    expect(disasterRecovery.purchases).toEqual(alone.disasterRecovery.purchases);
    expect(purchase).toEqual(buy(workloads, options, targets("{node: 15m}")));
    expect(disasterRecovery.hosts).toBe(purchase.orders.at(-1).totalHosts);
    expect(disasterRecovery.storageBytes / (count * 200 * 2 ** 30)).toBeCloseTo((1 + growth / 100) ** 5);
    expect(total.now).toBe((purchase.hosts + disasterRecovery.hosts) * 18_000);
    expect(total.perYear).toBeCloseTo(sumBy(total.bill, ({ perYear }) => perYear));
    expect(total.now / 5 + total.perYear).toBeCloseTo(purchase.hosts * (3600 + 900) + disasterRecovery.costPerYear);
  };
  fc.assert(fc.property(question, check), { numRuns: 1 });
});

it.each(
  sampleCases(4, [
    ["--rto 15m --rpo 0s", 0],
    ["--rto 5s", 1],
    ["--rto node=15m,site=9h", 0],
    ["--rto node=15m,site=9h --budget $20k/y", 1],
  ]),
)("%s has one exit code for every output, and JSON keeps today", async (flags, code) => {
  const ask = (output) => runHasim(["plan", OFFICE, ...`${flags} ${output}`.split(" ")]);
  for (const output of [
    "--details --report r.html",
    "--buy --out o.yaml --save s.json",
    "--explain --chart c.svg --draw pareto",
  ])
    expect((await ask(output)).code, output).toBe(code);
  const json = await ask("--json");
  const { today, purchase, total } = stackPlanResultSchema.parse(JSON.parse(json.stdout));
  expect([json.code, total.verdict === "met", purchase.hosts]).toEqual([code, code === 0, 3]);
  expect(today.infrastructure).toBeGreaterThan(0);
});
