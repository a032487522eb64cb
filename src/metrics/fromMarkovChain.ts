import { listDataLossKindIndices } from "../cluster/disruption/dataLossCauses.js";
import { failureCauseIndex } from "../cluster/disruption/failureCause.js";
import { NETWORK_OVERLAP_KIND } from "../cluster/disruption/incidentEffectKind.js";
import { ObserverEventKind } from "../cluster/nodeRolesAndEventKinds.js";
import { serviceDownRewardName, serviceOutagesMetricName } from "../cluster/stack/multiServiceModel.js";
import { formatInteger } from "../input/format/numbers.js";
import { flattenAndDropFalsy } from "../input/format/wordingHelpers.js";
import { YEAR } from "../input/units/timeConstants.js";
import { memoize } from "../kernel/memoize.js";
import { type Estimate, exactEstimate, UNKNOWN_ESTIMATE } from "../kernel/statistics/estimateArithmetic.js";
import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX, SYSTEM_DOWN_REWARD_INDEX } from "../kernel/stochasticModel.js";
import type { MarkovChainGenerationOptions } from "../solvers/markov/stateSpace/generateChain.js";
import {
  getRewardVector,
  type MarkovChain,
  mapRewardsToStateVector,
  rewardUpwardJumpRates,
} from "../solvers/markov/stateSpace/markovChain.js";
import { steadyStateMean } from "../solvers/markov/steadyState/steadyState.js";
import { meanTimeToFirstOutage } from "../solvers/markov/transient/meanTimeToFirstOutage.js";
import { QUICK_MISSION_WORK, solveMissionReliability } from "../solvers/markov/transient/missionReliability.js";
import { addOutagesInSeries, type IndependentOutageCause } from "./addOutagesInSeries.js";
import { analyzeDowntimeSensitivity } from "./markovSensitivityAnalysis.js";
import { readMetricsFromSolver } from "./metricRegistry.js";
import { formatApproximationErrorNote, formatApproximationNote } from "./phaseTypeApproximationNotes.js";
import { getRtoRelevantIncidentRate } from "./rtoCompliance.js";
import { type ModelMetrics, NULL_PER_OUTAGE_METRICS, parseDowntimeCause } from "./solverMetricsResult.js";
import { getTotalAndRequiredServices, type SolverResultReader } from "./solverResultReader.js";
import { type PhaseTypeFittedSteadyState, solveWithPhaseTypeFit } from "./solveWithPhaseTypeFit.js";
import { solveYearlyDowntimeDistribution } from "./yearlyDowntimeDistribution.js";

export interface ExactSolverOptions extends MarkovChainGenerationOptions {
  /** Set to false to skip the sensitivity, importance and cut-set analysis. */
  readonly insight?: boolean;
  /**
   * If true, every distribution is replaced by an exponential of the same mean, which suffices when many models are
   * solved only to rank them.
   */
  readonly onlyMeans?: boolean;
  /** Outages that the model leaves out and that are added in closed form. */
  readonly inSeries?: readonly IndependentOutageCause[];
}

/**
 * Returns the fraction of time down in any phase except planned work. It sums the phases instead of subtracting, so a
 * small remainder next to much planned work keeps its precision.
 */
function unplannedUnavailability({ plans, causes }: Model, rewardMean: (name: string) => number): number {
  if (!plans) return rewardMean("down");
  const phases = causes.filter((name) => parseDowntimeCause(name)?.partition === "phase" && name !== "phase:planned");
  return phases.reduce((sum, name) => sum + rewardMean(name), 0);
}

/**
 * Computes a model's metrics by solving its Markov chain. The only error comes from approximated distributions, which
 * the notes list.
 */
export function computeExactMetrics(model: Model, horizon: number, options: ExactSolverOptions = {}): ModelMetrics {
  const solution = solveWithPhaseTypeFit(model, options, options.insight !== false);
  const { chain, pi, exponential, relativeError, improvable } = solution;
  // Transient metrics are computed last, because they take long.
  const isLate = options.goOn?.() === false;
  const validFrom = isLate ? Number.POSITIVE_INFINITY : timeToForgetAges(chain);
  const { inSeries = [] } = options;
  // Whoever sets a state limit has decided how long the solver may take.
  const maxMissionWork = options.maxStates === undefined ? QUICK_MISSION_WORK : Number.POSITIVE_INFINITY;
  const metrics = readMetricsFromSolver(
    addOutagesInSeries(createChainSource(model, solution, horizon, validFrom, maxMissionWork), inSeries),
  );
  const isComplete = inSeries.length === 0;
  return {
    ...metrics,
    ...NULL_PER_OUTAGE_METRICS,
    figures: {
      ...metrics.figures,
      ...serviceOutageRates(model, (at) => exactEstimate(riseRate(chain, pi, at) * YEAR)),
    },
    solver: "markov",
    ...(chain.approximated.length > 0 && {
      approximation: {
        distributions: chain.approximated.length,
        areExponential: chain.approximated.every(({ isExponential }) => isExponential),
      },
    }),
    replications: 0,
    simulatedYears: 0,
    cut: false,
    effectiveSampleSize: null,
    ...(isComplete && {
      solved: {
        up: 1 - metrics.unavailability.mean!,
        outages: riseRate(chain, pi, SYSTEM_DOWN_REWARD_INDEX),
        mean: (evaluate) => steadyStateMean(pi, mapRewardsToStateVector(chain, evaluate)),
      },
    }),
    incidents: (disruption) =>
      getRtoRelevantIncidentRate(failureCauseIndex(disruption), (kind) => {
        const own = steadyStateMean(pi, markRates(chain, ObserverEventKind.DISRUPTED + kind)) / model.services.count;
        const faults =
          kind === NETWORK_OVERLAP_KIND ? steadyStateMean(pi, markRates(chain, ObserverEventKind.NETWORK_FAULT)) : 0;
        return exactEstimate((own + faults) * YEAR);
      }),
    dataLosses(cause, disruption) {
      const rates = listDataLossKindIndices(cause, disruption).map((kind) =>
        steadyStateMean(pi, markRates(chain, ObserverEventKind.DATA_LOST + kind)),
      );
      return exactEstimate(rates.reduce((sum, rate) => sum + rate) * YEAR);
    },
    ...(options.insight === false || isLate || !isComplete
      ? {}
      : {
          insight: analyzeDowntimeSensitivity(model, chain, pi),
          yearlyDowntime:
            solveYearlyDowntimeDistribution(chain, pi) ??
            (exponential ? solveYearlyDowntimeDistribution(exponential.chain, exponential.pi) : null),
        }),
    notes: flattenAndDropFalsy(
      `The Markov chain has ${formatInteger(chain.states)} states after merging identical nodes.`,
      chain.approximated.map((approximation) =>
        formatApproximationNote(approximation, improvable.has(approximation.activity)),
      ),
      chain.approximated.length > 0 && formatApproximationErrorNote(relativeError),
      options.phases?.fail !== undefined &&
        "Nodes are merged regardless of their age, so the choice among spares of different ages is approximate.",
      !isLate && (horizon < validFrom || (isComplete && metrics.mttf === null && validFrom > 0)) && AGES_NOTE,
      !(metrics.mission || horizon < validFrom) && TOO_LARGE_NOTE,
      isLate && TIMEOUT_NOTE,
      !isComplete && IN_SERIES_NOTE,
    ),
    warnings: [],
  };
}

/** Returns the steady-state rate per second at which a reward increases. */
const riseRate = (chain: MarkovChain, pi: Float64Array, at: number): number =>
  steadyStateMean(pi, rewardUpwardJumpRates(chain, getRewardVector(chain, at)));

/** The reward whose increase signals each kind of event. */
const EVENT_REWARDS = {
  outages: "down",
  splits: "twoWriters",
  siteFailovers: "onRecoverySite",
  dataLosses: "dataLost",
} as const;

/** @param validFrom the time in seconds from which the chain's transient results from an all-new start are valid. */
function createChainSource(
  model: Model,
  { chain, pi }: PhaseTypeFittedSteadyState,
  horizon: number,
  validFrom: number,
  maxMissionWork: number,
): SolverResultReader {
  const { services } = model;
  const has = (name: string) => chain.levelNames.includes(name);
  const rewardMean = memoize((name: string) =>
    has(name) ? steadyStateMean(pi, getRewardVector(chain, chain.levelNames.indexOf(name))) : 0,
  );
  const rising = (at: number) => exactEstimate(riseRate(chain, pi, at) * YEAR);
  const overMission = memoize((event: keyof typeof EVENT_REWARDS) =>
    horizon < validFrom
      ? null
      : solveMissionReliability(chain, horizon, chain.levelNames.indexOf(EVENT_REWARDS[event]), pi, maxMissionWork),
  );
  const inMission = (event: keyof typeof EVENT_REWARDS, field: "downtime" | "outages" | "unreliability") => {
    const mission = overMission(event);
    return mission && exactEstimate(mission[field]);
  };
  return {
    services: getTotalAndRequiredServices(model),
    mission: horizon,
    has,
    share: (...names) => exactEstimate(names.reduce((sum, name) => sum + rewardMean(name), 0)),
    served: () => exactEstimate(has("served") ? rewardMean("served") : 1 - rewardMean("down")),
    planned: () => (model.plans ? exactEstimate(rewardMean("phase:planned") * YEAR) : UNKNOWN_ESTIMATE),
    unplanned: () => exactEstimate(unplannedUnavailability(model, rewardMean) * YEAR),
    secondsPerYear: (name) => exactEstimate(rewardMean(name) * YEAR),
    causes: (partition) => downtimeByCause(chain, pi, partition),
    rewards: model.levels,
    mean: (name) => exactEstimate(rewardMean(name)),
    frequency(event) {
      if (event !== "serviceOutages") return rising(chain.levelNames.indexOf(EVENT_REWARDS[event]));
      if (!services.marked) return rising(SERVICE_DOWN_SHARE_REWARD_INDEX);
      return exactEstimate((steadyStateMean(pi, markRates(chain, ObserverEventKind.LOST)) / services.count) * YEAR);
    },
    siteFailovers: () => rising(chain.levelNames.indexOf(EVENT_REWARDS.siteFailovers)),
    meanTimeToFirst: (event) => solveFirstPassage(chain, validFrom, chain.levelNames.indexOf(EVENT_REWARDS[event])),
    downtimeInMission: () => inMission("outages", "downtime"),
    countInMission: (event) => inMission(event, "outages"),
    probabilityInMission: (event) => inMission(event, "unreliability"),
    durations: () => null,
    outageQuantile: () => null,
  };
}

/** Number of mean lifetimes after which an all-new start matters little (about 5%). */
const LIFETIMES_TO_FORGET = 10;

/**
 * Returns the time in seconds from which transient results from an all-new start are valid, if the chain ignores the
 * aging of some lifetime.
 */
const timeToForgetAges = ({ approximated }: MarkovChain): number =>
  LIFETIMES_TO_FORGET * Math.max(0, ...approximated.map(({ ageless }) => ageless));

const AGES_NOTE =
  "The time to the first outage and the metrics for the simulated period are omitted, because age-dependent failure rates were approximated by constant ones. Use hasim run to get them.";
const TIMEOUT_NOTE =
  "The time limit was reached before the simulated-period metrics, the time to the first outage, the year-to-year variation and the sensitivity were computed. Raise --max-time to get them.";
const IN_SERIES_NOTE =
  "The environment's outages are added analytically. Use hasim run for the year-to-year variation and the time to the first outage.";
const TOO_LARGE_NOTE =
  "The metrics for the simulated period are omitted, because the Markov chain is too large or converges too slowly. Use hasim run to get them, or set --max-states to let the solver take a minute or two.";

/** Returns the mean time from an all-new start to the first outage, or to the first increase of another reward. */
function solveFirstPassage(chain: MarkovChain, validFrom: number, reward = SYSTEM_DOWN_REWARD_INDEX): Estimate | null {
  if (validFrom === Number.POSITIVE_INFINITY) return null;
  const seconds = meanTimeToFirstOutage(chain, reward);
  return Number.isFinite(seconds) && seconds >= validFrom ? exactEstimate(seconds) : null;
}

function downtimeByCause(chain: MarkovChain, pi: Float64Array, partition: string): Record<string, Estimate> {
  const causes: Record<string, Estimate> = {};
  for (const [i, name] of chain.levelNames.entries()) {
    const cause = parseDowntimeCause(name);
    if (cause?.partition !== partition) continue;
    const share = steadyStateMean(pi, getRewardVector(chain, i));
    if (share > 0) causes[cause.name] = exactEstimate(share * YEAR + (causes[cause.name]?.mean ?? 0));
  }
  return causes;
}

/** Returns how often each service of a stack goes down. */
function serviceOutageRates({ levels }: Model, rising: (reward: number) => Estimate): Record<string, Estimate> {
  const metrics: Record<string, Estimate> = {};
  for (
    let service = 0, at = levels.indexOf(serviceDownRewardName(0));
    at >= 0;
    at = levels.indexOf(serviceDownRewardName(++service))
  )
    metrics[serviceOutagesMetricName(service)] = rising(at);
  return metrics;
}

function markRates(chain: MarkovChain, mark: number): Float64Array {
  return chain.marks[mark] ?? new Float64Array(chain.states);
}
