import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

export const ROOT = resolve(import.meta.dirname, "../..");

export const readPage = (page: string) => readFileSync(join(ROOT, page), "utf8");

const BLOCK = /^```(\w*)(?: (\S+))?\n(.*?)^```$(?:\n\n((?:>[^\n]*\n)+))?/gms;

interface CodeBlock {
  readonly language: string;
  /** The file that the block shows, named after the language. */
  readonly file?: string | undefined;
  readonly text: string;
}

/** Lists the code blocks of a page. A block quote after a command is its Markdown output, and counts as text. */
export const listCodeBlocks = (markdown: string): CodeBlock[] =>
  [...markdown.matchAll(BLOCK)].flatMap(([, language, file, text, quote]) => [
    { language: language!, file, text: text! },
    ...(quote ? [{ language: "text", text: quote.replace(/^> ?/gm, "") }] : []),
  ]);

/** Reads a block that a walkthrough runs: one `npx hasim` command, after an optional `cd`. */
export function parseCommand({ language, text }: CodeBlock) {
  const [, folder = "", line] = /^(?:cd (\S+)\n)?npx hasim (.*)\n$/.exec(text) ?? [];
  if (language !== "sh" || !line) return null;
  return { folder, args: [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word) };
}

const INPUT_LANGUAGES = ["sh", "ts", "yaml", "csv", "diff"];

/** Lists the first line of each block that is neither input nor the output of a command that a walkthrough runs. */
export function listUncheckedBlocks(markdown: string): string[] {
  const blocks = listCodeBlocks(markdown);
  const isAccountedFor = ({ language, file, text }: CodeBlock, index: number) => {
    if (language !== "text") return file || INPUT_LANGUAGES.includes(language) || (language && !/\d/.test(text));
    const command = blocks
      .slice(0, index)
      .filter((block) => block.language === "sh")
      .at(-1);
    return command && parseCommand(command);
  };
  return [
    ...blocks.filter((block, index) => !isAccountedFor(block, index)).map(({ text }) => text.split("\n")[0]!),
    ...(markdown.replace(BLOCK, "").match(/^ *(```|~~~|>).*/gm) ?? []),
  ];
}

/** Names that hold a number, which is no figure. */
const NUMBERED_NAME = /^(#+ )?\d+\. |\b(code|code is|Step|Node|SARIF|PRISM) [\d.]+|\bN\+\d/gim;

/** Lists the numbers in a text with their units, so that "30 seconds" equals "30s", and "2,400" equals "2400". */
const listFigures = (text: string): string[] =>
  text
    .replace(NUMBERED_NAME, "")
    .replace(/(?<=\d),(?=\d{3})/g, "")
    .replace(/(?<=\d) ?(ms|second|minute|min|hour|day|year)s?\b/g, (_, unit) => (unit === "ms" ? unit : unit[0]))
    .match(/(?<![\w.])\$?\d+(\.\d+)?(%|[a-z]+)?/gi) ?? [];

/**
 * Lists the figures in a page's prose and tables that are neither in a code block of their section, nor in a flag or
 * key on their line, nor in one of the `known` phrases.
 */
export function listUncheckedFigures(markdown: string, known: readonly string[] = []): string[] {
  return markdown.split(/^(?=## )/m).flatMap((section) => {
    const quoted = listCodeBlocks(section).flatMap(({ text }) => listFigures(text));
    const prose = known.reduce((text, phrase) => text.replaceAll(phrase, ""), section.replace(BLOCK, ""));
    return prose.split("\n").flatMap((line) => {
      const given = (line.match(/`.*?`/g) ?? []).flatMap(listFigures);
      const figures = listFigures(line.replace(/`.*?`|\]\(.*?\)|[\w-]+\.yaml/g, ""));
      const unchecked = figures.filter((figure) => !quoted.includes(figure) && !given.includes(figure));
      return unchecked.length === 0 ? [] : [`${unchecked.join(", ")} in: ${line}`];
    });
  });
}
