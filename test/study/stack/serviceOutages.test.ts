// @module-tag deep
import { describe, expect, it } from "vitest";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseStackQuery } from "./parseStack.js";

/** A shop and its database, each on its own server in one room. */
const room = parseStackQuery(`
node: {failures: {hardware: {mtbf: {exponential: 2000h}, mttr: {exponential: 5h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
stack:
  sites: [{name: room, kind: zone, mtbf: {exponential: 4000h}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}]
  services:
    shop: {architecture: single, in: [room], dependsOn: [database]}
    database: {architecture: single, in: [room]}`);

describe("services that fail together", () => {
  // A service that is up goes down with the first of its memoryless failures: f = A Σλ.
  const perYear = (up: number, rates: readonly number[]) => up * 8766 * rates.reduce((sum, rate) => sum + rate);

  const methods: [string, Partial<SolverRunOptions>][] = [
    ["solved as one model", { method: "exact" }],
    ["simulated after injected faults", { exact: { maxStates: 5 } }],
  ];

  it.each(methods)("report how often each goes down, %s", (_, how) => {
    const { services } = evaluateStack(room, { ...DEFAULT_RUN_OPTIONS, level: 0.999, ...how });
    for (const [name, rates] of [
      ["shop", [1 / 2000, 1 / 2000, 1 / 4000]],
      ["database", [1 / 2000, 1 / 4000]],
    ] as const) {
      const { availability, outagesPerYear } = services[name]!;
      const exact = perYear(availability.mean!, rates);
      expect(outagesPerYear.low, name).toBeLessThanOrEqual(exact * (1 + 1e-9));
      expect(outagesPerYear.high, name).toBeGreaterThanOrEqual(exact * (1 - 1e-9));
      expect(outagesPerYear.mean! / exact, name).toBeCloseTo(1, 1);
    }
  });
});

it("redundant services switch instantly, and a warning gives the cost of a one-minute switchover", () => {
  const { warnings } = evaluateStack(
    parseStackQuery(`
stack:
  services:
    site: {dependsOn: [{anyOf: [east, west]}]}
    east: {availability: 99.9%, outage: 1h}
    west: {availability: 99.8%, outage: 2h}`),
    { ...DEFAULT_RUN_OPTIONS, method: "exact" },
  );
  // Each is down 8.77 times a year by itself, and users are on one of the two.
  expect(warnings.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(
      /^site: failover between east and west is assumed to be instant\. .* adds 8m 46s of downtime per year\. Set it .* failover: 5min$/,
    ),
  );
});
