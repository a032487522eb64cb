// A program of a user of 0.7.0, which added no export. It uses the new inputs, and the types of all results. Earlier programs run the rest.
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

// A verdict for each cause of failure.
const pair = { architecture: "active-passive", objectives: { rto: "2d,storage=any" } };
assert.ok(hasim.simulate(pair, {}, { method: "episodes" }).failureTable?.some(({ cause }) => cause === "node"));

// A question with the terms of its purchase.
const services = [{ demand: "1000/s", capacityPerNode: "500/s" }];
const question = { scope: "cluster", needs: { services }, purchase: { host: "price=$5k", horizon: "1y" } };
assert.ok(hasim.capacity(question).purchase);

// The designs for the hosts of an inventory.
const bytes = new TextEncoder().encode("Name,CPUs,Memory (GB),Disk (GB)\nweb,4,16,100\n");
const inventory = await hasim.parseCapacityFile({ name: "vms.csv", bytes });
const terms: hasim.PurchaseOptions = { host: "cores=16,memory=128GB,price=$9k", arrayPrice: "$45k", witness: "node" };
assert.ok(hasim.planPurchase(inventory, { "objectives.rto": "1h" }, terms).purchase?.designs);
