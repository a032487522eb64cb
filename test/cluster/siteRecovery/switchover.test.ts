import { describe, expect, it } from "vitest";
import { isClusterModel } from "../../../src/cluster/clusterModel.js";
import { withInvariantChecks } from "../../../src/cluster/invariants.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { listPreEvaluationWarnings } from "../../../src/study/warnings/resultWarnings.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

function build(architecture: string, nodes: number, kind: string, more = "") {
  const built = buildDesignFromScenario(
    parseValidScenario(`architecture: ${architecture}\nnodes: ${nodes}\nmtbf: 1e6y\n${more}
maintenance: [{kind: ${kind}, every: 6 months, takes: 10min, moves: 162s}]`),
  );
  if (!("design" in built)) throw new Error("no design");
  return built;
}

describe("maintenance with a switchover time", () => {
  const sites = (nodes: number) =>
    `sites: [{name: a, nodes: ${nodes / 2}, fails: false}, {name: b, nodes: ${nodes / 2}, fails: false}]\n`;

  it.each<[architecture: string, nodes: number, kind: string, need: number, moves: number]>([
    ["hot-standby", 2, "failoverTest", 1, 2],
    ["pilot-light", 2, "patching", 1, 2],
    ["warm-standby", 4, "failoverTest", 1, 2],
    ["hot-standby", 4, "patching", 2, 2],
    ["hot-standby", 4, "patching", 1, 0],
  ])("%s, %i nodes, %s, need %i: the service moves %i times a year", (architecture, nodes, kind, need, moves) => {
    const { scenario, design } = build(architecture, nodes, kind, `${sites(nodes)}service: {need: ${need}}`);
    const { model } = design;
    if (!isClusterModel(model)) throw new Error("no cluster");
    const options = { ...DEFAULT_RUN_OPTIONS, method: "crude", maxEvents: 5000, mttfEvents: 0 } as const;
    const checked = { ...design, model: withInvariantChecks(model) };
    const { mean } = evaluateDesign({ ...scenario, horizon: 10 * YEAR }, checked, options).unavailability;
    // Ten years may hold one round more or less than twenty.
    expect(Math.abs((mean ?? 0) * YEAR - moves * 162)).toBeLessThanOrEqual((moves * 162) / 20);
  });

  it("warns if there is no standby to move to", () => {
    const { scenario, design } = build("active-active", 3, "patching");
    expect(listPreEvaluationWarnings(scenario, design).map(({ code }) => code)).toContain("setting-without-effect");
  });
});
