// Which clusters are solved instead of simulated, and what a simulation adds to their results.

import { computeJobMetrics } from "../metrics/fromJobClosedForm.js";
import { mergeExactAndSimulated } from "../metrics/solverMetricsResult.js";
import { solveWorkloadMetrics } from "../metrics/workloadMetrics.js";
import { NODE_RTO_ROWS } from "../objectives/rto.js";
import type { RunResult } from "../results/runResult.js";
import { buildRunResult } from "./buildRunResult.js";
import type { ScenarioWithDesign } from "./design/scenarioWithDesign.js";
import { type Measurement, solveChain } from "./measureDesign.js";
import { canEpisodesJudgeRto, readEpisodeMetrics } from "./method/episodeMethod.js";
import { JOB_CLOSED_FORM, prefersJobClosedForm } from "./method/jobMethod.js";
import { recallOrSolveEpisodes } from "./method/recentEpisodes.js";
import {
  DEFAULT_RUN_OPTIONS,
  isOutOfTime,
  type SolverRunOptions,
  SWEEP_EVENT_BUDGETS,
} from "./method/solverRunOptions.js";
import { isExactlySolvable } from "./method/solverSelectionMetrics.js";
import { buildWorkloadTrackers } from "./workload/workloadTrackers.js";

const areUsual = (options: SolverRunOptions, ...names: (keyof SolverRunOptions)[]): boolean =>
  names.every((name) => options[name] === DEFAULT_RUN_OPTIONS[name]);

/** Whether the user has asked for no method, and for no particular simulation. */
export const leavesMethodOpen = ({ scenario }: ScenarioWithDesign, options: SolverRunOptions): boolean =>
  areUsual(options, "method", "replications", "length") &&
  Object.keys(options.exact?.phases ?? {}).length === 0 &&
  scenario.warmup === undefined;

/** Whether the user has not said how long to simulate either. */
const leavesEffortOpen = (options: SolverRunOptions): boolean =>
  areUsual(options, "precision", "effort") &&
  [DEFAULT_RUN_OPTIONS, SWEEP_EVENT_BUDGETS].some(({ maxEvents }) => maxEvents === options.maxEvents);

/**
 * Evaluates a cluster without simulating its years: by its Markov chain if that is small and exact, and otherwise by
 * failure episodes. Undefined if the user has said how to evaluate it, if episodes do not apply, or if they leave its
 * downtime, a target, a price or a figure of its workload open.
 * @param finish turns the solution into a result.
 */
export function solveCluster(
  cluster: ScenarioWithDesign,
  options: SolverRunOptions,
  finish = (measurement: Measurement): RunResult =>
    buildRunResult(cluster.scenario, cluster.design, measurement, options),
): RunResult | undefined {
  const { scenario } = cluster;
  if (!leavesMethodOpen(cluster, options) || !leavesEffortOpen(options) || isOutOfTime(options)) return undefined;
  if (scenario.slaCredit || !canEpisodesJudgeRto(scenario)) return undefined;
  const measurement = measureBySolving(cluster, options);
  if (!measurement || Object.values(measurement.metrics.work ?? {}).some(({ mean }) => mean === null)) return undefined;
  const result = finish(measurement);
  return isConclusive(result, options.precision) ? result : undefined;
}

function measureBySolving(
  { scenario, design }: ScenarioWithDesign,
  options: SolverRunOptions,
): Measurement | undefined {
  if (prefersJobClosedForm(scenario, design.model))
    return {
      metrics: computeJobMetrics(scenario.spec),
      choice: { asked: options.method, why: JOB_CLOSED_FORM.why, fellBack: false },
    };
  const solution = recallOrSolveEpisodes(design.model);
  if ("refusal" in solution) return undefined;
  const episodes = readEpisodeMetrics(scenario, design.model, solution);
  const hasChain = solution.isMarkovian && isExactlySolvable(design.model, scenario.seed, options);
  const means = { ...options.exact, insight: false, onlyMeans: true };
  // A chain does not follow single outages, so their durations still come from episodes.
  const metrics = hasChain ? mergeExactAndSimulated(solveChain(scenario, design, means), episodes) : episodes;
  const why = hasChain ? "the Markov chain is small and needs no approximation" : "failure episodes can solve it";
  return {
    metrics: { ...metrics, work: solveWorkloadMetrics(buildWorkloadTrackers(scenario, design), metrics) },
    choice: { asked: options.method, why, fellBack: false },
  };
}

/** Episodes accept any relative error in a downtime of under a second a year. Beyond this one, designs could not be ranked. */
const MAX_RELATIVE_ERROR = 0.1;

/** Whether a simulation would decide nothing more. It cannot where the availability is already as precise as its own, or the model lacks a restore. */
function isConclusive({ objectives, perService, cost, rto }: RunResult, precision: number): boolean {
  const { mean, low, high } = perService.unavailability;
  if (mean === null || cost.total?.mean === null) return false;
  const isWithin = (share: number): boolean => high - low <= 2 * share * mean;
  const staysOpen = (name: string): boolean =>
    name === "availability" ? isWithin(precision) : rto?.lacks !== undefined && NODE_RTO_ROWS.includes(name);
  return (
    isWithin(MAX_RELATIVE_ERROR) &&
    objectives.every(({ name, verdict }) => verdict !== "inconclusive" || staysOpen(name))
  );
}

/** Adds to a solved result the figures that only a simulation gives. Its own figures and verdicts stay as they are. */
export function addSimulatedFigures(solved: RunResult, simulated: RunResult): RunResult {
  const { replications, simulatedYears } = simulated;
  return {
    ...fillNulls(solved, simulated),
    replications,
    simulatedYears,
    figures: { ...simulated.figures, ...fillNulls(solved.figures, simulated.figures) },
    cost: fillNulls(solved.cost, simulated.cost),
    notes: [...solved.notes, SIMULATED_FIGURES_NOTE],
  };
}

const SIMULATED_FIGURES_NOTE =
  "What the solution lacks, such as how years vary and the time to the first outage, comes from a simulation beside it.";

const fillNulls = <T extends object>(own: T, other: T): T =>
  Object.fromEntries(Object.entries(own).map(([key, value]) => [key, value ?? other[key as keyof T] ?? value])) as T;
