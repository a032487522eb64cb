import { foldCaseAndSeparators } from "../document/foldCaseAndSeparators.js";
import type { FieldPathSegment, ValidationFinding } from "./inputProblem.js";
import { suggestNames, suggestRelatedNames, withSuggestions } from "./suggestNames.js";
import { type DocumentVocabulary, MAX_NAMES_WITHOUT_SUGGESTION } from "./undefinedNameCheck.js";

/**
 * Reports an unknown key as another term for a known one, a key that belongs elsewhere, or a typo. Suggests nothing if
 * none of these is likely.
 * @param path the path of the block that has the key.
 */
export function createUnknownKeyFinding(
  key: string,
  path: readonly FieldPathSegment[],
  allowed: readonly string[],
  { related, findKeyPaths, findKeyListing, explainUnsupportedKey }: DocumentVocabulary,
): ValidationFinding {
  const report = (message: string, names: readonly string[] = []): ValidationFinding => ({
    path: [...path, key],
    ...withSuggestions(message, names),
    at: "key",
  });
  const unsupported = explainUnsupportedKey?.(key, path);
  if (unsupported) return report(unsupported);
  if (/^\w+=/.test(key) && path.length > 0)
    return report("unknown key; inside {…}, put quotes around a value with a comma");
  const equivalent = allowed.filter((other) => foldCaseAndSeparators(other) === foldCaseAndSeparators(key));
  const meant = [...equivalent, ...suggestRelatedNames(key, allowed, related)];
  if (meant.length > 0) return report("unknown key", meant);
  const names = suggestNames(key, allowed, related);
  const elsewhere = findKeyPaths?.(key) ?? [];
  if (isProbablyMisplaced(path, elsewhere)) {
    const dotted = path.length === 0 && DOTTED_PATH.test(elsewhere[0]!) ? [elsewhere[0]!] : [];
    return report(`unknown key here; it belongs ${formatParentPaths(elsewhere)}`, dotted);
  }
  if (names.length > 0) return report("unknown key", names);
  const listing = allowed.length > MAX_NAMES_WITHOUT_SUGGESTION ? findKeyListing?.(path) : undefined;
  return report(
    listing
      ? `unknown key (${listing.command} lists all ${listing.noun}s)`
      : `unknown key; valid keys here are ${allowed.join(", ")}`,
  );
}

/** Checks whether the paths at which a key is allowed tell more than the keys of the block that it is in. */
function isProbablyMisplaced(block: readonly FieldPathSegment[], elsewhere: readonly string[]): boolean {
  if (block.length === 0) return elsewhere.length > 0;
  // Blocks of the same name differ by variant: each platform has its own `settings`.
  if (elsewhere.some((other) => other.split(".").at(-2) === block.at(-1))) return false;
  // A word that many sections use, such as `timeout`, points to none of them.
  const isCommonWord = elsewhere.length > MAX_LISTED_PATHS && elsewhere.every((other) => other.includes("."));
  return elsewhere.length > 0 && !isCommonWord;
}

/**
 * Matches a path that can be written as a top-level key, such as `objectives.rto`. A path through a list or a
 * user-chosen name cannot.
 */
const DOTTED_PATH = /^\w+(?:\.\w+)+$/;

/** How many sections a message lists before it only counts the rest. */
const MAX_LISTED_PATHS = 3;

const countLevels = (path: string): number => (path === "" ? 0 : path.split(".").length);

function formatParentPaths(paths: readonly string[]): string {
  const parents = [...new Set(paths.map((path) => path.split(".").slice(0, -1).join(".")))];
  const listed = parents
    .toSorted((a, b) => countLevels(a) - countLevels(b))
    .slice(0, MAX_LISTED_PATHS)
    .map((parent) => (parent === "" ? "at the top level" : `under ${parent}`));
  const more = parents.length - listed.length;
  return [...listed, ...(more > 0 ? [`in ${more} other ${more === 1 ? "section" : "sections"}`] : [])].join(" or ");
}
