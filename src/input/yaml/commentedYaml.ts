import { Document, isScalar } from "yaml";
import { escapeControlChars } from "../diagnostics/escapeControlChars.js";
import type { FieldPathSegment } from "../diagnostics/inputProblem.js";

/** A field to write to a YAML document: its path, its value and an optional comment. */
export interface CommentedYamlField {
  readonly path: readonly FieldPathSegment[];
  readonly value: unknown;
  readonly comment?: string | undefined;
}

/** The maximum line width of the output. */
const LINE_WIDTH = 120;

/** Everything that editors and parsers treat as a line ending. */
const LINE_END = /\r\n|[\n\r\u0085\u2028\u2029]/;

/**
 * Formats fields as a YAML document with their comments, creating parent blocks as needed. `heading` comes first, as
 * comment lines.
 */
export function formatCommentedYaml(fields: readonly CommentedYamlField[], heading: readonly string[]): string {
  const document = new Document({});
  for (const { path, value, comment } of fields) {
    const node = document.createNode(value);
    if (comment !== undefined)
      node[isScalar(node) ? "comment" : "commentBefore"] = ` ${toCommentLines(comment).join(" ")}`;
    document.setIn(path, node);
  }
  const header = heading.flatMap((text) => toCommentLines(text).map((line) => `# ${line}`.trimEnd())).join("\n");
  return `${header}\n${document.toString({ lineWidth: LINE_WIDTH, flowCollectionPadding: false })}`;
}

/** Splits user-supplied text, such as a title, into lines that are safe to put after a "#". */
const toCommentLines = (text: string): string[] => text.trimEnd().split(LINE_END).map(escapeControlChars);
