// Gives the columns of a table their roles, by weighing the headers and values of all of them together.

import { unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { ChosenColumn, Column } from "./columns.js";
import { matchesPattern, splitWords, toColumn } from "./columns.js";

const QUALIFIERS = {
  required: /^(?:required|requirements?|req|target|dr|needed|desired|requested|agreed|approved|sla|goal|soll|ziel)$/,
  planned: /^(?:planned|proposed|recommended|future|new|rightsized)$/,
  current: /^(?:current(?:ly)?|actual|achieved|achievable|capability|tested|measured|today|now|existing|source|ist)$/,
  past: /^(?:old|previous|prior|former|last|original)$/,
};

/** What a word in a header says about the figures below it: "Target RTO" is `required`, and "RTO" is `plain`. */
type Qualifier = keyof typeof QUALIFIERS | "plain";

/** Words that change nothing about what a header means. */
const FILLER =
  /^(?:vm|guest|server|machine|system|virtual|allocated|assigned|configured|config|installed|amount|number|num|no|nb|of|the|in|job|business|prod|production|approx|approximate|est|estimated)$/;

/** How to recognize the columns of a role. */
export interface RoleRule {
  /**
   * Patterns for the whole `key` of a column, separated by spaces. Earlier ones are more specific. A percentage needs a
   * pattern that ends in `%`, and a frequency one that ends in `hz`. One that begins with `~` takes only numbers, and one
   * that begins with `@` only a header with a unit of bytes.
   */
  readonly headers: string;
  /** The qualifiers that a header may have, each with its rank. The lowest rank is preferred. */
  readonly ranks?: Readonly<Partial<Record<Qualifier, number>>>;
  /** Whether a column may have this role at all, even if its header matches a pattern. */
  admits?(column: Column): boolean;
  /** Whether the values of a column are of the right kind. */
  fits?(column: Column): boolean;
  /** Whether a header that matches no pattern could still mean this role. */
  resembles?(column: Column): boolean;
  /** If true, such a column is read where there is no better one, with a warning. Otherwise it only gets a hint. */
  readonly mayGuess?: boolean;
}

/** The roles of one kind of table. A role that is given only by its `headers` takes the first column that has one. */
export type RoleRules<Role extends string> = Readonly<Record<Role, string | RoleRule>>;

/** The ranks for an amount that a machine has or needs. */
export const AMOUNT_RANKS: NonNullable<RoleRule["ranks"]> = { plain: 0, required: 0, current: 0, planned: 1, past: 2 };

const MATCHES = ["exact", "qualified", "similar"] as const;

/** A column that could have a role. */
export interface Candidate {
  readonly column: Column;
  /** Whether its header matches a pattern as it is, matches without its qualifiers, or only resembles the role. */
  readonly match: (typeof MATCHES)[number];
  /** The position of that pattern. */
  readonly pattern: number;
  readonly qualifier: Qualifier;
  readonly rank: number;
  readonly fits: boolean;
}

export const toRule = (rule: string | RoleRule): RoleRule => (typeof rule === "string" ? { headers: rule } : rule);

/** Finds the qualifier of a header, and the forms of its column without that and without filler words. */
const analyzeHeader = memoize((column: Column): { qualifier: Qualifier; bare: Column[] } => {
  const words = splitWords(column.header.replace(/(?<=[a-z]{2})(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})/g, " "));
  const found = Object.entries(QUALIFIERS).filter(([, pattern]) => words.some((word) => pattern.test(word)));
  const rest = words.filter((word) => !found.some(([, pattern]) => pattern.test(word)));
  const forms = [rest, rest.filter((word) => !FILLER.test(word))].filter(({ length }) => length < words.length);
  return {
    qualifier: (found.at(-1)?.[0] ?? "plain") as Qualifier,
    bare: unique(forms.map((form) => toColumn(form.join(" "), 0).key)).map((key) => ({ ...column, key })),
  };
}, new WeakMap());

function toCandidate(column: Column, rule: RoleRule, patterns: readonly string[]): Candidate | undefined {
  if (rule.admits?.(column) === false) return undefined;
  const findPattern = (forms: readonly Column[]): number =>
    patterns.findIndex((pattern) => forms.some((form) => matchesPattern(form, pattern)));
  const { qualifier, bare } = analyzeHeader(column);
  const rank = rule.ranks?.[qualifier];
  const exact = findPattern([column]);
  const pattern = exact < 0 && rank !== undefined ? findPattern(bare) : exact;
  if (pattern < 0 && !rule.resembles?.(column)) return undefined;
  const match = exact >= 0 ? "exact" : pattern >= 0 ? "qualified" : "similar";
  const fits = rule.fits?.(column) ?? true;
  // An exact header keeps its role whatever its values, so that the reader can say what is wrong with them.
  return fits || match === "exact" ? { column, match, pattern, qualifier, rank: rank ?? 0, fits } : undefined;
}

/** Orders the candidates of a role, the best first. It returns 0 for those between which only their amounts can decide. */
export const compareCandidates = (a: Candidate, b: Candidate): number =>
  Number(b.fits) - Number(a.fits) ||
  Number(a.match === "similar") - Number(b.match === "similar") ||
  Number(a.column.isHidden) - Number(b.column.isHidden) ||
  a.rank - b.rank ||
  a.pattern - b.pattern;

interface Assignment<Role extends string> {
  readonly columns: Partial<Record<Role, Column>>;
  /** For each role, its column and those without a role that could have it, the best first. */
  readonly candidates: Readonly<Record<Role, readonly Candidate[]>>;
}

/** Gives each role its best column, unless the user has chosen one. A column competes only for the roles that it matches best. */
export function assignRoles<Role extends string>(
  header: readonly Column[],
  rules: RoleRules<Role>,
  chosen: readonly ChosenColumn[],
): Assignment<Role> {
  const taken = new Set(chosen.map(({ column }) => column.index));
  const free = header.filter((column) => column.header && !taken.has(column.index));
  const roles = Object.entries<string | RoleRule>(rules).map(([role, given]) => {
    const rule = toRule(given);
    const patterns = rule.headers.split(" ");
    return { role, rule, found: free.flatMap((column) => toCandidate(column, rule, patterns) ?? []) };
  });
  const all = roles.flatMap(({ found }) => found);
  const isBestMatch = ({ column, match }: Candidate): boolean =>
    !all.some((other) => other.column === column && MATCHES.indexOf(other.match) < MATCHES.indexOf(match));
  const columns: Partial<Record<string, Column>> = Object.fromEntries(
    chosen.filter(({ role }) => role in rules).map(({ role, column }) => [role, column]),
  );
  const ranked = roles.map(({ role, rule, found }) => {
    const sorted = found.filter(isBestMatch).sort(compareCandidates);
    const best = sorted.find(({ column, match }) => !taken.has(column.index) && (match !== "similar" || rule.mayGuess));
    if (best && !columns[role]) {
      columns[role] = best.column;
      taken.add(best.column.index);
    }
    return { role, sorted };
  });
  const candidates = ranked.map(({ role, sorted }) => [
    role,
    sorted.filter(({ column }) => column === columns[role] || !taken.has(column.index)),
  ]);
  return { columns, candidates: Object.fromEntries(candidates) };
}
