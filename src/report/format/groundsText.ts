import { grouped } from "../../input/format/digits.js";
import { yearsSeen } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import type { Assumption, Result } from "../../results/result.js";
import { listed, type Paint, titled, wrapped } from "./layout.js";

/** The assumptions, omissions and notes that qualify a result's metrics. */
export type Grounds = Pick<Result, "assumptions" | "notes"> & Partial<Pick<Result, "notModelled">>;

/** Formats the defaults in use with their grades and sources, what is not modeled, and the notes. */
export const groundsText = (
  { assumptions, notModelled = [], notes }: Grounds,
  paint: Paint,
  width: number,
): string[] => [
  ...titled(paint.bold("Assumed"), assumptions.flatMap((one) => assumptionLines(one, width)).map(paint.dim)),
  ...titled(paint.bold("Not modelled"), notModelled.length > 0 ? listed([notModelled.join("; ")], width) : []),
  ...titled(paint.bold("Notes"), listed(notes, width)),
];

/** Formats one default with its grade and source, wrapped to `width`. */
export function assumptionLines({ what, value, grade, source }: Assumption, width: number): string[] {
  return wrapped(`${what} ${value} (${grade}${source === "" ? "" : `: ${source}`})`, width - 2, 4).map(
    (line) => `  ${line}`,
  );
}

/** Formats how a result was computed and how to reproduce it. */
export function provenanceText(result: Result, paint: Paint, width: number): string[] {
  const { asked, why } = result.choice;
  return [
    paint.bold("Made by"),
    ...wrapped(`  ${origin(result)}`, width, 2),
    ...(asked === "auto" || result.choice.fellBack ? wrapped(`  chosen because ${why}`, width, 2) : []),
    ...replayLines(result),
  ];
}

function origin(result: Result): string {
  const { method, replications } = result;
  if (method !== "exact") return sampling(result);
  return `the exact reading (a Markov chain): no chance is involved${replications > 0 ? `; single outages by ${sampling(result)}` : ""}`;
}

function sampling({ method, seed, replications, simulatedYears, cut, effectiveSampleSize }: Result): string {
  const years = yearsSeen(simulatedYears);
  const seen = `${grouped(String(replications))} replications, ${years} simulated years${cut ? ", short of the precision asked" : ""}`;
  const how =
    method === "accelerated" ? "accelerated simulation (rare failures drawn more often, and weighted)" : "simulation";
  const size = effectiveSampleSize === null ? "" : `, worth ${grouped(effectiveSampleSize.toFixed(0))} equal outages`;
  return `${how}: ${seen}${size}, seed ${quoted(seed)}`;
}

function replayLines(result: Result): string[] {
  if (result.replications === 0) return [];
  return [`  to replay: the same command with ${replayFlags(result).join(" ")}`];
}

/** Lists the flags with which the same command reproduces a result exactly, whatever time budget it first had. */
export function replayFlags({ seed, replications, choice }: Result): string[] {
  if (replications === 0) return [];
  const method = choice.fellBack ? ["--method crude"] : [];
  const length = choice.length === undefined ? [] : [`--length ${inYears(choice.length)}`];
  return [...method, ...length, `--seed ${quoted(seed)}`, `--replications ${replications}`];
}

interface Played {
  readonly seed: string;
  readonly trials?: { readonly count: number };
}

/** Formats the hint on how to reproduce a drill. */
export const playedAgain = ({ seed, trials }: Played): string =>
  `to replay: the same command with --seed ${quoted(seed)}${trials ? ` --trials ${trials.count}` : ""}`;
export const playedBy = (drill: Played, paint: Paint): string[] => [paint.bold("Made by"), `  ${playedAgain(drill)}`];

/** Formats a duration so that parsing it gives exactly the same number. */
const inYears = (seconds: number): string => (seconds % YEAR === 0 ? `${seconds / YEAR}y` : `${seconds}s`);

/** Quotes `word`, if necessary, so that a shell reads it as one argument. */
export function quoted(word: string): string {
  return /^[\w./=,:@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
