import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { getProblemMessage } from "../../input/format/messages/problemText.js";
import { wordForPage } from "./wordForPage.js";

/** What the user has entered, by the name of the field. A blank field has its default. */
export type Form = Readonly<Record<string, string>>;

/** One input of a tab. It has the name and the notation of a flag of the matching command. */
export interface Field {
  readonly name: string;
  readonly label: string;
  /** The scenario field that it sets. Without one, its tab passes it on as an option. */
  readonly path?: string;
  /** What it means when blank, or an example. */
  readonly hint?: string;
  /** The positions of its slider, in increasing order. */
  readonly stops?: readonly string[];
  /** Converts a value to a number, to place it among the stops. */
  readonly measure?: (text: string) => number | undefined;
  /** The values and labels of a list. */
  readonly options?: readonly (readonly [value: string, label: string])[];
  /** The value of a switch that is on. */
  readonly whenOn?: string;
  readonly isFolded?: true;
  /** Set if it shares a flag with another field. */
  readonly part?: {
    readonly flagName: string;
    /** Returns the value of the whole flag, unless the other field does. */
    getValue(form: Form): string | undefined;
    /** Whether a problem with this path is one of this field. */
    hasPath(path: string): boolean;
  };
}

export const toFlag = ({ name, part }: Pick<Field, "name" | "part">): string => `--${part?.flagName ?? name}`;

/** Lists the fields that are not blank, each with its value. */
export const listEntered = (fields: readonly Field[], form: Form): [Field, string][] =>
  fields.flatMap((field): [Field, string][] => {
    const value = (field.part ? field.part.getValue(form) : form[field.name])?.trim();
    return value ? [[field, value]] : [];
  });

/** Converts a form to scenario overrides. */
export const toOverrides = (fields: readonly Field[], form: Form): Record<string, string> =>
  Object.fromEntries(listEntered(fields, form).flatMap(([{ path }, value]) => (path ? [[path, value]] : [])));

/** Converts a form to the arguments of a command. */
export const toArguments = (fields: readonly Field[], form: Form): string[] =>
  listEntered(fields, form).flatMap(([field, value]) =>
    (field.name === "models" ? splitModels(value) : [value]).flatMap((one) => [toFlag(field), one]),
  );

/** Splits the field that holds several values of `--host`. */
export const splitModels = (text: string): string[] => text.split(/;\s*/);

export const isProblemOf = (field: Field, { file, path }: Problem): boolean =>
  file === toFlag(field) && (field.part?.hasPath(path) ?? true);

/** Words a problem without its place, which the field or the file beside it shows. */
export function describeProblem(problem: Problem, fields: readonly Field[]): string {
  const { suggestion, suggestionParts: parts } = problem;
  const hint =
    suggestion === undefined ? "" : parts ? advice`; try ${{ text: suggestion, parts }}` : `; try "${suggestion}"`;
  return wordForPage(say`${getProblemMessage(problem)}${hint}`, fields);
}
