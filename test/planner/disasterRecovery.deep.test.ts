// @module-tag deep

import { describe, expect, test } from "vitest";
import { DAY } from "../../src/input/units/timeConstants.js";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { summarizeDisasterRecovery } from "../../src/study/siteLoss/summarizeRecovery.js";
import { shippedCatalog } from "../scenario/fixtures.js";

/** Returns the choice of a plan, without its advice. */
function choose(needs: object, more = {}) {
  const text = JSON.stringify({ ...more, needs });
  const { candidate } = chooseRecommendation({ text, fileName: "x.yaml", catalog: shippedCatalog }).chosen;
  return { ...summarizeDisasterRecovery(candidate), nodes: candidate.nodes, cost: candidate.infrastructure };
}

describe("a lost site is gone for good", () => {
  test("unless --survive none leaves a plain limit on sites", () => {
    const chosen = choose({ survive: "none", objectives: { rpo: "0s" }, sites: { max: 2 } });
    expect(chosen.place).toBe("new-hardware");
    // Renting servers in a cloud that nobody prepared takes three days on average.
    expect(chosen.recoveryTime).toBeGreaterThan(3 * DAY);
  });
});

test("50 TB are not restored in 12 hours", () => {
  const needs = {
    objectives: { rto: "12h" },
    constraints: { architectures: ["backup-and-restore", "active-passive"] },
  };
  expect(choose({ ...needs, data: { size: "50TB" } }).nodes).toBe(2);
  expect(choose({ ...needs, data: { size: "1TB" } }).nodes).toBe(1);
});

test("a link carries writes of 300 MB/s", () => {
  const data = { size: "20TB", writeRate: "300MB/s" };
  const { link } = choose({ objectives: { rto: "4h", rpo: "15min" }, sites: { max: 2 }, data });
  // The peak of 7.2 Gbit/s takes eight links of 1 Gbit/s, and one of 10 Gbit/s costs as much as 7.5.
  expect(link).toMatchObject({ averageBitsPerSecond: 2.4e9, bitsPerSecond: 10e9 });
});
