// @module-tag deep

// The range of the downtime follows from the effect of each default, without drawing the defaults. A study made 300
// real draws for each of six designs, and solved or simulated each draw in full. These tests repeat it on a smaller
// scale. It checks the computation of the range, and not whether the ranges of the defaults are right.
//
// Design                            Range (seconds a year)   p5 to p95 of the draws   Draws inside
// n+1, 6 nodes                      43 to 404                42 to 381                90%
// single                            823 to 2,590             869 to 2,460             92%
// active-passive                    42 to 402                42 to 381                90%
// active-passive, production scope  17,800 to 78,200         17,800 to 74,500         92%
// active-active, 3 nodes            7.0 to 277               6.4 to 312               89%
// Patroni                           72 to 390                71 to 384                90%

import { describe, expect, it } from "vitest";
import { parseScenarioInput } from "../../../src/api/argumentValidation.js";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { resolveDesignOrThrow } from "../../../src/jobs/requests/resolveScenarioDesigns.js";
import { createPresetRangeVariants } from "../../../src/jobs/run/presetRangeVariants.js";
import { readSeverities } from "../../../src/jobs/run/presetSeverities.js";
import { runJob } from "../../../src/jobs/run.js";
import { buildRunAnswer } from "../../../src/report/answer/runAnswer.js";
import { buildRunResultReport } from "../../../src/report/html/runResultReport.js";
import { describeDowntimeRange, describeInfluentialDefault } from "../../../src/report/run/influentialDefaults.js";
import { estimateUnavailabilityFromEpisodes } from "../../../src/solvers/episodes/solveEpisodes.js";
import type { ScenarioWithDesign } from "../../../src/study/design/scenarioWithDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { drawDefaults } from "./drawDefaults.js";

const catalog = loadPresetCatalog();

function run(fields: string, method: SolverRunOptions["method"] = "episodes") {
  const parsed = parseScenarioInput(`{${fields}}\n`, {});
  const request = { subject: resolveDesignOrThrow(parsed), parsed, catalog };
  const options = { ...DEFAULT_RUN_OPTIONS, method, mttfEvents: 1 };
  return { request, result: runJob(request, options, { varyDefaults: true }).result };
}

const solveDowntime = ({ design }: ScenarioWithDesign): number =>
  YEAR * estimateUnavailabilityFromEpisodes(design.model, 0)!;

const PAIR = "architecture: active-passive";
/** This lifetime is all but exponential, so episodes refuse it, and yet solve its twin for the true factors. */
const withLifetime = (life: string): string => `${PAIR}, commonCause: {every: ${life}, perNode: 0.001%}`;
const [AGING, AGELESS] = ["{weibull: {mean: 1y, shape: 1.01}}", "1y"].map(withLifetime);

describe("the range of the downtime", () => {
  it.each(
    sampleCases(4, [
      ["architecture: single", "episodes"],
      [PAIR, "exact"],
      ["platform: patroni", "episodes"],
      ["architecture: single, scope: infrastructure", "episodes"],
    ] as const),
  )("holds nine in ten real draws for %s (%s)", (fields, method) => {
    const { request, result } = run(fields, method);
    const { low, high } = result.downtimeRange!;
    const draws = Array.from(drawDefaults(request, 100), solveDowntime);
    for (const beyond of [draws.filter((one) => one < low), draws.filter((one) => one > high)]) {
      expect(beyond.length).toBeGreaterThanOrEqual(1);
      expect(beyond.length).toBeLessThanOrEqual(10);
    }
  });

  it("is 42 s to 7 minutes for the main job, on the screen and in the report", () => {
    const { result } = run("architecture: n+1, nodes: 6");
    expect(Math.abs(result.downtimeRange!.low / 42 - 1)).toBeLessThan(0.1);
    expect(Math.round(result.downtimeRange!.high / 60)).toBe(7);
    for (const shown of [buildRunAnswer(result), buildRunResultReport(result).firstPage])
      expect(JSON.stringify(shown)).toContain(describeDowntimeRange(result));
  });

  it("narrows as values are stated, and is absent once all are", () => {
    const stated = [
      "node: {failures: {box: {mtbf: 1y, mttr: 1h}}}",
      "failover: 30s, detection: 3s, coverage: 100%, standby: {latent: 0%}",
    ];
    const [none, some, all] = ["", "failover: 30s, coverage: 100%", stated.join(", ")].map(
      (fields) => run(`${PAIR}, ${fields}`).result.downtimeRange,
    );
    expect(some!.high - some!.low).toBeLessThan(none!.high - none!.low);
    expect(all).toBeUndefined();
  });

  it("reads the range of every preset in order", () => {
    const presets = [...catalog.presets.values()].filter(({ id, low }) => low !== undefined && !/price/.test(id));
    const severities = presets.map((preset) => ({ id: preset.id, ...readSeverities(preset) }));
    expect(
      severities.filter(({ best, assumed, worst }) => !(best <= assumed && assumed <= worst && worst < 1e12)),
    ).toEqual([]);
    // Only plans use the start rate and the distance.
    expect(severities.filter(({ isChoice }) => isChoice).map(({ id }) => id)).toEqual([
      "operations.takeoverFailed",
      "recovery.startRate",
      "settings.regions.distance",
    ]);
  });
});

describe("a reported factor", () => {
  it.each(sampleCases(2, [1, 5]))("is the closed form of the application's crashes, with seed %i", (seed) => {
    const { result } = run(`architecture: n+m, nodes: 12, seed: ${seed}`, "crude");
    const factors = Object.fromEntries(result.defaultsThatMatter.map(({ what, factor }) => [what, factor]));
    // Of 88 s a year, four crashes take 1 s to detect and 10 s to restart.
    expect(factors["failures.application.repair"]).toBeCloseTo(1 + (4 * 50) / 88, 1);
    expect(factors["failures.application.life"]).toBeCloseTo(1 + (8 * 11) / 88, 1);
    expect(factors["failures.hardware.life"]).toBeCloseTo(1.08, 1);
  });

  it.each(sampleCases(3, [1, 2, 3]))(
    "is within a fifth of its rise if simulated with seed %i, and the range keeps the others",
    (seed) => {
      const { result } = run(`${AGING}, seed: ${seed}`, "crude");
      const twin = run(AGELESS);
      const { baseline, worstCases } = createPresetRangeVariants(twin.request.subject, twin.request.parsed, catalog);
      expect(result.defaultsThatMatter).not.toEqual([]);
      expect(result.defaultsThatMatter.length).toBeLessThan(twin.result.defaultsThatMatter.length);
      for (const { what, factor } of result.defaultsThatMatter) {
        const exact = solveDowntime(worstCases.find((one) => one.what === what)!.build()!) / solveDowntime(baseline);
        expect(Math.abs((factor - 1) / (exact - 1) - 1), what).toBeLessThan(0.2);
      }
      const [width, exact] = [result, twin.result].map(({ downtimeRange }) => downtimeRange!.high / downtimeRange!.low);
      expect(width / exact).toBeGreaterThan(0.8);
      expect(width / exact).toBeLessThan(1.5);
    },
  );

  it("loses little by rounding", () => {
    for (let rise = 0.05; rise < 100; rise *= 1.03) {
      const [, text] = describeInfluentialDefault({ what: "a", value: "b", worst: "c", factor: 1 + rise });
      const number = Number(/[\d.]+/.exec(text.replace("doubles", "2").replace("triples", "3")));
      expect(Math.abs((text.includes("%") ? number / 100 : number - 1) / rise - 1), text).toBeLessThan(0.055);
    }
  });
});
