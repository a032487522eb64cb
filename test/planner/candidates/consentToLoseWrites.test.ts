import { describe, expect, it } from "vitest";
import { listUnacceptedRisks } from "../../../src/planner/judgment/designRisks.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

/** Lists the modes of replication in which a plan may recommend a pair that fails over by itself. */
function listAdmittedModes(needs: object, fields: object = {}): string[] {
  const constraints = { architectures: ["active-passive"], maxNodes: 2, ...needs.constraints };
  const text = JSON.stringify({ ...fields, needs: { ...needs, constraints } });
  const problem = createPlanProblem({ text, fileName: "needs.yaml", catalog: shippedCatalog });
  if ("problems" in problem) throw new Error(JSON.stringify(problem.problems));
  const modes = problem.space.candidates
    .filter((candidate) => !listUnacceptedRisks(candidate, problem.requirements).includes("async-failover"))
    .flatMap(({ changes }) => changes.replication?.mode ?? []);
  return [...new Set(modes)].sort();
}

const ALL_MODES = ["async", "semi-sync", "sync"];

describe("an automatic failover that can lose writes", () => {
  it.each([
    ["a price", { downtimeCost: "$500000/h" }, ["sync"]],
    ["a short RTO", { objectives: { rto: "5min" } }, ["sync"]],
    ["an RPO of zero", { objectives: { rpo: "0s" } }, ["sync"]],
    ["an RPO above zero", { objectives: { rpo: "1min" } }, ALL_MODES],
    ["a request for it", { constraints: { automaticSiteFailover: true } }, ALL_MODES],
  ])("between sites, given %s", (_, needs, modes) => {
    expect(listAdmittedModes({ survive: "site", ...needs })).toEqual(modes);
  });

  it.each([
    ["semi-sync", ["semi-sync", "sync"]],
    ["async", ALL_MODES],
  ])("is accepted up to the stated mode %s", (mode, modes) => {
    expect(listAdmittedModes({ survive: "site" }, { replication: { mode } })).toEqual(modes);
  });

  it.each([
    [{ rto: "10min" }, false],
    [{ rto: "10min", rpo: "15min" }, true],
  ])("within a site, takes an RPO if the platform can keep every write: %j", (objectives, isAdmitted) => {
    const modes = listAdmittedModes({ objectives, constraints: { platforms: ["proxmox"] } });
    expect(modes.includes("async")).toBe(isAdmitted);
  });
});
