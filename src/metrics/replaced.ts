import { counted } from "../input/format/said.js";
import type { Approximation } from "../solvers/markov/stateSpace/chain.js";

/** How a note begins that tells of it. */
export const REPLACED = "replaced: ";

/** How the notes of an exact answer name a law that is not its own, and whether phases would bring it nearer. */
export function replacedNote({ activity, kind, by }: Approximation, isNearer: boolean): string {
  const advice = isNearer ? ` (--phases ${activity}=match comes nearer)` : "";
  return `${REPLACED}the ${kind} law of ${activity} by ${by}${advice}`;
}

/** Smaller differences are not worth a number. */
const LEAST = 1e-3;

/** How far off the stand-ins may be. */
export function offNote(off: number): string {
  if (off < LEAST) return "stand-ins: with the laws themselves downtime would differ by less than 0.1 %";
  return `stand-ins: with the laws themselves downtime may differ by ${Number((100 * off).toPrecision(2))} %`;
}

/** How many laws of a solved model are not their own. */
export const replacedLaws = (notes: readonly string[]): number => replacements(notes).length;

/** What an exact answer is exact for, in words; undefined where every law is its own. */
export function standInsText(notes: readonly string[]): string | undefined {
  const replaced = replacements(notes);
  if (replaced.length === 0) return undefined;
  const isExponential = replaced.every((note) => note.includes(" by exponential "));
  return `${isExponential ? "exponential " : ""}stand-ins of ${counted(replaced.length, "law")}`;
}

const replacements = (notes: readonly string[]): string[] => notes.filter((note) => note.startsWith(REPLACED));
