/** Matches a string, which is kept, or a C-style comment. */
const STRING_OR_COMMENT = /(?<!\\)"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|(?<=^|[\s,{}[\]])(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)/g;

/** Replaces text with spaces, so that the source locations of everything else are preserved. */
const blankOut = (text: string): string => text.replace(/[^\n]/g, " ");

/** Matches an opening bracket, optionally preceded by comments. */
const JSON_START = /^\s*(?:(?:\/\/[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)\s*)*[{[]/;

/** Blanks out comments in JSON, which the standard forbids but many editors write. */
export function stripJsonComments(text: string): string {
  if (!JSON_START.test(text) || !/\/[/*]/.test(text)) return text;
  return text.replace(STRING_OR_COMMENT, (token) => (token.startsWith("/") ? blankOut(token) : token));
}

const FENCE = /^[ \t]*(?:`{3,}|~{3,})[^`\n]*$/gm;

/** Blanks out everything outside a Markdown code fence. Returns undefined unless there is exactly one fenced block. */
export function unwrapCodeFence(text: string): string | undefined {
  const [open, close, ...others] = [...text.matchAll(FENCE)];
  if (open === undefined || others.length > 0) return undefined;
  const from = open.index + open[0].length;
  const to = close?.index ?? text.length;
  return blankOut(text.slice(0, from)) + text.slice(from, to) + blankOut(text.slice(to));
}

/** Matches a comparison or a cron macro at the start of a value, where YAML reserves `>` and `@`. */
const RESERVED =
  /(?<=^[ \t]*|(?<!title|description): +|[-,] +|\[)(?:>=? *(?=\d)|@(?=(?:hour|dai|week|month|year|annual)ly\b))/gim;

/**
 * Turns `>= 99.9%` and `@hourly` into plain YAML scalars with the same meaning. The length is unchanged, which
 * preserves source locations.
 */
export const escapeYamlIndicators = (text: string): string =>
  text.replace(RESERVED, (indicator) => (indicator === "@" ? " " : "≥".padEnd(indicator.length)));
