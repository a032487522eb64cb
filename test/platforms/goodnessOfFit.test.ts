// @module-tag deep
import { describe, expect, it } from "vitest";
import { log } from "../../src/kernel/math/deterministicMath.js";
import { type Comparison, findMismatches, type SampledTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_ETCD, MEASURED_KEEPALIVED } from "./measuredSystems.js";

/** Applies a distortion to the predicted times of each setting and fault. */
function distort(
  comparisons: readonly Comparison[],
  change: (times: readonly number[], row: Comparison) => number[],
): Comparison[] {
  const changed = (times: readonly number[], row: Comparison): number[] =>
    [...change(times, row)].sort((a, b) => a - b);
  return comparisons.map((row) => {
    const predicted: SampledTimes = { ttd: changed(row.predicted.ttd, row), ttr: changed(row.predicted.ttr, row) };
    return { ...row, predicted };
  });
}

const mean = (times: readonly number[]): number => times.reduce((sum, time) => sum + time, 0) / times.length;

const distortions: readonly [string, (times: readonly number[]) => number[]][] = [
  ["all times × 1.2", (times) => times.map((time) => 1.2 * time)],
  ["all times × 0.8", (times) => times.map((time) => 0.8 * time)],
  ["a constant", (times) => times.map(() => mean(times))],
  ["an exponential of the same mean", (times) => times.map((_, i) => -mean(times) * log((i + 0.5) / times.length))],
  ["doubled width", (times) => times.map((time) => 2 * time - mean(times))],
];

describe.each([
  ["etcd", compareWithMeasurements(MEASURED_ETCD)],
  ["keepalived", compareWithMeasurements(MEASURED_KEEPALIVED)],
] as const)("the goodness-of-fit test for %s", (_, comparisons) => {
  it("accepts the model", () => {
    expect(comparisons.length).toBeGreaterThan(0);
    expect(findMismatches(comparisons)).toEqual([]);
  });

  it.each(distortions)("rejects %s", (_name, change) => {
    expect(findMismatches(distort(comparisons, change))).not.toEqual([]);
  });

  it("accepts a difference below the measurement resolution", () => {
    expect(findMismatches(distort(comparisons, (times) => times.map((time) => time + 0.03)))).toEqual([]);
  });
});

it("the goodness-of-fit test for etcd rejects elections without split votes", () => {
  const comparisons = compareWithMeasurements(MEASURED_ETCD);
  const once = distort(comparisons, (times, { secondMode = 0 }) => times.filter((time) => time <= secondMode));
  const rejected = findMismatches(once).filter(({ what }) => what.startsWith("second mode"));
  expect(rejected.map(({ where }) => where)).toContain("n3_hb100_et1000 × sigkill_leader");
});

it("reports a mismatch if a measured event is never predicted", () => {
  const measured = { system: "x", setting: "a", fault: "b", ttd: [], ttr: Array.from({ length: 20 }, (_, i) => i) };
  const never = [Number.POSITIVE_INFINITY];
  expect(findMismatches([{ measured, predicted: { ttd: never, ttr: never } }]).map(({ where }) => where)).toContain(
    "a × b",
  );
});
