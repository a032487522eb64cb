// @module-tag deep

import { describe, expect, it } from "vitest";
import { compareWithHistory, fit as fitHistory, type RunResult, simulate } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const HOUR = 3600;
const YEAR = 8766 * 3600;
const START = 1_704_067_200;
const SERVER = `architecture: single
state: stateless
failover: immediate
node: {failures: {any: {mtbf: 50d, mttr: {exponential: 5min}, detection: immediate}}}
`;
const EXACT = { method: "exact" } as const;

/** Writes a record of this many years, with evenly spaced outages of one length. */
function writeRecord(years: number, perYear: number, length: number) {
  const starts = Array.from({ length: years * perYear }, (_, i) => START + ((i + 0.5) * YEAR) / perYear);
  const text = ["start,end", ...starts.map((from) => `${from},${from + length}`)].join("\n");
  return [text, { since: String(START), until: String(START + years * YEAR) }] as const;
}
const compare = (scenario: string, ...record: Parameters<typeof writeRecord>) =>
  compareWithHistory(scenario, ...writeRecord(...record), EXACT) as RunResult & Required<Pick<RunResult, "history">>;

describe("a model compared with a history", () => {
  it("allows for drift, and still flags a record that is far off", () => {
    // The model has 73 outages of 5 minutes in ten years, give or take a sixth by chance alone.
    const verdicts = [15, 150, 900, 6000].map((length) => compare(SERVER, 10, 7, length).history.had.verdict);
    expect(verdicts).toEqual(["better", "within chance", "within chance", "worse"]);
  });

  it("includes the record's own forecast, and the production forecast if there is an environment", () => {
    const { history, forecast } = compare(SERVER, 1, 10, HOUR);
    const [text, options] = writeRecord(1, 10, HOUR);
    expect(history.forecast).toEqual(fitHistory(text, { ...options, forecast: "1y" }).forecast);
    expect(history.production).toEqual({ environment: "datacenter", downtimePerYear: forecast!.downtimePerYear });
    const alone = compare(`${SERVER}environment: none`, 1, 10, HOUR).history;
    expect([alone.production, alone.updatedEnvironment]).toEqual([undefined, undefined]);
  });

  it("does not count the causes of a modeled environment as left out", () => {
    const rows = ["deploy", "power", "network", "certificate"].map((cause, i) => `2024-0${i + 1}-01,5,${cause}`);
    const record = ["date,minutes,cause", ...rows].join("\n");
    const { history } = compareWithHistory(`${SERVER}environment: cloud`, record, {}, { replications: 20 });
    expect(history.leftOut.map(({ cause }) => cause)).toEqual(["certificates"]);
  });
});

describe("the environment updated by a record", () => {
  it.each(
    sampleCases(2, [
      [20, 3 * HOUR],
      [0, 0],
    ]),
  )("lies between the presets and %d outages a year of %d s, closer to a longer record", (perYear, length) => {
    const [short, long] = [1, 20].map((years) => compare(SERVER, years, perYear, length));
    const typical = short.forecast!.downtimePerYear.mean;
    const recorded = perYear * length;
    const [afterOne, afterTwenty] = [short, long].map(
      ({ history }) => (history.updatedEnvironment!.downtimePerYear - typical) / (recorded - typical),
    );
    expect(afterOne).toBeGreaterThan(0.3);
    expect(afterTwenty).toBeGreaterThan(Math.max(0.85, afterOne));
    expect(afterTwenty).toBeLessThan(1);
  });

  it.each(
    sampleCases(3, ["", "changes: {deploys: 20/month, failureRate: 2%}\n", "disruptions: [{kind: overload}]\n"], 1),
  )("gives its downtime when pasted beside %j, and does not count the record twice", (more) => {
    const update = compare(SERVER + more, 2, 15, 2 * HOUR).history.updatedEnvironment!;
    const [environment, calibration] = update.scenario.split("\n");
    expect(environment).toBe("environment: datacenter");
    const again = compare(SERVER + more + calibration, 2, 15, 2 * HOUR);
    expect(again.forecast!.downtimePerYear.mean / update.downtimePerYear).toBeCloseTo(1, 2);
    // The factors have three digits.
    for (const factor of ["outageRate", "outageDuration"] as const)
      expect(again.history.updatedEnvironment![factor] / update[factor]).toBeCloseTo(1, 2);
  });

  it("is also offered for a stack", async () => {
    const stack = "stack: {services: {web: {architecture: single}}}\n";
    const [text, { since, until }] = writeRecord(2, 15, 2 * HOUR);
    const solve = async (scenario: string) => {
      const argv = ["solve", "s.yaml", "--history", "h.csv", "--since", since, "--until", until, "--json"];
      return JSON.parse((await runHasim(argv, { "s.yaml": scenario, "h.csv": text })).stdout);
    };
    const update = (await solve(stack)).history.updatedEnvironment;
    expect((await solve(stack + update.scenario)).downtimePerYear.mean / update.downtimePerYear).toBeCloseTo(1, 2);
  });

  it("keeps the downtime of countless short outages, at a rate that can be simulated", () => {
    const { outageRate, downtimePerYear } = compare(SERVER, 1, 1000, 36).history.updatedEnvironment!;
    expect(outageRate).toBe(100);
    expect(downtimePerYear / (10 * HOUR)).toBeCloseTo(1, 0);
  });

  it("gives the same downtime in a simulation", () => {
    const update = compare(SERVER, 2, 15, 2 * HOUR).history.updatedEnvironment!;
    const { mean, low, high } = simulate(SERVER + update.scenario, {}, { method: "crude" }).downtimePerYear;
    // Three standard errors, of which a 95% interval spans about four.
    expect(Math.abs(mean! - update.downtimePerYear)).toBeLessThan(0.75 * (high - low));
  });
});
