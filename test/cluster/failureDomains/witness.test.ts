import { describe, expect, it } from "vitest";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

// Only the zones fail. They are unavailable 5%, 10% and 20% of the time, and two votes of three are a quorum.
const A = 0.05;
const B = 0.1;
const C = 0.2;
const across = (zone: string) => `horizon: 30d
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
quorum: {witness: {kind: node, mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}, in: ${zone}}, stop: immediate}
sites:
  - {name: a, kind: zone, nodes: 1, mtbf: {exponential: 95h}, mttr: {exponential: 5h}, detection: immediate, restart: immediate}
  - {name: b, kind: zone, nodes: 1, mtbf: {exponential: 90h}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}
  - {name: c, kind: zone, nodes: 0, mtbf: {exponential: 80h}, mttr: {exponential: 20h}}
`;

function solve(text: string) {
  return evaluateLongRun(text, { method: "exact" });
}

describe("a pair with a witness", () => {
  it.each([
    ["a", A],
    ["b", B],
    ["c", A * B + A * C + B * C - 2 * A * B * C],
  ])("loses the witness together with its zone %s", (zone, known) => {
    const { unavailability, downtimeByPhase } = solve(across(zone));
    expect(unavailability.mean!).toBeCloseTo(known, 10);
    expect(downtimeByPhase.quorumLost!.mean! / (8766 * 3600)).toBeCloseTo(known, 8);
  });

  it("warns if the witness shares a node's zone, but not if it is in a third", () => {
    const fate = (zone: string) => solve(across(zone)).warnings.filter(({ code }) => code === "witness-shares-fate");
    expect(fate("a").map(({ text }) => text)).toEqual([
      "the witness is in zone a, so it is lost together with the nodes there. Move it to a separate failure domain",
    ]);
    expect(fate("c")).toEqual([]);
  });

  it("rejects an unknown zone for the witness", () => {
    expect(listScenarioProblems(across("cellar")).join()).toContain(
      'unknown place "cellar" (defined: a, b, c, nodes, elsewhere)',
    );
  });
});
