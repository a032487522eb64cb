// @module-tag deep
import { describe, expect, it } from "vitest";
import { simulate, solve } from "../../src/index.js";
import type { RunResult } from "../../src/results/runResult.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";

includeVariedDefaults();

const PAIR = `architecture: active-passive
nodes: 2
node: {failures: {crash: {mtbf: 1y, mttr: {exponential: 30min}}}}
detection: immediate
failover: immediate
`;
const ZONES = "sites: [{name: a, kind: zone, nodes: 1}, {name: b, kind: zone, nodes: 1}]\n";

const quickRun = (text: string): RunResult => simulate(text, {}, { method: "crude", replications: 2, mttfEvents: 1 });
const assumed = (text: string): string[] => quickRun(text).assumptions.map(({ what }) => what);

describe("a default that affects a result is listed among its assumptions", () => {
  it.each([
    ["takeoverFailed", PAIR, `${PAIR}takeoverFailed: goes back`],
    ["survivorsFailWhileDown", PAIR, `${PAIR}survivorsFailWhileDown: true`],
    ["failures.crash.crew", PAIR, PAIR.replace("mtbf:", "crew: true, mtbf:")],
    ["site.destroys", PAIR + ZONES, PAIR + ZONES.replaceAll("nodes", "destroys: false, nodes")],
    ["commonCause.perNode", `${PAIR}commonCause: {every: 5y}`, `${PAIR}commonCause: {every: 5y, perNode: 100%}`],
    ["autoscaling.whileDomainLost", `${PAIR + ZONES}autoscaling: {capacityError: 0%}`, `${PAIR}autoscaling: {}`],
  ])("%s", (what, silent, stated) => {
    expect(assumed(silent)).toContain(what);
    expect(assumed(stated)).not.toContain(what);
  });

  it("takeoverFailed is not listed where no failover can fail", () => {
    expect(assumed(`${PAIR}coverage: 100%`)).not.toContain("takeoverFailed");
    expect(assumed("architecture: single")).not.toContain("takeoverFailed");
  });

  it("the result says how much takeoverFailed matters", async () => {
    const { defaultsThatMatter }: RunResult = JSON.parse(
      (await runHasim(["solve", "s.yaml", "--json"], { "s.yaml": PAIR })).stdout,
    );
    const [waits, goesBack] = [`${PAIR}takeoverFailed: waits for a person`, PAIR].map(
      (text) => solve(text).unavailability.mean!,
    );
    expect(defaultsThatMatter.find(({ what }) => what === "takeoverFailed")?.factor).toBeCloseTo(waits! / goesBack!, 6);
  });
});
