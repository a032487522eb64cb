import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { getProblemMessage } from "../../input/format/messages/problemText.js";
import { wordForPage } from "./wordForPage.js";

/** The values of a tab's fields, by the name of the field. A blank field has its default. */
export type Form = Readonly<Record<string, string>>;

/** One input of a tab. It has the name and the notation of a flag of the matching command. */
export interface Field {
  readonly name: string;
  readonly label: string;
  /** The field of the scenario that it sets, unless the section of its job has a key for it. */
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
  /** Set if several options can be chosen. The value then lists them, separated by commas. */
  readonly isMultiple?: true;
  readonly isFolded?: true;
}

/** A form, and the way to change it. */
export interface EditableForm {
  readonly value: Form;
  edit(values: Form): void;
}

/** A problem of a field has this in place of a file. */
export const toFlag = ({ name }: Pick<Field, "name">): string => `--${name}`;

export const isProblemOf = (field: Field, { file }: Problem): boolean => file === toFlag(field);

/** Words a problem without its place, which the field or the file beside it shows. */
export function describeProblem(problem: Problem, fields: readonly Field[]): string {
  const { suggestion, suggestionParts: parts } = problem;
  const hint =
    suggestion === undefined ? "" : parts ? advice`; try ${{ text: suggestion, parts }}` : `; try "${suggestion}"`;
  return wordForPage(say`${getProblemMessage(problem)}${hint}`, fields);
}
