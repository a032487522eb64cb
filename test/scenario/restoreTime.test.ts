import fc from "fast-check";
import { expect, test } from "vitest";
import { HOUR } from "../../src/input/units/timeConstants.js";
import type { Distribution } from "../../src/kernel/distributions/distribution.js";
import { runHasim } from "../cli/runCli.js";
import { cachedPlan } from "../planner/planHelpers.js";
import { evaluateLongRun } from "./evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "./fixtures.js";

const parseBackup = (fields: string) => parseValidScenario(`architecture: backup-and-restore\n${fields}`).spec.backup;
const quantile = (distribution: Distribution, p: number) => distribution.inverseHazard(-Math.log(1 - p));

test.each([
  ["backup: {restore: {size: 10TB, rate: 100GB/h}}", 100 * HOUR],
  ["needs: {data: {size: 2TB, restoreRate: 100MB/s}}\nbackup: {restore: 1h}", 20_000],
  ["dataSize: 2TB\nbackup: {restore: {rate: 500Mbit/s}}", 32_000],
  ["needs: {data: {size: 3TB}}\nbackup: {restore: {size: 1GB, rate: 1TB/h}}", 3 * HOUR],
  ["backup: {restore: {rate: 250MB/s}}", 4000],
  ["dataSize: 50TB\nbackup: {restore: 3h}", 3 * HOUR],
  ["needs: {data: {restoreRate: 1MB/s}}\nbackup: {restore: 3h}", 3 * HOUR],
])("a restore takes a fixed time with %j", (fields, seconds) => {
  const { mean, variance } = parseBackup(fields).restore;
  expect([mean, variance]).toEqual([expect.closeTo(seconds, 6), 0]);
});

test("the data is marked as assumed or stated", () => {
  expect(parseBackup("").data).toEqual({
    writeRate: 5e10 / 86_400,
    writePattern: [
      { seconds: 8 * 3600, rate: 3 },
      { seconds: 16 * 3600, rate: 0 },
    ],
    size: 1e12,
    isSizeAssumed: true,
    restoreRate: 1e8,
    isRateAssumed: true,
  });
  expect(parseBackup("storage: {kind: raid, count: 3}").data.size).toBe(3e12);
  expect(parseBackup("backup: {restore: {size: 2TB}}").data).toMatchObject({ size: 2e12, isSizeAssumed: false });
  expect(parseBackup("backup: {restore: {rate: 8Mbit/s}}").data).toMatchObject({
    restoreRate: 1e6,
    isRateAssumed: false,
  });
});

const ALL_RESTORES = `
architecture: pilot-light
corruption: {}
silentCorruption: {}
ransomware: {}
recovery: {steps: [{name: restore}]}`;

function listRestores(data: string): Distribution[] {
  const { spec } = parseValidScenario(`${ALL_RESTORES}\n${data}`);
  const { storage } = parseValidScenario(`architecture: single\nstorage: {kind: raid}\n${data}`).spec;
  const { backup, corruption, silentCorruption, ransomware, recovery } = spec;
  return [
    backup.restore,
    corruption!.mended,
    recovery!.steps[0]!.takes,
    storage!.restore,
    silentCorruption!.restore,
    ransomware!.restore,
  ];
}

test("1 TB takes the default time of every restore", () => {
  const describe = (data: string) => listRestores(data).map((restore) => [restore.mean, quantile(restore, 0.99)]);
  expect(describe("dataSize: 1TB")).toEqual(describe(""));
});

test("50 TB add the transfer of 49 TB at 100 MB/s to every quantile", () => {
  const defaults = listRestores("");
  for (const [i, restore] of listRestores("dataSize: 50TB").entries())
    for (const p of [0.05, 0.99]) expect(quantile(restore, p) - quantile(defaults[i]!, p)).toBeCloseTo(490_000, 3);
});

test("a size and a rate give every restore its time, but only the transfer after ransomware", () => {
  const means = listRestores("backup: {restore: {size: 9TB, rate: 50MB/s}}").map(({ mean }) => Math.round(mean));
  expect(means).toEqual([...Array(5).fill(180_000), 72 * HOUR + 170_000]);
});

test("more data never restores sooner, and adds its transfer to the mean", () => {
  const gigabytes = fc.oneof(fc.integer({ min: 1, max: 2000 }), fc.integer({ min: 1, max: 100_000 }));
  const holds = fc.property(gigabytes, gigabytes, fc.integer({ min: 1, max: 999 }), (size, more, permille) => {
    const larger = listRestores(`dataSize: ${size + more}GB`);
    for (const [i, restore] of listRestores(`dataSize: ${size}GB`).entries()) {
      expect(quantile(restore, permille / 1000)).toBeGreaterThan(0);
      expect(quantile(larger[i]!, permille / 1000)).toBeGreaterThan(quantile(restore, permille / 1000));
      expect(larger[i]!.mean - restore.mean).toBeCloseTo(10 * more, 3);
    }
  });
  fc.assert(holds, { numRuns: 10 });
});

test("a lost storage group restores its share of the data", () => {
  const text = "architecture: single\nbackup: {restore: {size: 60TB, rate: 1TB/h}}\nstorage: {kind: raid, count: 30}";
  expect(parseValidScenario(text).spec.storage!.restore.mean).toBeCloseTo(2 * HOUR, 6);
});

test.each([
  ["{size: 0GB}", /restore\.size: must be greater than zero/],
  ["{size: 10}", /restore\.size: .*no unit/],
  ["{size: -1TB}", /restore\.size: .*negative/],
  ["{rate: 0MB/s}", /restore\.rate: must be greater than zero/],
  ["{rate: 5MB}", /restore\.rate: .*no time unit/],
  ["{exponential: 0s}", /restore\.exponential: must be greater than zero/],
  ["{size: 1TB, exponential: 4h}", /restore: must have either size and rate, or/],
  ["{}", /restore: must have either size and rate, or/],
])("the restore %s is rejected", (restore, message) => {
  expect(listScenarioProblems(`architecture: single\nbackup: {restore: ${restore}}`)).toEqual([
    expect.stringMatching(message),
  ]);
});

test.each(["--data-size=0GB", "--data-size=5", "--restore-rate=0MB/s", "--restore-rate=-1MB/s"])(
  "%s is a usage error",
  async (flag) => {
    const { code, stderr } = await runHasim(["run", "--arch", "single", flag]);
    expect([code, stderr.split(":")[0]]).toEqual([2, flag.split("=")[0]]);
  },
);

test("a stream's standby loads the state unless it has a copy", { tags: "deep" }, () => {
  const stream = `
architecture: active-passive
environment: none
mtbf: 10y
mttr: 1d
detection: 2s
failover: 15s
coverage: 100%
service: {demand: 700/s, capacityPerNode: 1000/s}
stream: yes`;
  const outage = (fields: string) =>
    evaluateLongRun(`${stream}\n${fields}`, { method: "crude", replications: 20 }).outageDuration!.p50.mean;
  expect(outage("")).toBeCloseTo(17, 3);
  expect(outage("dataSize: 2TB")).toBeCloseTo(20_017, 3);
  expect(outage("dataSize: 2TB\nreplication: {mode: async}")).toBeCloseTo(17, 3);
});

test("a plan restores 50 TB within 200 h but not within 12 h, and names the rate as a risk", { tags: "deep" }, () => {
  const plan = (rto: string) =>
    cachedPlan(
      `needs: {data: {size: 50TB}, objectives: {rto: ${rto}}, constraints: {architectures: [backup-and-restore]}}`,
    );
  expect(plan("12h").recommendation).toBeNull();
  const { decisive } = plan("200h").recommendation!.robustness!;
  expect(decisive).toContainEqual(
    expect.objectContaining({ preset: "backup.restoreRate", assumed: 500_000, misses: "rto" }),
  );
});
