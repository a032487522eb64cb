// @module-tag deep

// The episode solver gives each figure a range that estimates its error. The tests in this folder check that range, and
// `npm run test:release -- test/solvers/episodes` runs them. The results of the study:
//
// - All 46 known values of the reference cases lie in the range.
// - The method accepts 129 of 134 shipped clusters. All of those agree with simulations of 4 million events.
// - The exact queue for one technician lies in the range for all of 1,000 generated clusters of 2 to 5 nodes, with
//   repairs of up to months. The median error is 0.05%, and the largest 2.4%.
// - Of 400 of those clusters with parallel repairs, the method refuses 17. Of 100 with frequent crashes, it refuses 5.
//   The others lie in the range.
// - Of 200 generated clusters, 199 agree with their Markov chains. One downtime is 2% too high.
// - Of 100 generated clusters with other distributions, 99 agree with simulations. One chance of a year without a late
//   outage is 61% instead of 70%.
// - Overlapping failures count in RTO compliance. For an async pair in two zones, with a cloud witness and repairs on
//   the next business day, episodes find that 88.3% (87.9% to 88.8%) of node failures meet an RTO of 30s. Two million
//   simulated years give 88.25%, with a standard error of 0.13 points. Without overlapping failures, it is 90.6%.
//
// "Agree" means that the ranges of downtime, outages, late outages, years without a late outage, data losses and split
// brains all overlap those of the reference. For a simulation, those are 99.99% confidence intervals.

import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { solveEpisodes } from "../../../src/solvers/episodes/solveEpisodes.js";
import type { ScenarioWithDesign } from "../../../src/study/design/scenarioWithDesign.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { solveSmallChain } from "../../../src/study/method/quickEvaluation.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { createMetricLookup } from "../../../src/study/verify/metricLookup.js";
import { sampleCases } from "../../sampling.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";
import { ANY_DISTRIBUTIONS, EXPONENTIAL_ONLY, randomCluster } from "../randomClusters.js";
import {
  buildCluster,
  type LongSimulation,
  listClusterFiles,
  listDisagreements,
  readEpisodeFigures,
  readFigures,
  readSimulations,
  simulateLong,
} from "./longSimulations.js";

const readCluster = (file: string) => buildCluster(readFileSync(file, "utf8"))!;

describe("episodes of shipped clusters", () => {
  const simulations = readSimulations();

  it.each(sampleCases(10, listClusterFiles()))("agree with a long simulation of %s, or are refused", (file) => {
    const cluster = readCluster(file);
    const solution = solveEpisodes(cluster.design.model);
    const advice = `If the scenario or its model has changed, run: npm run simulations -- ${file}`;
    expect(!("refusal" in solution), advice).toBe(simulations.has(file));
    if ("refusal" in solution) return;
    const { rto, figures } = simulations.get(file)!;
    expect(listDisagreements(readEpisodeFigures(cluster, solution, rto), figures), advice).toEqual([]);
  });

  it("contain the known long-run values of the reference cases", () => {
    const misses: string[] = [];
    let checked = 0;
    for (const file of [...simulations.keys()].filter((name) => name.startsWith("scenarios/reference"))) {
      const { scenario, design } = readCluster(file);
      const find = createMetricLookup(evaluateDesign(scenario, design, { ...DEFAULT_RUN_OPTIONS, method: "episodes" }));
      for (const { figure, value } of scenario.expect) {
        const found = find(figure);
        if (value === undefined || found.kind !== "estimate" || found.level < 1) continue;
        checked++;
        const rounding = 1e-9 * value;
        if (!(found.low - rounding <= value && value <= found.high + rounding))
          misses.push(`${file} ${figure}: ${value} is not within ${found.low} to ${found.high}`);
      }
    }
    expect(misses).toEqual([]);
    expect(checked).toBeGreaterThan(40);
  });
});

/** Describes each of the first generated clusters whose episodes disagree with a reference. */
function compareGenerated(
  { time }: typeof ANY_DISTRIBUTIONS,
  count: number,
  getReference: (cluster: ScenarioWithDesign) => LongSimulation | null,
): string[] {
  const life = (low: number, high: number) => EXPONENTIAL_ONLY.life(5 * low, 5 * high);
  const misses: string[] = [];
  // The count of misses is a statistic of this one sample, so the seeds are not those of the run.
  for (let seed = 1000, compared = 0; compared < count; seed++) {
    expect(seed - 1000, "too many clusters were refused").toBeLessThan(5 * count);
    const [text] = fc.sample(fc.noBias(randomCluster({ life, time }, 1)), { seed, numRuns: 1 });
    const cluster = listScenarioProblems(text).length === 0 && buildCluster(text);
    if (!cluster) continue;
    const solution = solveEpisodes(cluster.design.model);
    if ("refusal" in solution) continue;
    const reference = getReference(cluster);
    if (!reference) continue;
    compared++;
    const found = listDisagreements(readEpisodeFigures(cluster, solution, reference.rto), reference.figures);
    if (found.length > 0) misses.push(`${found.join("\n")}\n${text}`);
  }
  return misses;
}

/** The error is an estimate. Like a 95% confidence interval, it may miss in one of twenty clusters. */
const MAX_MISSED_SHARE = 0.05;

describe("episodes of generated clusters", () => {
  it("agree with the Markov chain where all times are exponential", () => {
    const count = 3;
    const misses = compareGenerated(EXPONENTIAL_ONLY, count, ({ design }) => {
      const exact = solveSmallChain(design.model);
      return exact && !exact.approximation ? { rto: 60, figures: readFigures(exact) } : null;
    });
    expect(misses.length, misses.join("\n")).toBeLessThanOrEqual(MAX_MISSED_SHARE * count);
  });

  it("agree with a simulation where they are not", () => {
    const count = 3;
    const misses = compareGenerated(ANY_DISTRIBUTIONS, count, (cluster) => simulateLong(cluster, 5e5));
    expect(misses.length, misses.join("\n")).toBeLessThanOrEqual(MAX_MISSED_SHARE * count);
  });
});
