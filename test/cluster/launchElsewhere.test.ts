import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../src/input/units/timeConstants.js";
import { runHasim } from "../cli/runCli.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";

const cluster = (autoscaling: string, sites: string, nodes = 2, need = 2) => `architecture: active-active
nodes: ${nodes}
state: stateless
service: {need: ${need}}
mtbf: 1000000y
detection: immediate
failover: immediate
coverage: 100%
autoscaling: {${autoscaling}}
sites: [${sites}]
`;
const failing = (name: string, kind = "zone", mtbf = "1y") =>
  `{name: ${name}, kind: ${kind}, nodes: 1, mtbf: ${mtbf}, mttr: {exponential: 3h}, restart: 0s}`;
const SAFE = "{name: safe, kind: zone, nodes: 1, fails: false}";
const TIMES = "launch: {exponential: 3min}, retry: {exponential: 10min}";
const solveDowntime = (text: string) => evaluateLongRun(text, { method: "exact" }).downtimePerYear.mean!;

describe("autoscaling during a zone outage", () => {
  it.each([0, 0.3, 0.95])("races the zone's return, with capacityError %d", (error) => {
    const zone = 1 / (3 * HOUR);
    const launch = 1 / 180;
    const retry = 1 / 600;
    const outage = (1 + (launch * error) / (zone + retry * (1 - error))) / (zone + launch);
    const expected = (outage * YEAR) / (YEAR + 3 * HOUR);
    const text = cluster(`${TIMES}, capacityError: ${100 * error}%`, `${failing("a")}, ${SAFE}`);
    expect(solveDowntime(text) / expected).toBeCloseTo(1, 3);
    const { mean, low, high } = evaluateLongRun(text, { method: "crude", replications: 500 }).downtimePerYear;
    expect(Math.abs(mean! - expected)).toBeLessThan(high! - low!);
  });

  it("refuses each of a zone's launches independently", () => {
    const sites = `${failing("a").replace("nodes: 1", "nodes: 2").replace("3h", "100d")}, ${SAFE}`;
    const text = cluster("launch: 3min, retry: 10min, capacityError: 50%", sites, 3);
    // One new node is enough, so an attempt fails with probability 1/4.
    const outages = YEAR / (YEAR + 2400 * HOUR);
    expect(solveDowntime(text) / (outages * (180 + 600 / 3))).toBeCloseTo(1, 2);
  });

  it("loses the new nodes with the zone that they were launched in", () => {
    const text = cluster(
      "launch: 0.01s, capacityError: 0%",
      `${failing("a", "zone", "9h")}, ${failing("b", "zone", "9h")}`,
    );
    expect(solveDowntime(text) / YEAR).toBeCloseTo(1 / 16, 4);
  });

  it("launches nothing in another region, and says so", () => {
    const text = cluster(TIMES, `${failing("a", "region")}, ${SAFE.replace("zone", "region")}`);
    const { downtimePerYear, warnings } = evaluateLongRun(text, { method: "exact" });
    expect(downtimePerYear.mean! / (3 * HOUR)).toBeCloseTo(1, 2);
    expect(warnings.map(({ code }) => code)).toContain("no-launch-while-domain-lost");
  });

  it.each([
    ['"zone:a"', "down for 3m,"],
    ['["zone:a", "zone:safe"]', "down for 3h,"],
  ])("in an experiment on %s", async (target, verdict) => {
    const experiment = `experiment: {faults: [{at: 1min, kind: zoneDown, target: ${target}, for: 3h}]}`;
    const text = cluster("launch: 3min, capacityError: 0%", `${failing("a")}, ${SAFE}`) + experiment;
    expect((await runHasim(["drill", "s.yaml"], { "s.yaml": text })).stdout).toContain(verdict);
  });
});
