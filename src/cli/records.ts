import { inputProblem } from "../api/inputProblems.js";
import { printable } from "../input/diagnostics/printable.js";
import { hashOf } from "../parallel/order.js";
import { type Circumstances, type HistoryLine, readHistory } from "../report/drill/evidence.js";
import type { Overrides } from "../scenario/overrides.js";
import { readText } from "./files.js";
import { placeOf } from "./outputs/place.js";
import { appendLine } from "./outputs/write.js";
import { version } from "./version.js";

/** When, with what and on which scenario a drill is played. The date is the only thing here that the next run has not. */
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

/** Ready for one more drill? A damaged line is named and stays where it is. @throws InputProblems when the file holds something else. */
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

/** Adds a drill to those kept in a file, whoever else does so now; gives all of the same scenario, this one last. */
export function keepInHistory(file: string, drill: HistoryLine): HistoryLine[] {
  const { lines } = historyIn(file);
  appendLine(file, JSON.stringify(drill));
  return [...lines.filter(({ scenario }) => scenario === drill.scenario), drill];
}

/** What a file has kept; nothing when it is yet to be made, or only takes what comes. */
function historyIn(file: string): ReturnType<typeof readHistory> {
  const { found, stream } = placeOf(file);
  return found?.isFile() && stream === undefined ? readHistory(readText(file)) : { lines: [] };
}
