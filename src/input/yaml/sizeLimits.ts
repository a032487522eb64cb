import { CST, Lexer } from "yaml";

const MAX_DEPTH = 64;

const TOO_DEEP = `is nested more than ${MAX_DEPTH} levels deep; check for an unclosed bracket`;

/** Limits on the size of a YAML text. */
export interface YamlSizeLimits {
  readonly length: number;
  readonly aliases: number;
  readonly tokens: number;
  /** The error message for a text longer than `length`. */
  readonly tooLongMessage?: string;
}

export const SCENARIO_YAML_SIZE_LIMITS: YamlSizeLimits = { length: 2 ** 20, aliases: 100, tokens: 400_000 };

/** The offset at which a limit is exceeded, and a message that says which. */
export interface YamlSizeLimitViolation {
  readonly offset: number;
  readonly message: string;
}

/**
 * Checks YAML text against size limits before it is parsed. The parser recurses, so 20 kB of `[` kills the process on
 * Node 20 in a way that no `catch` can prevent. The lexer does not recurse, so it counts depth, aliases and tokens
 * first.
 */
export function checkYamlSizeLimits(
  text: string,
  limits: YamlSizeLimits = SCENARIO_YAML_SIZE_LIMITS,
): YamlSizeLimitViolation | undefined {
  if (text.length > limits.length)
    return { offset: 0, message: limits.tooLongMessage ?? "is larger than 1 MiB; a typical scenario is a few kB" };
  const nul = text.indexOf("\0");
  if (nul >= 0) return { offset: nul, message: "contains a NUL byte; a scenario must be UTF-8 text" };
  const columns: number[] = [];
  let offset = 0;
  let line = 0;
  let flow = 0;
  let aliases = 0;
  let tokens = 0;
  let scalarFollows = false;
  for (const token of new Lexer().lex(text)) {
    const type = scalarFollows ? "scalar" : CST.tokenType(token);
    if (type === "scalar" && !scalarFollows) {
      scalarFollows = true;
      continue;
    }
    if (type === "doc-mode" || type === "flow-error-end") continue;
    scalarFollows = false;
    if (type === "newline") line = offset + token.length;
    else if (type === "flow-seq-start" || type === "flow-map-start") flow++;
    else if (type === "flow-seq-end" || type === "flow-map-end") flow = Math.max(0, flow - 1);
    else if (type === "alias" && ++aliases > limits.aliases)
      return { offset, message: `has more than ${limits.aliases} aliases; write the values out instead` };
    else if (type !== "space" && type !== "comment" && flow === 0) trackIndentation(columns, offset - line);
    if (flow + columns.length > MAX_DEPTH) return { offset, message: TOO_DEEP };
    if (++tokens > limits.tokens)
      return { offset, message: "has too many keys and values; a typical scenario has a few hundred" };
    offset += token.length;
  }
  return undefined;
}

/** Tracks the columns at which the enclosing blocks start, which bounds the depth of block nesting. */
function trackIndentation(columns: number[], column: number): void {
  while (columns.length > 0 && columns[columns.length - 1] > column) columns.pop();
  if (columns[columns.length - 1] !== column) columns.push(column);
}
