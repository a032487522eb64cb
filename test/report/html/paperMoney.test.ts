import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { plan as computePlan, report, ScenarioError } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { buildPlanAnswer, formatPlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { toPlainText } from "../../../src/report/format/document.js";
import { buildCostSection, findCostGroup } from "../../../src/report/plan/costGroups.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { selectStrategyRows } from "../../../src/report/plan/strategyTable.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { PLAN_SOURCES, readStoredPlan } from "../storedPlans.js";
import { readFirstPage, readPrintedText, renderWithoutCharts } from "./reportHelpers.js";

const STYLE = { color: false, width: 100 };
const unwrap = (text) => text.replaceAll(/\s+/g, " ");
const toNumber = (text) => Number(text.replaceAll(/\D/g, ""));
const CLUSTER_PLANS = Object.keys(PLAN_SOURCES).filter((name) => "candidates" in readStoredPlan(name));

describe.each(CLUSTER_PLANS)("the plan %s", (name) => {
  const plan = readStoredPlan(name);

  it("opens alike on the screen, in its details and in its report", async () => {
    const opening = buildPlanAnswer(plan).conclusion.slice(0, plan.recommendation ? 2 : 1);
    expect(unwrap(formatPlanDetails(plan, STYLE)).indexOf(opening.join(" "))).toBe(0);
    expect(buildPlanReport(plan).conclusion.sentences.slice(0, opening.length)).toEqual(opening);
  });

  it("has one kind of loss in its table, and calls no single server HA", () => {
    const rows = selectStrategyRows(plan);
    expect(new Set(rows.map(({ option }) => option.disasterRecovery?.lostPlace)).size).toBe(1);
    expect(rows.filter(({ option, label }) => option.id.startsWith("single/") && label.includes("HA"))).toEqual([]);
  });

  it("explains each term of the trade on page one", async () => {
    const html = await renderWithoutCharts(buildPlanReport(plan));
    // The tooltips of a chart are not printed.
    const page = readPrintedText(html.replaceAll(/<title>.*?<\/title>/gs, ""))
      .split("Appendix A")[0]
      .toLowerCase();
    const terms =
      /\b(rto|rpo|active-passive|active-active|pilot light|(warm|hot) standby|witness|fencing|quorum|stall|p90)\b/g;
    expect((page.match(terms) ?? []).filter((term) => !page.includes(`${term}: `))).toEqual([]);
  });
});

describe("a plan that must survive a lost site, and saves nothing without one", () => {
  const plan = readStoredPlan("lost-site");
  const [today] = plan.comparison.rows;
  const own = plan.comparison.rows.find(({ id }) => id === plan.recommendation.candidate.id);
  const readPage = () => readFirstPage(buildPlanReport(plan));

  it("prints the assumed rate everywhere, and no total that includes it on the screen or page one", async () => {
    const short = [unwrap(formatPlanAnswer(plan, STYLE)), await readPage()];
    for (const text of [...short, unwrap(formatPlanDetails(plan, STYLE))]) expect(text).toContain("once in 50 years");
    for (const text of short) {
      const amounts = text.match(/\$[\d,]+/g).map(toNumber);
      expect(amounts).toContain(Number((today.infrastructure + today.outageCost.mean).toPrecision(3)));
      expect(amounts).not.toContain(Number(today.total.mean.toPrecision(3)));
    }
  });

  it("has no payback, but the rate at which both options cost the same", async () => {
    const page = await readPage();
    expect(page).not.toMatch(/pay(s )?back/i);
    const years = toNumber(/likelier than once in ([\d,]+) years/.exec(page)[1]);
    const total = (one) => one.infrastructure + one.outageCost.mean + (one.siteLossCost * 50) / years;
    // Two digits of the rate, on a quarter of the total.
    expect(Math.abs(total(own) / total(today) - 1)).toBeLessThan(0.05 / 4);
  });

  it("prices a lost site by its mean outage", () => {
    for (const { disasterRecovery: loss } of plan.comparison.rows)
      expect(loss.costPerLoss).toBeCloseTo((loss.meanTime / 3600) * 12_000);
  });

  it("offers a much faster recovery and the cover of corruption, with their prices", async () => {
    const [faster] = plan.recommendation.disasterRecovery.faster;
    expect(faster.recoveryTime).toBeLessThan(own.disasterRecovery.recoveryTime / 4);
    expect(faster.extraCostPerYear).toBeLessThan(own.infrastructure / 4);
    expect(await readPage()).toContain(faster.text);
    expect(await readPage()).toMatch(/Covering data corruption costs \$140 a year more to run\. .* because/);
  });
});

it("a plan names the rate of losses below which a restore beats its replica", { tags: ["deep", "rotating"] }, () => {
  const needs = `needs:
  survive: site
  objectives: {rto: 48h}
  data: {size: 10TB}
  downtimeCost: $20000/h
  constraints: {architectures: [active-passive], maxNodes: 2, repairContracts: [four-hour]}
recovery: {place: cloud}`;
  const free = computePlan(needs);
  const { id, yearsBetweenLosses } = free.recommendation.disasterRecovery.ifRarer;
  expect(id).toContain("restore");
  expect(yearsBetweenLosses).toBeGreaterThan(50);
  // A budget that rules out every replica makes the plan evaluate that option by itself.
  const cheap = computePlan(needs.replace("needs:", "needs:\n  budget: $31k/y"));
  const [own, other] = [free.options[0], cheap.candidates.find((one) => one.id === id)].map(
    (one) => one.infrastructure + one.outageCost.mean + (one.siteLossCost * 50) / yearsBetweenLosses,
  );
  expect(own).toBeCloseTo(other, 0);
});

it("a plan that needs only DR shows HA with as good a recovery, and offers it if that is cheap", {
  tags: ["deep", "rotating"],
}, () => {
  const { comparison, recommendation, options } = computePlan(`needs:
  survive: site
  objectives: {rto: 4h, rpo: 1h}
  data: {size: 20TB}
  constraints: {maxNodes: 2, repairContracts: [next-business-day]}
prices: {like: own-hardware, server: $3000, siteSpace: $13200/y, siteFailoverTests: 100h}`);
  const both = comparison.rows.find(({ strategy, isBestOfStrategy }) => strategy === "ha+dr" && isBestOfStrategy);
  expect(recommendation.strategy).toBe("dr");
  expect(both.verdicts).toEqual({ rto: "met", rpo: "met" });
  expect(recommendation.disasterRecovery.faster).toContainEqual(
    expect.objectContaining({
      half: "serverFailure",
      extraCostPerYear: both.infrastructure - options[0].infrastructure,
    }),
  );
});

it.each(["run --arch single", "compare --arch single,backup-and-restore"])(
  "%s prints the rate of a lost site that its costs count, and heads its report as asked",
  { tags: ["deep", "rotating"] },
  async (command) => {
    const folder = createTempFolder();
    const args = `${command} --survive site --downtime-cost $900/h --title Billing --date 2027-01-15`.split(" ");
    expect(await runHasim(args)).toMatchObject({ code: 2, stderr: expect.stringContaining("only with --report") });
    const { stdout } = await runHasim([...args, "--report", "r.html"], {}, folder);
    expect(unwrap(stdout)).toContain("a lost site once in 50 years");
    expect(readPrintedText(readFileSync(join(folder, "r.html"), "utf8"))).toMatch(
      /2027-01-15 Billing: .*once in 50 years/,
    );
  },
);

describe("the groups of costs", () => {
  it("hold every item of every price list and stored plan", () => {
    const listed = [...loadPresetCatalog().presets.keys()].flatMap(
      (id) => /^prices\.[^.]+\.(\w+)$/.exec(id)?.[1] ?? [],
    );
    const bought = CLUSTER_PLANS.flatMap((name) => readStoredPlan(name).recommendation?.purchases ?? []);
    const items = new Set([...listed, ...bought.map(({ what }) => what)]);
    expect([...items].filter((what) => findCostGroup(what) === "Other")).toEqual(["writtenOff"]);
  });

  it("add up to the total that is shown", () => {
    const item = fc.record({
      what: fc.constantFrom("server", "siteLine", "staffHour for DR tests", "snapshots", "insurance"),
      quantity: fc.integer({ min: 1, max: 60 }),
      each: fc.integer({ min: 1, max: 90_000 }),
      every: fc.constant(YEAR),
    });
    const property = fc.property(fc.array(item, { minLength: 1 }), (purchases) => {
      const { rows } = buildCostSection({ purchases }, "USD").find(({ kind }) => kind === "table");
      const amounts = rows.map((row) => toPlainText(row[2])).map((text) => (text.startsWith("<") ? 0 : toNumber(text)));
      const total = Number(purchases.reduce((sum, { quantity, each }) => sum + quantity * each, 0).toPrecision(3));
      expect([amounts.pop(), amounts.reduce((sum, amount) => sum + amount)]).toEqual([total, total]);
    });
    fc.assert(property, { seed: 98 });
  });
});

describe("the heading of a report", () => {
  it("has the title and the date, as text", async () => {
    const html = await report(readStoredPlan("crm-rto-2d"), undefined, { title: "<b>shop.example", date: "May 2027" });
    expect(html).toMatch(/Decision paper · May 2027<\/p>\s*<h1>&(lt|#60);b&(gt|#62);shop\.example: Should we invest/);
  });

  it.each([{ date: "2027-02-30" }, { date: "today" }, { title: " " }, { title: "x".repeat(121) }, { title: 5 }])(
    "refuses %j",
    (heading) => expect(report(readStoredPlan("pair"), undefined, heading)).rejects.toThrow(ScenarioError),
  );
});
