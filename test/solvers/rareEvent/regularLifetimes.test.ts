// @module-tag deep
import { expect, it } from "vitest";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { empirical } from "../../../src/kernel/distributions/empirical.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { weibull } from "../../../src/kernel/distributions/weibull.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { RareEventSimulator } from "../../../src/solvers/rareEvent/rareEventSimulator.js";
import { ReplicationResultColumn } from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { sampleCases } from "../../sampling.js";
import { productFormOracle } from "./rareOracles.js";

const HOUR = 3600;
const LIFE = 100 * HOUR;
const LIVES: readonly (readonly [string, Distribution])[] = [
  ["a fixed lifetime", deterministic({ value: LIFE })],
  ["one of a few lifetimes", empirical({ values: [0.99 * LIFE, 1.01 * LIFE] })],
  ["very low variance", weibull({ mean: LIFE, shape: 100 })],
];

// With a crew each, the nodes are down equally often and independently in steady state. If they started new together,
// they would fail together.
it.each(sampleCases(3, LIVES))("nodes have random ages in steady state, even with lifetimes of %s", (name, life) => {
  const { model, exact, warmup } = productFormOracle(name, 1, 2, life, exponential({ mean: 10 * HOUR }));
  const horizon = 16 * LIFE;
  const observation = { warmup, horizon, rto: Number.POSITIVE_INFINITY, rtoFrom: "disruption" as const };
  const simulator = new RareEventSimulator(model, deriveRngKeyFromSeed("ages"), observation, 10 * HOUR);
  const shares = Array.from(
    { length: 4000 },
    (_, r) => simulator.replicate(r)[ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX]! / horizon,
  );
  const mean = shares.reduce((a, b) => a + b) / shares.length;
  const error = Math.sqrt(shares.reduce((sum, x) => sum + (x - mean) ** 2, 0)) / shares.length;
  expect(error / exact).toBeLessThan(0.05);
  expect(Math.abs(mean - exact) / error).toBeLessThan(4);
});
