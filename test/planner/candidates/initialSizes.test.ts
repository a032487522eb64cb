import { describe, expect, test } from "vitest";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { kOutOfNUnavailability, repairQueueUnavailability } from "../../../src/planner/designs/kOutOfN.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

function candidates(text: string) {
  const context = parsePlanRequest({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in context) throw new Error(JSON.stringify(context.problems));
  return generateCandidates(context).candidates;
}

const ZONES = (names: string) => `
sites: [${[...names].map((name) => `{name: ${name}, kind: zone}`).join(", ")}]
needs:
  services: [{kind: stateless, demand: 5500/s, capacityPerNode: 1000/s, maxUtilization: 100%}]
  objectives: {rto: {zone: 1min}}
  constraints: {repairContracts: [four-hour], architectures: [active-active, multi-site]}
`;

describe("sizes that survive the loss of a zone", () => {
  test.each([
    ["abc", 9, 3],
    ["ab", 12, 2],
  ])("a load for six nodes in zones %s needs %i nodes across all zones", (names, nodes, zones) => {
    const spread = candidates(ZONES(names)).filter((candidate) => candidate.nodes === nodes);
    expect(new Set(spread.map(({ architecture }) => architecture))).toEqual(new Set(["active-active", "multi-site"]));
    const zoneCounts = spread.map(({ scenario }) => scenario.spec.sites?.length ?? 0);
    expect(Math.min(...zoneCounts)).toBe(zones);
  });
});

test("either of two unequal sites may be the primary, and equivalent sites give one candidate", () => {
  const first = (life: string) =>
    candidates(`
nodes: 2
sites: [{name: old, nodes: 1, mtbf: 2y}, {name: new, nodes: 1, mtbf: ${life}}]
needs: {services: [{kind: stateful}], constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2}}
`).map(({ scenario }) => scenario.spec.sites?.[0]?.name);
  expect(new Set(first("100y"))).toEqual(new Set(["old", "new"]));
  expect(new Set(first("2y")).size).toBe(1);
});

describe("the machine-repairman model", () => {
  test("with a crew per node, nodes are down independently", () => {
    const ratio = 0.05;
    expect(repairQueueUnavailability(7, 4, ratio, 7)).toBeCloseTo(kOutOfNUnavailability(7, 4, ratio / (1 + ratio)), 14);
  });

  test("two nodes and one crew have state weights 2ρ², 2ρ, 1", () => {
    const ratio = 0.25;
    const total = 1 + 2 * ratio + 2 * ratio ** 2;
    expect(repairQueueUnavailability(2, 1, ratio, 1)).toBeCloseTo((2 * ratio ** 2) / total, 14);
    expect(repairQueueUnavailability(2, 2, ratio, 1)).toBeCloseTo(1 - 1 / total, 14);
  });
});
