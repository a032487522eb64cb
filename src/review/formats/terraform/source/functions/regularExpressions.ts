import type { SourceLocation } from "../../../../../input/configFiles/configFileText.js";
import { undefinedIfThrows } from "../../../../../kernel/undefinedIfThrows.js";
import { toKnownText } from "../conversions.js";
import type { FunctionTable, Scope } from "../scope.js";
import { createUnknown, createValue, type Data, type Value } from "../values.js";
import { failCall } from "./collections.js";

/** The most comparisons that one search may need in the worst case. */
const MAX_SEARCH_COST = 5_000_000;
const COMPARISONS_PER_STEP = 500;
const MAX_PATTERN_LENGTH = 500;

export const UNSUPPORTED_PATTERN: Value = createUnknown("a regular expression is too complex to evaluate");

/**
 * Compiles a pattern for a search in a text of this length. Terraform's engine takes linear time, but JavaScript's
 * backtracks, so a pattern that could be slow gives undefined. So does syntax that JavaScript lacks.
 */
export function compilePattern(pattern: string, length: number, scope: Scope, at: SourceLocation): RegExp | undefined {
  if (pattern.length > MAX_PATTERN_LENGTH) return undefined;
  const source = pattern.replace(/^\(\?i\)/, "").replaceAll("(?P<", "(?<");
  const skeleton = source
    .replace(/\\.|\[(?:\\.|[^\]\\])*\]/g, "x")
    .replace(/\(\?[:<]/g, "(")
    .replaceAll("{1}", "");
  if (/\)[*+{]/.test(skeleton) || /\[:|\\[pPAzQk1-9]|\(\?<?[=!]/.test(source)) return undefined;
  // Each repetition may end anywhere, and each option or alternative doubles the paths.
  const choices = skeleton.match(/[*+]\??|\{\d+,\d*\}\??|[?|]/g) ?? [];
  const starts = source.startsWith("^") && !skeleton.includes("|") ? 1 : length + 1;
  const paths = choices.reduce((count, choice) => count * (/^[?|]/.test(choice) ? 2 : length + 1), starts);
  const cost = paths * (skeleton.includes("{") ? length + 1 : skeleton.length);
  if (cost > MAX_SEARCH_COST) return undefined;
  scope.budget.spendSteps(cost / COMPARISONS_PER_STEP, at);
  return undefinedIfThrows(() => new RegExp(source, pattern.startsWith("(?i)") ? "gi" : "g"));
}

/** A match is the matched text, a list of its groups, or a map of its named groups. */
function convertMatch(match: RegExpMatchArray): Data {
  const convert = (text: string | undefined): Value => createValue(text ?? null);
  if (match.groups) return new Map(Object.entries(match.groups).map(([name, text]) => [name, convert(text)]));
  return match.length > 1 ? match.slice(1).map(convert) : match[0];
}

function listMatches([pattern, subject]: readonly Value[], scope: Scope): Data[] | undefined {
  const text = toKnownText(subject);
  const expression = compilePattern(toKnownText(pattern), text.length, scope, pattern!.at!);
  return expression && [...text.matchAll(expression)].map(convertMatch);
}

export const REGULAR_EXPRESSION_FUNCTIONS: FunctionTable = {
  regex: (args, scope) => {
    const matches = listMatches(args, scope);
    return matches ? (matches[0] ?? failCall("regex")) : UNSUPPORTED_PATTERN;
  },
  regexall: (args, scope) => listMatches(args, scope)?.map((match) => createValue(match)) ?? UNSUPPORTED_PATTERN,
};
