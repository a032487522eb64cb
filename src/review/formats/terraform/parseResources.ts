import {
  type ImportedTextFile,
  type SourceLocation,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  type YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import type { Fix } from "../../model/importedService.js";

/** A use of one resource's attribute in the source code of another, directly or through variables, locals and modules. */
export interface TerraformReference {
  /** The keys and list indexes that lead to the value that uses it, or `depends_on`. */
  readonly path: readonly string[];
  /** The full address of the resource instance that is referred to. */
  readonly address: string;
  readonly attribute: string;
  readonly at: SourceLocation;
}

/** One instance of a resource, existing or planned. */
export interface TerraformResource {
  /** The full address, such as `module.db.aws_db_instance.this[0]`. */
  readonly address: string;
  readonly type: string;
  readonly at: SourceLocation;
  /** The attribute values; absent in the output of `plan -json`. */
  readonly values: YamlConfigNode;
  /** Whether it is a data source, which is only looked up and is managed elsewhere. */
  readonly isData: boolean;
  /** What had to be assumed to evaluate it, such as a `count` that is unknown. */
  readonly assumptions?: readonly string[];
  /** Set if it is one of an unknown number of instances: why its `count` or `for_each`, or its module's, is unknown. */
  readonly whyCountUnknown?: string;
  /** For source code: the resources that its values come from, whether or not those values are known. */
  readonly references?: readonly TerraformReference[];
  /** For source code: the arguments that `ignore_changes` lists. */
  readonly ignoredChanges?: readonly string[];
  /** For source code: the `module` block that creates it, unless it is in the root module. */
  readonly calledAt?: SourceLocation;
  /** For source code: where each environment variable that is inside a JSON string is set. */
  readonly variableLines?: ReadonlyMap<string, SourceLocation>;
  /**
   * For a resource that stands for a CloudFormation resource or a registry module: its service's name, and the user's
   * words for its attributes, which fixes must use (`multi_az` is `MultiAZ`).
   */
  readonly translatedFrom?: {
    readonly name: string;
    readonly syntax: "hcl" | "yaml";
    readonly attributeNames: Readonly<Record<string, string>>;
    /** Fixes that are more than one attribute in the user's syntax, by the code of their finding. */
    readonly fixes?: Readonly<Record<string, Fix | string>> | undefined;
  };
}

/** A variable of a root module that no file sets. */
export interface VariableDefault {
  readonly name: string;
  readonly at: SourceLocation;
}

/** The resources of a Terraform plan or state. */
export interface TerraformInventory {
  readonly resources: readonly TerraformResource[];
  /** For a plan: the root module's configuration, and the planned change to each resource. */
  readonly configuration: YamlConfigNode;
  readonly changes: readonly YamlConfigNode[];
  /** For source code: the root module's outputs, by name. */
  readonly outputs?: YamlConfigNode;
  /** For source code: the defaults that decide values, by the `file:line` of those values. */
  readonly defaults?: ReadonlyMap<string, VariableDefault>;
}

/**
 * Resources that were evaluated from source code or translated from another format. They have the shape of a plan's,
 * without provider defaults. Their strings may contain the markers of `valueMarkers.ts`.
 */
export interface EvaluatedTerraformFile extends ImportedTextFile {
  readonly inventory: TerraformInventory;
}

export const TERRAFORM_SHOW_COMMAND = "terraform plan -out tfplan && terraform show -json tfplan > tfplan.json";

/**
 * Parses a Terraform plan or state in JSON.
 * @throws UnparsableFileError
 */
export function parseTerraformInventory(source: ImportedTextFile): TerraformInventory {
  if ("inventory" in source) return (source as EvaluatedTerraformFile).inventory;
  // The wrapper of the setup-terraform GitHub action writes its own lines around the JSON.
  const trees = parseYamlConfigDocuments({ ...source, text: source.text.replace(/^(\[command\]|::).*/gm, "") });
  const [root] = trees;
  if (!root)
    throw new UnparsableFileError(source, "contains neither a Terraform plan nor a state", TERRAFORM_SHOW_COMMAND);
  if (root.get("modules").exists)
    throw new UnparsableFileError(
      source,
      "is a state file from Terraform 0.11 or older, or only points to remote state",
      "terraform show -json > state.json",
    );
  const shown = firstExistingConfigNode(root.get("planned_values"), root.get("values"));
  const changes = root.get("resource_changes").items;
  const resources = [
    ...(shown.exists ? listModuleResources(shown.get("root_module")) : changes.flatMap(listPlannedResources)),
    ...listModuleResources(root.get("prior_state", "values", "root_module")).filter(({ isData }) => isData),
    ...root.get("resources").items.flatMap(listStateResources),
    ...trees.flatMap(parseLogLine),
  ];
  const deleted = trees.filter((line) => line.get("change", "action").text === "delete").flatMap(parseLogLine);
  const byAddress = new Map(resources.map((instance) => [instance.address, instance]));
  for (const { address } of deleted) byAddress.delete(address);
  return { resources: [...byAddress.values()], configuration: root.get("configuration", "root_module"), changes };
}

function buildResource(
  tree: YamlConfigNode,
  module: YamlConfigNode,
  { text: index }: YamlConfigNode,
  values: YamlConfigNode,
): TerraformResource {
  const type = tree.get("type").text ?? "";
  const isData = tree.get("mode").text === "data";
  const name = [module.text, isData && "data", type, tree.get("name").text].filter(Boolean).join(".");
  const key = index === undefined ? "" : /^\d+$/.test(index) ? `[${index}]` : `["${index}"]`;
  return { address: name + key, type, at: values.at, values, isData };
}

const listModuleResources = (module: YamlConfigNode): TerraformResource[] => [
  ...module
    .get("resources")
    .items.map((instance) =>
      buildResource(instance, module.get("address"), instance.get("index"), instance.get("values")),
    ),
  ...module.get("child_modules").items.flatMap(listModuleResources),
];

function listPlannedResources(change: YamlConfigNode): TerraformResource[] {
  const after = change.get("change", "after");
  return after.exists ? [buildResource(change, change.get("module_address"), change.get("index"), after)] : [];
}

const listStateResources = (tree: YamlConfigNode): TerraformResource[] =>
  tree
    .get("instances")
    .items.filter((instance) => !instance.get("deposed").exists)
    .map((instance) =>
      buildResource(
        tree,
        tree.get("module"),
        instance.get("index_key"),
        firstExistingConfigNode(instance.get("attributes"), instance.get("attributes_flat")),
      ),
    );

/**
 * Parses a line of `plan -json`. A changed resource appears in a change message, and an unchanged one in a refresh
 * hook.
 */
function parseLogLine(line: YamlConfigNode): TerraformResource[] {
  const resource = firstExistingConfigNode(line.get("change", "resource"), line.get("hook", "resource"));
  const address = resource.get("addr").text;
  const type = resource.get("resource_type").text ?? "";
  const isData = resource.get("resource").text?.startsWith("data.") === true;
  return address ? [{ address, type, at: line.at, values: resource.get("values"), isData }] : [];
}

/** Looks up an attribute through nested blocks, which Terraform's JSON represents as one-element lists. */
export const getNestedTerraformAttribute = (tree: YamlConfigNode, ...path: readonly string[]): YamlConfigNode =>
  path.reduce((block, key) => (block.items[0] ?? block).get(key), tree);

/** Returns the non-empty strings of a scalar or a list. */
export const listStringValues = (tree: YamlConfigNode): string[] =>
  [tree, ...tree.items].flatMap(({ text }) => text || []);
