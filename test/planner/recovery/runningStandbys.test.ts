import fc from "fast-check";
import { expect, it } from "vitest";
import { byName, listVms, planSite, sites } from "./recoveryHelpers.js";

const VM = listVms([["a", "A", 1]]);

it.each([
  ["", {}, "stretched", 0, "met"],
  ["", { "recovery.place": "cloud" }, "pilot-light", 5, "missed"],
  ["", { "recovery.replica": "vm" }, "pilot-light", 300, "missed"],
  ["", { "recovery.replica": "database" }, "warm-standby", 1, "met"],
  ["no", { "recovery.strategy": "hot-standby" }, "pilot-light", 5, "missed"],
  ["", { "recovery.lag": "2s" }, "pilot-light", 2, "missed"],
  ["", { "recovery.strategy": "hot-standby" }, "hot-standby", 1, "met"],
  ["yes", {}, "warm-standby", 1, "met"],
])("protects a VM that runs twice: %j, with %j", async (cell, overrides, strategy, dataLoss, verdict) => {
  const { tiers, purchases } = (await planSite(VM, `Tier,RTO,RPO,Runs twice\nA,1h,5s,${cell}`, overrides))
    .disasterRecovery;
  expect(tiers[0]).toMatchObject({ strategy, dataLoss, verdict });
  expect(purchases.some(({ item }) => item === `${tiers[0].replica}Replication`)).toBe(strategy === "pilot-light");
});

it("bills a replica in a cloud for its provisioned size, and copies only what is in use", async () => {
  const vms = "Name,vCPUs,Memory (GB),Disk count,Provisioned (bytes),In use (bytes)\na,4,16,2,20e12,4e12";
  const { purchases, storageBytes } = (
    await planSite(vms, undefined, { "objectives.rpo": "15m", "recovery.place": "cloud" })
  ).disasterRecovery;
  const terabytes = Object.fromEntries(purchases.map(({ item, quantity }) => [item, quantity]));
  expect([terabytes.cloudStorage, terabytes.backupStorage, storageBytes]).toEqual([20, 1.25 * 4, 4e12]);
});

it("names exactly the targets that running twice meets, and tiers that are enough for that", {
  tags: ["deep", "release"],
}, async () => {
  let named = 0;
  const property = fc.asyncProperty(sites, async (site) => {
    const vms = listVms(site.map(({ name, terabytes }) => [name, name, terabytes]));
    const ask = async (twice) => {
      const rows = site.map(({ name, rto, rpo, after, count }) => {
        const awaited = after.map((other) => `t${other}`).join(";");
        return `${name},${rto / 2}s,${count < 3 ? 5 : rpo}s,${awaited},${twice.includes(name)}`;
      });
      const table = ["Tier,RTO,RPO,After,Runs twice", ...rows].join("\n");
      // At a second site, a stretched cluster would meet every target.
      const overrides = { "needs.data.restoreRate": "400MB/s", "recovery.place": "cloud" };
      return (await planSite(vms, table, overrides)).disasterRecovery;
    };
    const listMet = ({ tiers }) =>
      tiers.flatMap((tier) => [
        ...(tier.recoveryTime <= tier.rto ? [`${tier.name} rto`] : []),
        ...(tier.dataLoss <= tier.rpo ? [`${tier.name} rpo`] : []),
      ]);
    const without = await ask([]);
    const { tiers = [], meetsRto = [], meetsRpo = [] } = without.ifRunTwice ?? {};
    expect(Object.values(byName(without)).filter(({ strategy }) => /standby/.test(strategy))).toEqual([]);
    const promised = [
      ...listMet(without),
      ...meetsRto.map((one) => `${one} rto`),
      ...meetsRpo.map((one) => `${one} rpo`),
    ];
    for (const twice of [tiers, site.map(({ name }) => name)])
      expect(listMet(await ask(twice)).sort()).toEqual(promised.sort());
    named += Number(tiers.length > 0);
  });
  await fc.assert(property, { numRuns: 5 });
  expect(named).toBeGreaterThan(1);
});
