import { describe, expect, it } from "vitest";
import { formatRunResultDetails } from "../../../src/report/run/detailsText.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { evaluateLongRun, evaluateScenarioText } from "../../scenario/evaluateScenario.js";

const HOUR = 3600;
const FAILS = 1 / 100_000;
const REBUILT = 1 / 20;
const RESTORED = 1 / 50;

const scenario = (storage: string, more = "") => `architecture: single
environment: none
horizon: 1000h
node: {failures: {hardware: {mtbf: 1e12y, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
storage: {kind: raid, units: 2, survives: 1, mtbf: 100000h, rebuild: {exponential: 20h}, rebuilds: 1, unreadable: 0%,
  restore: {exponential: 50h}, ${storage}}
${more}`;

const solve = (storage: string, more = "") =>
  evaluateScenarioText(scenario(storage, more), { method: "exact", exact: { insight: false } });

const expectClose = (got: Estimate | undefined, expected: number, digits = 6) =>
  expect(got!.mean! / expected).toBeCloseTo(1, digits);

/** The reliability of a mirrored pair, (s₁·e^(s₂t) − s₂·e^(s₁t))/(s₁ − s₂), and its MTTDL, in hours. */
const b = 3 * FAILS + REBUILT;
const fast = (-b - Math.sqrt(b * b - 8 * FAILS * FAILS)) / 2;
const slow = (2 * FAILS * FAILS) / fast;
const pairSurvives = (fast * Math.exp(slow * 1000) - slow * Math.exp(fast * 1000)) / (fast - slow);
const pairMttdl = b / (2 * FAILS * FAILS);
const pairAvailability = pairMttdl / (pairMttdl + 1 / RESTORED);

describe("identical storage groups", () => {
  it.each([1, 60, 1_000_000])("%d of them lose data and are available like independent ones", (count) => {
    const { figures, unavailability, storageGroups } = solve(`count: ${count}`);
    expectClose(figures.missionDataLoss, 1 - pairSurvives ** count);
    expectClose(figures.timeToDataLoss, (pairMttdl * HOUR) / count);
    expectClose(storageGroups!.each.missionDataLoss!, 1 - pairSurvives);
    expectClose(unavailability, 1 - pairAvailability ** count, 4);
  });

  it("each have their own controller, and their own shortage of units to write to", () => {
    const keys = "head: {mtbf: 5000h, mttr: {exponential: 4h}}, minimum: 2";
    const down = (count: number) =>
      evaluateLongRun(scenario(`${keys}, count: ${count}`), { method: "exact" }).unavailability;
    expectClose(down(200), 1 - (1 - down(1).mean!) ** 200, 4);
  });

  it("are destroyed together with their site, which counts once", () => {
    const sites =
      "sites: [{name: a, nodes: 1, mtbf: 1000000h, mttr: {exponential: 9h}, restart: immediate, destroys: true}]";
    const { figures } = solve("count: 60, in: a", sites);
    expectClose(figures.missionDataLoss, 1 - Math.exp(-1e-3) * pairSurvives ** 60);
  });

  it("are simulated with the same unavailability", () => {
    const text = scenario("count: 100000");
    const { unavailability } = evaluateScenarioText(text, { method: "accelerated", maxEvents: 30_000 });
    const { mean, low, high } = unavailability;
    expect(Math.abs(mean! - (1 - pairAvailability ** 100_000))).toBeLessThan(high - low);
    expect(high - low).toBeLessThan(0.3 * mean!);
  });

  it("are all priced", () => {
    const backupCost = (count: number) =>
      solve(`count: ${count}`).cost.lines.find(({ item }) => /backup/i.test(item))!.costPerYear;
    expect(backupCost(60)).toBeCloseTo(60 * backupCost(1), 6);
  });

  it("have their chance of data loss and their MTTDL in the default output", () => {
    const text = formatRunResultDetails(solve("count: 60"), { color: false, width: 100 });
    expect(text).toMatch(/any of 60 storage groups\n +Chance +0\.024% in /);
    expect(text).toMatch(/MTTDL\) +480 years \(29,000 years for one group\)/);
  });
});
