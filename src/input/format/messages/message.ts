// A message is a fact, and may hold advice on what to enter. Its flags and its advice are data, so that a terminal, the
// page and a printed report can each word it for their reader.

/** A flag of the command, which the page shows as a field. */
export interface FlagPart {
  readonly kind: "flag";
  /** With its dashes: "--zones". */
  readonly name: string;
  readonly value?: string;
  /** Makes it an instruction: "use --zones 3". */
  readonly verb?: string;
}

/** The choice of a role for a table's column. */
export interface ColumnPart {
  readonly kind: "column";
  readonly role: string;
  readonly header: string;
  /** A unit that the header lacks. */
  readonly unit?: string;
}

/** Words that make sense only in a terminal, such as another command, and those that replace them elsewhere. */
interface TerminalPart {
  readonly kind: "terminal";
  readonly text: string;
  readonly otherwise: string;
}

export type SimplePart = string | FlagPart | ColumnPart | TerminalPart;

/** What to enter. The message reads well without it. */
interface AdvicePart {
  readonly kind: "advice";
  readonly parts: readonly SimplePart[];
}

export type MessagePart = SimplePart | AdvicePart;

/** A text as a terminal shows it, with its parts if some are more than words. Warnings, caveats and spans have this shape. */
export interface TypedText {
  readonly text: string;
  readonly parts?: readonly MessagePart[];
}

/** A string is only words, even if it looks like a flag. Combine messages with `say` or `joinMessages`. */
export type Message = string | TypedText;

/** Tells a message from the result that it stands in for. */
export const isMessage = (value: Message | object): value is Message => typeof value === "string" || "text" in value;

export const toText = (message: Message): string => (typeof message === "string" ? message : message.text);

export const listParts = (message: Message): readonly MessagePart[] =>
  typeof message === "string" ? [message] : (message.parts ?? [message.text]);

/** Returns the keys that hold a message in a warning, a caveat or a span. */
export const toTypedText = (message: Message): TypedText =>
  typeof message === "string" || !message.parts
    ? { text: toText(message) }
    : { text: message.text, parts: message.parts };

function wordForTerminal(part: MessagePart): string {
  if (typeof part === "string") return part;
  switch (part.kind) {
    case "flag":
      return [part.verb, part.name, part.value].filter(Boolean).join(" ");
    case "column":
      return `--columns ${part.role}='${part.header}${part.unit ? ` (${part.unit})` : ""}'`;
    case "terminal":
      return part.text;
    case "advice":
      return part.parts.map(wordForTerminal).join("");
  }
}

/** Builds a message from its parts. One that is only words is a string. */
export function createMessage(all: readonly MessagePart[]): Message {
  const parts: MessagePart[] = [];
  for (const part of all) {
    const last = parts.at(-1);
    if (typeof part === "string" && typeof last === "string") parts[parts.length - 1] = last + part;
    else if (part !== "") parts.push(part);
  }
  const text = parts.map(wordForTerminal).join("");
  return parts.every((part) => typeof part === "string") ? text : { text, parts };
}

/**
 * Builds a message from a template, and keeps the parts of the messages in it.
 * @example say`The hosts are replaced.${advice` To keep them, ${setFlag("--owned", "all")}.`}`
 */
export const say = (words: TemplateStringsArray, ...values: readonly (Message | number)[]): Message =>
  createMessage(
    words.flatMap((word, i) => {
      const value = values[i] ?? "";
      return [word, ...listParts(typeof value === "number" ? `${value}` : value)];
    }),
  );

/**
 * Marks what to enter, with the space or punctuation that leads to it. A printed report leaves it out, and so does the
 * page unless it has a field for each flag in it.
 */
export function advice(...template: Parameters<typeof say>): Message {
  const parts = listParts(say(...template)).flatMap((part) =>
    typeof part !== "string" && part.kind === "advice" ? part.parts : [part],
  );
  return createMessage([{ kind: "advice", parts }]);
}

export const flag = (name: string, value?: string | number): Message =>
  createMessage([{ kind: "flag", name, ...(value !== undefined && { value: `${value}` }) }]);

/** Tells the user to give a flag a value: "use --zones 3". */
export const setFlag = (name: string, value: string | number, verb = "use"): Message =>
  createMessage([{ kind: "flag", name, value: `${value}`, verb }]);

/** Names the flag behind a statement: " (--zones 3)". */
export const flagAside = (name: string, value?: string | number): Message => advice` (${flag(name, value)})`;

/** Points to a flag: " (see --survive)". */
export const seeFlag = (name: string, value?: string): Message => advice` (see ${flag(name, value)})`;

/** Marks words that only a terminal shows. The page and a printed report show `otherwise`. */
export const forTerminal = (text: string, otherwise = ""): Message =>
  createMessage([{ kind: "terminal", text, otherwise }]);
