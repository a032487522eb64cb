// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildComparisonAnswer } from "../../../src/report/answer/comparisonAnswer.js";
import { createComparisonCharts } from "../../../src/report/charts/chartsByCommand.js";
import { renderChartSvg } from "../../../src/report/charts/style/svg.js";
import type { ComparisonResult } from "../../../src/results/comparisonResultSchema.js";
import { withRecommendation } from "../../../src/study/compare/recommendDesign.js";
import { runHasim } from "../../cli/runCli.js";

const ARCHITECTURES = ["single", "active-passive", "active-active", "n+1", "n+m", "quorum"];
/** The designs are bare. A restore would lengthen the warm-up, which all designs of a comparison share. */
const QUICK = [
  ..."--method monte-carlo --runs 50 --mtbf 2y --environment none --safeguards false".split(" "),
  "--mttr",
  "{constant: 8h}",
];

async function compare(names: readonly string[], ...flags: string[]): Promise<ComparisonResult> {
  const { stdout, stderr } = await runHasim(["compare", "--arch", names.join(), ...QUICK, ...flags, "--json"]);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

/** Keeps only the named designs of a comparison. Their differences count as unpaired. */
function select(comparison: ComparisonResult, names: readonly string[]): ComparisonResult {
  const purchases = names.map(
    (name) => comparison.purchases.find(({ design }) => comparison.results[design]!.architecture === name)!,
  );
  return withRecommendation({
    unit: comparison.unit,
    results: purchases.map(({ design }) => comparison.results[design]!),
    purchases: purchases.map((purchase, design) => ({ ...purchase, design })),
    differences: [],
  });
}

describe("compare puts every architecture to the same work", () => {
  it("two designs have the same figures and conclusion in any company and order", async () => {
    const flags = fc.tuple(
      fc.constantFrom(
        [],
        ["--services", "3", "--nodes", "4"],
        ["--services", "2"],
        ["--services", "1", "--nodes", "3"],
      ),
      fc.constantFrom([], ["--state", "stateless"]),
      fc.constantFrom([], ["--downtime-cost", "$100/min"]),
    );
    await fc.assert(
      fc.asyncProperty(
        fc.shuffledSubarray(ARCHITECTURES, { minLength: 3, maxLength: 4 }),
        flags,
        async (names, given) => {
          const pair = [names.at(-1)!, names[0]!];
          const alone = await compare(pair, ...given.flat());
          const inCompany = select(await compare(names, ...given.flat()), pair);
          expect(inCompany.unit).toEqual(alone.unit);
          expect(inCompany.purchases).toEqual(select(alone, pair).purchases);
          expect(buildComparisonAnswer(select(inCompany, pair.toReversed())).conclusion).toEqual(
            buildComparisonAnswer(select(alone, pair)).conclusion,
          );
        },
      ),
      { numRuns: 1 },
    );
  });

  it("five pairs differ from n+1 only by the cost of four nodes, each with its ten staff hours", async () => {
    const { purchases, results } = await compare(["active-passive", "n+1"], "--services", "5");
    const onePair = results[0]!.cost.infrastructure;
    const [pairs, shared] = purchases.map(({ cost }) => cost.infrastructure) as [number, number];
    expect(pairs - shared).toBeCloseTo(shared - onePair, 6);
  });

  it("the usual order of costs holds only for several stateful services, at the costs that compare gives", async () => {
    const { costOrder, purchases } = await compare(["active-active", "active-passive", "n+1"], "--services", "3");
    const holding = costOrder!.workloads.filter(({ holds }) => holds);
    expect(holding).toMatchObject([{ services: 3, state: "stateful" }]);
    expect(holding[0]!.infrastructure).toEqual(purchases.map(({ cost }) => cost.infrastructure));
  });

  it("stateful active-active pays for cluster software and staff time in run too", async () => {
    const listCosts = async (state: string): Promise<string[]> => {
      const { stdout } = await runHasim(["run", "--arch", "active-active", "--state", state, ...QUICK, "--json"]);
      return JSON.parse(stdout).cost.lines.map(({ item, quantity }) => `${quantity} × ${item}`);
    };
    const stateful = await listCosts("stateful");
    const stateless = await listCosts("stateless");
    expect(stateful.filter((what) => !stateless.includes(what))).toEqual(["3 × clusterLicence", "70 × staffHour"]);
  });

  it.each(["0", "2.5", "5000"])("rejects --services %s", async (count) => {
    const { stderr } = await runHasim(["compare", "--arch", "single,n+1", "--services", count]);
    expect(stderr).toMatch(new RegExp(`--services.*${count}`));
  });
});

describe("the failover times of a comparison", () => {
  const fixed = ["--detection", "5s", "--failover-time", "20s", "--failover-success", "100%", "--rto", "1min"];

  it("are the repair, detection plus failover, and detection alone, and are drawn with their target", async () => {
    const comparison = await compare(["single", "active-passive", "active-active"], ...fixed);
    expect(comparison.purchases.map(({ recovery }) => [recovery!.failoverTime, recovery!.dataLoss])).toEqual([
      [expect.closeTo(8 * 3600, -2), null],
      [25, 0],
      [5, 0],
    ]);
    const [[name, chart]] = [...createComparisonCharts(comparison)] as [[string, Parameters<typeof renderChartSvg>[0]]];
    expect(name).toBe("overview");
    const svg = await renderChartSvg(chart);
    for (const text of ["Cost/yr", "Downtime/yr", "A server fails", "all data", "target 1m", "8h"])
      expect(svg).toContain(text);
  });
});
