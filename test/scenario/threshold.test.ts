import fc from "fast-check";
import { expect, it } from "vitest";
import { createRtoThreshold, meetsThreshold, parseDrillThreshold } from "../../src/scenario/drill/passThresholds.js";

it("a threshold is a metric, a statistic, an operator and a duration", () => {
  const threshold = { expression: "ttr p95 < 30s", metric: "ttr", statistic: "p95", operator: "<", limit: 30 };
  expect(parseDrillThreshold("ttr p95 < 30s")).toEqual({ value: threshold });
  expect(parseDrillThreshold("  ttr   p95<30 s ")).toEqual({ value: threshold });
  expect(createRtoThreshold(30)).toEqual(threshold);
  expect(parseDrillThreshold("ttd max <= 1h30m")).toMatchObject({
    value: { metric: "ttd", operator: "<=", limit: 5400 },
  });
});

it.each([
  ["ttr < 30s", { metric: "ttr", operator: "<", limit: 30 }, "ttr < 30s"],
  ["errorRate == 0", { metric: "errorRate", operator: "==", limit: 0 }, "errorRate == 0%"],
  ["errorRate mean<=1.5%", { metric: "errorRate", statistic: "mean", limit: 0.015 }, "errorRate mean <= 1.5%"],
  ["p99 latency < 500ms", { metric: "latency", statistic: "p99", limit: 0.5 }, "latency p99 < 500ms"],
  ["splitBrain == 0s", { metric: "splitBrain", operator: "==", limit: 0 }, "splitBrain == 0s"],
  ["dataLoss == 0", { metric: "dataLoss", operator: "==", limit: 0 }, "dataLoss == 0s"],
  ["availability >= 99.9%", { metric: "availability", operator: ">=", limit: 0.999 }, "availability >= 99.9%"],
  ["Error-Rate ≤ 1 %", { metric: "errorRate", operator: "<=", limit: 0.01 }, "errorRate <= 1%"],
  ["data_loss<5 secs", { metric: "dataLoss", limit: 5 }, "dataLoss < 5s"],
  ["TTR(P95) < 30s", { metric: "ttr", statistic: "p95", limit: 30 }, "ttr p95 < 30s"],
])("parses %j", (text, parts, expression) => {
  expect(parseDrillThreshold(text)).toMatchObject({ value: { ...parts, expression } });
});

it("compares with the given operator", () => {
  const holds = (text: string, value: number) => {
    const read = parseDrillThreshold(text);
    return "value" in read && meetsThreshold(value, read.value);
  };
  expect([holds("ttr < 1s", 1), holds("ttr <= 1s", 1), holds("ttr < 1s", 0.5)]).toEqual([false, true, true]);
  expect([holds("availability > 99%", 0.99), holds("availability >= 99%", 0.99)]).toEqual([false, true]);
  expect([holds("errorRate == 0", 0), holds("errorRate == 0", 1e-9)]).toEqual([true, false]);
});

it("the expression preserves the limit at full precision", () => {
  fc.assert(
    fc.property(fc.double({ min: 1e-6, max: 1e6, noNaN: true }), (limit) => {
      const { expression } = createRtoThreshold(limit);
      expect(parseDrillThreshold(expression)).toMatchObject({ value: { limit, expression } });
    }),
  );
});

it.each([
  ["", "is not a threshold"],
  ["latency < 30s", "needs a statistic"],
  ["p95 ttr max < 30s", "is not a threshold"],
  ["errorRate < 5s", "is not a percentage"],
  ["rto p95 < 30s", "is not a threshold"],
  ["ttd p90 < 30s", "is not a threshold"],
  ["ttr p95 >< 30s", "is not a threshold"],
  ["ttr p95 = 30s", "is not a threshold"],
  ["ttr p95 << 30s", "is not a threshold"],
  ["ttr p95 <", "is not a threshold"],
  ["ttr p95 < 30", '"30" has no unit'],
  ["ttr p95 < -30s", "is negative"],
  ["ttr p95 < 30s and so on", "is not a duration"],
])("rejects %j", (text, message) => {
  const read = parseDrillThreshold(text);
  expect("message" in read && read.message).toContain(message);
});
