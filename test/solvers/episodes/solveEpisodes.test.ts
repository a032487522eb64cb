import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { IndexSorter } from "../../../src/solvers/episodes/indexSorter.js";
import { type EpisodeSolution, solveEpisodes } from "../../../src/solvers/episodes/solveEpisodes.js";
import { buildCluster, listDisagreements, readEpisodeFigures, simulateLong } from "./longSimulations.js";

const buildPair = (mttr: string, failover: string, mtbf = "{exponential: 1y}") =>
  buildCluster(`architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: ${mtbf}, mttr: ${mttr}, crew: false}}}
detection: 10s
failover: ${failover}
coverage: 50%
manualRecovery: 1h`)!;

describe("the episode solver", () => {
  it("breaks a tie between two fixed times as a simulation does", () => {
    const pair = buildPair("{deterministic: 30s}", "{deterministic: 30s}");
    const { rto, figures } = simulateLong(pair, 1e5);
    const solved = readEpisodeFigures(pair, solveEpisodes(pair.design.model) as EpisodeSolution, rto);
    expect(listDisagreements(solved, figures)).toEqual([]);
  });

  it("never counts more late outages for a longer RTO", () => {
    const pair = buildPair("{exponential: 5min}", "{lognormal: {mean: 30s, sigma: 1}}");
    const solution = solveEpisodes(pair.design.model) as EpisodeSolution;
    const late = Array.from({ length: 30 }, (_, i) => readEpisodeFigures(pair, solution, 1.5 ** i).lateOutages!);
    for (const end of [0, 1, 2]) {
      const rates = late.map((interval) => interval[end]);
      expect(rates).toEqual([...rates].sort((a, b) => b - a));
    }
  });

  it("gives the same solution whatever was solved before", () => {
    const { model } = buildPair("{exponential: 5min}", "30s").design;
    const first = solveEpisodes(model);
    solveEpisodes(buildPair("{exponential: 9d}", "{exponential: 1h}").design.model);
    expect(solveEpisodes(model)).toEqual(first);
  });

  it("refuses components that age", () => {
    const { model } = buildPair("1h", "30s", "{weibull: {mean: 1y, shape: 2}}").design;
    expect(solveEpisodes(model)).toEqual({ refusal: "aging" });
  });

  it("sorts indices like a stable comparison sort", () => {
    const sorter = new IndexSorter();
    fc.assert(
      fc.property(fc.array(fc.float({ min: 0, max: 1e9, noNaN: true }), { maxLength: 100, size: "max" }), (keys) => {
        sorter.reserveKeys(keys.length).set(keys);
        expect([...sorter.sort(keys.length).subarray(0, keys.length)]).toEqual(
          [...keys.keys()].sort((a, b) => keys[a] - keys[b]),
        );
      }),
      { seed: 1 },
    );
  });
});
