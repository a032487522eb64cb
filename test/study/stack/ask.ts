import { type StackQuestion, stackQuestionOf } from "../../../src/study/stack/stackQuestion.js";
import { scenario } from "../../scenario/catalogue.js";

/** Parses the text of a valid stack scenario into its query. */
export function stackIn(text: string): StackQuestion {
  const read = scenario(text);
  const asked = stackQuestionOf(read, read.stack!);
  if ("complaints" in asked) throw new Error(asked.complaints.map(({ message }) => message).join("\n"));
  return asked;
}
