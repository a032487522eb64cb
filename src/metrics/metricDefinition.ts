import type { z } from "zod";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import type { SolverResultReader } from "./solverResultReader.js";

/**
 * How an estimate and its interval are formatted. `upTime` is an availability, computed from the unavailability;
 * `onceIn` shows rare yearly events as the time between them; `wait` is a time that an overloaded queue may make
 * infinite.
 */
export type MetricDisplayFormat =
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
export type MetricTableRow = readonly [words: string, value?: Estimate, unit?: MetricDisplayFormat];

/** The metrics from which others are derived, for the whole system or for one service. */
export interface DerivedMetricInputs {
  readonly unavailability: Estimate;
  readonly outagesPerYear: Estimate;
  readonly planned?: Estimate;
}

/** How a metric is documented and displayed. */
export interface MetricDisplaySpec<Value = never, Form extends z.ZodType = z.ZodType> {
  /** The metric's description in the schema. */
  readonly description: string;
  /** The schema of its JSON value. */
  readonly schema: Form;
  /** Its label and unit in tables. With several units it gets a row for each. */
  readonly label?: string;
  readonly unit?: MetricDisplayFormat | readonly MetricDisplayFormat[];
  /** True if the metric refers to a single service of a cluster that has several. */
  readonly isPerService?: true;
  /**
   * True if the metric also appears in comparisons of designs and in sweeps. Those are per service, so it requires
   * `isPerService`.
   */
  readonly isCompared?: true;
  /** Returns the metric's table rows, if it does not have the default single row. */
  readonly rows?: (value: NonNullable<Value>, base: DerivedMetricInputs) => readonly MetricTableRow[];
}

/**
 * A metric that is measured from a solver's results. A `DerivedMetricDefinition` is computed from other metrics
 * instead.
 */
export interface MeasuredMetricDefinition<Value, Form extends z.ZodType> extends MetricDisplaySpec<Value, Form> {
  measure(source: SolverResultReader): Value;
}
export interface DerivedMetricDefinition<Form extends z.ZodType> extends MetricDisplaySpec<Estimate, Form> {
  derive(base: DerivedMetricInputs): Estimate;
}

/** Returns the definition unchanged, so that its value and schema types are inferred. */
export const defineMeasuredMetric = <Value, Form extends z.ZodType>(
  metric: MeasuredMetricDefinition<Value, Form>,
): MeasuredMetricDefinition<Value, Form> => metric;
/** Returns the definition unchanged, so that its schema type is inferred. */
export const defineDerivedMetric = <Form extends z.ZodType>(
  figure: DerivedMetricDefinition<Form>,
): DerivedMetricDefinition<Form> => figure;

/** Returns whether an estimate says more than "not modeled". */
export const isInformativeEstimate = ({ mean, high }: Estimate): boolean =>
  mean === null ? Number.isFinite(high) : high > 0;
