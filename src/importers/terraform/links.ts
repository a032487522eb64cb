import type { Tree } from "../../input/source/tree.js";
import { getOrCompute, remembered } from "../../kernel/remembered.js";
import { type Estate, type Resource, textsOf, within } from "./resources.js";

const INDEX = /\[[^\]]*\]/g;
const ID_KEYS = ["id", "arn", "name", "cluster_identifier"];
const MODULE = /^(?:module\.[\w-]+(?:\[[^\]]*\])?\.)*/;

/**
 * Finds the resources that an attribute refers to. Uses their ids or, if a plan does not know these yet, the
 * configuration's references through module variables and outputs. Locals do not appear in plans.
 */
export function linked(estate: Estate, from: Resource, type: RegExp | string, ...path: string[]): Resource[] {
  const { byId, byAddress, byBlock, position } = indexResources(estate);
  const select = (found: readonly Resource[]): Resource[] =>
    [...new Set(found)]
      .filter((one) => (typeof type === "string" ? one.type === type : type.test(one.type)))
      .sort((a, b) => position.get(a)! - position.get(b)!);
  const known = select(textsOf(within(from.values, ...path)).flatMap((id) => byId.get(id) ?? []));
  if (known.length > 0) return known;
  const prefix = MODULE.exec(from.address)![0];
  const modules = prefix.match(/module\.[\w-]+(\[[^\]]*\])?/g) ?? [];
  const own = from.address.slice(prefix.length).replace(INDEX, "");
  const written = moduleAt(estate, modules)
    .get("resources")
    .items.find((one) => one.get("address").text === own);
  const addresses = written ? referredTo(estate, modules, within(written.get("expressions"), ...path), new Set()) : [];
  return select(
    addresses.flatMap((address) => [
      ...listPrefixes(`${address}.`, /\./g).flatMap((one) => byAddress.get(one) ?? []),
      ...(byBlock.get(address) ?? []),
    ]),
  );
}

type Lookup = ReadonlyMap<string, readonly Resource[]>;

/** An index for resolving references without scanning all resources, of which a plan may have tens of thousands. */
interface ResourceIndex {
  readonly byId: Lookup;
  readonly byAddress: Lookup;
  /** Resources by address without the instance index: `aws_subnet.a` finds `aws_subnet.a[0]`. */
  readonly byBlock: Lookup;
  readonly position: ReadonlyMap<Resource, number>;
}

const indexes = new WeakMap<Estate, ResourceIndex>();

function indexResources(estate: Estate): ResourceIndex {
  const { resources } = estate;
  return getOrCompute(indexes, estate, () => ({
    byId: indexBy(resources, ({ values }) => ID_KEYS.map((key) => values.get(key).text ?? "")),
    byAddress: indexBy(resources, ({ address }) => [address]),
    byBlock: indexBy(resources, ({ address }) => listPrefixes(address, /\[/g)),
    position: new Map(resources.map((resource, i) => [resource, i])),
  }));
}

function indexBy(resources: readonly Resource[], listKeys: (resource: Resource) => string[]): Lookup {
  const lookup = new Map<string, Resource[]>();
  for (const resource of resources)
    for (const key of listKeys(resource)) getOrCompute(lookup, key, () => []).push(resource);
  return lookup;
}

/** Lists the text before each occurrence of a separator. */
const listPrefixes = (text: string, separator: RegExp): string[] =>
  [...text.matchAll(separator)].map(({ index }) => text.slice(0, index));

const callOf = (parent: Tree, module: string): Tree =>
  parent.get("module_calls", module.replace(INDEX, "").slice("module.".length));

const moduleAt = ({ configuration }: Estate, modules: readonly string[]): Tree =>
  modules.reduce((parent, module) => callOf(parent, module).get("module"), configuration);

function referredTo(estate: Estate, modules: readonly string[], expression: Tree, seen: Set<Tree>): string[] {
  if (seen.has(expression)) return [];
  seen.add(expression);
  // Terraform lists `aws_subnet.a[0]` and `aws_subnet.a` along with `aws_subnet.a[0].id`.
  const all = textsOf(expression.get("references"));
  const longest = all.filter((one) => !all.some((other) => other.startsWith(`${one}.`) || other.startsWith(`${one}[`)));
  return longest.flatMap((reference) => {
    const [, module, name = "", index] =
      /^(?:var|(module\.[\w-]+(?:\[[^\]]*\])?))\.([\w-]+)(\[\d+\])?/.exec(reference) ?? [];
    if (name === "" || !(module || modules[0])) return [[...modules, reference].join(".")];
    const there = module ? [...modules, module] : modules.slice(0, -1);
    const given = module
      ? moduleAt(estate, there).get("outputs", name, "expression")
      : callOf(moduleAt(estate, there), modules.at(-1)!).get("expressions", name);
    const found = referredTo(estate, there, given, new Set(seen));
    if (!index) return found;
    return found.length === 1 ? [found[0] + index] : (found[Number(index.slice(1, -1))] ?? []);
  });
}

/** A cache, because hundreds of machines may each be looked up among as many attachments. */
const pointers = remembered(
  (_: Estate) => new Map<string, (readonly [from: Resource, to: Resource])[]>(),
  new WeakMap(),
);

/** Finds the resources of a type whose attribute refers to `to`. */
export function pointingTo(estate: Estate, to: Resource, type: RegExp, attribute: string): Resource[] {
  const known = pointers(estate);
  const key = [type, attribute, to.type].join();
  const pairs = getOrCompute(known, key, () =>
    estate.resources
      .filter((one) => !one.isData && type.test(one.type))
      .flatMap((from) => linked(estate, from, to.type, attribute).map((one) => [from, one] as const)),
  );
  return pairs.filter(([, one]) => one === to).map(([from]) => from);
}
