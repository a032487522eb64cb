import { YEAR } from "../../../input/units/timeConstants.js";
import type { DowntimeReductionOption } from "../../../results/planEnvironmentSchemas.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import {
  combineOutageUnavailability,
  listModeledEnvironmentOutages,
} from "../../../study/environment/environmentOutages.js";
import type { OperatingPracticeName } from "../../request/environment/operatingPractices.js";
import {
  buildPracticeScenarioFields,
  getPracticeLabel,
  getPracticeStaffHours,
  OPERATING_PRACTICE_NAMES,
} from "../../request/environment/operatingPractices.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import { parseTeam, rebuildOutagesForTeam } from "./computeExternalOutages.js";

/**
 * Lists what else would help in production: the practices that a plan in a narrower scope neither buys nor counts, each
 * with what it would cost and save by itself, the largest saving first. Their effects are estimates, so they
 * should not decide a purchase unless the user asks about production.
 * @param document the planned system, and `scenario` the same as parsed.
 */
export function listPracticesForProduction(
  { request, needs }: Pick<ParsedPlanRequest, "request" | "needs">,
  document: ScenarioFields,
  { environment, prices }: Scenario,
): DowntimeReductionOption[] {
  if (environment.isModeled || needs.constraints?.newPractices === false) return [];
  const presets = createPlanPresetReader({ request });
  const all = [...environment.modeledOutages, ...environment.otherOutages];
  const measure = (practices: readonly OperatingPracticeName[]): number => {
    const keys = buildPracticeScenarioFields(document, practices, presets);
    const modeledOutages = rebuildOutagesForTeam(all, parseTeam(keys), presets, environment);
    return (
      YEAR *
      combineOutageUnavailability(listModeledEnvironmentOutages({ environment: { ...environment, modeledOutages } }))
    );
  };
  const today = measure([]);
  return OPERATING_PRACTICE_NAMES.map((name) => ({
    measure: name,
    label: getPracticeLabel(name),
    costPerYear: getPracticeStaffHours(name, presets) * (prices.items.staffHour?.amount ?? 0),
    downtimeSavedPerYear: today - measure([name]),
    isChosen: false,
    scope: "production" as const,
  }))
    .filter(({ downtimeSavedPerYear }) => downtimeSavedPerYear >= 1)
    .sort((a, b) => b.downtimeSavedPerYear - a.downtimeSavedPerYear);
}
