import { YEAR } from "../input/units/timeConstants.js";
import {
  complementEstimate,
  type Estimate,
  scaleEstimate,
  unavailabilityToNines,
} from "../kernel/statistics/estimateArithmetic.js";
import { estimateMapSchema, estimateSchema, nullableQuantilesSchema } from "../kernel/statistics/estimateSchemas.js";
import { measureOptionalMetrics } from "./designSpecificMetrics.js";
import {
  type DerivedMetricInputs,
  defineDerivedMetric,
  defineMeasuredMetric,
  isInformativeEstimate,
} from "./metricDefinition.js";
import {
  estimateOnceInNYearsOutage,
  missionReliabilityMetric,
  perServiceDowntimeMetric,
  splitBrainMetric,
} from "./multiValueMetrics.js";
import type { SolverResultReader } from "./solverResultReader.js";

/**
 * Every metric of a result by its key in `--json`, in display order. The schema, the details view, CSV, reports and the
 * glossary are generated from this list. Metrics that only some designs have are in `designSpecificMetrics.ts`.
 */
export const METRIC_DEFINITIONS = {
  availability: defineDerivedMetric({
    label: "availability",
    unit: "upTime",
    description: "Share of the time in which the whole is up, planned work included.",
    schema: estimateSchema,
    derive: ({ unavailability }) => complementEstimate(unavailability),
  }),
  nines: defineDerivedMetric({
    label: "nines",
    unit: "nines",
    description: "−log10 of the unavailability.",
    schema: estimateSchema,
    derive: ({ unavailability }) => unavailabilityToNines(unavailability),
  }),
  unavailability: defineMeasuredMetric({
    description: "Share of the time in which the whole is down.",
    schema: estimateSchema,
    measure: (source) => source.share("down"),
  }),
  served: defineMeasuredMetric({
    label: "demand served",
    unit: "share",
    description: "Share of the demand served.",
    schema: estimateSchema,
    measure: (source) => source.served(),
  }),
  downtimePerYear: defineDerivedMetric({
    label: "down a year",
    unit: "seconds",
    description: "Seconds a year in which the whole is down.",
    schema: estimateSchema,
    derive: ({ unavailability }) => scaleEstimate(unavailability, YEAR),
  }),
  downtimePerMonth: defineDerivedMetric({
    label: "  a month",
    unit: "seconds",
    description: "The same in a twelfth of a year.",
    schema: estimateSchema,
    derive: ({ unavailability }) => scaleEstimate(unavailability, YEAR / 12),
  }),
  outagesPerYear: defineMeasuredMetric({
    label: "outages",
    unit: ["rate", "onceIn"],
    description: "How often a year the whole goes down.",
    schema: estimateSchema,
    measure: (source) => source.frequency("outages"),
  }),
  degraded: defineMeasuredMetric({
    label: "degraded",
    unit: "share",
    description: "Share of time up with less than the demand.",
    schema: estimateSchema,
    measure: (source) => source.share("degraded"),
  }),
  perService: perServiceDowntimeMetric,
  downtimeByPhase: defineMeasuredMetric({
    description: "Seconds a year, by what is being done about it.",
    schema: estimateMapSchema,
    measure: (source) => source.causes("phase"),
  }),
  downtimeByOrigin: defineMeasuredMetric({
    description: "Seconds a year, by the fault that began it.",
    schema: estimateMapSchema,
    measure: (source) => source.causes("origin"),
  }),
  planned: defineMeasuredMetric({
    description: "Seconds a year of downtime that was planned.",
    schema: estimateSchema,
    measure: (source) => source.planned(),
    rows: (planned) => (isInformativeEstimate(planned) ? [["  planned", planned, "seconds"]] : []),
  }),
  unplanned: defineMeasuredMetric({
    description: "Seconds a year of any other.",
    schema: estimateSchema,
    measure: (source) => source.unplanned(),
    rows: (unplanned, { planned }) =>
      planned && isInformativeEstimate(planned) ? [["  unplanned", unplanned, "seconds"]] : [],
  }),
  splitBrain: splitBrainMetric,
  figures: defineMeasuredMetric({
    description: "What the architecture declares besides.",
    schema: estimateMapSchema,
    measure: measureOptionalMetrics,
  }),
  mttf: defineMeasuredMetric({
    label: "first outage after",
    unit: "seconds",
    description: "Mean seconds from all new to the first outage.",
    schema: estimateSchema.nullable(),
    measure: (source) => source.meanTimeToFirst("outages"),
  }),
  mission: missionReliabilityMetric,
  timeToDetect: defineMeasuredMetric({
    label: "to detect",
    description: "From a fault to its declaration.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("detection"),
  }),
  timeToRecover: defineMeasuredMetric({
    label: "to recover",
    description: "From there to the service being back.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("recovery"),
  }),
  outageDuration: defineMeasuredMetric({
    label: "outage",
    description: "From the beginning of an outage of a service to its end.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("outage"),
  }),
  longestInTenYears: defineMeasuredMetric({
    label: "longest in ten years",
    unit: "seconds",
    description:
      "Seconds that an outage of a service exceeds once in ten years; null where outages are rarer, or no single ones were seen.",
    schema: estimateSchema.nullable(),
    isPerService: true,
    isCompared: true,
    measure: (source) => estimateOnceInNYearsOutage(10, source),
  }),
};

/** Metrics that are reported for a cluster, but not for a stack of dependent services. */
const CLUSTER_ONLY_METRICS = [
  "served",
  "perService",
  "downtimeByPhase",
  "downtimeByOrigin",
  "planned",
  "unplanned",
  "splitBrain",
  "figures",
  "timeToDetect",
  "timeToRecover",
] as const;

type List = typeof METRIC_DEFINITIONS;
type Key = keyof List;
/** The keys of the metrics that are measured rather than derived. */
type MeasuredKey = { [K in Key]: List[K] extends { measure: unknown } ? K : never }[Key];
type Value<K extends Key> = List[K] extends { measure(source: SolverResultReader): infer Of } ? Of : Estimate;
export type MeasuredMetricValues = { readonly [K in MeasuredKey]: Value<K> };
export type AllMetricValues = { readonly [K in Key]: Value<K> };

const entries = Object.entries(METRIC_DEFINITIONS);

/** Measures every non-derived metric from a solver's results. */
export const readMetricsFromSolver = (source: SolverResultReader): MeasuredMetricValues =>
  Object.fromEntries(
    entries.flatMap(([key, metric]) => ("measure" in metric ? [[key, metric.measure(source)]] : [])),
  ) as unknown as MeasuredMetricValues;

/** Adds the derived metrics to the measured ones, in registry order. */
export const withDerivedMetrics = (measured: MeasuredMetricValues): AllMetricValues =>
  Object.fromEntries(
    entries.map(([key, metric]) => [key, "derive" in metric ? metric.derive(measured) : measured[key as MeasuredKey]]),
  ) as unknown as AllMetricValues;

/** Removes the metrics that do not apply to a stack from a record of values or schemas. */
export const omitClusterOnlyMetrics = <All extends object>(
  all: All,
): Omit<All, (typeof CLUSTER_ONLY_METRICS)[number]> =>
  Object.fromEntries(
    Object.entries(all).filter(([key]) => !CLUSTER_ONLY_METRICS.some((metric) => metric === key)),
  ) as never;

/** Computes the derived metrics for one of several services. */
export const derivePerServiceMetrics = (base: DerivedMetricInputs): Readonly<Record<string, Estimate>> =>
  Object.fromEntries(entries.flatMap(([key, metric]) => ("derive" in metric ? [[key, metric.derive(base)]] : [])));

/** The schema of each metric, with its description. */
export const METRIC_SCHEMAS = Object.fromEntries(
  entries.map(([key, { schema, description }]) => [key, schema.describe(description)]),
) as unknown as { [K in Key]: List[K]["schema"] };
