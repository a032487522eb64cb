import type { z } from "zod";
import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Reader } from "./reader.js";

/**
 * How an estimate is written, with its interval: `upTime` is an availability, told of the unavailability; `onceIn` turns rare events a year
 * into the time between them; `wait` is a time that a queue may make endless.
 */
export type Unit =
  | "upTime"
  | "nines"
  | "share"
  | "chance"
  | "seconds"
  | "secondsPerYear"
  | "rate"
  | "onceIn"
  | "perDay"
  | "wait"
  | "count"
  | "number";

/** A row of a table: a name, set in where it belongs to the row above, and a value in its unit; a name alone is a heading. */
export type Row = readonly [words: string, value?: Estimate, unit?: Unit];

/** What other figures follow from, of the whole or of one of its services. */
export interface Basis {
  readonly unavailability: Estimate;
  readonly outagesPerYear: Estimate;
  readonly planned?: Estimate;
}

/** How a figure is told. */
export interface Shown<Value = never, Form extends z.ZodType = z.ZodType> {
  /** What it means, in the schema and the glossary. */
  readonly means: string;
  /** What it is in JSON. */
  readonly form: Form;
  /** Its name in tables, and how it is written there; in several units it has a row for each. */
  readonly words?: string;
  readonly unit?: Unit | readonly Unit[];
  /** True: it is that of one service, where a cluster has several. */
  readonly ofOne?: true;
  /** True: told too wherever designs, or places of a sweep, stand side by side; that is per service, so it must be `ofOne`. */
  readonly compared?: true;
  /** Its rows, where it has others than one. */
  readonly rows?: (value: NonNullable<Value>, beside: Basis) => readonly Row[];
}

/** A figure that a reading finds, and one that follows from others. */
export interface Figure<Value, Form extends z.ZodType> extends Shown<Value, Form> {
  find(by: Reader): Value;
}
export interface Following<Form extends z.ZodType> extends Shown<Estimate, Form> {
  from(basis: Basis): Estimate;
}

export const found = <Value, Form extends z.ZodType>(figure: Figure<Value, Form>): Figure<Value, Form> => figure;
export const following = <Form extends z.ZodType>(figure: Following<Form>): Following<Form> => figure;

/** Does it say more than "not modelled"? */
export const isKnown = ({ mean, high }: Estimate): boolean => (mean === null ? Number.isFinite(high) : high > 0);
