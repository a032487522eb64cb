import { describe, expect, it } from "vitest";
import { planSiteRecovery, simulate } from "../../../src/index.js";
import { range } from "../../../src/kernel/collections.js";
import { recoveryPlanResultSchema } from "../../../src/results/recoveryPlanResultSchema.js";
import { withAnswerKey } from "../../../src/results/shortAnswerSchema.js";
import { sampleCases } from "../../sampling.js";
import { byName, HOUR, listVms, planSite } from "./recoveryHelpers.js";

const RATE = "needs.data.restoreRate";
const inHours = (seconds) => Number((seconds / HOUR).toFixed(1));
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

describe("closed forms", () => {
  it("restores 40 × 2 TB at a shared 500 MB/s in 44.4 hours", async () => {
    const vms = listVms(range(40).map((i) => [`vm${i}`, "", 2]));
    const result = await planSite(vms, undefined, { [RATE]: "500MB/s", "objectives.rto": "12h" });
    const { restoreOnly, tiers } = result.disasterRecovery;
    expect([inHours(restoreOnly.tiers[0].transferEnd), restoreOnly.tiers[0].verdict]).toEqual([44.4, "missed"]);
    expect([restoreOnly.bottleneck, tiers[0].strategy, tiers[0].verdict]).toEqual(["restore", "pilot-light", "met"]);
    expect(withAnswerKey(recoveryPlanResultSchema).parse(result)).toEqual(result);
  });

  it("ends the transfers of 1, 5 and 30 TB after 1.1, 6.7 and 40 hours, whatever the order of the file", async () => {
    const vms = listVms([
      ["c", "C", 30],
      ["a", "A", 1],
      ["b", "B", 5],
    ]);
    const { disasterRecovery } = await planSite(vms, "Tier,RTO\nC,3d\nB,12h\nA,6h", { [RATE]: "250MB/s" });
    expect(disasterRecovery.tiers.map(({ transferEnd }) => inHours(transferEnd))).toEqual([1.1, 6.7, 40]);
    const [first, ...rest] = disasterRecovery.runbook;
    // 90 s to detect, 45 min to decide, and 30 min to start the servers, which takes 3 h more in 2% of losses.
    expect(first.start / 60).toBeCloseTo(1.5 + 45 + 30 + 0.02 * 180, -0.5);
    expect(rest.map(({ loaded }) => inHours(loaded - first.start))).toEqual([6.7, 40]);
  });

  it("carries 5% of 20 TB a day in 92.6 Mbit/s, and copies them over 1 Gbit/s in 49 hours", async () => {
    const { link } = (await planSite(listVms([["a", "", 20]]), undefined, {}, { link: "1Gbit/s" })).disasterRecovery;
    expect([Math.round(link.averageBitsPerSecond / 1e5), inHours(link.firstCopyTime)]).toEqual([926, 49]);
  });
});

it("buys the second link of an automatic failover, if one exists", async () => {
  const overrides = { "recovery.strategy": "pilot-light", "needs.constraints.automaticSiteFailover": "true" };
  const plan = await planSite(listVms([["a", "", 2]]), undefined, overrides, { link: "1Gbit/s" });
  const items = plan.disasterRecovery.purchases.map(({ item }) => item);
  expect(items.filter((item) => item.endsWith("Line"))).toEqual(["siteBackupLine"]);
});

it.each(
  sampleCases(5, [
    ["restore", 2, "500MB/s"],
    ["restore", 30, "100MB/s"],
    ["restore", 0.2, undefined],
    ["pilot-light", 5, undefined],
    ["warm-standby", 5, undefined],
  ]),
)("gives one VM the answer for one server: %s of %d TB at %s", { tags: "deep" }, async (strategy, terabytes, rate) => {
  const overrides = { "recovery.strategy": strategy, "recovery.place": "second-site", ...(rate && { [RATE]: rate }) };
  const { tiers, link } = (await planSite(listVms([["a", "", terabytes]]), undefined, overrides)).disasterRecovery;
  const scenario = { architecture: "single", needs: { survive: "site", data: { size: `${terabytes}TB` } } };
  const one = simulate(scenario, overrides, { method: "exact" }).disasterRecovery;
  // Both use the same draws, except for the default time of a restore. Its quantile has a standard error of about 1%.
  const tolerance = strategy === "restore" && !rate ? 0.03 : 1e-9;
  expect(Math.abs(tiers[0].recoveryTime / one.recoveryTime - 1)).toBeLessThan(tolerance);
  // A replica of a VM's disks has a recovery point every five minutes.
  expect(tiers[0].dataLoss).toBe(strategy === "pilot-light" ? 300 : one.dataLoss);
  expect(link.bitsPerSecond).toBe(one.link.bitsPerSecond);
  expect(link.firstCopyTime).toBeCloseTo(one.link.firstCopyTime, 3);
});

const THREE = listVms([
  ["dc", "Core", 1],
  ["erp", "ERP", 10],
  ["rest", "Other", 20],
]);

it("holds a dependency to the tighter RTO of a tier that waits for it, and says so", async () => {
  const result = await planSite(THREE, "Tier,RTO,After\nCore,4h,Other\nERP,9d,\nOther,9d,", { [RATE]: "100MB/s" });
  const { Core, ERP, Other } = byName(result.disasterRecovery);
  expect([Core.verdict, ERP.strategy, Other.strategy]).toEqual(["met", "restore", "pilot-light"]);
  expect(Core.recoveryTime).toBeGreaterThan(Other.recoveryTime);
  expect(listCodes(result)).toEqual(["rto-tighter-than-dependency", "assumed-backup-place", "assumed-restore-rate"]);
});

it.each([
  // At a second site, a stretched cluster would meet these three targets.
  ["Core,5m,,", { "recovery.place": "cloud" }, {}, "steps"],
  ["Core,3h,,ERP", { "recovery.place": "cloud" }, {}, "dependency"],
  ["Core,,0,", { "recovery.place": "cloud" }, {}, "lag"],
  ["Core,,24h,", {}, { link: "100Mbit/s" }, "link"],
  ["Core,,5m,", {}, { link: "200Mbit/s" }, "link"],
  ["Core,4h,,", { "recovery.strategy": "restore" }, {}, "restore"],
  ["Core,,1h,", { "recovery.strategy": "restore" }, {}, "backup"],
])("names the obstacle to %s with %j and %j", { tags: "deep" }, async (row, overrides, options, obstacle) => {
  const { disasterRecovery } = await planSite(
    THREE,
    `Tier,RTO,RPO,After\n${row}\nERP,30d,,\nOther,30d,,`,
    overrides,
    options,
  );
  expect(byName(disasterRecovery).Core).toMatchObject({ verdict: "missed", obstacles: [obstacle] });
  expect([disasterRecovery.verdict, byName(disasterRecovery).Other.strategy]).toEqual(["missed", "restore"]);
});

it("backs up more often for an RPO of a day, unless the settings are fixed", async () => {
  const ask = async (more) => (await planSite(THREE, undefined, { "objectives.rpo": "24h", ...more })).disasterRecovery;
  const tuned = await ask({});
  expect(tuned.tiers[0]).toMatchObject({ strategy: "restore", backupInterval: 12 * HOUR, verdict: "met" });
  expect(tuned.restoreOnly.tiers[0]).toMatchObject({ dataLoss: 26 * HOUR, verdict: "missed" });
  expect((await ask({ "needs.constraints.settings": "false" })).tiers[0].strategy).toBe("pilot-light");
});

it("names VMs without a size or a tier, and gives them time", async () => {
  const vms = listVms([
    ["small", "A", 1],
    ["large", "A", 9],
    ["unknown", "A", ""],
    ["stray", "", 2],
  ]);
  const ask = async (rto) => (await planSite(vms, `Tier,RTO\nA,${rto}`, { [RATE]: "1TB/h" })).disasterRecovery;
  const result = await ask("19h");
  expect([result.withoutSize, result.withoutTier]).toEqual([["unknown"], ["stray"]]);
  expect(result.tiers.map(({ transferEnd }) => inHours(transferEnd))).toEqual([14, 16]);
  // As large as the largest, it would take 19 hours and the steps.
  expect([result.verdict, (await ask("24h")).verdict]).toEqual(["inconclusive", "met"]);
});

it("prepares a place without a target or a price, and takes a stated one that the price alone would not pay for", async () => {
  const findPlace = async (tiers, overrides) => (await planSite(THREE, tiers, overrides)).disasterRecovery.place;
  const cheap = "Tier,Downtime cost\nCore,$1/h\nERP,$1/h\nOther,$1/h";
  expect(await findPlace(undefined, {})).toBe("cloud");
  expect(await findPlace(cheap, {})).toBe("new-hardware");
  expect(await findPlace(cheap, { "recovery.place": "second-site" })).toBe("second-site");
});

it("takes the cheaper place, unless hosts are stated and within the budget", { tags: "deep" }, async () => {
  const ask = async (overrides, options) => (await planSite(THREE, undefined, overrides, options)).disasterRecovery;
  const open = await ask();
  const onSite = await ask({ "recovery.place": "second-site" });
  expect(open.purchases.reduce((sum, item) => sum + item.costPerYear, 0)).toBeCloseTo(open.costPerYear);
  expect(open.costPerYear).toBeLessThan(onSite.costPerYear);
  expect(open).toMatchObject({
    place: "cloud",
    costPerYearInCloud: open.costPerYear,
    costPerYearAtSecondSite: onSite.costPerYear,
  });
  const host = "cores=32,memory=512GB,price=$20k";
  for (const options of [{ host }, { owned: 1 }])
    expect(await ask({}, options)).toMatchObject({ place: "second-site", costPerYearInCloud: open.costPerYear });
  expect((await ask({ "needs.constraints.cloud": "false" })).place).toBe("second-site");
  expect((await ask({ "needs.budget": `$${Math.ceil(open.costPerYear)}/y` }, { host })).place).toBe("cloud");
  expect((await ask({ "needs.budget": "$100/y" })).verdict).toBe("missed");
});

describe("a stack", () => {
  const store = (dataSize) => ({ architecture: "active-passive", dataSize, backup: { every: "24h" } });
  const ask = (stack, overrides) =>
    planSiteRecovery({ stack, needs: { constraints: { keep: "all" } } }, { [RATE]: "500MB/s", ...overrides });

  it("starts services after their hard dependencies, with their own targets", { tags: "deep" }, () => {
    const services = {
      db: store("20TB"),
      cache: store("20TB"),
      dns: { availability: "99.99%" },
      web: {
        architecture: "active-active",
        state: "stateless",
        dependsOn: ["db", "dns", { name: "cache", hard: false }],
      },
      shop: { dependsOn: ["web"], objectives: { rto: "6h" } },
    };
    const { db, cache, web, ...others } = byName(ask({ services }).disasterRecovery);
    expect(web).toMatchObject({ after: ["db"], rto: 6 * HOUR, verdict: "met", dataLoss: 0 });
    expect([db.strategy, cache.strategy, others]).toEqual(["pilot-light", "restore", {}]);
  });

  it("is inconclusive about a requirement that it does not check", { tags: "deep" }, () => {
    const { overall } = ask({ services: { db: store("1TB") } }, { "needs.sites.writeWithin": "5ms" });
    expect(overall.verdict).toBe("inconclusive");
  });
});
