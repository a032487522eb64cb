import { Document, isMap, isScalar, isSeq, type Node, visit, type YAMLMap } from "yaml";
import type { z } from "zod";
import { InputError } from "../../input/diagnostics/inputError.js";
import { stepIntoSchemas } from "../../input/document/keyAliases.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { parseYaml } from "../../input/yaml/parseYaml.js";
import { isObject, listEntries } from "../../kernel/collections.js";
import { type ScenarioOverrides, splitOverridePath, withField } from "../commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../parseNormalizedDocument.js";
import { parseScenarioYaml } from "../parseYamlWithinLimits.js";
import { sharePricesWithAlternatives } from "../prices/alternativeLists.js";
import { scenarioSchema } from "../schema.js";
import { omitSpreadOverrides } from "../spreadOverFailureDomains.js";
import { findPathInNeeds, findPathOutsideNeeds, isWithin } from "./flagsOfKeys.js";
import { questionSchema } from "./questionSchema.js";
import { listStatedKeys } from "./statedKeys.js";

/** What the user has stated beside a scenario. */
export interface StatedQuestion {
  /** The scenario. Default: an empty one. */
  readonly text?: string | undefined;
  readonly overrides: ScenarioOverrides;
  /** The values of the keys of `questionSchema`, by path. Undefined removes a key. */
  readonly keys: Readonly<Record<string, unknown>>;
  /** Set for a plan or a purchase. Unless the scenario states a design, its requirements then go under `needs:`. */
  readonly isForPlanning?: boolean;
}

type Schemas = readonly z.core.$ZodType[];

/** Blocks of up to this many characters are written on one line. */
const MAX_INLINE_LENGTH = 60;

/**
 * Writes a scenario that asks the same question. The comments and the other keys of the given one stay as they are.
 * @throws InputError if an override names no key.
 */
export function writeQuestion(question: StatedQuestion, catalog: PresetCatalog): string {
  const { text = "", keys } = question;
  const yaml = parseScenarioYaml(text, "");
  const stated = listStatedKeys(yaml).map(({ path }) => path);
  const { mtbf, zones, regions, siteCount, ...others } = placeOverrides(question, stated);
  // As an override, `mtbf` is spelled out as a failure mode that replaces the others.
  const hasModes = [...stated, ...Object.keys(others)].some((path) => /\b(node|nodeClasses|failures)\b/.test(path));
  const overrides = { ...others, ...(mtbf !== undefined && hasModes && { mtbf }) };
  const parsed = parseAndNormalizeScenario(text, "", catalog, omitSpreadOverrides(overrides));
  const problems = parsed.problems.filter(({ file }) => file !== "");
  if (problems.length > 0) throw new InputError(problems);
  const { before, after } = parsed.stated!;
  const plain = Object.entries({ mtbf: hasModes ? undefined : mtbf, zones, regions, sites: siteCount }).flatMap(
    ([key, value]) => (value === undefined ? [] : [[key, parseYaml(value, "").data] as const]),
  );
  const changed = [...plain, ...Object.entries(keys)].reduce(
    (data, [path, value]) => (value === undefined && !stated.includes(path) ? data : setKey(data, path, value)),
    sharePricesWithAlternatives(after, parsed.overrides, catalog),
  );
  if (stated.length > 0 && isSame(before, changed)) return text;
  const document = stated.length > 0 ? yaml.copyDocument() : new Document({});
  applyChanges(document, document.contents as YAMLMap, before, changed, [scenarioSchema, questionSchema], "");
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** Sets a key by its path, in the spelling that the document has for it. */
const setKey = (data: unknown, path: string, value: unknown): unknown =>
  withField(data, splitOverridePath(path), value);

/** Moves each override that has two possible places to those that the scenario uses, or else to the one that its job prefers. */
function placeOverrides({ overrides, isForPlanning }: StatedQuestion, stated: readonly string[]): ScenarioOverrides {
  const has = (block: string): boolean => stated.some((path) => isWithin(path, block));
  const prefersNeeds = isForPlanning && !["architecture", "stack", "gpus"].some((key) => has(key) || key in overrides);
  const placed = Object.entries(overrides).flatMap(([path, value]) => {
    const twins = [path, findPathInNeeds(path) ?? findPathOutsideNeeds(path) ?? path];
    const used = twins.filter(has);
    const isLoad = /^service\.(demand|capacityPerNode|minimum)$/.test(path) && isForPlanning;
    const inNeeds =
      (prefersNeeds || isLoad) && !/^(backup|service\.maxUtilization)/.test(path) && findPathInNeeds(path);
    return (used.length > 0 ? used : [inNeeds || path]).map((place) => [place, value]);
  });
  // Without `needs`, a platform implies its usual design.
  const paths = [...stated, ...placed.map(([path]) => path!)];
  const lacksNeeds = prefersNeeds && "platform.name" in overrides && !paths.some((path) => isWithin(path, "needs"));
  return Object.fromEntries(lacksNeeds ? [...placed, ["needs", "{}"]] : placed);
}

const isBlock = (value: unknown): value is Record<string, unknown> => isObject(value) && !Array.isArray(value);
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Edits a block of a YAML document where two versions of its normalized data differ. */
function applyChanges(
  document: Document,
  block: YAMLMap,
  before: unknown,
  after: unknown,
  schemas: Schemas,
  prefix: string,
): void {
  const old = Object(before);
  const now = Object(after);
  for (const key of Object.keys({ ...old, ...now })) {
    if (isSame(old[key], now[key])) continue;
    const step = stepIntoSchemas(schemas, key);
    const isOfKey = (name: string): boolean =>
      stepIntoSchemas(schemas, prefix === "" ? name.split(".")[0]! : name).key === step.key ||
      (prefix === "" && key === "node" && name === "mtbf");
    const pairs = block.items.filter((pair) => isOfKey(String(isScalar(pair.key) ? pair.key.value : pair.key)));
    const [pair] = pairs;
    const isPlain = pairs.length === 1 && !/\.|^mtbf$/.test(String(pair!.key));
    const value = tidy(now[key], prefix + key);
    const inner = isPlain ? findBlock(pair!.value, old[key], now[key]) : undefined;
    if (inner && value !== undefined)
      applyChanges(
        document,
        ...inner,
        isSeq(pair!.value) ? stepIntoSchemas(step.schemas, "0").schemas : step.schemas,
        `${prefix + key}.`,
      );
    else if (isPlain && value !== undefined) pair!.value = createNode(document, value, pair!.value);
    else {
      block.items = block.items.filter((other) => !pairs.includes(other));
      if (value !== undefined) block.add(document.createPair(key, createNode(document, value)));
    }
  }
}

/** Finds the mapping in which to go on editing: a node itself, or the only item of a list. */
function findBlock(node: unknown, before: unknown, after: unknown): [YAMLMap, unknown, unknown] | undefined {
  if (isMap(node) && !node.anchor && isBlock(before) && isBlock(after)) return [node, before, after];
  const isSingle = (list: unknown): list is [unknown] => Array.isArray(list) && list.length === 1;
  return isSeq(node) && isSingle(node.items) && isSingle(before) && isSingle(after)
    ? findBlock(node.items[0], before[0], after[0])
    : undefined;
}

/** For the blocks that can be written as one value, the key that this value stands for. */
const SHORT_FORMS: Readonly<Record<string, string>> = { platform: "name", storage: "kind", slo: "target" };

/** Gives a value its short form. Returns undefined for a block whose keys were all removed. */
function tidy(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((item) => tidy(item, ""));
  if (!isBlock(value)) return value;
  const entries = listEntries(value).flatMap(([key, inner]) => (inner === undefined ? [] : [[key, tidy(inner, "")]]));
  if (entries.length === 0) return Object.keys(value).length > 0 ? undefined : path === "fencing" ? true : value;
  return entries.length === 1 && entries[0]![0] === SHORT_FORMS[path] ? entries[0]![1] : Object.fromEntries(entries);
}

/** Creates the node for a value, with the comment of the one that it replaces. Short, flat blocks get one line. */
function createNode(document: Document, value: unknown, replaced?: unknown): Node {
  const node = document.createNode(value, { aliasDuplicateObjects: false });
  visit(node, {
    Collection(_, block, ancestors) {
      const json: object = block.toJSON();
      const isFlat = Object.values(json).every((inner) => !isObject(inner));
      const isInList = isSeq(ancestors.at(-1));
      block.flow =
        isFlat && !isInList && (isSeq(block) || block !== node) && JSON.stringify(json).length <= MAX_INLINE_LENGTH;
    },
  });
  if (isScalar(replaced) && replaced.comment && isScalar(node)) node.comment = replaced.comment;
  return node;
}
