import { describe, expect, it } from "vitest";
import { problems, scenario } from "../../scenario/catalogue.js";
import { solvedLevels } from "../../solvers/solvedLevels.js";

const cluster = (design: string, recovery: string, repair = "10h") => `architecture: ${design}
nodes: ${design === "quorum" ? 3 : 2}
node: {failures: {application: {life: {exponential: 200h}, detection: {exponential: 6min}, repair: {exponential: ${repair}}, recovery: ${recovery}}}}
takeover: {exponential: 30min}
coverage: 90%
manualRecovery: {exponential: 5h}
crews: 1
`;

/** Figures of two texts, which must be the same to the digits that solving leaves. */
function expectSame(one: string, other: string): void {
  const [a, b] = [solvedLevels(one), solvedLevels(other)];
  expect(a.down).toBeGreaterThan(0);
  for (const name of Object.keys(a)) expect(Math.abs(a[name]! - b[name]!), name).toBeLessThanOrEqual(1e-9 * a[name]!);
}

describe.each(["active-passive", "active-active", "n+1", "quorum"])("a restart first, in %s,", (design) => {
  it("that always helps is a repair in place", () => {
    const restarts = cluster(design, "{restart: {exponential: 2h}, tries: 3, helps: 100%}");
    expectSame(restarts, cluster(design, "in-place", "2h").replace("recovery", "crew: false, recovery"));
  });

  it("that never helps and takes no time is a failover", () => {
    expectSame(cluster(design, "{restart: immediate, tries: 2, helps: 0%}"), cluster(design, "failover"));
  });

  it("may be written as one thing after another", () => {
    expectSame(
      cluster(design, "{restart: {exponential: 1h}, tries: 2, helps: 50%}"),
      cluster(
        design,
        "[{restart: {exponential: 1h}, tries: 1, helps: 50%}, {restart: {exponential: 1h}, tries: 1, helps: 50%}]",
      ),
    );
  });
});

describe("a restart first", () => {
  it("says what it assumes", () => {
    const { assumptions } = scenario(cluster("n+1", "{restart: 10s}"));
    const told = assumptions.filter(({ preset }) => preset.startsWith("operations.restart"));
    expect(told.map(({ what, value }) => `${what} ${value}`)).toEqual([
      "failures.application.recovery.helps 90 %",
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
  ])("that cannot be: %s", (recovery, says) => {
    expect(problems(cluster("n+1", recovery)).join("\n")).toContain(says);
  });
});
