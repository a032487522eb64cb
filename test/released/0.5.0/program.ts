// A program of a user of 0.5.0. It uses the exports that 0.5.0 added, and the types of all results. Earlier programs run the rest.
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

// A plan from its targets, and the same designs under other targets and prices.
const constraints = { architectures: ["backup-and-restore"], repairContracts: ["four-hour"], settings: false };
assert.ok(hasim.plan({ rto: "48h", rpo: "2d", needs: { constraints } }).recommendation);
const evaluated: hasim.EvaluatedPlan = hasim.evaluatePlan({ needs: { constraints } }, { "objectives.rto": "4d" });
const changes: hasim.PlanChanges = {
  rto: "48h",
  rpo: "2d",
  availability: "99%",
  budget: "$90k/y",
  downtimeCost: "$500/h",
  dataLossCost: "$100/h",
  prices: "own-hardware",
};
const judged: hasim.JudgedDesign | null = evaluated.judge(changes);
assert.ok(judged);
judged satisfies hasim.WinningDesign;
judged satisfies { name: string; currency: string; totalCost: number; downtimePerYear: number; isCloseCall: boolean };
const map: hasim.DecisionMap | null | undefined = evaluated.plan(changes).map;
assert.ok(map);

// Failure episodes.
assert.equal(hasim.simulate({ architecture: "single" }, {}, { method: "episodes" }).choice?.asked, "episodes");

// Tables with headers of their own.
const toFile = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) });
const vms = toFile("vms.csv", "Name,Seats,CPUs,Memory (GB),Data (GB)\nweb,8,4,16,100\n");
const inventory = await hasim.parseCapacityFile(vms, { columns: "count=Seats" });
const offers = toFile("quotes.csv", "Name,Cores,Memory (GB),Ours\nsmall,16,128,$9000\n");
const quotes = await hasim.parseQuotesFile(offers, { columns: "price=Ours" });

// The recovery of a whole site.
const tiers: hasim.TierTable = await hasim.parseTiersFile(toFile("tiers.csv", "Tier,Match,RTO\nAll,*,24h\n"));
const timed = toFile("restores.csv", "VM,Size (GB),Duration\nweb-1,100,10m\n");
const restores: hasim.MeasuredRestores = await hasim.parseRestoresFile(timed);
const options: hasim.RecoveryPlanOptions = { tiers, restores, quotes, link: "1Gbit/s", memoryOvercommit: 1.2 };
const planned: hasim.RecoveryPlanResult = hasim.planSiteRecovery(inventory, { "objectives.rpo": "2d" }, options);
const recovery: hasim.SiteRecovery = planned.disasterRecovery;
assert.equal(recovery.tiers.length, 1);

// What a design buys.
export const countHours = ({ buys }: hasim.ClusterDesign): number => buys.ifStateful?.staffHours ?? buys.staffHours;
export const listPurchases = (spec: hasim.ClusterSpec): { staffHours: number; runningNodes?: number }[] =>
  hasim.ARCHITECTURES.map((architecture) => architecture.design(spec).buys);
