import { writeSync } from "node:fs";
import { duration } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import type { Progress, SoFar } from "../../study/method/ask.js";
import { Exit } from "./exit.js";

/** No progress is shown before this delay. After it, the line is refreshed at most every `REFRESH_MS`. */
const AFTER_MS = 1000;
const EVERY_MS = 200;

const BLANK = "\r\x1b[K";

/** Rounds an interim value to two significant digits. */
const roughly = (seconds: number) => exactly(Number(seconds.toPrecision(2)));

function inWords(known: SoFar): string {
  if (known === null) return "";
  if (typeof known === "string") return `; ${known}`;
  const each = [known].flat().map((down) => (down === null ? "not seen" : duration(roughly(down * YEAR))));
  return `; so far down ${each.join(", ")} a year`;
}

/** The stream that the progress line is written to. */
export interface Terminal {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  write(text: string): unknown;
}

/**
 * Creates a callback that shows a self-overwriting progress line on stderr, with the count done, the total and the
 * interim downtime. It appears only on a terminal, and only after the first second.
 */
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
    // Truncate the line: if it wrapped, only its last row would be overwritten.
    terminal.write(`${BLANK}${line.slice(0, (terminal.columns || 80) - 1)}\r`);
  };
}

/**
 * Passes progress to `hasim mcp`. If the server has been killed, nobody is waiting for the result, so the command
 * exits.
 */
function sendToServer(fd: number, line: string): void {
  try {
    writeSync(fd, `${line}\n`);
  } catch {
    process.exit(Exit.INTERRUPTED);
  }
}

/** Erases the progress line. */
export function endProgress(terminal: Terminal = process.stderr): void {
  if (terminal.isTTY) terminal.write(BLANK);
}
