import { expect, it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import { buildCandidate } from "../../../src/planner/designs/buildCandidate.js";
import { NO_CHANGE_DESIGN_CHOICE } from "../../../src/planner/designs/choices/designChoice.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { listInfrastructureItems } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { findCoordinatorLayout } from "../../../src/study/platform/coordinatorLayout.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";

function buildActivePassive(platform: string, nodes: number, needs = "") {
  const text = `platform: ${platform}\nneeds: {objectives: {rto: 5m}, ${needs}}`;
  const context = parsePlanRequest({ text, fileName: "plan.yaml", catalog: shippedCatalog });
  return buildCandidate(context, findArchitecture("active-passive"), nodes, NO_CHANGE_DESIGN_CHOICE);
}

const countWitnesses = ({ scenario, design }): number =>
  listInfrastructureItems(scenario, design).find(({ name }) => name === "witness")?.quantity ?? 0;

it.each([
  ["patroni", 2, "", "node-1 node-2 elsewhere", 1],
  ["patroni", 3, "", "node-1 node-2 node-3", 0],
  ["patroni", 4, "", "node-1 node-2 node-3 node-4 elsewhere", 1],
  ["patroni", 2, "sites: {third: false}", "node-1 node-2 node-2", 0],
  ["patroni", 3, "safeguards: {waive: [fencing]}", "elsewhere elsewhere elsewhere", 3],
  ["{name: patroni, settings: {dcsMembers: 3}}", 4, "", "node-2 node-4 elsewhere", 1],
  ["{name: patroni, settings: {dcsMembers: 5}}", 2, "", "node-1 node-2 elsewhere elsewhere elsewhere", 3],
  ["{name: patroni, coordinatorsIn: elsewhere}", 2, "", "elsewhere", 3],
  ["pg-auto-failover", 3, "", "elsewhere", 1],
  ["orchestrator", 2, "", "node-1 node-2 elsewhere", 1],
  ["{name: vault, settings: {storage: consul}}", 3, "", "node-1 node-2 node-3", 0],
])(
  "a plan for %s on %i nodes (%s) has its coordinators in %s, and bills %i",
  (platform, nodes, needs, places, billed) => {
    const candidate = buildActivePassive(platform, nodes, needs);
    expect(candidate.scenario.platform.coordinatorsIn.join(" ")).toBe(places);
    expect([countWitnesses(candidate), findCoordinatorLayout(candidate).machines]).toEqual([billed, billed]);
  },
);

it.each(["cloudnativepg", "haproxy", "{name: patroni, settings: {store: kubernetes}}"])(
  "a plan neither places nor prices the shared coordinators of %s",
  (platform) => {
    const candidate = buildActivePassive(platform, 3);
    expect(candidate.scenario.platform.coordinatorsIn).toBeUndefined();
    expect([countWitnesses(candidate), findCoordinatorLayout(candidate).machines]).toEqual([0, null]);
  },
);

it.each([
  ["patroni", 0],
  ["{name: patroni, coordinatorsIn: nodes}", 0],
  ["{name: patroni, coordinatorsIn: [node-1, node-2, elsewhere]}", 1],
  ["{name: patroni, coordinatorsIn: elsewhere}", 3],
  ["{name: cloudnativepg, coordinatorsIn: elsewhere}", 0],
])("a pair on %s pays for %i machines", (platform, billed) => {
  expect(countWitnesses(buildDesignFromScenario(parseValidScenario(`nodes: 2\nplatform: ${platform}`)))).toBe(billed);
});
