import {
  type ImportedTextFile,
  type SourceLine,
  splitConfigLines,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";

/**
 * The key of a marker placed before a block whose keyword touches its `{`. keepalived splits tokens only at whitespace,
 * but this parser reads the block as intended.
 */
export const MISSING_SPACE_BEFORE_BRACE_KEY = "{";

const TOKEN = /"[^"]*"|[#!].*|[{}]|(?:\$\{[^{}]*\}|[^\s{}"#!])+/g;

/**
 * Parses the blocks of a keepalived.conf. A `{` may be on the line after its keyword, and an extra `}` is ignored.
 * @throws UnparsableFileError
 */
export function parseKeepalivedConf(source: ImportedTextFile, notes: ImportDiagnostics): ConfigFileDirective {
  const file = new ConfigFileDirective("", { file: source.file, line: 1 });
  const stack = [file];
  for (const { text, at } of preprocessLines(source, notes)) {
    let words: string[] | undefined;
    if (/^\w+\{/.test(text)) stack.at(-1)!.add(MISSING_SPACE_BEFORE_BRACE_KEY, at, text.split("{")[0]!);
    for (const [token] of text.matchAll(TOKEN)) {
      const parent = stack.at(-1) ?? file;
      if (token === "{") stack.push(parent.children.at(-1) ?? parent);
      if (token === "}" && stack.length > 1) stack.pop();
      if (/^[{}#!]/.test(token)) words = undefined;
      else if (words) words.push(token.replaceAll('"', ""));
      else {
        words = [];
        parent.children.push(new ConfigFileDirective(token.replaceAll('"', ""), at, words));
      }
    }
  }
  if (stack.length > 1)
    throw new UnparsableFileError(
      stack.at(-1)!.at,
      'this block has no closing "}"; check whether the file is truncated',
    );
  return file;
}

/**
 * Returns the lines with the file's own `$NAME=value` parameters substituted. A file with lines for several nodes
 * (`@name`) is read as the first of them would read it.
 */
function preprocessLines(source: ImportedTextFile, notes: ImportDiagnostics): SourceLine[] {
  const defined = new Map<string, string>();
  let node: string | undefined;
  return splitConfigLines(source, /^[#!].*/).flatMap(({ text: raw, at }) => {
    const [, negated, name, text = raw] = /^@(\^?)(\S+)\s+(.*)/.exec(raw) ?? [];
    if (name && !node) notes.omit(at, `Conditional (@) lines for nodes other than ${name}.`);
    node ??= name;
    if (name && (name === node) === Boolean(negated)) return [];
    if (/^(include[a-z]?\s|~SEQ|~LST)/.test(text)) {
      notes.omit(
        at,
        text.startsWith("~")
          ? "The lines that this ~SEQ or ~LST directive generates."
          : "The files that this line includes.",
      );
      return [{ text: "include", at }];
    }
    const [, parameter, value = ""] = /^\$(\w+)\s*=(.*)/.exec(text) ?? [];
    if (parameter) defined.set(parameter, value);
    return parameter
      ? []
      : [{ at, text: text.replace(/\$\{(\w+)\}|\$(\w+)/g, (match, a, b) => defined.get(a ?? b) ?? match) }];
  });
}
