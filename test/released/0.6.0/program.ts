// A program of a user of 0.6.0. It uses the exports that 0.6.0 added, and the types of all results. Earlier programs run the rest.
import assert from "node:assert/strict";
import * as hasim from "hasim";
import type * as then from "./types.js";

// Each result can still be read as it could then.
type Fits<Current extends Earlier, Earlier> = Current;
export type Results = [
  Fits<Awaited<ReturnType<typeof hasim.simulate>>, then.RunResult>,
  Fits<Awaited<ReturnType<typeof hasim.solve>>, then.RunResult>,
  Fits<Awaited<ReturnType<typeof hasim.compare>>, then.ComparisonResult>,
  Fits<Awaited<ReturnType<typeof hasim.stack>>, then.StackResult>,
  Fits<Awaited<ReturnType<typeof hasim.plan>>, then.PlanResult>,
  Fits<Awaited<ReturnType<typeof hasim.planStack>>, then.StackPlanResult>,
  Fits<Awaited<ReturnType<typeof hasim.compareStacks>>, then.StackComparisonResult>,
  Fits<Awaited<ReturnType<typeof hasim.drill>>, then.PlatformDrillResult>,
  Fits<Awaited<ReturnType<typeof hasim.verify>>, then.ExpectedMetricCheck[]>,
  Fits<Awaited<ReturnType<typeof hasim.check>>, then.Problem[]>,
  Fits<Awaited<ReturnType<typeof hasim.importFiles>>, then.ImportResult>,
  Fits<Awaited<ReturnType<typeof hasim.reviewFiles>>, then.ConfigReview>,
  Fits<Awaited<ReturnType<typeof hasim.reviewRepository>>, then.ConfigReview>,
  Fits<Awaited<ReturnType<typeof hasim.fit>>, then.OutageHistoryFitResult>,
  Fits<Awaited<ReturnType<typeof hasim.trace>>, then.SimulationEventTrace>,
  Fits<Awaited<ReturnType<typeof hasim.importSlo>>, then.ImportedSlo>,
  Fits<Awaited<ReturnType<typeof hasim.planPurchase>>, then.InventoryCapacityResult>,
  Fits<Awaited<ReturnType<typeof hasim.planSiteRecovery>>, then.RecoveryPlanResult>,
  Fits<Awaited<ReturnType<typeof hasim.parseTiersFile>>, then.parseTiersFileResult>,
  Fits<Awaited<ReturnType<typeof hasim.parseRestoresFile>>, then.parseRestoresFileResult>,
  Fits<ReturnType<hasim.EvaluatedPlan["plan"]>, then.PlanResult>,
  Fits<hasim.SweepResult, then.SweepResult>,
  Fits<hasim.CapacityPlanResult, then.CapacityPlanResult>,
  Fits<hasim.PoolCapacityResult, then.PoolCapacityResult>,
];

// A run with other plausible defaults.
const options: hasim.SimulateOptions = { method: "episodes", varyDefaults: true };
assert.ok(hasim.simulate({ architecture: "single", restartTime: "1min" }, {}, options).downtimeRange);

// The recovery of a whole site from ransomware, without the plans for other defaults.
const bytes = new TextEncoder().encode("Name,CPUs,Memory (GB),Disk (GB)\nweb,4,16,100\n");
const inventory = await hasim.parseCapacityFile({ name: "vms.csv", bytes });
const overrides = { "objectives.rto": "30d", "needs.survive": "site,ransomware" };
assert.ok(hasim.planSiteRecovery(inventory, overrides, { varyDefaults: false }).disasterRecovery.ransomware);

// A design of one's own states no staff hours.
export const buys: hasim.ClusterDesign["buys"] = { clusteredNodes: 0, loadBalancers: 0, dataCopies: 1, backup: false };
