// @module-tag deep
import fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { capacity, compare, planStack, simulate, stack } from "../../src/index.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import type { Assessment } from "../../src/results/assessmentSchema.js";
import { ClusterEvaluation } from "../../src/study/clusterEvaluation/clusterEvaluation.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../src/study/design/scenarioWithDesign.js";
import { sampleCases } from "../sampling.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import {
  computeExactDowntime,
  KNOWN_QUEUES,
  type RepairQueue,
  randomRepairQueue,
  solveRepairQueue,
  writeQueueInputs,
  writeQueueScenario,
} from "../solvers/episodes/repairQueueOracle.js";

const sampleQueues = (numRuns: number) => fc.sample(randomRepairQueue, numRuns);

/** An availability that the exact downtime misses by a quarter. */
const missedTarget = (downtime: number) => ({ availability: `${(100 * (1 - downtime / 1.25 / YEAR)).toFixed(10)}%` });

const getVerdict = ({ assessment }: { assessment: Assessment }) => assessment.targets[0]!.verdict;

test.each(sampleCases(8, [...KNOWN_QUEUES.slice(0, 2), ...sampleQueues(6)]))(
  "the planner's fallback finds the exact downtime of queue %#",
  (queue: RepairQueue) => {
    const cluster = buildDesignFromScenario(parseValidScenario(writeQueueScenario(queue))) as ScenarioWithDesign;
    const { perService, cut } = new ClusterEvaluation(cluster, { refusal: "size" }).simulate();
    const { mean, low, high } = perService.unavailability;
    const exact = computeExactDowntime(queue) / YEAR;
    expect(low).toBeLessThan(exact);
    expect(high).toBeGreaterThan(exact);
    // A run that has used up its events says so, and its bound then allows for what it may not have seen.
    expect(cut ? mean : high).toBeLessThan(2 * exact);
  },
);

test("a short plain simulation passes a missed target less often than its level allows", () => {
  // The seed is fixed, because by chance a target passes in some samples.
  const queues = fc.sample(randomRepairQueue, { numRuns: 30, seed: 2 });
  const passed = queues.filter((queue, i) => {
    const scenario = {
      ...parse(writeQueueScenario(queue)),
      seed: i,
      objectives: missedTarget(computeExactDowntime(queue)),
    };
    const result = simulate(scenario, {}, { method: "crude", replications: [10, 100, 1000][i % 3]!, mttfEvents: 1 });
    return getVerdict(result) === "met";
  });
  // A 95% interval may lie too low in 2.5% of runs. These targets are missed by a quarter, so far fewer must pass.
  expect(passed).toEqual([]);
});

test.each(sampleCases(3, [KNOWN_QUEUES[1]!, ...sampleQueues(2)]))(
  "no job passes a target that queue %# misses",
  (queue: RepairQueue) => {
    const objectives = missedTarget(computeExactDowntime(queue));
    const { environment, ...cluster } = parse(writeQueueScenario(queue));
    const alone = { ...cluster, environment, objectives };
    const stacked = { environment, objectives, stack: { services: { db: cluster } } };
    const quick = { maxEvents: 200_000, mttfEvents: 1 };
    const plain = { ...quick, method: "crude", replications: 1000 } as const;
    const results = [
      simulate(alone, {}, quick),
      compare([alone, { ...alone, nodes: queue.nodes + 1 }], {}, plain).results[0]!,
      compare([alone, { ...alone, nodes: queue.nodes + 1 }]).results[0]!,
      stack(stacked, {}, quick),
      stack(stacked, {}, plain),
    ];
    expect(results.map(getVerdict)).not.toContain("met");
    const { today } = planStack({ ...stacked, needs: { constraints: { architectures: ["single"] } } });
    expect(today.targets[0]!.unmet).toBeDefined();
  },
);

test("rare-event simulation finds a back order that starts together with a failover, for any seed", () => {
  const mixture = [
    { weight: 99, distribution: "4h" },
    { weight: 1, distribution: "180d" },
  ];
  // One repair in a hundred takes half a year, in which the other server's hardware may fail too.
  const overlaps = 0.01 * (180 / 365.25 / 34.5) ** 2 * YEAR;
  for (const seed of sampleCases(3, [1, 2, 3])) {
    const { downtimeByOrigin } = simulate(
      { architecture: "active-passive", mttr: { mixture }, seed },
      {},
      { method: "accelerated", replications: 170 },
    );
    const { low, mean, high } = downtimeByOrigin.hardware!;
    expect(Math.abs(mean! - overlaps)).toBeLessThan(high - low);
    expect(high - low).toBeLessThan(overlaps / 2);
  }
});

test("a plain simulation of a pool allows for the wait for its last host", () => {
  const queue = KNOWN_QUEUES[0]!;
  const { environment, state: _, ...host } = parse(writeQueueInputs(queue));
  const pooled = { pools: { p: { hosts: queue.nodes, ...host } }, services: { app: { pool: "p" } } };
  const { unavailability } = stack({ environment, stack: pooled }, {}, { method: "crude", replications: 300 });
  expect(unavailability.high).toBeGreaterThan(computeExactDowntime(queue) / YEAR);
});

test("capacity buys enough nodes for the repair queue", () => {
  const queue = KNOWN_QUEUES[1]!;
  const downtime = (nodes: number) => YEAR * solveRepairQueue({ ...queue, nodes })[nodes]!;
  const needs = { objectives: missedTarget(downtime(4)), services: [{ demand: "10/s", capacityPerNode: "100/s" }] };
  const { node, mttr, crews, state, environment } = parse(writeQueueInputs(queue));
  expect(capacity({ node, mttr, crews, state, environment, needs }).steps[0]!.nodes).toBeGreaterThan(4);
});
