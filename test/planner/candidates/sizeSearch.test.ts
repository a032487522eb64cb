// @module-tag deep
import { describe, expect, it } from "vitest";
import { plan } from "../../../src/index.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { repairQueueUnavailability } from "../../../src/planner/designs/kOutOfN.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { expectRunToMatchPlan, findRecommendation } from "../recommendationHelpers.js";
import { sizeLoad } from "../sizeLoad.js";

const HOURS = 8766;
const INSTANT = "state: stateless\ndetection: immediate\nfailover: immediate\ncoverage: 100%\n";

/** The probabilities that 0, 1, 2… of `nodes` independent nodes are down. */
function binomial(nodes: number, down: number): number[] {
  const terms = [(1 - down) ** nodes];
  for (let k = 1; k <= nodes; k++) terms.push((terms[k - 1]! * (nodes - k + 1) * down) / (k * (1 - down)));
  return terms;
}

const moreThan = (spares: number, nodes: number, down: number): number =>
  binomial(nodes, down).reduce((sum, p, k) => sum + (k > spares ? p : 0), 0);

const findFewestSpares = (holds: (spares: number) => boolean): number =>
  Array.from({ length: 200 }).findIndex((_, i) => holds(i));

function listCandidates(text: string) {
  const context = parsePlanRequest({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in context) throw new Error(JSON.stringify(context.problems));
  return generateCandidates(context).candidates;
}

describe("spares for a training job", () => {
  // 16 nodes, each in repair a fifth of the time. Checkpoints and restarts are free, so that the binomial distribution is exact.
  const job = (price: string) => `${INSTANT.replace("state: stateless\n", "")}
architecture: training
nodes: 16
node: {failures: {gpu: {mtbf: 400d, mttr: {exponential: 100d}, crew: false}}}
checkpoints: {takes: 1s, restart: 1s}
prices: {like: own-hardware, server: $300k}
needs: {services: [{kind: training}], ${price} constraints: {repairContracts: [spare-on-shelf]}}`;
  /** A server amortized over five years, with its support, power, rack space and staff. */
  const SPARE = 92_860;
  const bestAt = (perYear: number): number[] => {
    const totals = Array.from(
      { length: 30 },
      (_, spares) => (16 + spares) * SPARE + perYear * moreThan(spares, 16 + spares, 0.2),
    );
    // These totals are simulated, with a standard error of about $5,000, so closer ones cannot be told apart.
    return [...totals.keys()].filter((spares) => totals[spares]! < Math.min(...totals) + 5000);
  };

  it("are added while the next one pays off, and a run prices lost work as the plan does", () => {
    const recommended = findRecommendation(job("downtimeCost: $6000/h,"))!;
    expect(bestAt(6000 * HOURS)).toContain(recommended.nodes - 16);
    expect(recommended.nodes - 16).toBeGreaterThan(10);
    const { cost, figures } = expectRunToMatchPlan(recommended);
    expect(cost.outage!.mean).toBeCloseTo((1 - figures.effectiveTime!.mean!) * 6000 * HOURS, 3);
  });
});

describe("services that share spares", () => {
  const pool = (objectives: string) => `${INSTANT}
node: {failures: {machine: {mtbf: 90d, mttr: {exponential: 10d}, crew: false}}}
needs: {services: [{count: 8}], objectives: ${objectives}, constraints: {architectures: [n+m], repairContracts: [four-hour]}}`;

  it("get more than two if the RTO requires it", () => {
    // A failure finds no spare if as many of the other nodes are down as there are spares.
    const needed = findFewestSpares((spares) => moreThan(spares - 1, 7 + spares, 0.1) < 0.04);
    expect(needed).toBe(4);
    expect(findRecommendation(pool("{rto: 1min, compliance: 96%}"))!.nodes - 8).toBe(needed);
  });
});

describe("workloads are packed onto hosts", () => {
  const hosts = (pods: string, services: string, availability: string) => `architecture: orchestrated
nodes: 7
node: {failures: {hardware: {}, os: {mtbf: 5y}}}
pods: ${pods}
needs:
  services: [${services}]
  objectives: {availability: ${availability}}
  constraints: {architectures: [orchestrated], repairContracts: [four-hour]}`;
  const VMS = "{count: 120, perNode: 20, are: services}";

  it("hosts are filled completely only if no further host is allowed", () => {
    const text = hosts(VMS, "{count: 120}", "99.99%").replace("{architectures", "{maxNodes: 6, architectures");
    expect(listCandidates(text).map(({ nodes }) => nodes)).toEqual([6]);
  });

  it.each([
    ["counted by the needs alone", "{perNode: 20, are: services}", "{count: 120}", 7],
    ["counted by the pods alone", VMS, "{name: vm}", 7],
    ["with room kept free", "{count: 120, perNode: 20, are: services, reserve: 2}", "{count: 120}", 8],
    ["that are replicas", "{count: 120, perNode: 20, need: 100}", "{kind: stateless}", 6],
  ])("pods %s", (_, pods, services, fewest) => {
    const sizes = listCandidates(hosts(pods, services, "99.99%")).map(({ nodes, copies }) => nodes * copies);
    expect(Math.min(...sizes)).toBe(fewest);
    expect(Math.max(...sizes)).toBeLessThan(12);
  });
});

describe("the size search has no fixed limit", () => {
  const tier = (failures: string, nodes: number, more = "") => `${INSTANT}${more}
node: {failures: {machine: ${failures}}}
needs:
  services: [{demand: ${nodes}/s, capacityPerNode: 1/s, maxUtilization: 100%}]
  objectives: {availability: 99.9%}
  constraints: {architectures: [active-active], repairContracts: [four-hour]}`;
  const FREQUENT_FAILURES = "{mtbf: 400d, mttr: {exponential: 100d}, crew: false}";
  const sparesNeeded = (need: number) => findFewestSpares((spares) => moreThan(spares, need + spares, 0.2) <= 0.001);

  it("more than fifty spares are considered", () => {
    expect(sparesNeeded(200)).toBeGreaterThan(70);
    expect(listCandidates(tier(FREQUENT_FAILURES, 200)).map(({ nodes }) => nodes)).toContain(200 + sparesNeeded(200));
  });

  it("capacity planning tries more than twelve spares", () => {
    const text = tier("{mtbf: 1y, mttr: {exponential: 1y}, crew: false}", 3).replace("99.9%", "99.7%");
    const result = sizeLoad({ text, fileName: "x.yaml", catalog: shippedCatalog });
    if ("problems" in result) throw new Error(JSON.stringify(result.problems));
    expect(findFewestSpares((spares) => moreThan(spares, 3 + spares, 0.5) <= 0.003)).toBe(13);
    expect(result.steps[0]!.nodes).toBe(3 + 13);
  });

  it("a fourth and a fifth zone are considered where they save nodes", () => {
    const zones = `sites: [${[..."abcde"].map((name) => `{name: ${name}, kind: zone}`).join(", ")}]`;
    const spread = listCandidates(tier("{mtbf: 10y}", 24, zones)).map(({ nodes, settings }) => `${nodes} ${settings}`);
    expect(spread).toEqual(expect.arrayContaining(["36 in 3 zones", "32 in 4 zones", "30 in 5 zones"]));
  });

  it.each([
    ["{count: 999999999}", "at most 1000000"],
    ["{demand: 4000000000000/s, capacityPerNode: 1/s}", "at most 20000"],
  ])("but rejects %s", (service, limit) => expect(() => plan(`needs: {services: [${service}]}`)).toThrow(limit));

  it("the queueing model does not overflow where repairs pile up", () => {
    // One crew keeps a Poisson number of nodes up, with a mean of 1/ratio.
    expect(repairQueueUnavailability(5000, 1, 0.5, 1)).toBeCloseTo(Math.exp(-2), 12);
  });
});
