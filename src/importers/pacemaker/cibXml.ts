import { Block } from "../../input/source/block.js";
import type { Source } from "../../input/source/source.js";
import { elementsOf } from "../../input/source/xml.js";
import { type Cib, emptyCib } from "./cib.js";

export const isCibXml = ({ text }: Source): boolean => /(^[ \t]*|>)<(cib|crm_config)[\s/>]/m.test(text);

const attribute = (element: Block, name: string): string => element.get(`@${name}`)?.text ?? "";

/** Finds the elements with this name at any depth. */
const below = ({ inside }: Block, name: string): Block[] =>
  inside.flatMap((one) => (one.key === name ? [one] : below(one, name)));

/**
 * Parses an element's nvpairs. The first of two with the same name wins, so the order is reversed. Sets under a rule
 * apply only at times and are skipped.
 */
const pairsOf = ({ inside }: Block): Block[] =>
  inside
    .filter((set) => /_attributes$|_set$/.test(set.key) && !set.get("rule"))
    .flatMap((set) => below(set, "nvpair"))
    .filter((pair) => attribute(pair, "value") !== "")
    .map((pair) => new Block(attribute(pair, "name"), pair.at, [attribute(pair, "value")]))
    .reverse();

/**
 * Parses the output of `cibadmin --query`, ignoring shell prompts around it.
 * @throws UnreadableFileError
 */
export function cibInXml(source: Source): Cib {
  const text = source.text
    .replace(/^[^<]*(<\?xml[^>]*>)?/, (before) => before.replace(/.+/g, ""))
    .replace(/(?<=<\/cib>)[^<]*$/, "");
  const root = elementsOf({ ...source, text });
  const [configuration = root] = below(root, "configuration");
  const all = (name: string) => below(configuration, name);
  const templates = new Map(all("template").map((one) => [attribute(one, "id"), one]));
  return new Block(
    "",
    emptyCib(source).at,
    [],
    [
      ...all("crm_config").map((one) => new Block("property", one.at, [], pairsOf(one))),
      ...all("node")
        .filter((node) => attribute(node, "type") !== "remote")
        .map((node) => new Block("node", node.at, [attribute(node, "uname")], pairsOf(node))),
      ...all("primitive").map((one) => primitiveOf(one, templates.get(attribute(one, "template")))),
      ...all("rsc_location").map((one) => new Block("location", one.at, [attribute(one, "id")])),
    ],
  );
}

function primitiveOf(own: Block, template: Block | undefined): Block {
  const words = [attribute(own, "id"), attribute(template ?? own, "class"), attribute(template ?? own, "type")];
  const inside = (template ? [template, own] : [own]).flatMap((one) => [
    ...pairsOf(one),
    ...below(one, "op").map(opOf),
  ]);
  return new Block("primitive", own.at, words, inside);
}

function opOf(op: Block): Block {
  const pairs = op.inside.map(({ key, at, words }) => new Block(key.replace("@", ""), at, words));
  return new Block("op", op.at, [attribute(op, "name")], pairs);
}
