import { describe, expect, it } from "vitest";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, type MarkovChain } from "../../../src/solvers/markov/stateSpace/markovChain.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { sampleCases } from "../../sampling.js";
import { buildModel, buildQuorumScenario, solveScenario } from "./quorumScenarios.js";

/** Builds a cluster that is never repaired, so that it stays down once it loses quorum. */
const buildUnrepairedModel = (nodes: number, witness: boolean, detection: string): ClusterModel =>
  buildModel(`architecture: active-passive
nodes: ${nodes}
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 1000000000000h}}}}
crews: unlimited
detection: ${detection}
failover: immediate
coverage: 100%
quorum: {policy: dynamic, stop: immediate${witness ? ", witness: {mtbf: {exponential: 1000000000000h}, mttr: 1s}" : ""}}
`);

/** Returns the probability of being up after these activities in sequence, starting from the chain's initial state. */
function upAfter(chain: MarkovChain, steps: readonly string[]): number {
  const down = getRewardVector(chain, 0);
  let share = new Map([[0, 1]]);
  for (const activity of steps) {
    const next = new Map<number, number>();
    for (const [state, probability] of share) {
      const edges = Array.from(
        { length: chain.firstEdge[state + 1]! - chain.firstEdge[state]! },
        (_, i) => chain.firstEdge[state]! + i,
      ).filter((edge) => chain.steps[chain.stepOf[edge]!]!.activity === activity);
      const all = edges.reduce((sum, edge) => sum + chain.rate[edge]!, 0);
      for (const edge of edges) {
        const to = chain.target[edge]!;
        next.set(to, (next.get(to) ?? 0) + (probability * chain.rate[edge]!) / all);
      }
    }
    share = next;
  }
  return [...share].reduce((sum, [state, probability]) => sum + (down[state] === 0 ? probability : 0), 0);
}

/** Returns the probability of being up after the second loss, given that the cluster was up after the first. */
function survivesSecondLoss(chain: MarkovChain): number {
  const first = upAfter(chain, ["fail"]);
  return first === 0 ? 0 : upAfter(chain, ["fail", "fail"]) / first;
}

/** Returns the fraction of runs that are up after the given number of activities. */
function simulatedUp(model: ClusterModel, events: number, runs: number): number {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("dynamic"));
  const rewards = new Float64Array(model.levels.length);
  let up = 0;
  for (let run = 0; run < runs; run++) {
    simulation.reset(run);
    for (let event = 0; event < events; event++) simulation.step();
    model.measure(simulation.world, rewards);
    up += 1 - rewards[0]!;
  }
  return up / runs;
}

const RUNS = 400;
const isClose = (share: number, exact: number): boolean =>
  Math.abs(share - exact) <= 3.5 * Math.sqrt((exact * (1 - exact)) / RUNS);

describe('the cluster model reproduces the table in Microsoft\\\'s "Understanding cluster and pool quorum"', () => {
  it.each(
    sampleCases(
      4,
      [
        [2, false, 0.5, 0, 0],
        [2, true, 1, 0, 0],
        [3, false, 1, 0.5, 0],
        [3, true, 1, 1, 0],
        [4, false, 1, 1, 0.5],
        [4, true, 1, 1, 1],
        [5, false, 1, 1, 1],
        [5, true, 1, 1, 1],
      ],
      2,
    ),
  )(
    "%i nodes, witness %s: survives one %d, another %d, two at once %d",
    { tags: "deep" },
    (nodes, witness, one, then, two) => {
      const apart = buildUnrepairedModel(nodes, witness, "immediate");
      const chain = generateMarkovChain(apart);
      expect(upAfter(chain, ["fail"])).toBeCloseTo(one, 12);
      expect(survivesSecondLoss(chain)).toBeCloseTo(then, 12);
      expect(isClose(simulatedUp(apart, 1, RUNS), one)).toBe(true);
      expect(isClose(simulatedUp(apart, 2, RUNS), one * then)).toBe(true);
      // Two nodes fail before either is detected, and one regroup excludes both.
      const together = generateMarkovChain(buildUnrepairedModel(nodes, witness, "{exponential: 1h}"));
      expect(upAfter(together, ["fail", "fail", "detect", "detect"])).toBeCloseTo(two, 12);
    },
  );
});

describe("dynamic quorum in the long run", () => {
  const dynamic = "quorum: {policy: dynamic, stop: {exponential: 5min}}\n";
  const witness = "witness: {mtbf: 200h, mttr: {exponential: 10h}, rack: r0}";

  it("leaves the last vote of a pair with a witness with the survivor, as a hand-built chain of four states does", () => {
    const text = `architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 8h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
quorum: {policy: dynamic, stop: immediate, witness: {mtbf: {exponential: 1000000000000h}, mttr: 1s}}
`;
    // The states are 2 nodes up, 1 (the only member), 0, and only the non-member up, which may not start before the
    // member returns.
    const fail = 1 / 100;
    const repair = 1 / 8;
    const leaving = 2 * repair - (fail * repair) / (repair + fail);
    const none = (2 * fail) / (repair * (leaving / fail + repair / (repair + fail)));
    const one = (none * leaving) / fail;
    const waiting = (repair * none) / (repair + fail);
    const down = (none + waiting) / (1 + one + none + waiting);
    expect(solveScenario(text).down! / down).toBeCloseTo(1, 9);
  });

  it("survives with fewer nodes than a majority quorum", () => {
    const majority = solveScenario(buildQuorumScenario([4], "quorum: {policy: majority, stop: immediate}"));
    const follows = solveScenario(buildQuorumScenario([4], "quorum: {policy: dynamic, stop: immediate}"));
    expect(follows.down).toBeLessThan(majority.down! / 2);
  });

  it.each(sampleCases(2, [[dynamic], [`quorum: {policy: dynamic, stop: {exponential: 5min}, ${witness}}\n`]]))(
    "never lets two groups serve: %s",
    { tags: "deep" },
    (quorum) => {
      const fencing = "fencing: {action: {exponential: 30min}, success: 100%}\n";
      expect(solveScenario(buildQuorumScenario([1, 2], quorum + fencing)).twoWriters).toBe(0);
    },
  );

  it("does not depend on how its nodes are numbered", () => {
    const named = buildQuorumScenario([3], dynamic).replace(
      "node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 8h}}}}\n",
      `nodeClasses:\n${["a", "b", "c"].map((name) => `  - {name: ${name}, count: 1, failures: {hardware: {mtbf: 100h, mttr: {exponential: 8h}}}}\n`).join("")}`,
    );
    const alike = solveScenario(buildQuorumScenario([3], dynamic));
    const apart = solveScenario(named);
    expect(apart.down! / alike.down!).toBeCloseTo(1, 9);
  });
});
