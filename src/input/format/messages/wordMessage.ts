import { type ColumnPart, type FlagPart, listParts, type Message, type SimplePart } from "./message.js";

/** Says how a reader without a terminal enters something. Undefined if they cannot. */
export type InputNamer = (part: FlagPart | ColumnPart) => string | undefined;

/** Names in plain words an input that a fact is about. */
const spellOut = (part: FlagPart | ColumnPart): string =>
  part.kind === "column"
    ? `“${part.role}” for “${part.header}”`
    : `“${part.name.slice(2).replaceAll("-", " ")}${part.value === undefined ? "" : `: ${part.value}`}”`;

/**
 * Words a message for a reader without a terminal. Advice stays only if they can enter all that it names.
 * @param nameInput absent for a reader who enters nothing, and so gets no advice.
 */
export function wordMessage(message: Message, nameInput?: InputNamer): string {
  const word = (part: SimplePart): string => {
    if (typeof part === "string") return part;
    return part.kind === "terminal" ? part.otherwise : (nameInput?.(part) ?? spellOut(part));
  };
  const canFollow = (parts: readonly SimplePart[]): boolean =>
    nameInput !== undefined &&
    parts.every((part) => typeof part === "string" || part.kind === "terminal" || nameInput(part));
  return listParts(message)
    .flatMap((part) =>
      typeof part === "string" || part.kind !== "advice" ? [part] : canFollow(part.parts) ? part.parts : [],
    )
    .map(word)
    .join("");
}
