/** A string, which is kept, or a comment as programmers write it. */
const IN_JSON = /(?<!\\)"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|(?<=^|[\s,{}[\]])(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)/g;

/** Blanks in place of what is no part of the document, so that all else keeps its place. */
const blanked = (text: string): string => text.replace(/[^\n]/g, " ");

/** A bracket, behind comments or none. */
const JSON_BEGINS = /^\s*(?:(?:\/\/[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)\s*)*[{[]/;

/** JSON without its comments, which no standard knows and many editors write. */
export function withoutJsonComments(text: string): string {
  if (!JSON_BEGINS.test(text) || !/\/[/*]/.test(text)) return text;
  return text.replace(IN_JSON, (part) => (part.startsWith("/") ? blanked(part) : part));
}

const FENCE = /^[ \t]*(?:`{3,}|~{3,})[^`\n]*$/gm;

/** What stands between the fences that Markdown has round a file; undefined where there are none, or more than one such block. */
export function insideFence(text: string): string | undefined {
  const [open, close, ...others] = [...text.matchAll(FENCE)];
  if (open === undefined || others.length > 0) return undefined;
  const from = open.index + open[0].length;
  const to = close?.index ?? text.length;
  return blanked(text.slice(0, from)) + text.slice(from, to) + blanked(text.slice(to));
}

/** A comparison or a cron macro where a value begins. YAML reserves `>` and `@` there. */
const RESERVED =
  /(?<=^[ \t]*|(?<!title|description): +|[-,] +|\[)(?:>=? *(?=\d)|@(?=(?:hour|dai|week|month|year|annual)ly\b))/gim;

/** Makes `>= 99.9%` and `@hourly` plain YAML values with the same meaning. The text keeps its length, so that places stay. */
export const escapeReservedSigns = (text: string): string =>
  text.replace(RESERVED, (sign) => (sign === "@" ? " " : "≥".padEnd(sign.length)));
