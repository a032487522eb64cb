import { computeOutagesUnderPractices } from "../../designs/environment/computeExternalOutages.js";
import { createPlanPresetReader } from "../../designs/settings/planPresetReader.js";
import { sumPracticeStaffHours } from "../../request/environment/externalOutageProfile.js";
import {
  buildPracticeScenarioFields,
  getPracticeLabel,
  OPERATING_PRACTICE_NAMES,
  type OperatingPracticeName,
} from "../../request/environment/operatingPractices.js";
import { parsePlanRequest } from "../../request/planRequest.js";
import type { StackChange } from "../stackChange.js";
import type { ParsedStackPlanRequest } from "../stackPlanRequest.js";

/**
 * Lists the operating practices that would reduce the outages of a stack's environment. One team adopts a practice for
 * all of its services, so each is paid for once.
 */
export function listPracticeChanges({ request, document, today, needs }: ParsedStackPlanRequest): StackChange[] {
  const { environment: modeled, prices } = today.scenario;
  if (needs.constraints?.newPractices === false || modeled.modeledOutages.length === 0) return [];
  const { environment, scope, changes, practices, calibration } = document;
  const text = JSON.stringify({ needs: {}, environment, scope, changes, practices, calibration });
  const context = parsePlanRequest({ ...request, text, overrides: {} });
  if ("problems" in context) return [];
  const evaluate = (adopted: readonly OperatingPracticeName[]) =>
    computeOutagesUnderPractices(context, {}, modeled.name, adopted, modeled.scope);
  const baseline = evaluate([])?.unavailability ?? 0;
  return OPERATING_PRACTICE_NAMES.flatMap((name): StackChange[] => {
    const outages = evaluate([name]);
    if (!outages || outages.unavailability >= baseline) return [];
    const hours = sumPracticeStaffHours(outages);
    const added = Object.entries(buildPracticeScenarioFields({}, [name], createPlanPresetReader(context)));
    return [
      {
        id: `practice/${name}`,
        subject: null,
        label: getPracticeLabel(name),
        source: "planner",
        price: hours * (prices.items.staffHour?.amount ?? 0),
        notes: [`Takes ${hours} staff hours a year.`],
        patch: { scenario: Object.fromEntries(added.filter(([, value]) => value !== undefined)) },
      },
    ];
  });
}
