import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../../kernel/collections.js";
import { inferEnvironment } from "../../../catalog/environments.js";
import { findTopFolder, getFileName, getFolder, getRelativePath } from "../../../model/paths.js";
import type { EvaluatedTerraformFile } from "../parseResources.js";
import { NodeWriter } from "./configNodes.js";
import { compareTexts, toEntries } from "./conversions.js";
import { DecidingVariables } from "./decidingVariables.js";
import type { EvaluationBudget } from "./limits.js";
import { ModuleInstance } from "./moduleInstance.js";
import type { EvaluatedInstance, ProviderReader } from "./resourceInstance.js";
import type { ModuleDefinition, SourceLoader } from "./sourceLoader.js";
import { getStaticText } from "./syntax/ast.js";
import { addAssumption, createUnknown, createValue, type Value } from "./values.js";

/** A root module, and what it is applied with. */
interface RootModuleInputs {
  readonly folder: string;
  readonly readVariable: (name: string) => Value | undefined;
  /** The name of the environment, as its variable file spells it. Default: as its folder does, or the production one. */
  readonly environment?: string | undefined;
  readonly assumptions?: readonly string[];
  /** The file that stands for it. */
  readonly file: string;
  /** What its addresses begin with, if it is one of several in an inventory. */
  readonly address?: string;
  readonly readProvider?: ProviderReader;
}

/** Variables that name the environment. A pipeline often passes them with `-var`. */
export const ENVIRONMENT_VARIABLE = /^(env|environment|stage)(_name)?$/i;

/**
 * Evaluates a root module into the resources that a plan would show. Returns no file if none of its files can be parsed.
 * @throws UnparsableFileError beyond the limits.
 */
export function evaluateRootModule(
  loader: SourceLoader,
  budget: EvaluationBudget,
  {
    variables,
    ...inputs
  }: Pick<RootModuleInputs, "folder" | "environment"> & { variables: ReadonlyMap<string, Value> },
): EvaluatedTerraformFile[] {
  const { files } = loader.loadModule(inputs.folder);
  const file = files.find((path) => getFileName(path).startsWith("main.")) ?? files[0];
  if (!file) return [];
  const root = instantiateRootModule(loader, budget, { ...inputs, file, readVariable: (name) => variables.get(name) });
  return [buildEvaluatedFile(file, [root], budget)];
}

export function instantiateRootModule(
  loader: SourceLoader,
  budget: EvaluationBudget,
  { folder, readVariable, environment, assumptions = [], file, address = "", readProvider }: RootModuleInputs,
): ModuleInstance {
  const definition = loader.loadModule(folder);
  const name = environment ?? findEnvironmentFolder(loader, file) ?? guessProductionName(loader, definition);
  const assumeName = (subject: string): Value =>
    addAssumption(createValue(name), `${subject} is assumed to be "${name}"`);
  const isUnsetEnvironment = (variable: string): boolean => {
    const attributes = ENVIRONMENT_VARIABLE.test(variable) && definition.blocks.get(`variable.${variable}`)?.attributes;
    if (!attributes) return false;
    // A default of "dev" is not what prod.tfvars is applied with.
    const [byDefault, selected] = [getStaticText(attributes.get("default")), environment].map((text) =>
      inferEnvironment([text ?? ""]),
    );
    return !attributes.has("default") || Boolean(byDefault && selected && byDefault !== selected);
  };
  const readUnlessToken = (variable: string): Value | undefined => {
    const value = readVariable(variable);
    if (typeof value?.data !== "string" || !PIPELINE_TOKEN.test(value.data)) return value;
    return ENVIRONMENT_VARIABLE.test(variable)
      ? assumeName(`var.${variable}`)
      : createUnknown(`a pipeline fills in var.${variable}`, value.at);
  };
  return new ModuleInstance(
    {
      loader,
      budget,
      folder,
      workspace:
        readPassedVariable(loader, WORKSPACE) ??
        (deploysFromDefaultWorkspace(loader, definition, environment)
          ? addAssumption(createValue("default"), `${WORKSPACE} is assumed to be "default"`)
          : assumeName(WORKSPACE)),
      deciding: new DecidingVariables(),
      missingModules: new Map(),
    },
    definition,
    {
      address,
      depth: 0,
      assumptions,
      readVariable: (variable) =>
        readPassedVariable(loader, variable) ??
        readUnlessToken(variable) ??
        (isUnsetEnvironment(variable) ? assumeName(`var.${variable}`) : undefined),
      readProvider: readProvider ?? (() => undefined),
    },
  );
}

/** What a pipeline replaces in a variable file before it runs Terraform: `__name__` or `#{name}#`. */
const PIPELINE_TOKEN = /^(?:__[\w-]{1,80}__|#\{[\w.-]{1,80}\}#?)$/;

const WORKSPACE = "terraform.workspace";

const COMPARED_WITH_DEFAULT = /terraform\.workspace *[=!]= *"default"/;
/** Matches `is_prod = terraform.workspace == "default"`. */
const DEFAULT_IS_PRODUCTION = /\b(?:is_?)?prod(?:uction)? {0,40}= \(?terraform\.workspace *== *"default"/i;
/** Signs that the workspace names an environment. */
const USED_AS_ENVIRONMENT = [
  // It is compared with another name.
  /terraform\.workspace *[=!]= *"(?!default")/,
  // A condition gives the default workspace another name, or returns the workspace.
  /"default" *\? *"\w|\? *terraform\.workspace/,
  // It is a key or an argument.
  /[[,] *terraform\.workspace *[\],)]/,
  // It is assigned as it is.
  /= *terraform\.workspace *$/m,
];

/** Whether the default workspace is production, or the module only distinguishes it from temporary ones. */
function deploysFromDefaultWorkspace(loader: SourceLoader, { files }: ModuleDefinition, environment = "prod"): boolean {
  const code = files.map((file) => loader.readText(file)?.text ?? "").join("\n");
  if (DEFAULT_IS_PRODUCTION.test(code)) return inferEnvironment([environment]) === "prod";
  return COMPARED_WITH_DEFAULT.test(code) && !USED_AS_ENVIRONMENT.some((pattern) => pattern.test(code));
}

/** Reads a variable from hasim.yaml. Like `-var`, it overrides the variable files. */
function readPassedVariable({ files }: SourceLoader, name: string): Value | undefined {
  const { text, at } = files.variables?.get(name) ?? {};
  if (text === undefined) return undefined;
  return createValue(/^(?:true|false|0|[1-9]\d{0,8})$/.test(text) ? JSON.parse(text) : text, at);
}

/** Lists the resources of root modules, and the outputs that only one of them has. */
export function buildEvaluatedFile(
  file: string,
  roots: readonly EvaluatedInstance[],
  budget: EvaluationBudget,
): EvaluatedTerraformFile {
  // Sorted, so that moving a block to another file changes nothing.
  const resources = roots
    .flatMap((root) => root.listResources())
    .sort((a, b) => compareTexts(padIndexes(a.address), padIndexes(b.address)));
  const at = { file, line: 1 };
  const writer = new NodeWriter(budget);
  const outputs = [
    ...groupBy(
      roots.flatMap(({ value }) => toEntries(value)),
      ([key]) => key,
    ),
  ]
    .filter(([, same]) => same.length === 1)
    .map(([key, [[, value]]]) => [key, writer.write(value, [key], at)] as const);
  const configuration = new YamlConfigNode("", at, undefined);
  const defaults = new Map(roots.flatMap((root) => [...(root.defaults ?? [])]));
  const inventory = {
    resources,
    defaults,
    configuration,
    changes: [],
    outputs: new YamlConfigNode("", at, new Map(outputs)),
  };
  return { file, text: "", importer: "Terraform", inventory };
}

export function findEnvironmentFolder({ files }: SourceLoader, file: string): string | undefined {
  const folders = getRelativePath(getFolder(findTopFolder(files.paths)), getFolder(file)).split("/");
  return folders.findLast((name) => inferEnvironment([name]));
}

const padIndexes = (address: string): string =>
  address.replace(/\[(\d+)\]/g, (_, index: string) => `[${index.padStart(5, "0")}]`);

/** Returns the module's own spelling of the production environment. */
function guessProductionName(loader: SourceLoader, { files }: ModuleDefinition): string {
  const texts = files.map((file) => loader.readText(file)?.text ?? "");
  const isUsed = (name: string): boolean => texts.some((text) => new RegExp(`"${name}"|\\b${name} *=`).test(text));
  // The key of a map of settings must match exactly, while a string may be a part of some name.
  const isKey = (name: string): boolean => texts.some((text) => new RegExp(`\\b${name}"? *= *\\{`).test(text));
  const names = ["prod", "production", "prd", "Prod", "Production", "PROD", "PRD", "pro"];
  return names.find(isKey) ?? names.find(isUsed) ?? "prod";
}
