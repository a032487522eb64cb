import { expect } from "vitest";
import type { ClusterModel } from "../../../src/cluster/model.js";
import { levelVector } from "../../../src/solvers/markov/stateSpace/chain.js";
import { enumerate } from "../../../src/solvers/markov/stateSpace/enumerate.js";
import { longRunMean, steadyState } from "../../../src/solvers/markov/steadyState/steadyState.js";
import { Column } from "../../../src/solvers/simulation/observers/observation.js";
import { designOf } from "../../../src/study/answer.js";
import { scenario } from "../../scenario/catalogue.js";
import { watchOf } from "../../solvers/simulation/watchOf.js";

const HOUR = 3600;

/** Returns the scenario of a small cluster with exponential times. `extra` is the part under test. */
export function votersText(racks: readonly number[], more: string, architecture = "active-passive"): string {
  const nodes = racks.reduce((sum, n) => sum + n, 0);
  return `architecture: ${architecture}
nodes: ${nodes}
node: {failures: {hardware: {life: 100h, repair: {exponential: 8h}}}}
detection: immediate
takeover: {exponential: 1h}
coverage: 100%
network:
  racks: [${racks.map((n, i) => `{name: r${i}, nodes: ${n}}`).join(", ")}]
  link: {life: 60h, repair: {exponential: 5h}}
  detection: immediate
  resync: {exponential: 1h}
${more}
`;
}

export function modelOf(text: string): ClusterModel {
  const fitted = designOf(scenario(text));
  if (!("design" in fitted)) throw new Error(JSON.stringify(fitted));
  return fitted.design.model as ClusterModel;
}

/** Returns the exact steady-state mean of every reward, cause and component. */
export function solve(text: string): Record<string, number> {
  const chain = enumerate(modelOf(text));
  const pi = steadyState(chain);
  return Object.fromEntries(chain.levelNames.map((name, i) => [name, longRunMean(pi, levelVector(chain, i))]));
}

/**
 * Checks that two scenarios agree on every reward to nine digits (or 1e-12), except those whose names start with
 * `ignoredPrefix`.
 */
export function expectSame(one: string, other: string, but = "-"): void {
  const [a, b] = [solve(one), solve(other)];
  expect(Object.keys(a)).toEqual(Object.keys(b));
  for (const [name, value] of Object.entries(a).filter(([name]) => !name.startsWith(but))) {
    expect(Math.abs(value - b[name]!), name).toBeLessThanOrEqual(Math.max(1e-12, 1e-9 * Math.abs(value)));
  }
}

/** Returns by how many standard errors the simulated unavailability of independent runs differs from the exact one. */
export function standardErrorsApart(text: string, runs = 40, hours = 20_000): number {
  const model = modelOf(text);
  const exact = solve(text).down!;
  const observation = { warmup: 500 * HOUR, horizon: hours * HOUR, rto: HOUR, rtoFrom: "disruption" } as const;
  const watch = watchOf(model, "votes", observation);
  const shares = Array.from({ length: runs }, (_, r) => [...watch.replicate(r)][Column.LEVELS]!).map(
    (seconds) => seconds / (hours * HOUR),
  );
  const mean = shares.reduce((sum, x) => sum + x, 0) / runs;
  const variance = shares.reduce((sum, x) => sum + (x - mean) ** 2, 0) / (runs - 1);
  return Math.abs(mean - exact) / Math.sqrt(variance / runs);
}
