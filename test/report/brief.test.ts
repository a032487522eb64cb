import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadCatalogue } from "../../src/api/catalogue.js";
import { questionOf, scenarioRead } from "../../src/cli/question.js";
import { plan } from "../../src/planner/plan.js";
import { briefExperiment } from "../../src/report/drill/clusterText.js";
import { briefDrill } from "../../src/report/drill/platformText.js";
import { MOST_LINES } from "../../src/report/format/tenSeconds.js";
import { briefPlan } from "../../src/report/plan/planText.js";
import { briefText } from "../../src/report/run/briefText.js";
import type { Result } from "../../src/results/result.js";
import { answer } from "../../src/study/answer.js";
import { playDrill } from "../../src/study/drill/drill.js";
import { playExperiment } from "../../src/study/drill/experiment.js";
import { DEFAULT_ASK } from "../../src/study/method/ask.js";
import { answered } from "../scenario/answered.js";
import { about, exact, missed, nothingSeen, simulated } from "./samples.js";

const PLAIN = { colour: false, width: 100 };
/** Options that are quick but still produce every kind of metric. */
const QUICK = { ...DEFAULT_ASK, method: "crude" as const, replications: 2, maxEvents: 3_000, mttfEvents: 1000 };

const folder = (name: string) =>
  readdirSync(join("scenarios", name))
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => join("scenarios", name, file));

/** Checks the line count, the line width and the final pointer to `--details`. */
function fits(text: string): void {
  const lines = text.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(MOST_LINES);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
  expect(lines.at(-1)).toContain("--details");
}

describe("the one-screen summary", () => {
  it("has a budget of 25 lines", () => expect(MOST_LINES).toBe(25));

  const ofScenario = (file: string) => {
    const { scenario: asked, design } = questionOf(file, {});
    const text = briefText(answer(asked, design, QUICK), PLAIN);
    fits(text);
    for (const words of ["availability", "down a year", "outages", "costs a year", asked.architecture]) {
      expect(text).toContain(words);
    }
  };
  const [few, others] = [true, false].map((isOne) => folder(".").filter((_, i) => (i % 4 === 0) === isOne));
  it.each(few!)("fits for %s", ofScenario);
  it.each(others!)("fits for %s", { tags: "deep" }, ofScenario);

  it("reports requests lost while the service counts as up: half of them, until clients find the other region", () => {
    const region = (name: string) =>
      `{name: ${name}, kind: region, nodes: 1, life: {exponential: 1000h}, repair: {exponential: 1h}, detection: {exponential: 1min}, redirect: {exponential: 5min}, restart: immediate}`;
    const text = briefText(
      answered(
        `architecture: multi-site
service: {need: 1}
node: {failures: {hardware: {life: {exponential: 100000000y}, repair: {exponential: 1h}}}}
takeover: immediate
coverage: 100%
sites: [${region("eu")}, ${region("us")}]`,
        { method: "exact" },
      ),
      PLAIN,
    );
    // The loss ends when clients are redirected or the region is back. Both regions are down for 0.001² of the time.
    const hours = 1 - 1 / ((1 + 1 / 60) * (1 + 5 / 60));
    const minutes = 60 * 8766 * ((2 / 1001) * 0.5 * hours + 1e-6);
    const told = /requests lost +a year as many as come in (\S+) min/.exec(text)?.[1];
    expect(Number(told) / minutes).toBeCloseTo(1, 2);
  });

  it.each(folder("drills"))("fits for the drill %s", (file) => {
    const { scenario: asked } = scenarioRead(file, file);
    if (asked.experiment) {
      const { design } = questionOf(file, {});
      const few = { ...asked.experiment, trials: Math.min(20, asked.experiment.trials) };
      fits(briefExperiment(playExperiment(asked, design, few), PLAIN));
    } else fits(briefDrill(playDrill(asked, { ...asked.drill!, trials: 50 }), PLAIN));
  });

  it.each(["scenarios/decisions/latency-p99-40ms.yaml"])("fits for the plan %s", (file) => {
    const planned = plan({
      text: readFileSync(file, "utf8"),
      fileName: file,
      catalogue: loadCatalogue(),
      overrides: {},
    });
    if ("problems" in planned) throw new Error(planned.problems[0]?.message);
    const text = briefPlan(planned, PLAIN);
    fits(text);
    expect(text).toMatch(/^(Buy|Nothing considered)/);
  });

  const burdened: Result = {
    ...missed,
    objectives: Array.from({ length: 9 }, (_, i) => ({ ...missed.objectives[0]!, name: `objective ${i}` })),
    warnings: Array.from({ length: 12 }, (_, i) => ({
      code: `code-${i}`,
      text: "a warning of many words ".repeat(20),
    })),
    defaultsThatMatter: Array.from({ length: 6 }, () => {
      return { what: "manualRecovery", value: "lognormal, mean 1.5 h", worst: "lognormal, mean 4 h", factor: 2.2 };
    }),
    inputUncertainty: { low: 1e-7, high: 1e-3 },
  };

  it.each(Object.entries({ simulated, exact, missed, nothingSeen, burdened }))(
    "fits for the sample result %s",
    (_, result) => {
      fits(briefText(result, PLAIN));
    },
  );

  it("shows the warnings that fit and counts the rest", () => {
    const few = { ...simulated, warnings: burdened.warnings.slice(0, 5) };
    expect(briefText(few, PLAIN)).toMatch(/\[code-0\]|more warnings: --details|… /);
    expect(briefText(few, PLAIN)).toMatch(/\d more warnings?: --details/);
  });

  it("names the three largest causes with their shares, and never shows 100% if there are others", () => {
    const downtimeByPhase = { detection: about(1), failover: about(999_999), restart: about(2), storage: about(3) };
    const text = briefText({ ...simulated, downtimeByPhase }, PLAIN);
    expect(text).toContain(">99 % failover, <1 % storage, <1 % restart");
    expect(text).not.toContain("detection");
  });

  it("names the influential defaults, with their effect rounded to one digit", () => {
    const defaultsThatMatter = [{ what: "coverage", value: "97.5 %", worst: "90 %", factor: 3.437 }];
    expect(briefText({ ...simulated, defaultsThatMatter }, PLAIN)).toContain("coverage 97.5 % (if 90 %: about ×3)");
  });
});
