/** Blanks that look like a space and are none: of web pages and word processors. */
const LIKE_SPACE = "\\u00a0\\u1680\\u2000-\\u200b\\u202f\\u205f\\u3000\\ufeff";
/** Where YAML reads meaning into blanks: before the first letter of a line, and after the colon of its key. */
const MEANT = new RegExp(`^ *(?:[\\t${LIKE_SPACE}]|(?:- +)?[\\w"'$-]+: *[${LIKE_SPACE}])`);

/**
 * A blank that nobody sees to be the wrong one, where YAML could make nothing of a text: in the line with that offset, or in the next,
 * which a parser often takes for a part of it. Undefined when there is none.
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
 * A text with a space for each wrong blank before and after a key, as long as before. Undefined where there is none, and where some lines
 * are indented by tabs and others by spaces: who stands below whom depends on the editor then.
 */
export function withSpaces(text: string): string | undefined {
  const isMixed = /^\t/m.test(text) && /^ /m.test(text);
  const spaces = (blanks: string) => " ".repeat(blanks.length);
  const spaced = text.replace(INDENTATION, spaces).replace(AFTER_KEY, (_, key: string, blanks) => key + spaces(blanks));
  return isMixed || spaced === text ? undefined : spaced;
}

/** Said of a blank that is none of YAML's. */
export const NO_SPACE = "this blank is no space, as in text copied from a web page; write a space";
