import { isClusterModel } from "../../cluster/clusterModel.js";
import { usesCrewCalendar } from "../../cluster/repair/calendar/crewCalendar.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { computeExactMetrics } from "../../metrics/fromMarkovChain.js";
import { computeRareEventMetrics } from "../../metrics/fromRareEventSample.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import type { RareEventTuning } from "../../solvers/rareEvent/rareEventSimulator.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { buildMeasurementSpec } from "./buildMeasurementSpec.js";
import { ImportanceSamplingRun } from "./rareEventRun.js";
import type { MonteCarloStoppingRule } from "./runMonteCarlo.js";
import { estimateMinChainStates } from "./stateSpaceSize.js";
import { hasSynchronizedAging } from "./warmup.js";

/** Larger chains are simulated, because solving them would take longer. */
const MAX_STATES = 3_000;

/**
 * With more pods on a node, their restarts alone exceed `MAX_STATES`, and finding that out takes longer than the
 * simulation.
 */
const MAX_SOLVED_PODS = 10;

/**
 * Whether repairs wait for working hours, or maintenance for quiet hours. A Markov chain would end these hours at
 * random times.
 */
const dependsOnCalendar = ({ design: { model }, scenario: { spec } }: ScenarioWithDesign): boolean =>
  (isClusterModel(model) && usesCrewCalendar(model.cluster)) ||
  (spec.maintenance ?? []).some((task) => task.inQuietHours);

/** Whether a design's Markov chain would represent it well, and is not known to be too large for `solveSmallChain`. */
export function mayHaveSmallChain(cluster: ScenarioWithDesign): boolean {
  const { spec } = cluster.scenario;
  return (
    !hasSynchronizedAging(spec) &&
    !dependsOnCalendar(cluster) &&
    estimateMinChainStates(cluster.design.model) <= MAX_STATES &&
    (spec.pods?.perNode ?? 1) <= MAX_SOLVED_PODS
  );
}

/**
 * Solves the Markov chain of one of the many designs in a plan; null if it is too large. Transient metrics are skipped,
 * because they take the longest and plans do not use them.
 */
export const solveSmallChain = (model: Model, maxStates = MAX_STATES): ModelMetrics | null =>
  nullIfTooManyStates(() => computeExactMetrics(model, 0, { maxStates, insight: false, onlyMeans: true }));

/** With fewer observed outages, the rare long ones that make up much of the downtime may be missing. */
const MIN_OUTAGES = 100;

/**
 * Whether a simulation observed few outages. False if it observed none, since these are too rare even for rare-event
 * simulation.
 */
export function observedTooFewOutages({
  perService: { services, outagesPerYear },
  simulatedYears,
}: ModelMetrics): boolean {
  const observed = (outagesPerYear.mean ?? 0) * services * simulatedYears;
  return observed > 0 && observed < MIN_OUTAGES;
}

/** The effort that one of many designs is worth: a precision of 10%, or this many events. */
export const RARE_EVENT_EFFORT = { precision: 0.1, maxEvents: 200_000 } as const;

/** Estimates a design's metrics by rare-event simulation. Returns null if that is not applicable or not reliable. */
export function estimateByRareEventSimulation(
  { design: { model }, scenario }: ScenarioWithDesign,
  level: number,
  precision: number = RARE_EVENT_EFFORT.precision,
  tuning?: RareEventTuning,
): ModelMetrics | null {
  const run = new ImportanceSamplingRun(model, buildMeasurementSpec(scenario), scenario.seed, tuning);
  return estimateFromRareEventRun(model, run, { ...RARE_EVENT_EFFORT, precision, level });
}

/** The budget of work, in events times cells of the world, since an event costs time for each cell. It is about a second. */
const MAX_WORK = 5e8;

/**
 * Continues a rare-event simulation until a rule stops it. Returns null if it is not applicable or not reliable, or if even its
 * smallest sample would exceed both the rule's events and the budget of work.
 */
export function estimateFromRareEventRun(
  model: Model,
  run: ImportanceSamplingRun,
  rule: Pick<MonteCarloStoppingRule, "precision" | "maxEvents" | "level">,
): ModelMetrics | null {
  const fitted = run.fitToBudget(rule.maxEvents);
  if (fitted.eventsOfSmallestSample > Math.max(rule.maxEvents, MAX_WORK / model.layout.size)) return null;
  const sample = fitted.runUntil({ ...rule, replications: "auto" });
  if ("refused" in sample || sample.diagnostics.length > 0) return null;
  return computeRareEventMetrics(model, sample, 0, rule.level);
}
