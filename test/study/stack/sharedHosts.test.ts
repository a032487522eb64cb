// @module-tag deep

import { expect, it } from "vitest";
import { solve } from "../../../src/index.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { sampleCases } from "../../sampling.js";
import { parseStackQuery } from "./parseStack.js";

const COMMON = `
node: {failures: {hardware: {mtbf: {exponential: 100000000y}, mttr: {exponential: 5h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%`;
const fails = (life: string, repair: string) =>
  `mtbf: {exponential: ${life}}, mttr: {exponential: ${repair}}, detection: immediate, restart: immediate`;
const places = (inHosts: string) => `
  - {name: zone, kind: zone, ${fails("4000h", "10h")}, inside: [
      {name: host 1, kind: host, ${fails("2000h", "20h")}${inHosts}},
      {name: host 2, kind: host, ${fails("2000h", "20h")}${inHosts}}]}`;

/** Two services that each need one of the same two hosts, so either is up exactly when the other is. */
const shared = parseStackQuery(`${COMMON}
stack:
  sites: ${places("")}
  services:
    web: {architecture: active-active, nodes: 2, in: [host 1, host 2], dependsOn: [queue]}
    queue: {architecture: active-active, in: {host 2: 1, host 1: 1}}`);
/** A single such service, which has the same downtime as the stack. */
const alone = `${COMMON}
architecture: active-active
nodes: 2
sites: ${places(", nodes: 1")}`;

it("shared hosts and their enclosing zone take all their services down at once", () => {
  const exact = solve(alone).unavailability.mean!;
  // Host and zone losses are nearly independent, so about 10/4010 + (20/2020)².
  expect(exact / (10 / 4010 + (20 / 2020) ** 2)).toBeCloseTo(1, 1);
  const found = (how: Partial<SolverRunOptions>) =>
    evaluateStack(shared, { ...DEFAULT_RUN_OPTIONS, level: 0.999, mttfEvents: 0, ...how }).unavailability;
  expect(found({ method: "exact" }).mean! / exact).toBeCloseTo(1, 9);
  const { low, high } = found({ exact: { maxStates: 5 }, maxEvents: 100_000 });
  expect(low).toBeLessThan(exact);
  expect(high).toBeGreaterThan(exact);
});

it.each(sampleCases(2, ["four-hour", "next-business-day"]))(
  "a host fails and is repaired like a server that is itself a node: %s",
  (contract) => {
    const server = (what: string) =>
      solve(`architecture: single\nrepairContract: ${contract}\nfailover: 1s\ncoverage: 100%\n${what}`);
    const onHost = server(`node: {failures: {app: {mtbf: 100000000y, mttr: 1min}}}
sites: [{name: host, kind: host, nodes: 1, restart: 1s}]`);
    const asServer = server("node: {failures: {hardware: {}}}");
    expect(onHost.outagesPerYear.mean! / asServer.outagesPerYear.mean!).toBeCloseTo(1, 2);
    expect(onHost.downtimePerYear.mean! / asServer.downtimePerYear.mean!).toBeCloseTo(1, 2);
  },
);
