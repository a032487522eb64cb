import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { plan as computePlan, report, ScenarioError } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { migrateResult } from "../../../src/jobs/migration/migrateResult.js";
import { buildPlanAnswer, formatPlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { toPlainText } from "../../../src/report/format/document.js";
import { buildCostSection, findCostGroup } from "../../../src/report/plan/costGroups.js";
import { roundCostParts } from "../../../src/report/plan/planCosts.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { selectStrategyRows } from "../../../src/report/plan/strategyTable.js";
import { completeBillLine } from "../../../src/results/billLine.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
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

  it("has a table whose sums agree, and the totals of the screen", () => {
    const table = buildPlanReport(plan).firstPage.find(({ header }) => header?.includes("Total"));
    expect(table !== undefined).toBe(plan.comparison.rows.some(({ outageCost }) => outageCost));
    const rows = (table?.rows ?? []).map((cells) => cells.slice(1).map(toPlainText));
    const sumLosses = (row) => row.slice(2, -1).reduce((sum, cell) => sum + toNumber(cell), 0);
    const baseline = rows.find(([avoided]) => avoided === "–");
    for (const row of rows) {
      expect(toNumber(row[1]) + sumLosses(row)).toBe(toNumber(row.at(-1)));
      expect((row[0].startsWith("-") ? -1 : 1) * toNumber(row[0]) + sumLosses(row)).toBe(sumLosses(baseline));
      if (plan.comparison.choices) expect(unwrap(formatPlanAnswer(plan, STYLE))).toContain(row.slice(1).join(" "));
    }
  });

  it("gives the figures that turn the choice in its details and on page one, and no second rate", async () => {
    const { nextStep, siteLossTurn, disasterRecovery } = plan.recommendation ?? {};
    const details = unwrap(formatPlanDetails(plan, STYLE));
    const page = await readFirstPage(buildPlanReport(plan));
    for (const { text } of [nextStep, siteLossTurn].filter(Boolean)) {
      expect(details).toContain(text);
      // A paper names no flag.
      expect(page).toContain(text.replace(/; see --[a-z-]+/, ""));
    }
    if (siteLossTurn && disasterRecovery.breakEven)
      expect(details + page).not.toContain(disasterRecovery.breakEven.text);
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

describe("a plan that must survive a lost site", () => {
  const plan = readStoredPlan("lost-site");
  const [today] = plan.comparison.rows;
  const own = plan.comparison.rows.find(({ id }) => id === plan.recommendation.candidate.id);
  const readPage = () => readFirstPage(buildPlanReport(plan));

  it("prints the assumed rate everywhere, and the same total that includes it", async () => {
    const { total } = roundCostParts(today);
    expect(Math.abs(total / today.total.mean - 1)).toBeLessThan(0.005);
    for (const text of [
      unwrap(formatPlanAnswer(plan, STYLE)),
      await readPage(),
      unwrap(formatPlanDetails(plan, STYLE)),
    ]) {
      expect(text).toContain("once in 50 years");
      expect(text.match(/\$[\d,]+/g).map(toNumber)).toContain(total);
    }
  });

  it("leads with the avoided loss, which less the extra cost is the saving", () => {
    // With one price for the current setup, the saving is no lower bound.
    const [{ figures }] = buildPlanReport(migrateResult("plan", { ...plan, currentSetup: undefined })).firstPage;
    const [avoided, cost, saving] = figures;
    expect(avoided.label).toBe("Loss avoided");
    expect(toNumber(avoided.value) - toNumber(cost.note)).toBe(toNumber(saving.value));
  });

  it("tells cash from depreciation, in amounts that agree on both pages", async () => {
    const text = readPrintedText(await renderWithoutCharts(buildPlanReport(plan)));
    const read = (pattern) => toNumber(new RegExp(pattern.replace("#", "(\\$[\\d,]+)")).exec(text)[1]);
    const [fees, depreciation, staff] = ["# of fees", "# of depreciation", "# of staff time"].map(read);
    expect(fees + depreciation).toBe(read("# equipment and fees"));
    expect([read("# staff time"), read("Staff time – #")]).toEqual([staff, staff]);
    expect(fees + depreciation + staff).toBe(read("Cost per year #"));
    expect(read("cash that you pay is #")).toBe(fees + read("Cash up front #"));
  });

  it("prices a lost site by its mean outage and its mean loss of writes", () => {
    for (const { disasterRecovery: loss } of plan.comparison.rows) {
      // A daily backup that takes two hours is 2 to 26 hours old.
      const lostHours = loss.dataLoss === 26 * 3600 ? 14 : loss.dataLoss / 3600;
      expect(loss.costPerLoss).toBeCloseTo((loss.meanTime / 3600 + lostHours) * 12_000);
    }
  });

  it("offers a much faster recovery and the cover of corruption, with their prices", async () => {
    const [faster] = plan.recommendation.disasterRecovery.faster;
    expect(faster.recoveryTime).toBeLessThan(own.disasterRecovery.recoveryTime / 4);
    expect(faster.extraCostPerYear).toBeLessThan(own.infrastructure / 4);
    expect(await readPage()).toContain(faster.text);
    expect(await readPage()).toMatch(/Covering data corruption costs \$140 a year more to run\. .* because/);
  });
});

it("a plan that needs only DR shows HA with as good a recovery, and offers it if that is cheap", {
  tags: "deep",
}, () => {
  const { comparison, recommendation, options } = computePlan(`needs:
  survive: site
  objectives: {rto: 4h, rpo: 1h}
  data: {size: 20TB}
  constraints: {architectures: [single, active-passive], maxNodes: 2, repairContracts: [next-business-day]}
prices: {like: own-hardware, server: $3000, siteSpace: $13200/y, siteFailoverTests: 100h}`);
  const both = comparison.rows.find(({ choice, isBestOfStrategy }) => choice === "both" && isBestOfStrategy);
  expect(recommendation.choice).toBe("dr");
  expect(both.verdicts).toEqual({ rto: "met", rpo: "met" });
  expect(recommendation.disasterRecovery.faster).toContainEqual(
    expect.objectContaining({
      half: "serverFailure",
      extraCostPerYear: both.infrastructure - options[0].infrastructure,
    }),
  );
});

it.each(sampleCases(2, ["run --arch single", "compare --arch single,backup-and-restore"]))(
  "%s prints the rate of a lost site that its costs count, and heads its report as asked",
  { tags: "deep" },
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
    const items = new Set([...listed, ...bought.map(({ item }) => item)]);
    expect([...items].filter((item) => findCostGroup(item) === "Other")).toEqual(["writtenOff"]);
  });

  it("add up to the total that is shown", () => {
    const item = fc
      .record({
        item: fc.constantFrom("server", "siteLine", "staffHour for DR tests", "snapshots", "insurance"),
        quantity: fc.integer({ min: 1, max: 60 }),
        unitPrice: fc.integer({ min: 1, max: 90_000 }),
        every: fc.constant(YEAR),
      })
      .map(completeBillLine);
    const property = fc.property(fc.array(item, { minLength: 1 }), (purchases) => {
      const { rows } = buildCostSection({ purchases }, "USD").find(({ kind }) => kind === "table");
      const amounts = rows.map((row) => toPlainText(row[2])).map((text) => (text.startsWith("<") ? 0 : toNumber(text)));
      const total = Number(
        purchases.reduce((sum, { quantity, unitPrice }) => sum + quantity * unitPrice, 0).toPrecision(3),
      );
      expect([amounts.pop(), amounts.reduce((sum, amount) => sum + amount)]).toEqual([total, total]);
    });
    fc.assert(property);
  });
});

describe("the heading of a report", () => {
  it("has the title and the date, as text", { tags: "deep" }, async () => {
    const html = await report(readStoredPlan("crm-rto-2d"), undefined, { title: "<b>shop.example", date: "May 2027" });
    expect(html).toMatch(/Decision paper · May 2027<\/p>\s*<h1>&(lt|#60);b&(gt|#62);shop\.example: Should we invest/);
  });

  it.each([{ date: "2027-02-30" }, { date: "today" }, { title: " " }, { title: "x".repeat(121) }, { title: 5 }])(
    "refuses %j",
    (heading) => expect(report(readStoredPlan("pair"), undefined, heading)).rejects.toThrow(ScenarioError),
  );
});
