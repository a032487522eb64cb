import { writeFileSync } from "node:fs";
import { InputProblems, problemsIn } from "../../api/inputProblems.js";
import { printableAnswer, printableJson } from "../../input/diagnostics/printable.js";
import type { Problem } from "../../input/diagnostics/problem.js";
import type { Style } from "../../report/format/layout.js";
import { textStyle } from "../flags/outputFlags.js";

/** Something to be written, or nothing where it was not asked for. */
export type Write = (() => unknown) | undefined | false | "";

/** Writes each, whatever becomes of the others. @throws InputProblems with those that could not be written. */
export async function writeEach(writes: readonly Write[]): Promise<void> {
  const problems: Problem[] = [];
  for (const write of writes) {
    try {
      if (write) await write();
    } catch (error) {
      problems.push(...problemsIn(error));
    }
  }
  if (problems.length > 0) throw new InputProblems(problems);
}

/**
 * Ends a command: its files are written, the answer is printed whatever became of them, and only then is said what went wrong.
 * Files come first, as the program ends when stdout cannot be written.
 */
export async function conclude(writes: readonly Write[], answer: () => string): Promise<void> {
  try {
    await writeEach(writes);
  } finally {
    process.stdout.write(answer());
  }
}

/** An answer as it is printed: in JSON where that was asked for, else in words. No text that people gave is obeyed by the terminal. */
export function told<Answer>(
  { json }: Readonly<Record<string, unknown>>,
  answer: Answer,
  toJson: (answer: Answer) => string,
  inWords: (answer: Answer, style: Style) => string,
): string {
  // `hasim mcp` wants both of one run.
  const beside = process.env.HASIM_JSON_FD;
  if (beside) writeFileSync(Number(beside), toJson(answer));
  return json ? printableJson(toJson(answer)) : inWords(printableAnswer(answer), textStyle());
}
