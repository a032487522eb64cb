import { UnparsableFileError } from "../../../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../../../input/configFiles/yamlConfigTree.js";
import { undefinedIfThrows } from "../../../../../kernel/undefinedIfThrows.js";
import { type Block, type Body, createLiteral, type Expression, type HclParser, removeMarkerBrackets } from "./ast.js";

/** The number of labels of each top-level block. JSON writes each label as one more level of objects. */
const LABEL_COUNTS = new Map(
  Object.entries({ resource: 2, data: 2, module: 1, variable: 1, output: 1, provider: 1, locals: 0 }),
);
/** Arguments whose string is an expression and not a template. */
const BARE_EXPRESSIONS = /^(variable\.type|(resource|data)\.provider)$/;

/**
 * Parses a `.tf.json` or `.tfvars.json` file. Nested blocks stay objects, since only a provider's schema tells them apart.
 * @throws UnparsableFileError
 */
export function parseJsonSyntax(parser: HclParser, file: string, text: string): Body {
  if (undefinedIfThrows(() => JSON.parse(text)) === undefined)
    throw new UnparsableFileError({ file }, "is not valid JSON");
  const entries = parseYamlConfigDocuments({ file, text })[0]?.entries ?? [];
  if (file.includes(".tfvars"))
    return { attributes: new Map(entries.map((node) => [node.key, convertNode(node, undefined)])), blocks: [] };

  function listBlocks(node: YamlConfigNode, type: string, labels: readonly string[]): Block[] {
    if (node.items.length > 0) return node.items.flatMap((item) => listBlocks(item, type, labels));
    const children = node.entries.filter(({ key }) => key !== "//");
    if (labels.length < LABEL_COUNTS.get(type)!)
      return children.flatMap((child) => listBlocks(child, type, [...labels, removeMarkerBrackets(child.key)]));
    const convertArgument = (child: YamlConfigNode): Expression =>
      BARE_EXPRESSIONS.test(`${type}.${child.key}`) && child.text
        ? parser.parseTemplate(child.at, `\${${child.text}}`)
        : convertNode(child, type === "variable" ? undefined : parser);
    const attributes = new Map(children.map((child) => [child.key, convertArgument(child)]));
    return [{ type, labels, at: node.at, attributes, blocks: [] }];
  }

  const blocks = entries.filter(({ key }) => LABEL_COUNTS.has(key)).flatMap((node) => listBlocks(node, node.key, []));
  return { attributes: new Map(), blocks };
}

/** Converts a JSON value. Its strings are templates if a parser is given. */
function convertNode(node: YamlConfigNode, parser: HclParser | undefined): Expression {
  const { at, text } = node;
  const convertText = (content: string): Expression =>
    parser && /[$%]\{/.test(content) ? parser.parseTemplate(at, content) : createLiteral(content, at);
  if (text !== undefined) return node.isQuoted ? convertText(text) : createLiteral(JSON.parse(text), at);
  if (!node.exists) return createLiteral(null, at);
  if (node.isList) return { kind: "tuple", at, items: node.items.map((item) => convertNode(item, parser)) };
  return {
    kind: "object",
    at,
    entries: node.entries.map((child) => [convertText(child.key), convertNode(child, parser)]),
  };
}
