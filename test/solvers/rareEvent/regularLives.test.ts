import { expect, it } from "vitest";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import { empirical } from "../../../src/kernel/distributions/empirical.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import type { Law } from "../../../src/kernel/distributions/law.js";
import { weibull } from "../../../src/kernel/distributions/weibull.js";
import { DOWN } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { Acceleration } from "../../../src/solvers/rareEvent/accelerate.js";
import { Column } from "../../../src/solvers/simulation/observers/observation.js";
import { byProduct } from "./rareOracles.js";

const HOUR = 3600;
const LIFE = 100 * HOUR;
const LIVES: readonly (readonly [string, Law])[] = [
  ["a fixed length", deterministic({ value: LIFE })],
  ["one of a few lengths", empirical({ values: [0.99 * LIFE, 1.01 * LIFE] })],
  ["hardly any spread", weibull({ mean: LIFE, shape: 100 })],
];

// With a crew each, the nodes are down equally often and independently in steady state. If they started new together,
// they would fail together.
it.each(LIVES)("nodes have random ages in steady state, even with lifetimes of %s", { tags: "deep" }, (name, life) => {
  const { model, exact, warmup } = byProduct(name, 1, 2, life, exponential({ mean: 10 * HOUR }));
  const horizon = 16 * LIFE;
  const what = { warmup, horizon, rto: Number.POSITIVE_INFINITY, rtoFrom: "disruption" as const };
  const reading = new Acceleration(model, masterKey("ages"), what, 10 * HOUR);
  const shares = Array.from({ length: 4000 }, (_, r) => reading.replicate(r)[Column.LEVELS + DOWN]! / horizon);
  const mean = shares.reduce((a, b) => a + b) / shares.length;
  const error = Math.sqrt(shares.reduce((sum, x) => sum + (x - mean) ** 2, 0)) / shares.length;
  expect(error / exact).toBeLessThan(0.05);
  expect(Math.abs(mean - exact) / error).toBeLessThan(4);
});
