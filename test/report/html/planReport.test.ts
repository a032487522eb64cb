import { describe, expect, it } from "vitest";
import { formatMoneyAmount, formatRoughMoney } from "../../../src/input/format/numbers.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { migrateResult } from "../../../src/jobs/migration/migrateResult.js";
import { unique } from "../../../src/kernel/collections.js";
import { createPlanCharts } from "../../../src/report/charts/chartsByCommand.js";
import { listReturnFigures } from "../../../src/report/plan/businessCase.js";
import { buildDesignDiagram } from "../../../src/report/plan/designDiagram.js";
import { findTodayId } from "../../../src/report/plan/evaluatedOptions.js";
import { formatTotalAnnualCost } from "../../../src/report/plan/planCosts.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { selectStrategyRows } from "../../../src/report/plan/strategyTable.js";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import { readStoredPlan } from "../storedPlans.js";
import { readAppendices, readFirstPage, renderWithoutCharts } from "./reportHelpers.js";

const getPlan = () => readStoredPlan("pair");
const getInfeasiblePlan = () => readStoredPlan("over-budget");

/** Matches a flag, a key in camel case, a dotted path, a key without a value, and a candidate id. */
const SYNTAX = /--[a-z]|\b[a-z]+[A-Z][a-z]|\b[a-z]+\.[a-z]{2}|\w:[),.]|\/\d+\//;

describe("the first page of a plan's report", () => {
  it("has the parts of a decision paper, in order", async () => {
    const plan = getPlan();
    const { purchases } = plan.recommendation!;
    const upFront = purchases
      .filter(({ every }) => every > YEAR)
      .reduce((sum, { quantity, unitPrice }) => sum + quantity * unitPrice, 0);
    const money = (amount: number) => formatRoughMoney(amount, "USD");
    const [own, baseline] = [plan.options[0]!, plan.comparison!.rows[0]!].map(({ infrastructure }) =>
      Number(infrastructure.toPrecision(3)),
    );
    const page = await readFirstPage(buildPlanReport(plan));
    const positions = [
      "Should we invest in high availability or disaster recovery?",
      "Use HA: a 2-node active-passive cluster",
      "Loss avoided",
      `Cost per year ${money(own!)} ${formatMoneyAmount(own! - baseline!, "USD")} more than having neither`,
      `Cash up front ${money(upFront)}`,
      "What each choice avoids and costs",
      "How each choice recovers",
      "RTO: the longest outage you accept.",
      "Your inputs: RTO 15min; downtime cost $10/min;",
      "A would miss the target for a failed server.",
      "What could make this wrong",
      "Waived: fencing (a network partition can cause split brain).",
    ].map((part) => {
      expect(page).toContain(part);
      return page.indexOf(part);
    });
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  });

  it("sets the four choices against today, with costs and a mark for each target", async () => {
    const page = await readFirstPage(buildPlanReport(readStoredPlan("lost-site")));
    expect(page).toMatch(
      /Loss avoided Cost\/yr Outages Lost site Total A\. Neither, as today \(misses.* B\. Disaster recovery \(DR\) One server.* C\. High availability \(HA\) \(misses.* D\. Both \(recommended\)/,
    );
    expect(page).toMatch(
      /A server fails The site is lost Your targets [^✓✗]+ A\.[^✓✗]+✗[^✓✗]+✗[^✓✗]+ B\.[^✓✗]+✓[^✓✗]+✓[^✓✗]+ C\.[^✓✗]+✓[^✓✗]+✗[^✓✗]+ D\.[^✓✗]+✓[^✓✗]+✓/,
    );
  });

  it("compares the strategies of a plan that was saved without the four choices", async () => {
    const strategies = { neither: "none", dr: "dr", ha: "ha", both: "ha+dr" };
    const older = JSON.stringify(readStoredPlan("lost-site")).replaceAll(
      /"choice":"(\w+)"/g,
      (_, choice) => `"strategy":"${strategies[choice]}"`,
    );
    const saved = JSON.parse(older, (key, value) =>
      ["choices", "nextStep", "siteLossTurn"].includes(key) ? undefined : value,
    );
    expect(await readFirstPage(buildPlanReport(migrateResult("plan", saved)))).toMatch(
      /A\. Today .*Disaster recovery \(DR\) .*Both \(recommended\)/,
    );
  });

  it.each([getPlan, getInfeasiblePlan])("has no file name, scenario key, flag or candidate id", async (create) => {
    const plan = create();
    expect(plan.scenario).toBe("x.yaml");
    expect(await readFirstPage(buildPlanReport(plan))).not.toMatch(SYNTAX);
  });

  it("states the risk behind a warning, and keeps its technical text off this page", async () => {
    const plan = getPlan();
    const warnings = ["async-loses", "other"].map((code) => ({ code, text: `set replication.maxLag (${code})` }));
    const report = buildPlanReport({ ...plan, recommendation: { ...plan.recommendation!, warnings } });
    expect(readAppendices(report)).toMatch(/Remaining risks .*A failover loses the latest writes/);
    expect(await readFirstPage(report)).not.toMatch(SYNTAX);
    for (const { text } of warnings) expect(readAppendices(report)).toContain(text);
  });

  it("says what would be enough if no option meets the requirements", async () => {
    const plan = getInfeasiblePlan();
    const page = await readFirstPage(buildPlanReport(plan));
    expect(page).toMatch(/No option meets the requirements\..*Options compared.*What would change the decision/);
    expect(page).toContain(plan.obstacle!.relaxations[0]!.text);
    expect(page).not.toContain("Recommended design");
  });

  it("keeps a title as text", async () => {
    const scenario = '<script>alert("x")</script> & more';
    const report = buildPlanReport({ ...getPlan(), scenario });
    expect(await renderWithoutCharts(report)).not.toContain("<script");
    expect(await readFirstPage(report)).toContain(scenario);
  });
});

describe("the report of a plan with a current setup", () => {
  const getUpgrade = () => readStoredPlan("upgrade");

  it("has each option of page one in its list of all options, with the same figures and missed targets", async () => {
    const plan = getUpgrade();
    const rest = readAppendices(buildPlanReport(plan));
    for (const { option, downtime, verdicts } of selectStrategyRows(plan)) {
      const missed = plan.comparison!.targets.filter((_, i) => verdicts[i] === "missed").map(({ label }) => label);
      const figures = `${formatMoneyAmount(option.infrastructure, "USD")} ${formatTotalAnnualCost(option, "USD")} ${downtime}`;
      expect(rest).toContain(missed.length > 0 ? `${figures} It misses ${missed.join(" and ")}.` : figures);
    }
    const twoSites = plan.notCovered!.find((gap) => gap.class === "region")!.design!;
    expect(selectStrategyRows(plan).map(({ option }) => option.id)).toEqual(
      unique([findTodayId(plan), ...plan.comparison!.choices!.map(({ id }) => id)]),
    );
    const count = new Set([...plan.candidates, ...plan.comparison!.rows, twoSites].map(({ id }) => id)).size;
    const texts = [await readFirstPage(buildPlanReport(plan)), ...createPlanCharts(plan).get("front")!.title.text].join(
      " ",
    );
    expect(new Set(texts.match(/\d+(?= options)/g))).toEqual(new Set([`${count}`]));
  });

  it("states the downtime cost, and has today's setup in both charts", async () => {
    const report = buildPlanReport(getUpgrade());
    expect(await readFirstPage(report)).toContain("downtime cost $120,000/h");
    expect(readAppendices(report)).toMatch(/is the best of.* A \(today\)/);
    expect(JSON.stringify(createPlanCharts(getUpgrade()).get("front"))).toContain("today: single server");
  });

  it("names the recommended design in the title of its chart", () => {
    expect(createPlanCharts(getUpgrade()).get("front")!.title.text.join(" ")).toContain("2-node active-passive");
  });
});

it.each([
  // $12,000 up front. The saving is net of $2,400 of depreciation, so $12,000 a year comes in.
  [9600, 12_000, "12 months"],
  [600, 12_000, "4.0 years"],
  [9600, 0, undefined],
  [-100, 12_000, undefined],
])("a net saving of $%d a year on a purchase of $%d has a payback of: %s", (saving, price, payback) => {
  const figures = listReturnFigures({ currency: "USD", saving, purchases: [{ price, every: 5 * YEAR }] });
  expect(figures.find(({ label }) => label === "Payback")?.value).toBe(payback);
});

describe("the diagram of a recommendation", () => {
  const draw = (architecture: string, nodes: number, sites?: object[], services = 1) => {
    const recommendation = getPlan().recommendation!;
    const candidate = { ...recommendation.candidate, architecture, nodes };
    return buildDesignDiagram({ ...recommendation, candidate, scenario: { sites } }, services).sites.map(
      ({ name, nodes }) => `${name}: ${nodes.map(({ label }) => label).join(", ")}`,
    );
  };
  const zones = (...counts: number[]) => counts.map((nodes, i) => ({ name: `az${i}`, kind: "zone", nodes }));

  it("shows the role and the place of each node", () => {
    expect(draw("single", 1)).toEqual(["One site: Server"]);
    expect(draw("quorum", 3, zones(2, 1, 0))).toEqual(["az0: Leader, Follower", "az1: Follower"]);
    expect(draw("n+1", 3, undefined, 2)).toEqual(["One site: Active, Active, Spare"]);
    expect(draw("pilot-light", 3)).toEqual(["Main site: Active, Active", "Recovery site: Powered off"]);
  });

  it("groups many nodes and many sites", () => {
    expect(draw("active-active", 32, zones(8, 8, 8, 8))).toEqual([
      "az0: 8 × Active",
      "az1: 8 × Active",
      "2 more: 16 × Active",
    ]);
  });
});

it("the chart of a plan tells options that miss a target from inconclusive ones", () => {
  const plan = getPlan();
  const [missed, open] = plan.candidates.filter(({ verdict }) => verdict === "missed");
  const changed: PlanResult = {
    ...plan,
    candidates: [missed!, { ...open!, verdict: "inconclusive" }],
    recommendation: null,
    comparison: undefined,
    notCovered: [],
  };
  const chart = createPlanCharts(changed).get("front")!;
  expect(chart.title.text.join(" ")).toBe("0 of 2 options meet the requirements, and 1 is inconclusive");
  for (const kind of ["Misses a target", "Inconclusive"]) expect(JSON.stringify(chart)).toContain(`"kind":"${kind}"`);
});
