import { Document, isScalar } from "yaml";
import { printable } from "../diagnostics/printable.js";
import type { PathPart } from "../diagnostics/problem.js";

/** A field to write to a YAML document: its path, its value and an optional comment. */
export interface Field {
  readonly path: readonly PathPart[];
  readonly value: unknown;
  readonly comment?: string | undefined;
}

/** The maximum line width of the output. */
const LINE = 120;

/** Everything that editors and parsers treat as a line ending. */
const LINE_END = /\r\n|[\n\r\u0085\u2028\u2029]/;

/**
 * Formats fields as a YAML document with their comments, creating parent blocks as needed. `heading` comes first, as
 * comment lines.
 */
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

/** Splits user-supplied text, such as a title, into lines that are safe to put after a "#". */
const linesOf = (text: string): string[] => text.trimEnd().split(LINE_END).map(printable);
