import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type BackupSchedule,
  findRestoredAge,
  findRestoreSourceAfterLoss,
} from "../../../src/cluster/backupSchedule.js";
import { restoreDistributionWithRetry } from "../../../src/cluster/repair/restoreRetry.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import { uniform } from "../../../src/kernel/distributions/uniform.js";
import { backupRecoveryPointAge } from "../../../src/objectives/dataLoss/recoveryPointAge.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { runDrill } from "../../study/drill/siteLossHelpers.js";
import { assessLoss } from "../../study/siteLoss/siteLossHelpers.js";

const DAILY: BackupSchedule = { every: DAY, takes: 2 * HOUR, retention: 90 * DAY };

const findAge = (backup: Partial<BackupSchedule>, share = 0.9): number =>
  findRestoredAge(findRestoreSourceAfterLoss({ ...DAILY, ...backup }), share);

describe("the age of a restore whose attempts can fail", () => {
  it("is that of the nth copy, where n = ⌈ln(1 − share) / ln(1 − success)⌉", () => {
    for (const success of [0.3, 0.5, 0.85, 0.97])
      for (const share of [0.6, 0.9, 0.999]) {
        const attempts = Math.ceil(Math.log(1 - share) / Math.log(1 - success));
        expect(findAge({ success }, share)).toBe(2 * HOUR + attempts * DAY);
      }
  });

  it("takes no further attempt for a share that is reached exactly", () => {
    expect(findAge({ success: 0.9 })).toBe(26 * HOUR);
    expect(findAge({ success: 0.8 }, 0.96)).toBe(50 * HOUR);
  });

  it("has the mean and the tail of a geometric number of intervals", () => {
    const { mean, survival } = backupRecoveryPointAge(findRestoreSourceAfterLoss({ ...DAILY, success: 0.4 }));
    expect(mean / (2 * HOUR + DAY / 2 + (DAY * 0.6) / 0.4)).toBeCloseTo(1, 9);
    // Three attempts fail, or two do and the third copy is in the older half of its interval.
    expect(survival(2 * HOUR + 2.5 * DAY)).toBeCloseTo(0.6 ** 3 + (0.6 ** 2 * 0.4) / 2, 12);
  });

  it("goes from the logs to the backups, then to a copy that is kept longer, and then loses everything", () => {
    const backup = {
      success: 0.5,
      retention: 2 * DAY,
      logs: { every: 5 * MINUTE, takes: 0 },
      copy: { every: 7 * DAY, retention: 7 * DAY },
    };
    const ages = [0.5, 0.75, 0.875, 0.9375, 0.95].map((share) => findAge(backup, share));
    expect(ages).toEqual([5 * MINUTE, 26 * HOUR, 50 * HOUR, 170 * HOUR, Number.POSITIVE_INFINITY]);
  });
});

describe("the time of a restore whose attempts can fail", () => {
  it("is a geometric multiple of a fixed time", () => {
    const time = restoreDistributionWithRetry(deterministic({ value: HOUR }), { success: 0.5 });
    expect(Math.exp(-time.cumulativeHazard(3.5 * HOUR))).toBeCloseTo(0.5 ** 3, 12);
  });

  it("has the mean and the variance of a geometric sum", () => {
    const one = uniform({ from: HOUR, to: 3 * HOUR });
    const { mean, variance } = restoreDistributionWithRetry(one, { success: 0.4 });
    expect(mean / (one.mean / 0.4)).toBeCloseTo(1, 9);
    expect(variance / (one.variance / 0.4 + (one.mean ** 2 * 0.6) / 0.4 ** 2)).toBeCloseTo(1, 3);
  });

  it("is simulated with that mean", { tags: "deep" }, () => {
    const { low, high } = evaluateLongRun(
      `
architecture: backup-and-restore
environment: none
node: {failures: {hardware: {mtbf: 1y, mttr: 1h}}}
detection: immediate
backup: {success: 40%, declare: 1h, provision: 2h, restore: {lognormal: {mean: 4h, sigma: 0.5}}}`,
      { method: "crude", replications: 400 },
    ).unavailability;
    const outage = 3 * HOUR + (4 * HOUR) / 0.4;
    expect(Math.abs((low + high) / 2 - outage / (YEAR + outage))).toBeLessThan(high - low);
  });
});

const describeServer = (backup: object, objectives: object) => ({
  architecture: "backup-and-restore",
  backup,
  objectives,
});
const evaluate = (document: object) => evaluateLongRun(JSON.stringify(document));

describe("a server half of whose restores fail", () => {
  const backup = { every: "24h", success: "50%", copy: { every: "7d" } };

  it("misses an RPO that only the newest backup meets", () => {
    const { rpo } = evaluate(describeServer(backup, { rto: "24h", rpo: "27h" }));
    expect(rpo).toMatchObject({ verdict: "missed", causes: { storage: { longest: 98 * HOUR, attempts: 4 } } });
  });

  it("meets that RPO at a compliance of one half", { tags: "deep" }, () => {
    expect(evaluate(describeServer(backup, { rpo: "27h", compliance: "50%" })).rpo!.verdict).toBe("met");
  });

  it("loses as much in a drill, and with its site", () => {
    const server = describeServer(backup, { rpo: "27h" });
    const experiment = { faults: [{ at: "0s", kind: "shutdown", target: "primary" }], lasts: "10s" };
    expect(runDrill({ ...server, experiment }).dataLossSeconds).toBe(98 * HOUR);
    expect(assessLoss({ ...server, needs: { survive: "site" } }).dataLoss).toBe(98 * HOUR);
  });

  it("meets no RTO if too few copies are kept", { tags: "deep" }, () => {
    expect(
      evaluate(describeServer({ every: "24h", success: "50%", retention: "2d" }, { rto: "30d" })).rto!.verdict,
    ).toBe("missed");
  });

  it("finds no clean copy after ransomware if each one that is still kept fails", { tags: "deep" }, () => {
    const ransomware = { dwell: "7d", destroysBackups: "0%" };
    const { dataThreats } = evaluate({
      ...describeServer({ every: "24h", success: "50%", retention: "10d" }, {}),
      ransomware,
    });
    expect(dataThreats!.ransomware!.noCleanCopy.perIncident).toBeCloseTo(0.5 ** 3, 9);
  });
});

it("never gives a better verdict for a lower chance of success", {
  tags: "deep",
}, () => {
  const RANK = { missed: 0, inconclusive: 1, met: 2 };
  const cases = fc.record({
    chances: fc.shuffledSubarray([20, 50, 80, 90, 97, 100], { minLength: 2, maxLength: 2 }),
    backup: fc.record({
      every: fc.constantFrom("6h", "24h"),
      retention: fc.constantFrom("2d", "30d"),
      logs: fc.constantFrom(undefined, "5min"),
      copy: fc.constantFrom(undefined, { every: "7d", in: "off-site", retention: "90d" }),
    }),
    objectives: fc.record({
      rto: fc.constantFrom("12h", "24h", "60d"),
      rpo: fc.constantFrom("1h", "27h", "3d", "30d"),
      compliance: fc.constantFrom("75%", "90%", "99%"),
    }),
    survive: fc.constantFrom("none", "site"),
  });
  fc.assert(
    fc.property(cases, ({ chances, backup, objectives, survive }) => {
      const [worse, better] = [Math.min(...chances), Math.max(...chances)].map(
        (success) =>
          evaluate({ ...describeServer({ ...backup, success: `${success}%` }, objectives), needs: { survive } })
            .assessment.targets,
      );
      expect(worse!.map(({ name }) => name)).toEqual(better!.map(({ name }) => name));
      for (const [i, { verdict }] of worse!.entries())
        expect(RANK[verdict!]).toBeLessThanOrEqual(RANK[better![i]!.verdict!]);
    }),
    { numRuns: 1 },
  );
});
