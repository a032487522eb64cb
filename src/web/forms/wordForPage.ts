import type { ColumnPart, FlagPart, Message } from "../../input/format/messages/message.js";
import { wordMessage } from "../../input/format/messages/wordMessage.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";

/** What a message needs to know of a field. */
interface NamedField {
  readonly name: string;
  readonly label: string;
  readonly options?: readonly (readonly [value: string, label: string])[];
  readonly whenOn?: string;
}

/** The fields whose name in links is not that of their flag. */
const FIELDS_BY_FLAG: Readonly<Record<string, string>> = { "--exchange-rate": "exchange" };

/** These are lists beside each file, whose entries speak for themselves. */
const FILE_LISTS: Readonly<Record<string, string>> = {
  columns: "the lists under Columns",
  sheet: "the list “Sheet” under Columns",
};

const findField = (flag: string, fields: readonly NamedField[]): NamedField | undefined =>
  fields.find(({ name }) => name === (FIELDS_BY_FLAG[flag] ?? flag.slice(2)));

/** Returns a value as a field shows it, or undefined if the field does not offer it. */
function showValue({ options, whenOn }: NamedField, value: string): string | undefined {
  if (whenOn !== undefined) return value === whenOn ? "on" : undefined;
  if (!options) return value;
  const label = options.find(([one]) => one === value)?.[1];
  return label && `“${label}”`;
}

/** Says how to enter something in these fields. Returns undefined if none takes it. */
function nameOnPage(part: FlagPart | ColumnPart, fields: readonly NamedField[]): string | undefined {
  const field = findField(part.kind === "column" ? "--columns" : part.name, fields);
  if (!field) return undefined;
  if (part.kind === "column")
    return `the role “${camelCaseToWords(part.role)}${part.unit ? ` (${part.unit})` : ""}” for “${part.header}” under Columns`;
  if (field.name in FILE_LISTS) return FILE_LISTS[field.name];
  if (part.value === undefined) return `“${field.label}”`;
  const value = showValue(field, part.value);
  if (value === undefined) return undefined;
  if (part.verb === undefined) return `“${field.label}” set to ${value}`;
  return `${part.verb === part.verb.toLowerCase() ? "set" : "Set"} “${field.label}” to ${value}`;
}

/** Words a message for a tab. A flag becomes the label of its field, and advice on a flag without one is left out. */
export const wordForPage = (message: Message, fields: readonly NamedField[]): string =>
  wordMessage(message, (part) => nameOnPage(part, fields));
