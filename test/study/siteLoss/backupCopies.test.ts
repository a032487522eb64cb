import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { computeDataThreatOutcome } from "../../../src/cluster/repair/cleanCopy.js";
import { runHasim } from "../../cli/runCli.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { assessLoss } from "./siteLossHelpers.js";

const HOUR = 3600;
const DAY = 86400;
/** 2 TB at the restore rate of 100 MB/s. */
const AT_RATE = 20_000;
/** 2 TB over the link of 100 Mbit/s. */
const OVER_LINK = 160_000;
const DATA = { size: "2TB", restoreRate: "100MB/s", link: "100Mbit/s", dailyChange: "1%" };
const withBackup = (backup, more = {}) => ({
  architecture: "backup-and-restore",
  backup,
  needs: { survive: "site", data: DATA },
  ...more,
});
const WEEKLY = { in: "on-site", copy: { every: "7d", in: "off-site" } };

describe("a copy of the backups", () => {
  it.each([
    [{}, AT_RATE, AT_RATE],
    [{ in: "off-site" }, OVER_LINK, OVER_LINK],
    [{ in: "recovery-place" }, OVER_LINK, AT_RATE],
    [WEEKLY, AT_RATE, OVER_LINK],
    [{ in: "off-site", copy: { in: "on-site" } }, AT_RATE, OVER_LINK],
    [{ in: "on-site", immutable: {} }, AT_RATE, AT_RATE],
  ])("comes back over the link only from elsewhere: %j", (backup, onSite, afterLoss) => {
    const { spec, recoveryTime } = assessLoss(withBackup(backup));
    expect(spec.backup.restore.mean).toBeCloseTo(onSite, 3);
    expect(recoveryTime - assessLoss(withBackup({})).recoveryTime).toBeCloseTo(afterLoss - AT_RATE, 3);
  });

  it.each([
    [{ in: "on-site" }, null],
    [{ copy: { every: "7d" } }, 26 * HOUR],
    [WEEKLY, 7 * DAY + 0.07 * OVER_LINK],
    [{ ...WEEKLY, logs: "5min" }, 7 * DAY + 0.07 * OVER_LINK],
    [{ ...WEEKLY, immutable: { every: "2d" } }, 50 * HOUR],
  ])("is restored after a lost site if it is the newest that survives: %j", (backup, age) => {
    expect(assessLoss(withBackup(backup)).dataLoss).toEqual(age && expect.closeTo(age, 3));
  });

  it("waits for the link as long as a queue of the day's backups does", () => {
    const question = fc.record({
      hours: fc.constantFrom(2, 3, 4, 6, 8, 12),
      writePeak: fc.constantFrom(1, 2, 3, 4, 6, 12),
      megabits: fc.integer({ min: 12, max: 60 }),
    });
    const check = ({ hours, writePeak, megabits }) => {
      // The worst case: the day's 100 GB are written from the start of an interval, or up to the end of one.
      const stretch = 24 / writePeak;
      const perDay = 100e9;
      const waits = [0, hours * Math.ceil(stretch / hours) - stretch].flatMap((start) => {
        let free = 0;
        return Array.from({ length: 24 / hours }, (_, i) => {
          const written = Math.max(0, Math.min((i + 1) * hours, start + stretch) - Math.max(i * hours, start));
          const taken = (i + 1) * hours * HOUR;
          free = Math.max(free, taken) + (8 * perDay * written) / stretch / (megabits * 1e6);
          return free - taken;
        });
      });
      const data = { size: "2TB", link: `${megabits}Mbit/s`, dailyChange: "5%", writePeak };
      const { dataLoss } = assessLoss(
        withBackup({ every: `${hours}h`, takes: "1h" }, { needs: { survive: "site", data } }),
      );
      expect(dataLoss).toBeCloseTo(hours * HOUR + Math.max(HOUR, ...waits), 3);
    };
    fc.assert(fc.property(question, check), { numRuns: 20 });
  });

  it("is what a destroyed domain falls back to, while a server has the backup on site", () => {
    const sites = [{ name: "office", nodes: 1, mtbf: "20y", mttr: "30d", destroys: true }];
    const objectives = { rpo: { node: "30h", zone: "30h" }, rto: { node: "24h", zone: "24h" } };
    const { rpo, rto } = evaluateLongRun(
      JSON.stringify(withBackup(WEEKLY, { sites, objectives, needs: { data: DATA } })),
    );
    expect(rpo.byClass.zone.causes.storage.longest).toBeCloseTo(7 * DAY + 0.07 * OVER_LINK, 3);
    for (const { byClass } of [rpo, rto])
      expect([byClass.node.verdict, byClass.zone.verdict]).toEqual(["met", "missed"]);
  });

  it("is clean after ransomware if it is kept long enough, and the attack spares it", () => {
    const ransomware = { dwell: "45d", destroysBackups: "30%", restore: "1d" };
    const attack = (backup) => {
      const { spec } = assessLoss(withBackup(backup, { ransomware }));
      return computeDataThreatOutcome(spec.ransomware, spec.backup);
    };
    expect(attack(WEEKLY).noCleanCopy).toBe(1);
    expect(attack({ copy: { every: "7d", retention: "90d" } }).noCleanCopy).toBeCloseTo(0.3, 9);
    const locked = attack({ retention: "60d", immutable: { in: "off-site" } });
    expect(locked.restore.mean).toBeCloseTo(DAY + 0.3 * (OVER_LINK - AT_RATE), 3);
  });

  it("is billed for one full copy and the changes of each retained day, after the reduction", () => {
    fc.assert(
      fc.property(fc.integer({ min: 7, max: 730 }), fc.nat(90), (days, percent) => {
        const reduction = `${percent}%`;
        const extra =
          assessLoss(withBackup({ reduction, copy: { retention: `${days}d` } })).cost -
          assessLoss(withBackup({ reduction })).cost;
        expect(extra / (280 * 2 * (1 + 0.01 * days) * (1 - percent / 100))).toBeCloseTo(1, 2);
      }),
      { numRuns: 15 },
    );
  });
});

it("more data or a slower link never shortens a recovery", { tags: "deep" }, () => {
  const backups = fc.constantFrom({}, { in: "off-site" }, { in: "off-site", logs: "5min" }, { logs: "5min" }, WEEKLY);
  const amount = fc.integer({ min: 50, max: 5000 });
  fc.assert(
    fc.property(
      backups,
      amount,
      fc.option(amount),
      fc.integer({ min: 110, max: 400 }),
      (backup, gigabytes, megabits, percent) => {
        const recover = (size, link) => {
          const data = { size: `${size}GB`, link: link ? `${link}Mbit/s` : undefined };
          const recovery = { strategy: "restore", place: "cloud" };
          return (
            assessLoss(withBackup(backup, { recovery, needs: { survive: "site", data } })).recoveryTime ??
            Number.POSITIVE_INFINITY
          );
        };
        const usual = recover(gigabytes, megabits);
        expect(recover((gigabytes * percent) / 100, megabits)).toBeGreaterThanOrEqual(usual);
        expect(recover(gigabytes, (megabits * 100) / percent)).toBeGreaterThanOrEqual(usual);
      },
    ),
    { numRuns: 40 },
  );
});

it("stating a default of the backups or the place changes nothing", () => {
  const backup = { every: "24h", takes: "2h", retention: "30d", dailyChange: "5%", reduction: "50%", success: "100%" };
  for (const strategy of ["restore", "pilot-light"]) {
    const assess = (stated, more) => {
      const { spec: _, ...result } = assessLoss({
        architecture: "active-passive",
        backup: stated,
        recovery: { strategy, place: "second-site", ...more },
      });
      return result;
    };
    expect(assess(backup, { replica: "database", space: "rented", lag: "1s" })).toEqual(assess({}, {}));
  }
});

it.each([
  ["--set backup.reduction=100%", "less than 100%"],
  ["--set backup.copy.every=1h", "at least 24h"],
  ["--set backup.copy.in=cellar", "off-site"],
  ["--replica-kind tape", "database"],
  ["--replica-kind vm --recovery-strategy warm-standby", "pilot-light"],
  ["--replica-kind disk --platform rds", "no access to its disks"],
])("rejects %s", async (flags, fix) => {
  const { code, stderr } = await runHasim(`run --arch active-passive ${flags}`.split(" "));
  expect([code, stderr.replace(/\s+/g, " ")]).toEqual([2, expect.stringContaining(fix)]);
});
