import fc from "fast-check";
import { expect, it } from "vitest";
import { erlangPhases } from "../../../../src/kernel/distributions/phases.js";
import { only } from "../../../../src/solvers/markov/stateSpace/chain.js";
import { steadyState } from "../../../../src/solvers/markov/steadyState/steadyState.js";
import { chanceOnceSettled, gainsOnceSettled } from "../../../../src/solvers/markov/transient/settled.js";
import { bySquaring } from "../../../../src/solvers/markov/transient/squaring.js";
import { type Edge, transitions } from "../../transitions.js";
import { preciseGain } from "./preciseMission.js";

const relativeError = (value: number, known: number): number => (value === known ? 0 : Math.abs(value / known - 1));

it("the long-horizon formulas match 900-bit arithmetic to 1e-9", () => {
  // The system degrades in steps and is repaired faster, in one step. Rates span eight decades and times twelve.
  const between = (min: number, max: number) =>
    fc.integer({ min: 100 * min, max: 100 * max }).map((power) => 10 ** (power / 100));
  const questions = fc.integer({ min: 2, max: 7 }).chain((states) =>
    fc.record({
      states: fc.constant(states),
      worse: fc.array(between(-4, 0), { minLength: states - 1, maxLength: states - 1 }),
      mended: fc.array(between(0, 4), { minLength: states - 1, maxLength: states - 1 }),
      others: fc.array(fc.tuple(fc.nat(states - 1), fc.nat(states - 1), between(-4, 1)), { maxLength: states }),
      time: between(-3, 9),
    }),
  );
  let answered = 0;
  fc.assert(
    fc.property(questions, ({ states, worse, mended, others, time }) => {
      const edges: Edge[] = [
        ...worse.map((rate, s): Edge => [s, s + 1, rate]),
        ...mended.map((rate, s): Edge => [s + 1, 0, rate]),
        ...others.filter(([from, to]) => from !== to),
      ];
      const chain = transitions(states, edges);
      const level = new Float64Array(states);
      level[states - 1] = 1;
      const gains = gainsOnceSettled(chain, steadyState(chain), time, [level]);
      if (gains) expect(relativeError(gains[0], preciseGain(chain, time, level))).toBeLessThan(1e-9);
      const chance = chanceOnceSettled(chain, level, time);
      const stopped = only(chain, (from) => level[from] === 0);
      const meets = Float64Array.from({ length: states }, (_, s) =>
        edges.reduce((sum, [from, to, rate]) => (from === s && to > s && to === states - 1 ? sum + rate : sum), 0),
      );
      if (chance !== null) expect(relativeError(chance, preciseGain(stopped, time, meets))).toBeLessThan(1e-9);
      if (gains && chance !== null) answered++;
    }),
    { seed: 24, numRuns: 100 },
  );
  expect(answered).toBeGreaterThan(30);
});

it("a cyclic chain is not taken to have mixed, although long implicit steps would damp its oscillation", () => {
  const stages = 100;
  const [perSecond] = erlangPhases(1, stages).rates;
  const round = transitions(
    stages,
    Array.from({ length: stages }, (_, s): Edge => [s, (s + 1) % stages, perSecond]),
  );
  const first = new Float64Array(stages);
  first[0] = 1;
  const pi = steadyState(round);
  expect(gainsOnceSettled(round, pi, 30.25, [first])).toBeNull();
  const [gain] = gainsOnceSettled(round, pi, 1000.25, [first])!;
  expect(relativeError(gain, bySquaring(round, 1000.25, [first]).gained[0])).toBeLessThan(1e-9);
});

it("gives the hitting probability when nearly every fault is absorbing, so the decay rate is close to an exit rate", () => {
  const chain = transitions(3, [
    [0, 1, 0.01],
    [0, 2, 1],
    [1, 0, 100],
    [1, 2, 1],
    [2, 0, 50],
  ]);
  const level = Float64Array.from([0, 0, 1]);
  const stopped = only(chain, (from) => level[from] === 0);
  for (const time of [2, 10, 30]) {
    const chance = chanceOnceSettled(chain, level, time)!;
    expect(relativeError(chance, preciseGain(stopped, time, [1, 1, 0]))).toBeLessThan(1e-9);
  }
});
