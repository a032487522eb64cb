import { forTerminal, say } from "../format/messages/message.js";
import { toProblemText } from "../format/messages/problemText.js";
import { type FieldPathSegment, quoteValueForMessage, type ValidationFinding } from "./inputProblem.js";
import { type RelatedTerms, suggestNames, withSuggestions } from "./suggestNames.js";

type Path = readonly FieldPathSegment[];

/** What a kind of document knows about its keys and values, for errors about unknown ones. */
export interface DocumentVocabulary {
  readonly related?: RelatedTerms;
  /** Returns every path in the document at which a key is allowed. */
  findKeyPaths?(key: string): readonly string[];
  /** Returns why a key that is valid elsewhere cannot be used in this block, if moving it would not help. */
  explainUnsupportedKey?(key: string, path: Path): string | undefined;
  /** Says where to find the values that a field allows, for when there are too many to print. */
  findNameListing?(path: Path): Listing | undefined;
  /** Says where to find the keys that a block allows, for when there are too many to print. */
  findKeyListing?(path: Path): Listing;
}

/** A kind of name, and the command that lists all names of that kind. */
interface Listing {
  readonly noun: string;
  readonly command: string;
}

/** Up to this many allowed values are always printed. */
const MAX_NAMES_WITH_SUGGESTION = 8;
/** Up to this many allowed names are printed if there is nothing to suggest. */
export const MAX_NAMES_WITHOUT_SUGGESTION = 16;

/** Reports a value that is not among the allowed ones, with up to three suggestions. */
export function createUnknownNameFinding(
  path: Path,
  name: unknown,
  allowed: readonly string[],
  { related, findNameListing }: DocumentVocabulary = {},
): ValidationFinding {
  const names = suggestNames(String(name), allowed, related);
  const isLong = allowed.length > (names.length > 0 ? MAX_NAMES_WITH_SUGGESTION : MAX_NAMES_WITHOUT_SUGGESTION);
  const listing = isLong ? findNameListing?.(path) : undefined;
  const quoted = quoteValueForMessage(name);
  if (!listing) return { path, ...withSuggestions(`${quoted} is not one of ${allowed.join(", ")}`, names) };
  const { message: choices, suggestion } = withSuggestions("", names);
  const where = forTerminal(` (${listing.command} lists all ${allowed.length})`);
  return { path, ...toProblemText(say`unknown ${listing.noun} ${quoted}${where}${choices}`, suggestion) };
}

/** Reports that a required value is missing, and says which values are allowed. */
export function createMissingNameFinding(
  path: Path,
  allowed: readonly string[],
  { findNameListing }: DocumentVocabulary,
): ValidationFinding {
  const listing = allowed.length > MAX_NAMES_WITHOUT_SUGGESTION ? findNameListing?.(path) : undefined;
  const expected = listing
    ? `the name of a ${listing.noun} (${listing.command} lists all ${allowed.length})`
    : `one of ${allowed.join(", ")}`;
  return { path, message: `is missing; expected ${expected}` };
}

/**
 * Checks that `name` refers to one of the `names` defined elsewhere.
 * @param noun the kind of thing that is named.
 * @param none the text to show when `names` is empty.
 */
export function checkNameIsDefined(
  noun: string,
  path: Path,
  name: string | undefined,
  names: readonly string[],
  none = "none is defined",
): ValidationFinding[] {
  if (name === undefined || names.includes(name)) return [];
  const more =
    names.length > MAX_NAMES_WITHOUT_SUGGESTION ? ` and ${names.length - MAX_NAMES_WITHOUT_SUGGESTION} more` : "";
  const available =
    names.length > 0 ? `defined: ${names.slice(0, MAX_NAMES_WITHOUT_SUGGESTION).join(", ")}${more}` : none;
  const message = `unknown ${noun} ${quoteValueForMessage(name)} (${available})`;
  return [{ path, ...withSuggestions(message, suggestNames(name, names)) }];
}
