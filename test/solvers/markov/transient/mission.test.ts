// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildClusterModel } from "../../../../src/cluster/clusterModel.js";
import { regularizedGammaP } from "../../../../src/kernel/math/special/cdfsAndQuantiles.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../../../src/metrics/fromMarkovChain.js";
import { generateMarkovChain } from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import {
  filterTransitions,
  getRewardVector,
  type MarkovChain,
  rewardUpwardJumpRates,
} from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveByEulerExtrapolation } from "../../../../src/solvers/markov/transient/eulerExtrapolation.js";
import { solveByMatrixSquaring } from "../../../../src/solvers/markov/transient/matrixSquaring.js";
import { meanTimeToFirstOutage } from "../../../../src/solvers/markov/transient/meanTimeToFirstOutage.js";
import { solveMissionReliability } from "../../../../src/solvers/markov/transient/missionReliability.js";
import type { TransientMarkovSolver } from "../../../../src/solvers/markov/transient/transientSolverInterface.js";
import { solveByUniformization } from "../../../../src/solvers/markov/transient/uniformization.js";
import { sampleCases } from "../../../sampling.js";
import { buildChainWithDownStates, buildRateMatrix, type Edge } from "../../buildChain.js";
import { buildReferenceConfig } from "../../referenceConfigs.js";
import { preciseAccumulatedReward } from "./bigintReference.js";
import {
  buildIndependentUnitsChain,
  expectedDowntime,
  outageProbabilityBy,
  type UnitGroup,
} from "./independentUnits.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;

const relativeError = (value: number, known: number): number => (value === known ? 0 : Math.abs(value / known - 1));

/** Returns, by one method, the downtime, the outages, and the outages of the chain with absorbing down states. */
function missionBy(solver: TransientMarkovSolver, chain: MarkovChain, time: number): number[] {
  const down = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
  const outages = rewardUpwardJumpRates(chain, down);
  const first = outages.map((rate, s) => (down[s] > 0 ? 0 : rate));
  const whole = solver(chain, time, [down, outages]);
  const stopped = solver(
    filterTransitions(chain, (from) => down[from] === 0),
    time,
    [first],
  );
  return [...whole!.accumulated, ...stopped!.accumulated];
}

const missionMetrics = (chain: MarkovChain, time: number): number[] => {
  const { downtime, outages, unreliability } = solveMissionReliability(chain, time)!;
  return [downtime, outages, unreliability];
};

function expectSame(values: readonly number[], known: readonly number[]): void {
  for (const [i, value] of known.entries()) expect(relativeError(values[i], value), `figure ${i}`).toBeLessThan(1e-9);
}

/** Six services on eight nodes with two warm spares, as in the reference models. */
const eightNodes = (changes: object = {}) => ({
  ...{ nodes: 8, slots: 6, crews: 1, lam: 1 / 4383, mu: 1 / 8, det: 360, fo: 60, c: 0.975, man: 1, alpha: 0.5 },
  ...changes,
});
const eightNodeModel = (changes: object = {}) => buildClusterModel(buildReferenceConfig("slots", eightNodes(changes)));

describe("every transient method agrees with 900-bit arithmetic to 1e-9", () => {
  // Includes one or several closed classes, unreachable states, rates over twelve decades and times over fifteen.
  const rate = fc.double({ min: -6, max: 6, noNaN: true }).map((power) => 10 ** power);
  const cases = fc.integer({ min: 2, max: 8 }).chain((states) =>
    fc.record({
      states: fc.constant(states),
      edges: fc.array(fc.tuple(fc.nat(states - 1), fc.nat(states - 1), rate), {
        minLength: states,
        maxLength: 3 * states,
      }),
      earning: fc.nat(states - 1),
      time: fc.double({ min: -6, max: 9, noNaN: true }).map((power) => 10 ** power),
    }),
  );
  const methods: [string, TransientMarkovSolver, mostJumps: number, answers: number][] = [
    ["uniformization", solveByUniformization, 1e5, 12],
    ["squaring", solveByMatrixSquaring, Number.POSITIVE_INFINITY, 54],
    ["implicit steps", solveByEulerExtrapolation, Number.POSITIVE_INFINITY, 45],
  ];

  /** Reference values by question: all methods get the same questions, and the reference is the slowest part. */
  const references = new Map<string, number>();

  it.each(methods)("%s", (_, solver, maxJumps, minSolved) => {
    let solved = 0;
    fc.assert(
      fc.property(cases, ({ states, edges, earning, time }) => {
        const moves = edges.filter(([from, to]) => from !== to);
        const chain = buildRateMatrix(states, moves);
        const reward = Float64Array.from({ length: states }, (_, s) => (s === earning ? 1 : 0));
        if (moves.reduce((sum, [, , edgeRate]) => sum + edgeRate, 0) * time > maxJumps || moves.length === 0) return;
        const found = solver(chain, time, [reward]);
        if (!found) return;
        solved++;
        const key = JSON.stringify([states, edges, earning, time]);
        if (!references.has(key)) references.set(key, preciseAccumulatedReward(chain, time, reward));
        expect(relativeError(found.accumulated[0], references.get(key)!)).toBeLessThan(1e-9);
      }),
      { numRuns: 60 },
    );
    expect(solved).toBeGreaterThan(minSolved);
  });
});

describe("a mission of independent groups with different repair times", () => {
  const groups: UnitGroup[] = [
    { units: 12, life: 5000 * HOUR, repair: 10 * HOUR, spare: 2 },
    { units: 8, life: 1e5 * HOUR, repair: 10, spare: 1 },
    { units: 7, life: 4800 * HOUR, repair: 300 * HOUR, spare: 3 },
  ];
  const chain = buildIndependentUnitsChain(groups);

  it.each(
    sampleCases(
      4,
      [
        ["a second", 1],
        ["an hour", HOUR],
        ["a month", YEAR / 12],
        ["a million years", 1e6 * YEAR],
      ],
      2,
    ),
  )("of 936 states for %s matches the product form", (_, time) => {
    expect(chain.states).toBe(936);
    const found = solveMissionReliability(chain, time)!;
    expect(relativeError(found.downtime, expectedDowntime(groups, time))).toBeLessThan(1e-9);
    expect(relativeError(found.unreliability, outageProbabilityBy(groups, time))).toBeLessThan(1e-9);
  });

  it.each([HOUR / 60, HOUR, YEAR])(
    "is accurate for 4 of 7 with 8760 h and 0.1 h, down 6e-19 of the time, over %d s",
    (time) => {
      const rare: UnitGroup[] = [{ units: 7, life: 8760 * HOUR, repair: 0.1 * HOUR, spare: 3 }];
      const small = buildIndependentUnitsChain(rare);
      const [downtime, , unreliability] = missionBy(solveByEulerExtrapolation, small, time);
      expect(relativeError(downtime, expectedDowntime(rare, time))).toBeLessThan(1e-9);
      expect(relativeError(unreliability, outageProbabilityBy(rare, time))).toBeLessThan(1e-9);
      expectSame(missionMetrics(small, time), missionBy(solveByEulerExtrapolation, small, time));
    },
  );
});

describe("Euler extrapolation", () => {
  /** A lifetime of many stages next to a switch that flips 1e7 times as often. The last state is down and absorbing. */
  function wear(stages: number, mean: number): MarkovChain {
    const edges = Array.from({ length: stages }, (_, k): Edge[] => [
      [2 * k, 2 * k + 1, 1e7 / mean],
      [2 * k + 1, 2 * k, 3e7 / mean],
      [2 * k, 2 * k + 2, stages / mean],
      [2 * k + 1, 2 * k + 2 + (k + 1 < stages ? 1 : 0), stages / mean],
    ]);
    return buildChainWithDownStates(buildRateMatrix(2 * stages + 1, edges.flat()), (s) => s === 2 * stages);
  }

  it.each([0.05, 0.7, 1.3])("follows a ten-stage lifetime to %d of its mean: P(10, 10t)", (t) => {
    const [, outages, unreliability] = missionBy(solveByEulerExtrapolation, wear(10, 1), t);
    expect(relativeError(outages, regularizedGammaP(10, 10 * t))).toBeLessThan(1e-9);
    expect(relativeError(unreliability, regularizedGammaP(10, 10 * t))).toBeLessThan(1e-9);
  });

  it("gives up when errors accumulate over many stages, and matrix squaring takes over", () => {
    const chain = wear(30, 1);
    const down = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
    expect(solveByEulerExtrapolation(chain, 1, [rewardUpwardJumpRates(chain, down)])).toBeNull();
    expect(relativeError(solveMissionReliability(chain, 1)!.unreliability, regularizedGammaP(30, 30))).toBeLessThan(
      1e-9,
    );
  });

  it("quickly finds that a zero reward accumulates nothing", () => {
    const found = solveByEulerExtrapolation(wear(10, 1), 1e12, [new Float64Array(21)]);
    expect(found?.accumulated).toEqual([0]);
    expect(found?.probabilities[20]).toBeCloseTo(1, 9);
  });

  it("handles two closed classes, one of them very fast", () => {
    // State 0 is transient. A fraction p goes to a class that earns half of the time, and the rest to one that earns
    // nothing.
    const edges: Edge[] = [
      [0, 1, 1],
      [0, 3, 3],
      [1, 2, 1e9],
      [2, 1, 1e9],
      [3, 4, 1e9],
      [4, 3, 1e-3],
    ];
    const found = solveByEulerExtrapolation(buildRateMatrix(5, edges), 1e6, [Float64Array.of(0, 1, 0, 0, 0)])!;
    // Starting in state 1 adds half of one stay there: p (t − 1/4) / 2 + p / 4e9.
    expect(relativeError(found.accumulated[0], ((1 / 4) * (1e6 - 1 / 4)) / 2 + 1 / 16e9)).toBeLessThan(1e-9);
    expect(found.probabilities.reduce((sum, chance) => sum + chance, 0)).toBeCloseTo(1, 11);
    expect(relativeError(found.probabilities[3] / found.probabilities[4], 1e-12)).toBeLessThan(1e-9);
  });

  it("ignores unreachable states", () => {
    const reached = kUnits(3, 1 / 100, 1);
    const more = { ...reached, states: 60, firstEdge: new Int32Array(61).fill(reached.target.length) };
    more.firstEdge.set(reached.firstEdge);
    const reward = new Float64Array(60);
    reward[2] = 1;
    expect(solveByEulerExtrapolation(more, 1e4, [reward])?.accumulated).toEqual(
      solveByEulerExtrapolation(reached, 1e4, [reward.slice(0, reached.states)])?.accumulated,
    );
  });

  it("agrees with uniformization and squaring on a cluster", () => {
    const chain = generateMarkovChain(eightNodeModel({ nodes: 4, slots: 3 }));
    for (const time of [HOUR]) {
      const known = missionBy(solveByUniformization, chain, time);
      expectSame(missionBy(solveByMatrixSquaring, chain, time), known);
      expectSame(missionBy(solveByEulerExtrapolation, chain, time), known);
    }
    for (const time of [YEAR])
      expectSame(missionBy(solveByEulerExtrapolation, chain, time), missionBy(solveByMatrixSquaring, chain, time));
  });
});

/** A birth–death chain on the number of failed units out of n. */
const kUnits = (n: number, a: number, m: number) =>
  buildRateMatrix(
    n + 1,
    Array.from({ length: n }, (_, k): Edge[] => [
      [k, k + 1, (n - k) * a],
      [k + 1, k, (k + 1) * m],
    ]).flat(),
  );

describe("n+m with eight nodes: 882 states, detection in seconds, repair in hours, lifetimes of months", () => {
  const chain = generateMarkovChain(eightNodeModel());

  it("gets mission metrics", () => {
    expect(chain.states).toBe(882);
    const metrics = computeExactMetrics(eightNodeModel(), 10 * YEAR, { insight: false });
    expect(metrics.mission?.downtime.mean).toBeGreaterThan(0);
    expect(metrics.notes.join()).not.toContain("metrics for the simulated period are omitted");
  });
});

describe("a mission", () => {
  it("that starts down has had an outage, consistent with a mean time to it of 0", () => {
    const chain = buildChainWithDownStates(kUnits(1, 1, 1), (broken) => broken === 0);
    expect(meanTimeToFirstOutage(chain)).toBe(0);
    expect(solveMissionReliability(chain, 5)?.unreliability).toBe(1);
  });

  it("is refused if a large chain mixes too slowly", () => {
    // Four hundred pairs of states that flip constantly, each with a rarely taken transition to the next pair.
    const edges = Array.from({ length: 400 }, (_, k): Edge[] => [
      [2 * k, 2 * k + 1, 1e6],
      [2 * k + 1, 2 * k, 1e6],
      [2 * k + 1, (2 * k + 2) % 800, 1e-4],
    ]);
    const chain = buildChainWithDownStates(buildRateMatrix(800, edges.flat()), (s) => s === 5);
    expect(solveMissionReliability(chain, 1e6)).toBeNull();
  });
});
