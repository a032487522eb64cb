import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../../kernel/collections.js";
import type { TerraformInventory, TerraformResource } from "../parseResources.js";
import { formatResourceReference } from "../valueMarkers.js";
import { type BlockInstance, evaluateMember, listMemberNames } from "./blocks.js";
import { NodeWriter } from "./configNodes.js";
import { DATA_SOURCE_ATTRIBUTES } from "./dataSources.js";
import { unknownIfInvalid } from "./evaluateExpression.js";
import { type Block, getStaticText } from "./syntax/ast.js";
import { createValue, isList, LazyObject, replaceData, type Value } from "./values.js";

/** An instance of a resource or module. */
export interface EvaluatedInstance {
  /** What a reference to it evaluates to. */
  readonly value: Value;
  /** For a root module, complete once its resources are listed. */
  readonly defaults?: TerraformInventory["defaults"];
  listResources(): TerraformResource[];
}

/** Returns a setting, such as `region`, of the provider with this name. */
export type ProviderReader = (provider: string, setting: string) => Value | undefined;

/** The provider's settings that a resource inherits. */
export const PROVIDER_SETTINGS: readonly string[] = ["region", "zone"];

const META_ARGUMENTS = new Set([
  "count",
  "for_each",
  "provider",
  "depends_on",
  "lifecycle",
  "provisioner",
  "connection",
]);

/** Lists the top-level arguments that a resource's `ignore_changes` names as a whole, or just `all`. */
function listIgnoredChanges({ blocks }: Block): string[] {
  const list = blocks.find(({ type }) => type === "lifecycle")?.attributes.get("ignore_changes");
  if (getStaticText(list) === "all") return ["all"];
  return list?.kind === "tuple" ? list.items.flatMap((item) => getStaticText(item) ?? []) : [];
}

/** Creates an instance of a `resource` or `data` block. Each of its arguments is evaluated when it is first used. */
export function createResourceInstance(
  block: Block,
  { address, scope, assumptions }: BlockInstance,
  readProviderSetting: (setting: string) => Value | undefined,
): EvaluatedInstance {
  const type = block.labels[0] ?? "";
  const isData = block.type === "data";
  const names = listMemberNames(block).filter((name) => !META_ARGUMENTS.has(name));
  const members = new LazyObject(
    () => names,
    (name) => {
      const value = evaluateMember(block, name, scope);
      if (value && value.data !== null) return value;
      return PROVIDER_SETTINGS.includes(name) ? readProviderSetting(name) : undefined;
    },
  );
  const createComputed = (path: string): Value => createValue(formatResourceReference(address, path));

  /** Nested blocks have computed attributes too, such as `vpc_config[0].vpc_id`. */
  function addComputedAttributes(value: Value, path: string): Value {
    const { data } = value;
    if (isList(data) && data.length === 0) return createComputed(path);
    if (isList(data))
      return replaceData(
        value,
        data.map((item, i) => addComputedAttributes(item, `${path}.${i}`)),
      );
    if (!(data instanceof Map)) return value;
    const read = (name: string): Value =>
      data.has(name) ? addComputedAttributes(data.get(name)!, `${path}.${name}`) : createComputed(`${path}.${name}`);
    return replaceData(value, new LazyObject(() => data.keys(), read, address));
  }

  function readAttribute(name: string): Value {
    const value = members.get(name);
    if (value) {
      const completed = block.attributes.has(name) ? value : addComputedAttributes(value, name);
      return { ...completed, references: isData && !names.includes(name) ? undefined : [{ address, attribute: name }] };
    }
    const compute = isData ? DATA_SOURCE_ATTRIBUTES.get(`${type}.${name}`) : undefined;
    const readArgument = (argument: string): Value | undefined => members.get(argument);
    return unknownIfInvalid(block.at, () => compute?.({ scope, readArgument }) ?? createComputed(name));
  }

  function buildResource(): TerraformResource {
    const writer = new NodeWriter(scope.budget);
    const nodes = unique([...names, ...PROVIDER_SETTINGS]).flatMap((name) => {
      const value = members.get(name);
      return value ? [[name, writer.write(value, [name], block.at)] as const] : [];
    });
    writer.addDependencies(evaluateMember(block, "depends_on", scope), block.at);
    return {
      address,
      type,
      at: block.at,
      values: new YamlConfigNode("", block.at, new Map(nodes)),
      isData,
      ignoredChanges: listIgnoredChanges(block),
      references: writer.references,
      variableLines: writer.variableLines,
      assumptions: unique([...assumptions, ...writer.assumptions]),
    };
  }

  return {
    value: createValue(new LazyObject(() => names, readAttribute, address)),
    listResources: () => [buildResource()],
  };
}
