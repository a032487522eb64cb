import { describe, expect, it } from "vitest";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import {
  PARTITION_KINDS,
  type PartitionKind,
  partitionBlocksMessage,
} from "../../../src/cluster/network/partitionKindsAndSides.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../../src/solvers/markov/steadyState/steadyState.js";
import { estimateRareEventUnavailability, ImportanceSamplingRun } from "../../../src/study/method/rareEventRun.js";
import { sampleCases } from "../../sampling.js";
import { buildModel, simulateLongRun } from "./longRun.js";

const HOUR = 3600;
const distribution = (hours: number) => `{exponential: ${hours}h}`;
const nodes = `node: {failures: {hardware: {mtbf: 200h, detection: immediate, mttr: ${distribution(10)}, crew: false}}}\n`;
const times = `failover: ${distribution(0.3)}\ncoverage: 100%\nmanualRecovery: 1h\n`;
const fencing = `fencing: {action: ${distribution(0.2)}, success: 80%, attempts: 1, confirm: ${distribution(2)}, reboot: ${distribution(0.5)}}\n`;
const majority = "quorum: {policy: majority, stop: immediate}\n";

/** Returns a scenario with the given architecture and network. */
const cluster = (head: string, network: string, extra = "") =>
  `architecture: ${head}\n${nodes}${times}network: {${network}, detection: ${distribution(0.1)}, resync: ${distribution(1)}}\n${extra}`;
const partition = (kind: PartitionKind, targets = "") =>
  `partitions: [{kind: ${kind}${targets}, mtbf: {exponential: 50h}, mttr: ${distribution(4)}}]`;

/** Returns the steady-state mean of each reward and downtime cause of the chain. */
function solveRewards(model: ClusterModel): Map<string, number> {
  const chain = generateMarkovChain(model, { maxStates: 20_000 });
  const pi = solveSteadyState(chain);
  return new Map(chain.levelNames.map((name, at) => [name, steadyStateMean(pi, getRewardVector(chain, at))]));
}

describe("a random partition between two rooms", () => {
  const rooms = "racks: [{name: here, nodes: 2}, {name: there, nodes: 1}]";
  const never = "link: {mtbf: {exponential: 1000000000y}, mttr: immediate}";
  const cases = [
    ["quorum\nnodes: 3", ""],
    ["active-passive\nnodes: 3", ""],
    ["active-passive\nnodes: 3", majority],
    ["active-passive\nnodes: 3", majority + fencing],
    ["active-active\nnodes: 3\nservice: {need: 2}", majority],
  ] as const;

  it.each(sampleCases(5, cases, 2))(
    "gives the same metrics as a link that fails as often: %s %s",
    { tags: "deep" },
    (head, policy) => {
      const line = solveRewards(
        buildModel(cluster(head, `${rooms}, link: {mtbf: {exponential: 50h}, mttr: ${distribution(4)}}`, policy)),
      );
      // A one-way partition has the same effect, because a group needs communication in both directions.
      for (const [kind, targets] of [
        ["split", ", between: [here, there]"],
        ["split", ", nodes: [node-1, node-2]"],
        ["one-way", ", racks: [there]"],
      ] as const) {
        const actual = solveRewards(
          buildModel(cluster(head, `${rooms}, ${never}, ${partition(kind, targets)}`, policy)),
        );
        for (const name of ["down", "degraded", "served", "twoWriters", "partitioned", "nodesUp"]) {
          expect(actual.get(name)!, `${kind}${targets}: ${name}`).toBeCloseTo(line.get(name)!, 8);
        }
        expect(actual.get("origin:partition")! + actual.get("origin:link")!).toBeCloseTo(line.get("origin:link")!, 8);
        expect(actual.get("origin:link")!).toBeLessThan(1e-6);
      }
    },
  );
});

describe("random partitions of every kind", { tags: "deep" }, () => {
  const targets: Partial<Record<PartitionKind, string>> = {
    split: ", nodes: [node-2]",
    "one-way": ", nodes: [node-1]",
  };
  const heads = [
    ["quorum\nnodes: 4", ""],
    ["active-passive\nnodes: 3", majority + fencing],
    ["active-passive\nnodes: 3", ""],
    ["active-active\nnodes: 4\nservice: {need: 3}", majority],
  ] as const;
  const cases = PARTITION_KINDS.flatMap((kind) => heads.map(([head, policy]) => ({ kind, head, policy }))).filter(
    ({ kind, head }) => kind !== "ring" || head.includes("4"),
  );

  it.each(sampleCases(11, cases, 1))(
    "$kind: a long simulation matches the Markov chain: $head $policy",
    ({ kind, head, policy }) => {
      const model = buildModel(cluster(head, partition(kind, targets[kind]), policy));
      const exact = solveRewards(model);
      const { of } = simulateLongRun(model, 500 * HOUR, 60);
      for (const reward of ["down", "served", "twoWriters", "partitioned"]) {
        const { mean, error } = of(reward);
        expect(Math.abs(mean - exact.get(reward)!), reward).toBeLessThanOrEqual(3.5 * error + 1e-9);
      }
      expect(of("partitioned").mean).toBeGreaterThan(0.01);
    },
  );
});

it("rare-event simulation matches the Markov chain for a rare partition", { tags: "deep" }, () => {
  const rare = `node: {failures: {hardware: {mtbf: 2000h, detection: immediate, mttr: ${distribution(4)}, crew: false}}}\n`;
  const head = `architecture: quorum\nnodes: 3\n${rare}failover: immediate\ncoverage: 100%\n`;
  const one = `{kind: one, mtbf: {exponential: 3000h}, mttr: ${distribution(4)}}`;
  const model = buildModel(`${head}network: {partitions: [${one}], detection: immediate, resync: immediate}\n`);
  const exact = solveRewards(model).get("down")!;
  expect(exact).toBeLessThan(1e-4);
  const observation = { warmup: 1e6, horizon: 1, rto: Number.POSITIVE_INFINITY, rtoFrom: "disruption" } as const;
  const plan = { seed: "rare", replications: 200, precision: 0.05, maxEvents: 2e7, level: 0.9995 };
  const sample = new ImportanceSamplingRun(model, observation, plan.seed).runUntil(plan);
  if ("refused" in sample) throw new Error(sample.refused);
  const { low, high } = estimateRareEventUnavailability(sample, 0.9995);
  expect(exact).toBeGreaterThan(low);
  expect(exact).toBeLessThan(high);
  expect(high / low).toBeLessThan(2);
});

describe("which messages a partition blocks", () => {
  it("a split blocks both directions, a one-way partition blocks one, and unaffected nodes reach all", () => {
    for (const kind of ["split", "bridge", "one", "majority"] as const) {
      const heard = [
        partitionBlocksMessage(kind, 1, 2, 5),
        partitionBlocksMessage(kind, 2, 1, 5),
        partitionBlocksMessage(kind, 1, 1, 5),
        partitionBlocksMessage(kind, 0, 2, 5),
      ];
      expect(heard).toEqual([true, true, false, false]);
    }
    expect([
      partitionBlocksMessage("one-way", 1, 2, 5),
      partitionBlocksMessage("one-way", 2, 1, 5),
      partitionBlocksMessage("one-way", 0, 2, 5),
    ]).toEqual([true, false, false]);
  });

  it("on a ring of five, each node hears a different set of three, including itself", () => {
    const heard = [1, 2, 3, 4, 5].map((a) =>
      [1, 2, 3, 4, 5].filter((b) => !partitionBlocksMessage("ring", b, a, 5)).join(),
    );
    expect(heard).toEqual(["1,2,5", "1,2,3", "2,3,4", "3,4,5", "1,4,5"]);
  });
});
