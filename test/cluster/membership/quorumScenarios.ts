import { expect } from "vitest";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../../src/solvers/markov/steadyState/steadyState.js";
import { ReplicationResultColumn } from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { createReplicationRunner } from "../../solvers/simulation/createRunner.js";

const HOUR = 3600;

/** Returns the scenario of a small cluster with exponential times. `extra` is the part under test. */
export function buildQuorumScenario(racks: readonly number[], extra: string, architecture = "active-passive"): string {
  const nodes = racks.reduce((sum, n) => sum + n, 0);
  return `architecture: ${architecture}
nodes: ${nodes}
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 8h}}}}
detection: immediate
failover: {exponential: 1h}
coverage: 100%
network:
  racks: [${racks.map((n, i) => `{name: r${i}, nodes: ${n}}`).join(", ")}]
  link: {mtbf: 60h, mttr: {exponential: 5h}}
  detection: immediate
  resync: {exponential: 1h}
${extra}
`;
}

export function buildModel(text: string): ClusterModel {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  return resolved.design.model as ClusterModel;
}

/** Returns the exact steady-state mean of every reward, cause and component. */
export function solveScenario(text: string): Record<string, number> {
  const chain = generateMarkovChain(buildModel(text));
  const pi = solveSteadyState(chain);
  return Object.fromEntries(chain.levelNames.map((name, i) => [name, steadyStateMean(pi, getRewardVector(chain, i))]));
}

/**
 * Checks that two scenarios agree on every reward to nine digits (or 1e-12), except those whose names start with
 * `ignoredPrefix`.
 */
export function expectSameSteadyState(first: string, second: string, ignoredPrefix = "-"): void {
  const a = solveScenario(first);
  const b = solveScenario(second);
  expect(Object.keys(a)).toEqual(Object.keys(b));
  for (const [name, value] of Object.entries(a).filter(([name]) => !name.startsWith(ignoredPrefix))) {
    expect(Math.abs(value - b[name]!), name).toBeLessThanOrEqual(Math.max(1e-12, 1e-9 * Math.abs(value)));
  }
}

/** Returns by how many standard errors the simulated unavailability of independent runs differs from the exact one. */
export function simulationZScore(text: string, runs = 40, hours = 20_000): number {
  const model = buildModel(text);
  const exact = solveScenario(text).down!;
  const observation = { warmup: 500 * HOUR, horizon: hours * HOUR, rto: HOUR, rtoFrom: "disruption" } as const;
  const runner = createReplicationRunner(model, "votes", observation);
  const shares = Array.from({ length: runs }, (_, r) => [...runner.replicate(r)][ReplicationResultColumn.REWARDS]!).map(
    (seconds) => seconds / (hours * HOUR),
  );
  const mean = shares.reduce((sum, x) => sum + x, 0) / runs;
  const variance = shares.reduce((sum, x) => sum + (x - mean) ** 2, 0) / (runs - 1);
  return Math.abs(mean - exact) / Math.sqrt(variance / runs);
}
