import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../kernel/collections.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import {
  getNestedTerraformAttribute,
  listStringValues,
  type TerraformInventory,
  type TerraformResource,
} from "./parseResources.js";
import { listResourceReferences } from "./valueMarkers.js";

const INDEX = /\[[^\]]*\]/g;
const ID_KEYS = ["id", "arn", "name", "cluster_identifier"];
const MODULE = /^(?:module\.[\w-]+(?:\[[^\]]*\])?\.)*/;

/** A reference in the configuration of a resource. */
export interface DeclaredReference {
  /** The keys that lead to the attribute that holds it, with or without list indexes. */
  readonly path: readonly string[];
  readonly to: TerraformResource;
  readonly attribute?: string;
  readonly at: SourceLocation;
}

/**
 * Finds the resources that an attribute refers to. Uses their ids or, if these are not known yet, the references in the
 * source code or in a plan's configuration.
 */
export function findReferencedResources(
  inventory: TerraformInventory,
  from: TerraformResource,
  type: RegExp | string,
  ...path: string[]
): TerraformResource[] {
  const { byId, byAddress, position } = indexResources(inventory);
  const select = (matches: readonly TerraformResource[]): TerraformResource[] =>
    unique(matches)
      .filter((to) => to !== from && (typeof type === "string" ? to.type === type : type.test(to.type)))
      .sort((a, b) => position.get(a)! - position.get(b)!);
  const byIds = select(
    listNestedStrings(getNestedTerraformAttribute(from.values, ...path)).flatMap((id) => [
      ...(byId.get(id) ?? []),
      ...listResourceReferences(id).flatMap(({ address }) => byAddress.get(address) ?? []),
      // The target of an autoscaler, as in service/CLUSTER/NAME.
      ...(id.startsWith("service/") ? (byId.get(id.slice(id.lastIndexOf("/") + 1)) ?? []) : []),
    ]),
  );
  if (byIds.length > 0) return byIds;
  const isAtPath = (reference: DeclaredReference): boolean => {
    const keys = reference.path.filter((key) => !/^\d+$/.test(key));
    return path.every((key, i) => key === (keys[i] ?? key));
  };
  return select(
    listDeclaredReferences(inventory, from)
      .filter(isAtPath)
      .map(({ to }) => to),
  );
}

const listNestedStrings = (node: YamlConfigNode): string[] =>
  node.text ? [node.text] : [...node.items, ...node.entries].flatMap(listNestedStrings);

export const findResourceByAddress = (inventory: TerraformInventory, address: string): TerraformResource | undefined =>
  indexResources(inventory).byAddress.get(address)?.[0];

const declaredReferences = new WeakMap<TerraformResource, readonly DeclaredReference[]>();

/**
 * Lists the references of a resource in the source code or in a plan's configuration, through module variables and
 * outputs. Locals do not appear in plans.
 */
export const listDeclaredReferences = (
  inventory: TerraformInventory,
  from: TerraformResource,
): readonly DeclaredReference[] =>
  getOrCompute(declaredReferences, from, () => [
    ...(from.references ?? []).flatMap(({ address, ...reference }) => {
      const to = findResourceByAddress(inventory, address);
      return to ? [{ ...reference, to }] : [];
    }),
    ...listPlannedReferences(inventory, from),
  ]);

const indexDeclarations = memoize(
  (resources: YamlConfigNode) => new Map(resources.items.map((tree) => [tree.get("address").text, tree])),
  new WeakMap(),
);

function listPlannedReferences(inventory: TerraformInventory, from: TerraformResource): DeclaredReference[] {
  if (!inventory.configuration.exists) return [];
  const { byAddress, byBlock } = indexResources(inventory);
  const prefix = MODULE.exec(from.address)![0];
  const modules = prefix.match(/module\.[\w-]+(\[[^\]]*\])?/g) ?? [];
  const localAddress = from.address.slice(prefix.length).replace(INDEX, "");
  const declaration = indexDeclarations(getModule(inventory, modules).get("resources")).get(localAddress);
  const visit = (node: YamlConfigNode, path: readonly string[]): DeclaredReference[] => {
    if (!node.get("references").exists)
      return [
        ...node.items.flatMap((block) => visit(block, path)),
        ...node.entries.flatMap((child) => (child.key === "constant_value" ? [] : visit(child, [...path, child.key]))),
      ];
    return resolveReferences(inventory, modules, node, new Set())
      .flatMap((address) => [
        ...listPrefixes(`${address}.`, /\./g).flatMap((text) => byAddress.get(text) ?? []),
        ...(byBlock.get(address) ?? []),
      ])
      .map((to) => ({ path, to, at: node.at }));
  };
  return declaration ? visit(declaration.get("expressions"), []) : [];
}

type Lookup = ReadonlyMap<string, readonly TerraformResource[]>;

/** An index for resolving references without scanning all resources, of which a plan may have tens of thousands. */
interface ResourceIndex {
  readonly byId: Lookup;
  readonly byAddress: Lookup;
  /** Resources by address without the instance index: `aws_subnet.a` finds `aws_subnet.a[0]`. */
  readonly byBlock: Lookup;
  readonly position: ReadonlyMap<TerraformResource, number>;
}

const indexes = new WeakMap<TerraformInventory, ResourceIndex>();

function indexResources(inventory: TerraformInventory): ResourceIndex {
  const { resources } = inventory;
  return getOrCompute(indexes, inventory, () => ({
    byId: indexBy(resources, ({ values }) => ID_KEYS.map((key) => values.get(key).text ?? "")),
    byAddress: indexBy(resources, ({ address }) => [address]),
    byBlock: indexBy(resources, ({ address }) => listPrefixes(address, /\[/g)),
    position: new Map(resources.map((resource, i) => [resource, i])),
  }));
}

function indexBy(resources: readonly TerraformResource[], listKeys: (resource: TerraformResource) => string[]): Lookup {
  const lookup = new Map<string, TerraformResource[]>();
  for (const resource of resources)
    for (const key of listKeys(resource)) getOrCompute(lookup, key, () => []).push(resource);
  return lookup;
}

/** Lists the text before each occurrence of a separator. */
const listPrefixes = (text: string, separator: RegExp): string[] =>
  [...text.matchAll(separator)].map(({ index }) => text.slice(0, index));

const getModuleCall = (parent: YamlConfigNode, module: string): YamlConfigNode =>
  parent.get("module_calls", module.replace(INDEX, "").slice("module.".length));

const getModule = ({ configuration }: TerraformInventory, modules: readonly string[]): YamlConfigNode =>
  modules.reduce((parent, module) => getModuleCall(parent, module).get("module"), configuration);

function resolveReferences(
  inventory: TerraformInventory,
  modules: readonly string[],
  expression: YamlConfigNode,
  seen: Set<YamlConfigNode>,
): string[] {
  if (seen.has(expression)) return [];
  seen.add(expression);
  // Terraform lists `aws_subnet.a[0]` and `aws_subnet.a` along with `aws_subnet.a[0].id`.
  const all = listStringValues(expression.get("references"));
  const longest = all.filter(
    (text) => !all.some((other) => other.startsWith(`${text}.`) || other.startsWith(`${text}[`)),
  );
  return longest.flatMap((reference) => {
    const [, module, name = "", index] =
      /^(?:var|(module\.[\w-]+(?:\[[^\]]*\])?))\.([\w-]+)(\[\d+\])?/.exec(reference) ?? [];
    if (name === "" || !(module || modules[0])) return [[...modules, reference].join(".")];
    const target = module ? [...modules, module] : modules.slice(0, -1);
    const next = module
      ? getModule(inventory, target).get("outputs", name, "expression")
      : getModuleCall(getModule(inventory, target), modules.at(-1)!).get("expressions", name);
    const matches = resolveReferences(inventory, target, next, new Set(seen));
    if (!index) return matches;
    return matches.length === 1 ? [matches[0] + index] : (matches[Number(index.slice(1, -1))] ?? []);
  });
}

/** A cache, because hundreds of machines may each be looked up among as many attachments. */
const referrerCache = memoize(
  (_: TerraformInventory) => new Map<string, Map<TerraformResource, TerraformResource[]>>(),
  new WeakMap(),
);

/** Finds the resources of a type whose attribute refers to `to`. */
export function findReferringResources(
  inventory: TerraformInventory,
  to: TerraformResource,
  type: RegExp,
  attribute: string,
): TerraformResource[] {
  const referrers = getOrCompute(referrerCache(inventory), [type, attribute, to.type].join(), () => {
    const byTarget = new Map<TerraformResource, TerraformResource[]>();
    for (const from of inventory.resources.filter((other) => !other.isData && type.test(other.type)))
      for (const target of findReferencedResources(inventory, from, to.type, attribute))
        getOrCompute(byTarget, target, () => []).push(from);
    return byTarget;
  });
  return referrers.get(to) ?? [];
}
