import { describe, expect, test } from "vitest";
import { plan } from "../../../src/planner/plan.js";
import { catalogue } from "../../scenario/catalogue.js";
import { planOf } from "../ask.js";

/** Own repair times and one failure mode, so that every candidate is quick to solve. */
const SMALL =
  "state: stateless\nrepair: {exponential: 8h}\ncrews: 1\nnode: {failures: {hardware: {life: {exponential: 1y}}}}\n";
const asked = (service: string, more = "") => planOf(`${SMALL}needs: {services: [{${service}}]${more}}`);

describe("utilization at peak load", () => {
  test("after a node loss, a standby takes the whole load, a shared spare one service's, and a pool redistributes it", {
    tags: "deep",
  }, () => {
    const one = "demand: 900/s, capacityPerNode: 1000/s";
    const { candidates } = asked(one);
    const busy = (id: string, among = candidates) => {
      const found = among.find((one) => one.id === id)?.underLoad;
      return [found?.utilisation, found?.oneLost?.utilisation];
    };
    expect(busy("single/1")).toEqual([0.9, undefined]);
    expect(busy("active-passive/2")).toEqual([0.9, 0.9]);
    expect(busy("active-active/3")).toEqual([0.3, 0.45]);
    expect(busy("quorum/3")).toEqual([0.9, 0.9]);
    // One of two members has no majority.
    const pair = asked(one, ", constraints: {architectures: [quorum], maxNodes: 2}");
    expect(busy("quorum/2", pair.candidates)).toEqual([0.9, undefined]);

    const five = asked("demand: 900/s, capacityPerNode: 1000/s, count: 5", ", constraints: {architectures: [n+1]}");
    expect(five.candidates[0]).toMatchObject({
      id: "n+1/6",
      underLoad: { utilisation: 0.9, oneLost: { utilisation: 0.9 } },
    });
  });

  test("a pool that is overloaded by one loss has an unstable queue", () => {
    const { candidates } = asked("demand: 4000/s, capacityPerNode: 1500/s");
    expect(candidates.find(({ nodes }) => nodes === 3)?.underLoad?.oneLost).toEqual({
      utilisation: 4000 / 3000,
      latencyP99: null,
    });
  });

  test("is reported for the end of the horizon if demand grows, and not at all without a demand", () => {
    const grown = asked("demand: 500/s, capacityPerNode: 1000/s, growth: 50%", ", horizon: 1y");
    expect(grown.candidates[0]?.underLoad?.utilisation).toBeCloseTo(0.75, 9);
    expect(planOf(`${SMALL}needs: {}`).candidates[0]?.underLoad).toBeNull();
  });
});

describe("a p99 latency target", () => {
  test("adds as many nodes beyond the demand as the latency requires", () => {
    const { recommendation, options, candidates } = asked(
      "demand: 9000/s, capacityPerNode: 1000/s, latencyP99: 4.65ms",
    );
    // Nine nodes carry the demand. The p99 is 4.6563 ms for M/M/13 and 4.6272 ms for M/M/14.
    expect(recommendation?.candidate.nodes).toBe(14);
    expect(options[0]?.underLoad?.latencyP99).toBeCloseTo(0.0046272, 7);
    expect(candidates[0]?.why[0]).toMatch(/requests wait ever longer at 100 %/);
  });

  test("is the obstacle if no size can meet it, and the suggested target is feasible", { tags: "deep" }, () => {
    // Even without queueing, one request in a hundred takes longer than ln(100) ms.
    const service = "demand: 900/s, capacityPerNode: 1000/s, latencyP99:";
    const found = asked(`${service} 4.6ms`);
    expect(found.obstacle?.relaxations.map(({ objective }) => objective)).toEqual(["latencyP99"]);
    const [way] = found.obstacle!.relaxations;
    expect(asked(`${service} ${way!.value}s`).recommendation).not.toBeNull();
  });

  test("requires a demand", () => {
    const found = plan({ text: "needs:\n  services:\n    - {latencyP99: 20ms}", fileName: "x.yaml", catalogue });
    expect(found).toMatchObject({ problems: [{ line: 3, path: "needs.services[0].latencyP99" }] });
  });
});
