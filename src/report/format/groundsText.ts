import { grouped } from "../../input/format/digits.js";
import { yearsSeen } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import type { Assumption, Result } from "../../results/result.js";
import { listed, type Paint, titled, wrapped } from "./layout.js";

/** What figures rest on. */
export type Grounds = Pick<Result, "assumptions" | "notes"> & Partial<Pick<Result, "notModelled">>;

/** Defaults with their grade and source, what is left out, and remarks. */
export const groundsText = (
  { assumptions, notModelled = [], notes }: Grounds,
  paint: Paint,
  width: number,
): string[] => [
  ...titled(paint.bold("Assumed"), assumptions.flatMap((one) => assumptionLines(one, width)).map(paint.dim)),
  ...titled(paint.bold("Not modelled"), notModelled.length > 0 ? listed([notModelled.join("; ")], width) : []),
  ...titled(paint.bold("Notes"), listed(notes, width)),
];

/** A default in words, wrapped. */
export function assumptionLines({ what, value, grade, source }: Assumption, width: number): string[] {
  return wrapped(`${what} ${value} (${grade}${source === "" ? "" : `: ${source}`})`, width - 2, 4).map(
    (line) => `  ${line}`,
  );
}

/** Where the figures come from and how to get the same ones again. */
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

/** What makes the same command give the same figures, however long it was given at first. */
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

/** The same of a drill. */
export const playedAgain = ({ seed, trials }: Played): string =>
  `to replay: the same command with --seed ${quoted(seed)}${trials ? ` --trials ${trials.count}` : ""}`;
export const playedBy = (drill: Played, paint: Paint): string[] => [paint.bold("Made by"), `  ${playedAgain(drill)}`];

/** So that it is read again as the same number. */
const inYears = (seconds: number): string => (seconds % YEAR === 0 ? `${seconds / YEAR}y` : `${seconds}s`);

/** As a shell takes it for one word. */
export function quoted(word: string): string {
  return /^[\w./=,:@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
