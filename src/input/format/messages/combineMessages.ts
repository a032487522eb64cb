import { createMessage, listParts, type Message, say, toText } from "./message.js";

export const joinMessages = (messages: readonly Message[], separator: Message = " "): Message =>
  createMessage(messages.flatMap((message, i) => [...(i > 0 ? listParts(separator) : []), ...listParts(message)]));

/** Joins messages as in a sentence: "a, b and c". */
export const joinMessagesWithAnd = (messages: readonly Message[]): Message =>
  messages.length < 2 ? (messages[0] ?? "") : say`${joinMessages(messages.slice(0, -1), ", ")} and ${messages.at(-1)!}`;

export const uniqueMessages = (messages: readonly Message[]): Message[] => [
  ...new Map(messages.map((message) => [toText(message), message])).values(),
];

/** Changes the words that a message begins with, for example to capitalize them. A flag stays as it is. */
export function mapOpening(message: Message, change: (words: string) => string): Message {
  const [first = "", ...rest] = listParts(message);
  return createMessage([typeof first === "string" ? change(first) : first, ...rest]);
}
