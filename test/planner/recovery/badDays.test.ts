// @module-tag deep

import fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { charts, planSiteRecovery } from "../../../src/index.js";
import { formatJudgedDuration } from "../../../src/input/units/duration.js";
import { range } from "../../../src/kernel/collections.js";
import { formatRecoveryAnswer } from "../../../src/report/answer/recoveryAnswer.js";
import { describeRecoveryObligations, describeSpending } from "../../../src/report/recoveryPlan/obligationSentences.js";
import { buildRecoveryPlanReport } from "../../../src/report/recoveryPlan/recoveryReport.js";
import { formatRunbookCsv } from "../../../src/report/recoveryPlan/runbookCsv.js";
import { readFirstPage } from "../../report/html/reportHelpers.js";
import { byName, HOUR, planSite, sites } from "./recoveryHelpers.js";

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
  it("needs 725 MB/s for 125.2 TB in the 48 hours that containment leaves", { tags: "release" }, async () => {
    const overrides = { ...ALONE, ...NO_OVERHEAD, "ransomware.contain": "24h", [RTO]: "72h" };
    const { fixes, ransomware } = await ask(280, 125.2, overrides, VARIED);
    expect(fixes).toEqual([{ event: "ransomware", restoreRate: 730e6, meets: ["All"], savingPerYear: 0 }]);
    expect(ransomware.bottleneck).toBe("restore");
    for (const [rate, verdict] of [
      ["724MB/s", "missed"],
      ["725MB/s", "met"],
    ])
      expect((await ask(280, 125.2, { ...overrides, [RATE]: rate })).verdict).toBe(verdict);
  });

  it("takes four people 17.5 hours for 280 checks of 15 minutes, and seven people 10", {
    tags: "release",
  }, async () => {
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

it("gains nothing from more VMs, more data or fewer people, and after ransomware nothing from replicas", {
  tags: "release",
}, async () => {
  const property = fc.asyncProperty(sites, fc.nat(3), fc.integer({ min: 2, max: 40 }), async (site, at, factor) => {
    const fixed = { "recovery.strategy": "pilot-light", "needs.constraints.settings": "false", [RATE]: "2GB/s" };
    const grow = (key) =>
      site.map((tier, i) => (i === at % site.length ? { ...tier, [key]: factor * tier[key] } : tier));
    const before = await askSite(site, fixed);
    for (const after of [
      await askSite(grow("count"), fixed),
      await askSite(grow("terabytes"), fixed),
      await askSite(site, { ...fixed, [PEOPLE]: "1" }),
    ])
      for (const select of [(plan) => plan, (plan) => plan.ransomware])
        for (const { name, recoveryTime } of select(before).tiers)
          expect(byName(select(after))[name].recoveryTime).toBeGreaterThan(recoveryTime - 1e-3);
    expect((await askSite(site, { ...fixed, "recovery.strategy": "restore" })).ransomware).toEqual(before.ransomware);
  });
  await fc.assert(property, { numRuns: 8 });
});

it("restores a service that outlives its site like any other", () => {
  const [single, stretched] = ["single", "hot-standby"].map(
    (architecture) =>
      planSiteRecovery(
        {
          stack: { services: { db: { architecture, dataSize: "50TB", failover: "30s" } } },
          needs: { constraints: { keep: "all" } },
        },
        { ...BOTH, [RTO]: "{corruption: 40d}" },
        { varyDefaults: false },
      ).disasterRecovery.ransomware,
  );
  expect(stretched.tiers).toMatchObject([{ bytes: 50e12, rto: 40 * DAY, verdict: "met" }]);
  expect(stretched.recoveryTime / HOUR).toBeCloseTo(single.recoveryTime / HOUR, 1);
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

it("gives fixes and stakes that a plan with those values confirms", { tags: "release" }, async () => {
  const { fixes, toMeasure, costPerYear } = await askSite(FOUR, {}, VARIED);
  const price = async (key, value) => (await askSite(FOUR, { [key]: value })).costPerYear;
  const [{ restoreRate, savingPerYear }] = fixes;
  expect(costPerYear - (await price(RATE, `${restoreRate}B/s`))).toBeCloseTo(savingPerYear);
  expect(costPerYear - (await price(RATE, `${0.9 * restoreRate}B/s`))).toBeLessThan(savingPerYear - 1);
  expect(toMeasure.map(({ preset }) => preset)).toEqual(expect.arrayContaining([PEOPLE, "recovery.startRate"]));
  expect(toMeasure.slice(0, 2)).toMatchObject(
    ["needs.data.dailyChange", RATE].map((what) => ({ what, decides: "cost" })),
  );
  for (const { what, preset, ends, costPerYear: stake } of toMeasure) {
    const key = what.startsWith("needs.") ? what : preset;
    expect(Math.abs((await price(key, ends[0].value)) - (await price(key, ends[1].value))), key).toBeCloseTo(stake);
  }
});

it("raises two limits together if neither is enough", { tags: "release" }, async () => {
  const overrides = { ...ALONE, [RTO]: "16d" };
  const { fixes, toMeasure, ransomware } = await ask(800, 400, overrides, VARIED);
  // A larger budget would buy a longer retention, which makes up for a slower recovery.
  const budget = { "needs.budget": `$${Math.ceil(ransomware.costPerYear)}/y` };
  const judge = async (rate, people) =>
    (await ask(800, 400, { ...overrides, ...budget, [RATE]: `${rate}B/s`, [PEOPLE]: `${people}` })).verdict;
  const [{ restoreRate, people }] = fixes;
  expect([
    await judge(restoreRate, people),
    await judge(restoreRate, people - 1),
    await judge(0.9 * restoreRate, people),
  ]).toEqual(["met", "missed", "missed"]);
  expect(toMeasure.map(({ preset }) => preset)).toContain("ransomware.check");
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

it.each(["site", "ransomware", "site,ransomware"])(
  "covers %s in 180 words besides its order, in the runbook and in the chart",
  { tags: "release" },
  async (survive) => {
    const overrides = { "needs.survive": survive, ...(survive !== "site" && { [RTO]: "{corruption: 20d}" }) };
    const result = await planSite(listGroups(FOUR), listTiers(FOUR), overrides, VARIED);
    const text = formatRecoveryAnswer(result, { color: false, width: 200 });
    const obligations = describeRecoveryObligations(result.disasterRecovery).join("\n");
    expect(text).toContain(obligations);
    const rest = text.replace(obligations, "").replace(describeSpending(result.disasterRecovery), "");
    expect(rest.match(/\S+/g).length).toBeLessThanOrEqual(180);
    expect(text).toMatch(/After ransomware.* \d+ to \d+ days[\s\S]*it decides/);
    expect(text).toContain("bottleneck is restore speed");
    const rows = formatRunbookCsv(result.disasterRecovery).trim().split(/\r?\n/).slice(1);
    expect(rows).toHaveLength(4 * survive.split(",").length);
    expect(rows.at(-1).includes(",ransomware,")).toBe(survive !== "site");
    expect(JSON.stringify(charts(result).recovery).includes('"Ransomware"')).toBe(survive !== "site");
  },
);

describe("a plan for a lost site and ransomware", () => {
  const read = async (site, overrides) => {
    const result = await planSite(listGroups(site), listTiers(site), { ...BOTH, [RATE]: "400MB/s", ...overrides });
    return {
      plan: result.disasterRecovery,
      answer: formatRecoveryAnswer(result, { color: false, width: 160 }).replaceAll(/\s+/g, " "),
      paper: await readFirstPage(buildRecoveryPlanReport(result)),
    };
  };

  it("says in the answer and on page one how much data an attack loses", async () => {
    const { plan, answer, paper } = await read(FOUR, { [RTO]: "{corruption: 20d}" });
    for (const text of [answer, paper])
      expect(text).toContain(`up to ${formatJudgedDuration(plan.ransomware.dataLoss)} of lost data`);
  });

  it.each(["1h", "10d"])("calls no limit the bottleneck of an attack whose RTO of %s no limit decides", async (rto) => {
    const { plan, paper } = await read(FOUR, { [RTO]: `{corruption: ${rto}}`, [RATE]: "100MB/s" });
    expect(plan.ransomware.tiers[0].obstacles).toContainEqual(expect.stringMatching(/steps|containment/));
    expect(paper).not.toMatch(/(The|ransomware, the) bottleneck is/);
  });

  it("lists the most urgent tier first, although the restore of another begins before it", async () => {
    const { plan } = await read(FOUR.with(1, { ...FOUR[1], rto: 4 * HOUR }), {});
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
