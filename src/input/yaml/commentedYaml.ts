import { Document, isScalar } from "yaml";
import { printable } from "../diagnostics/printable.js";
import type { PathPart } from "../diagnostics/problem.js";

/** A field of a document: where it stands, what it holds, and what a reader should know about it. */
export interface Field {
  readonly path: readonly PathPart[];
  readonly value: unknown;
  readonly comment?: string | undefined;
}

/** A line may be so long: what people read without turning their heads. */
const LINE = 120;

/** Where editors and parsers see the end of a line. */
const LINE_END = /\r\n|[\n\r\u0085\u2028\u2029]/;

/** Fields as a YAML document, each with its comment; blocks on the way are made. `heading` comes first, in lines of their own. */
export function commentedYaml(fields: readonly Field[], heading: readonly string[]): string {
  const document = new Document({});
  for (const { path, value, comment } of fields) {
    const node = document.createNode(value);
    if (comment !== undefined) node[isScalar(node) ? "comment" : "commentBefore"] = ` ${linesOf(comment).join(" ")}`;
    document.setIn(path, node);
  }
  const top = heading.flatMap((text) => linesOf(text).map((line) => `# ${line}`.trimEnd())).join("\n");
  return `${top}\n${document.toString({ lineWidth: LINE, flowCollectionPadding: false })}`;
}

/** A text that people gave, a title for one, as lines that each may stand behind a "#". */
const linesOf = (text: string): string[] => text.trimEnd().split(LINE_END).map(printable);
