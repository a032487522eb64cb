import { writeFileSync } from "node:fs";
import { escapeControlCharsDeep, escapeJsonControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { type AnswerOpening, layOutOpening } from "../../report/answer/answer.js";
import { renderStagedAnswer, type StagedAnswer } from "../../report/answer/stagedAnswer.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import { renderDocument } from "../../report/format/renderDocument.js";
import { printDiagnostic } from "../terminal/printDiagnostic.js";
import { clearProgressLine } from "../terminal/progressLine.js";
import { detectTerminalStyle } from "../terminal/terminalStyle.js";
import { attemptAllFileWrites, type OptionalFileWriter } from "./outputFiles.js";

/**
 * Finishes a command: writes its files, prints its result even if that failed, and only then reports any errors. Files
 * come first, because the process exits if stdout cannot be written.
 */
export async function writeFilesAndPrint(
  writes: readonly OptionalFileWriter[],
  format: () => string | Promise<string>,
): Promise<void> {
  try {
    await attemptAllFileWrites(writes);
  } finally {
    const text = await format();
    clearProgressLine();
    process.stdout.write(text);
  }
}

/**
 * Prints an answer part by part, each as soon as it is known.
 * @throws whatever a later part throws, after saying that the answer is incomplete.
 */
export function printStagedAnswer({ format }: Readonly<Record<string, unknown>>, answer: StagedAnswer): void {
  try {
    for (const part of renderStagedAnswer(answer, detectOutputStyle(format))) {
      clearProgressLine();
      process.stdout.write(part);
    }
  } catch (error) {
    clearProgressLine();
    printDiagnostic("hasim: the answer above is incomplete, because its caveats could not be computed");
    throw error;
  }
}

const detectOutputStyle = (format: unknown): TerminalStyle => ({
  ...detectTerminalStyle(),
  markdown: format === "markdown",
});

/**
 * Formats a result as JSON if `--json` is given, otherwise as text or Markdown. Control characters are escaped, so that user input
 * cannot control the terminal.
 */
export function formatCommandOutput<T>(
  { json, format }: Readonly<Record<string, unknown>>,
  result: T,
  toJson: (result: T) => string,
  toText: (result: T, style: TerminalStyle) => string,
): string {
  // `hasim mcp` needs both the text and the JSON of one run.
  const jsonFd = process.env.HASIM_JSON_FD;
  if (jsonFd) writeFileSync(Number(jsonFd), toJson(result));
  if (json) return escapeJsonControlChars(toJson(result));
  return toText(escapeControlCharsDeep(result), detectOutputStyle(format));
}

/**
 * Prints the opening of an answer while its caveats are still to be computed.
 * @returns the length of what it has printed, with which the whole text begins.
 */
export function printOpening({ format }: Readonly<Record<string, unknown>>, opening: AnswerOpening): number {
  const text = renderDocument(layOutOpening(opening), detectOutputStyle(format));
  clearProgressLine();
  process.stdout.write(text);
  return text.length;
}

/** Prints the arithmetic behind an answer, if `--explain` asks for it. JSON always has its terms. */
export async function printExplanation(
  { explain, json, format }: Readonly<Record<string, unknown>>,
  { kind, result }: { readonly kind: string; readonly result: object },
): Promise<void> {
  if (!explain || json) return;
  const { explainResult } = await import("../../report/explain/explanations.js");
  process.stdout.write(
    `\n${renderDocument(explainResult(kind, escapeControlCharsDeep(result)), detectOutputStyle(format))}`,
  );
}
