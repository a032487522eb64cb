// @module-tag deep
import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { createDependencyChart } from "../../../src/report/charts/dependencyChart.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseStackQuery } from "./parseStack.js";

/** Servers that never fail, in rooms that do. A room is down for the share q of the time. */
const query = parseStackQuery(`
node: {failures: {hardware: {mtbf: {exponential: 100000000y}, mttr: {exponential: 1h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
stack:
  usersSee: [shop, till]
  sites:
    - {name: cellar, kind: room, mtbf: {exponential: 980h}, mttr: {exponential: 20h}, detection: immediate, restart: immediate}
    - {name: attic, kind: room, mtbf: {exponential: 980h}, mttr: {exponential: 20h}, detection: immediate, restart: immediate}
  services:
    shop: {dependsOn: [{anyOf: [old, new]}, sign-in]}
    old: {architecture: single, in: [cellar]}
    new: {architecture: active-active, nodes: 2, service: {need: 1}, in: [cellar]}
    sign-in: {availability: 99%, outage: 1h}
    till: {architecture: single, in: [attic], dependsOn: [ledger]}
    ledger: {architecture: single, in: [attic]}
    mirror: {architecture: active-active, nodes: 2, service: {need: 1}, in: [cellar, attic]}`);
const q = 20 / 1000;

describe("services in the same site", () => {
  const found = (how: Partial<SolverRunOptions>) => evaluateStack(query, { ...DEFAULT_RUN_OPTIONS, ...how });

  it("are not redundant: the site is reported as the single point of failure", () => {
    const result = found({ method: "exact" });
    expect(result.singlePoints).toEqual([
      { service: "sign-in", faults: [] },
      { service: "till", faults: ["hardware", "attic"] },
      { service: "ledger", faults: ["hardware", "attic"] },
      { site: "cellar", services: ["old", "new"] },
    ]);
    expect(createDependencyChart(result).title.subtitle?.join(" ")).toContain("cellar is a single point of failure");
  });

  it.each([
    ["solved as one model", { method: "exact" }, 1e-6],
    // Half-widths are 2% at 95% confidence, so three times that is never exceeded.
    ["simulated as one model", { method: "crude", precision: 0.02 }, 0.06],
  ] as const)("have the correct ceiling and potential savings, %s", (_, how, within) => {
    const { services } = found(how);
    const near = (value: number, expected: number) => expect(Math.abs(value / expected - 1)).toBeLessThan(within);
    // Either would be enough, but both go down with the cellar.
    near(1 - services.shop!.ceiling!, 1 - (1 - q) * 0.99);
    near(services.old!.wouldSave, YEAR * 0.99 * q * (1 - q));
    near(services.new!.wouldSave, YEAR * 0.99 * q * (1 - q));
    // Each is needed, and the other is down at the same time.
    near(1 - services.till!.ceiling!, q);
    expect(services.till!.wouldSave).toBeLessThan(1);
    expect(services.ledger!.wouldSave).toBeLessThan(1);
  });
});

it("a service that is down ten hours a year with its room gets no warning about more than five nines", () => {
  const inRooms = (rooms: string, spread: string) =>
    parseStackQuery(`mttr: {lognormal: {mean: 6h, sigma: 0.6}}
crews: 1
stack:
  sites: [${rooms}]
  services:
    either: {dependsOn: [{anyOf: [old, new]}]}
    old: {architecture: active-active, nodes: 3, service: {need: 1}, in: [${spread}]}
    new: {architecture: active-active, nodes: 3, service: {need: 1}, in: [${spread}]}`);
  const listWarnings = (query: ReturnType<typeof parseStackQuery>) => {
    const { solver, warnings } = evaluateStack(query, {
      ...DEFAULT_RUN_OPTIONS,
      precision: 0.3,
      maxEvents: 20_000,
      mttfEvents: 0,
    });
    expect(solver).toBe("combined");
    return warnings.filter(({ code }) => code === "no-common-cause").map(({ text }) => text);
  };
  expect(listWarnings(inRooms("{name: a, kind: room}", "a"))).toEqual([]);
  const three = inRooms("{name: a, kind: room}, {name: b, kind: room}, {name: c, kind: room}", "a, b, c");
  expect(listWarnings(three)).toEqual([
    expect.stringMatching(/^old, new: .* because a bad release or an operator error can take/),
  ]);
});
