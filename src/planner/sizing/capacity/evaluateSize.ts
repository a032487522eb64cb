import { YEAR } from "../../../input/units/timeConstants.js";
import { sum } from "../../../kernel/collections.js";
import type { Estimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { exactEstimate, scaleEstimate, UNKNOWN_ESTIMATE } from "../../../kernel/statistics/estimateArithmetic.js";
import { readMetricsFromSolver } from "../../../metrics/metricRegistry.js";
import type { ModelMetrics } from "../../../metrics/solverMetricsResult.js";
import { NULL_PER_OUTAGE_METRICS } from "../../../metrics/solverMetricsResult.js";
import { EMPTY_SOLVER_RESULT_READER } from "../../../metrics/solverResultReader.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { buildRunResult } from "../../../study/buildRunResult.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import type { Measurement } from "../../../study/measureDesign.js";
import { measureDesign, resolveSolverMethod } from "../../../study/measureDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../study/method/solverRunOptions.js";
import { solveCluster } from "../../../study/solveCluster.js";
import type { EvaluatedSize } from "./assessSize.js";
import type { FleetQueue } from "./fleetQueue.js";
import { findFleetQueue, solveFleetQueue } from "./fleetQueue.js";

/** Enough effort to tell whether another spare is needed. */
const RUN_OPTIONS = { ...DEFAULT_RUN_OPTIONS, maxEvents: 200_000, mttfEvents: 1_000 };

/** Evaluates one size of a design. Its downtime comes from a queue where that is exact, and otherwise as in `run`. */
export function evaluateSize(size: ScenarioWithDesign): EvaluatedSize["result"] {
  const fleet = findFleetQueue(size.design.model);
  const finish = (measurement: Measurement) => buildRunResult(size.scenario, size.design, measurement, RUN_OPTIONS);
  const result = fleet
    ? finish(measureFleet(size, fleet))
    : (solveCluster(size, DEFAULT_RUN_OPTIONS, finish) ?? finish(measureAsRunDoes(size)));
  const { perService, objectives, assessment, cost, rto, downtimeByPhase } = result;
  const solver = fleet ? "markov" : result.solver;
  return { perService, objectives, assessment, cost, rto, downtimeByPhase, ...(solver && { solver }) };
}

const measureAsRunDoes = ({ scenario, design }: ScenarioWithDesign): Measurement =>
  measureDesign(resolveSolverMethod(scenario, design, RUN_OPTIONS), scenario, design, RUN_OPTIONS);

/** The keys of `objectives` that the long-run downtime can answer, or that only qualify a target. */
const DOWNTIME_KEYS: readonly string[] = [
  "availability",
  "compliance",
  "covers",
  "rtoFrom",
  "rtoAt",
  "omitsSplitBrain",
];

/** Whether a target or a price depends on single outages, which a queue does not follow. */
const needsOutages = ({ objectives, downtimeCost, slaCredit }: Scenario): boolean =>
  (downtimeCost?.later ?? slaCredit) !== undefined ||
  Object.entries(objectives).some(([key, value]) => value !== undefined && !DOWNTIME_KEYS.includes(key));

/** Whether a size is evaluated without any simulation. */
export const isSolvedAsQueue = ({ scenario, design }: ScenarioWithDesign): boolean =>
  !needsOutages(scenario) && findFleetQueue(design.model) !== undefined;

function measureFleet(size: ScenarioWithDesign, fleet: FleetQueue): Measurement {
  const solved = computeFleetMetrics(fleet);
  if (!needsOutages(size.scenario))
    return { metrics: solved, choice: { asked: "auto", why: "the nodes form a queue", fellBack: false } };
  const { metrics, choice } = measureAsRunDoes(size);
  const { unavailability, downtimeByPhase } = solved;
  const perService = { ...metrics.perService, unavailability, downtimePerYear: solved.perService.downtimePerYear };
  return { metrics: { ...metrics, unavailability, downtimeByPhase, perService }, choice };
}

/** The relative error that is allowed for, from the delays around a repair and the numerical integration. */
const RELATIVE_ERROR = 0.005;
/** The queue leaves out states that are together less likely than this. */
const OMITTED_SHARE = 1e-12;

function computeFleetMetrics(fleet: FleetQueue): ModelMetrics {
  const phases = solveFleetQueue(fleet);
  const toEstimate = (mean: number): Estimate => ({
    mean,
    low: mean * (1 - RELATIVE_ERROR),
    high: Math.min(1, mean * (1 + RELATIVE_ERROR) + OMITTED_SHARE),
    level: 1,
  });
  const down = toEstimate(Math.min(1, sum([...phases.values()])));
  const isDown = (reward: string): boolean => reward === "down" || reward === "serviceDown";
  const share = (...rewards: readonly string[]): Estimate => (rewards.some(isDown) ? down : exactEstimate(0));
  const byPhase = [...phases].flatMap(([phase, part]) =>
    part > 0 ? [[phase, scaleEstimate(toEstimate(part), YEAR)] as const] : [],
  );
  return {
    ...readMetricsFromSolver({
      ...EMPTY_SOLVER_RESULT_READER,
      has: isDown,
      share,
      unplanned: () => scaleEstimate(down, YEAR),
      secondsPerYear: (reward) => scaleEstimate(share(reward), YEAR),
      causes: (partition) => (partition === "phase" ? Object.fromEntries(byPhase) : {}),
    }),
    ...NULL_PER_OUTAGE_METRICS,
    solver: "markov",
    replications: 0,
    simulatedYears: 0,
    cut: false,
    effectiveSampleSize: null,
    incidents: () => UNKNOWN_ESTIMATE,
    dataLosses: () => UNKNOWN_ESTIMATE,
    notes: [],
    warnings: [],
  };
}
