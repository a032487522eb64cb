import type { z } from "zod";
import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Reader } from "./reader.js";

/**
 * How an estimate and its interval are formatted. `upTime` is an availability, computed from the unavailability;
 * `onceIn` shows rare yearly events as the time between them; `wait` is a time that an overloaded queue may make
 * infinite.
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

/**
 * A table row: a label, indented if it belongs to the row above, and a value with its unit. A label alone is a heading.
 */
export type Row = readonly [words: string, value?: Estimate, unit?: Unit];

/** The metrics from which others are derived, for the whole system or for one service. */
export interface Basis {
  readonly unavailability: Estimate;
  readonly outagesPerYear: Estimate;
  readonly planned?: Estimate;
}

/** How a metric is documented and displayed. */
export interface Shown<Value = never, Form extends z.ZodType = z.ZodType> {
  /** The metric's description in the schema and the glossary. */
  readonly means: string;
  /** The schema of its JSON value. */
  readonly form: Form;
  /** Its label and unit in tables. With several units it gets a row for each. */
  readonly words?: string;
  readonly unit?: Unit | readonly Unit[];
  /** True if the metric refers to a single service of a cluster that has several. */
  readonly ofOne?: true;
  /**
   * True if the metric also appears in comparisons of designs and in sweeps. Those are per service, so it requires
   * `isPerService`.
   */
  readonly compared?: true;
  /** Returns the metric's table rows, if it does not have the default single row. */
  readonly rows?: (value: NonNullable<Value>, beside: Basis) => readonly Row[];
}

/**
 * A metric that is measured from a solver's results. A `DerivedMetricDefinition` is computed from other metrics
 * instead.
 */
export interface Figure<Value, Form extends z.ZodType> extends Shown<Value, Form> {
  find(by: Reader): Value;
}
export interface Following<Form extends z.ZodType> extends Shown<Estimate, Form> {
  from(basis: Basis): Estimate;
}

export const found = <Value, Form extends z.ZodType>(figure: Figure<Value, Form>): Figure<Value, Form> => figure;
export const following = <Form extends z.ZodType>(figure: Following<Form>): Following<Form> => figure;

/** Returns whether an estimate says more than "not modeled". */
export const isKnown = ({ mean, high }: Estimate): boolean => (mean === null ? Number.isFinite(high) : high > 0);
