import { groupBy } from "../../src/kernel/collections.js";
import { median } from "../measure.js";
import type { LimitedRun } from "./runLimited.js";

/** What became of one question. */
export interface Outcome {
  readonly job: string;
  readonly command: string;
  readonly ending: LimitedRun["ending"];
  /** The CPU seconds of its default screen. */
  readonly cpu: number;
  /** The faults of its refusal, its violations of laws, and the errors of front ends. */
  readonly problems: readonly string[];
  /** The time of each front end that was asked, as a multiple of the command with `--json`. */
  readonly frontEnds: readonly { readonly name: string; readonly ratio: number }[];
}

const SLOWEST_SHOWN = 8;

function formatTimes(name: string, times: readonly number[]): string {
  const sorted = times.toSorted((a, b) => a - b);
  const figures = [median(sorted), sorted[Math.ceil(0.9 * sorted.length) - 1], Math.max(...sorted)];
  return `| ${name} | ${sorted.length} | ${figures.map((figure) => figure.toFixed(1)).join(" | ")} |`;
}

const formatHeader = (name: string): string =>
  `| ${name} | Questions | Median | p90 | Maximum |\n|---|--:|--:|--:|--:|`;

/** @param unit the CPU seconds of the main job. */
export function formatSummary(outcomes: readonly Outcome[], unit: number): string {
  const timed = outcomes.filter(({ ending }) => ending === "answered" || ending === "stopped");
  const groups = [...groupBy(timed, ({ job }) => job), ...groupBy(timed, () => "All")];
  const frontEnds = groupBy(
    outcomes.flatMap((outcome) => outcome.frontEnds),
    ({ name }) => name,
  );
  const toMainJobs = ({ cpu }: Outcome) => cpu / unit;
  const endings = [...groupBy(outcomes, ({ ending }) => ending)].map(([ending, all]) => `${all.length} ${ending}`);
  const faulty = outcomes.filter(({ problems }) => problems.length > 0);
  return [
    `\nOf ${outcomes.length} questions: ${endings.join(", ")}. The main job takes ${unit.toFixed(2)}s.\n`,
    formatHeader("Main jobs"),
    ...groups.map(([name, all]) => formatTimes(name, all.map(toMainJobs))),
    `\n${formatHeader("Multiples of --json")}`,
    ...[...frontEnds].map(([name, all]) =>
      formatTimes(
        name,
        all.map(({ ratio }) => ratio),
      ),
    ),
    "\nThe slowest:",
    ...timed
      .toSorted((a, b) => b.cpu - a.cpu)
      .slice(0, SLOWEST_SHOWN)
      .map((outcome) => `${toMainJobs(outcome).toFixed(1).padStart(5)} ${outcome.command}`),
    `\nQuestions with problems: ${faulty.length}`,
    ...faulty.flatMap(({ command, problems }) => [command, ...problems.map((problem) => `  ${problem}`)]),
  ].join("\n");
}
