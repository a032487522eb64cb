import { writeFileSync } from "node:fs";
import { InputProblems, problemsIn } from "../../api/inputProblems.js";
import { printableAnswer, printableJson } from "../../input/diagnostics/printable.js";
import type { Problem } from "../../input/diagnostics/problem.js";
import type { Style } from "../../report/format/layout.js";
import { textStyle } from "../flags/outputFlags.js";

/** A function that writes an output file, or a falsy value if the file was not requested. */
export type Write = (() => unknown) | undefined | false | "";

/**
 * Runs every write, even if earlier ones fail.
 * @throws InputError listing those that failed.
 */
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
 * Finishes a command: writes its files, prints its result even if that failed, and only then reports any errors. Files
 * come first, because the process exits if stdout cannot be written.
 */
export async function conclude(writes: readonly Write[], answer: () => string): Promise<void> {
  try {
    await writeEach(writes);
  } finally {
    process.stdout.write(answer());
  }
}

/**
 * Formats a result as JSON if `--json` is given, otherwise as text. Control characters are escaped, so that user input
 * cannot control the terminal.
 */
export function told<Answer>(
  { json }: Readonly<Record<string, unknown>>,
  answer: Answer,
  toJson: (answer: Answer) => string,
  inWords: (answer: Answer, style: Style) => string,
): string {
  // `hasim mcp` needs both the text and the JSON of one run.
  const beside = process.env.HASIM_JSON_FD;
  if (beside) writeFileSync(Number(beside), toJson(answer));
  return json ? printableJson(toJson(answer)) : inWords(printableAnswer(answer), textStyle());
}
