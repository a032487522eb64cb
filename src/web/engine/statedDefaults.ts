import { extractInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import { describeDefaultName } from "../../report/format/defaultLabels.js";
import { capitalize } from "../../report/format/labels.js";
import { MEAN_SUFFIX } from "../../scenario/overrides/statedMean.js";
import { listStatedDefaults } from "../forms/defaultFields.js";
import type { Form } from "../forms/field.js";
import { toFlag } from "../forms/field.js";
import { writeOverrides } from "./designControls.js";
import { toOverride } from "./question/fieldOverrides.js";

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
  return listStatedDefaults([], form).reduce((text, field) => {
    const { path, yaml } = toOverride(field.path!, form[field.name]!.trim());
    try {
      return writeOverrides(text, { [path]: yaml });
    } catch (error) {
      throw new InputError(extractInputProblems(error).map((problem) => ({ ...problem, file: toFlag(field) })));
    }
  }, scenario);
}
