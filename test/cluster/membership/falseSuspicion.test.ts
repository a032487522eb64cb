// @module-tag deep
import { describe, expect, it } from "vitest";
import { buildClusterModel, type ClusterModel } from "../../../src/cluster/clusterModel.js";
import { buildFaultInjectionModel } from "../../../src/cluster/faultInjectionModel.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../../src/solvers/markov/steadyState/steadyState.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { estimateRareEventUnavailability, ImportanceSamplingRun } from "../../../src/study/method/rareEventRun.js";
import { sampleCases } from "../../sampling.js";
import { buildModel, simulateLongRun } from "./longRun.js";

const YEAR = 8766 * 3600;
const heartbeats = { every: 1, misses: 3 };
const scenarioText = (architecture: string, loss: string, extra = "") =>
  `architecture: ${architecture}\nnode: {failures: {hardware: {mtbf: 1y, mttr: 10min, crew: false}}}\n` +
  `detection: {heartbeat: {every: 1s, misses: 3}}\nfailover: {exponential: 2s}\ncoverage: 100%\nmanualRecovery: 5s\n` +
  `network: {loss: ${loss}}\n${extra}`;
const reliable = "quorum: {policy: majority, stop: 1s}\nfencing: {action: 2s, success: 100%, reboot: 20s}\n";

/** Returns the model of the same cluster with individually simulated heartbeats. */
const withSimulatedHeartbeats = (model: ClusterModel) =>
  buildFaultInjectionModel(model.cluster.config, { strikes: [], heartbeats });

describe("false suspicion in the long-run model matches individually simulated heartbeats", () => {
  const cases = [
    ["active-passive\nnodes: 2", "30%", ""],
    ["active-passive\nnodes: 3", "20%", reliable],
    ["active-passive\nnodes: 3", "{share: 5%, burst: 2}", reliable],
    ["active-passive\nnodes: 2", "{good: 2%, bad: 70%, toBad: 2%, toGood: 20%}", ""],
    ["quorum\nnodes: 3", "{share: 10%, burst: 3}", ""],
    ["active-active\nnodes: 3\nservice: {need: 2}", "20%", "quorum: {policy: majority, stop: immediate}\n"],
  ] as const;

  it.each(sampleCases(6, cases, 2))("%s, loss %s", (architecture, loss, extra) => {
    const model = buildModel(scenarioText(architecture, loss, extra));
    const years = simulateLongRun(model, 2000, 40);
    const drill = simulateLongRun(withSimulatedHeartbeats(model) as unknown as ClusterModel, 2000, 40, "beats");
    for (const reward of ["down", "served", "twoWriters", "nodesUp"]) {
      const a = years.of(reward);
      const b = drill.of(reward);
      const error = Math.sqrt(a.error ** 2 + b.error ** 2);
      expect(Math.abs(a.mean - b.mean), `${reward}: ${a.mean} and ${b.mean}`).toBeLessThanOrEqual(3.5 * error + 1e-12);
    }
    expect(years.of("served").mean).toBeLessThan(0.9999);
    expect(drill.events).toBeGreaterThan(5 * years.events);
  });
});

it("a leader is deposed whenever three of its heartbeats in a row are lost, for the duration of an election", () => {
  const text = scenarioText("quorum\nnodes: 3", "20%").replace("mtbf: 1y", "mtbf: 1000000y");
  const model = buildModel(text);
  const { mean, error } = simulateLongRun(model, 20_000, 60).of("down");
  // Only the leader matters: one election of 2 s per E[N] + 2 s, with E[N] = (1 − p³)/(q p³) s. A member may also be
  // suspected while it is being elected.
  const until = (1 - 0.008) / (0.8 * 0.008);
  expect(Math.abs(mean - 2 / (until + 2))).toBeLessThan(3.5 * error + 0.001);
});

it("the Markov chain treats all times as exponential with the same mean, and matches a simulation that does too", () => {
  const text = scenarioText("active-passive\nnodes: 3", "20%", reliable.replaceAll(/(\d+s)/g, "{exponential: $1}"));
  const model = buildModel(text.replace("mtbf: 1y", "mtbf: 1000000y"));
  const chain = generateMarkovChain(model, { maxStates: 20_000 });
  const pi = solveSteadyState(chain);
  const reward = (name: string) => steadyStateMean(pi, getRewardVector(chain, chain.levelNames.indexOf(name)));
  expect(chain.approximated.map(({ activity }) => activity)).toEqual(expect.arrayContaining(["suspect", "hear"]));
  const { config } = model.cluster;
  const { network } = config.membership!;
  const { first, heard } = network.suspicion!;
  const until = exponential({ mean: first.mean });
  const back = exponential({ mean: heard.mean });
  const suspicion = { ...network.suspicion!, first: until, again: until, heard: back };
  const memoryless = buildClusterModel({
    ...config,
    membership: { ...config.membership!, network: { ...network, suspicion } },
  });
  const { of } = simulateLongRun(memoryless, 5000, 60);
  for (const name of ["down", "nodesUp", "served"]) {
    expect(Math.abs(of(name).mean - reward(name)), name).toBeLessThan(3.5 * of(name).error);
  }
  expect(reward("origin:falseSuspicion")).toBeGreaterThan(0.9 * reward("down"));
  expect([reward("twoWriters"), of("twoWriters").mean]).toEqual([0, 0]);
});

it("rare-event simulation matches the Markov chain for a suspicion once in ten thousand years that causes long downtime", () => {
  const text = `architecture: active-passive\nnodes: 2\nnode: {failures: {hardware: {mtbf: 100000h, mttr: {exponential: 8h}}}}
crews: 1\ndetection: {heartbeat: {every: 1s, misses: 6}}\nfailover: immediate\ncoverage: 100%
network: {loss: 1%, resync: {exponential: 1000h}}\n`;
  const model = buildModel(text);
  const chain = generateMarkovChain(model);
  const exact = steadyStateMean(solveSteadyState(chain), getRewardVector(chain, 0));
  const observation = { warmup: 1e6, horizon: 1, rto: Number.POSITIVE_INFINITY, rtoFrom: "disruption" } as const;
  const plan = { seed: "a", replications: "auto", precision: 0.05, maxEvents: 4e6, level: 0.999 } as const;
  const sample = new ImportanceSamplingRun(model, observation, plan.seed).runUntil(plan);
  if ("refused" in sample) throw new Error(sample.refused);
  const { low, high } = estimateRareEventUnavailability(sample, 0.999);
  expect([low < exact, exact < high]).toEqual([true, true]);
  expect(high - low).toBeLessThan(0.2 * exact);
  expect(sample.diagnostics).toEqual([]);
});

it("a year of six nodes that lose 1% of their heartbeats takes about a thousand activities, not 190 million", () => {
  const text = scenarioText("n+1\nnodes: 6", "1%", reliable);
  const model = buildModel(text);
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("six"));
  simulation.reset(0);
  let suspicions = 0;
  const years = 20;
  while (simulation.due < years * YEAR) {
    const before = [...simulation.world.membership!.watch];
    simulation.step();
    const now = simulation.world.membership!.watch;
    for (const [node, state] of now.entries()) if (state === 2 && before[node] !== 2) suspicions++;
  }
  const expected = years * 6 * (YEAR / ((1 - 1e-6) / (0.99 * 1e-6)));
  expect(Math.abs(suspicions - expected)).toBeLessThan(4 * Math.sqrt(expected));
  expect((6 * YEAR * years) / simulation.events).toBeGreaterThan(1e5);
});
