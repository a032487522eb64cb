// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseSavedPlan } from "../../src/jobs/plan/savedPlan.js";
import { formatPlanDiff } from "../../src/report/plan/planDiffText.js";
import { formatJson } from "../../src/results/json.js";
import type { PlanResult } from "../../src/results/planResultSchema.js";
import { runHasim } from "../cli/runCli.js";
import { cachedPlan } from "./planHelpers.js";

const decision = (name: string) =>
  readFileSync(new URL(`../../scenarios/decisions/${name}.yaml`, import.meta.url), "utf8");

const chosen = ({ candidates, recommendation }: PlanResult) =>
  candidates.find(({ id }) => id === recommendation?.candidate.id)!;

const style = { color: false, width: 100 };

/** Service fields that live under `needs:` in a request but elsewhere in a scenario. */
const WEB = `
needs:
  services: [{kind: stateless, demand: 900/s, capacityPerNode: 500/s, maxUtilization: 100%}]
  objectives: {availability: 99.9%}
  downtimeCost: $50/h
  constraints: {architectures: [active-active], repairContracts: [four-hour]}
`;

describe("the recommendation as a scenario", () => {
  it("the bill of materials adds up to the plan's infrastructure cost", () => {
    const planned = cachedPlan(WEB);
    const perYear = planned.recommendation!.purchases.map(
      ({ quantity, unitPrice, every }) => (quantity * unitPrice * 8766 * 3600) / every,
    );
    expect(perYear.reduce((sum, money) => sum + money, 0)).toBeCloseTo(chosen(planned).infrastructure, 6);
    expect(planned.recommendation!.purchases).toContainEqual({
      item: "server",
      kind: "hardware",
      costPerYear: chosen(planned).nodes * 2400,
      quantity: chosen(planned).nodes,
      unitPrice: 12_000,
      every: 5 * 8766 * 3600,
      perNode: true,
    });
  });
});

describe("the diff against an earlier plan", () => {
  it("names the changed requirements and their effect", () => {
    const before = parseSavedPlan(formatJson(cachedPlan(decision("lowest-cost-no-objectives")))) as PlanResult;
    const after = cachedPlan(decision("lowest-cost-no-objectives"), { downtimeCost: "$1/h" });
    const text = formatPlanDiff(before, after, style);
    expect(text).toMatch(/^The recommendation is now a single server.*It was a 2-node\s+active-passive/s);
    expect(text).toContain("needs.downtimeCost: $750/h → $1/h");
  });

  it("says so if nothing changed", () => {
    const planned = cachedPlan(decision("lowest-cost-no-objectives"));
    expect(formatPlanDiff(planned, planned, style)).toMatch(
      /^The recommendation is still .*The inputs have not changed/s,
    );
  });
});

describe.each(["0.1.0", "0.2.0"])("a plan saved by %s", (release) => {
  it("shows no change in the recommendation, although the wording is new", () => {
    const read = (name: string) =>
      readFileSync(new URL(`../released/${release}/files/${name}`, import.meta.url), "utf8");
    const before = parseSavedPlan(read("plan.json")) as PlanResult;
    const after = cachedPlan(JSON.stringify(before.asked));
    expect(after.recommendation?.candidate.id).toBe(before.recommendation?.candidate.id);
    const text = formatPlanDiff(before, after, style);
    expect(text).toMatch(/^The recommendation is still /);
    expect(text).not.toMatch(/(Now|No longer) meets/);
  });
});

describe("hasim plan", () => {
  const files = { "x.yaml": decision("lowest-cost-no-objectives"), "old.json": "{}" };

  it.each([
    [["--diff", "old.json"], "holds no plan"],
    [["--buy", "--json"], "as --json does"],
    [["--out", "plan.txt"], ".yaml"],
  ])("rejects %j with a message", async (flags, sentence) => {
    const { code, stderr } = await runHasim(["plan", "x.yaml", ...flags], files);
    expect(code).toBe(2);
    expect(stderr).toContain(sentence);
  });
});
