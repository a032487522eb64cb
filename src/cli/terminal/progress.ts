import { writeSync } from "node:fs";
import { duration } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import type { Progress, SoFar } from "../../study/method/ask.js";
import { Exit } from "./exit.js";

/** Nothing is shown of what is quicker; then the line is written anew no more often than that. */
const AFTER_MS = 1000;
const EVERY_MS = 200;

const BLANK = "\r\x1b[K";

/** To two digits, as a figure deserves that is not final. */
const roughly = (seconds: number) => exactly(Number(seconds.toPrecision(2)));

function inWords(known: SoFar): string {
  if (known === null) return "";
  if (typeof known === "string") return `; ${known}`;
  const each = [known].flat().map((down) => (down === null ? "not seen" : duration(roughly(down * YEAR))));
  return `; so far down ${each.join(", ")} a year`;
}

/** Where the line stands, and what tells the time. */
export interface Terminal {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  write(text: string): unknown;
}

/** One line on stderr that overwrites itself, and only on a terminal: how many are done, and of how many, and how much is down by what
 * is known so far; from the second second on. */
export function progressLine(
  what = "replications",
  terminal: Terminal = process.stderr,
  clock: () => number = Date.now,
): Progress {
  const server = process.env.HASIM_PROGRESS_FD;
  if (!terminal.isTTY && !server) return () => {};
  let next = clock() + AFTER_MS;
  return (done, of, soFar, counted = what) => {
    const now = clock();
    if (now < next) return;
    next = now + EVERY_MS;
    const line = `${done}${of === null ? "" : ` of ${of}`} ${counted}${inWords(soFar?.() ?? null)}`;
    if (server) return sendToServer(Number(server), line);
    // Of a line that is broken only the end would be written anew.
    terminal.write(`${BLANK}${line.slice(0, (terminal.columns || 80) - 1)}\r`);
  };
}

/** Passes progress to `hasim mcp`. If the server has been killed, nobody waits for the result, and the command ends. */
function sendToServer(fd: number, line: string): void {
  try {
    writeSync(fd, `${line}\n`);
  } catch {
    process.exit(Exit.INTERRUPTED);
  }
}

/** Takes the line away again. */
export function endProgress(terminal: Terminal = process.stderr): void {
  if (terminal.isTTY) terminal.write(BLANK);
}
