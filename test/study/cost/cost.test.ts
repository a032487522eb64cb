import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { exp } from "../../../src/kernel/math/deterministicMath.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { computeCandidateCost } from "../../../src/planner/judgment/assessCandidate.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { extractPlanRequirements } from "../../../src/planner/request/planRequirements.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { computeOutageEscalationCost } from "../../../src/scenario/prices/escalatingDowntimeCost.js";
import { listInfrastructureCosts } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { listScenarioProblems, parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";

const YEAR = 8766 * 3600;

/** Returns a design's annual infrastructure cost, and a lookup of its lines by name. */
function priceDesign(text: string) {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in resolved) throw new Error(resolved.validationErrors[0]?.message);
  const lines = listInfrastructureCosts(resolved.scenario, resolved.design);
  const line = (word: string) => lines.find(({ item }) => item.includes(word))?.costPerYear ?? 0;
  const total = (word: string) =>
    lines.reduce((sum, { item, costPerYear }) => sum + (item.includes(word) ? costPerYear : 0), 0);
  return { sum: lines.reduce((sum, { costPerYear }) => sum + costPerYear, 0), line, total };
}

describe("infrastructure cost", () => {
  it("a pair pays for a backup if its only site can be destroyed", () => {
    const site = (destroys) => `{name: a, kind: site, nodes: 2, mtbf: 20y, mttr: 3d, destroys: ${destroys}}`;
    const backup = (destroys) =>
      priceDesign(`{architecture: active-passive, sites: [${site(destroys)}]}`).line("backupStorage");
    expect([backup(false), backup(true)]).toEqual([0, 0.5 * 280]);
  });

  it.each(["own-hardware, repairContract: four-hour", "cloud, repairContract: cloud-replace"])(
    "a service costs most on active-active, less on active-passive, least with a shared spare: %s",
    (prices) => {
      const each = (architecture: string, nodes: number, services: number) =>
        priceDesign(`{architecture: ${architecture}, nodes: ${nodes}, prices: ${prices}}`).sum / services;
      const costs = [each("active-active", 2, 1), each("active-passive", 2, 1), each("n+1", 6, 5)];
      expect(costs).toEqual(costs.toSorted((a, b) => b - a));
      expect(new Set(costs).size).toBe(3);
    },
  );

  it("a contract is paid per server, and a spare on the shelf once", () => {
    const contract = (name: string) =>
      priceDesign(`{architecture: n+1, nodes: 6, repairContract: ${name}}`).line(`repair contract ${name}`);
    expect(contract("four-hour")).toBe(6 * 1200);
    expect(contract("spare-on-shelf")).toBe(2400);
  });

  it("a contract costs 25 times as much for a server that costs 25 times as much, unless its price is given", () => {
    const contract = (prices: string) =>
      priceDesign(`{architecture: active-passive, prices: {like: own-hardware, ${prices}}}`).line("contract four-hour");
    expect(contract("server: $300k")).toBeCloseTo(2 * 25 * 1200, 6);
    expect(contract("server: €300k, exchange: €2")).toBeCloseTo(2 * 12.5 * (2 * 1200), 6);
    expect(contract("server: $300k, four-hour: $9k/y")).toBeCloseTo(2 * 9000, 6);
    // Servers that are already owned.
    expect(contract("server: $0")).toBeCloseTo(2 * 1200, 6);
  });

  it("a rented machine has no repair contract cost, because it is replaced", () => {
    expect(priceDesign("{architecture: active-passive, prices: cloud}").line("repair contract")).toBe(0);
    expect(
      parseValidScenario("{architecture: active-passive, prices: {like: cloud, instance: $1000/y}}").contract?.name,
    ).toBe("cloud-replace");
    expect(priceDesign("{architecture: active-passive}").line("repair contract four-hour")).toBe(2 * 1200);
  });

  it("a machine that is rented on demand costs nothing until then", () => {
    const instances = (architecture: string) =>
      priceDesign(`{architecture: ${architecture}, prices: cloud}`).total("instance");
    const all = instances("hot-standby");
    expect(instances("pilot-light")).toBeCloseTo(all / 2, 6);
    expect(instances("warm-standby")).toBeCloseTo((3 * all) / 4, 6);
  });

  it("software licensed per serving node is free on a standby", () => {
    const licences = (architecture: string, nodes: number) =>
      priceDesign(
        `{architecture: ${architecture}, nodes: ${nodes}, prices: {like: own-hardware, servingLicence: $1000/y}}`,
      ).line("servingLicence");
    expect(licences("active-active", 2)).toBe(2000);
    expect(licences("active-passive", 2)).toBe(1000);
    expect(licences("n+1", 6)).toBe(5000);
    expect(licences("n+m", 7)).toBe(5000);
  });

  it("a backup is paid for whenever a recovery restores from it", () => {
    const backup = (more: string) =>
      priceDesign(`architecture: active-passive\nneeds: {data: {size: 2TB}}\n${more}`).line("backupStorage");
    expect(backup("")).toBe(0);
    expect(backup("corruption: {}")).toBeCloseTo(2 * 0.5 * 280, 6);
    expect(backup("storage: {kind: san}")).toBeCloseTo(2 * 0.5 * 280, 6);
    expect(backup("corruption: {}\nstate: stateless")).toBe(0);
  });

  it("writes to other zones and regions are charged as traffic, and backups by their size", () => {
    const places = (kind: string) =>
      `sites: [{name: a, kind: ${kind}, nodes: 1}, {name: b, kind: ${kind}, nodes: 1}, {name: c, kind: ${kind}, nodes: 1}]`;
    const data = "needs: {data: {size: 5TB, writeRate: 1MB/s}}";
    const quorum = (kind: string) =>
      priceDesign(`architecture: quorum\nnodes: 3\nprices: cloud\n${places(kind)}\n${data}`);
    // $20 per terabyte, at one megabyte per second, to two other locations.
    const traffic = (20 * 2 * 1e6 * YEAR) / 1e12;
    expect(quorum("zone").line("crossZoneTraffic")).toBeCloseTo(traffic, 6);
    expect(quorum("region").line("crossRegionTraffic")).toBeCloseTo(traffic, 6);
    expect(quorum("region").line("crossZoneTraffic")).toBe(0);
    expect(priceDesign(`architecture: backup-and-restore\n${data}`).line("backupStorage")).toBeCloseTo(
      5 * 0.5 * 280,
      6,
    );
  });

  it.each([
    ["one on shared storage", "active-passive", 1],
    ["one per follower", "active-passive\nreplication: {mode: async}", 2],
    ["one per member", "quorum\nnodes: 5", 5],
    ["one per service", "n+1\nnodes: 6", 5],
    ["one per site", "warm-standby\nnodes: 4\nsites: [{name: a, nodes: 2}, {name: b, nodes: 2}]", 2],
    ["none for a stateless service", "active-active\nstate: stateless", 0],
  ])("charges for the live copies of the data: %s", (_, design, copies) => {
    const { total } = priceDesign(
      `architecture: ${design}\nprices: {like: cloud, dataStorage: $0.1/GB-month}\nneeds: {data: {size: 3TB}}`,
    );
    expect(total("dataStorage")).toBeCloseTo(copies * 3000 * 0.1 * 12, 6);
  });

  it("charges for a witness, a WAN link to the second site, licenses and support", () => {
    const { line } = priceDesign(`
architecture: active-passive
sites: [{name: a, nodes: 1}, {name: b, nodes: 1}]
quorum: {witness: {kind: cloud}}
prices: {like: own-hardware, siteLine: $500/month, witness: $10/month, softwareLicence: $7k/y, support: $5k/y}`);
    expect([line("siteLine"), line("witness")]).toEqual([6000, 120].map((money) => expect.closeTo(money, 6)));
    expect([line("softwareLicence"), line("support")]).toEqual([14_000, 5000].map((money) => expect.closeTo(money, 6)));
    expect(priceDesign("architecture: active-passive").line("siteLine")).toBe(0);
  });

  it("charges for each rack after the first", () => {
    const racks = (...nodes: number[]) =>
      priceDesign(`architecture: active-active
sites: [${nodes.map((count, i) => `{name: r${i}, kind: rack, nodes: ${count}}`)}]`).line("rack");
    expect([racks(3), racks(1, 2), racks(1, 1, 1), racks(2, 1, 0)]).toEqual([0, 1000, 2000, 1000]);
  });

  it.each([
    ["server: $3/GB", "is not priced per unit of data"],
    ["dataStorage: $3/GB", "has the wrong unit"],
    ["dataStorage: $3/acre-month", "is not a price"],
    ["four-hour: $900", "such as $500/y"],
    ["cloud-replace: $900/y", "unknown price; the own-hardware list has"],
  ])("rejects %s", (price, message) => {
    expect(listScenarioProblems(`architecture: single\nprices: {like: own-hardware, ${price}}`).join("\n")).toContain(
      message,
    );
  });
});

describe("downtime cost", () => {
  const perMinute = (cost: string) =>
    60 * parseValidScenario(`architecture: single\ndowntimeCost: ${cost}`).downtimeCost!.perSecond;

  /** Of 8,766 hours a year, 52 weeks of 40 h are worked and paid. */
  const atWork = 2080 / 8766;

  it.each([
    ["{flat: $10/min}", 10],
    ["{revenue: {of: $525960/y, lost: 60%}}", 0.6],
    ["{staff: {people: 40, each: $60/h, idle: 50%}}", 20 * atWork],
    ["{orders: {rate: 120/h, value: $35, lost: 40%}}", 28],
    ["{busy: {costs: $60/min, hours: 12, months: 6}}", 15],
    ["{flat: $10/min, staff: {people: 1, each: $60/h, idle: 100%}}", 10 + atWork],
  ])("%s is $%d a minute on average", (cost, expected) => {
    expect(perMinute(cost)).toBeCloseTo(expected, 9);
  });

  it.each([
    ["{}", "has no cost items"],
    ["{flat: €1/min, busy: {costs: $1/min}}", "mixes EUR and USD"],
    ["{staff: {people: 2, each: $60/h}}", "idle"],
    ["{busy: {costs: $1/min, hours: 25}}", "at most 24"],
    ["{flat: $10/min, after: {1h: $5/min}}", "after.1h: is lower than the cost at the start of the outage"],
    ["{after: {2h: $10/min, 1h: $50/min}}", "after.2h: is lower than the cost at 1h"],
    ["{flat: $10/min, after: {0s: $50/min}}", "after.0s: is the same point in time as the start of the outage"],
    ["{after: {1h: $10/min, 60min: $50/min}}", "after.60min: is the same point in time as 1h"],
    ["{flat: $10/min, after: {one hour: $50/min}}", "is not a duration"],
    ["{flat: $10/min, after: {1h: €50/min}}", "mixes USD and EUR"],
  ])("rejects %s", (cost, message) => {
    expect(listScenarioProblems(`architecture: single\ndowntimeCost: ${cost}`).join("\n")).toContain(message);
  });
});

describe("a downtime cost that escalates", () => {
  const GROWING = "{flat: $100/min, after: {1h: $500/min, 1d: $2000/min}}";
  const cost = parseValidScenario(`architecture: single\ndowntimeCost: ${GROWING}`).downtimeCost!;

  it("charges each second at the rate of its step", () => {
    const perSecond = (second: number) => (second < 3600 ? 100 : second < 86_400 ? 500 : 2000) / 60;
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 200_000 }), (seconds) => {
        let money = 0;
        for (let second = 0; second < seconds; second++) money += perSecond(second);
        expect(seconds * cost.perSecond + computeOutageEscalationCost(cost, seconds)).toBeCloseTo(money, 3);
      }),
      { numRuns: 20 },
    );
  });

  it("can start at zero, and treats a step at 0s as the initial rate", () => {
    const read = (text: string) => parseValidScenario(`architecture: single\ndowntimeCost: ${text}`).downtimeCost!;
    expect(read("{after: {5min: $60/min}}")).toMatchObject({ perSecond: 0, later: [{ after: 300, perSecond: 1 }] });
    expect(read("{after: {1h: $120/min, 0s: $60/min}}")).toEqual(read("{flat: $60/min, after: {1h: $120/min}}"));
  });

  // A service that is repaired or fails over in 4 h on average. An outage costs the integral of its price at t times
  // e^(-t/4h).
  const failing = (architecture: string, repair: string, takeover: string) =>
    `architecture: ${architecture}
node: {failures: {hardware: {mtbf: {exponential: 996h}, detection: immediate, mttr: ${repair}}}}
failover: ${takeover}
coverage: 100%
crews: unlimited
state: stateless
scope: cluster
downtimeCost: ${GROWING}`;
  const SINGLE = failing("single", "{exponential: 4h}", "immediate");
  const each = 4 * 60 * (100 + 400 * exp(-1 / 4) + 1500 * exp(-6));
  const perYear = (8766 / 1000) * each;
  const computeCost = (text: string, method: SolverRunOptions["method"]) => {
    const resolved = buildDesignFromScenario(parseValidScenario(text));
    if ("validationErrors" in resolved) throw new Error(resolved.validationErrors[0]?.message);
    return evaluateDesign(resolved.scenario, resolved.design, { ...DEFAULT_RUN_OPTIONS, method, level: 0.999 }).cost;
  };
  const expectNear = ({ low, high }: Estimate) => {
    expect(low).toBeLessThan(perYear);
    expect(high).toBeGreaterThan(perYear);
    expect(high / low).toBeLessThan(1.5);
  };

  it.each([
    ["crude", "one", SINGLE],
    ["accelerated", "one", SINGLE],
    ["auto", "one", SINGLE],
    ["crude", "three", failing("n+1\nnodes: 4", "{exponential: 1s}", "{exponential: 4h}")],
  ] as const)("equals the integral over exponential outages, shared among the services: %s, %s", (method, _, text) => {
    expectNear(computeCost(text, method).outage!);
  });

  it("is the same in a plan", () => {
    const text = `${SINGLE}\nneeds: {constraints: {architectures: [single]}}`;
    const query = parsePlanRequest({
      text,
      fileName: "x.yaml",
      catalog: shippedCatalog,
      overrides: { environment: "none" },
    });
    if ("problems" in query) throw new Error(query.problems[0]?.message);
    const [candidate] = generateCandidates(query).candidates;
    expectNear(
      computeCandidateCost(candidate!, createCandidateEvaluator().measure(candidate!), extractPlanRequirements(query))
        .outage,
    );
  });

  it("is unknown to the exact solver, which does not track individual outages", () => {
    const { outage } = computeCost(SINGLE, "exact");
    expect(outage).toMatchObject({ mean: null, high: Number.POSITIVE_INFINITY });
    expect(outage!.low).toBeCloseTo(8.766 * 4 * 60 * 100, 3);
  });
});
