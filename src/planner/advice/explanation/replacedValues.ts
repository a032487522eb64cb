import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { say, toTypedText } from "../../../input/format/messages/message.js";
import { summarizePresetValue } from "../../../input/presets/summarizePresetValue.js";
import { isObject } from "../../../kernel/collections.js";
import { getValueAtPath } from "../../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../../scenario/parseNormalizedDocument.js";
import { nameInput } from "../../../scenario/statedInputs.js";
import { listStatedValues } from "../../../scenario/statedValues.js";
import { REPLACED_INPUT_WARNING_CODE } from "../../../study/warnings/inputWarnings.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** Formats a value as a user would say it: a distribution by its mean. Returns undefined for a block. */
const formatValue = (value: unknown): string | undefined =>
  summarizePresetValue({ value }) ?? (isObject(value) || value === undefined ? undefined : String(value));

/** Names each stated value that the settings of a recommendation change, since its figures hold only with the new one. */
export function warnOfReplacedValues({ request }: ParsedPlanRequest, { tuning }: PlanCandidate): ScenarioWarning[] {
  if (!tuning) return [];
  const stated = listStatedValues(parseAndNormalizeScenario(request.text, "", request.catalog, request.overrides));
  return stated.flatMap(({ path, value, name }) => {
    const given = formatValue(value);
    const used = formatValue(getValueAtPath(tuning.changes, path[0] === "needs" ? path.slice(1) : path));
    // Staff hours are added to those that are stated.
    if (given === undefined || used === undefined || given === used || path[0] === "staffHours") return [];
    const text = say`you gave ${given} for ${nameInput(name)}; this plan uses ${used}, and holds only if you make that change`;
    return [{ code: REPLACED_INPUT_WARNING_CODE, ...toTypedText(text), field: path.join(".") }];
  });
}
