import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shifted } from "../../kernel/distributions/composite/shifted.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { exp, log1p } from "../../kernel/math/maths.js";
import type { LineSpec } from "./line.js";

/** Equal shares of a law of cuts, each of which its middle stands for. */
const POINTS = 256;

/**
 * How old a copy is at any moment, where the line to it is cut now and then. While it is, the copy ages by a second a second; then
 * what was written meanwhile follows beside what is written, and it takes ρ/(1 − ρ) times as long as the cut to catch up, ρ being the
 * part of the line that writes take. So it is behind for c/(1 − ρ) of every life + c seconds, c the mean cut.
 *
 * Lines and sites fail independently of one another: a site that is lost finds the copy as old as any moment would. Hence this law is
 * all that cuts are to a copy that nobody waits for, and no state is needed for them. Where writes wait for the copy, `givenUp` after a
 * cut begins (its mean), only what is left of the cut counts. `whole` is the age while the line works; undefined = 0.
 */
export function ageWithCuts(whole: Law | undefined, line: LineSpec, givenUp = 0): Law | undefined {
  const { life, repair, used } = line;
  const behind = behindBy(line, givenUp);
  if (!behind) return whole;
  const share = behind.seconds / (1 - used) / (life.mean + repair.mean);
  return mixture({
    parts: [
      { weight: 1 - share, law: whole ?? immediate() },
      { weight: share, law: whole ? shifted({ by: whole.mean, law: behind.age }) : behind.age },
    ],
  });
}

/** Something that takes a standby away. */
type Absence = Pick<LineSpec, "life" | "repair">;

/**
 * How old the copy of a standby is that was away, and takes over from a server that was lost meanwhile: as much as it missed until then. Any
 * moment of an absence is as likely, and longer ones are met more often. That who is back first says something of it is neglected; without
 * memory in the repairs it does not. `givenUp` after it began (its mean) writes went on.
 */
export function ageOfAbsent(absences: readonly Absence[], givenUp = 0): Law {
  const parts = absences.flatMap((absence) => {
    const behind = behindBy({ ...absence, used: 0 }, givenUp);
    return behind ? [{ weight: behind.seconds / absence.life.mean, law: behind.age }] : [];
  });
  return parts.length === 0 ? immediate() : mixture({ parts });
}

interface Behind {
  /** Mean length of what counts of a cut. */
  readonly seconds: number;
  /** How old the copy is while it is behind. */
  readonly age: Law;
}

/**
 * At a moment in a cut, or in the catching up after it, the age is anything up to the cut's length, and longer cuts are met more
 * often. Exponential cuts make that an exponential; if its next cut finds the copy still behind, the age grows from there, as the
 * backlog of a fluid queue with exponential on and off times does: P(older than a) = exp(−a·(1/c − ρ/(1 − ρ)/life)). For other laws
 * that is neglected.
 */
function behindBy({ life, repair, used }: LineSpec, givenUp: number): Behind | undefined {
  if (life.mean === Number.POSITIVE_INFINITY) return undefined;
  if (repair.kind === "exponential") {
    const seconds = repair.mean * exp(-givenUp / repair.mean);
    const again = (seconds * used) / (1 - used) / life.mean;
    return seconds > 0 ? { seconds, age: exponential({ mean: repair.mean / (1 - again) }) } : undefined;
  }
  const cuts = Array.from({ length: POINTS }, (_, i) => repair.inverseHazard(-log1p(-(i + 0.5) / POINTS)) - givenUp);
  const lasting = cuts.filter((cut) => cut > 0);
  if (lasting.length === 0) return undefined;
  return {
    seconds: lasting.reduce((sum, cut) => sum + cut, 0) / POINTS,
    age: mixture({ parts: lasting.map((cut) => ({ weight: cut, law: uniform({ from: 0, to: cut }) })) }),
  };
}
