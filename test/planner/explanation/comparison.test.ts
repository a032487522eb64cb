// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatAchievableAvailability } from "../../../src/objectives/formatShareResult.js";
import {
  describeAlternative,
  describeCandidate,
  formatCandidate,
} from "../../../src/planner/designs/candidateNames.js";
import { formatDurationForLabel } from "../../../src/planner/designs/settingLabels.js";
import { listComparisonRows } from "../../../src/report/plan/comparisonTable.js";
import { describeAnnualCost } from "../../../src/report/plan/planCosts.js";
import { cachedPlan } from "../planHelpers.js";

describe("an option's name", () => {
  const pair = { architecture: "active-passive", nodes: 2, copies: 1, repairContract: "four-hour", settings: null };

  it("is in words, for a table and for a sentence", () => {
    const spread = { ...pair, settings: "in 2 regions, copy that lags, logs shipped every 1.5 min" };
    expect(formatCandidate(spread)).toBe(
      "2-node active-passive, in 2 regions, async replica, log shipping every 1m 30s, 4-hour hardware support",
    );
    expect(describeCandidate({ ...pair, nodes: 8 })).toBe("an 8-node active-passive cluster (4-hour hardware support)");
    expect(describeCandidate({ ...pair, architecture: "single", nodes: 1, copies: 5 }, pair)).toBe("5 single servers");
  });

  it("gives only the differences if the design is that of the recommendation", () => {
    const recommended = { ...pair, settings: "in 2 zones", practices: ["canary"] };
    expect(describeAlternative(pair, recommended)).toBe("the same design in one zone and without canary releases");
  });

  it("does not change the durations in ids, which saved plans store", () => {
    expect([45, 300, 5400, 86_400].map(formatDurationForLabel)).toEqual(["45 s", "5 min", "1.5 h", "24 h"]);
  });
});

describe("the comparison of strategies", () => {
  const plan = () =>
    cachedPlan(`node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
mttr: {exponential: 8h}
coverage: 100%
needs: {objectives: {availability: 99%, rto: 15min}, constraints: {maxNodes: 2, settings: false}}`);

  it("has no redundancy, DR and HA, each with a verdict on every target", () => {
    expect(plan().comparison!.targets.map(({ label }) => label)).toEqual(["99%", "RTO 15m"]);
    expect(
      listComparisonRows(plan()).map(({ name, verdicts, isRecommended }) => [name, ...verdicts, isRecommended]),
    ).toEqual([
      ["Single server", "met", "missed", false],
      // A standby that took over by itself would meet the RTO, but no RPO consents to the writes that it loses.
      ["One server, restore in a cloud", "met", "missed", false],
      ["2-node active-passive", "met", "met", true],
      ["2-node active-passive, in 2 sites, sync replica", "met", "met", false],
    ]);
  });
});

it("an annual cost keeps prices exact and rounds estimates", () => {
  const outageCost = { mean: 29_255, low: 29_000, high: 29_500, level: 0.95 };
  const option = { infrastructure: 39_740.4, outageCost, credits: null, dataLossCost: null };
  expect(describeAnnualCost(option, "USD")).toBe(
    "about $69,000/year ($39,740 infrastructure + $29,300 expected downtime)",
  );
});

it("a break-even availability is rounded down, but not below the target", () => {
  expect(formatAchievableAvailability(0.999664, { digits: 1 })).toBe("99.96%");
  expect(formatAchievableAvailability(0.999664, { digits: 1, min: 0.99965 })).toBe("99.965%");
});
