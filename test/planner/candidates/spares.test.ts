import { describe, expect, it } from "vitest";
import { candidatesFor } from "../../../src/planner/candidates/candidates.js";
import { plan } from "../../../src/planner/plan.js";
import { readQuestion } from "../../../src/planner/question.js";
import { catalogue } from "../../scenario/catalogue.js";

/** Nodes that are independently down a fifth of the time. */
const OFTEN = `node: {failures: {hardware: {life: 80h, repair: {exponential: 20h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
`;

const question = (text: string, availability: string) => ({
  text,
  fileName: "x.yaml",
  catalogue,
  overrides: { environment: "none", "objectives.availability": availability },
});

function mostNodes(architecture: string, availability: string): number {
  const asked = readQuestion(question(`architecture: ${architecture}\n${OFTEN}`, availability));
  if ("problems" in asked) throw new Error(JSON.stringify(asked.problems));
  const of = candidatesFor(asked).candidates.filter((one) => one.architecture === architecture);
  return Math.max(...of.map(({ scenario }) => scenario.spec.nodes));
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
    expect(mostNodes(architecture, availability)).toBe(nodes),
  );

  it("is reported if nothing is feasible", () => {
    const found = plan(question(`architecture: active-passive\n${OFTEN}needs: {budget: $1/y}\n`, "99%"));
    if ("problems" in found) throw new Error(JSON.stringify(found.problems));
    expect(found.recommendation).toBeNull();
    expect(found.obstacle?.searchEnd).toMatch(/no more than \d+ nodes were considered/);
  });
});
