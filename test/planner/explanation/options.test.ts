// @module-tag deep

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatPlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import type { OfferedOptionReason, PlanResult } from "../../../src/results/planResultSchema.js";
import { runHasim } from "../../cli/runCli.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { cachedPlan, createPlan } from "../planHelpers.js";
import { formatSmallRequest, smallRequest } from "../properties/smallRequests.js";

const PLAIN = { color: false, width: 100 };

const findOption = ({ options }: PlanResult, kind: OfferedOptionReason) => options.find(({ is }) => is.includes(kind));

/** Plans from a current setup, with `before` as additional scenario fields. */
const planFromCurrent = (today: string, needs: string, before = "") =>
  cachedPlan(`${before}\nneeds: {today: {${today}}, ${needs}}`);

/** One failure mode, so that every candidate is quick to solve. */
const SIMPLE = "state: stateless\nnode: {failures: {hardware: {mtbf: {exponential: 10y}}}}";

const MINUTE =
  "objectives: {rto: 60s}, constraints: {architectures: [backup-and-restore, active-passive], maxNodes: 3}";

describe("the smallest change from the current setup", () => {
  test("is no change if the current setup is feasible, even if another is cheaper", {
    tags: ["deep", "release"],
  }, () => {
    const result = planFromCurrent("architecture: active-passive, repairContract: four-hour", MINUTE);
    expect(result.recommendation?.candidate.id).toBe("active-passive/2/next-business-day");
    expect(findOption(result, "leastChange")).toMatchObject({
      is: ["leastChange", "today"],
      changes: [],
      verdict: "met",
    });
  });

  test("adds only a witness to a pair that can be partitioned", { tags: ["deep", "release"] }, () => {
    const network =
      "node: {failures: {hardware: {mtbf: {exponential: 3y}}}}\nnetwork: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}";
    const result = planFromCurrent(
      "architecture: active-passive, nodes: 2, repairContract: four-hour",
      "objectives: {rto: 5min, rpo: 0s}, constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}",
      `architecture: active-passive\nnodes: 2\n${network}`,
    );
    expect(findOption(result, "leastChange")?.changes).toEqual(["use a witness"]);
    const { objectives } = findOption(result, "today")!;
    expect(objectives.find(({ name }) => name === "rpo")?.verdict).toBe("missed");
  });

  test("is another contract if repairs are too slow, and one more node if demand has grown", {
    tags: "deep",
  }, () => {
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

describe("the best option for the budget", () => {
  const needs =
    "objectives: {rto: 48h}, constraints: {architectures: [backup-and-restore, active-passive], maxNodes: 2}";
  const withBudget = (budget: string, request = needs) => cachedPlan(`needs: {budget: ${budget}, ${request}}`);

  test("is the pair if it is affordable, and the recommendation otherwise", { tags: ["deep", "release"] }, () => {
    expect(findOption(withBudget("$18k/y"), "bestForBudget")?.architecture).toBe("active-passive");
    expect(findOption(withBudget("$9k/y"), "bestForBudget")?.is).toEqual(["cheapest", "bestForBudget"]);
  });

  test("offers the nearest option if nothing is feasible, which becomes the recommendation under the suggested RTO", {
    tags: ["deep", "release"],
  }, () => {
    const result = withBudget("$10.1k/y", MINUTE);
    expect(result.recommendation).toBeNull();
    const nearest = findOption(result, "nearestInBudget");
    expect(nearest?.infrastructure).toBeLessThanOrEqual(10_100);
    const relaxation = result.obstacle?.relaxations.find(({ objective }) => objective === "rto");
    const relaxed = cachedPlan(`needs: {budget: $10.1k/y, ${MINUTE}}`, { "objectives.rto": `${relaxation?.value}s` });
    // The shortest RTO also takes a runbook, which is a setting of the same cluster.
    expect(relaxed.recommendation?.candidate.id).toBe(relaxation?.to);
    expect(relaxation?.to).toBe(`${nearest?.id}/declared-within-15-min-by-a-written-rule`);
  });
});

describe("properties", () => {
  test("the current setup never changes the recommendation, and no feasible candidate has significantly less downtime than the best for the budget", {
    tags: ["deep", "release"],
  }, () => {
    fc.assert(
      fc.property(smallRequest, fc.constantFrom("single", "active-passive"), (request, architecture) => {
        const text = formatSmallRequest(request, `  budget: $50k/y\n  today: {architecture: ${architecture}}`);
        const withCurrent = cachedPlan(text);
        const withoutCurrent = cachedPlan(formatSmallRequest(request, "  budget: $50k/y"));
        expect(withCurrent.recommendation?.candidate).toEqual(withoutCurrent.recommendation?.candidate);
        const best = findOption(withCurrent, "bestForBudget");
        // A model without correlated failures cannot distinguish anything beyond five nines.
        for (const one of withCurrent.candidates.filter(({ verdict }) => verdict === "met"))
          expect(Math.max(1e-5, one.unavailability.high) * 1.01).toBeGreaterThanOrEqual(best?.unavailability.low ?? 0);
      }),
      { numRuns: 8 },
    );
  });
});

describe("presentation of options", () => {
  test("shows them in the summary, and side by side with every verdict in the details", { tags: "deep" }, () => {
    const result = cachedPlan(
      `needs: {today: {architecture: single}, budget: $25k/y, downtimeCost: $200/min, ${MINUTE}}`,
    );
    const brief = formatPlanAnswer(result, PLAIN).trimEnd().split("\n");
    expect(brief.find((line) => line.startsWith("  Today "))).toMatch(/^ +Today .* ✓ +✗ all data/);
    expect(brief.at(-1)).toContain("--details");
    expect(brief.join(" ").replaceAll(/ +/g, " ")).toContain("add one node and switch to active-passive");
    expect(formatPlanDetails(result, PLAIN)).toMatch(/RTO: 1m in 90% of.* +✓ met in .* +✗ met in 0\.0\d+%/);
    expect(formatPlanDetails(result, PLAIN)).toContain("There is no replica or backup to recover from");
  });

  test("--today accepts a candidate id, and its problems are reported under the flag", {
    tags: "release",
  }, async () => {
    const quick = ["--architectures", "single,active-passive", "--max-nodes", "2", "--state", "stateless"];
    const { stdout } = await runHasim(["plan", "--today", "active-passive/2/four-hour", ...quick, "--json"]);
    expect(findOption(JSON.parse(stdout), "today")?.id).toBe("active-passive/2/four-hour");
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
