import { describe, expect, test } from "vitest";
import { plan } from "../../../src/planner/plan.js";
import { catalogue } from "../../scenario/catalogue.js";
import { planOf } from "../ask.js";

/** Own repairs, and one way to fail: every candidate is solved in no time. */
const SMALL =
  "state: stateless\nrepair: {exponential: 8h}\ncrews: 1\nnode: {failures: {hardware: {life: {exponential: 1y}}}}\n";
const asked = (service: string, more = "") => planOf(`${SMALL}needs: {services: [{${service}}]${more}}`);

describe("how busy nodes are", () => {
  test("a standby takes over all of it, a spare one of five, and a pool shares what a lost node did", {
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
    // Of two members one alone has no majority.
    const pair = asked(one, ", constraints: {architectures: [quorum], maxNodes: 2}");
    expect(busy("quorum/2", pair.candidates)).toEqual([0.9, undefined]);

    const five = asked("demand: 900/s, capacityPerNode: 1000/s, count: 5", ", constraints: {architectures: [n+1]}");
    expect(five.candidates[0]).toMatchObject({
      id: "n+1/6",
      underLoad: { utilisation: 0.9, oneLost: { utilisation: 0.9 } },
    });
  });

  test("a pool that one loss overloads has a queue that only grows", () => {
    const { candidates } = asked("demand: 4000/s, capacityPerNode: 1500/s");
    expect(candidates.find(({ nodes }) => nodes === 3)?.underLoad?.oneLost).toEqual({
      utilisation: 4000 / 3000,
      latencyP99: null,
    });
  });

  test("of a demand that grows it is told for the end of the horizon; without a demand not at all", () => {
    const grown = asked("demand: 500/s, capacityPerNode: 1000/s, growth: 50%", ", horizon: 1y");
    expect(grown.candidates[0]?.underLoad?.utilisation).toBeCloseTo(0.75, 9);
    expect(planOf(`${SMALL}needs: {}`).candidates[0]?.underLoad).toBeNull();
  });
});

describe("a latency that is asked for", () => {
  test("takes as many nodes as it needs, however many more than the demand: all fewer are too slow", () => {
    const { recommendation, options, candidates } = asked(
      "demand: 9000/s, capacityPerNode: 1000/s, latencyP99: 4.65ms",
    );
    // Nine carry the demand. M/M/13 answers within 4.6563 ms, M/M/14 within 4.6272 ms.
    expect(recommendation?.candidate.nodes).toBe(14);
    expect(options[0]?.underLoad?.latencyP99).toBeCloseTo(0.0046272, 7);
    expect(candidates[0]?.why[0]).toMatch(/requests wait ever longer at 100 %/);
  });

  test("that no queue could keep is the obstacle, and what is said to be enough is enough", { tags: "deep" }, () => {
    // One request alone takes longer than ln(100) ms in one of a hundred cases.
    const service = "demand: 900/s, capacityPerNode: 1000/s, latencyP99:";
    const found = asked(`${service} 4.6ms`);
    expect(found.obstacle?.relaxations.map(({ objective }) => objective)).toEqual(["latencyP99"]);
    const [way] = found.obstacle!.relaxations;
    expect(asked(`${service} ${way!.value}s`).recommendation).not.toBeNull();
  });

  test("needs a demand beside it", () => {
    const found = plan({ text: "needs:\n  services:\n    - {latencyP99: 20ms}", fileName: "x.yaml", catalogue });
    expect(found).toMatchObject({ problems: [{ line: 3, path: "needs.services[0].latencyP99" }] });
  });
});
