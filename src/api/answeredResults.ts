// The results of the jobs as the library returns them. Each opens with `answer`.

import type * as Capacity from "../results/capacityResultSchema.js";
import type * as Comparison from "../results/comparisonResultSchema.js";
import type * as Drill from "../results/drillResult.js";
import type * as Inventory from "../results/inventoryCapacityResultSchema.js";
import type * as Plan from "../results/planResultSchema.js";
import type * as Pool from "../results/poolCapacityResultSchema.js";
import type * as Recovery from "../results/recoveryPlanResultSchema.js";
import type * as Run from "../results/runResult.js";
import type * as Stack from "../results/serviceStackResult.js";
import type { Answered } from "../results/shortAnswerSchema.js";
import type * as StackPlan from "../results/stackPlanResultSchema.js";

/** The result of `simulate` and `solve`. `hasim schema result` documents each key. */
export type RunResult = Answered<Run.RunResult>;
/** The result of `stack`. `hasim schema stack` documents each key. */
export type StackResult = Answered<Stack.StackResult>;
/** The result of `compare`. `hasim schema compare` documents each key. */
export type ComparisonResult = Answered<Comparison.ComparisonResult>;
/** The result of `compareStacks`. `hasim schema stack-compare` documents each key. */
export type StackComparisonResult = Answered<Comparison.StackComparisonResult>;
/** The result of `plan`. `hasim schema plan` documents each key. */
export type PlanResult = Answered<Plan.PlanResult>;
/** The result of `planStack`. `hasim schema stack-plan` documents each key. */
export type StackPlanResult = Answered<StackPlan.StackPlanResult>;
/** The result of `planSiteRecovery`. `hasim schema recovery-plan` documents each key. */
export type RecoveryPlanResult = Answered<Recovery.RecoveryPlanResult>;
/** The result of `capacity` for a load. `hasim schema capacity` documents each key. */
export type CapacityPlanResult = Answered<Capacity.CapacityPlanResult>;
/** The result of `capacity` for a stack with pools. `hasim schema pool-capacity` documents each key. */
export type PoolCapacityResult = Answered<Pool.PoolCapacityResult>;
/** The result of `planPurchase`. `hasim schema inventory-capacity` documents each key. */
export type InventoryCapacityResult = Answered<Inventory.InventoryCapacityResult>;
/** The result of `drill`. `hasim schema drill` documents each key. */
export type PlatformDrillResult = Answered<Drill.PlatformDrillResult>;
