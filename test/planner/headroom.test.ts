import { describe, expect, it } from "vitest";
import { capacity, solve } from "../../src/index.js";
import { generateCandidates } from "../../src/planner/designs/generateCandidates.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "../scenario/fixtures.js";

/** One failure mode and instant failover, so that every size is solved at once. */
const SIMPLE = {
  state: "stateless",
  environment: "none",
  node: { failures: { hardware: { mtbf: { exponential: "10y" }, mttr: { exponential: "1h" } } } },
  detection: "immediate",
  failover: "immediate",
  coverage: "100%",
};
const TARGET = { availability: "99.95%" };
const RETRIES = { takes: "100ms", timeout: "2s", retries: 2 };
const loadOf = (demand: number, more = {}) => ({ demand: `${demand}/s`, capacityPerNode: "50/s", ...more });

const countNodes = (service: object, more = {}, options = {}): number =>
  capacity({ ...SIMPLE, ...more, needs: { services: [service], objectives: TARGET } }, {}, options).steps[0]!.nodes;

function listCandidates(service: object, more = {}) {
  const text = JSON.stringify({ ...SIMPLE, ...more, needs: { services: [service], objectives: TARGET } });
  const context = parsePlanRequest({ text, fileName: "x.yaml", catalog: shippedCatalog });
  if ("problems" in context) throw new Error(JSON.stringify(context.problems));
  return generateCandidates(context).candidates;
}

const solveCluster = (nodes: number, service: object, more = {}) =>
  solve({ ...SIMPLE, coverage: undefined, architecture: "active-active", nodes, service, objectives: TARGET, ...more });
const listMissed = ({ objectives }: ReturnType<typeof solveCluster>): string[] =>
  objectives.filter(({ verdict }) => verdict !== "met").map(({ name }) => name);

const listLoadWarnings = ({ warnings }: ReturnType<typeof solveCluster>): string[] =>
  warnings.map(({ code }) => code).filter((code) => code !== "no-common-cause");

describe("with only a demand and a capacity per node", () => {
  it.each(
    sampleCases(3, [
      [200, {}, 6],
      [201, {}, 7],
      [200, { maxUtilization: "50%" }, 9],
    ]),
  )(
    "capacity and plan keep the survivors of %i/s within the limit (%j): %i nodes",
    { tags: "deep" },
    (demand, more, nodes) => {
      expect(countNodes(loadOf(demand, more))).toBe(nodes);
      expect(Math.min(...listCandidates(loadOf(demand, more)).map((candidate) => candidate.nodes))).toBe(nodes);
    },
  );

  it("100% and a stated need keep no headroom, but still a spare unless it is waived", { tags: "deep" }, () => {
    expect(countNodes(loadOf(200, { maxUtilization: "100%" }))).toBe(5);
    // Patching four nodes takes 0.56% of the time, so only a lax target does without a spare.
    const countWaived = (availability: string) => {
      const needs = { services: [loadOf(200, { maxUtilization: "100%" })], objectives: { availability } };
      return capacity({ ...SIMPLE, service: { spares: 0 }, needs }).steps[0]!.nodes;
    };
    expect(["99%", "99.95%"].map(countWaived)).toEqual([4, 5]);
    expect(countNodes(loadOf(200, { maxUtilization: "100%" }), { service: { spares: 3 } })).toBe(7);
    expect(countNodes(loadOf(170), { architecture: "active-active", nodes: 5, service: { need: 4 } })).toBe(5);
  });

  it("a standby may exceed the default limit only if the load cannot be spread", () => {
    const hasPair = (state: string, more = {}) =>
      listCandidates(loadOf(45, more), { state }).some(({ architecture }) => architecture === "active-passive");
    expect([hasPair("stateless"), hasPair("stateful")]).toEqual([false, true]);
    expect(hasPair("stateful", { maxUtilization: "80%" })).toBe(false);
  });

  it("run warns above the default limit, and misses a stated one", () => {
    const result = solveCluster(5, loadOf(190));
    expect([listMissed(result), listLoadWarnings(result)]).toEqual([[], ["low-headroom"]]);
    expect(listMissed(solveCluster(5, loadOf(190, { maxUtilization: "90%" })))).toEqual(["overload"]);
    expect(listLoadWarnings(solveCluster(6, loadOf(200)))).toEqual([]);
  });
});

describe("with requests", () => {
  it("run misses a p99 target that the full cluster cannot meet", () => {
    const requests = { takes: "100ms", p99: "1s" };
    expect(listMissed(solveCluster(4, loadOf(200), { requests }))).toEqual(["p99 latency"]);
    expect(listMissed(solveCluster(5, loadOf(200), { requests }))).toEqual([]);
  });

  it("run fails a cluster that a lost node would collapse, unless it sheds load", { tags: "deep" }, () => {
    const result = solveCluster(5, loadOf(200), { requests: RETRIES });
    expect([listMissed(result), listLoadWarnings(result)]).toEqual([["overload"], ["collapse"]]);
    expect(listMissed(solveCluster(5, loadOf(200), { requests: { ...RETRIES, queueLimit: 25 } }))).toEqual([]);
  });
});
