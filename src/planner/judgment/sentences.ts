import { mapOpening } from "../../input/format/messages/combineMessages.js";
import { type Message, say, toText } from "../../input/format/messages/message.js";
import { getObjectiveDefinition } from "../../objectives/registry.js";
import type { MissedObjective } from "./assessCandidate.js";

/** Turns a clause into a sentence, with a capital and a period. A leading "p99" stays in lower case. */
export const toSentence = (clause: string): string => toText(toMessageSentence(clause));

/**
 * Does the same to a message, and keeps its parts.
 * @param beginsWithName whether its first word is the user's, and so keeps its case.
 */
export function toMessageSentence(clause: Message, beginsWithName = false): Message {
  const capitalized = beginsWithName
    ? clause
    : mapOpening(clause, (words) => words.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase()));
  return /[.?]$/.test(toText(clause)) ? capitalized : say`${capitalized}.`;
}

/** Joins the ways in which a candidate misses the requirements into one clause. */
export const joinShortfalls = (misses: readonly MissedObjective[]): string =>
  misses
    .map(({ text, objective }) => {
      const { label, explainStaticMiss } = getObjectiveDefinition(objective);
      // A miss by construction, such as the lack of a backup, does not say which target it breaks.
      const isNamed = !explainStaticMiss || text.includes(label.replace(/^the /, ""));
      return isNamed ? text : `${text}, so it misses ${label}`;
    })
    .join("; and ");
