import { type XMLMetaData, XMLParser, XMLValidator } from "fast-xml-parser";
import { Block } from "./block.js";
import { countLines, requireRendered, type Source, Unreadable } from "./source.js";

type Element = Record<string | symbol, unknown>;

const ATTRIBUTES = ":@";
const OPTIONS = {
  preserveOrder: true,
  captureMetaData: true,
  ignoreAttributes: false,
  attributeNamePrefix: "@",
  processEntities: false,
};

/**
 * Parses an XML file into directives whose children are the attributes (`@id`) and nested elements. Entities are not
 * expanded.
 * @throws UnreadableFileError
 */
export function elementsOf(source: Source): Block {
  requireRendered(source);
  const { file, text } = source;
  const start = XMLParser.getMetaDataSymbol() as symbol;
  const findLine = countLines(text);
  const blocksOf = (elements: readonly Element[]): Block[] =>
    elements.flatMap((element) => {
      const [name, inside] = Object.entries(element).find(([, value]) => Array.isArray(value)) ?? [];
      const { startIndex = 0 } = (element[start] ?? {}) as XMLMetaData;
      const at = { file, line: findLine(startIndex) };
      const attributes = Object.entries(element[ATTRIBUTES] ?? {}).map(([key, is]) => new Block(key, at, [String(is)]));
      return name ? [new Block(name, at, [], [...attributes, ...blocksOf(inside as Element[])])] : [];
    });
  return new Block("", { file, line: 1 }, [], blocksOf(parsed(source)));
}

/** Parses XML and reports errors in our own words, because the parser's messages quote the file. */
function parsed({ file, text }: Source): Element[] {
  const verdict = XMLValidator.validate(text);
  if (verdict !== true) {
    const { code, line } = verdict.err;
    const cause =
      code === "InvalidAttr" ? "an attribute is broken here" : "a tag is broken or not closed; is it cut off?";
    throw new Unreadable({ file, line }, `cannot be read as XML: ${cause}`);
  }
  try {
    return new XMLParser(OPTIONS).parse(text);
  } catch {
    throw new Unreadable({ file }, "cannot be read as XML: it nests too deeply, or has a broken name or declaration");
  }
}
