import { describe, expect, it } from "vitest";
import { markQuorateNodes } from "../../../src/cluster/membership/quorumPolicies/voteCounting.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { withRoughPlatformTiming } from "../../../src/study/platform/platformFaultTiming.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { buildModel, buildQuorumScenario } from "../membership/quorumScenarios.js";

/**
 * Returns the sides that have quorum.
 * @param racks the side of each node, rack by rack: "ab b-". A dash is a node that is down.
 * @param reaching the sides that reach the witness.
 */
function listQuorateSides(racks: string, quorum: string, reaching = "ab"): string {
  const sizes = racks.split(" ").map(({ length }) => length);
  const { membership } = buildModel(buildQuorumScenario(sizes, `quorum: ${quorum}`)).cluster;
  const sides = [...racks.replaceAll(" ", "")];
  const group = Int32Array.from(sides, (side) => (side === "-" ? -1 : sides.indexOf(side)));
  const quorate = new Int32Array(sides.length);
  markQuorateNodes(membership, { group, reachesWitness: (node) => reaching.includes(sides[node]) }, quorate);
  return [...new Set(sides.filter((_, node) => quorate[node] === 1))].join("");
}

describe("quorum goes", () => {
  it.each([
    ["ab b", "b"],
    ["aa bb", ""],
    ["aa --", ""],
    ["a- aa", "a"],
    ["aa b--", ""],
  ])("to more than half of all votes: of %s, to %j", (racks, sides) =>
    expect(listQuorateSides(racks, "majority")).toBe(sides),
  );

  it.each([
    ["aa bb", "b"],
    ["-- bb", "b"],
    ["ab ab", ""],
    ["a- a-", ""],
    ["aab abb", "b"],
    ["aa- b", ""],
  ])("in an even split to more than half of the tie-breaker's rack: of %s, to %j", (racks, sides) =>
    expect(listQuorateSides(racks, "{tieBreaker: r1}")).toBe(sides),
  );

  it.each([
    ["a b", "{}", "ab", "a"],
    ["a b", "{}", "b", "b"],
    ["a -", "{}", "", ""],
    ["a- bb", "{grants: largest}", "ab", "b"],
    ["a- bb", "{grants: first}", "ab", ""],
    ["a- -", "{votes: 2}", "a", "a"],
  ])("with the witness's votes to one side: of %s, with %s reached by %j, to %j", (racks, witness, reaching, sides) =>
    expect(listQuorateSides(racks, `{witness: ${witness}}`, reaching)).toBe(sides),
  );

  it.each(["none", "{noQuorumPolicy: ignore}"])("to every side with %s", (quorum) =>
    expect(listQuorateSides("a- bb", quorum)).toBe("ab"),
  );
});

it.each([
  [4, 5, 2],
  [5, 7, 2],
  [6, 7, 3],
])("of %i MongoDB nodes among %i members, %i make a majority with the arbiters", (nodes, members, needed) => {
  const platform = { name: "mongodb", settings: { members } };
  const scenario = parseValidScenario(JSON.stringify({ architecture: "active-passive", nodes, platform }));
  const { design } = buildDesignFromScenario(withRoughPlatformTiming(scenario));
  expect(design.model.cluster.config.requiredNodes.minimum).toBe(needed);
});
