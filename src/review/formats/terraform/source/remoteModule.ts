import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import type { TerraformReference, TerraformResource } from "../parseResources.js";
import { translateRegistryModule } from "../registryModules/translateModule.js";
import { formatResourceReference } from "../valueMarkers.js";
import { type BlockInstance, evaluateMember } from "./blocks.js";
import { convertNodeToValue, NodeWriter } from "./configNodes.js";
import {
  createResourceInstance,
  type EvaluatedInstance,
  PROVIDER_SETTINGS,
  type ProviderReader,
} from "./resourceInstance.js";
import { type Block, getStaticText } from "./syntax/ast.js";
import {
  addAssumption,
  CYCLE,
  createValue,
  LazyObject,
  listMarkerReferences,
  NULL_VALUE,
  type Value,
} from "./values.js";

/** Evaluates the call of a well-known registry module, or returns undefined for any other module. */
export function createRegistryModule(
  call: Block,
  source: string,
  { address, scope, assumptions }: BlockInstance,
  readProvider: ProviderReader,
): EvaluatedInstance | undefined {
  const inputs = new NodeWriter(scope.budget);
  const values = new LazyObject(
    () => [],
    (name) => evaluateMember(call, name, scope),
  );
  const nodes = new Map<string, YamlConfigNode>();
  const readInput = (name: string): YamlConfigNode => {
    const value = values.get(name) ?? NULL_VALUE;
    const write = (): YamlConfigNode => inputs.write(value, [name], call.at);
    return value === CYCLE ? write() : getOrCompute(nodes, name, write);
  };
  const version = getStaticText(call.attributes.get("version"));
  const isNull = (name: string): boolean => values.get(name)?.data === null;
  const module = translateRegistryModule({ address, at: call.at, source, version, readInput, isNull });
  if (!module) return undefined;

  function listResources(): TerraformResource[] {
    const resources = module!.listResources();
    const findInput = ({ path }: TerraformReference): YamlConfigNode =>
      path.slice(1).reduce((node, key) => node.items[Number(key)] ?? node.get(key), readInput(path[0]!));
    const referencesByText = groupBy([...inputs.references], (reference) => findInput(reference).text);
    return resources.map((resource) => {
      const references = listReferences(resource.values, [], referencesByText);
      const provider = resource.type.split("_")[0]!;
      const inherited = PROVIDER_SETTINGS.flatMap((name) => {
        const value = resource.values.get(name).exists ? undefined : readProvider(provider, name);
        return value ? new NodeWriter(scope.budget).write(value, [name], call.at) : [];
      });
      const entries = [...resource.values.entries, ...inherited];
      return {
        ...resource,
        values: new YamlConfigNode("", resource.values.at, new Map(entries.map((node) => [node.key, node]))),
        references: [...(resource.references ?? []), ...references],
        assumptions: unique([...assumptions, ...inputs.assumptions, ...(resource.assumptions ?? [])]),
      };
    });
  }

  const readOutput = (name: string): Value => convertNodeToValue(module.readOutput(name), scope.budget, parseScalar);
  return { value: createValue(new LazyObject(() => [], readOutput, address)), listResources };
}

/** Restores the type of a translated scalar, which config nodes do not keep. */
function parseScalar({ text = "" }: YamlConfigNode): string | number | boolean {
  if (text === "true" || text === "false") return text === "true";
  return /^-?\d/.test(text) && String(Number(text)) === text ? Number(text) : text;
}

/** Lists the references of translated values: those of the arguments that they repeat, or else of their markers. */
function listReferences(
  node: YamlConfigNode,
  path: readonly string[],
  referencesByText: ReadonlyMap<string | undefined, readonly TerraformReference[]>,
): TerraformReference[] {
  const { text, at } = node;
  if (text !== undefined)
    return (referencesByText.get(text) ?? listMarkerReferences(createValue(text))).map((reference) => ({
      ...reference,
      at: reference.at ?? at,
      path,
    }));
  return [
    ...node.items.flatMap((item, i) => listReferences(item, [...path, String(i)], referencesByText)),
    ...node.entries.flatMap((entry) => listReferences(entry, [...path, entry.key], referencesByText)),
  ];
}

/** Stands for a module whose code is not at hand: one resource of the type `module`, whose outputs are computed. */
export function createOpaqueModule(call: Block, source: string, instance: BlockInstance): EvaluatedInstance {
  const { address } = instance;
  const attributes = new Map(call.attributes);
  attributes.delete("providers");
  // The address may contain a user name and a token.
  attributes.set("source", {
    kind: "literal",
    at: call.at,
    value: source.replace(/\/\/[^/@]*@/, "//").replace(/\?.*/, ""),
  });
  // Such a module runs nothing, and only holds the settings of a service's containers.
  const type = /(?:container|task)[-_]definition/.test(source) ? "aws_ecs_container_definition" : "module";
  const { listResources } = createResourceInstance({ ...call, labels: [type], attributes }, instance, () => undefined);
  // Cloud Posse's modules pass `enabled` through a label module, and use it in every count.
  const readOutput = (name: string): Value => {
    if (name !== "enabled") return createValue(formatResourceReference(address, name));
    const given = evaluateMember(call, name, instance.scope);
    return given && given.data !== null
      ? given
      : addAssumption(createValue(true), `${address} is assumed to be enabled`);
  };
  return { value: createValue(new LazyObject(() => [], readOutput, address)), listResources };
}
