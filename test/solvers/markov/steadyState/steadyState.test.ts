import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../../../src/api/argumentValidation.js";
import { loadScenarioAndClusterDesign } from "../../../../src/cli/scenarioLoading.js";
import { generateMarkovChain } from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import type { SparseRateMatrix } from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveByGaussSeidel } from "../../../../src/solvers/markov/steadyState/gaussSeidel.js";
import { solveByGthElimination } from "../../../../src/solvers/markov/steadyState/gthElimination.js";
import { findRecurrentStates } from "../../../../src/solvers/markov/steadyState/recurrentStates.js";
import {
  MAX_GTH_STATES,
  solveSteadyState,
  steadyStateMean,
} from "../../../../src/solvers/markov/steadyState/steadyState.js";
import { meanTimeToFirstOutage } from "../../../../src/solvers/markov/transient/meanTimeToFirstOutage.js";
import { buildChainWithDownStates, buildRateMatrix, type Edge } from "../../buildChain.js";
import { type ReferenceChain as PlainChain, referenceSteadyStateMean as plainMean } from "./referenceSolver.js";

/** Independent units that fail at rate a and are repaired at rate m. The state is the number of failed units. */
function kOfN(n: number, a: number, m: number): SparseRateMatrix {
  const edges = Array.from({ length: n }, (_, k): Edge[] => [
    [k, k + 1, (n - k) * a],
    [k + 1, k, (k + 1) * m],
  ]);
  return buildRateMatrix(n + 1, edges.flat());
}

/** Returns P(k of n units failed) for each k, if each is down a fraction q of the time: C(n, k) qᵏ (1 − q)ⁿ⁻ᵏ. */
function binomial(n: number, q: number): number[] {
  let ways = 1;
  return Array.from({ length: n + 1 }, (_, k) => {
    if (k > 0) ways *= (n - k + 1) / k;
    return ways * q ** k * (1 - q) ** (n - k);
  });
}

function largestError(values: ArrayLike<number>, known: ArrayLike<number>): number {
  return Math.max(...Array.from(known, (k, i) => Math.abs(values[i]! / k - 1)));
}

it("a steady-state mean stays within its values even if the probabilities do not sum to exactly 1", () => {
  const pi = Float64Array.of(0.7, 0.3 + 4e-15);
  expect(steadyStateMean(pi, Float64Array.of(1, 1))).toBe(1);
  expect(steadyStateMean(pi, Float64Array.of(1, 0.5))).toBeCloseTo(0.85, 12);
});

describe("Gauss–Seidel and GTH elimination", () => {
  it.each([
    [7, 8760, 0.1],
    [12, 8760, 0.1],
    [20, 1000, 100],
    [30, 10, 100],
  ])("give the product form for %i units, lifetime %d h and repair %d h, each term to 1e-12", (n, life, repair) => {
    const chain = kOfN(n, 1 / life, 1 / repair);
    const known = binomial(n, repair / (life + repair));
    expect(largestError(solveByGaussSeidel(chain)!, known)).toBeLessThan(1e-12);
    expect(largestError(solveByGthElimination(chain), known)).toBeLessThan(1e-12);
  });

  it("stay accurate below 1e-18: 4 of 7 with 8760 h and 0.1 h", () => {
    const down = (pi: Float64Array) => pi.subarray(4).reduce((sum, p) => sum + p, 0);
    const known = binomial(7, 0.1 / 8760.1)
      .slice(4)
      .reduce((sum, p) => sum + p, 0);
    expect(known).toBeGreaterThan(5e-19);
    expect(known).toBeLessThan(7e-19);
    const chain = kOfN(7, 1 / 8760, 10);
    expect(Math.abs(down(solveByGaussSeidel(chain)!) / known - 1)).toBeLessThan(1e-13);
    expect(Math.abs(down(solveByGthElimination(chain)) / known - 1)).toBeLessThan(1e-13);
  });

  it("agree with each other and the reference solver to 1e-9, on random chains with rates over twelve decades", () => {
    const rate = fc.double({ min: -6, max: 6, noNaN: true }).map((power) => 10 ** power);
    const chains = fc.integer({ min: 2, max: 25 }).chain((states) =>
      fc.record({
        states: fc.constant(states),
        around: fc.array(rate, { minLength: states, maxLength: states }),
        others: fc.array(fc.tuple(fc.nat(states - 1), fc.nat(states - 1), rate), { maxLength: 3 * states }),
      }),
    );
    let settled = 0;
    fc.assert(
      fc.property(chains, ({ states, around, others }) => {
        const ring = around.map((r, s): Edge => [s, (s + 1) % states, r]);
        const edges = [...ring, ...others.filter(([from, to]) => from !== to)];
        const chain = buildRateMatrix(states, edges);
        const swept = solveByGaussSeidel(chain);
        const known = solveByGthElimination(chain);
        const last = new Float64Array(states);
        last[states - 1] = 1;
        const plain: PlainChain = { states, edges: edges.map(([from, to, rate]) => ({ from, to, rate })) };
        expect(Math.abs(plainMean(plain, last) / known[states - 1]! - 1)).toBeLessThan(1e-11);
        if (!swept) return;
        settled++;
        expect(largestError(swept, known)).toBeLessThan(1e-9);
      }),
      { numRuns: 300 },
    );
    expect(settled).toBeGreaterThan(200);
  });

  it("also converge on a chain that drifts away from its first state", () => {
    // A queue with 800 places and more arrivals than services: P(k) grows as 1.1ᵏ.
    const n = 800;
    const edges = Array.from({ length: n - 1 }, (_, k): Edge[] => [
      [k, k + 1, 1.1],
      [k + 1, k, 1],
    ]).flat();
    const pi = solveSteadyState(buildRateMatrix(n, edges));
    expect(Math.abs((pi[n - 1]! * 11) / (1 - 1.1 ** -n) - 1)).toBeLessThan(1e-9);
    expect(Math.abs(pi[500]! / pi[400]! / 1.1 ** 100 - 1)).toBeLessThan(1e-9);
  });

  it("report non-convergence and fall back to elimination on a nearly decomposable chain", () => {
    const edges: Edge[] = [
      [0, 1, 1],
      [1, 0, 1],
      [1, 2, 1e-13],
      [2, 1, 3e-13],
      [2, 3, 1],
      [3, 2, 1],
    ];
    const chain = buildRateMatrix(4, edges);
    expect(solveByGaussSeidel(chain)).toBeNull();
    expect(largestError(solveSteadyState(chain), [3 / 8, 3 / 8, 1 / 8, 1 / 8])).toBeLessThan(1e-12);
  });
});

describe("on cluster chains that both methods can solve", () => {
  it.each([
    ["active-active", "2"],
    ["active-passive", "2"],
  ])("%s with %s nodes: every probability agrees to 1e-9", (architecture, nodes) => {
    const { design } = loadScenarioAndClusterDesign(undefined, { architecture, nodes, safeguards: "false" });
    const chain = generateMarkovChain(design.model);
    expect(chain.states).toBeLessThan(1500);
    expect(findRecurrentStates(chain)).toHaveLength(chain.states);
    const known = solveByGthElimination(chain);
    expect(Math.min(...known)).toBeLessThan(1e-12);
    expect(largestError(solveByGaussSeidel(chain)!, known)).toBeLessThan(1e-9);
  });
});

describe("mean time to the first outage", () => {
  /** Up while at least k of n units work. */
  const kUp = (n: number, k: number, a: number, m: number) =>
    buildChainWithDownStates(kOfN(n, a, m), (broken) => n - broken < k);

  it("of mirrored disks with 100,000 h and 10 h is 500,150,000 h (Silberschatz gives 500·10⁶)", () => {
    expect(meanTimeToFirstOutage(kUp(2, 1, 1 / 100_000, 1 / 10)) / 500_150_000).toBeCloseTo(1, 12);
  });

  /*
   * In a birth–death chain, the mean time from k to k + 1 failed is Tₖ = 1/bₖ + dₖ/bₖ · Tₖ₋₁, with all terms positive.
   * Their sum is the mean time until more than n − k have failed.
   */
  it.each([
    [7, 4, 8760, 0.1],
    [12, 6, 50_000, 0.5],
    [5, 5, 1000, 10],
    [40, 2, 10, 3],
  ])(
    "matches the birth–death formula for %i units with %i needed, lifetime %d h, repair %d h",
    (n, k, life, repair) => {
      let total = 0;
      let step = 0;
      for (let broken = 0; broken <= n - k; broken++) {
        const birth = (n - broken) / life;
        step = 1 / birth + (broken / repair / birth) * step;
        total += step;
      }
      expect(Math.abs(meanTimeToFirstOutage(kUp(n, k, 1 / life, 1 / repair)) / total - 1)).toBeLessThan(1e-11);
    },
  );

  it("also matches on a chain large enough for Gauss–Seidel", () => {
    const n = 600;
    let total = 0;
    let step = 0;
    for (let broken = 0; broken <= 20; broken++) {
      const birth = (n - broken) / 5000;
      step = 1 / birth + (broken / 10 / birth) * step;
      total += step;
    }
    expect(Math.abs(meanTimeToFirstOutage(kUp(n, n - 20, 1 / 5000, 1 / 10)) / total - 1)).toBeLessThan(1e-11);
  });
});

it("a steady-state mean weights every state", () => {
  expect(steadyStateMean(Float64Array.of(0.25, 0.75), Float64Array.of(4, 8))).toBe(7);
});

it("Gauss–Seidel stops when only the rounding noise of thousands of states is left", { tags: "deep" }, () => {
  const job = {
    architecture: "training",
    nodes: 19,
    node: { failures: { gpu: { mtbf: { exponential: "250d" }, mttr: { exponential: "6h" }, crew: false } } },
    service: { spares: 1 },
    checkpoints: { every: "optimal" },
    repairContract: "four-hour",
  };
  const chain = generateMarkovChain(parseScenarioWithDesign(job, {}).design.model);
  expect(chain.states).toBeGreaterThan(MAX_GTH_STATES);
  expect(largestError(solveSteadyState(chain), solveByGthElimination(chain))).toBeLessThan(1e-9);
});
