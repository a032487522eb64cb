import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { type LoadTestLog, LoadTestLogReader } from "../importers/loadTests/logReader.js";
import { UnparsableFileError } from "../input/configFiles/configFileText.js";
import { createChunkDecoder } from "../input/configFiles/decodeText.js";
import { InputError } from "../input/diagnostics/inputError.js";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import { undefinedIfThrows } from "../kernel/undefinedIfThrows.js";
import { quoteShellWord } from "../report/format/assumptionsAndProvenance.js";
import { describeReadError, STDIN_PATH } from "./inputFiles.js";

/**
 * Reads a request log as a stream, and hashes its text. A name that ends in .gz is decompressed, as k6 compresses it.
 * @param options `columns` gives columns their roles, and it stops after about `maxBytes`.
 * @throws InputError
 */
export async function readLoadTestLogFile(
  file: string,
  { columns = "", maxBytes = Number.POSITIVE_INFINITY } = {},
): Promise<{ log: LoadTestLog; sha256: string }> {
  const hash = createHash("sha256");
  const decode = createChunkDecoder();
  let length = 0;
  try {
    const reader = new LoadTestLogReader(file, columns);
    const raw: Readable = file === STDIN_PATH ? process.stdin : createReadStream(file);
    for await (const bytes of file.endsWith(".gz") ? pipeline(raw, createGunzip(), () => {}) : raw) {
      reader.push(decode(bytes));
      hash.update(bytes);
      length += bytes.length;
      if (length > maxBytes) break;
    }
    return { log: reader.finish(), sha256: hash.digest("hex") };
  } catch (error) {
    throw error instanceof UnparsableFileError ? new InputError([error.problem]) : describeReadError(file, error);
  }
}

/** Lines further apart than this many seconds are rather changes of state than requests. */
const MAX_REQUEST_INTERVAL = 30;

/** Returns advice for a file that was passed as an outage history, if it looks like a request log. */
export async function adviseOnLoadTestLog(file: string): Promise<Problem | undefined> {
  const isFile = undefinedIfThrows(() => statSync(file).isFile());
  const read = isFile ? await readLoadTestLogFile(file, { maxBytes: 1 }).catch(() => undefined) : undefined;
  if (!read) return undefined;
  const { format, origin, forEach } = read.log;
  let count = 0;
  let span = 0;
  forEach((time) => {
    count++;
    span = Math.max(span, Math.abs(time));
  });
  // Unix times are near 2e9 seconds, in whichever unit.
  const interval = span / Math.max(1, origin / 2e9) / count;
  if (format === "table" && (count < 3 || interval > MAX_REQUEST_INTERVAL)) return undefined;
  const message = "looks like a log of requests, not a list of outages";
  return { file, path: "", message, suggestion: `hasim drill SCENARIO --measured ${quoteShellWord(file)}` };
}
