// Users edit scenarios and PRISM models. A comment with a checksum shows whether such a file is still as hasim wrote it.

import { normalizeLineEnds } from "../../input/configFiles/configFileText.js";
import { sha256Hex } from "../../parallel/serializedTask.js";

const CHECKSUM_LINE =
  /^[ \t]*(?:#|\/\/) hasim may replace this file until you edit it\. Checksum: ([\da-f]{16})(?:\n|$)/gm;

/** Returns what starts a comment in a file that users edit, or undefined for any other file. */
function findCommentMark(file: string): string | undefined {
  if (/\.ya?ml$/.test(file)) return "#";
  return /\.(?:sm|prism|props)$/.test(file) ? "//" : undefined;
}

export const isEditableFile = (file: string): boolean => findCommentMark(file) !== undefined;

/** Leaves out the checksum, and what git and editors change by themselves: the line endings, and the blank lines at the end. */
const toComparableText = (text: string): string => normalizeLineEnds(text).replace(CHECKSUM_LINE, "").trimEnd();

const computeChecksum = (text: string): string => sha256Hex(toComparableText(text)).slice(0, 16);

export const isSameText = (a: string, b: string): boolean => toComparableText(a) === toComparableText(b);

/** Ends an editable file with its checksum, in place of one that came along with the comments of another file. */
export function addChecksum(file: string, text: string): string {
  const mark = findCommentMark(file);
  if (mark === undefined) return text;
  const body = text.replace(CHECKSUM_LINE, "").replace(/(?<!\n)$/, "\n");
  return `${body}${mark} hasim may replace this file until you edit it. Checksum: ${computeChecksum(body)}\n`;
}

/** Tells whether a file has been edited since hasim wrote it. Files of users, and of releases before 0.9.0, have no checksum. */
export function detectEdits(text: string): "unedited" | "edited" | "noChecksum" {
  const [line] = normalizeLineEnds(text).matchAll(CHECKSUM_LINE);
  if (!line) return "noChecksum";
  return line[1] === computeChecksum(text) ? "unedited" : "edited";
}
