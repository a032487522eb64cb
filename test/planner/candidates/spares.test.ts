// @module-tag deep
import { describe, expect, it } from "vitest";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

/** Nodes that are independently down a fifth of the time. */
const FREQUENT_FAILURES = `node: {failures: {hardware: {mtbf: 80h, mttr: {exponential: 20h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
`;

const buildRequest = (text: string, availability: string) => ({
  text,
  fileName: "x.yaml",
  catalog: shippedCatalog,
  overrides: { environment: "none", "objectives.availability": availability },
});

function maxNodes(architecture: string, availability: string, more = ""): number {
  const context = parsePlanRequest(
    buildRequest(`architecture: ${architecture}\n${FREQUENT_FAILURES}${more}`, availability),
  );
  if ("problems" in context) throw new Error(JSON.stringify(context.problems));
  const matching = generateCandidates(context).candidates.filter(
    (candidate) => candidate.architecture === architecture,
  );
  return Math.max(...matching.map(({ scenario }) => scenario.spec.nodes));
}

describe("the largest size that a plan considers", () => {
  it.each([
    // 0.2⁶ = 0.000064, plus one more node.
    ["active-passive", "99.99%", 7],
    ["active-passive", "99%", 4],
    // A majority is up 98.0% of the time with 9 nodes, 98.8% with 11 and 99.3% with 13. An even number tolerates no
    // more failures.
    ["quorum", "99%", 15],
    // A majority of three is up 89.6% of the time.
    ["quorum", "80%", 5],
  ])("%s at %s: the size that the formula requires, plus one step", (architecture, availability, nodes) =>
    expect(maxNodes(architecture, availability)).toBe(nodes),
  );

  it("keeps a majority if the safeguards add a quorum: 13 voters for 99%, of which one is the witness", () =>
    expect(maxNodes("active-passive", "99%", "needs: {safeguards: {required: true}}")).toBe(12));
});
