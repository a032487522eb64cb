import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { parseInstanceName } from "../../../scenario/prices/instanceSizes.js";
import { createAssumedValue, type Fix, type ImportedValueWithOrigin } from "../../model/importedService.js";
import { createSettingsFix } from "../../rules/findings.js";
import { listStringValues, type TerraformResource } from "./parseResources.js";
import { getOriginalKey, RenamedScalar } from "./translatedResource.js";
import { explainUnknownValue } from "./valueMarkers.js";

/** Says why a value is not known, or returns undefined if it is known or absent. */
export const explainUnknownAttribute = ({ text = "" }: YamlConfigNode): string | undefined => explainUnknownValue(text);

/** Looks up an attribute through nested blocks. In a block that is unknown, it is unknown too. */
export const getAttribute = (tree: YamlConfigNode, ...path: readonly string[]): YamlConfigNode =>
  path.reduce((parent, key) => {
    const block = parent.items[0] ?? parent;
    return explainUnknownAttribute(block) === undefined
      ? block.get(key)
      : new YamlConfigNode(key, block.at, block.text);
  }, tree);

/** Returns a value unless it is unknown. */
export const dropUnknown = (node: YamlConfigNode): YamlConfigNode | undefined =>
  explainUnknownAttribute(node) === undefined ? node : undefined;

/** Returns the strings of a scalar or list if all are plain names, such as zones. Anything else may not be shown. */
export function listKnownNames(node: YamlConfigNode): string[] {
  const names = listStringValues(node);
  return names.every((name) => /^\w[\w. -]{0,59}$/.test(name)) ? names : [];
}

export const isAttributeTrue = ({ text }: YamlConfigNode): boolean => text === "true";

/** Creates the stand-in for a value that cannot be evaluated. */
export const assumeUnknown = <T>(subject: string, value: T, whyUnknown: string): ImportedValueWithOrigin<T> => ({
  ...createAssumedValue(value, `${subject} is ${value === "" ? "not set" : value}, because ${whyUnknown}`),
  whyUnknown,
});

/** Reads a word or flag. An absent one has the provider's default, and an unknown one is assumed to have it. */
export function readChoice(node: YamlConfigNode, providerDefault: string): ImportedValueWithOrigin<string> {
  const cause = explainUnknownAttribute(node);
  if (cause === undefined) return { value: node.text || providerDefault, origin: getOriginalKey(node), at: node.at };
  return assumeUnknown(getOriginalKey(node), providerDefault, cause);
}

/** Reads the first of these counts that is set. One that is unknown or invalid is assumed to be `guess`. */
export function readCount(guess: number, ...nodes: YamlConfigNode[]): ImportedValueWithOrigin<number> | undefined {
  const node = nodes.find(({ text }) => text);
  if (!node) return undefined;
  if (/^\d{1,9}(\.0)?$/.test(node.text!.trim()))
    return { value: Number(node.text), origin: getOriginalKey(node), at: node.at };
  const cause = explainUnknownAttribute(node) ?? "it is not a whole number";
  return assumeUnknown(getOriginalKey(node), guess, cause);
}

/** Reads the first of these sizes of a group that is set, or assumes 2. */
export const readNodeCount = (...sizes: YamlConfigNode[]): ImportedValueWithOrigin<number> =>
  readCount(2, ...sizes) ?? assumeUnknown("the node count", 2, "the size of the group is not in the files");

/** Returns the provider's default for an attribute that is absent. */
export const createProviderDefault = <T>({ key, at }: YamlConfigNode, value: T): ImportedValueWithOrigin<T> => ({
  value,
  origin: `the default for ${key}`,
  at,
});

/** A value of `size:`. It is undefined, and assumed, if the default size has to stand in. */
export type ImportedSize = ImportedValueWithOrigin<string | { cores: number; memory: string } | undefined>;

const assumeDefaultSize = (cause: string): ImportedSize =>
  createAssumedValue(undefined, `the default instance size for the price, because ${cause}`);

/** Only a value with the shape of an instance type is quoted, because any other may be a misplaced secret. */
const INSTANCE_TYPE_SHAPE =
  /^(?:[a-z\d.-]{2,20}\.(?:nano|micro|small|medium|metal|\d{0,3}x?large)|Standard_\w{2,20}|[a-z]\d[a-z]?-[a-z]{4,8}-\d{1,3}g?)$/;

/** Reads an instance type, or the first of a list. */
export function readInstanceType(list: YamlConfigNode | undefined): ImportedSize | undefined {
  const node = list?.items[0] ?? list;
  if (!list || !node?.text) return undefined;
  const [name] = listKnownNames(node);
  if (name && parseInstanceName(name)) return { value: name, origin: getOriginalKey(list), at: node.at };
  const label = name && INSTANCE_TYPE_SHAPE.test(name) ? name : `this ${getOriginalKey(list)}`;
  return assumeDefaultSize(explainUnknownAttribute(node) ?? `hasim has no price for ${label}`);
}

/** Creates a size from cores and memory, which are not numbers if `node` or its neighbor could not be read. */
export function createSize(node: YamlConfigNode, cores: number, gigabytes: number): ImportedSize {
  if (![cores, gigabytes].every((amount) => amount >= 0.01 && amount <= 5000))
    return assumeDefaultSize(explainUnknownAttribute(node) ?? "the cores and memory are not known");
  return {
    value: { cores, memory: `${formatForInput(Number(gigabytes.toFixed(3)))}GB` },
    origin: getOriginalKey(node),
    at: node.at,
  };
}

/** Lists what was assumed for any of these values. */
export const listAssumptions = (...values: readonly (ImportedValueWithOrigin | undefined)[]): string[] =>
  values.flatMap((value) => (value?.isAssumed ? [value.origin] : []));

/** Returns the name by which users know a resource. */
export const getResourceName = ({ translatedFrom, address }: TerraformResource): string =>
  translatedFrom?.name ?? address;

/** Returns the name of a resource within its module, for use beside its file and line. */
export const formatLocalName = (resource: TerraformResource): string =>
  getResourceName(resource).replace(/^(?:module\.[\w-]+(?:\[[^\]]*\])?\.)*/, "");

/** Returns the user's word for an attribute or a resource type. */
export const translateName = ({ translatedFrom }: TerraformResource, name: string): string =>
  translatedFrom?.attributeNames[name] ?? name;

/** Finds an attribute of a resource or of one of its blocks. */
export const findSetting = ({ values }: TerraformResource, key: string): YamlConfigNode | undefined =>
  [values, ...values.entries.map((block) => block.items[0] ?? block)]
    .map((block) => block.get(key))
    .find(({ exists }) => exists);

/** Returns the name under which the user sets an attribute, which may be that of a variable. */
export function getSettingName(resource: TerraformResource, key: string): string {
  const node = resource.translatedFrom?.syntax === "yaml" ? undefined : findSetting(resource, key);
  return (node instanceof RenamedScalar && node.originalKey) || translateName(resource, key);
}

/**
 * Creates the fix of changing settings, in the user's syntax and names: "Set `db_multi_az = true`." or "Set `MultiAZ: true`."
 * @param ending what follows them in that sentence.
 */
export function createFix(resource: TerraformResource, values: Readonly<Record<string, unknown>>, ending = ""): Fix {
  const formatValue = (value: unknown): string => JSON.stringify(value).replaceAll('","', '", "');
  // One variable may set several arguments.
  const named = new Map(Object.entries(values).map(([key, value]) => [getSettingName(resource, key), value]));
  const settings = [...named].map(([name, value]) => ({ name, value: formatValue(value) }));
  return createSettingsFix(settings, resource.translatedFrom?.syntax === "yaml" ? ": " : " = ", ending);
}
