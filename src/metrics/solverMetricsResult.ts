import type { DataLossCounterCause } from "../cluster/disruption/dataLossCauses.js";
import type { FailureCause } from "../cluster/disruption/failureCause.js";
import type { DurationHistogram } from "../kernel/statistics/durations/durationHistogram.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import type { InferReadonlySchemaType } from "../kernel/statistics/estimateSchemas.js";
import type { RtoViolationStats } from "../objectives/rtoResult.js";
import type { MarkovSteadyStateView } from "../solvers/simulation/observers/workProgressTracker.js";
import type {
  MarkovSensitivityAnalysis,
  solverProvenanceSchema,
  YearlyDowntimeDistribution,
} from "./analysisAndProvenanceSchemas.js";
import type { MeasuredMetricValues } from "./metricRegistry.js";
import type { SampledRecoveries } from "./sampledRecoveries.js";

export type Solver = InferReadonlySchemaType<typeof solverProvenanceSchema>["solver"];

/** Whether a solver's figures have a sampling error. Those of a stack are "combined" if some of its services are simulated. */
export const usesSimulation = (solver: Solver | "combined"): boolean => solver !== "markov" && solver !== "episodes";

/**
 * Everything a solver reports about a model, before costs and objectives are applied. Units are seconds, events per
 * year and fractions of 1.
 */
export interface ModelMetrics extends MeasuredMetricValues, InferReadonlySchemaType<typeof solverProvenanceSchema> {
  /** Yearly rate of the incidents that test an objective in a failure cause (`getRtoRelevantIncidentRate`). */
  incidents(disruption: FailureCause): Estimate;
  /** Service outages longer than the RTO; null if the solver does not follow sample paths. */
  readonly violations: (RtoViolationStats & { readonly byCause: readonly RtoViolationStats[] }) | null;
  /** Present after plain Monte Carlo. */
  getRecoveries?(): SampledRecoveries;
  /** Data-loss incidents per year, optionally restricted to one way of losing data and one cause of failure. */
  dataLosses(cause?: DataLossCounterCause, disruption?: FailureCause): Estimate;
  /** Absent if no chain was solved or the analysis was not requested. */
  readonly insight?: MarkovSensitivityAnalysis;
  readonly yearlyDowntime?: YearlyDowntimeDistribution | null;
  /** Absent if no chain was solved. */
  readonly solved?: MarkovSteadyStateView;
  /** Workload metrics other than availability, from plain Monte Carlo; absent with other solvers. */
  readonly work?: Readonly<Record<string, Estimate>>;
  /** What long outages cost per year on top of the per-second price; null if individual outages are not followed. */
  readonly dearer: Estimate | null;
  /** Service credits paid per year; null if individual months or years are not observed. */
  readonly credits: Estimate | null;
  /** The outage cost of each simulated year; null if individual years are not observed or no costs are given. */
  readonly yearlyCost: DurationHistogram | null;
  /** Service downtime in seconds in each simulated year; null if individual years are not observed. */
  readonly yearly: DurationHistogram | null;
}

/** Splits "phase:failover" into its breakdown and its cause. Returns null for a reward that is not a cause. */
export function parseDowntimeCause(
  reward: string,
): { readonly partition: "phase" | "origin"; readonly name: string } | null {
  const [partition, name] = reward.split(":");
  return name !== undefined && (partition === "phase" || partition === "origin") ? { partition, name } : null;
}

/** The values of the per-outage and per-year metrics for a solver that observes neither. */
export const NULL_PER_OUTAGE_METRICS = {
  violations: null,
  dearer: null,
  credits: null,
  yearlyCost: null,
  yearly: null,
} as const;

/** Combines the steady-state metrics of a solved chain with simulated values for whatever the chain cannot give. */
export function mergeExactAndSimulated(solved: ModelMetrics, simulated: ModelMetrics): ModelMetrics {
  const merged = Object.entries(solved).map(([key, value]) => [key, value ?? simulated[key as keyof ModelMetrics]]);
  const { replications, simulatedYears, warnings } = simulated;
  return {
    ...simulated,
    ...Object.fromEntries(merged),
    effectiveSampleSize: null,
    replications,
    simulatedYears,
    warnings,
  };
}
