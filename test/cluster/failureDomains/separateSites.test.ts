import { describe, expect, it } from "vitest";
import { listInfrastructureCosts } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const NEVER = "{exponential: 1000000000y}";
const places = (kind: string, nodes: readonly number[], more = "") =>
  `nodes: ${nodes.reduce((a, b) => a + b)}\nsites: [${nodes.map((n, i) => `{name: s${i}, kind: ${kind}, nodes: ${n}, ${more}}`)}]\n`;
const failing = (life: string) =>
  `node: {failures: {hardware: {mtbf: ${life}, mttr: {exponential: 1h}, detection: 2s}}}\nfailover: 10s\ncoverage: 100%\n`;
const solve = (text: string) => evaluateLongRun(text, { method: "exact" });

/** Returns the downtime per loss of the active node or site, if each is lost once in 1,000 years. */
const secondsPerLoss = (text: string): number => 1000 * solve(text).downtimePerYear.mean!;

describe("a cluster in separate sites", () => {
  it.each([
    ["zone", [1, 1], 2 + 10],
    ["region", [1, 1], 2 + 10 + 60],
    ["site", [1, 1], 2 + 10 + 60],
    ["region", [2, 1], 2 + 10],
  ])("redirects clients after a node failure only if the service leaves the site: %s %j", (kind, nodes, seconds) => {
    const text = `architecture: active-passive\n${failing("1000y")}${places(kind, nodes, "fails: false")}`;
    expect(secondsPerLoss(text)).toBeCloseTo(seconds, 1);
  });

  it.each([
    ["a stateless service", "state: stateless", "", 90 + 10 + 60],
    ["an operator's decision", "", "", 90 + 45 * 60 + 10 + 60],
    ["stated times", "", "detection: 5s, redirect: 0s", 5 + 10],
  ])("takes the site's times after the loss of one: %s", (_, state, stated, seconds) => {
    const sites = places("region", [1, 1], `mtbf: 1000y, mttr: {exponential: 5h}, ${stated}`);
    const text = `architecture: active-passive\n${state}\n${failing(NEVER)}${sites}`;
    // A region that returns early shortens the outage only after the loss is declared.
    expect(secondsPerLoss(text) / seconds).toBeCloseTo(1, 2);
  });

  it("depends on the witness during a short loss of a site, but not for weeks", () => {
    const witness = "quorum: {policy: majority, witness: {kind: cloud, mtbf: 10d, mttr: {exponential: 1h}}}\n";
    const witnessHoursPerYear = (days: number): number => {
      const sites = places("site", [1, 1], `mtbf: 1y, mttr: {exponential: ${days}d}`);
      const text = `architecture: active-passive\n${witness}${failing(NEVER)}${sites}`;
      return (
        (evaluateLongRun(text, { method: "crude", replications: 1000 }).downtimeByOrigin.witness?.mean ?? 0) / 3600
      );
    };
    // Either of two sites is away for five days a year, in which the witness fails 0.5 times for an hour.
    // About 1,000 such outages give a standard error of 6%.
    expect(Math.abs(witnessHoursPerYear(5) - 2 * 0.5)).toBeLessThan(0.25);
    expect(witnessHoursPerYear(30)).toBeLessThan(0.05);
  });

  it("replicates asynchronously, or else warns that it shares storage", { tags: "deep" }, () => {
    const parse = (architecture: string) =>
      `architecture: ${architecture}\n${failing("1y")}${places("region", [1, 1])}`;
    expect(parseValidScenario(parse("active-passive")).spec.replication?.lag?.mean).toBe(1);
    expect(solve(parse("active-active")).warnings.map(({ code }) => code)).toContain("shared-storage-across-sites");
  });

  it.each([
    ["own-hardware", 2 * 3600 + 4000 + 612 + 100 * (60 + 20)],
    ["cloud", 2150 + 612 + 100 * (60 + 20)],
  ])("pays the same for its second site whatever the architecture: %s", (prices, expected) => {
    const cost = (architecture: string, kind: string): number => {
      const text = `architecture: ${architecture}\nstate: stateless\nprices: ${prices}\n${places(kind, [2, 2])}`;
      const built = buildDesignFromScenario(parseValidScenario(text));
      if ("validationErrors" in built) throw new Error(built.validationErrors[0]!.message);
      return listInfrastructureCosts(built.scenario, built.design).reduce(
        (sum, { costPerYear }) => sum + costPerYear,
        0,
      );
    };
    // A standby site is priced as a place of recovery.
    for (const architecture of ["active-passive", "active-active", "quorum", "multi-site"])
      expect(cost(architecture, "region") - cost(architecture, "room")).toBeCloseTo(expected, 6);
  });
});

describe("a quorum", () => {
  it.each([
    [[2, 1], true],
    [[1, 1, 1], false],
    [[3], false],
  ])("is warned about a rack that holds its majority: %j", (nodes, isWarned) => {
    const text = `architecture: quorum\n${failing("1y")}${places("rack", nodes)}`;
    const { warnings } = evaluateLongRun(text, { method: "crude", replications: 2 });
    expect(warnings.some(({ code }) => code === "majority-in-one-domain")).toBe(isWarned);
  });
});
