import { type Place, type Source, Unreadable } from "../../input/source/source.js";
import { either, type Tree, treesOf } from "../../input/source/tree.js";

/** One instance of a resource, existing or planned. */
export interface Resource {
  /** The full address, such as `module.db.aws_db_instance.this[0]`. */
  readonly address: string;
  readonly type: string;
  readonly at: Place;
  /** The attribute values; absent in the output of `plan -json`. */
  readonly values: Tree;
  /** Whether it is a data source, which is only looked up and is managed elsewhere. */
  readonly isData: boolean;
}

/** The resources of a Terraform plan or state. */
export interface Estate {
  readonly resources: readonly Resource[];
  /** For a plan: the root module's configuration, and the planned change to each resource. */
  readonly configuration: Tree;
  readonly changes: readonly Tree[];
}

export const SHOW = "terraform plan -out tfplan && terraform show -json tfplan > tfplan.json";

/**
 * Parses a Terraform plan or state in JSON.
 * @throws UnreadableFileError
 */
export function estateOf(source: Source): Estate {
  // The wrapper of the setup-terraform GitHub action writes its own lines around the JSON.
  const trees = treesOf({ ...source, text: source.text.replace(/^(\[command\]|::).*/gm, "") });
  const [root] = trees;
  if (!root) throw new Unreadable(source, "holds no plan and no state", SHOW);
  if (root.get("modules").exists)
    throw new Unreadable(
      source,
      "is a state of Terraform 0.11 or older, or only points to a remote one",
      "terraform show -json > state.json",
    );
  const shown = either(root.get("planned_values"), root.get("values"));
  const changes = root.get("resource_changes").items;
  const resources = [
    ...(shown.exists ? inModule(shown.get("root_module")) : changes.flatMap(afterChange)),
    ...inModule(root.get("prior_state", "values", "root_module")).filter(({ isData }) => isData),
    ...root.get("resources").items.flatMap(inState),
    ...trees.flatMap(inLine),
  ];
  const gone = trees.filter((line) => line.get("change", "action").text === "delete").flatMap(inLine);
  const byAddress = new Map(resources.map((one) => [one.address, one]));
  for (const { address } of gone) byAddress.delete(address);
  return { resources: [...byAddress.values()], configuration: root.get("configuration", "root_module"), changes };
}

function resourceOf(tree: Tree, module: Tree, { text: index }: Tree, values: Tree): Resource {
  const [type = "", isData] = [tree.get("type").text, tree.get("mode").text === "data"];
  const name = [module.text, isData && "data", type, tree.get("name").text].filter(Boolean).join(".");
  const key = index === undefined ? "" : /^\d+$/.test(index) ? `[${index}]` : `["${index}"]`;
  return { address: name + key, type, at: values.at, values, isData };
}

const inModule = (module: Tree): Resource[] => [
  ...module
    .get("resources")
    .items.map((one) => resourceOf(one, module.get("address"), one.get("index"), one.get("values"))),
  ...module.get("child_modules").items.flatMap(inModule),
];

function afterChange(change: Tree): Resource[] {
  const after = change.get("change", "after");
  return after.exists ? [resourceOf(change, change.get("module_address"), change.get("index"), after)] : [];
}

const inState = (tree: Tree): Resource[] =>
  tree
    .get("instances")
    .items.filter((one) => !one.get("deposed").exists)
    .map((one) =>
      resourceOf(
        tree,
        tree.get("module"),
        one.get("index_key"),
        either(one.get("attributes"), one.get("attributes_flat")),
      ),
    );

/**
 * Parses a line of `plan -json`. A changed resource appears in a change message, and an unchanged one in a refresh
 * hook.
 */
function inLine(line: Tree): Resource[] {
  const resource = either(line.get("change", "resource"), line.get("hook", "resource"));
  const [address, type = ""] = [resource.get("addr").text, resource.get("resource_type").text];
  const isData = resource.get("resource").text?.startsWith("data.") === true;
  return address ? [{ address, type, at: line.at, values: resource.get("values"), isData }] : [];
}

/** Looks up an attribute through nested blocks, which Terraform's JSON represents as one-element lists. */
export const within = (tree: Tree, ...path: readonly string[]): Tree =>
  path.reduce((block, key) => (block.items[0] ?? block).get(key), tree);

/** Returns the non-empty strings of a scalar or a list. */
export const textsOf = (tree: Tree): string[] => [tree, ...tree.items].flatMap(({ text }) => text || []);
