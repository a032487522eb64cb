import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";

/** Environment variables by name. Their values may be secret. */
export type ComposeVariables = ReadonlyMap<string, LocatedConfigEntry>;

/** A value that would grow beyond this many characters is left as it is written. */
const MAX_INTERPOLATED_LENGTH = 65_536;
const TOKEN = /\$\$|\$\{(\w{1,200})(:?[-+?])?|\$([A-Za-z_]\w{0,200})|\}|[^$}]+|\$/g;

/**
 * Replaces `$VAR`, `${VAR}` and the forms with `-`, `+` and `?` as Compose does. A variable that is neither set nor has
 * a default stays as a placeholder, because the shell may set it.
 */
export function interpolate(text: string, variables: ComposeVariables): string {
  if (!text.includes("$")) return text;
  const stack = [{ name: "", operator: "", text: "" }];
  for (const [token, name, operator = "", bare] of text.matchAll(TOKEN)) {
    if (name) {
      stack.push({ name, operator, text: "" });
      continue;
    }
    const closed = token === "}" && stack.length > 1 ? stack.pop() : bare && { name: bare, operator: "", text: "" };
    const outer = stack.at(-1)!;
    outer.text += closed ? substitute(closed, variables) : token === "$$" ? "$" : token;
    if (outer.text.length > MAX_INTERPOLATED_LENGTH) return text;
  }
  return stack.length > 1 ? text : stack[0]!.text;
}

function substitute(
  { name, operator, text }: Readonly<Record<"name" | "operator" | "text", string>>,
  variables: ComposeVariables,
): string {
  const value = variables.get(name)?.text;
  const isSet = operator.startsWith(":") ? Boolean(value) : value !== undefined;
  if (operator.endsWith("+")) return isSet ? text : "";
  if (operator.endsWith("-") && !isSet) return text;
  return value ?? `\${${name}}`;
}

/** Parses a `.env` file. A value may refer to the variables above it and to `outer`, unless it is in single quotes. */
export function parseEnvFile(file: string, text: string, outer: ComposeVariables = new Map()): LocatedConfigEntry[] {
  const known = new Map(outer);
  return text.split("\n").flatMap((line, i) => {
    const [, key, raw = ""] = /^(?:export\s+)?([\w.-]+)\s*[=:](.*)$/.exec(line.trim()) ?? [];
    if (key === undefined) return [];
    const [, quote, quoted] = /^(["'])(.*?)\1/.exec(raw.trim()) ?? [];
    const value = quoted ?? raw.split(/\s#/, 1)[0]!.trim();
    const entry = { key, text: quote === "'" ? value : interpolate(value, known), at: { file, line: i + 1 } };
    known.set(key, entry);
    return [entry];
  });
}
