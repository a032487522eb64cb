// @module-tag deep
import { beforeAll, describe, expect, it } from "vitest";
import type { Estimate } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

function evaluate(text: string, options: Partial<SolverRunOptions>) {
  return evaluateLongRun(text, options);
}

/**
 * Returns a scenario of two nodes in two rooms, with exponential times. `clauses` say which may serve when the link is
 * cut.
 */
const pair = (life: string, clauses: string) =>
  `architecture: active-passive\nnodes: 2\nnode: {failures: {hw: {mtbf: ${life}, mttr: {exponential: 8h}}}}
detection: {exponential: 10s}\nfailover: {exponential: 30s}\ncoverage: 100%
network: {racks: [{name: l, nodes: 1}, {name: r, nodes: 1}], link: {mtbf: ${life}, mttr: {exponential: 2h}}, resync: {exponential: 10min}}\n${clauses}`;
const covers = ({ low, high }: Estimate, exact: Estimate) => low <= exact.mean! && exact.mean! <= high;

describe("a quorum rule that favors one of two nodes", () => {
  // ffsplit gives the device's vote to the side with the lowest node, so the second node serves only while the link is
  // up.
  const device = "{algorithm: ffsplit, kind: cloud, mtbf: 100y, mttr: {exponential: 1h}}";
  const witness = `quorum: {policy: votequorum, device: ${device}, stop: {exponential: 60s}}\n`;
  const text = pair("4y", witness);
  let exact: ReturnType<typeof evaluate>;
  beforeAll(() => {
    exact = evaluate(text, { method: "exact" });
  });

  it("forgets the initial primary in the long run: outages and downtime from link faults match the Markov chain", () => {
    const monteCarlo = evaluate(text, { method: "crude", replications: 10_000, level: 0.999 });
    expect(covers(monteCarlo.outagesPerYear, exact.outagesPerYear)).toBe(true);
    // Downtime caused by nodes depends on the rare times when both are down, which are too few here for a confidence
    // interval.
    expect(covers(monteCarlo.downtimeByOrigin.link!, exact.downtimeByOrigin.link!)).toBe(true);
  });

  it("has no single healthy state, so rare-event simulation reports no MTTF and no mission", () => {
    const rareEvent = evaluate(text, { method: "accelerated", level: 0.999, precision: 0.2 });
    expect(rareEvent).toMatchObject({ solver: "rare-event", mttf: null, mission: null });
    expect(covers(rareEvent.unavailability, exact.unavailability)).toBe(true);
  });
});

it("rare-event simulation matches the Markov chain on the number and duration of split-brains", () => {
  // The link rarely fails, because rare-event simulation leaves frequent events to plain Monte Carlo.
  const text = pair("1y", "").replace("link: {mtbf: 1y", "link: {mtbf: 300y");
  const exact = evaluate(text, { method: "exact" });
  const rareEvent = evaluate(text, { method: "accelerated", level: 0.999 });
  expect(rareEvent.solver).toBe("rare-event");
  expect(covers(rareEvent.splitBrain.incidentsPerYear, exact.splitBrain.incidentsPerYear)).toBe(true);
  expect(covers(rareEvent.splitBrain.secondsPerYear, exact.splitBrain.secondsPerYear)).toBe(true);
});
