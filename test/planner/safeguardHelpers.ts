import { expect } from "vitest";
import { simulate } from "../../src/index.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { exportCandidateScenario } from "../../src/planner/designs/exportScenario.js";
import { type ExcludedDesign, generateCandidates } from "../../src/planner/designs/generateCandidates.js";
import type { PlanCandidate } from "../../src/planner/designs/planCandidate.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import type { ScenarioFields } from "../../src/scenario/scenarioFields.js";
import { listInfrastructureCosts } from "../../src/study/cost/annualCost.js";
import { shippedCatalog } from "../scenario/fixtures.js";

/** A candidate, with the scenario that `--out` would write for it. */
export interface ExportedCandidate extends PlanCandidate {
  readonly out: ScenarioFields;
}

/** Lists the candidates of a request without evaluating any. */
export function listExportedCandidates(
  text: string,
  overrides: ScenarioOverrides = {},
): { candidates: ExportedCandidate[]; unfit: ExcludedDesign[] } {
  const context = parsePlanRequest({ text, fileName: "x.yaml", catalog: shippedCatalog, overrides });
  if ("problems" in context) throw new Error(context.problems.map(formatInputError).join("\n"));
  const { candidates, unfit } = generateCandidates(context);
  return {
    candidates: candidates.map((candidate) => ({ ...candidate, out: exportCandidateScenario(context, candidate) })),
    unfit,
  };
}

/** Asserts that a stateful candidate has all three safeguards in its scenario, and pays for them. */
export function expectSafeguards({ id, scenario, design, safeguards, out }: ExportedCandidate): void {
  const paid = listInfrastructureCosts(scenario, design).map(({ item }) => item);
  expect(safeguards.waived, id).toEqual([]);
  expect(out.backup, id).toHaveProperty("success");
  expect(paid, id).toEqual(expect.arrayContaining(["dataStorage", "backupStorage"]));
  if (scenario.spec.quorum?.witness) expect(paid, id).toContain("witness");
  if (scenario.spec.fencing && scenario.architecture !== "quorum") expect(paid, id).toContain("fencing");
  if (design.recoveryPoint === "shared" && !scenario.platform) expect(out, id).toHaveProperty("storage");
}

/** Designs whose nodes do not vote among themselves, so that a scenario cannot give them a `network:`. */
const WITHOUT_NETWORK = ["orchestrated", "training", "pilot-light", "warm-standby", "hot-standby"];
/** Warnings that say that a safeguard is missing. */
const UNSAFE = ["no-copy", "pair-partition-not-modelled", "two-nodes-alone", "platform-does-not-fence"];
const SHORT_RUN = { method: "crude", maxEvents: 4000, mttfEvents: 100 } as const;

/**
 * Simulates a scenario with frequent partitions and link failures. Returns the split brains per year and the warnings.
 */
export function runWithPartitions(out: ScenarioFields): { splitBrains: number; warnings: string[] } {
  const nodes = Number(out.nodes);
  const hasNetwork = nodes > 1 && !WITHOUT_NETWORK.includes(String(out.architecture));
  const network = {
    racks: [
      { name: "a", nodes: 1 },
      { name: "b", nodes: nodes - 1 },
    ],
    link: { mtbf: "20d" },
    partitions: [{ kind: "one", mtbf: "20d" }, ...(nodes > 2 ? [{ kind: "majority", mtbf: "20d" }] : [])],
  };
  const scenario = { ...out, environment: "none", objectives: undefined, ...(hasNetwork && { network }) };
  const { splitBrain, warnings } = simulate(JSON.stringify(scenario), {}, SHORT_RUN);
  return { splitBrains: splitBrain.incidentsPerYear.mean ?? 0, warnings: warnings.map(({ code }) => code) };
}

const checked = new Set<string>();

/** Asserts that network faults cause no split brain in a design, and that no warning names a missing safeguard. */
export function expectOneWriter({ id, out }: ExportedCandidate): void {
  const { architecture, nodes, quorum, fencing, platform, failover: time, detection } = out;
  const failover = JSON.stringify([architecture, nodes, quorum, fencing, platform, time, detection]);
  if (checked.has(failover)) return;
  checked.add(failover);
  const { splitBrains, warnings } = runWithPartitions(out);
  expect(splitBrains, id).toBe(0);
  expect(
    warnings.filter((code) => UNSAFE.includes(code)),
    id,
  ).toEqual([]);
}
