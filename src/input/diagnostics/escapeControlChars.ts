import { isPlainContainer, mapStrings } from "../../kernel/mapStrings.js";

/**
 * Matches terminal control characters, bidirectional overrides, and the lone surrogates and noncharacters that XML
 * cannot hold. Tabs and line endings are allowed.
 */
const UNSAFE_CHARS = /(?!\t|\r?\n)[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/**
 * The start of Unicode's Control Pictures block, which has a symbol for each C0 control character, in the same order.
 */
const CONTROL_PICTURES = 0x2400;
const DELETE = 0x7f;

/** Makes user-supplied text safe to display: an escape sequence is shown as "␛[2J" instead of being executed. */
export function escapeControlChars(text: string): string {
  return text.replace(UNSAFE_CHARS, (char) => {
    const code = char.charCodeAt(0);
    if (code === DELETE) return "␡";
    return code < 0x20 ? String.fromCharCode(CONTROL_PICTURES + code) : "\ufffd";
  });
}

/** Replaces unsafe characters in JSON text with `\u` escapes, which leaves its value unchanged. */
export function escapeJsonControlChars(json: string): string {
  return json.replace(UNSAFE_CHARS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/**
 * Applies `escapeControlChars` to every string and key of a result. Returns the result itself if nothing needs
 * escaping. Shared references stay shared.
 */
export function escapeControlCharsDeep<T>(result: T): T {
  return hasUnsafeChars(result, new Set()) ? mapStrings(result, escapeControlChars) : result;
}

function hasUnsafeChars(node: unknown, seen: Set<unknown>): boolean {
  if (typeof node === "string") return escapeControlChars(node) !== node;
  if (!isPlainContainer(node) || seen.has(node)) return false;
  seen.add(node);
  return Object.entries(node).some(([key, value]) => hasUnsafeChars(key, seen) || hasUnsafeChars(value, seen));
}
