/**
 * Matches terminal control characters, bidirectional overrides, and the lone surrogates and noncharacters that XML
 * cannot hold. Tabs and line endings are allowed.
 */
const OBEYED = /(?!\t|\r?\n)[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/**
 * The start of Unicode's Control Pictures block, which has a symbol for each C0 control character, in the same order.
 */
const PICTURES = 0x2400;
const DELETE = 0x7f;

/** Makes user-supplied text safe to display: an escape sequence is shown as "␛[2J" instead of being executed. */
export function printable(text: string): string {
  return text.replace(OBEYED, (letter) => {
    const code = letter.charCodeAt(0);
    if (code === DELETE) return "␡";
    return code < 0x20 ? String.fromCharCode(PICTURES + code) : "\ufffd";
  });
}

/** Replaces unsafe characters in JSON text with `\u` escapes, which leaves its value unchanged. */
export function printableJson(json: string): string {
  return json.replace(OBEYED, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/**
 * Applies `escapeControlChars` to every string and key of a result. Returns the result itself if nothing needs
 * escaping. Shared references stay shared.
 */
export function printableAnswer<T>(answer: T): T {
  return hasObeyed(answer, new Set()) ? (cleaned(answer, new Map()) as T) : answer;
}

function hasObeyed(part: unknown, seen: Set<unknown>): boolean {
  if (typeof part === "string") return printable(part) !== part;
  if (!isTree(part) || seen.has(part)) return false;
  seen.add(part);
  return Object.entries(part).some(([key, value]) => hasObeyed(key, seen) || hasObeyed(value, seen));
}

function cleaned(part: unknown, done: Map<unknown, unknown>): unknown {
  if (typeof part === "string") return printable(part);
  if (!isTree(part)) return part;
  if (done.has(part)) return done.get(part);
  const copy: Record<string, unknown> | unknown[] = Array.isArray(part) ? [] : {};
  done.set(part, copy);
  for (const [key, value] of Object.entries(part)) Object.assign(copy, { [printable(key)]: cleaned(value, done) });
  return copy;
}

/** Whether a value is an array or a plain object. Typed arrays and class instances are left alone. */
function isTree(part: unknown): part is object {
  if (typeof part !== "object" || part === null) return false;
  return Array.isArray(part) || [Object.prototype, null].includes(Object.getPrototypeOf(part));
}
