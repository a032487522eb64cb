import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import {
  getNestedTerraformAttribute,
  listStringValues,
  type TerraformInventory,
  type TerraformResource,
} from "./parseResources.js";

const INDEX = /\[[^\]]*\]/g;
const ID_KEYS = ["id", "arn", "name", "cluster_identifier"];
const MODULE = /^(?:module\.[\w-]+(?:\[[^\]]*\])?\.)*/;

/**
 * Finds the resources that an attribute refers to. Uses their ids or, if a plan does not know these yet, the
 * configuration's references through module variables and outputs. Locals do not appear in plans.
 */
export function findReferencedResources(
  inventory: TerraformInventory,
  from: TerraformResource,
  type: RegExp | string,
  ...path: string[]
): TerraformResource[] {
  const { byId, byAddress, byBlock, position } = indexResources(inventory);
  const select = (matches: readonly TerraformResource[]): TerraformResource[] =>
    [...new Set(matches)]
      .filter((text) => (typeof type === "string" ? text.type === type : type.test(text.type)))
      .sort((a, b) => position.get(a)! - position.get(b)!);
  const byIds = select(
    listStringValues(getNestedTerraformAttribute(from.values, ...path)).flatMap((id) => byId.get(id) ?? []),
  );
  if (byIds.length > 0) return byIds;
  const prefix = MODULE.exec(from.address)![0];
  const modules = prefix.match(/module\.[\w-]+(\[[^\]]*\])?/g) ?? [];
  const localAddress = from.address.slice(prefix.length).replace(INDEX, "");
  const declaration = getModule(inventory, modules)
    .get("resources")
    .items.find((text) => text.get("address").text === localAddress);
  const addresses = declaration
    ? resolveReferences(
        inventory,
        modules,
        getNestedTerraformAttribute(declaration.get("expressions"), ...path),
        new Set(),
      )
    : [];
  return select(
    addresses.flatMap((address) => [
      ...listPrefixes(`${address}.`, /\./g).flatMap((text) => byAddress.get(text) ?? []),
      ...(byBlock.get(address) ?? []),
    ]),
  );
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
const referenceCache = memoize(
  (_: TerraformInventory) => new Map<string, (readonly [from: TerraformResource, to: TerraformResource])[]>(),
  new WeakMap(),
);

/** Finds the resources of a type whose attribute refers to `to`. */
export function findReferringResources(
  inventory: TerraformInventory,
  to: TerraformResource,
  type: RegExp,
  attribute: string,
): TerraformResource[] {
  const cache = referenceCache(inventory);
  const key = [type, attribute, to.type].join();
  const pairs = getOrCompute(cache, key, () =>
    inventory.resources
      .filter((text) => !text.isData && type.test(text.type))
      .flatMap((from) =>
        findReferencedResources(inventory, from, to.type, attribute).map((text) => [from, text] as const),
      ),
  );
  return pairs.filter(([, text]) => text === to).map(([from]) => from);
}
