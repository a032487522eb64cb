// Writes the files that a command was asked for, unless one of them would replace a user's work.

import { extractInputProblems, InputError, runStepsCollectingProblems } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { printDiagnostic } from "../terminal/printDiagnostic.js";
import { writeFilesAtomically } from "./atomicWrite.js";
import { addChecksum } from "./editChecksum.js";
import { requireReplaceable } from "./replacementRules.js";

interface OutputFile {
  readonly file: string;
  readonly content: string | Uint8Array;
}

/** The files of one flag, which are written all or none, and what to say once they are. */
interface Output {
  readonly files: readonly OutputFile[];
  readonly note: string | undefined;
}

/** A function that writes an output file, or a falsy value if the file was not requested. */
export type OptionalFileWriter = (() => unknown) | undefined | false | "";

/** The outputs that `attemptAllFileWrites` holds back, until it knows that none of them is refused. */
let heldBack: Output[] | undefined;

/**
 * Writes a file completely or not at all, and then prints the note.
 * @throws InputError if it cannot be written, or would replace a user's work.
 */
export const writeOutputFile = (file: string, content: OutputFile["content"], note?: string): void =>
  writeOutputFiles([{ file, content }], note);

/**
 * Writes all files or none, and then prints the note.
 * @throws InputError if one cannot be written, or would replace a user's work.
 */
export function writeOutputFiles(files: readonly OutputFile[], note?: string): void {
  if (heldBack) heldBack.push({ files, note });
  else writeOutputs([{ files, note }]);
}

/**
 * Runs every write, even if earlier ones fail. If one of the files would replace a user's work, none is written.
 * @throws InputError listing those that failed.
 */
export async function attemptAllFileWrites(writes: readonly OptionalFileWriter[]): Promise<void> {
  const outer = heldBack;
  const outputs = outer ?? [];
  const problems: Problem[] = [];
  const attempt = async (write: () => unknown): Promise<void> => {
    try {
      await write();
    } catch (error) {
      problems.push(...extractInputProblems(error));
    }
  };
  heldBack = outputs;
  try {
    for (const write of writes) if (write) await attempt(write);
  } finally {
    heldBack = outer;
  }
  if (!outer) await attempt(() => writeOutputs(outputs));
  if (problems.length > 0) throw new InputError(problems);
}

function writeOutputs(outputs: readonly Output[]): void {
  const files = outputs.flatMap((output) => output.files);
  runStepsCollectingProblems(...files.map((output) => () => requireReplaceable(output.file, output)));
  runStepsCollectingProblems(...outputs.map((output) => () => writeOutput(output)));
}

function writeOutput({ files, note }: Output): void {
  writeFilesAtomically(
    files.map(({ file, content }) => ({
      file,
      content: typeof content === "string" ? addChecksum(file, content) : content,
    })),
  );
  if (note !== undefined) printDiagnostic(note);
}
