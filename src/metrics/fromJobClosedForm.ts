import { isClusterModel } from "../cluster/clusterModel.js";
import type { ClusterSpec, FailureModeSpec } from "../cluster/clusterSpec.js";
import type { FailureCause } from "../cluster/disruption/failureCause.js";
import { computeTimeToFirstInterruption, createJobSolver } from "../cluster/training/jobClosedForm.js";
import { measureRepairLoad } from "../cluster/training/spareServers.js";
import { DAY, YEAR } from "../input/units/timeConstants.js";
import { sumBy } from "../kernel/collections.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { exactEstimate, scaleEstimate } from "../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../kernel/stochasticModel.js";
import { readMetricsFromSolver } from "./metricRegistry.js";
import type { ModelMetrics } from "./solverMetricsResult.js";
import { NULL_PER_OUTAGE_METRICS } from "./solverMetricsResult.js";
import { EMPTY_SOLVER_RESULT_READER } from "./solverResultReader.js";

/** The mechanisms that the closed form of a job accounts for. */
const SOLVED_MECHANISMS: ReadonlySet<string> = new Set([
  "failures",
  "badWeeks",
  "detection",
  "centralizedFailover",
  "spares",
  "takeover",
  "repair",
  "service",
  "job",
]);

/** The closed form takes recoveries to be brief: together they last at most this share of a server's time. */
const MAX_RECOVERY_SHARE = 0.001;

/**
 * Returns the failure mode whose repairs wait for a single technician, if it is the only one that needs a technician or a
 * spare, and has no bad weeks. That queue has an exact solution for any repair time.
 */
export function findQueuedMode({ classes, crews }: ClusterSpec): FailureModeSpec | undefined {
  const [mode, other] = classes[0]!.modes.filter(({ needsCrew, recovery }) => needsCrew || recovery === "failover");
  const isQueued = mode?.needsCrew && mode.recovery === "failover" && (mode.crews ?? crews) === 1;
  return isQueued && !other && !mode.badWeeks ? mode : undefined;
}

/**
 * Whether a model is a job on identical servers that fail at random and wait for no technician, and nothing else.
 * @param queued a failure mode that may wait all the same, from `findQueuedMode`.
 */
export function hasJobClosedForm(model: Model, queued?: FailureModeSpec): boolean {
  if (!isClusterModel(model) || !model.mechanisms.every((name) => SOLVED_MECHANISMS.has(name))) return false;
  const { config, faults } = model.cluster;
  const { restart, classes, standby, crews, takeover } = config;
  if (!restart || classes.length > 1 || standby.factor !== 1 || standby.latent > 0 || config.replay) return false;
  const { modes } = classes[0]!;
  const isPlain = ({ name, life, repair, parts, needsCrew, crews: own }: FailureModeSpec): boolean =>
    life.kind === "exponential" &&
    Number.isFinite(life.mean + repair.mean) &&
    parts.count === 1 &&
    (!needsCrew || name === queued?.name || (own ?? crews) === Number.POSITIVE_INFINITY);
  const recovering = sumBy(
    modes,
    ({ life, detection, recovery, repair }) =>
      (detection.mean + (recovery === "failover" ? takeover.law : repair).mean) / life.mean,
  );
  return modes.length > 0 && faults.length === modes.length && modes.every(isPlain) && recovering < MAX_RECOVERY_SHARE;
}

/**
 * The relative errors that are allowed for: of any downtime, of the wait for repairs, whose distribution is computed in
 * slices, and of manual recoveries, which are cut short by servers that are taken to return at random.
 */
const ERRORS = { down: 0.02, waiting: 0.05, manual: 0.25 } as const;

/** Computes the long-run metrics of a job for which `hasJobClosedForm` holds. */
export function computeJobMetrics(spec: ClusterSpec): ModelMetrics {
  const queued = findQueuedMode(spec);
  const load = { ...measureRepairLoad(spec), ...(queued && { queuedRepair: queued.repair }) };
  const { running, useful, checkpointing, waiting, phases, modes } = createJobSolver(spec, load)(spec.spares ?? 0);
  const down = Math.max(0, 1 - running);
  // The downtime is off by `error` × `running`, so every figure in proportion to the running time is off by this share.
  const error = ERRORS.down * down + ERRORS.waiting * waiting + ERRORS.manual * phases.manualRecovery!;
  const within = (mean: number, share = error): Estimate => ({
    mean,
    low: mean * (1 - share),
    high: mean * (1 + share),
    level: 1,
  });
  const ofDowntime = (value: number): Estimate => within(value, (error * running) / down);
  const countPerYear = (of?: FailureCause): Estimate =>
    within(
      YEAR *
        sumBy(modes, ({ mode: { disruption = "node" }, interruptions }) =>
          disruption === (of ?? disruption) ? interruptions : 0,
        ),
    );
  const rate = sumBy(modes, ({ interruptions }) => interruptions);
  const lost = Math.max(0, running - useful - checkpointing);
  const causes = { phase: Object.entries(phases), origin: modes.map((one) => [one.mode.name, one.down] as const) };
  const share = (...rewards: readonly string[]): Estimate =>
    ofDowntime(rewards.includes("down") || rewards.includes("serviceDown") ? down : 0);
  const { work } = spec.checkpoints!;
  return {
    ...readMetricsFromSolver({
      ...EMPTY_SOLVER_RESULT_READER,
      has: (reward) => ["down", "serviceDown", "degraded"].includes(reward),
      share,
      served: () => within(running),
      unplanned: () => ofDowntime(down * YEAR),
      secondsPerYear: (...rewards) => scaleEstimate(share(...rewards), YEAR),
      causes: (partition) =>
        Object.fromEntries(
          causes[partition].flatMap(([name, part]) => (part > 0 ? [[name, ofDowntime(part * YEAR)]] : [])),
        ),
      meanTimeToFirst: (event) => (event === "outages" ? exactEstimate(computeTimeToFirstInterruption(spec)) : null),
      frequency: (event) => (event === "outages" || event === "serviceOutages" ? countPerYear() : exactEstimate(0)),
    }),
    ...NULL_PER_OUTAGE_METRICS,
    solver: "markov",
    isClosedForm: true,
    replications: 0,
    simulatedYears: 0,
    cut: false,
    effectiveSampleSize: null,
    incidents: countPerYear,
    dataLosses: (cause = "interruption", of) => (cause === "interruption" ? countPerYear(of) : exactEstimate(0)),
    work: {
      effectiveTime: within(useful),
      checkpointTime: within(checkpointing),
      lostTime: within(lost),
      interruptionsPerDay: within(rate * DAY),
      ...(rate > 0 && { betweenInterruptions: within(running / rate), lostPerInterruption: within(lost / rate) }),
      ...(work !== undefined && useful > 0 && { jobTakes: within(work / useful) }),
    },
    notes: ["The job's long-run figures come from a closed form. Their ranges are estimates of its error, not bounds."],
    warnings: [],
  };
}
