import { DOWNTIME_PHASES } from "../cluster/nodeRolesAndEventKinds.js";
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
 * Every metric of a result by its key in `--json`, in display order. The schema, the details view, CSV and reports are
 * generated from this list. Metrics that only some designs have are in `designSpecificMetrics.ts`.
 */
export const METRIC_DEFINITIONS = {
  availability: defineDerivedMetric({
    label: "Availability",
    unit: "upTime",
    description: "Fraction of time that the system is up. Planned maintenance counts as downtime.",
    schema: estimateSchema,
    derive: ({ unavailability }) => complementEstimate(unavailability),
  }),
  nines: defineDerivedMetric({
    label: "Nines",
    unit: "nines",
    description: "−log10 of the unavailability.",
    schema: estimateSchema,
    derive: ({ unavailability }) => unavailabilityToNines(unavailability),
  }),
  unavailability: defineMeasuredMetric({
    description: "Fraction of time that the system is down.",
    schema: estimateSchema,
    measure: (source) => source.share("down"),
  }),
  served: defineMeasuredMetric({
    label: "Load served",
    unit: "share",
    description: "Fraction of the load that is served.",
    schema: estimateSchema,
    measure: (source) => source.served(),
  }),
  downtimePerYear: defineDerivedMetric({
    label: "Downtime/year",
    unit: "seconds",
    description: "Downtime per year, in seconds.",
    schema: estimateSchema,
    derive: ({ unavailability }) => scaleEstimate(unavailability, YEAR),
  }),
  downtimePerMonth: defineDerivedMetric({
    label: "Downtime/month",
    unit: "seconds",
    description: "Downtime per month (a twelfth of a year), in seconds.",
    schema: estimateSchema,
    derive: ({ unavailability }) => scaleEstimate(unavailability, YEAR / 12),
  }),
  outagesPerYear: defineMeasuredMetric({
    label: "Outages",
    unit: ["rate", "onceIn"],
    description: "Number of outages per year.",
    schema: estimateSchema,
    measure: (source) => source.frequency("outages"),
  }),
  degraded: defineMeasuredMetric({
    label: "Degraded time",
    unit: "share",
    description: "Fraction of time that the system is up but cannot serve the full load.",
    schema: estimateSchema,
    measure: (source) => source.share("degraded"),
  }),
  perService: perServiceDowntimeMetric,
  downtimeByPhase: defineMeasuredMetric({
    description:
      "Downtime per year in seconds, by phase of the outage, such as detection or failover. A phase without observed downtime has 0.",
    schema: estimateMapSchema,
    measure(source) {
      const phases = { ...source.causes("phase") };
      const { level } = source.share("down");
      for (const phase of DOWNTIME_PHASES) phases[phase] ??= { mean: 0, low: 0, high: 0, level };
      return phases;
    },
  }),
  downtimeByOrigin: defineMeasuredMetric({
    description: "Downtime per year in seconds, by the fault that caused the outage.",
    schema: estimateMapSchema,
    measure: (source) => source.causes("origin"),
  }),
  planned: defineMeasuredMetric({
    description: "Planned downtime per year, in seconds.",
    schema: estimateSchema,
    measure: (source) => source.planned(),
    rows: (planned) => (isInformativeEstimate(planned) ? [["  planned", planned, "seconds"]] : []),
  }),
  unplanned: defineMeasuredMetric({
    description: "Unplanned downtime per year, in seconds.",
    schema: estimateSchema,
    measure: (source) => source.unplanned(),
    rows: (unplanned, { planned }) =>
      planned && isInformativeEstimate(planned) ? [["  unplanned", unplanned, "seconds"]] : [],
  }),
  splitBrain: splitBrainMetric,
  figures: defineMeasuredMetric({
    description: "Additional metrics that depend on the design and the workload.",
    schema: estimateMapSchema,
    measure: measureOptionalMetrics,
  }),
  mttf: defineMeasuredMetric({
    label: "Mean time to first outage",
    unit: "seconds",
    description: "Mean time to the first outage in seconds, starting with all components new.",
    schema: estimateSchema.nullable(),
    measure: (source) => source.meanTimeToFirst("outages"),
  }),
  mission: missionReliabilityMetric,
  timeToDetect: defineMeasuredMetric({
    label: "Detection",
    description: "Time from a fault to its detection.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("detection"),
  }),
  timeToRecover: defineMeasuredMetric({
    label: "Recovery",
    description: "Time from the detection of a fault until the service is restored.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("recovery"),
  }),
  outageDuration: defineMeasuredMetric({
    label: "Whole outage",
    description: "Duration of an outage of one service.",
    schema: nullableQuantilesSchema,
    measure: (source) => source.durations("outage"),
  }),
  longestInTenYears: defineMeasuredMetric({
    label: "1-in-10-year outage",
    unit: "seconds",
    description:
      "Outage duration in seconds that a service exceeds once in ten years on average. Null if outages are rarer than that, or if none were simulated.",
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
