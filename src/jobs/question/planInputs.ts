import { catchInputProblems, createInputError } from "../../input/diagnostics/inputError.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import type { PlanInputs } from "../plan/siteRecovery.js";
import type { SitePlanOutcome } from "../plan.js";
import { choosePlanKind, findReasonForRecovery, planJob } from "../plan.js";
import { RECOVERY_HOST_OPTIONS, toFlagName } from "../requests/purchaseOptions.js";
import type { Flags } from "./flagValues.js";
import type { QuestionTables } from "./questionTables.js";
import { selectModel } from "./selectModel.js";

/** The flags for the hosts at the place of recovery that are no flags of a plan already. */
const HOST_FLAGS = RECOVERY_HOST_OPTIONS.map(toFlagName).filter(
  (name) => !["license", "spares", "max-utilization"].includes(name),
);

/** Those of them that a single cluster does not have. */
export const SITE_HOST_FLAGS = [...HOST_FLAGS.filter((name) => name !== "host" && name !== "power-price"), "model"];

/** The flags that apply only to the recovery of a whole site. */
const SITE_RECOVERY_FLAGS = ["tiers", "restores", "csv", ...SITE_HOST_FLAGS];

/** Whether the flags ask for the recovery of a whole site, if the input is an inventory or a stack. */
export const asksForSiteRecovery = ({ survive, tiers, restores, link }: Flags): boolean =>
  (tiers ?? restores ?? link) !== undefined || (survive !== undefined && !/^none$/i.test(String(survive)));

/**
 * Collects what the flags and the tables say about the recovery of a whole site.
 * @throws InputError if `--model` names no quote.
 */
export function readPlanInputs(given: Flags, read: QuestionTables, scenario: PlanRequest): PlanInputs {
  const { flags, tables } = selectModel(given, read);
  const { inventory, tiers, restores, quotes, account } = tables;
  const ofHosts = RECOVERY_HOST_OPTIONS.filter((name) => inventory ?? HOST_FLAGS.includes(toFlagName(name)));
  const stated = Object.fromEntries([...ofHosts, "cluster"].map((name) => [name, flags[toFlagName(name)]]));
  return { scenario, inventory, recovery: { ...stated, tiers, restores, quotes }, account };
}

/**
 * Chooses the kind of plan for a cluster or a stack.
 * @throws InputError if a flag does not apply to that kind.
 */
export function chooseScenarioPlan(request: PlanInputs, flags: Flags): ReturnType<typeof choosePlanKind> {
  const { kind, hasRecovery } = choosePlanKind(request, asksForSiteRecovery(flags));
  const isStack = kind === "stackPlan";
  const unused = SITE_RECOVERY_FLAGS.find(
    (name) => !hasRecovery && flags[name] !== undefined && (isStack || name !== "storage"),
  );
  if (unused)
    throw createInputError(
      `--${unused}`,
      "applies only to an inventory, or to a stack that must survive the loss of its site",
      isStack ? "--survive site" : "hasim plan vms.csv --survive site",
    );
  return { kind, hasRecovery };
}

/** The flags of a purchase, which a stack does not take. */
export const HOST_PURCHASE_FLAGS = ["host", "array-price", "platform", "witness", "growth", "zones"];

const givesAny = (flags: Flags, names: readonly string[]): boolean => names.some((name) => flags[name] !== undefined);

/**
 * Plans the hosts of an inventory, with the recovery that its scenario asks for or prices. Returns the problems instead of
 * throwing them.
 */
export function planInventoryInputs(inputs: PlanInputs, { from }: Flags): SitePlanOutcome | InvalidInputResult {
  const recovery = { ...inputs.recovery, from };
  return catchInputProblems(() => {
    const kind = findReasonForRecovery(inputs) ? "recoveryPlan" : "inventoryCapacity";
    return planJob({ ...inputs, recovery, coversHosts: true, kind });
  });
}

/** Whether an inventory that cannot be planned as hosts may be planned as a stack, as one with upgrades is. */
export const canPlanAsStack = (flags: Flags): boolean =>
  !givesAny(flags, [...HOST_PURCHASE_FLAGS, "quotes", "storage"]);

/** Whether the JSON of the plan for an inventory is that of a stack, with the hosts added. */
export function hasStackFormat(flags: Flags, { kind, result }: SitePlanOutcome): boolean {
  const isAsked = kind === "recoveryPlan" && !result.disasterRecovery.isOnlyPriced;
  return !givesAny(flags, [...HOST_PURCHASE_FLAGS, ...(isAsked ? [] : SITE_RECOVERY_FLAGS)]);
}
