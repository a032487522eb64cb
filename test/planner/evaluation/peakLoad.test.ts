// @module-tag deep
import { describe, expect, test } from "vitest";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { cachedPlan, createPlan } from "../planHelpers.js";

/** Own repair times and one failure mode, so that every candidate is quick to solve. */
const SMALL =
  "state: stateless\nmttr: {exponential: 8h}\ncrews: 1\nnode: {failures: {hardware: {mtbf: {exponential: 1y}}}}\n";
/** Without headroom, so that overloaded options are evaluated too. */
const planService = (service: string, more = "") =>
  cachedPlan(`${SMALL}needs: {services: [{maxUtilization: 100%, ${service}}]${more}}`);

describe("utilization at peak load", () => {
  test("after a node loss, a standby takes the whole load, a shared spare one service's, and a pool redistributes it", () => {
    const service = "demand: 900/s, capacityPerNode: 1000/s";
    const { candidates } = planService(service);
    const utilization = (id: string, among = candidates) => {
      const result = among.find((service) => service.id === id)?.underLoad;
      return [result?.utilisation, result?.oneLost?.utilisation];
    };
    expect(utilization("single/1")).toEqual([0.9, undefined]);
    expect(utilization("active-passive/2")).toEqual([0.9, 0.9]);
    expect(utilization("active-active/3")).toEqual([0.3, 0.45]);
    expect(utilization("quorum/3")).toEqual([0.9, 0.9]);
    // One of two members has no majority.
    const pair = planService(service, ", constraints: {architectures: [quorum], maxNodes: 2}");
    expect(utilization("quorum/2", pair.candidates)).toEqual([0.9, undefined]);

    const five = planService(
      "demand: 900/s, capacityPerNode: 1000/s, count: 5",
      ", constraints: {architectures: [n+1]}",
    );
    expect(five.candidates[0]).toMatchObject({
      id: "n+1/6",
      underLoad: { utilisation: 0.9, oneLost: { utilisation: 0.9 } },
    });
  });

  test("a pool that is overloaded by one loss has an unstable queue", () => {
    const { candidates } = planService("demand: 4000/s, capacityPerNode: 1500/s");
    expect(candidates.find(({ nodes }) => nodes === 3)?.underLoad?.oneLost).toEqual({
      utilisation: 4000 / 3000,
      latencyP99: null,
    });
  });
});

describe("a p99 latency target", () => {
  test("adds as many nodes beyond the demand as the latency requires", () => {
    const { recommendation, options, candidates } = planService(
      "demand: 9000/s, capacityPerNode: 1000/s, latencyP99: 4.65ms",
    );
    // Nine nodes carry the demand. The p99 is 4.6563 ms for M/M/13 and 4.6272 ms for M/M/14.
    expect(recommendation?.candidate.nodes).toBe(14);
    expect(options[0]?.underLoad?.latencyP99).toBeCloseTo(0.0046272, 7);
    expect(candidates[0]?.why[0]).toMatch(/p99 latency is unbounded at 100% utilization/);
  });

  test("is the obstacle if no size can meet it, and the suggested target is feasible", () => {
    // Even without queueing, one request in a hundred takes longer than ln(100) ms.
    const service = "demand: 900/s, capacityPerNode: 1000/s, latencyP99:";
    const result = planService(`${service} 4.6ms`);
    expect(result.obstacle?.relaxations.map(({ objective }) => objective)).toEqual(["latencyP99"]);
    const [relaxation] = result.obstacle!.relaxations;
    expect(planService(`${service} ${relaxation!.value}s`).recommendation).not.toBeNull();
  });

  test("requires a demand", () => {
    const result = createPlan({
      text: "needs:\n  services:\n    - {latencyP99: 20ms}",
      fileName: "x.yaml",
      catalog: shippedCatalog,
    });
    expect(result).toMatchObject({ problems: [{ line: 3, path: "needs.services[0].latencyP99" }] });
  });
});
