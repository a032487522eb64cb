import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { createInputError } from "../../../input/diagnostics/inputError.js";
import { type AnyPlanResult, parseSavedPlan } from "../../../jobs/plan/savedPlan.js";
import { withClusterStorage } from "../../../jobs/question/clusterStorage.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import { readOverridesWithHost } from "../../flags/hostFlag.js";
import { omitPlanRequirementFlags, readPlanRequirementFlags } from "../../flags/planRequirementFlags.js";
import { readScenarioOverrides } from "../../flags/scenarioFlags.js";
import { readInputText } from "../../inputFiles.js";

/** Reads the request from a file and the flags, or from the flags alone. An inventory has its own models of host. */
export function readPlanRequest(flags: Flags, isInventory: boolean): PlanRequest {
  const file = isInventory ? undefined : (flags.scenario as string | undefined);
  const ofScenario = { ...omitPlanRequirementFlags(flags), storage: undefined };
  const overrides = {
    ...(isInventory ? readScenarioOverrides : readOverridesWithHost)(ofScenario),
    ...readPlanRequirementFlags(flags),
    ...(flags.thorough === true && { "needs.thorough": "true" }),
  };
  const text = file === undefined ? "needs: {}" : readInputText(file);
  return withClusterStorage(
    { text, fileName: file ?? "plan", catalog: loadPresetCatalog(), overrides },
    flags,
    isInventory,
  );
}

/**
 * Reads a saved plan.
 * @throws InputError if the file does not contain one.
 */
export function readSavedPlan(file: string): AnyPlanResult {
  const plan = parseSavedPlan(readInputText(file));
  if (plan && "newer" in plan)
    throw createInputError(
      file,
      `holds a plan of format ${plan.newer}, which a later hasim wrote`,
      "hasim plan --save plan.json",
    );
  if (plan) return plan;
  throw createInputError(file, "holds no plan", "hasim plan --save plan.json");
}
