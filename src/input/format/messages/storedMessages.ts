// Released results keep some messages as bare strings, such as `notes`. The object that has them keeps their parts in `messages`.

import { uniqueMessages } from "./combineMessages.js";
import { type Message, type TypedText, toText, toTypedText } from "./message.js";

export interface WithMessages {
  /** The parts of those strings of this object that name a flag or give advice. */
  readonly messages?: readonly TypedText[];
}

/** Returns the key `messages` for an object that has the texts of these messages. It is absent if all are only words. */
export function keepParts(all: readonly Message[]): WithMessages {
  const messages = uniqueMessages(all.map(toTypedText).filter(({ parts }) => parts)).map(toTypedText);
  return messages.length > 0 ? { messages } : {};
}

/**
 * Converts lists of messages to lists of strings, with their parts in `messages`.
 * @param extended the object that they are added to, if it has messages of its own.
 */
export function storeMessages<Key extends string>(
  lists: Readonly<Record<Key, readonly Message[]>>,
  extended: WithMessages = {},
): Record<Key, string[]> & WithMessages {
  const entries = Object.entries<readonly Message[]>(lists);
  const texts = Object.fromEntries(entries.map(([key, list]) => [key, list.map(toText)])) as Record<Key, string[]>;
  return { ...texts, ...keepParts([...(extended.messages ?? []), ...entries.flatMap(([, list]) => list)]) };
}

/** Gives strings of an object their parts back. Those that an earlier release stored have none. */
export const restoreMessages = (owner: WithMessages | null | undefined, texts: readonly string[] = []): Message[] =>
  texts.map((text) => owner?.messages?.find((message) => message.text === text) ?? text);
