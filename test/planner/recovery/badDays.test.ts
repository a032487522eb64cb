// @module-tag deep

import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { range } from "../../../src/kernel/collections.js";
import { formatRunbookCsv } from "../../../src/report/recoveryPlan/runbookCsv.js";
import { byName, HOUR, planSite } from "./recoveryHelpers.js";

const DAY = 24 * HOUR;
const RATE = "needs.data.restoreRate";
const PEOPLE = "recovery.people";
const RTO = "objectives.rto";
const ALONE = { "needs.survive": "ransomware" };
const BOTH = { "needs.survive": "site,ransomware" };
const NO_OVERHEAD = {
  "ransomware.contain": "0s",
  "ransomware.rebuildFirstTier": "0s",
  "ransomware.check": "0s",
  failover: "0s",
};
const VARIED = { varyDefaults: true };

const listGroups = (groups) =>
  [
    "Name,Tier,Count,vCPUs,Memory (GB),Disk (bytes)",
    ...groups.map(
      ({ name = "all", count, terabytes }) =>
        `${name}-vm,${name},${count},2,8,${Math.round((terabytes * 1e12) / count)}`,
    ),
  ].join("\n");
const listTiers = (site) =>
  [
    "Tier,RTO,RPO,After",
    ...site.map(
      ({ name, rto, rpo, after = [] }) => `${name},${rto}s,${rpo}s,${after.map((i) => site[i].name).join(" and ")}`,
    ),
  ].join("\n");
const ask = async (count, terabytes, overrides, options) =>
  (await planSite(listGroups([{ count, terabytes }]), undefined, overrides, options)).disasterRecovery;
const askSite = async (site, overrides, options) =>
  (await planSite(listGroups(site), listTiers(site), overrides, options)).disasterRecovery;

const FOUR = [
  { name: "Core", count: 6, terabytes: 0.3, rto: 12 * HOUR, rpo: HOUR },
  { name: "ERP", count: 46, terabytes: 15, rto: DAY, rpo: HOUR, after: [0] },
  { name: "Office", count: 26, terabytes: 25, rto: 2 * DAY, rpo: DAY, after: [0] },
  { name: "Other", count: 202, terabytes: 85, rto: 4 * DAY, rpo: 2 * DAY, after: [0] },
];

describe("without overhead", () => {
  it("takes four people 17.5 hours for 280 checks of 15 minutes, and seven people 10", async () => {
    const overrides = {
      ...ALONE,
      ...NO_OVERHEAD,
      "ransomware.check": "15m",
      [PEOPLE]: "4",
      [RATE]: "1GB/s",
      [RTO]: "10h",
    };
    const { ransomware, fixes } = await ask(280, 1, overrides, VARIED);
    expect([ransomware.recoveryTime / HOUR, ransomware.bottleneck, fixes[0].people]).toEqual([17.5, "people", 7]);
  });

  it("adds 16 hours for 32,000 replicas at 2,000 an hour", async () => {
    const overrides = { "recovery.strategy": "pilot-light", "recovery.startRate": "2000/h" };
    const one = await ask(1, 1, overrides);
    const many = await ask(32_000, 3000, overrides);
    expect((many.tiers[0].recoveryTime - one.tiers[0].recoveryTime) / HOUR).toBeCloseTo(16, 2);
    expect([one.bottleneck, many.bottleneck]).toEqual(["steps", "starts"]);
  });
});

it("blames the link, and not the steps, if a faster one meets the RTO after ransomware", async () => {
  const listObstacles = async (link) => {
    const stated = { ...BOTH, [RTO]: "site=7d,ransomware=20d", "backup.in": "recovery-place", "needs.data.link": link };
    return (await ask(10, 40, { ...stated, [RATE]: "1GB/s", "needs.data.dailyChange": "1%" })).ransomware.tiers[0]
      .obstacles;
  };
  // 40 TB take over 18 days at 200 Mbit/s.
  expect([await listObstacles("200Mbit/s"), await listObstacles("10Gbit/s")]).toEqual([["link"], []]);
});

it("agrees with a recovery from ransomware that is played VM by VM", async () => {
  const random = seedrandom("attack");
  const draw = (p50, p95) =>
    p50 * (p95 / p50) ** ((Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random())) / 1.645);
  const played = range(2000).map(() => {
    let loaded = draw(2 * DAY, 14 * DAY) + draw(DAY, 5 * DAY);
    const check = draw(HOUR, 6 * HOUR);
    const free = [0, 0, 0, 0];
    const back: number[] = [];
    for (const [tier, { count, terabytes }] of FOUR.entries())
      for (let vm = 0; vm < count; vm++) {
        loaded += (terabytes * 1e12) / count / 4e8;
        back[tier] = Math.max(loaded, free.shift(), tier ? back[0] : 0) + check;
        free.push(back[tier]);
      }
    return back[3];
  });
  const {
    range: { low, high },
  } = (await askSite(FOUR, { [RATE]: "400MB/s" })).ransomware;
  for (const isOutside of [(time) => time < low, (time) => time > high])
    expect(Math.abs(played.filter(isOutside).length / 2000 - 0.05)).toBeLessThan(
      3 * Math.sqrt(0.05 * 0.95 * (1 / 2000 + 1 / 4000)),
    );
});

it("widens the range, but not the time, by the range of an assumed restore rate", async () => {
  const {
    range: { low, high },
    recoveryTime,
  } = (await ask(10, 1000, NO_OVERHEAD)).ransomware;
  expect([low, recoveryTime, high].map((time) => Number((1e9 / time).toPrecision(2)))).toEqual([680, 100, 21]);
});

it("takes a tier's own targets for ransomware, then those for corruption, then its RTO but no RPO", async () => {
  const table = "Tier,RTO,RPO,Ransomware RTO,Ransomware RPO\nCore,4h,1h,40d,2d\nERP,8h,1h,,";
  const judge = async (overrides) =>
    byName((await planSite(listGroups(FOUR.slice(0, 2)), table, overrides)).disasterRecovery.ransomware);
  expect(await judge(BOTH)).toMatchObject({
    Core: { rto: 40 * DAY, rpo: 2 * DAY, obstacles: ["dwell"] },
    ERP: { rto: 8 * HOUR, rpo: null, obstacles: ["containment"] },
  });
  const classes = {
    ...BOTH,
    [RTO]: "{corruption: 30d}",
    "objectives.rpo": "{corruption: 5d}",
    "ransomware.dwell": "12h",
  };
  expect(await judge(classes)).toMatchObject({
    Core: { rto: 40 * DAY, verdict: "met" },
    ERP: { rto: 30 * DAY, rpo: 5 * DAY, verdict: "met" },
  });
  expect((await judge({})).Core.verdict).toBeNull();
});

it("buys the shortest immutable copy that outlasts the attacker, and passes nothing without one", async () => {
  const overrides = { ...ALONE, [RTO]: "60d", "ransomware.dwell": "45d", "needs.data.dailyChange": "1%" };
  const plan = await ask(10, 10, overrides);
  expect(plan.ransomware).toMatchObject({ immutableRetention: 60 * DAY, noCleanCopy: 0, noCleanCopyToday: 1 });
  expect([plan.costPerYear, plan.verdict]).toEqual([2400 + 0.5 * 16 * 280, "met"]);
  expect((await ask(10, 10, { ...overrides, "backup.immutable.retention": "60d" })).costPerYear).toBe(0);
  const short = await ask(10, 10, { ...overrides, "needs.immutableCopy": "{price: $1k/y, retention: 14d}" });
  expect(short.ransomware.tiers[0].obstacles).toEqual(["noCleanCopy"]);
});

it("weighs downtime costs in their currency, restores the costlier tier first, and names a flag that no tier takes", async () => {
  const plan = (cost, other) =>
    planSite(
      listGroups(FOUR.slice(0, 2)),
      `Tier,Ransomware RTO,Downtime cost\nCore,60d,${other}/h\nERP,60d,${cost}/h`,
      { ...ALONE, [RTO]: "{corruption: 2d}" },
    );
  const dollars = await plan("$50000", "$1");
  const yen = await plan("¥50000", "¥1");
  const { tiers, costPerYear, optionalCostPerYear } = dollars.disasterRecovery.ransomware;
  expect(tiers.map(({ name }) => name)).toEqual(["ERP", "Core"]);
  expect(optionalCostPerYear).toBeGreaterThan(0);
  expect(yen.disasterRecovery.costPerYear).toBeCloseTo(costPerYear - optionalCostPerYear);
  expect(yen.warnings.map(({ text }) => text).join()).toMatch(/applies to no tier.*guessed rate/);
});

it("waits for hardware today, unless enough hosts are owned", async () => {
  const none = await askSite(FOUR);
  const few = await askSite(FOUR, {}, { owned: 1 });
  const enough = await askSite(FOUR, {}, { owned: 9 });
  // The p90 of the delivery is 50 days.
  expect(Math.abs((none.today.recoveryTime - none.restoreOnly.recoveryTime) / DAY - 51)).toBeLessThan(1.5);
  expect(few.today).toMatchObject({ recoveryTime: none.today.recoveryTime, missingHosts: 2 });
  expect(enough.today.recoveryTime).toBe(none.restoreOnly.recoveryTime);
});

it("prices a link that shortens a long first copy", async () => {
  const { link } = await ask(20, 37, { "objectives.rpo": "15m", "needs.data.dailyChange": "0.5%" });
  expect(link.firstCopyTime).toBeGreaterThan(40 * DAY);
  // A line of 1 Gbit/s, less one of 100 Mbit/s.
  expect(link.faster).toMatchObject({ bitsPerSecond: 1e9, extraCostPerYear: 3600 * 0.8 });
  expect(link.faster.firstCopyTime).toBeCloseTo((8 * 37e12) / (1e9 - link.averageBitsPerSecond));
});

describe("a plan for a lost site and ransomware", () => {
  it("lists the most urgent tier first, although the restore of another begins before it", async () => {
    const plan = await askSite(FOUR.with(1, { ...FOUR[1], rto: 4 * HOUR }), { ...BOTH, [RATE]: "400MB/s" });
    const steps = plan.runbook.toSorted((a, b) => a.priority - b.priority);
    expect(steps.map(({ tier }) => tier)).toEqual(["Core", "ERP", "Office", "Other"]);
    expect(steps[2].start).toBeLessThan(steps[1].start);
    const [core, erp] = steps.map((step) => plan.runbook.indexOf(step) + 1);
    expect(formatRunbookCsv(plan)).toMatch(
      new RegExp(
        String.raw`,event,begins,back,priority\r?\n${core},Core,.*,site,\d+[hm][^,]*,\d+[hm][^,]*,1\r?\n${erp},ERP,`,
      ),
    );
    // Released programs read the JSON in the order of time.
    expect(plan.runbook).toEqual(steps.toSorted((a, b) => a.start - b.start));
  });
});
