import { describe, expect, it } from "vitest";
import { candidatesFor } from "../../../src/planner/candidates/candidates.js";
import { plan } from "../../../src/planner/plan.js";
import { readQuestion } from "../../../src/planner/question.js";
import { catalogue } from "../../scenario/catalogue.js";

/** Nodes that are down a fifth of the time, each by itself. */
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

describe("how many nodes a plan considers", () => {
  it.each([
    // 0.2⁶ = 0.000064; one more than that.
    ["active-passive", "99.99%", 7],
    ["active-passive", "99%", 4],
    // More than half of 9 are up 98.0 % of the time, of 11 98.8 %, of 13 99.3 %; an even number bears no more losses.
    ["quorum", "99%", 15],
    // More than half of three are up 89.6 % of the time.
    ["quorum", "80%", 5],
  ])("%s at %s: as many as arithmetic takes, and one step more", (architecture, availability, nodes) =>
    expect(mostNodes(architecture, availability)).toBe(nodes),
  );

  it("is told where nothing was found", () => {
    const found = plan(question(`architecture: active-passive\n${OFTEN}needs: {budget: $1/y}\n`, "99%"));
    if ("problems" in found) throw new Error(JSON.stringify(found.problems));
    expect(found.recommendation).toBeNull();
    expect(found.obstacle?.searchEnd).toMatch(/no more than \d+ nodes were considered/);
  });
});
