import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping } from "../../../input/configFiles/yamlTreeEdits.js";
import type { Fix } from "../../model/importedService.js";
import type { TerraformResource } from "./parseResources.js";

/** A value to give to a translated resource. Nodes keep their source location; anything else gets the resource's. */
export type TranslatedValue =
  | YamlConfigNode
  | string
  | number
  | boolean
  | undefined
  | readonly TranslatedValue[]
  | TranslatedAttributes;

export interface TranslatedAttributes {
  readonly [attribute: string]: TranslatedValue;
}

/** A scalar under Terraform's name for it, which remembers the user's. */
export class RenamedScalar extends YamlConfigNode {
  readonly originalKey: string;

  constructor(key: string, original: YamlConfigNode) {
    super(key, original.at, original.text);
    this.originalKey = getOriginalKey(original);
  }
}

/** Returns the name that a value has where it is set: for `multi_az`, a variable's name or CloudFormation's `MultiAZ`. */
export const getOriginalKey = (node: YamlConfigNode): string =>
  node instanceof RenamedScalar ? node.originalKey : node.key;

/**
 * Converts a value to a node.
 * @param originalKeys receives the key that each node in it had before, by its new key.
 */
export function buildConfigNode(
  key: string,
  at: SourceLocation,
  value: TranslatedValue,
  originalKeys?: Map<string, string>,
): YamlConfigNode {
  if (value instanceof YamlConfigNode) {
    if (key === "" || value.key === "" || key === value.key) return value.withKey(key);
    originalKeys?.set(key, value.key);
    return value.text === undefined ? value.withKey(key) : new RenamedScalar(key, value);
  }
  if (typeof value !== "object") return new YamlConfigNode(key, at, value === undefined ? undefined : String(value));
  if (Array.isArray(value)) {
    const items = value.map((item) => buildConfigNode("", at, item, originalKeys));
    return new YamlConfigNode(key, at, items.filter(isPresent));
  }
  const entries = Object.entries(value).map(([name, item]) => buildConfigNode(name, at, item, originalKeys));
  return createYamlMapping({ key, at }, entries.filter(isPresent));
}

const isPresent = ({ exists }: YamlConfigNode): boolean => exists;

/** A resource that stands for something in another notation. */
export interface TranslatedResourceDraft extends Pick<TerraformResource, "address" | "type" | "at" | "assumptions"> {
  readonly name: string;
  readonly syntax: "hcl" | "yaml";
  /** The key of a node among them, even of one that is absent, is the user's word for that attribute. */
  readonly attributes: TranslatedAttributes;
  /** The user's words for other things that a fix may mention. */
  readonly otherNames?: Readonly<Record<string, string>> | undefined;
  readonly fixes?: Readonly<Record<string, Fix | string>> | undefined;
}

export function createTranslatedResource(draft: TranslatedResourceDraft): TerraformResource {
  const { name, syntax, attributes, otherNames, fixes, ...resource } = draft;
  const originalKeys = new Map<string, string>();
  const values = buildConfigNode("", draft.at, attributes, originalKeys);
  const attributeNames = { ...Object.fromEntries(originalKeys), ...otherNames };
  return {
    ...resource,
    values,
    isData: false,
    translatedFrom: { name, syntax, attributeNames, ...(fixes && { fixes }) },
  };
}
