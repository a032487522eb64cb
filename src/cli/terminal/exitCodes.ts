import { fstatSync, writeFileSync } from "node:fs";

/**
 * The exit codes, which are a contract of the command line. An interrupted process dies of the signal, which a shell
 * shows as 130.
 */
export const ExitCode = {
  DONE: 0,
  /** An objective or threshold was missed, or is inconclusive. */
  MISSED: 1,
  /** The input is invalid, or the output cannot be written. */
  INVALID_INPUT: 2,
  /** A bug in hasim. */
  INTERNAL_ERROR: 3,
  INTERRUPTED: 130,
} as const;

/** Returns the exit code of a finished job. */
export const toExitCode = ({ areTargetsMet }: { readonly areTargetsMet: boolean }): number =>
  areTargetsMet ? ExitCode.DONE : ExitCode.MISSED;

/** The errors of a write to a pipe or socket whose reader has gone away. */
const READER_GONE = ["EPIPE", "ECONNRESET"];

/**
 * Makes the exit code reflect failures of stdout and stderr. If a reader goes away (`hasim … | head -1`), the command
 * still runs to its verdict. Any other failed or partial write ends the process with exit code 2. Call it once, before
 * anything is printed.
 */
export function handleStdioWriteErrors(): void {
  for (const stream of [process.stdout, process.stderr]) {
    if (fstatSync(stream.fd).isFile()) completeShortWrites(stream);
    stream.on("error", ({ code = "unknown" }: NodeJS.ErrnoException) => {
      if (READER_GONE.includes(code)) return;
      const reason = REASONS[code] ?? `a write failed (${code})`;
      if (stream === process.stdout) process.stderr.write(`stdout: the output is incomplete because ${reason}\n`);
      process.exit(process.exitCode === ExitCode.INTERNAL_ERROR ? ExitCode.INTERNAL_ERROR : ExitCode.INVALID_INPUT);
    });
  }
}

/**
 * Node writes to a redirected stream with one system call and ignores the byte count, so a nearly full disk truncates
 * the output silently. `writeFileSync` continues with the rest, which either succeeds or raises the error.
 */
function completeShortWrites(stream: NodeJS.WriteStream & { readonly fd: number }): void {
  stream._write = (chunk: Buffer, _encoding, done) => {
    try {
      writeFileSync(stream.fd, chunk);
    } catch (error) {
      return done(error as Error);
    }
    done();
  };
}

const REASONS: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full (ENOSPC)",
  EDQUOT: "the disk quota is used up (EDQUOT)",
  EIO: "the device reported an I/O error (EIO)",
  EBADF: "the stream is closed (EBADF)",
  EFBIG: "the file reached its size limit (EFBIG)",
};
