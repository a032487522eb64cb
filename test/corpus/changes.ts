// Compares two stores, and sums up the differences so that a person can explain them.
import { groupBy, unique } from "../../src/kernel/collections.js";
import type { Figures, Store } from "./store.js";

/** A figure that differs. It lacks `before` if it is new, and `after` if it is gone. */
export interface Change {
  readonly question: string;
  readonly kind: string;
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

const listKeys = (...objects: (object | undefined)[]): string[] =>
  unique(objects.flatMap((one) => Object.keys(one ?? {})));

type Values = Figures[string] | undefined;

/** Lists the values that differ. If all are new or gone, that is one change without a name. */
function compare(before: Values, after: Values, where: Pick<Change, "question" | "kind">): Change[] {
  if (!before || !after) return [{ ...where, name: "", before: before && "some", after: after && "some" }];
  return listKeys(before, after)
    .map((name) => ({ ...where, name, before: before[name], after: after[name] }))
    .filter((change) => change.before !== change.after);
}

export function listChanges(old: Store, current: Store): Change[] {
  return unique([...old.keys(), ...current.keys()]).flatMap((question) => {
    const before = old.get(question);
    const after = current.get(question);
    if (!before || !after) return compare(before && {}, after && {}, { question, kind: "question" });
    return listKeys(before, after).flatMap((kind) => compare(before[kind], after[kind], { question, kind }));
  });
}

/** Returns the relative change of the first number that differs, if the two values differ only in numbers other than zero. */
function findRelativeChange({ before = "", after = "" }: Change): number | undefined {
  const old = before.split(" ");
  const current = after.split(" ");
  if (old.length !== current.length) return undefined;
  const ratios = old.flatMap((word, i) => (word === current[i] ? [] : [Number(current[i]) / Number(word)]));
  return ratios.every((ratio) => Number.isFinite(ratio) && ratio > 0) ? ratios[0]! - 1 : undefined;
}

/** Says how a figure changed, in the same words for all changes that one sentence can explain. */
function classify(change: Change): string {
  if (change.before === undefined) return "is new";
  if (change.after === undefined) return "is gone";
  const relative = findRelativeChange(change);
  if (relative === undefined) return `${change.before} → ${change.after}`;
  return relative > 0 ? "rose" : "fell";
}

function describeRange(changes: readonly Change[]): string {
  const sizes = changes.flatMap((change) => findRelativeChange(change) ?? []).map(Math.abs);
  if (sizes.length === 0) return "";
  const ends = [Math.min(...sizes), Math.max(...sizes)].map((size) => `${Number((100 * size).toPrecision(2))}%`);
  return ` by ${unique(ends).join(" to ")}`;
}

const countQuestions = (changes: readonly Change[]): string => {
  const count = unique(changes.map(({ question }) => question)).length;
  return `${count} ${count === 1 ? "question" : "questions"}`;
};

/** The kinds that a user acts on. They come first, and are the only ones listed where another choice changes all figures. */
const FIRST_KINDS = ["question", "answer", "choice", "verdict", "cost"];

/** The changes of one kind that are listed. The diff of the store has the rest. */
const MAX_LISTED = 8;

function summarizeKind(kind: string, changes: readonly Change[]): string[] {
  const groups = [...groupBy(changes, (change) => `${change.name} ${classify(change)}`.trim())];
  groups.sort(([, a], [, b]) => b.length - a.length);
  return [
    `${kind}, in ${countQuestions(changes)}:`,
    ...groups
      .slice(0, MAX_LISTED)
      .flatMap(([what, alike]) => [
        `  ${what}${describeRange(alike)} in ${countQuestions(alike)}, such as`,
        `      npx hasim ${alike[0]!.question}`,
      ]),
    ...(groups.length > MAX_LISTED ? [`  and ${groups.length - MAX_LISTED} rarer changes`] : []),
  ];
}

/** Sums up changes by their kind, with how far the figures moved and a question that shows each. */
export function summarizeChanges(changes: readonly Change[]): string {
  if (changes.length === 0) return "No answer changed.";
  const chosenAnew = new Set(changes.filter(({ kind }) => kind === "choice").map(({ question }) => question));
  const listed = changes.filter(({ question, kind }) => FIRST_KINDS.includes(kind) || !chosenAnew.has(question));
  const byKind = groupBy(listed, ({ kind }) => kind);
  const kinds = unique([...FIRST_KINDS.filter((kind) => byKind.has(kind)), ...byKind.keys()]);
  return [
    `The answers to ${countQuestions(changes)} changed.`,
    ...kinds.flatMap((kind) => ["", ...summarizeKind(kind, byKind.get(kind)!)]),
  ].join("\n");
}
