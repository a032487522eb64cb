/** Characters that look like a space, as produced by web pages and word processors. */
const LIKE_SPACE = "\\u00a0\\u1680\\u2000-\\u200b\\u202f\\u205f\\u3000\\ufeff";
/**
 * Matches a tab or Unicode space where whitespace is significant in YAML: in the indentation, or after a key's colon.
 */
const MEANT = new RegExp(`^ *(?:[\\t${LIKE_SPACE}]|(?:- +)?[\\w"'$-]+: *[${LIKE_SPACE}])`);

/**
 * Finds invisible bad whitespace that may explain a YAML error at `offset`. Also searches the next line, which the
 * parser often reads as a continuation. Returns undefined if there is none.
 */
export function wrongBlank(
  text: string,
  offset: number,
): { readonly offset: number; readonly message: string } | undefined {
  const here = text.lastIndexOf("\n", offset - 1) + 1;
  const next = text.indexOf("\n", here) + 1;
  for (const line of next === 0 ? [here] : [here, next]) {
    const found = MEANT.exec(text.slice(line))?.[0];
    if (found === undefined) continue;
    const message = found.endsWith("\t") ? "tabs are not allowed as indentation; write spaces" : NO_SPACE;
    return { offset: line + found.length - 1, message };
  }
  return undefined;
}

const INDENTATION = new RegExp(`^[ \\t${LIKE_SPACE}]+`, "gm");
const AFTER_KEY = new RegExp(`^( *(?:- +)?[\\w"'$-]+:)([ ${LIKE_SPACE}]+)`, "gm");

/**
 * Replaces bad whitespace before and after keys with spaces, keeping the length. Returns undefined if there is none, or
 * if indentation mixes tabs and spaces, because the nesting then depends on the editor.
 */
export function withSpaces(text: string): string | undefined {
  const isMixed = /^\t/m.test(text) && /^ /m.test(text);
  const spaces = (blanks: string) => " ".repeat(blanks.length);
  const spaced = text.replace(INDENTATION, spaces).replace(AFTER_KEY, (_, key: string, blanks) => key + spaces(blanks));
  return isMixed || spaced === text ? undefined : spaced;
}

/** The error message for a Unicode space that YAML does not treat as whitespace. */
export const NO_SPACE = "this blank is no space, as in text copied from a web page; write a space";
