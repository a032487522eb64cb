import { Block } from "../../input/source/block.js";
import { type Line, linesOf, type Source, wordsOf } from "../../input/source/source.js";
import { addPairs, type Cib, emptyCib } from "./cib.js";

export const isCrmText = ({ text }: Source): boolean =>
  /^[ \t]*primitive[ \t]+\S+[ \t]+(\w+:\w|@\w|\\|[\w-]+[ \t]+(\\|params|op|meta))/m.test(text) ||
  /^[ \t]*property[ \t]+(\S*cib-bootstrap-options|stonith-enabled=|no-quorum-policy=)/m.test(text);

/**
 * Parses the output of `crm configure show`, or the input of `crm configure load`.
 * @throws UnreadableFileError
 */
export function cibInCrm(source: Source): Cib {
  const cib = emptyCib(source);
  for (const [first, ...words] of statementsOf(source)) {
    if (first === undefined) continue;
    const [id = "", agent = ""] = words
      .map(({ text }) => text)
      .filter((word) => !/^\$id=|:$/.test(word))
      .map(asName);
    if (first.text === "node" && id.endsWith(":remote")) continue;
    const parts = agent.split(":");
    fill(cib.add(first.text, first.at, id.split(":")[0]!, parts[0]!, parts.at(-1)!), words);
  }
  return withTemplates(cib);
}

/** Keeps only the name in a word. Names are printed, and a stray quote may have joined parameters to one. */
const asName = (word: string): string => word.split(/[\s=]/)[0]!;

/**
 * Splits a file into statements, each as words with their source lines. A `#` within a line is not a comment, because
 * rules use `#uname`.
 */
function statementsOf(source: Source): Line[][] {
  const statements: Line[][] = [];
  const written = source.text.split("\n");
  for (const { text, at } of linesOf({ ...source, text: source.text.replace(/\\[ \t]*$/gm, "") }, /^#.*/)) {
    const words = wordsOf(text).map((word) => ({ text: word, at }));
    const goesOn = written[at.line - 2]?.trimEnd().endsWith("\\") || /^((op|params|meta)\s|[\w-]+=)/.test(text);
    statements.push(goesOn ? [...(statements.pop() ?? []), ...words] : words);
  }
  return statements;
}

function fill(statement: Block, words: readonly Line[]): void {
  let into = statement;
  for (const [i, { text, at }] of words.entries()) {
    if (text === "op") into = statement.add("op", at, words[i + 1]?.text ?? "");
    else if (text === "params" || text === "meta") into = statement;
    else addPairs(into, [text], at);
  }
}

function withTemplates(cib: Cib): Cib {
  const templates = new Map(cib.all("rsc_template").map((one) => [`@${one.text}`, one]));
  const inside = cib.inside.map((own) => {
    const template = own.key === "primitive" && templates.get(own.words[1]!);
    if (!template) return own;
    return new Block(own.key, own.at, template.words.with(0, own.text), [...template.inside, ...own.inside]);
  });
  return new Block("", cib.at, [], inside);
}
