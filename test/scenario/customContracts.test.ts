// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { withCustomRepairContracts } from "../../src/scenario/prices/customRepairContracts.js";
import { chooseCandidate } from "../planner/planHelpers.js";
import { shippedCatalog } from "./fixtures.js";

const read = (text) => parseScenario(text, "s.yaml", shippedCatalog);
const listProblems = (text) => read(text).problems.map(formatInputError);

describe("a custom repair contract", () => {
  it("has its own repair time and price, and inherits the rest", () => {
    const text =
      "architecture: single\nrepairContract: gold\nrepairContracts: {gold: {like: four-hour, mttr: 10h, price: $70/month}}";
    const { scenario } = read(text);
    expect(scenario.spec.classes[0].modes.find(({ name }) => name === "hardware").repair.mean).toBe(36_000);
    expect(scenario.spec.crews).toBe(1);
    expect(scenario.contract.price).toMatchObject({ amount: expect.closeTo(840, 6), per: "node", grade: "given" });
    expect(scenario.assumptions.map(({ what }) => what)).not.toContain("repair");
  });

  it("overrides a preset of the same name", () => {
    const own = withCustomRepairContracts(shippedCatalog, { repairContracts: { "four-hour": { price: "$5000/y" } } });
    expect(own.presets.get("repair.four-hour.price").value).toBe("$5000/y");
    expect(own.presets.get("repair.four-hour.law")).toEqual(shippedCatalog.presets.get("repair.four-hour.law"));
  });

  it("is matched case-insensitively", () => {
    const { scenario } = read("architecture: single\nrepairContract: GOLD\nrepairContracts: {gold: {mttr: 6h}}");
    expect(scenario.contract.name).toBe("gold");
  });

  it("is rejected if invalid, without follow-on errors", () => {
    const text = "architecture: single\nrepairContract: gold\nrepairContracts: {gold: {like: for-hour}}";
    expect(listProblems(text)).toEqual([
      's.yaml:3:32 repairContracts.gold.like: "for-hour" is not one of four-hour, next-business-day, spare-on-shelf, cloud-replace, gold; try "four-hour"',
    ]);
    const unpriced = "architecture: single\nrepairContract: gold\nrepairContracts: {gold: {price: much}}";
    expect(listProblems(unpriced)).toEqual([expect.stringContaining('repairContracts.gold.price: "much" is not')]);
    expect(listProblems(unpriced.replace("single", "simple"))).toEqual([
      expect.stringContaining('architecture: unknown architecture "simple"'),
      expect.stringContaining('repairContracts.gold.price: "much" is not'),
    ]);
  });

  it("is recommended by a plan if it is the cheapest that meets the requirements", () => {
    const plan = chooseCandidate(
      "repairContracts: {gold: {like: four-hour, price: $100/y}}\nneeds: {objectives: {availability: 99.99%}, constraints: {architectures: [single, active-passive]}}",
    );
    expect(plan.recommendation.candidate).toMatchObject({ architecture: "single", repairContract: "gold" });
  });
});
