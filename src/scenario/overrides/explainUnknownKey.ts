import { editDistance } from "../../input/diagnostics/didYouMean.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { suggestNames } from "../../input/diagnostics/suggestNames.js";
import { getAcceptedInputShapes } from "../../input/document/acceptedInputShapes.js";
import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import { findSchemasAtPath } from "../../input/document/keyAliases.js";
import { flag } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { formatDefaultName } from "../../input/presets/formatDefaultName.js";
import { minBy } from "../../kernel/collections.js";
import type { PlatformName } from "../../platforms/registry.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
import { SCENARIO_RELATED_TERMS } from "../relatedTerms.js";
import { findSchemaPathsForKey, listSchemaPaths } from "../schemaKeyPaths.js";
import { findFieldOfFlag, SET_FLAG } from "./flaggedFields.js";

/** What else a name could have been meant for. A platform whose name is invalid is null. */
interface OtherNames {
  readonly platform: PlatformName | null | undefined;
  readonly isStack: boolean;
}

const MAX_NAME_LENGTH = 80;

const isPlainPath = (path: string): boolean => /^[\w.-]+$/.test(path) && !/^(platform|drill)\.settings\./.test(path);

/**
 * Explains a name in `--set` that is no key and no default, with the nearest one. Returns undefined if it is more likely
 * meant for the platform or a part of the stack, whose own checks explain it.
 */
export function explainUnknownKey(
  name: string,
  { platform, isStack }: OtherNames,
  catalog: PresetCatalog,
): Problem | undefined {
  const [first = ""] = name.split(".");
  if (platform === null || (platform && suggestNames(first, listSettings(platform)).length > 0)) return undefined;
  const ids = [...catalog.presets.keys()];
  const known = [...listSchemaPaths().filter(isPlainPath), ...ids, ...ids.map(formatDefaultName)];
  const ofFlag = findFieldOfFlag(name) ?? findFieldOfFlag(`${name}-time`);
  const typo = ofFlag ? formatDefaultName(ofFlag.replace(/^defaults\.|\\/g, "")) : findTypo(name, known);
  const owner = findPlatformWithSetting(name);
  if (owner && !ofFlag && !isStack) {
    const message = `${quoteValueForMessage(name)} is a platform setting, but no platform is selected`;
    return platform ? undefined : { file: SET_FLAG, path: "", ...toProblemText(message, flag("--platform", owner)) };
  }
  const isInBlock = name.includes(".") && known.some((path) => path.startsWith(`${first}.`));
  if (typo === undefined && (isStack || (platform && !isInBlock))) return undefined;
  const suggestion = typo ?? findRelated(name, known);
  const message = `unknown key${suggestion ? "" : " (hasim schema lists the keys, and hasim models the defaults)"}`;
  return { file: SET_FLAG, path: name, message, suggestion };
}

const listSettings = (platform: PlatformName): string[] =>
  getAcceptedInputShapes(PLATFORM_SETTING_SCHEMAS[platform]).blocks.flatMap(({ shape }) => Object.keys(shape));

const findPlatformWithSetting = (name: string): string | undefined =>
  Object.entries(PLATFORM_SETTING_SCHEMAS).find(
    ([, schema]) => findSchemasAtPath(schema, name.split(".")).length > 0,
  )?.[0];

/** Finds the known path that differs by a letter, or by two if it is long. */
function findTypo(name: string, known: readonly string[]): string | undefined {
  if (name.length > MAX_NAME_LENGTH) return undefined;
  const distance = (path: string): number => editDistance(fold(name), fold(path));
  const nearest = minBy(known, distance);
  return distance(nearest) <= Math.min(2, name.length / 4) ? nearest : undefined;
}

/** Finds a key of the same block that is another word for the last part of a name, or else that key in another block. */
function findRelated(name: string, known: readonly string[]): string | undefined {
  const block = name.slice(0, name.lastIndexOf(".") + 1);
  const key = name.slice(block.length);
  const inBlock = known.flatMap((path) => (path.startsWith(block) ? path.slice(block.length) : []));
  const [sibling] = suggestNames(
    key,
    inBlock.filter((other) => !other.includes(".")),
    SCENARIO_RELATED_TERMS,
  );
  if (sibling !== undefined) return block + sibling;
  const elsewhere = [
    ...known.filter((path) => path.endsWith(`.${name}`) || path.startsWith(`${name}.`)),
    ...findSchemaPathsForKey(key).filter(isPlainPath),
  ];
  return elsewhere[0];
}
