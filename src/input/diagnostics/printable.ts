/**
 * What a terminal obeys instead of showing it, what turns the direction of the text around it, and what is no letter, half a one
 * or none, so that XML cannot hold it. Tabs and ends of lines are what they look like.
 */
const OBEYED = /(?!\t|\r?\n)[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/** Unicode has a picture of each of the first control characters, which stand in its own order. */
const PICTURES = 0x2400;
const DELETE = 0x7f;

/** A text that people gave as it may be shown: an escape code is seen, "␛[2J", and does nothing. */
export function printable(text: string): string {
  return text.replace(OBEYED, (letter) => {
    const code = letter.charCodeAt(0);
    if (code === DELETE) return "␡";
    return code < 0x20 ? String.fromCharCode(PICTURES + code) : "\ufffd";
  });
}

/** JSON says the same with these letters written as their numbers. */
export function printableJson(json: string): string {
  return json.replace(OBEYED, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** The same answer with all its texts and keys printable; the answer itself where they are. Parts that are one stay one. */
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

/** Lists and records; numbers in typed arrays and what has methods of its own stay as they are. */
function isTree(part: unknown): part is object {
  if (typeof part !== "object" || part === null) return false;
  return Array.isArray(part) || [Object.prototype, null].includes(Object.getPrototypeOf(part));
}
