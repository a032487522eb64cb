import { formatSimulatedYears } from "../../input/format/estimates.js";
import { formatInteger } from "../../input/format/numbers.js";
import { formatDefaultName } from "../../input/presets/formatDefaultName.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { countDefaults, describeDefaultCounts } from "../../results/assumptionSchemas.js";
import type { ReportedAssumption, RunResult } from "../../results/runResult.js";
import { describeDefaultName } from "./defaultLabels.js";
import {
  type Block,
  cite,
  code,
  list,
  muted,
  paragraph,
  type Section,
  type Span,
  table,
  titledSection,
} from "./document.js";
import { capitalize } from "./labels.js";

/** The assumptions, omissions and notes that qualify a result's metrics. */
export type ResultCaveats = Pick<RunResult, "assumptions" | "notes"> & Partial<Pick<RunResult, "notModelled">>;

/** Returns the word that users see for a grade of evidence. A choice without a source is no estimate of anything. */
export function formatGrade(graded: {
  readonly grade: string;
  readonly derived?: true;
  readonly kind?: string;
}): string {
  if (graded.grade === "assumed") return graded.kind === "choice" ? "choice" : "estimate";
  return graded.derived ? "derived" : graded.grade;
}

/** Matches the keys that do not say what they set, and have no other name that does. */
const UNCLEAR_KEY = /\b(coverage|takeoverFailed|found|mended|latent|beta)$/;

/** The keys of a cause of outages are too long to share a line with their name in words. */
const LONG_KEY = /^disruption/;

function nameAssumption(what: string): Span[] {
  const key = code(formatDefaultName(what));
  if (!UNCLEAR_KEY.test(what)) return [key];
  const name = describeDefaultName(what);
  return LONG_KEY.test(what) ? [{ text: name }, cite(` (${key.text})`)] : [key, { text: ` (${name})` }];
}

/** Lists defaults, each on one line with its value and its grade. A report adds the source. */
export const buildAssumptionList = (assumptions: readonly ReportedAssumption[]): Block =>
  list(
    assumptions.map(({ what, value, source, ...graded }) => [
      ...nameAssumption(what),
      `: ${value} `,
      muted(`(${formatGrade(graded)}`),
      ...(source === "" ? [] : [cite(`: ${source}`)]),
      muted(")"),
    ]),
  );

/** Builds the sections of `--details` on the defaults in use, what is not modeled, and the notes. */
export const buildCaveatSections = ({ assumptions, notModelled = [], notes }: ResultCaveats): Section[] => [
  titledSection("Defaults used", buildAssumptionList(assumptions)),
  titledSection("Not modeled", list(notModelled)),
  titledSection("Notes", list(notes)),
];

/** Says how many default quantities are estimates, in a sentence. Returns undefined if none is. */
export function describeEstimatedDefaults(assumptions: readonly ReportedAssumption[]): string | undefined {
  const counts = describeDefaultCounts(countDefaults(assumptions));
  return counts === null ? undefined : `${counts}.`;
}

/** Describes the size of a simulation: "17,100 simulated years, seed 1". */
export const describeSimulationEffort = ({
  simulatedYears,
  seed,
}: Pick<RunResult, "simulatedYears" | "seed">): string =>
  `${formatSimulatedYears(simulatedYears)} simulated years, seed ${seed}`;

/**
 * Builds the last line of a default output: "17,100 simulated years, seed 1. Confidence intervals: --details".
 * @param method how the result was computed, without a period.
 * @param details what `--details` adds.
 */
export const buildFooter = (method: string, details = "Confidence intervals"): Section => [
  paragraph([muted(`${method === "" ? "" : `${capitalize(method)}. `}${details}: `), code("--details")]),
];

/** Builds the section on how a result was computed and how to reproduce it. */
export function buildMethodSection(result: RunResult): Section {
  const { asked, why, fellBack } = result.choice;
  const flags = listReproductionFlags(result);
  return titledSection(
    "Method",
    table([
      ...listMethodRows(result),
      ...(asked === "auto" || fellBack ? [["Chosen because", why]] : []),
      ...(flags.length > 0 ? [["To reproduce, add", code(flags.join(" "))]] : []),
    ]),
  );
}

const SOLVER_LABELS: Readonly<Record<RunResult["solver"], string>> = {
  "monte-carlo": "Monte Carlo simulation",
  "rare-event": "rare-event sampling (importance sampling)",
  markov: "exact solver (Markov chain)",
  episodes: "failure episodes",
};

function listMethodRows(result: RunResult): string[][] {
  const { replications, cut, effectiveSampleSize } = result;
  const solver = result.isClosedForm ? "closed form (machine repair model)" : SOLVER_LABELS[result.solver];
  const simulated = result.solver === "episodes" ? "detection times and first outages" : "outage durations";
  if (replications === 0) return [["Solver", solver]];
  const runs = `${formatInteger(replications)} ${replications === 1 ? "run" : "runs"}`;
  return [
    ["Solver", solver + (usesSimulation(result.solver) ? "" : `; ${simulated} were simulated`)],
    ["Sample", `${runs}, ${describeSimulationEffort(result)}${cut ? "; the requested precision was not reached" : ""}`],
    ...(effectiveSampleSize === null
      ? []
      : [["Effective sample size", `${formatInteger(effectiveSampleSize)} outages`]]),
  ];
}

/** Lists the flags with which the same command reproduces a result exactly, whatever time budget it first had. */
export function listReproductionFlags({ seed, replications, choice }: RunResult): string[] {
  if (replications === 0) return [];
  const method = choice.fellBack ? ["--method monte-carlo"] : [];
  const length = choice.length === undefined ? [] : [`--length ${formatExactLength(choice.length)}`];
  return [...method, ...length, `--seed ${quoteShellWord(seed)}`, `--runs ${replications}`];
}

/** Formats a duration so that parsing it gives exactly the same number. */
const formatExactLength = (seconds: number): string => (seconds % YEAR === 0 ? `${seconds / YEAR}y` : `${seconds}s`);

/** Quotes `word`, if necessary, so that a shell reads it as one argument. */
export function quoteShellWord(word: string): string {
  return /^[\w./=,:@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
