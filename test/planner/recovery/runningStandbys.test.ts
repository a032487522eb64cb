import { expect, it } from "vitest";
import { listVms, planSite } from "./recoveryHelpers.js";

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
