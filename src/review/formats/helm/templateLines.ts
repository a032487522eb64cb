import { maxBy } from "../../../kernel/collections.js";
import { countSortedValuesAtMost } from "../../../kernel/math/bisection.js";
import { getOrCompute } from "../../../kernel/memoize.js";

/** Matches the indentation and the key of a line. Rendering leaves both as they are in the template. */
const KEY = /^([ -]*)\w[\w./-]*:(?= |$)/;

const MAX_COMPARED_DOCUMENTS = 50;
const MAX_SKIPPED_ITEMS = 100;
const NAME_SEARCH_LINES = 30;

/** A line of a template, and the last line of what is nested in it. */
interface Block {
  readonly indent: number;
  readonly line: number;
  end: number;
}

/** Finds the lines of a template that produced the lines of its output. */
export class TemplateLines {
  readonly lines: readonly string[];
  readonly words: ReadonlySet<string>;
  /** The blocks that each key opens, and their line numbers in ascending order. */
  private readonly byKey = new Map<string, { readonly blocks: Block[]; readonly lines: number[] }>();
  /** The lines after which the documents of each kind begin. */
  private readonly documentStarts = new Map<string, number[]>();

  constructor(text: string) {
    this.lines = text.split("\n");
    this.words = new Set(text.match(/\w+/g));
    const open: Block[] = [];
    let start: number | undefined = 0;
    for (const [i, line] of this.lines.entries()) {
      if (line.startsWith("---")) start = i + 1;
      if (line.startsWith("kind:")) {
        // The branches of an `if` have no separator between their documents.
        getOrCompute(this.documentStarts, line.trim(), () => []).push(start ?? i - 1);
        start = undefined;
      }
      const [key, indent] = KEY.exec(line) ?? [];
      if (key === undefined) continue;
      while ((open.at(-1)?.indent ?? -1) >= indent!.length) open.pop()!.end = i;
      open.push({ indent: indent!.length, line: i + 1, end: this.lines.length });
      const found = getOrCompute(this.byKey, key, () => ({ blocks: [], lines: [] }));
      found.blocks.push(open.at(-1)!);
      found.lines.push(i + 1);
    }
  }

  /**
   * Returns the template's line for each line of a rendered document. A line that the template does not spell out, such
   * as one from `toYaml`, gets that of the nearest key around it.
   */
  align(rendered: readonly string[]): number[] {
    const start = this.findDocumentStart(rendered);
    const open = [{ indent: -1, line: start + 1, end: this.lines.length, matchedUpTo: start }];
    return rendered.map((text) => {
      const [key, indent] = KEY.exec(text) ?? [];
      if (key === undefined) return open.at(-1)!.line;
      while (open.at(-1)!.indent >= indent!.length) open.pop();
      const parent = open.at(-1)!;
      const { blocks = [], lines = [] } = this.byKey.get(key) ?? {};
      const next = countSortedValuesAtMost(lines, parent.matchedUpTo);
      // A condition may leave out list items or choose among values, so look ahead for a line with exactly this text.
      const identicalItem = blocks
        .slice(next, next + MAX_SKIPPED_ITEMS)
        .find((block) => this.lines[block.line - 1] === text && (key.includes("-") || key.endsWith(" replicas:")));
      const mayProduce = ({ line }: Block): boolean =>
        !key.endsWith("- name:") || this.lines[line - 1]!.includes("{{") || this.lines[line - 1] === text;
      // In a loop, the line that was matched before produces the next item too.
      const match = [identicalItem, blocks[next], blocks[next - 1]].find(
        (block) => block && block.line <= parent.end && block.line >= parent.line && mayProduce(block),
      );
      if (match) parent.matchedUpTo = match.line;
      const { line, end } = match ?? { line: parent.line, end: 0 };
      open.push({ indent: indent!.length, line, end, matchedUpTo: line });
      return line;
    });
  }

  /** Of the documents of the rendered kind, finds the one whose name has the most literal text in common with it. */
  private findDocumentStart(rendered: readonly string[]): number {
    const starts = this.documentStarts.get(rendered.find((line) => line.startsWith("kind:"))?.trim() ?? "") ?? [0];
    const isName = (line: string): boolean => /^ {2,4}name:/.test(line);
    const name = rendered.find(isName) ?? "";
    return maxBy(starts.slice(0, MAX_COMPARED_DOCUMENTS), (start) => {
      const written = this.lines.slice(start, start + NAME_SEARCH_LINES).find(isName) ?? "";
      const literals = written
        .slice(0, 500)
        .split(/\{\{.*?\}\}/)
        .map((part) => part.trim());
      return literals.every((part) => name.includes(part)) ? literals.join("").length : -1;
    });
  }
}
