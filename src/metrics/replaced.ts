import { counted } from "../input/format/said.js";
import type { Approximation } from "../solvers/markov/stateSpace/chain.js";

/** The prefix of a note that reports an approximated distribution. */
export const REPLACED = "replaced: ";

/** Formats the note about an approximated distribution, with advice if more phases would improve it. */
export function replacedNote({ activity, kind, by }: Approximation, isNearer: boolean): string {
  const advice = isNearer ? ` (--phases ${activity}=match comes nearer)` : "";
  return `${REPLACED}the ${kind} law of ${activity} by ${by}${advice}`;
}

/** Smaller relative errors are not reported as a number. */
const LEAST = 1e-3;

/** Formats the note about how much the approximations may change the downtime. */
export function offNote(off: number): string {
  if (off < LEAST) return "stand-ins: with the laws themselves downtime would differ by less than 0.1 %";
  return `stand-ins: with the laws themselves downtime may differ by ${Number((100 * off).toPrecision(2))} %`;
}

/** Counts the approximated distributions in the notes of an exact result. */
export const replacedLaws = (notes: readonly string[]): number => replacements(notes).length;

/** Summarizes the approximations of an exact result in a phrase; undefined if there are none. */
export function standInsText(notes: readonly string[]): string | undefined {
  const replaced = replacements(notes);
  if (replaced.length === 0) return undefined;
  const isExponential = replaced.every((note) => note.includes(" by exponential "));
  return `${isExponential ? "exponential " : ""}stand-ins of ${counted(replaced.length, "law")}`;
}

const replacements = (notes: readonly string[]): string[] => notes.filter((note) => note.startsWith(REPLACED));
