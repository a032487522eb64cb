// @module-tag deep
import { describe, expect, it } from "vitest";
import { rackClusterScenario } from "../../bench/sizes.js";
import type { RunResult } from "../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { listDefaultsUsedByDesign } from "../../src/study/design/usedDefaults.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { analyzeInputUncertainty } from "../../src/study/whatMattersMost/presetUncertaintyAnalysis.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { parseValidScenario } from "../scenario/fixtures.js";

includeVariedDefaults();

function toQuery(text: string) {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  return resolved;
}

const server = (repair: string, nodes = 1) =>
  toQuery(
    `architecture: ${nodes === 1 ? "single" : "n+1"}\nnodes: ${nodes}\nnode: {failures: {hardware: {mtbf: 1000h, mttr: ${repair}}}}\ndetection: immediate\nfailover: immediate\ncoverage: 100%\n`,
  );
const fakeResult = (mean: number | null, solver: RunResult["solver"] = "monte-carlo") => {
  const found = { mean, low: 0, high: 1 };
  return { solver, perService: { unavailability: found }, notes: [] as string[] } as unknown as RunResult;
};
const computeRange = (three: readonly ReturnType<typeof server>[], found: number | null) => {
  const [baseline, good, bad] = three as [
    ReturnType<typeof server>,
    ReturnType<typeof server>,
    ReturnType<typeof server>,
  ];
  return analyzeInputUncertainty(
    { baseline, extremes: { good, bad }, worstCases: [] },
    fakeResult(found),
    DEFAULT_RUN_OPTIONS,
  ).inputUncertainty;
};
const [baseline, good, bad] = ["10h", "2h", "50h"].map((mean) => server(`{exponential: {mean: ${mean}}}`)) as [
  ReturnType<typeof server>,
  ReturnType<typeof server>,
  ReturnType<typeof server>,
];

describe("input uncertainty", () => {
  it("scales the reported unavailability by the factors at both extremes: r/(1000 h + r) for one server", () => {
    const found = 0.0098;
    const range = computeRange([baseline, good, bad], found)!;
    const factor = (repair: number) => repair / (1000 + repair) / (10 / 1010);
    expect(range.low).toBeCloseTo(found * factor(2), 9);
    expect(range.high).toBeCloseTo(found * factor(50), 9);
  });

  it("brackets the reported value if the chain is too large to solve, and never exceeds one", () => {
    const many = ["{exponential: {mean: 10h}}", "{exponential: {mean: 2h}}", "{lognormal: {mean: 500h, sigma: 1}}"];
    const range = computeRange(
      many.map((repair) => server(repair, 30)),
      0.4,
    )!;
    expect(range.low).toBeLessThan(0.4);
    expect(range.high).toBe(1);
  });

  it("is null if both extremes are equal or no outage was observed", () => {
    expect(computeRange([baseline, baseline, baseline], 0.01)).toBeNull();
    expect(computeRange([baseline, good, bad], null)).toBeNull();
  });

  it("ranks defaults by the downtime with each alone at its worst, and omits negligible ones", () => {
    const worstCases = [
      ["a", "{exponential: {mean: 20h}}"],
      ["b", "{exponential: {mean: 50h}}"],
      ["c", "{exponential: {mean: 10.1h}}"],
    ].map(([what, repair]) => ({ what: what!, value: "", worst: "", build: () => server(repair!) }));
    const { defaultsThatMatter } = analyzeInputUncertainty(
      { baseline, extremes: { good, bad }, worstCases },
      fakeResult(0.01),
      DEFAULT_RUN_OPTIONS,
    );
    expect(defaultsThatMatter.map(({ what }) => what)).toEqual(["b", "a"]);
    expect(defaultsThatMatter[0]!.factor).toBeCloseTo(50 / 1050 / (10 / 1010), 9);
  });

  it("uses rare-event simulation if the result did: doubling the fault rate quadruples double faults", () => {
    // Eight nodes with six failure modes have too many states to solve.
    const modes = (life: number) =>
      ["a", "b", "c", "d", "e", "f"].map((name) => `${name}: {mtbf: ${life}h, mttr: {exponential: 1h}}`).join(", ");
    const seven = (life: number) =>
      toQuery(
        `architecture: active-active\nnodes: 8\nservice: {need: 7}\ncrews: unlimited\nnode: {failures: {${modes(life)}}}\ndetection: immediate\nfailover: immediate\ncoverage: 100%\n`,
      );
    const extremes = { good: seven(4e6), bad: seven(1e6) };
    // Two of eight nodes are down, each for 1 h in 2e6/6 h.
    const two = 28 * (6 / 2e6) ** 2;
    const found = fakeResult(two, "accelerated");
    const { inputUncertainty: range } = analyzeInputUncertainty(
      { baseline: seven(2e6), extremes, worstCases: [] },
      found,
      DEFAULT_RUN_OPTIONS,
    );
    // Each estimate uses about two thousand excursions, nearly all biased into an outage.
    expect(Math.abs(Math.log(range!.low / (two / 4)))).toBeLessThan(0.3);
    expect(Math.abs(Math.log(range!.high / (4 * two)))).toBeLessThan(0.3);
  });
});

it("reports no factor and no range from simulations that are too short for the outages that count", async () => {
  // Rare network outages cause over 90% of the downtime. Without them, a slower restart would seem to triple it.
  const args = "run racks.yaml --method monte-carlo --runs 2 --seed 1 --json".split(" ");
  const { stdout } = await runHasim(args, { "racks.yaml": rackClusterScenario(100) });
  expect(JSON.parse(stdout).defaultsThatMatter).toEqual([]);
  expect(JSON.parse(stdout).downtimeRange).toBeUndefined();
});

it("lists the default for latent standby failures for spares, but not for quorum members, which monitor each other", () => {
  const listAssumed = (architecture: string) => {
    const { scenario: read, design } = toQuery(`architecture: ${architecture}\nnodes: 5\n`);
    return listDefaultsUsedByDesign(read, design).map(({ what }) => what);
  };
  expect(listAssumed("quorum")).not.toContain("standby.latent");
  expect(listAssumed("active-passive")).toContain("standby.latent");
});
