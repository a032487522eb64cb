import { unique } from "../../../../kernel/collections.js";
import { memoize } from "../../../../kernel/memoize.js";
import { getRelativePath, joinPath } from "../../../model/paths.js";
import { namesBuildArtifact } from "../buildArtifacts.js";
import type { TerraformResource } from "../parseResources.js";
import { formatMissingInput } from "../valueMarkers.js";
import { type BlockInstance, evaluateMember, expandBlock } from "./blocks.js";
import type { DecidingVariables } from "./decidingVariables.js";
import { evaluateOrUnknown, unknownIfInvalid } from "./evaluateExpression.js";
import { TERRAFORM_FUNCTIONS } from "./functions/registry.js";
import { createLimitError, type EvaluationBudget, MAX_MODULE_DEPTH } from "./limits.js";
import { noteMissingModules } from "./missingModules.js";
import { describeSourceAssumption, findModuleFolder, isLocalSource } from "./moduleSource.js";
import { createOpaqueModule, createRegistryModule } from "./remoteModule.js";
import { createResourceInstance, type EvaluatedInstance, type ProviderReader } from "./resourceInstance.js";
import type { Scope } from "./scope.js";
import type { ModuleDefinition, SourceLoader } from "./sourceLoader.js";
import { type Block, getStaticText } from "./syntax/ast.js";
import { createUnknown, createValue, LazyObject, nameValue, type Value } from "./values.js";
import { convertValue, parseType } from "./valueTypes.js";

/** What all modules below one root module share. */
interface RootContext {
  readonly loader: SourceLoader;
  readonly budget: EvaluationBudget;
  readonly folder: string;
  readonly workspace: Value;
  readonly deciding: DecidingVariables;
  /** The calls of local modules that are not among the files, each with the folder that it names. */
  readonly missingModules: Map<Block, string>;
}

/** What a module gets from its caller. */
export interface ModuleInputs {
  /** Its full address; the root module's is empty. */
  readonly address: string;
  readonly depth: number;
  /** What was assumed for this instance to exist. */
  readonly assumptions: readonly string[];
  readVariable(name: string): Value | undefined;
  readonly readProvider: ProviderReader;
}

const listOutputNames = memoize(
  ({ blocks }: ModuleDefinition) =>
    [...blocks.values()].flatMap(({ type, labels }) => (type === "output" ? labels : [])),
  new WeakMap(),
);

/** Creates a namespace such as `local`. A name that it lacks may be defined in a file that was not read. */
const createNamespace = (prefix: string, read: (name: string) => Value | undefined): Value =>
  createValue(
    new LazyObject(
      () => [],
      (name) => read(name) ?? createUnknown(`${prefix}.${name} is not defined in the files that were read`),
    ),
  );

/** One instance of a module whose code is in the repository. Everything in it is evaluated on first use. */
export class ModuleInstance implements EvaluatedInstance {
  readonly outputs: LazyObject;
  readonly value: Value;
  private readonly scope: Scope;
  private readonly instances = new Map<Block, readonly EvaluatedInstance[]>();
  private readonly unknownCounts = new Map<Block, string>();
  /** The values of the `resource`, `data` and `module` blocks, by their keys in the definition. */
  private readonly blockValues = new LazyObject(
    () => [],
    (key) => this.instantiate(key),
  );
  private readonly providerSettings = new LazyObject(
    () => [],
    (key) => this.evaluateProviderSetting(key),
  );

  constructor(
    private readonly root: RootContext,
    private readonly definition: ModuleDefinition,
    private readonly inputs: ModuleInputs,
  ) {
    const { loader, budget } = root;
    this.scope = {
      budget,
      parser: loader.parser,
      functions: TERRAFORM_FUNCTIONS,
      lookup: memoize((name: string) => this.createNamespace(name)),
      readFile: (path) => loader.readText(joinPath(root.folder, path)),
    };
    const readOutput = (name: string): Value => {
      const block = definition.blocks.get(`output.${name}`);
      return (
        (block && evaluateMember(block, "value", this.scope)) ??
        createUnknown(`${inputs.address} has no output ${name}`)
      );
    };
    this.outputs = new LazyObject(() => listOutputNames(definition), readOutput, inputs.address);
    this.value = createValue(this.outputs);
  }

  get defaults(): DecidingVariables["defaults"] {
    return this.root.deciding.defaults;
  }

  listResources(): TerraformResource[] {
    const { assumptions, depth } = this.inputs;
    const { deciding, loader } = this.root;
    const all = [...this.definition.blocks].flatMap(([key, block]) => {
      if (!/^(resource|data|module)$/.test(block.type)) return [];
      this.scope.budget.spendSteps(1, block.at);
      this.blockValues.get(key);
      if (this.instances.get(block)!.length === 0)
        deciding.addTurnedOff(block, this.scope, this.listCalledTypes(block));
      else if (block.type === "resource") deciding.addConditions(block, this.scope);
      const whyCountUnknown = this.unknownCounts.get(block);
      const resources = this.instances
        .get(block)!
        .flatMap((instance) => instance.listResources())
        .map((resource) => (whyCountUnknown ? { whyCountUnknown, ...resource } : resource))
        .map((resource) => (block.type === "module" ? { calledAt: block.at, ...resource } : resource));
      if (assumptions.length === 0) return resources;
      return resources.map((resource) => ({
        ...resource,
        assumptions: unique([...assumptions, ...(resource.assumptions ?? [])]),
      }));
    });
    if (depth === 0) {
      deciding.noteTurnedOff(loader.notes);
      noteMissingModules(loader, this.root.missingModules);
    }
    return all;
  }

  /** Lists the resource types in the local module that a block calls, without parsing that module. */
  private listCalledTypes({ type, attributes }: Block): string[] {
    const { loader } = this.root;
    const source = type === "module" ? getStaticText(attributes.get("source")) : undefined;
    const folder = source && findModuleFolder(loader.folders, this.definition.folder, source);
    return (loader.folders.get(folder ?? "") ?? []).flatMap(
      (file) => loader.readText(file)?.text.match(/(?<=^resource ")\w+/gm) ?? [],
    );
  }

  private createNamespace(name: string): Value | undefined {
    const { root, definition } = this;
    const createBlocks = (prefix: string, keyPrefix = prefix): Value =>
      createNamespace(prefix, (label) => this.blockValues.get(`${keyPrefix}.${label}`));
    switch (name) {
      case "var":
        return createNamespace(name, (variable) => {
          const value = this.evaluateVariable(variable);
          return value && nameValue(value, variable);
        });
      case "local":
        return createNamespace(name, (local) => {
          const expression = definition.locals.get(local);
          return expression && nameValue(evaluateOrUnknown(expression, this.scope), local);
        });
      case "path":
        return createNamespace(name, (kind) =>
          createValue(kind === "module" ? getRelativePath(root.folder, definition.folder) : "."),
        );
      case "terraform":
      case "tofu":
        return createNamespace(name, (key) => (key === "workspace" ? root.workspace : undefined));
      case "module":
        return createBlocks(name);
      case "data":
        return createNamespace(name, (type) => createBlocks(`data.${type}`));
      default:
        return createBlocks(name, `resource.${name}`);
    }
  }

  private evaluateVariable(name: string): Value | undefined {
    const block = this.definition.blocks.get(`variable.${name}`);
    const given = this.inputs.readVariable(name);
    if (!block) return given;
    const isUnset = !given || (given.data === null && getStaticText(block.attributes.get("nullable")) === "false");
    const value = isUnset ? evaluateMember(block, "default", this.scope) : given;
    const type = block.attributes.get("type");
    if (!value) return createValue(formatMissingInput(`var.${name}`), block.at);
    if (this.inputs.depth === 0 && namesBuildArtifact(name) && (value.data ?? "") === "")
      return createUnknown(`var.${name} is empty until a deployment sets it`, value.at);
    if (isUnset && this.inputs.depth === 0) this.root.deciding.addDefault(name, value);
    if (!type) return value;
    const at = value.at ?? block.at;
    this.scope.budget.spendSteps(value.size, at);
    return unknownIfInvalid(at, () =>
      convertValue(
        value,
        parseType(type, (fallback) => evaluateOrUnknown(fallback, this.scope)),
      ),
    );
  }

  private readonly readProvider: ProviderReader = (provider, setting) =>
    this.providerSettings.get(`${provider} ${setting}`);

  private evaluateProviderSetting(key: string): Value | undefined {
    const [provider = "", setting = ""] = key.split(" ");
    const block = this.definition.blocks.get(`provider.${provider}`);
    const value = block && evaluateMember(block, setting, this.scope);
    return value && value.data !== null ? value : this.inputs.readProvider(provider, setting);
  }

  private instantiate(key: string): Value | undefined {
    const block = this.definition.blocks.get(key);
    if (!block) return undefined;
    const address = [this.inputs.address, key.replace(/^resource\./, "")].filter(Boolean).join(".");
    const provider = getStaticText(block.attributes.get("provider")) ?? block.labels[0]?.split("_")[0] ?? "";
    const expanded = expandBlock(block, address, this.scope);
    const instances = expanded.instances.map((instance) =>
      block.type === "module"
        ? this.callModule(block, instance)
        : createResourceInstance(block, instance, (setting) => this.readProvider(provider, setting)),
    );
    this.instances.set(block, instances);
    if (expanded.whyCountUnknown) this.unknownCounts.set(block, expanded.whyCountUnknown);
    return expanded.combine(instances.map(({ value }) => value));
  }

  private callModule(call: Block, instance: BlockInstance): EvaluatedInstance {
    const { root, definition } = this;
    const source = String(evaluateMember(call, "source", this.scope)?.data ?? "");
    const providers = call.attributes.get("providers");
    const passed = new Map(
      providers?.kind === "object"
        ? providers.entries.map(([to, from]) => [getStaticText(to), getStaticText(from)])
        : [],
    );
    const readProvider: ProviderReader = (name, setting) => this.readProvider(passed.get(name) ?? name, setting);
    const translated = createRegistryModule(call, source, instance, readProvider);
    const found = translated ? undefined : findModuleFolder(root.loader.folders, definition.folder, source);
    const isOwn = found !== undefined && (isLocalSource(source) || acceptsCall(root.loader.loadModule(found), call));
    const folder = isOwn ? found : undefined;
    if (folder === undefined && isLocalSource(source))
      root.missingModules.set(call, joinPath(definition.folder, source));
    if (folder === undefined) return translated ?? createOpaqueModule(call, source, instance);
    const depth = this.inputs.depth + 1;
    if (depth > MAX_MODULE_DEPTH) throw createLimitError(call.at, `nests modules more than ${MAX_MODULE_DEPTH} deep`);
    return new ModuleInstance(root, root.loader.loadModule(folder), {
      address: instance.address,
      depth,
      assumptions: [...instance.assumptions, ...describeSourceAssumption(source)],
      readVariable: (name) => evaluateMember(call, name, instance.scope),
      readProvider,
    });
  }
}

const MODULE_META_ARGUMENT = /^(?:source|version|count|for_each|providers|depends_on)$/;

/** Whether a module declares most arguments of a call. If not, the call is for its namesake in another repository. */
function acceptsCall({ blocks }: ModuleDefinition, call: Block): boolean {
  const names = [...call.attributes.keys()].filter((name) => !MODULE_META_ARGUMENT.test(name));
  return 2 * names.filter((name) => blocks.has(`variable.${name}`)).length >= names.length;
}
