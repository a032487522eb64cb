/** Matches a string, which is kept, or a C-style comment. */
const IN_JSON = /(?<!\\)"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|(?<=^|[\s,{}[\]])(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)/g;

/** Replaces text with spaces, so that the source locations of everything else are preserved. */
const blanked = (text: string): string => text.replace(/[^\n]/g, " ");

/** Matches an opening bracket, optionally preceded by comments. */
const JSON_BEGINS = /^\s*(?:(?:\/\/[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)\s*)*[{[]/;

/** Blanks out comments in JSON, which the standard forbids but many editors write. */
export function withoutJsonComments(text: string): string {
  if (!JSON_BEGINS.test(text) || !/\/[/*]/.test(text)) return text;
  return text.replace(IN_JSON, (part) => (part.startsWith("/") ? blanked(part) : part));
}

const FENCE = /^[ \t]*(?:`{3,}|~{3,})[^`\n]*$/gm;

/** Blanks out everything outside a Markdown code fence. Returns undefined unless there is exactly one fenced block. */
export function insideFence(text: string): string | undefined {
  const [open, close, ...others] = [...text.matchAll(FENCE)];
  if (open === undefined || others.length > 0) return undefined;
  const from = open.index + open[0].length;
  const to = close?.index ?? text.length;
  return blanked(text.slice(0, from)) + text.slice(from, to) + blanked(text.slice(to));
}

/** Matches a comparison or a cron macro at the start of a value, where YAML reserves `>` and `@`. */
const RESERVED =
  /(?<=^[ \t]*|(?<!title|description): +|[-,] +|\[)(?:>=? *(?=\d)|@(?=(?:hour|dai|week|month|year|annual)ly\b))/gim;

/**
 * Turns `>= 99.9%` and `@hourly` into plain YAML scalars with the same meaning. The length is unchanged, which
 * preserves source locations.
 */
export const escapeReservedSigns = (text: string): string =>
  text.replace(RESERVED, (sign) => (sign === "@" ? " " : "≥".padEnd(sign.length)));
