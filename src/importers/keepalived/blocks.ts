import { Block } from "../../input/source/block.js";
import { type Line, linesOf, type Source, Unreadable } from "../../input/source/source.js";
import type { Notes } from "../description/notes.js";

/**
 * The key of a marker placed before a block whose keyword touches its `{`. keepalived splits tokens only at whitespace,
 * but this parser reads the block as intended.
 */
export const GLUED = "{";

const TOKEN = /"[^"]*"|[#!].*|[{}]|(?:\$\{[^{}]*\}|[^\s{}"#!])+/g;

/**
 * Parses the blocks of a keepalived.conf. A `{` may be on the line after its keyword, and an extra `}` is ignored.
 * @throws UnreadableFileError
 */
export function blocksIn(source: Source, notes: Notes): Block {
  const file = new Block("", { file: source.file, line: 1 });
  const open = [file];
  for (const { text, at } of linesInForce(source, notes)) {
    let words: string[] | undefined;
    if (/^\w+\{/.test(text)) open.at(-1)!.add(GLUED, at, text.split("{")[0]!);
    for (const [token] of text.matchAll(TOKEN)) {
      const around = open.at(-1) ?? file;
      if (token === "{") open.push(around.inside.at(-1) ?? around);
      if (token === "}" && open.length > 1) open.pop();
      if (/^[{}#!]/.test(token)) words = undefined;
      else if (words) words.push(token.replaceAll('"', ""));
      else {
        words = [];
        around.inside.push(new Block(token.replaceAll('"', ""), at, words));
      }
    }
  }
  if (open.length > 1) throw new Unreadable(open.at(-1)!.at, "this block has no }; is the file cut off?");
  return file;
}

/**
 * Returns the lines with the file's own `$NAME=value` parameters substituted. A file with lines for several nodes
 * (`@name`) is read as the first of them would read it.
 */
function linesInForce(source: Source, notes: Notes): Line[] {
  const defined = new Map<string, string>();
  let node: string | undefined;
  return linesOf(source, /^[#!].*/).flatMap(({ text: written, at }) => {
    const [, unless, name, text = written] = /^@(\^?)(\S+)\s+(.*)/.exec(written) ?? [];
    if (name && !node) notes.leaveOut(at, `lines for other nodes than ${name}`);
    node ??= name;
    if (name && (name === node) === Boolean(unless)) return [];
    if (/^(include[a-z]?\s|~SEQ|~LST)/.test(text)) {
      notes.leaveOut(at, text.startsWith("~") ? "what this line repeats" : "what this line includes");
      return [{ text: "include", at }];
    }
    const [, parameter, value = ""] = /^\$(\w+)\s*=(.*)/.exec(text) ?? [];
    if (parameter) defined.set(parameter, value);
    return parameter
      ? []
      : [{ at, text: text.replace(/\$\{(\w+)\}|\$(\w+)/g, (all, a, b) => defined.get(a ?? b) ?? all) }];
  });
}
