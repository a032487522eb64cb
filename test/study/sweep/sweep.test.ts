// @module-tag deep
import { describe, expect, it } from "vitest";
import { parseSweepAxisFlags } from "../../../src/cli/flags/sweepAxisFlags.js";
import { InputError } from "../../../src/input/diagnostics/inputError.js";
import { listSweepPoints } from "../../../src/study/sweep/parameterSweep.js";
import { runHasim } from "../../cli/runCli.js";

const files = {
  "x.yaml": [
    "architecture: active-active",
    "service: {need: 1}",
    "node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: {exponential: 5h}, detection: immediate}}}",
    "failover: immediate",
  ].join("\n"),
};

describe("hasim sweep", () => {
  it("evaluates every combination as a run does, with the last name changing fastest", async () => {
    const vary = ["--vary", "nodes=2..3", "--vary", "crews=1,unlimited"];
    const { stdout, files: after } = await runHasim(
      ["sweep", "x.yaml", ...vary, "--method", "exact", "--json", "--csv", "s.csv"],
      files,
    );
    const { points } = JSON.parse(stdout);
    expect(points.map(({ at }: { at: object }) => Object.values(at).join())).toEqual([
      "2,1",
      "2,unlimited",
      "3,1",
      "3,unlimited",
    ]);
    const alone = await runHasim(["solve", "x.yaml", "--nodes", "3", "--crews", "1", "--json"], files);
    expect(points[2].result.unavailability).toEqual(JSON.parse(alone.stdout).unavailability);
    expect(after).toEqual(["s.csv", "x.yaml"]);
  });

  it("reports an invalid combination and evaluates the others", async () => {
    const argv = ["sweep", "x.yaml", "--vary", "need=2,5", "--vary", "years=1", "--nodes", "3"];
    const { code, stdout } = await runHasim(argv, files);
    expect(code).toBe(0);
    expect(stdout).toMatch(/Invalid combinations\n {2}- need=5, years=1: /);
  });

  it("reports the scenario's problem if no combination is valid", async () => {
    const { code, stderr } = await runHasim(["sweep", "--arch", "n+1", "--vary", "repair=2 parsec"]);
    expect([code, stderr]).toEqual([2, expect.stringContaining('"2 parsec" is not')]);
  });

  it("refuses combinations whose models would not fit in memory", async () => {
    const { code, stderr } = await runHasim(["sweep", "--arch", "n+1", "--vary", "nodes=2..6000"]);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/--vary: these 5,999 combinations .* fit in memory/)]);
  });
});

describe("--vary", () => {
  it("accepts ranges, lists, and distributions that contain commas", () => {
    const vary = parseSweepAxisFlags(["nodes=3..5,8", "repair=4h,{lognormal: {mean: 4h, sigma: 0.5}}"]);
    expect(vary.map(({ values }) => values)).toEqual([
      ["3", "4", "5", "8"],
      ["4h", "{lognormal: {mean: 4h, sigma: 0.5}}"],
    ]);
    expect(listSweepPoints(vary)).toHaveLength(8);
  });

  it.each([
    undefined,
    "nodes",
    "nodes=",
    "nodes=5..3",
    "repair=1h..3h",
    "nodes=1..99999",
    "nodes=1,,2",
    ["nodes=1", "nodes=2"],
  ])("rejects %j", (given) => expect(() => parseSweepAxisFlags(given)).toThrow(InputError));
});
