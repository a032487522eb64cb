// @module-tag deep
import { expect, it } from "vitest";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../../src/kernel/stochasticModel.js";
import { solveSteadyState } from "../../../../src/solvers/markov/steadyState/steadyState.js";
import { solveMissionReliability } from "../../../../src/solvers/markov/transient/missionReliability.js";
import {
  buildIndependentUnitsChain,
  expectedDowntime,
  outageProbabilityBy,
  type UnitGroup,
} from "./independentUnits.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;

const GROUPS: UnitGroup[] = [
  { units: 20, life: 5000 * HOUR, repair: 10 * HOUR, spare: 3 },
  { units: 20, life: 1e5 * HOUR, repair: 10, spare: 1 },
  { units: 20, life: 20_000 * HOUR, repair: 300 * HOUR, spare: 4 },
];

it("a mission of 9261 states over a million years matches the product form", () => {
  const time = 1e6 * YEAR;
  const chain = buildIndependentUnitsChain(GROUPS);
  expect(chain.states).toBe(9261);
  const found = solveMissionReliability(chain, time, SYSTEM_DOWN_REWARD_INDEX, solveSteadyState(chain))!;
  expect(Math.abs(found.downtime / expectedDowntime(GROUPS, time) - 1)).toBeLessThan(1e-9);
  expect(Math.abs(found.unreliability / outageProbabilityBy(GROUPS, time) - 1)).toBeLessThan(1e-9);
});
