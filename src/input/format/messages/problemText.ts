import type { Problem } from "../../diagnostics/inputProblem.js";
import { type Message, toTypedText } from "./message.js";

type ProblemText = Pick<Problem, "message" | "parts" | "suggestion" | "suggestionParts">;

/** Returns the keys that hold a message and a suggestion in a problem. */
export function toProblemText(message: Message, suggestion?: Message): ProblemText {
  const { text, parts } = toTypedText(message);
  const fix = suggestion === undefined ? undefined : toTypedText(suggestion);
  return {
    message: text,
    ...(parts && { parts }),
    suggestion: fix?.text,
    ...(fix?.parts && { suggestionParts: fix.parts }),
  };
}

export const getProblemMessage = ({ message, parts }: ProblemText): Message =>
  parts ? { text: message, parts } : message;
