import type { ModelMetrics, Solver } from "../../metrics/solverMetricsResult.js";
import type { Estimate, RunResult } from "../../results/runResult.js";
import type { SimulationFallback } from "../../study/clusterEvaluation/clusterEvaluation.js";

/** The solved or simulated metrics of a candidate, independent of the requirements. */
export interface CandidateMetrics {
  readonly solver: Solver;
  /** Why its downtime or its recovery times are simulated; undefined if they are solved. */
  readonly fallback: SimulationFallback | undefined;
  /** Unavailability of one service. */
  readonly unavailability: Estimate;
  /**
   * Unavailability weighted by cost: a second that costs twice the first nonzero rate counts twice. It includes a job's
   * lost work.
   */
  readonly costWeighted: Estimate;

  /** All metrics as objectives see them. With service hours, the unavailability is that within those hours. */
  readonly modelMetrics: ModelMetrics;
  /** SLA credits per year; null without an SLA. */
  readonly credits: Estimate | null;
  /** Incidents per year of one copy, by class; `dataLosses` counts those that lose data. */
  readonly incidents: ModelMetrics["incidents"];
  readonly dataLosses: ModelMetrics["dataLosses"];
  /** Split-brain incidents per year; unknown if the model has no partitions. */
  readonly splitBrains: Estimate;
  /** Seconds of downtime per year, by cause. */
  readonly origins: ModelMetrics["downtimeByOrigin"];
  /** Seconds of downtime per year, by recovery phase. */
  readonly phases: ModelMetrics["downtimeByPhase"];

  /** Warnings about common design mistakes, given the objectives of the request. */
  readonly warnings: RunResult["warnings"];
  /** The metrics of the cluster alone, if these include the environment's outages. */
  readonly cluster?: CandidateMetrics;
}
