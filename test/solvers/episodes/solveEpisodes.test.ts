import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DAY, YEAR } from "../../../src/input/units/timeConstants.js";
import { sum, sumBy } from "../../../src/kernel/collections.js";
import { convolve } from "../../../src/kernel/distributions/composite/convolution.js";
import { mixture } from "../../../src/kernel/distributions/composite/mixture.js";
import { empirical } from "../../../src/kernel/distributions/empirical.js";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import { sliceDistribution } from "../../../src/solvers/episodes/distributionSlices.js";
import { EpisodeExpansion } from "../../../src/solvers/episodes/episodeExpansion.js";
import { EpisodeGraph } from "../../../src/solvers/episodes/episodeGraph.js";
import { IndexSorter } from "../../../src/solvers/episodes/indexSorter.js";
import { type EpisodeSolution, solveEpisodes } from "../../../src/solvers/episodes/solveEpisodes.js";
import { ReplicationResultColumn } from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { buildCluster, listDisagreements, readEpisodeFigures, simulateLong } from "./longSimulations.js";
import { writeQueueScenario } from "./repairQueueOracle.js";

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

  it("gives the downtime of the worked episode in its notes", () => {
    const { model } = buildCluster(writeQueueScenario({ nodes: 2, mtbf: YEAR, repair: { fixed: DAY } }))!.design;
    expect(YEAR * (solveEpisodes(model) as EpisodeSolution).fine.unavailability).toBeCloseTo(305.6, 1);
  });

  it("loses no flow", () => {
    const graph = new EpisodeGraph(buildPair("{lognormal: {mean: 2d, sigma: 2}}", "{exponential: 1min}").design.model);
    const scales = { unavailability: 0, eventRates: new Float64Array(ReplicationResultColumn.REWARDS) };
    const { rate, endRates, leftOutRate } = new EpisodeExpansion(
      graph,
      graph.first,
      graph.first.failureRate,
      { points: 256, octavePoints: 1, tolerance: 2e-3 },
      scales,
    );
    expect((sum([...endRates.values()]) + leftOutRate) / rate).toBeCloseTo(1, 12);
  });

  it("keeps the mean and the variance of a long tail, also within other distributions", () => {
    const long = lognormal({ mean: DAY, sigma: 2 });
    const short = lognormal({ mean: 3600, sigma: 1 });
    const rarelyLong = mixture({
      parts: [
        { weight: 1, distribution: short },
        { weight: 1e-5, distribution: long },
      ],
    });
    for (const distribution of [
      long,
      rarelyLong,
      convolve(long, short),
      convolve(rarelyLong, lognormal({ mean: 60, sigma: 1 })),
      empirical({ values: [1, 2, DAY] }),
    ]) {
      const { seconds, weights } = sliceDistribution(distribution).atoms;
      expect(sumBy(seconds, (t, i) => weights[i] * t) / distribution.mean).toBeCloseTo(1, 9);
      expect(sumBy(seconds, (t, i) => weights[i] * (t - distribution.mean) ** 2) / distribution.variance).toBeCloseTo(
        1,
        2,
      );
    }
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
    );
  });
});
