// @module-tag deep

import { describe, expect, test } from "vitest";
import type { OfferedOptionReason, PlanResult } from "../../../src/results/planResultSchema.js";
import { runHasim } from "../../cli/runCli.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { cachedPlan, createPlan } from "../planHelpers.js";

const findOption = ({ options }: PlanResult, kind: OfferedOptionReason) => options.find(({ is }) => is.includes(kind));

/** Plans from a current setup, with `before` as additional scenario fields. */
const planFromCurrent = (today: string, needs: string, before = "") =>
  cachedPlan(`${before}\nneeds: {today: {${today}}, ${needs}}`);

/** One failure mode, so that every candidate is quick to solve. */
const SIMPLE = "state: stateless\nnode: {failures: {hardware: {mtbf: {exponential: 10y}}}}";

describe("the smallest change from the current setup", () => {
  test("is another contract if repairs are too slow, and one more node if demand has grown", () => {
    const slow = planFromCurrent(
      "architecture: single, repairContract: next-business-day",
      "objectives: {availability: 99.96%}, constraints: {architectures: [single]}",
      SIMPLE,
    );
    expect(findOption(slow, "leastChange")?.changes).toEqual([
      "use 4-hour hardware support instead of next-business-day hardware support",
    ]);

    const load = "services: [{kind: stateless, demand: 4000/s, capacityPerNode: 1500/s, maxUtilization: 100%}]";
    const grown = planFromCurrent(
      "architecture: active-active, nodes: 2, repairContract: spare-on-shelf",
      `${load}, objectives: {availability: 99%}, constraints: {architectures: [active-active]}`,
      SIMPLE,
    );
    expect(grown.todayUnfit).toContain("the load needs 3 nodes");
    expect(findOption(grown, "today")).toBeUndefined();
    expect(findOption(grown, "leastChange")?.changes).toEqual(["add one node"]);
  });

  test("keeps a cluster that is larger than any the plan would buy", () => {
    const result = planFromCurrent(
      "architecture: active-active, nodes: 7, repairContract: next-business-day",
      "objectives: {availability: 99.9%}, constraints: {architectures: [active-active]}",
      SIMPLE,
    );
    expect(findOption(result, "leastChange")).toMatchObject({ nodes: 7, changes: [] });
  });
});

describe("presentation of options", () => {
  test("the problems of --today are reported under the flag", async () => {
    const quick = ["--architectures", "single,active-passive", "--max-nodes", "2", "--state", "stateless"];
    const wrong = await runHasim(["plan", "--today", "activ-passive/2/four-hours", ...quick]);
    expect(wrong.code).toBe(2);
    expect(wrong.stderr).toMatch(/--today .*"active-passive"/);
  });

  test("reports unknown settings along with the valid ones", () => {
    const text =
      "needs:\n  objectives: {rto: {region: 1h}}\n  today: {architecture: active-passive, settings: in 2 sits}";
    const result = createPlan({ text, fileName: "x.yaml", catalog: shippedCatalog });
    expect(result).toMatchObject({ problems: [{ file: "x.yaml", line: 3, path: "needs.today.settings" }] });
    expect(JSON.stringify(result)).toContain("in 2 sites, synchronous copy");
  });
});
