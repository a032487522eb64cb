import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { concentrateWrites, findLinkBacklog, findMostWrites } from "../../src/cluster/writePattern.js";
import { DAY, HOUR, MINUTE } from "../../src/input/units/timeConstants.js";
import { chooseCandidate } from "../planner/planHelpers.js";
import { listVms, planSite } from "../planner/recovery/recoveryHelpers.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import { assessLoss, listDrillViolations } from "../study/siteLoss/siteLossHelpers.js";

const parse = (document: object) => parseValidScenario(JSON.stringify(document));
const OFFICE_HOURS = Array.from({ length: 24 }, (_, hour) => (hour >= 9 && hour < 17 ? "100%" : "0%"));

/*
 * PostgreSQL 15 with an async standby was measured behind a link that was 46% full on average, in days of 72 s that are
 * scaled to real days here. The writes were either steady, or the same amount in eight office hours.
 * hasim gives 2h 15m for the writes lost at closing time, and 2h 26m for the p90 of the lag.
 */
describe("the lag that was measured behind a link that is 46% full", () => {
  const MEASURED = { p90: 2 * HOUR + 26 * MINUTE, shareOverFiveMinutes: 0.45, lostAtClosing: 2 * HOUR + 18 * MINUTE };
  const findError = (value: number, measured: number) => Math.abs(value / measured - 1);
  const queue = { mode: "async", writes: "46.3Mbit/s", link: "100Mbit/s", burst: "8kB" };
  const findLag = (more: object) =>
    parse({ architecture: "active-passive", replication: queue, ...more }).spec.replication.lag;

  test.each([
    ["the default", {}],
    ["a stated peak", { needs: { data: { writePeak: 3 } } }],
    ["a pattern", { service: { demand: "1/s", capacityPerNode: "2/s" }, pattern: { hours: OFFICE_HOURS } }],
    ["the utilization of a line", { replication: { mode: "async", line: { used: "46.3%", mtbf: "1000y" } } }],
  ])("is computed for office hours from %s, within 15 percent", (_, more) => {
    const lag = findLag(more);
    expect(findError(lag.inverseHazard(Math.log(10)), MEASURED.p90)).toBeLessThan(0.15);
    expect(findError(Math.exp(-lag.cumulativeHazard(5 * MINUTE)), MEASURED.shareOverFiveMinutes)).toBeLessThan(0.15);
  });

  test("is negligible with steady writes, or on a link of 150 Mbit/s", () => {
    expect(findLag({ needs: { data: { writePeak: 1 } } }).mean).toBeLessThan(1);
    expect(findLag({ replication: { ...queue, link: "150Mbit/s" } }).mean).toBeLessThan(1);
  });

  test("is computed for closing time", () => {
    const { lags } = findLinkBacklog(concentrateWrites(3), 100 / 46.3);
    expect(findError(lags[8 * 60 - 1], MEASURED.lostAtClosing)).toBeLessThan(0.15);
  });

  test("grows until the last write has arrived, which is what a whole site can lose", async () => {
    const findLoss = async (link: string, more = {}) => {
      const overrides = { "recovery.strategy": "pilot-light", ...more };
      const plan = await planSite(listVms([["db", "1", 10]]).replace("Tier", "Notes"), undefined, overrides, { link });
      return plan.disasterRecovery.tiers[0].dataLoss;
    };
    const slow = await findLoss("100Mbit/s");
    expect(findError(slow, (0.463 * 24 - 8) * HOUR)).toBeLessThan(0.05);
    expect(await findLoss("100Mbit/s", { "needs.data.writePeak": "1" })).toBe(await findLoss("150Mbit/s"));
  });
});

describe("a pattern of writes", () => {
  test("at rate r for b hours over a link of c leaves b(1 - c/r) hours waiting, the last for b(r/c - 1)", () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 99 }), (hours, percent) => {
        const rate = 24 / hours;
        const capacity = 1 + ((rate - 1) * percent) / 100;
        // The peak spans midnight.
        const pattern = [
          { seconds: (hours * HOUR) / 2, rate },
          { seconds: DAY - hours * HOUR, rate: 0 },
          { seconds: (hours * HOUR) / 2, rate },
        ];
        const { lags, longestLag } = findLinkBacklog(pattern, capacity);
        expect(lags[hours * 30 - 1]).toBeCloseTo(hours * HOUR * (1 - capacity / rate), 3);
        expect(longestLag).toBeCloseTo(hours * HOUR * (rate / capacity - 1), 3);
      }),
      { numRuns: 15 },
    );
  });

  test("has a busiest window that trying every hour finds too", () => {
    const rates = fc.array(fc.nat(5), { minLength: 24, maxLength: 24 });
    fc.assert(
      fc.property(rates, fc.integer({ min: 1, max: 60 }), (hours, length) => {
        const sumFrom = (start: number) =>
          Array.from({ length }, (_, i) => hours[(start + i) % 24]).reduce((sum, rate) => sum + rate);
        const pattern = hours.map((rate) => ({ seconds: HOUR, rate }));
        expect(findMostWrites(pattern, length * HOUR)).toBe(HOUR * Math.max(...hours.map((_, i) => sumFrom(i))));
      }),
      { numRuns: 30 },
    );
  });

  test.each([
    [{}, 150e6],
    [{ data: { size: "10TB", writePeak: 1 } }, 100e6],
    [{ data: { size: "10TB", writePeak: 6 } }, 300e6],
    [{ services: [{ peak: 4 }] }, 200e6],
  ])("sizes the link for 46.3 Mbit/s on average with %j", (needs, bitsPerSecond) => {
    const all = { survive: "site", data: { size: "10TB" }, ...needs };
    const { link, dataLoss } = assessLoss({
      architecture: "single",
      recovery: { strategy: "pilot-light" },
      needs: all,
    });
    expect([link.bitsPerSecond, dataLoss]).toEqual([bitsPerSecond, 1]);
  });
});

/*
 * A base backup of PostgreSQL of 337 MB and its archived, uncompressed logs were restored at 10 MB/s, once for each row,
 * and scaled by 1,000. The machine was busy, so the replay was slow; the transfer alone does not depend on that.
 */
describe("a restore with shipped logs", () => {
  const createScenario = (every: number, logBytes: number, more = {}) => ({
    architecture: "backup-and-restore",
    backup: { every: `${every}s`, logs: "5min" },
    needs: { survive: "site", data: { size: "337GB", restoreRate: "10MB/s", writeRate: `${logBytes / every}B/s` } },
    ...more,
  });

  test.each([
    { since: "nothing", every: DAY, logBytes: 0, measuredHours: 10.6 },
    { since: "a day of added rows", every: DAY, logBytes: 26e9, measuredHours: 11.5 },
    { since: "a week of added rows", every: 7 * DAY, logBytes: 161e9, measuredHours: 17.6 },
    { since: "a day of random updates", every: DAY, logBytes: 324e9, measuredHours: 22.1 },
  ])("after $since is no faster than its transfer, and no slower than was measured", (row) => {
    const { spec } = parse(createScenario(row.every, row.logBytes));
    expect(spec.backup.restore.inverseHazard(1e-9)).toBeGreaterThanOrEqual((337e9 + row.logBytes) / 10e6);
    expect(spec.backup.restore.mean).toBeLessThan(row.measuredHours * HOUR);
  });

  test("reads them after any kind of loss, unless a snapshot or a stated time replaces it", () => {
    const all = { storage: { kind: "raid" }, corruption: {}, silentCorruption: {}, ransomware: {} };
    const listTimes = (logBytes: number, more = {}) => {
      const { spec } = parse(createScenario(DAY, logBytes, { ...all, ...more }));
      const { backup, storage, corruption, silentCorruption, ransomware } = spec;
      return [backup.restore, storage.restore, corruption.mended, silentCorruption.restore, ransomware.restore];
    };
    const listAdded = (more = {}) =>
      listTimes(360e9, more).map(({ mean }, i) => Number(((mean - listTimes(0, more)[i].mean) / HOUR).toFixed(6)));
    // A day's logs take 10 hours. The 2 hours of the next backup are a quarter of the office hours.
    expect(listAdded()).toEqual([12.5, 12.5, 12.5, 12.5, 12.5]);
    expect(listAdded({ backup: {} })).toEqual([0, 0, 0, 0, 0]);
    expect(listAdded({ backup: { logs: "5min", snapshots: "1min" } })[2]).toBe(0);
    expect(listAdded({ corruption: { restore: "2h" } })[2]).toBe(0);
  });

  test("takes that long after the loss of a site, in a drill too", () => {
    const scenario = createScenario(DAY, 324e9, { recovery: { place: "cloud" } });
    expect(assessLoss(scenario).recoveryTime).toBeGreaterThan(18.4 * HOUR);
    expect(listDrillViolations(scenario)).toEqual([]);
  });

  test("takes that long for a whole site", async () => {
    const overrides = { "backup.logs": "5min", "needs.data.writeRate": "3.75MB/s", "needs.data.restoreRate": "10MB/s" };
    const { disasterRecovery } = await planSite(listVms([["db", "", 0.337]]), undefined, overrides);
    // The logs of a day, and of the 2 office hours that the next backup takes.
    expect(disasterRecovery.restoreOnly.tiers[0].transferEnd).toBeCloseTo((337e9 + 1.25 * 324e9) / 10e6, 3);
  });

  test("is shortened by a plan that backs up more often, whatever the stated schedule", { tags: "deep" }, () => {
    const data = { size: "337GB", restoreRate: "10MB/s", writeRate: "3.75MB/s", writePeak: 1 };
    const chooseSettings = (rto: string, rpo: string, every: string) => {
      const constraints = { architectures: ["backup-and-restore"] };
      const needs = { objectives: { rto, rpo }, data, backup: { every }, constraints };
      return chooseCandidate(JSON.stringify({ needs })).recommendation?.candidate.settings;
    };
    expect(chooseSettings("30h", "15min", "24h")).toBe("logs shipped every 5 min");
    expect(chooseSettings("30h", "15min", "7d")).toBe("a backup every 4 h, logs shipped every 5 min");
    expect(chooseSettings("14.5h", "8h", "24h")).toBe("a backup every 6 h");
  });
});
