import { type Estimate, UNKNOWN_ESTIMATE } from "../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../kernel/stochasticModel.js";
import { ReplicationResultColumn } from "../solvers/simulation/observers/measurementSpec.js";
import type { WorkloadTracker } from "../solvers/simulation/observers/workProgressTracker.js";
import type { MonteCarloSampleTable } from "./monteCarloSample.js";
import type { ModelMetrics } from "./solverMetricsResult.js";
import { boundUnseenDowntime } from "./unseenOutages/unseenDowntime.js";

/** Computes the metrics of the workload trackers from plain Monte Carlo replications. */
export function estimateWorkloadMetrics(
  model: Model,
  sample: Pick<MonteCarloSampleTable, "replications" | "observation" | "rewardNames" | "column">,
  level: number,
): Record<string, Estimate> {
  const { accounts: trackers = [], horizon } = sample.observation;
  const values: Record<string, Estimate> = {};
  const unseenDowntime = boundUnseenDowntime(model, sample.replications * horizon, level).perService;
  let at = ReplicationResultColumn.REWARDS + sample.rewardNames.length;
  for (const { width, metrics } of trackers) {
    const first = at;
    const sums = { horizon, level, unseenDowntime, column: (index: number) => sample.column(first + index) };
    for (const [name, metric] of Object.entries(metrics))
      values[name] = typeof metric === "function" ? metric(sums) : metric;
    at += width;
  }
  return values;
}

/**
 * Returns the workload metrics without a simulation: unknown, except for constants and those that follow from a solved
 * chain.
 */
export function solveWorkloadMetrics(
  trackers: readonly WorkloadTracker[],
  { solved }: Pick<ModelMetrics, "solved">,
): Record<string, Estimate> {
  const entries = trackers.flatMap(({ metrics }) => Object.entries(metrics));
  const values = Object.fromEntries(
    entries.map(([name, metric]) => [name, typeof metric === "function" ? UNKNOWN_ESTIMATE : metric]),
  );
  return Object.assign(values, ...trackers.map((tracker) => solved && tracker.fromSteadyState?.(solved)));
}
