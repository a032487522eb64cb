import { joinMessages } from "../../input/format/messages/combineMessages.js";
import type { Message } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { Section } from "../format/document.js";
import { type Answer, layOutOpening } from "./answer.js";

/** Lays out the conclusion of an answer, with which its details open too. */
export const layOutConclusion = (answer: Pick<Answer, "title" | "verdict" | "conclusion">): Section =>
  layOutOpening({ ...answer, tables: [] }).flat();

/** Sets a conclusion and further sentences as a report shows them: the first by itself, and the others in one paragraph. */
export function groupForReport(
  conclusion: readonly Message[],
  ...more: readonly (Message | readonly Message[] | false | undefined)[]
): Message[] {
  const [first, ...others] = flattenAndDropFalsy<Message>(conclusion, ...more);
  return flattenAndDropFalsy(first, joinMessages(others));
}
