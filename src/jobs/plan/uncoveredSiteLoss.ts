// Adds the expected cost of a lost site to a plan for a stack or an inventory that does not cover it.

import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import { catchInputProblems } from "../../input/diagnostics/inputError.js";
import { askInventoryRecovery, askStackRecovery } from "../../planner/recovery/createRecoveryPlan.js";
import { resolveRecoveryTerms } from "../../planner/recovery/recoveryTerms.js";
import { parseLocalRequest } from "../../planner/recovery/splitStackRequest.js";
import { estimateUncoveredLoss, leavesSiteLossOpen, withPlaceToSurvive } from "../../planner/recovery/uncoveredLoss.js";
import { parseStackPlanRequest } from "../../planner/stack/stackPlanRequest.js";
import type { UncoveredSiteLoss } from "../../results/uncoveredSiteLossSchema.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { hasOwnLossRate } from "../../study/siteLoss/expectedLoss.js";
import { splitInventoryRequest } from "./inventoryRequest.js";
import { type PlanInputs, parseRecoveryOptions, selectRecoveredMachines } from "./siteRecovery.js";

/** Returns a plan with `uncoveredSiteLoss`, if that applies. A site whose recovery cannot be modeled has none. */
export function addUncoveredSiteLoss<Plan extends { readonly uncoveredSiteLoss?: UncoveredSiteLoss }>(
  plan: Plan,
  inputs: PlanInputs,
): Plan {
  if (!leavesSiteLossOpen(inputs.scenario)) return plan;
  const { inventory } = inputs;
  const { loss } = catchInputProblems(() => ({
    loss: inventory ? estimateForInventory(inputs, inventory) : estimateForStack(inputs),
  })) as { readonly loss?: UncoveredSiteLoss | undefined };
  return loss ? { ...plan, uncoveredSiteLoss: loss } : plan;
}

const nameWidestPlace = ({ prices }: Scenario): LostPlace => (prices.name === "cloud" ? "region" : "site");

/** @throws InputError */
function estimateForInventory(inputs: PlanInputs, inventory: Inventory): UncoveredSiteLoss | undefined {
  const { recovery, ofRecovery } = splitInventoryRequest(inputs, inventory, false);
  // The plan for the hosts reports the flags of a recovery as unused, and its owned hosts are lost with the site.
  const overrides = filterOverrides(recovery.scenario.overrides ?? {}, (path) => !(path in ofRecovery));
  const stated = { ...recovery.scenario, overrides };
  const terms = resolveRecoveryTerms(stated, {});
  if ("problems" in terms) return undefined;
  const scenario = withPlaceToSurvive(stated, nameWidestPlace(terms.scenario));
  const asked = { ...recovery, scenario, recovery: { ...recovery.recovery, owned: undefined } };
  const machines = selectRecoveredMachines(asked, inventory);
  const question = askInventoryRecovery(machines.inventory, parseRecoveryOptions(asked).request, machines.scenario);
  return "problems" in question ? undefined : estimateUncoveredLoss(question, question.terms.scenario.downtimeCost);
}

/** @throws InputError */
function estimateForStack(inputs: PlanInputs): UncoveredSiteLoss | undefined {
  const stated = parseStackPlanRequest(inputs.scenario);
  if ("problems" in stated) return undefined;
  const { scenario, stack, clusters } = stated.today;
  const sites = [...stack.sites, ...clusters.flatMap((cluster) => cluster?.scenario.spec.sites ?? [])];
  if (hasOwnLossRate(sites)) return undefined;
  const place = nameWidestPlace(scenario);
  const local = parseLocalRequest(inputs.scenario, place);
  if ("problems" in local) return undefined;
  const { request } = parseRecoveryOptions(inputs);
  const question = askStackRecovery(withPlaceToSurvive(inputs.scenario, place), local.asked, local.today, request);
  const curve = stack.members.some(({ downtimeCost }) => downtimeCost) ? undefined : scenario.downtimeCost;
  return "problems" in question ? undefined : estimateUncoveredLoss(question, curve);
}
