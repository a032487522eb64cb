import { describeDefaultName } from "../../report/format/defaultLabels.js";
import { capitalize } from "../../report/format/labels.js";
import { MEAN_SUFFIX } from "../../scenario/overrides/statedMean.js";
import { listStatedDefaults } from "../forms/defaultFields.js";
import type { Form } from "../forms/field.js";
import { writeOverrides } from "./designControls.js";
import { readOverrides } from "./jobs/readOverrides.js";

/** Names a key of `--set` in words. */
export const labelDefault = (key: string): string =>
  key.endsWith(MEAN_SUFFIX)
    ? `${labelDefault(key.slice(0, -MEAN_SUFFIX.length))}, on average`
    : capitalize(describeDefaultName(key));

/**
 * Writes the defaults that a form states into a scenario.
 * @throws InputError
 */
export function writeStatedDefaults(scenario: string, form: Form): string {
  const fields = listStatedDefaults([], form);
  return fields.length > 0 ? writeOverrides(scenario, readOverrides(fields, form)) : scenario;
}
