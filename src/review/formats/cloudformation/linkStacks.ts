import { UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { setYamlPath } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, maxBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { findTopFolder, getFileName, getFolder, getRelativePath, joinPath } from "../../model/paths.js";
import { dropAlternativeStacks } from "./alternatives.js";
import { createProductionValueFinder } from "./environmentParameters.js";
import { toText } from "./intrinsicFunctions.js";
import { type EvaluatedValue, Stack, type StackLinks, toStoredName, UNKNOWN_STACK_NAME } from "./stack.js";
import type { Template } from "./template.js";

/** Limits on the stacks that one template nests, directly or through others. */
const MAX_NESTED_STACKS = 200;
const MAX_NESTING_DEPTH = 10;
/** CloudFormation's own limit. */
const MAX_EXPORT_NAME_LENGTH = 255;

/** An export, or a parameter that a stack writes to the Parameter Store. */
interface SharedValue {
  readonly stack: Stack;
  evaluate(): EvaluatedValue;
}

export const isNestedStack = (resource: YamlConfigNode): boolean =>
  /^AWS::(CloudFormation::Stack|Serverless::Application)$/.test(resource.get("Type").text ?? "");

const listNestedStacks = ({ template }: Stack): YamlConfigNode[] =>
  template.root.get("Resources").entries.filter(isNestedStack);

/** Lists a nested stack once for each template that its conditions choose from. Those not chosen are not deployed. */
function listBranches(resource: YamlConfigNode): YamlConfigNode[] {
  const path = ["Properties", "TemplateURL"];
  const urls = [resource.get(...path)];
  for (const url of urls) if (urls.length < MAX_NESTED_STACKS) urls.push(...url.get("Fn::If").items.slice(1, 3));
  return [resource, ...urls.slice(1).map((url) => setYamlPath(resource, path, url.withKey("TemplateURL")))];
}

/**
 * Turns templates into stacks: one for each template that no other nests, and one for each use as a nested stack. Their
 * imports resolve to each other's exports.
 * @throws UnparsableFileError beyond the limits.
 */
export function linkStacks(templates: readonly Template[], notes: ImportDiagnostics): Stack[] {
  const exports = new Map<string, SharedValue[]>();
  const links: StackLinks = {
    depth: 0,
    findExport: (name) => findExport(name, exports),
    parameterAssumptions: new Set(),
    findProductionValue: createProductionValueFinder(templates),
  };
  const findTemplate = indexTemplates(templates);
  const sameName = groupBy(templates, ({ file }) => getStackName(file));
  const candidates = templates.map((template) => {
    const name = getStackName(template.file);
    const namesakes = sameName.get(name)!.map(({ file }) => file);
    const path = getRelativePath(findTopFolder(namesakes.sort()), template.file);
    return new Stack(namesakes.length > 1 ? path : name, template, links);
  });
  const nested = new Set(
    candidates.flatMap((stack) =>
      listNestedStacks(stack)
        .flatMap(listBranches)
        .map((use) => findTemplate(stack, use)),
    ),
  );
  const roots = candidates.filter(({ template }) => !nested.has(template));
  const trees = (roots.length > 0 ? roots : candidates).map((root) => expandStack(root, findTemplate, links));
  const stacks = dropAlternativeStacks(trees, notes);
  const exported = stacks.flatMap((stack) =>
    stack.template.root
      .get("Outputs")
      .entries.filter((output) => output.get("Export").exists && stack.checkCondition(output).holds)
      .map((output) => ({
        stack,
        evaluate: () => stack.evaluateOutput(output.key),
        name: stack.evaluate(output.get("Export", "Name")).node,
      })),
  );
  for (const entry of exported) getOrCompute(exports, toText(entry.name), () => []).push(entry);
  // Sceptre can refer to any output.
  for (const stack of stacks)
    for (const { key } of stack.parent ? [] : stack.template.root.get("Outputs").entries)
      getOrCompute(exports, toOutputName(key), () => []).push({
        stack,
        evaluate: () => stack.evaluateOutput(key),
      });
  const stored = stacks.flatMap((stack) =>
    stack.template.root
      .get("Resources")
      .entries.filter(
        (resource) => resource.get("Type").text === "AWS::SSM::Parameter" && stack.checkCondition(resource).holds,
      )
      .map((resource) => ({
        stack,
        evaluate: () => stack.evaluate(resource.get("Properties", "Value")),
        name: stack.evaluate(resource.get("Properties", "Name")).node,
      })),
  );
  for (const entry of stored) getOrCompute(exports, toStoredName(toText(entry.name)), () => []).push(entry);
  return stacks;
}

/** Names an output among the exports, whose names have no blank. */
const toOutputName = (key: string): string => `Output ${key}`;

const getStackName = (file: string): string => getFileName(file).split(".")[0] || file;

/** Marks a build's copy of a template, such as `web.packaged.yaml`. A build may also upload it as `web.template`. */
const PACKAGED = /^packaged?[-_.]|[-_.](?:packaged?|local|out(?:put)?|built)(?=$|\.\w+$)/;

type TemplateFinder = (parent: Stack, resource: YamlConfigNode) => Template | undefined;

/** Finds a nested stack's template by its relative path or, for an uploaded one, by the longest match with its URL. */
function indexTemplates(templates: readonly Template[]): TemplateFinder {
  const byPath = new Map(templates.map((template) => [joinPath(".", template.file), template]));
  const byName = groupBy(templates, ({ file }) => getFileName(file));
  const toStem = (name: string): string => name.replace(/\.(?:ya?ml|json|template)$/, "").replace(PACKAGED, "");
  const byStem = groupBy(templates, ({ file }) => toStem(getFileName(file)));
  return (parent, resource) => {
    const location = [
      ["Metadata", "aws:asset:path"],
      ["Properties", "TemplateURL"],
      ["Properties", "Location"],
    ]
      .map((path) => resource.get(...path))
      .find(({ exists }) => exists);
    const url = location ? toText(parent.evaluate(location).node) : "";
    const folder = getFolder(parent.template.file);
    // A prefix that is a parameter may end in the slash.
    const name = getFileName(url).split("⟧").at(-1)!;
    const relative = byPath.get(joinPath(folder, url));
    const others = (
      relative
        ? [relative]
        : (byName.get(name) ??
          (name.endsWith(".template") || PACKAGED.test(name) ? byStem.get(toStem(name)) : []) ??
          [])
    ).filter((other) => other !== parent.template);
    const score = ({ file }: Template): number =>
      2 * countCommonParts(file, url) + Number(folder === "." || file.startsWith(`${folder}/`));
    return others.length > 0 ? maxBy(others, score) : undefined;
  };
}

/** Counts the parts at the end of two paths that are equal. */
function countCommonParts(path: string, url: string): number {
  const parts = path.split("/").reverse();
  const others = url.split("/").reverse();
  const different = parts.findIndex((part, i) => !others[i]?.endsWith(part));
  return different < 0 ? parts.length : different;
}

function expandStack(root: Stack, findTemplate: TemplateFinder, links: StackLinks): Stack[] {
  const found = [{ stack: root, depth: 0 }];
  for (const { stack, depth } of found)
    for (const resource of listNestedStacks(stack)) {
      const template = stack.checkCondition(resource).holds && findTemplate(stack, resource);
      if (!template) continue;
      if (depth >= MAX_NESTING_DEPTH || found.length > MAX_NESTED_STACKS)
        throw new UnparsableFileError(
          resource.at,
          `nests more than ${MAX_NESTED_STACKS} stacks or ${MAX_NESTING_DEPTH} levels; check whether templates nest each other`,
        );
      const child = new Stack(stack.getAddress(resource.key), template, links, { stack, resource });
      stack.children.set(resource.key, child);
      found.push({ stack: child, depth: depth + 1 });
    }
  return found.map(({ stack }) => stack);
}

/**
 * Finds the export with this name, or the output that Sceptre calls STACK.yaml::NAME.
 * Most exports start with the name of their stack, which is in no template, so that part matches anything. If that leaves
 * several, the file that has the stack's name decides.
 */
function findExport(name: string, exports: ReadonlyMap<string, readonly SharedValue[]>): EvaluatedValue | undefined {
  const tail = name.slice(-MAX_EXPORT_NAME_LENGTH);
  const patterns = [...tail.matchAll(/[-:]/g)].map(({ index }) => UNKNOWN_STACK_NAME + tail.slice(index));
  const [, output] = /\.ya?ml::(\w+)$/.exec(tail) ?? [];
  const matches =
    (output ? [toOutputName(output)] : [name, ...patterns]).map((pattern) => exports.get(pattern)).find(Boolean) ?? [];
  const named = matches.filter(({ stack }) => name.toLowerCase().includes(stack.name.toLowerCase()));
  const [match, second] = matches.length > 1 ? named : matches;
  return match && !second ? match.evaluate() : undefined;
}
