import { expect, it } from "vitest";
import { EXPONENTIAL_SERVERS, generateList } from "../../../bench/sizes.js";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { SparseSetCache } from "../../../src/cluster/membership/sparseSet.js";
import { NodeRole } from "../../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { meanConfidenceInterval } from "../../../src/kernel/statistics/means/meanInterval.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildModel } from "./longRun.js";

it("finds a few tracked members among 10,000 in a few checks, and untracked ones by a scan", () => {
  const matching = new Set([9000, 7000]);
  let checks = 0;
  const sparseSetCache = new SparseSetCache(10_000, (member) => ++checks > 0 && matching.has(member));
  for (const member of matching) sparseSetCache.track(member);
  expect(sparseSetCache.list(2)).toEqual([7000, 9000]);
  expect(checks).toBe(4);
  matching.add(8000).delete(7000);
  expect(sparseSetCache.list(2)).toEqual([8000, 9000]);
});

it("of 10,000 nodes, those serve that are up and have a working NIC", { tags: "deep" }, () => {
  const model = buildModel(`architecture: active-active
nodes: 10000
service: {need: 9000}
quorum: {policy: majority}
network: {nic: {mtbf: {exponential: 199900h}, mttr: {exponential: 100h}}, resync: immediate}
${EXPONENTIAL_SERVERS}`) as ClusterModel;
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("1"));
  simulation.reset(0);
  // Samples are three NIC repair times apart, so they are nearly independent.
  const missing = generateList(40, (sample) => {
    while (simulation.due < (sample + 2) * 300 * 3600) simulation.step();
    return 10_000 - simulation.world.nodes.count[NodeRole.ACTIVE]!;
  });
  const { low, high } = meanConfidenceInterval(missing, 0.999);
  expect(low).toBeLessThan(10_000 * (1 - 0.999 * 0.9995));
  expect(high).toBeGreaterThan(10_000 * (1 - 0.999 * 0.9995));
  expect(high - low).toBeLessThan(6);
});
