import { describe, expect, it } from "vitest";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { solveRewards } from "../../solvers/solvedRewards.js";

const cluster = (design: string, recovery: string, repair = "10h") => `architecture: ${design}
nodes: ${design === "quorum" ? 3 : 2}
node: {failures: {application: {mtbf: {exponential: 200h}, detection: {exponential: 6min}, mttr: {exponential: ${repair}}, recovery: ${recovery}}}}
failover: {exponential: 30min}
coverage: 90%
manualRecovery: {exponential: 5h}
crews: 1
`;

/** Checks that two scenarios have the same metrics, up to the solver's precision. */
function expectSame(one: string, other: string): void {
  const a = solveRewards(one);
  const b = solveRewards(other);
  expect(a.down).toBeGreaterThan(0);
  for (const name of Object.keys(a)) expect(Math.abs(a[name]! - b[name]!), name).toBeLessThanOrEqual(1e-9 * a[name]!);
}

describe.each(["active-passive", "active-active", "n+1", "quorum"])("a restart before failover, in %s,", (design) => {
  it("equals a repair in place if it always succeeds", () => {
    const restarts = cluster(design, "{restart: {exponential: 2h}, tries: 3, helps: 100%}");
    expectSame(restarts, cluster(design, "in-place", "2h").replace("recovery", "crew: false, recovery"));
  });

  it("equals a plain failover if it never succeeds and takes no time", () => {
    expectSame(cluster(design, "{restart: immediate, tries: 2, helps: 0%}"), cluster(design, "failover"));
  });

  it("can be written as a list of attempts", () => {
    expectSame(
      cluster(design, "{restart: {exponential: 1h}, tries: 2, helps: 50%}"),
      cluster(
        design,
        "[{restart: {exponential: 1h}, tries: 1, helps: 50%}, {restart: {exponential: 1h}, tries: 1, helps: 50%}]",
      ),
    );
  });
});

describe("a restart before failover", () => {
  it("reports its defaults as assumptions", () => {
    const { assumptions } = parseValidScenario(cluster("n+1", "{restart: 10s}"));
    const assumed = assumptions.filter(({ preset }) => preset.startsWith("operations.restart"));
    expect(assumed.map(({ what, value }) => `${what} ${value}`)).toEqual([
      "failures.application.recovery.helps 90%",
      "failures.application.recovery.tries 3",
    ]);
  });

  it.each([
    ["restart", '"restart" is not one of failover, in-place'],
    ["{restart: 10s, tries: 0}", "recovery.tries"],
    ["{restart: 10s, helps: 200%}", "recovery.helps"],
    ["{tries: 2}", "recovery.restart: is missing"],
    ["{restart: 10s, trie: 2}", 'recovery.trie: unknown key; try "tries"'],
    ["[]", "recovery"],
  ])("rejects %s", (recovery, message) => {
    expect(listScenarioProblems(cluster("n+1", recovery)).join("\n")).toContain(message);
  });
});
