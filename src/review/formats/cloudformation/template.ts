import { type ImportedTextFile, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { parseTaggedYamlDocuments, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar, setYamlPath } from "../../../input/configFiles/yamlTreeEdits.js";
import { stripJsonComments } from "../../../input/yaml/cleanPastedText.js";
import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";
import { getFileName } from "../../model/paths.js";

/** A parsed CloudFormation template. Its short tags are written out: `!Ref Vpc` is `{ Ref: Vpc }`. */
export interface Template {
  readonly file: string;
  readonly root: YamlConfigNode;
  /** The values from a parameter file, by parameter name. */
  readonly parameters?: YamlConfigNode | undefined;
  /** The environment that the parameter file is for. */
  readonly environment?: string | undefined;
  /** The files that `AWS::Include` inserts, by their names without a folder. */
  readonly includes?: ReadonlyMap<string, YamlConfigNode>;
}

/** A template together with the values of one of its parameter files, and the files that it includes. */
export interface ParameterizedTemplateFile extends ImportedTextFile {
  readonly parameters: YamlConfigNode | undefined;
  readonly environment: string | undefined;
  readonly included: readonly ImportedTextFile[];
}

const RESOURCE_TYPE = /\bType["']?[ \t]{0,40}:\s{0,40}["']?AWS::\w{1,40}::\w/;
/** A manifest or a Serverless Framework file may embed resources, but indents the section. */
const RESOURCES_SECTION = /^["']?Resources["']?[ \t]*:/m;
/** CodeDeploy's appspec file has typed resources too, but in a list. */
const RESOURCES_LIST = /^(?:Resources:\s{1,200}- |[ \t]{0,8}"Resources"[ \t]{0,8}:\s{0,40}\[)/m;
const APPSPEC_VERSION = /\bversion"?[ \t]{0,8}:[ \t]{0,8}["']?\d/;

export const isCloudFormationTemplate = (text: string): boolean =>
  RESOURCE_TYPE.test(text) &&
  !(RESOURCES_LIST.test(text) && APPSPEC_VERSION.test(text.slice(0, 1000))) &&
  (RESOURCES_SECTION.test(text) || hasResourcesKey(stripJsonComments(text)));

/** A broken file counts, so that it is rejected with its syntax error. */
function hasResourcesKey(json: string): boolean {
  if (!/^\s*\{/.test(json)) return false;
  const root = undefinedIfThrows(() => JSON.parse(json));
  return root === undefined ? /"Resources"\s*:\s*\{/.test(json) : root.Resources !== undefined;
}

const expandShortTag = (name: string): string => (name === "Ref" || name === "Condition" ? name : `Fn::${name}`);

const ROUTE_KEYS = ["DefinitionBody.paths", "DefinitionBody.Fn::Transform", "DefinitionUri", "Body"];

/** Chalice merges a template into its own, which defines `RestAPI` and routes it to `APIHandler`. */
function completeChaliceApi(root: YamlConfigNode): YamlConfigNode {
  const api = root.get("Resources", "RestAPI");
  const handler = root.get("Resources", "APIHandler");
  if (!api.exists || !handler.exists || handler.get("Properties", "Events").exists) return root;
  if (ROUTE_KEYS.some((path) => api.get("Properties", ...path.split(".")).exists)) return root;
  const event = "APIHandler.Properties.Events.Chalice";
  return Object.entries({
    "RestAPI.Type": api.get("Type").text ?? "AWS::Serverless::Api",
    "APIHandler.Type": handler.get("Type").text ?? "AWS::Serverless::Function",
    [`${event}.Type`]: "Api",
    [`${event}.Properties.RestApiId`]: "RestAPI",
  }).reduce(
    (tree, [path, text]) => setYamlPath(tree, ["Resources", ...path.split(".")], createYamlScalar(handler, text)),
    root,
  );
}

/** @throws UnparsableFileError */
export function parseTemplate(source: ImportedTextFile): Template {
  const root = parseTaggedYamlDocuments(source, expandShortTag).find((tree) => tree.get("Resources").isMapping);
  if (!root)
    throw new UnparsableFileError(
      source,
      "looks like a CloudFormation template, but has no top-level Resources section; check its indentation",
    );
  const { parameters, environment, included = [] } = source as Partial<ParameterizedTemplateFile>;
  const includes = included.flatMap((file) =>
    (undefinedIfThrows(() => parseTaggedYamlDocuments(file, expandShortTag)) ?? []).map(
      (tree) => [getFileName(file.file), tree] as const,
    ),
  );
  return { file: source.file, root: completeChaliceApi(root), parameters, environment, includes: new Map(includes) };
}

/** Whether a template describes itself as one for `sam local`, and not for a deployment. */
export function isForLocalTesting(text: string): boolean {
  const [, description = ""] = /^Description: *(?:[>|]-?\n)?(.{1,300})/m.exec(text) ?? [];
  return /\b(?:sam local|local (?:testing|development))\b/i.test(description) && !/deploy|prod/i.test(description);
}
