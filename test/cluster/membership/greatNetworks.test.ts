import { expect, it } from "vitest";
import { SERVERS, times } from "../../../bench/sizes.js";
import { Few } from "../../../src/cluster/membership/few.js";
import type { ClusterModel } from "../../../src/cluster/model.js";
import { Role } from "../../../src/cluster/vocabulary.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { meanInterval } from "../../../src/kernel/statistics/means/mean.js";
import { Simulation } from "../../../src/solvers/simulation/simulation.js";
import { modelOf } from "./designed.js";

it("finds a few tracked members among 10,000 in a few checks, and untracked ones by a scan", () => {
  const so = new Set([9000, 7000]);
  let looks = 0;
  const few = new Few(10_000, (one) => ++looks > 0 && so.has(one));
  for (const one of so) few.note(one);
  expect(few.all(2)).toEqual([7000, 9000]);
  expect(looks).toBe(4);
  so.add(8000).delete(7000);
  expect(few.all(2)).toEqual([8000, 9000]);
});

it("of 10,000 nodes, those serve that are up and have a working NIC", { tags: "deep" }, () => {
  const model = modelOf(`architecture: active-active
nodes: 10000
service: {need: 9000}
quorum: {policy: majority}
network: {nic: {life: {exponential: 199900h}, repair: {exponential: 100h}}, resync: immediate}
${SERVERS}`) as ClusterModel;
  const simulation = new Simulation(model, masterKey("1"));
  simulation.reset(0);
  // Samples are three NIC repair times apart, so they are nearly independent.
  const missing = times(40, (look) => {
    while (simulation.due < (look + 2) * 300 * 3600) simulation.step();
    return 10_000 - simulation.world.nodes.count[Role.ACTIVE]!;
  });
  const { low, high } = meanInterval(missing, 0.999);
  expect(low).toBeLessThan(10_000 * (1 - 0.999 * 0.9995));
  expect(high).toBeGreaterThan(10_000 * (1 - 0.999 * 0.9995));
  expect(high - low).toBeLessThan(6);
});
