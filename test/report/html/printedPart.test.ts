import { describe, expect, it } from "vitest";
import { capacity, report } from "../../../src/index.js";
import { roundCostParts } from "../../../src/report/plan/planCosts.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { selectStrategyRows } from "../../../src/report/plan/strategyTable.js";
import { buildStackPlanReport } from "../../../src/report/stackPlan/stackPlanReport.js";
import { PLAN_SOURCES, readStoredPlan, type StoredPlanName } from "../storedPlans.js";
import { INSIDER_WORDS, readFirstPage, readPrintedText, renderWithoutCharts } from "./reportHelpers.js";

const readAmounts = (text: string): number[] =>
  [...text.matchAll(/\$([\d,]*\d)/g)].map(([, digits]) => Number(digits!.replaceAll(",", "")));

describe.each(Object.keys(PLAN_SOURCES) as StoredPlanName[])("the decision paper of the plan %s", (name) => {
  const plan = readStoredPlan(name);
  const paper = "candidates" in plan ? buildPlanReport(plan) : buildStackPlanReport(plan);

  it("says on page one that its costs are estimates", async () => {
    expect(await readFirstPage(paper)).toContain("Costs are estimates");
  });

  it("prints no flag, command or name of a scope, but keeps its command for engineers", async () => {
    const html = await renderWithoutCharts(paper);
    expect(readPrintedText(html)).not.toMatch(INSIDER_WORDS);
    expect(readPrintedText(html)).not.toContain("Run this command");
    expect(html).toContain("Run this command");
  });

  it("prints no estimate with more than three digits, except sums and differences of those that it prints", async () => {
    // A budget that would be enough is a limit, which rounding could make too low.
    const text = readPrintedText(await renderWithoutCharts(paper)).replaceAll(/budget of \$[\d,]+/g, "");
    const amounts = readAmounts(text);
    expect(amounts.length).toBeGreaterThan(3);
    const isRough = (amount: number): boolean => amount === Number(amount.toPrecision(3));
    const rows = "candidates" in plan ? selectStrategyRows(plan).map(({ option }) => roundCostParts(option)) : [];
    expect(rows.flatMap(({ total, ...parts }) => Object.values(parts)).every(isRough)).toBe(true);
    const derived = rows.flatMap((a) =>
      rows.flatMap((b) => {
        const total = a.total - b.total;
        const cost = a.infrastructure - b.infrastructure;
        return [a.total, total, cost, total - cost];
      }),
    );
    const [fees] = readAmounts(text.slice(text.indexOf("The cost per year is")));
    const [upFront] = readAmounts(text.slice(text.indexOf("Cash up front")));
    expect(amounts.filter((amount) => !isRough(amount) && ![...derived, fees! + upFront!].includes(amount))).toEqual(
      [],
    );
  });
});

it("page one names each risk that is not covered, and says whether it can be", async () => {
  const plan = readStoredPlan("five-targets");
  const paper = buildPlanReport(plan);
  expect(plan.notCovered!.find((risk) => risk.class === "corruption")!.extraCostPerYear).toBeNull();
  const first = await readFirstPage(paper);
  for (const { label } of plan.notCovered!) expect(first).toContain(label);
  expect(first).not.toContain("Covering data corruption");
  expect(first).toMatch(/data corruption[^.]* would miss your targets with every option/);
});

it("the saving of a stack's plan is the difference of the amounts that are shown", async () => {
  const page = await readFirstPage(buildStackPlanReport(readStoredPlan("application-budget-25k")));
  const [extra, after, before, saving] = readAmounts(page.slice(page.indexOf("Recommendation:")));
  expect(page).toMatch(/more\. .* Outages cost .* instead of .* a net saving of/);
  expect(saving).toBe(before! - after! - extra!);
});

it("a capacity report names the cause of a missed target first, and advises no order", { tags: "deep" }, async () => {
  const services = [{ demand: "12000/s", capacityPerNode: "1000/s", growth: "5%" }];
  const result = capacity({
    environment: "cloud",
    needs: { services, objectives: { availability: "99.95%" }, horizon: "1y" },
  });
  const html = await report(result);
  expect(readPrintedText(html)).toMatch(/when\? Releases and config changes rule out 99.95% with any number of nodes/);
  expect(readPrintedText(html)).not.toMatch(INSIDER_WORDS);
  expect(html).not.toMatch(/\b(Order|Buy|Run) \d+/);
});
