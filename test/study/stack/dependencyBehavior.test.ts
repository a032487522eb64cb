// @module-tag deep
import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import {
  buildWholeStackModel,
  type ServiceStackWithDesigns,
} from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { analyzeStackByDecomposition, computeEndToEndMetrics } from "../../../src/study/stack/endToEndMetrics.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { evaluateStackWithSharedSites } from "../../../src/study/stack/sharedSiteFailures.js";
import { parseStackQuery } from "./parseStack.js";

const parse = (services: string, sites = "", rest = "") =>
  parseStackQuery(`stack:\n  services:${services}\n${sites && `  sites: ${sites}\n`}horizon: 1y\n${rest}`);

const solve = (query: ServiceStackWithDesigns) =>
  computeExactMetrics(buildWholeStackModel(query, true), 0, { insight: false });

const simulate = (query: ServiceStackWithDesigns, method: "crude" | "accelerated" | "auto" = "crude") =>
  evaluateStack(query, { ...DEFAULT_RUN_OPTIONS, method, precision: 0.03, maxEvents: 200_000 });

const expectExactly = ({ mean }: Estimate, expected: number) => expect(mean! / expected).toBeCloseTo(1, 9);

/** Expects the value within twice the half-width of the 95% interval, about four standard errors. */
function expectWithinError({ mean, low, high }: Estimate, expected: number): void {
  expect(Math.abs(mean! - expected)).toBeLessThan(high - low);
  expect(high - low).toBeLessThan(0.25 * expected);
}

/** A site that is down for the share `down` of the time, with exponential outages of 10 hours. */
const site = (name: string, kind: string, down: number, more = "") =>
  `{name: ${name}, kind: ${kind}, mtbf: ${(10 * (1 - down)) / down}h, mttr: {exponential: 10h}${more}}`;

describe("a failover between alternatives", () => {
  const pair = (keys: string, availability = "90%") =>
    parse(`
    front: {dependsOn: [{anyOf: [east, west], ${keys}}]}
    east: {availability: ${availability}, outage: 4h}
    west: {availability: 80%, outage: 2h}`);
  /** Down if both are, or if east is and has not been replaced. */
  const downtime = (east: number, notSwitched: number) => east * (notSwitched + (1 - notSwitched) * 0.2);

  it.each([1, 0.9, 0])("with an exponential time and a success rate of %d matches its closed form", (success) => {
    // A switch of 1 h races against a repair of 4 h, and so takes up 1/5 of the outage.
    const { unavailability } = solve(pair(`failover: {exponential: 1h}, failoverSuccess: ${100 * success}%`));
    expectExactly(unavailability, downtime(0.1, success / 5 + (1 - success)));
  });

  it("that is immediate costs only its failures", () => {
    expectExactly(solve(pair("failoverSuccess: 75%")).unavailability, downtime(0.1, 0.25));
  });

  it.each([
    ["crude", 0.1, "monte-carlo"],
    ["accelerated", 0.0001, "rare-event"],
  ] as const)("with a fixed time is simulated correctly (%s)", (method, east, solver) => {
    const result = simulate(pair("failover: 1h, failoverSuccess: 90%", `${100 * (1 - east)}%`), method);
    const { unavailability } = result;
    expect(result.solver).toBe(solver);
    expectWithinError(unavailability, downtime(east, 0.9 * (1 - Math.exp(-1 / 4)) + 0.1));
  });

  it("follows only the failures of services in use", () => {
    const copies = parse(`
    front: {dependsOn: [{name: copy, need: 2, failover: {exponential: 1h}}]}
    copy: {availability: 99.9999%, outage: 4h, count: 5}`);
    expect(solve(copies).unavailability.mean! / (2e-6 / 5)).toBeCloseTo(1, 4);
  });
});

describe("a recovery time", () => {
  // The database fails at the rate λ. A dependent is up if it has been up for the whole recovery time.
  const lambda = 1 / (27 * HOUR);
  const upAfter = (hours: number) => 0.9 * Math.exp(-lambda * hours * HOUR);

  it("adds up along a chain, and starts anew if the dependency fails again", () => {
    const result = simulate(
      parse(`
    web: {dependsOn: [{name: app, recoveryTime: 4h}]}
    app: {dependsOn: [db], recoveryTime: 7h}
    db: {availability: 90%, outage: 3h}`),
    );
    expectWithinError(result.unavailability, 1 - upAfter(11));
    expectWithinError(result.outagesPerYear, upAfter(11) * lambda * YEAR);
  });

  it("is followed to its end by rare-event sampling", () => {
    const query = parse(`
    web: {dependsOn: [{name: db, need: 1}], recoveryTime: 11h}
    db: {availability: 99.99%, outage: 3h, count: 2}`);
    const { solver, unavailability } = simulate(query, "accelerated");
    expect(solver).toBe("rare-event");
    // Both copies are down for 1.5 h at a time.
    expectWithinError(unavailability, (1e-8 * (1.5 + 11)) / 1.5);
  });

  it("of a soft dependency keeps the service degraded", () => {
    const result = simulate(
      parse(`
    web: {availability: 99%, outage: 1h, dependsOn: [{name: db, hard: false, recoveryTime: 5h}]}
    db: {availability: 90%, outage: 3h}`),
    );
    expectWithinError(result.unavailability, 0.01);
    expectWithinError(result.degraded, 0.99 * (1 - upAfter(5)));
  });

  it("does not follow a failover that takes no time", () => {
    const cluster = `{architecture: active-passive, nodes: 2, detection: immediate, failover: immediate, coverage: 100%,
      node: {failures: {hardware: {mtbf: 1000h, mttr: {exponential: 1h}}}}}`;
    const outages = (keys: string) =>
      solve(parse(`\n    web: {dependsOn: [db]${keys}}\n    db: ${cluster}`)).outagesPerYear.mean!;
    // Outages within an hour of each other merge; counting the 8.8 failovers a year would more than double them.
    expect(outages(", recoveryTime: 1h") / outages("")).toBeCloseTo(1, 2);
  });
});

describe("an external service in the stack's sites", () => {
  const region = `[${site("east", "region", 0.01, `, inside: [${site("a", "zone", 0.1)}, ${site("b", "zone", 0.2)}]`)}]`;
  const hosted = (sites: string) => parse(`\n    db: {availability: 99%, outage: 1h, in: [${sites}]}`, region);

  it("is down when all of its sites are", () => {
    expectExactly(solve(hosted("a, b")).unavailability, 1 - 0.99 * 0.99 * (1 - 0.1 * 0.2));
    expectExactly(solve(hosted("east")).unavailability, 1 - 0.99 * 0.99);
  });

  it("fails over when its active site fails", () => {
    const query = parse(
      "\n    db: {availability: 100%, in: [a, b]}",
      `[${site("a", "zone", 0.1)}, ${site("b", "zone", 0.2)}]`,
    );
    const [db] = query.stack.members;
    const own = { ...db!.own!, siteFailover: exponential({ mean: HOUR }) };
    const { unavailability } = solve({ ...query, stack: { ...query.stack, members: [{ ...db!, own }] } });
    expectExactly(unavailability, 0.1 * (1 / 11 + (10 / 11) * 0.2));
  });

  it("shares one clock with the others in that site", () => {
    const query = parse(
      `
    web: {architecture: single, in: [east], dependsOn: [db, queue]}
    db: {availability: 100%, in: [east]}
    queue: {availability: 100%, in: [east]}`,
      `[${site("east", "region", 0.1, ", detection: immediate, restart: immediate")}]`,
    );
    const { unavailability, figures } = solve(query);
    expectExactly(unavailability, figures["own:0"]!.mean!);
    expectExactly(figures["own:2"]!, 0.1);
  });

  it("has the recovery of its dependents counted in the episode after a site failure", () => {
    const query = parse(
      `
    web: {dependsOn: [db], recoveryTime: 300h}
    db: {availability: 100%, outage: 1s, in: [east]}`,
      `[${site("east", "region", 0.0001)}]`,
    );
    const expected = 1 - 0.9999 * Math.exp(-300 / 99_990);
    const episodes = evaluateStackWithSharedSites(query, { ...DEFAULT_RUN_OPTIONS, maxEvents: 200_000 });
    expectWithinError(episodes!.longRun.unavailability, expected);
    // Without a cluster in the site, a run needs no episodes.
    expectExactly(simulate(query, "auto").unavailability, expected);
  });

  it("counts an outage of its site under the site's class of disruption", () => {
    const query = hosted("east");
    const options = { ...DEFAULT_RUN_OPTIONS, method: "crude", maxEvents: 200_000 } as const;
    const { incidents } = computeEndToEndMetrics(query, analyzeStackByDecomposition(query, options), options);
    expectWithinError(incidents("region"), (0.99 * 0.01 * YEAR) / (10 * HOUR));
    expectWithinError(incidents("node"), (0.99 * 0.01 * YEAR) / HOUR);
  });
});

describe("single points of failure", () => {
  const find = (services: string, sites = "") =>
    evaluateStack(parse(services, sites), { ...DEFAULT_RUN_OPTIONS, method: "exact" }).singlePoints;

  it("include a site that holds all alternatives, but not one that holds only some", () => {
    const points = find(
      `
    front: {dependsOn: [{anyOf: [x, y]}, dns]}
    x: {availability: 99%, in: [a]}
    y: {availability: 99%, in: [a, b]}
    dns: {availability: 99%, in: [a, b]}`,
      `[${site("east", "region", 0.01, `, inside: [${site("a", "zone", 0.1)}, ${site("b", "zone", 0.2)}]`)}]`,
    );
    expect(points).toEqual([
      { service: "dns", faults: [] },
      { site: "east", services: ["x", "y", "dns"] },
    ]);
  });

  it("list an entry with a count once", () => {
    expect(find("\n    shard: {availability: 99%, count: 3}")).toEqual([{ service: "shard", faults: [] }]);
  });
});
