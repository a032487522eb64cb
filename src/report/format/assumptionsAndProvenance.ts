import { formatSimulatedYears } from "../../input/format/estimates.js";
import { groupThousands } from "../../input/format/significantDigits.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { ReportedAssumption, RunResult } from "../../results/runResult.js";
import { formatBullets, prependHeading, type TerminalColors, wrapText } from "./textLayout.js";

/** The assumptions, omissions and notes that qualify a result's metrics. */
export type ResultCaveats = Pick<RunResult, "assumptions" | "notes"> & Partial<Pick<RunResult, "notModelled">>;

/** Formats the defaults in use with their grades and sources, what is not modeled, and the notes. */
export const formatCaveats = (
  { assumptions, notModelled = [], notes }: ResultCaveats,
  paint: TerminalColors,
  width: number,
): string[] => [
  ...prependHeading(
    paint.bold("Assumed"),
    assumptions.flatMap((assumption) => formatAssumption(assumption, width)).map(paint.dim),
  ),
  ...prependHeading(
    paint.bold("Not modelled"),
    notModelled.length > 0 ? formatBullets([notModelled.join("; ")], width) : [],
  ),
  ...prependHeading(paint.bold("Notes"), formatBullets(notes, width)),
];

/** Formats one default with its grade and source, wrapped to `width`. */
export function formatAssumption({ what, value, grade, source }: ReportedAssumption, width: number): string[] {
  return wrapText(`${what} ${value} (${grade}${source === "" ? "" : `: ${source}`})`, width - 2, 4).map(
    (line) => `  ${line}`,
  );
}

/** Formats how a result was computed and how to reproduce it. */
export function formatRunProvenance(result: RunResult, paint: TerminalColors, width: number): string[] {
  const { asked, why } = result.choice;
  return [
    paint.bold("Made by"),
    ...wrapText(`  ${describeMethod(result)}`, width, 2),
    ...(asked === "auto" || result.choice.fellBack ? wrapText(`  chosen because ${why}`, width, 2) : []),
    ...replayLines(result),
  ];
}

function describeMethod(result: RunResult): string {
  const { method, replications } = result;
  if (method !== "exact") return describeSampling(result);
  return `the exact reading (a Markov chain): no chance is involved${replications > 0 ? `; single outages by ${describeSampling(result)}` : ""}`;
}

function describeSampling({ method, seed, replications, simulatedYears, cut, effectiveSampleSize }: RunResult): string {
  const years = formatSimulatedYears(simulatedYears);
  const effort = `${groupThousands(String(replications))} replications, ${years} simulated years${cut ? ", short of the precision asked" : ""}`;
  const how =
    method === "accelerated" ? "accelerated simulation (rare failures drawn more often, and weighted)" : "simulation";
  const size =
    effectiveSampleSize === null ? "" : `, worth ${groupThousands(effectiveSampleSize.toFixed(0))} equal outages`;
  return `${how}: ${effort}${size}, seed ${quoteShellWord(seed)}`;
}

function replayLines(result: RunResult): string[] {
  if (result.replications === 0) return [];
  return [`  to replay: the same command with ${listReproductionFlags(result).join(" ")}`];
}

/** Lists the flags with which the same command reproduces a result exactly, whatever time budget it first had. */
export function listReproductionFlags({ seed, replications, choice }: RunResult): string[] {
  if (replications === 0) return [];
  const method = choice.fellBack ? ["--method crude"] : [];
  const length = choice.length === undefined ? [] : [`--length ${formatExactLength(choice.length)}`];
  return [...method, ...length, `--seed ${quoteShellWord(seed)}`, `--replications ${replications}`];
}

interface ReplayableDrill {
  readonly seed: string;
  readonly trials?: { readonly count: number };
}

/** Formats the hint on how to reproduce a drill. */
export const formatDrillReproductionHint = ({ seed, trials }: ReplayableDrill): string =>
  `to replay: the same command with --seed ${quoteShellWord(seed)}${trials ? ` --trials ${trials.count}` : ""}`;
export const formatDrillProvenance = (drill: ReplayableDrill, paint: TerminalColors): string[] => [
  paint.bold("Made by"),
  `  ${formatDrillReproductionHint(drill)}`,
];

/** Formats a duration so that parsing it gives exactly the same number. */
const formatExactLength = (seconds: number): string => (seconds % YEAR === 0 ? `${seconds / YEAR}y` : `${seconds}s`);

/** Quotes `word`, if necessary, so that a shell reads it as one argument. */
export function quoteShellWord(word: string): string {
  return /^[\w./=,:@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
