import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import { compareDesigns } from "../../../src/study/compare/compareDesigns.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

function evaluate(text: string, method: "exact" | "crude"): RunResult {
  return evaluateLongRun(text, { method });
}

const never =
  "node: {failures: {hardware: {mtbf: 1000000000y, mttr: 1h}}}\ndetection: immediate\nfailover: immediate\ncoverage: 100%";
const fails = (life: string, repair: string) =>
  `mtbf: {exponential: ${life}}, mttr: {exponential: ${repair}}, detection: immediate, restart: immediate`;

describe("failure domains", () => {
  it("nest: a server works while its rack, room and power feed all do, each independently", { tags: "deep" }, () => {
    const text = `architecture: single
nodes: 1
${never}
sites:
  - name: room
    kind: room
    ${fails("1000h", "20h").replaceAll(", ", "\n    ")}
    inside:
      - {name: feed, kind: power, ${fails("500h", "5h")}, inside: [{name: rack, kind: rack, nodes: 1, ${fails("200h", "10h")}}]}
`;
    const up = (life: number, repair: number) => life / (life + repair);
    const { unavailability, downtimeByOrigin } = evaluate(text, "exact");
    expect(unavailability.mean! / (1 - up(1000, 20) * up(500, 5) * up(200, 10))).toBeCloseTo(1, 8);
    expect(Object.keys(downtimeByOrigin).sort()).toEqual(["hardware", "power", "rack", "room"]);
    expect(downtimeByOrigin.hardware!.mean).toBeLessThan(1);
  });

  const zones = (nodes: number) => `architecture: active-active
nodes: ${3 * nodes}
service: {need: ${2 * nodes}}
${never}
sites:
${["a", "b", "c"].map((name) => `  - {name: ${name}, kind: zone, nodes: ${nodes}, ${fails("300h", "10h")}}`).join("\n")}
`;

  it.each([1, 2])("a service across three zones of %i nodes is down while two zones are", (nodes) => {
    const q = 10 / 310;
    const { unavailability } = evaluate(zones(nodes), "exact");
    expect(unavailability.mean! / (3 * q * q * (1 - q) + q ** 3)).toBeCloseTo(1, 8);
  });

  it("the simulation's confidence interval contains the exact value", () => {
    const exact = evaluate(zones(1), "exact").unavailability.mean!;
    const { low, high } = evaluate(zones(1), "crude").unavailability;
    expect(low).toBeLessThan(exact);
    expect(high).toBeGreaterThan(exact);
  });

  /*
   * One node is repaired at rate m while its site is up. The site fails at rate d and returns at rate b. If it is only
   * unreachable, the repair restarts afterwards, which changes nothing as it is memoryless. The states are up, broken,
   * site down with a healthy node, and site down with a broken node. If the site is destroyed, the node returns healthy
   * in both cases.
   */
  it.each([false, true])(
    "a node that was broken when its site failed is still broken afterwards, unless the site was destroyed (%s)",
    (destroys) => {
      const text = `architecture: single
nodes: 1
node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: {exponential: 20h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites: [{name: s, nodes: 1, destroys: ${destroys}, ${fails("150h", "30h")}}]
`;
      const l = 1 / 100;
      const m = 1 / 20;
      const d = 1 / 150;
      const b = 1 / 30;
      // p(broken) with p(up) = 1: l·up (+ b·darkBroken) = (m + d)·broken, b·darkBroken = d·broken.
      const broken = destroys ? l / (m + d) : l / m;
      const darkBroken = (d * broken) / b;
      const darkUp = d / b;
      const known = (broken + darkBroken + darkUp) / (1 + broken + darkBroken + darkUp);
      expect(evaluate(text, "exact").unavailability.mean! / known).toBeCloseTo(1, 9);
    },
  );

  it("a comparison warns that a design without sites is spared the losses of the sites that another describes", {
    tags: "deep",
  }, () => {
    const of = (name: string, more = "") => {
      const found = buildDesignFromScenario(
        parseValidScenario(`architecture: ${name}\nnodes: 4\nstate: stateless\n${more}`),
      );
      if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
      return found;
    };
    const contenders = [of("active-passive"), of("hot-standby", "sites: [{name: a, nodes: 2}, {name: b, nodes: 2}]")];
    const { results } = compareDesigns(contenders, { ...DEFAULT_RUN_OPTIONS, maxEvents: 2000 });
    const codes = results.map(({ warnings }) => warnings.map(({ code }) => code));
    expect(codes[0]).toContain("spared-the-site");
    expect(codes[1]).not.toContain("spared-the-site");
  });

  it("a site's crews work only at that site", () => {
    const text = (crews: string) => `architecture: active-active
nodes: 2
service: {need: 1}
node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: {exponential: 50h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites: [{name: a, nodes: 1, fails: false${crews}}, {name: b, nodes: 1, fails: false${crews}}]
`;
    const q = 50 / 150;
    expect(evaluate(text(", crews: 1"), "exact").unavailability.mean! / (q * q)).toBeCloseTo(1, 9);
    // One crew for both is the machine repair model: p2/p0 = 2·ρ².
    const rho = 0.5;
    const both = (2 * rho * rho) / (1 + 2 * rho + 2 * rho * rho);
    expect(evaluate(text(""), "exact").unavailability.mean! / both).toBeCloseTo(1, 9);
  });
});

it("sites without node counts report only that error", () => {
  expect(listScenarioProblems("architecture: active-active\nsites: [Berlin, München]\n")).toEqual([
    expect.stringContaining("sites[0].nodes: is missing"),
    expect.stringContaining("sites[1].nodes: is missing"),
  ]);
});
