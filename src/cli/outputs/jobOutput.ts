// What run, solve, compare, plan, capacity and drill print: their screen, their answer as JSON, or their whole result.

import type { z } from "zod";
import type { Flags } from "../../jobs/question/flagValues.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import type { AnswerableOutcome } from "../../report/shortAnswer/summarizeOutcome.js";
import { formatJson, toPublicJson } from "../../results/json.js";
import { formatCommandOutput } from "./writeFilesAndPrint.js";

/** Whether the whole result is printed as JSON. Its answer alone needs no more than the screen. */
export const isWholeJsonWanted = ({ json, format }: Flags): boolean => json === true && format !== "answer";

/** Whether the answer is needed as data: for `--json`, for `--format answer`, or beside the text for `hasim mcp`. */
const isAnswerWanted = ({ json }: Flags): boolean => Boolean(json || process.env.HASIM_JSON_FD);

/**
 * Formats the outcome of a job as the flags ask.
 * @param toData returns what follows the answer in the JSON. Default: the result.
 */
export async function formatJobOutput<Outcome extends AnswerableOutcome>(
  flags: Flags,
  outcome: Outcome,
  toText: (result: Outcome["result"], style: TerminalStyle) => string,
  toData: (result: Outcome["result"]) => object = (result) => result,
): Promise<string> {
  const summaries = isAnswerWanted(flags) ? await import("../../report/shortAnswer/summarizeOutcome.js") : undefined;
  const toJson = (result: Outcome["result"]): string => {
    const answer = summaries!.summarizeOutcome(outcome);
    return formatJson(isWholeJsonWanted(flags) ? { answer, ...toData(result) } : answer);
  };
  return formatCommandOutput(flags, outcome.result, toJson, toText);
}

/** Returns the function that keeps the keys of a schema, in its order. */
export const selectKeysOf =
  (schema: z.ZodObject | z.ZodUnion) =>
  (result: object): object =>
    toPublicJson(schema, result) as object;
