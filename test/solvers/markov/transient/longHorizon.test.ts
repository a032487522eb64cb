// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { erlangPhaseType } from "../../../../src/kernel/distributions/phaseType.js";
import { filterTransitions } from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState } from "../../../../src/solvers/markov/steadyState/steadyState.js";
import {
  asymptoticAccumulatedReward,
  asymptoticHitProbability,
  TIME_CONSTANTS,
} from "../../../../src/solvers/markov/transient/longHorizonAsymptotics.js";
import { solveByMatrixSquaring } from "../../../../src/solvers/markov/transient/matrixSquaring.js";
import { buildRateMatrix, type Edge } from "../../buildChain.js";
import { preciseAccumulatedReward } from "./bigintReference.js";

const relativeError = (value: number, known: number): number => (value === known ? 0 : Math.abs(value / known - 1));

it("the long-horizon formulas match 900-bit arithmetic to 1e-9", () => {
  // The system degrades in steps and is repaired faster, in one step. Rates span eight decades and times twelve.
  const between = (min: number, max: number) =>
    fc.integer({ min: 100 * min, max: 100 * max }).map((power) => 10 ** (power / 100));
  const cases = fc.integer({ min: 2, max: 7 }).chain((states) =>
    fc.record({
      states: fc.constant(states),
      worse: fc.array(between(-4, 0), { minLength: states - 1, maxLength: states - 1 }),
      repaired: fc.array(between(0, 4), { minLength: states - 1, maxLength: states - 1 }),
      others: fc.array(fc.tuple(fc.nat(states - 1), fc.nat(states - 1), between(-4, 1)), { maxLength: states }),
      time: between(-3, 9),
    }),
  );
  let solved = 0;
  fc.assert(
    fc.property(cases, ({ states, worse, repaired, others, time }) => {
      const edges: Edge[] = [
        ...worse.map((rate, s): Edge => [s, s + 1, rate]),
        ...repaired.map((rate, s): Edge => [s + 1, 0, rate]),
        ...others.filter(([from, to]) => from !== to),
      ];
      const chain = buildRateMatrix(states, edges);
      const reward = new Float64Array(states);
      reward[states - 1] = 1;
      const gains = asymptoticAccumulatedReward(chain, solveSteadyState(chain), time, [reward]);
      if (gains) expect(relativeError(gains[0], preciseAccumulatedReward(chain, time, reward))).toBeLessThan(1e-9);
      const probability = asymptoticHitProbability(chain, reward, time);
      const stopped = filterTransitions(chain, (from) => reward[from] === 0);
      const meets = Float64Array.from({ length: states }, (_, s) =>
        edges.reduce((sum, [from, to, rate]) => (from === s && to > s && to === states - 1 ? sum + rate : sum), 0),
      );
      if (probability !== null)
        expect(relativeError(probability, preciseAccumulatedReward(stopped, time, meets))).toBeLessThan(1e-9);
      if (gains && probability !== null) solved++;
    }),
    { numRuns: 100 },
  );
  expect(solved).toBeGreaterThan(30);
});

it("a cyclic chain is not taken to have mixed, although long implicit steps would damp its oscillation", () => {
  const stages = 100;
  const [perSecond] = erlangPhaseType(1, stages).rates;
  const round = buildRateMatrix(
    stages,
    Array.from({ length: stages }, (_, s): Edge => [s, (s + 1) % stages, perSecond]),
  );
  const first = new Float64Array(stages);
  first[0] = 1;
  const pi = solveSteadyState(round);
  expect(asymptoticAccumulatedReward(round, pi, 30.25, [first])).toBeNull();
  const [gain] = asymptoticAccumulatedReward(round, pi, 1000.25, [first])!;
  expect(relativeError(gain, solveByMatrixSquaring(round, 1000.25, [first]).accumulated[0])).toBeLessThan(1e-9);
});

it("gives the hitting probability when nearly every fault is absorbing, so the decay rate is close to an exit rate", () => {
  const chain = buildRateMatrix(3, [
    [0, 1, 0.01],
    [0, 2, 1],
    [1, 0, 100],
    [1, 2, 1],
    [2, 0, 50],
  ]);
  const reward = Float64Array.from([0, 0, 1]);
  const stopped = filterTransitions(chain, (from) => reward[from] === 0);
  for (const time of [2, 10, 30]) {
    const probability = asymptoticHitProbability(chain, reward, time)!;
    expect(relativeError(probability, preciseAccumulatedReward(stopped, time, [1, 1, 0]))).toBeLessThan(1e-9);
  }
});

it("a time too short for nine digits still gives five", () => {
  // Two states with a time constant of 1 / (0.1 + 0.9) = 1 second.
  const chain = buildRateMatrix(2, [
    [0, 1, 0.1],
    [1, 0, 0.9],
  ]);
  const time = 14;
  const down = Float64Array.of(0, 1);
  const pi = solveSteadyState(chain);
  expect(asymptoticAccumulatedReward(chain, pi, time, [down])).toBeNull();
  const [downtime] = asymptoticAccumulatedReward(chain, pi, time, [down], TIME_CONSTANTS.fiveDigits)!;
  expect(relativeError(downtime!, 0.1 * (time - 1 + Math.exp(-time)))).toBeLessThan(1e-5);
});
