// @module-tag deep
// Only the tiers that need it run in both sites.
import { describe, expect, it } from "vitest";
import { range } from "../../../src/kernel/collections.js";
import { runHasim } from "../../cli/runCli.js";

async function plan(files, ...args) {
  const { code, stdout, stderr } = await runHasim(["plan", ...args, "--json"], files);
  expect(stdout, stderr).not.toBe("");
  const result = JSON.parse(stdout);
  const strategies = Object.fromEntries(result.disasterRecovery.tiers.map(({ name, strategy }) => [name, strategy]));
  return { code, strategies, ...result };
}

describe("an inventory", () => {
  const listVms = (others) =>
    [
      "Name,Application,vCPU,Memory GB,Disk GB",
      "dir,Directory,2,8,50",
      "pay,Payments,4,16,100",
      ...range(others).map((i) => `vm${i},Rest,8,64,500`),
    ].join("\n");
  const tiers = "Application,RTO,RPO,Depends on\nDirectory,14d,48h,\nPayments,10m,0,Directory\nRest,30d,48h,\n";
  const planSite = (others, ...args) =>
    plan({ "vms.csv": listVms(others), "bia.csv": tiers }, "vms.csv", "bia.csv", ...args);

  it("stretches only the tiers that need it, if the rest is large", async () => {
    const partly = await planSite(150);
    expect([partly.code, partly.strategies]).toEqual([
      0,
      { Directory: "stretched", Payments: "stretched", Rest: "restore" },
    ]);
    expect(partly.warnings.map(({ code }) => code)).toContain("assumed-hosts");
  });
});
