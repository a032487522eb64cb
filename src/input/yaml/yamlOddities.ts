import { type Document, isMap, isScalar, visit, type YAMLMap } from "yaml";
import { MOST_PROBLEMS, type PathPart, quote } from "../diagnostics/problem.js";
import { NO_SPACE } from "./wrongBlank.js";
import { pathOf, startOf } from "./yamlPlace.js";

export interface Oddity {
  readonly offset: number;
  readonly message: string;
  readonly path: readonly PathPart[];
  /** Whether the error makes the whole document unusable. */
  readonly fatal: boolean;
}

/** A key that a plain object cannot have. */
const FORBIDDEN = "__proto__";

/** Does not name the alias, which may be an unquoted password. */
const NO_ANCHOR = "no anchor of this name stands before this alias; put text that begins with * in quotes";

/**
 * Finds what YAML allows but a scenario does not: dangling or circular aliases, invalid or duplicate keys, and
 * non-finite numbers.
 */
export function oddities(document: Document.Parsed): Oddity[] {
  const found: Oddity[] = [];
  const say = (node: unknown, ancestors: readonly unknown[], message: string, fatal = false): undefined | symbol => {
    found.push({ offset: startOf(node), message, path: pathOf([...ancestors, node]), fatal });
    return found.length < MOST_PROBLEMS ? undefined : visit.BREAK;
  };
  visit(document, {
    Alias(_, alias, ancestors) {
      const target = alias.resolve(document);
      if (target === undefined) return say(alias, ancestors, NO_ANCHOR, true);
      const circular = ancestors.some((node) => node === target);
      return circular ? say(alias, ancestors, "this alias contains itself; write the block out", true) : undefined;
    },
    Map(_, map, ancestors) {
      for (const { key, message, fatal } of oddKeys(map)) {
        if (say(key, [...ancestors, map], message, fatal) === visit.BREAK) return visit.BREAK;
      }
      return undefined;
    },
    Scalar(key, scalar, ancestors) {
      if (scalar.type === "PLAIN" && /^[“„«][^”“»]*$/.test(scalar.source ?? ""))
        return say(scalar, ancestors, `these quotes are those of a word processor; write straight ones (")`, true);
      if (key === "key" || typeof scalar.value !== "number" || Number.isFinite(scalar.value)) return undefined;
      return say(
        scalar,
        ancestors,
        `${scalar.source ?? scalar.value} is not a number one can compute with; write a number, or leave it out`,
      );
    },
  });
  return found;
}

const UNFILLED = "braces in braces are the place of something that a template was to fill in: write the value itself";

function* oddKeys(map: YAMLMap): Generator<{ key: unknown; message: string; fatal: boolean }> {
  const seen = new Set<string>();
  for (const { key } of map.items) {
    const value = isScalar(key) ? key.value : null;
    const word = typeof value === "symbol" ? "<<" : String(value);
    if (isMap(key)) yield { key, message: UNFILLED, fatal: true };
    else if (value === null || typeof value === "object")
      yield { key, message: "a key must be a plain word", fatal: true };
    else if (word.trim() !== word) yield { key, message: NO_SPACE, fatal: true };
    else if (word === FORBIDDEN) yield { key, message: `${quote(word)} cannot be a key`, fatal: true };
    else if (seen.has(word))
      yield { key, message: `${quote(word)} stands twice in this block; keep one of them`, fatal: false };
    seen.add(word);
  }
}
