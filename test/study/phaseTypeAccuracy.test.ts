// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { resolveDesignOrThrow } from "../../src/jobs/requests/resolveScenarioDesigns.js";
import { computeExactMetrics } from "../../src/metrics/fromMarkovChain.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import type { ErlangPhaseCountByActivity } from "../../src/solvers/markov/stateSpace/phaseTypeApproximation.js";
import { sampleCases } from "../sampling.js";

const MEAN = 10;

function toQuery(text: string) {
  const read = parseScenario(text, "asked.yaml", loadPresetCatalog());
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  return resolveDesignOrThrow(read);
}

/** Extracts from the notes the percentage by which the downtime may be off. */
const parseStatedError = (notes: readonly string[]) =>
  Number(
    notes.map((note) => /may change the downtime by ([\d.]+)%/.exec(note)?.[1]).find((share) => share !== undefined),
  );

function solvedPair(repair: string, standby: string, perHour: number, phases: ErlangPhaseCountByActivity = {}) {
  const text = `architecture: active-passive
node: {failures: {hardware: {mtbf: {exponential: ${1 / perHour}h}, mttr: ${repair}}}}
standby: ${standby}
crews: 1
detection: immediate
failover: immediate
coverage: 100%`;
  const { design, scenario } = toQuery(text);
  const { unavailability, notes } = computeExactMetrics(design.model, scenario.horizon, { phases });
  return { down: unavailability.mean!, notes };
}

/** Computes E[f(Z)] for a standard normal Z by the trapezoidal rule. */
function normalMean(f: (z: number) => number): number {
  let sum = 0;
  for (let z = -12; z <= 12; z += 1 / 64) sum += f(z) * Math.exp((-z * z) / 2);
  return sum / 64 / Math.sqrt(2 * Math.PI);
}

const lognormal = (cv: number) => (s: number) => {
  const sigma = Math.sqrt(Math.log(1 + cv * cv));
  return normalMean((z) => Math.exp(-s * MEAN * Math.exp(sigma * z - (sigma * sigma) / 2)));
};

/** Uses E[e^−sX] = 1 − s ∫ e^−sx P(X > x) dx with x = e^y. Γ(1 + 1/shape) is 2 for a shape of one half. */
const weibullOfHalf = (s: number): number => {
  let sum = 0;
  for (let y = -40; y < 12; y += 1 / 128) {
    const x = Math.exp(y);
    sum += (x * Math.exp(-s * x - Math.sqrt((2 * x) / MEAN))) / 128;
  }
  return 1 - s * sum;
};

/*
 * A cycle starts when one server begins to work and the other begins its repair R. It works for X ~ Exp(1/λ), and the
 * cycle ends when both are over: after E[max(X, R)] = E[R] + g/λ with g = E[e^−λR], of which 1/λ is uptime. With a hot
 * standby, a timely repair leaves both working for 1/(2λ): the uptime is (1 − g)/λ + g/(2λ) out of E[R] + g/(2λ).
 */
const downCold = (load: number, g: number) => 1 - 1 / (load + g);
const downHot = (load: number, g: number) => 1 - (2 - g) / (2 * load + g);

const DISTRIBUTIONS: [string, transform: (s: number) => number, within: number][] = [
  ["{lognormal: {mean: 10h, cv: 0.2}}", lognormal(0.2), 1e-6],
  ["{lognormal: {mean: 10h, cv: 0.5}}", lognormal(0.5), 1e-6],
  ["{lognormal: {mean: 10h, cv: 0.8}}", lognormal(0.8), 1e-6],
  // With rare failures this is so close to the exponential that it may be approximated by one.
  ["{lognormal: {mean: 10h, cv: 1}}", lognormal(1), 1e-3],
  ["{lognormal: {mean: 10h, cv: 1.5}}", lognormal(1.5), 1e-6],
  ["{lognormal: {mean: 10h, cv: 4}}", lognormal(4), 1e-6],
  ["{weibull: {mean: 10h, shape: 0.5}}", weibullOfHalf, 1e-6],
  ["{uniform: [0h, 20h]}", (s) => (1 - Math.exp(-2 * s * MEAN)) / (2 * s * MEAN), 1e-6],
  ["{gamma: {mean: 10h, shape: 0.4}}", (s) => (1 + (s * MEAN) / 0.4) ** -0.4, 1e-6],
  ["{empirical: [1h, 2h, 27h]}", (s) => (Math.exp(-s) + Math.exp(-2 * s) + Math.exp(-27 * s)) / 3, 1e-6],
  // No phase-type distribution is this regular; 100 phases give one percent more downtime.
  ["{deterministic: 10h}", (s) => Math.exp(-s * MEAN), 1.1e-2],
  // Phase-type distributions are used exactly.
  ["{exponential: 10h}", (s) => 1 / (1 + s * MEAN), 1e-12],
  ["{erlang: {mean: 10h, stages: 4}}", (s) => (1 + (s * MEAN) / 4) ** -4, 1e-12],
  [
    "{hyperexponential: {branches: [{weight: 9, mean: 2h}, {weight: 1, mean: 82h}]}}",
    (s) => 0.9 / (1 + 2 * s) + 0.1 / (1 + 82 * s),
    1e-12,
  ],
  [
    "{mixture: [{weight: 1, distribution: {exponential: 1h}}, {weight: 1, distribution: {erlang: {mean: 19h, stages: 3}}}]}",
    (s) => 0.5 / (1 + s) + 0.5 * (1 + (19 * s) / 3) ** -3,
    1e-12,
  ],
];

describe.each(DISTRIBUTIONS)("a pair whose repairs last %s", (distribution, transform, within) => {
  it.each(sampleCases(3, [0.1, 0.01, 0.0001], 1))(
    "matches the closed-form unavailability, with %d failures an hour",
    (perHour) => {
      const g = transform(perHour);
      const cold = solvedPair(distribution, "cold", perHour);
      const hot = solvedPair(distribution, "{factor: 100%, latent: 0%}", perHour);
      const load = perHour * MEAN;
      // At the smallest load the closed form loses some digits.
      const slack = within + 1e-13 / (load * load);
      expect(Math.abs(cold.down / downCold(load, g) - 1)).toBeLessThan(slack);
      expect(Math.abs(hot.down / downHot(load, g) - 1)).toBeLessThan(slack);
      expect(cold.notes.some((note) => note.startsWith("Approximation: "))).toBe(within > 1e-9);
    },
  );
});

it("the stated error of the phase-type approximation is realistic when several long repairs overlap", () => {
  // Two crews, four of eight nodes lost, and one repair in twenty lasts two days. Simulation gives 20% less downtime
  // than two phases per repair.
  const text = readFileSync(new URL("../../scenarios/gpu-inference-latency.yaml", import.meta.url), "utf8");
  const { design, scenario } = toQuery(text);
  const stated = parseStatedError(computeExactMetrics(design.model, scenario.horizon, {}).notes);
  expect(stated).toBeGreaterThan(10);
  expect(stated).toBeLessThan(40);
});

it("the stated error of user-chosen phases matches the real one", () => {
  const { down, notes } = solvedPair("{lognormal: {mean: 10h, cv: 1.5}}", "cold", 0.01, { repair: 10 });
  const stated = parseStatedError(notes);
  const known = downCold(0.1, lognormal(1.5)(0.01)) / down - 1;
  expect(known).toBeGreaterThan(1);
  expect(stated / 100 / known).toBeCloseTo(1, 1);
});
