import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Answer, type Caveat, layOutAnswer, selectCaveats } from "../../src/report/answer/answer.js";
import { buildPlanAnswer } from "../../src/report/answer/planAnswer.js";
import { buildRunAnswer } from "../../src/report/answer/runAnswer.js";
import { buildStackPlanAnswer } from "../../src/report/answer/stackPlanAnswer.js";
import { listWarningCaveats } from "../../src/report/answer/warningCaveats.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { exactResult, missedObjectivesResult, noOutageResult, simulatedResult } from "./sampleResults.js";
import { readStoredPlan } from "./storedPlans.js";

includeVariedDefaults();

const render = (answer: Answer) => renderDocument(layOutAnswer(answer), { color: false, width: 80 });
const unwrap = (text: string) => text.replace(/\s+/g, " ");
const parseMoney = (text: string) => Number(text.replace(/[$,]/g, ""));

describe("the choice of caveats", () => {
  const caveats = fc.array(
    fc.record({
      text: fc.integer({ min: 1, max: 200 }).map((length) => "x".repeat(length)),
      isEssential: fc.boolean(),
    }),
    { maxLength: 8 },
  );
  const countLines = (some: Caveat[]) => some.reduce((sum, { text }) => sum + Math.ceil(text.length / 80), 0);

  it("keeps every essential one, and the first few others in three lines, in their order", () => {
    fc.assert(
      fc.property(caveats, (all) => {
        const shown = selectCaveats(all);
        expect(shown).toEqual(all.filter((caveat) => shown.includes(caveat)));
        for (const caveat of all.filter(({ isEssential }) => isEssential)) expect(shown).toContain(caveat);
        const [others, kept] = [all, shown].map((some) => some.filter(({ isEssential }) => !isEssential));
        expect(kept).toEqual(others.slice(0, Math.max(1, kept.length)));
        if (kept.length > 1) expect(countLines(shown)).toBeLessThanOrEqual(3);
        if (others.length > kept.length) expect(countLines([...shown, others[kept.length]])).toBeGreaterThan(3);
      }),
    );
  });

  it("keeps a warning of every kind, every ignored input, and counts the rest", () => {
    const warnings = fc.array(fc.tuple(fc.constantFrom("a", "b", "c", "ignored"), fc.nat()), { maxLength: 30 });
    fc.assert(
      fc.property(warnings, (all) => {
        const given = all.map(([code], i) => ({ code, text: `text ${i}.`, ...(code === "ignored" && { field: "x" }) }));
        const shown = selectCaveats(listWarningCaveats(given));
        expect(new Set(shown.map(({ warningCode }) => warningCode))).toEqual(new Set(given.map(({ code }) => code)));
        const counted = shown.reduce((sum, { text }) => sum + 1 + Number(/and (\d+) more/.exec(text)?.[1] ?? 0), 0);
        expect(counted).toBe(given.length);
        const ignored = given.filter(({ field }) => field);
        expect(shown.filter(({ warningCode }) => warningCode === "ignored")).toHaveLength(ignored.length);
      }),
    );
  });
});

describe("the answer of a run", () => {
  it.each(Object.entries({ simulatedResult, exactResult, missedObjectivesResult, noOutageResult }))(
    "names no scope, and no flag but --details, for %s",
    (_, result) => {
      const text = render(buildRunAnswer({ ...result, warnings: [] }));
      expect(text).not.toMatch(/scope|undefined|NaN|null/);
      expect(text.match(/--[a-z-]+/g)).toEqual(["--details"]);
    },
  );

  it("opens with a failure, and marks every target that is missed", () => {
    const text = render(buildRunAnswer(missedObjectivesResult));
    expect(text).toMatch(/^FAIL: /m);
    const missed = missedObjectivesResult.assessment.targets.filter(({ verdict }) => verdict === "missed");
    expect(missed.length).toBeGreaterThan(0);
    expect(text.match(/✗/g).length).toBeGreaterThanOrEqual(missed.length);
  });

  it("gives a bound, not zero, if no outage was observed", () => {
    expect(unwrap(render(buildRunAnswer(noOutageResult)))).toContain("no outage was observed, so expect <44s");
  });
});

describe("the answer of a plan", () => {
  it.each([
    "pair",
    "upgrade",
    "five-targets",
    "crm-rto-2d",
    "region-outage-rto-1h",
    "fleet-spares-repair-40h",
  ] as const)("has the cost to three digits, and every uncovered or waived risk, for %s", (name) => {
    const plan = readStoredPlan(name);
    const text = unwrap(render(buildPlanAnswer(plan)));
    const { infrastructure } = plan.candidates.find(({ id }) => id === plan.recommendation.candidate.id);
    expect(parseMoney(/It costs about (\$[\d,]+)/.exec(text)[1])).toBe(Number(infrastructure.toPrecision(3)));
    for (const { label } of plan.notCovered ?? []) expect(text).toContain(label);
    for (const { risk } of plan.recommendation.safeguards?.waived ?? []) expect(text).toContain(risk);
  });

  it.each(["over-budget", "out-of-reach"] as const)("names the obstacle first, and marks no option, for %s", (name) => {
    const plan = readStoredPlan(name);
    const answer = buildPlanAnswer(plan);
    expect(answer.conclusion[0]).toContain(plan.obstacle.text);
    expect(render(answer)).not.toContain("→");
  });

  it("names the repair contract that a single server waits for", () => {
    const plan = readStoredPlan("crm-rto-2d");
    const candidate = { ...plan.recommendation.candidate, repairContract: "next-business-day" };
    const usual = { ...plan, recommendation: { ...plan.recommendation, candidate } };
    expect(unwrap(render(buildPlanAnswer(usual)))).toContain("assume next-business-day repairs, unless noted.");
    expect(unwrap(render(buildPlanAnswer(readStoredPlan("over-budget"))))).toContain(
      "Neither: single server, 4-hour hardware support.",
    );
  });

  it("names the changes to a stack in its first sentence", () => {
    const plan = readStoredPlan("application-budget-25k");
    const recommended = plan.changes.filter((change) => change.recommended);
    expect(recommended.length).toBeGreaterThan(1);
    for (const { name } of recommended) expect(buildStackPlanAnswer(plan).conclusion[0]).toContain(name);
  });
});

describe("ordinary questions", { tags: "deep" }, () => {
  const ask = async (command: string) => (await runHasim(command.split(" "))).stdout;

  it("takes the same design in any order, and derives the ratio of costs from the table", async () => {
    const [text, reversed] = await Promise.all(
      ["n+1,active-passive,single", "single,active-passive,n+1"].map((names) =>
        ask(`compare --arch ${names} --services 5`),
      ),
    );
    expect(text.split("\n\n")[0]).toBe(reversed.split("\n\n")[0]);
    const [chosen, rival] = [/^→ n\+1 +\d+ +(\S+)/m, /^ {2}active-passive +\d+ +(\S+)/m].map((row) =>
      parseMoney(row.exec(text)[1]),
    );
    expect(unwrap(text)).toMatch(
      new RegExp(`active-passive [^.]*costs ${Math.round(100 * (rival / chosen - 1))}% more`),
    );
  });

  it("says that a pass ends where more causes count, and that data can be lost", async () => {
    const text = unwrap(await ask("run --arch single --safeguards false --availability 99.99% --scope cluster"));
    expect(text).toMatch(/^PASS: .*which misses 99\.99%\..*no backup or replica/);
  });
});
