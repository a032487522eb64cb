// The fields for the keys that have no flag. They are named as `--set` names them.
import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../../input/distributions/notationSchema.js";
import { formatDuration } from "../../../input/units/duration.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { isObject, listEntries } from "../../../kernel/collections.js";
import { joinOverridePath } from "../../../scenario/commandLineOverrides.js";
import { MEAN_SUFFIX } from "../../../scenario/overrides/statedMean.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import { SET_NAME_PREFIX } from "../../forms/defaultFields.js";
import type { Form } from "../../forms/field.js";
import { toField } from "./keys.js";

/** A key, and the values of the fields that show it. */
export interface ShownKey {
  readonly key: StatedKey;
  readonly values: Form;
}

/** Gives each value in a key a field. That of a distribution has its mean. Only the text of the question shows a list. */
export function showSettings(key: StatedKey): ShownKey[] {
  const { path, source, yaml } = key;
  const name = SET_NAME_PREFIX + toField(path).replace(/^(defaults|platform\.settings)\.|\\/g, "");
  const { data } = parseYaml(yaml, "");
  if (!isObject(data) || path === "needs.survive") return [{ key, values: { [name]: yaml } }];
  const notation = distributionSchema.safeParse(data).data;
  if (notation) return [{ key, values: { [name + MEAN_SUFFIX]: formatDuration(buildDistribution(notation).mean) } }];
  if (Array.isArray(data)) return [];
  return listEntries(data).flatMap(([inner, value]) =>
    showSettings({
      ...key,
      path: `${path}.${joinOverridePath([inner])}`,
      source: [...source, inner],
      flag: undefined,
      yaml: isObject(value) ? JSON.stringify(value) : String(value),
    }),
  );
}
