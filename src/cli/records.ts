import { inputProblem } from "../api/inputProblems.js";
import { printable } from "../input/diagnostics/printable.js";
import { hashOf } from "../parallel/order.js";
import { type Circumstances, type HistoryLine, readHistory } from "../report/drill/evidence.js";
import type { Overrides } from "../scenario/overrides.js";
import { readText } from "./files.js";
import { placeOf } from "./outputs/place.js";
import { appendLine } from "./outputs/write.js";
import { version } from "./version.js";

/**
 * Records when a drill is run, with which version and on which scenario. Only the timestamp differs between identical
 * runs.
 */
export function circumstancesOf(file: string | undefined, overrides: Overrides): Circumstances {
  const scenarioText = file === undefined ? "{}" : readText(file);
  return {
    version: version(),
    scenarioHash: hashOf(scenarioText),
    overrides,
    scenarioText,
    playedAt: new Date().toISOString(),
  };
}

/**
 * Checks that a drill can be appended to a history file. A damaged line is reported and left in place.
 * @throws InputError if the file is not a drill history.
 */
export function requireHistory(file: string): void {
  const { lines, wrong } = historyIn(file);
  if (wrong === undefined) return;
  const place = `${file}:${wrong.line}:1`;
  const what = wrong.newer
    ? `is of history format ${wrong.newer}, which a later hasim wrote`
    : "is no line of a drill history";
  if (lines.length === 0) throw inputProblem(place, what, "a new file");
  process.stderr.write(printable(`${place}: ${what}; it stays there, and the trend is without it\n`));
}

/**
 * Appends a drill to a history file, safely alongside other writers. Returns all entries for the same scenario, this
 * one last.
 */
export function keepInHistory(file: string, drill: HistoryLine): HistoryLine[] {
  const { lines } = historyIn(file);
  appendLine(file, JSON.stringify(drill));
  return [...lines.filter(({ scenario }) => scenario === drill.scenario), drill];
}

/** Reads a history file. It counts as empty if it does not exist yet or is a stream. */
function historyIn(file: string): ReturnType<typeof readHistory> {
  const { found, stream } = placeOf(file);
  return found?.isFile() && stream === undefined ? readHistory(readText(file)) : { lines: [] };
}
