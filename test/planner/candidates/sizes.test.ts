import { describe, expect, test } from "vitest";
import { candidatesFor } from "../../../src/planner/candidates/candidates.js";
import { tooFewRepaired, tooFewUp } from "../../../src/planner/capacity/kOfN.js";
import { readQuestion } from "../../../src/planner/question.js";
import { catalogue } from "../../scenario/catalogue.js";

function candidates(text: string) {
  const asked = readQuestion({ text, fileName: "x.yaml", catalogue, overrides: { environment: "none" } });
  if ("problems" in asked) throw new Error(JSON.stringify(asked.problems));
  return candidatesFor(asked).candidates;
}

const ZONES = (names: string) => `
sites: [${[...names].map((name) => `{name: ${name}, kind: zone}`).join(", ")}]
needs:
  services: [{kind: stateless, demand: 5500/s, capacityPerNode: 1000/s}]
  objectives: {rto: {zone: 1min}}
  constraints: {repairContracts: [four-hour], architectures: [active-active, multi-site]}
`;

describe("sizes that survive the loss of a zone", () => {
  test.each([
    ["abc", 9, 3],
    ["ab", 12, 2],
  ])("a load for six nodes in zones %s needs %i nodes across all zones", (names, nodes, zones) => {
    const spread = candidates(ZONES(names)).filter((one) => one.nodes === nodes);
    expect(new Set(spread.map(({ architecture }) => architecture))).toEqual(new Set(["active-active", "multi-site"]));
    const places = spread.map(({ scenario }) => scenario.spec.sites?.length ?? 0);
    expect(Math.min(...places)).toBe(zones);
  });
});

test("either of two unequal sites may be the primary, and equivalent sites give one candidate", () => {
  const first = (life: string) =>
    candidates(`
nodes: 2
sites: [{name: old, nodes: 1, life: 2y}, {name: new, nodes: 1, life: ${life}}]
needs: {services: [{kind: stateful}], constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2}}
`).map(({ scenario }) => scenario.spec.sites?.[0]?.name);
  expect(new Set(first("100y"))).toEqual(new Set(["old", "new"]));
  expect(new Set(first("2y")).size).toBe(1);
});

describe("the machine-repairman model", () => {
  test("with a crew per node, nodes are down independently", () => {
    const ratio = 0.05;
    expect(tooFewRepaired(7, 4, ratio, 7)).toBeCloseTo(tooFewUp(7, 4, ratio / (1 + ratio)), 14);
  });

  test("two nodes and one crew have state weights 2ρ², 2ρ, 1", () => {
    const ratio = 0.25;
    const all = 1 + 2 * ratio + 2 * ratio ** 2;
    expect(tooFewRepaired(2, 1, ratio, 1)).toBeCloseTo((2 * ratio ** 2) / all, 14);
    expect(tooFewRepaired(2, 2, ratio, 1)).toBeCloseTo(1 - 1 / all, 14);
  });
});
