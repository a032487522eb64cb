import { YEAR } from "../../input/units/timeConstants.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { effectiveEventCount } from "../../kernel/statistics/effectiveSampleSize.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { getSystemOutageStats } from "../../metrics/monteCarloSample.js";
import { boundUnseenDowntime } from "../../metrics/unseenOutages/unseenDowntime.js";
import { generateMarkovChain, nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import { type RareEventPilotResult, runRareEventPilot } from "../../solvers/rareEvent/pilotRun.js";
import { DEFAULT_RARE_EVENT_TUNING, type RareEventTuning } from "../../solvers/rareEvent/rareEventSimulator.js";
import type { SimulationMeasurementSpec } from "../../solvers/simulation/observers/measurementSpec.js";
import type { SolverSelectionMetrics } from "./chooseSolverMethod.js";
import {
  ImportanceSamplingRun,
  PILOT_RUN_EVENT_COUNT,
  predictMonteCarloEventsNeeded,
  predictRareEventStepsNeeded,
  RARE_EVENT_TIMEOUT_REASON,
} from "./rareEventRun.js";
import { SequentialMonteCarloRun } from "./runMonteCarlo.js";
import { isOutOfTime, type SolverRunOptions } from "./solverRunOptions.js";
import { chooseMarkovStateLimit, hasLargeStateVector } from "./stateSpaceSize.js";

/** Chains with up to this many states solve in about a second, including the mission. */
const SMALL_CHAIN_STATES = 500;
/**
 * The plain pilot run: its activities and the replications they are spread over. It uses fewer, down to `min`, if they
 * can then have the requested length.
 */
const PLAIN_PILOT = { events: 100_000, replications: 10, min: 4 } as const;
/**
 * The maximum service time in one pilot replication. It matters where almost nothing fails, because each year's worst
 * recovery is stored.
 */
const MAX_PILOT_SERVICE_TIME = 100_000 * YEAR;
/** The replication counts of the rare-event pilot: a first stage, and further ones if that is inconclusive. */
const RARE_PILOT_SIZES = [8, 30, 100] as const;
/** The approximate number of clocks weighted per excursion beyond which even a pilot is slow. */
const MAX_WEIGHED = 5_000;
/** A pilot is conclusive if it is based on this many outages and needs at most 1/`BUDGET_MARGIN` of the budget. */
const MIN_OUTAGES = 30;
const BUDGET_MARGIN = 4;
/** The safety margin of the plain pilot, in standard errors of a variance estimated from its outages. */
const SIGMAS = 3;

/**
 * Measures a model in order to choose a method. The result depends on the seed, never on a clock or on `replications`.
 */
export function measureModelForSolverChoice(
  model: Model,
  observation: SimulationMeasurementSpec,
  seed: string,
  given: SolverRunOptions,
): SolverSelectionMetrics {
  // Ignore the time limit except for the widest models: this takes a second at most, and a replay without a limit must
  // make the same choice.
  const options = hasLargeStateVector(model) ? given : { ...given, goOn: undefined, left: undefined };
  const run = new ImportanceSamplingRun(
    model,
    observation,
    seed,
    options.effort,
    runRareEventPilot(model, deriveRngKeyFromSeed(seed), PILOT_RUN_EVENT_COUNT, options.goOn),
  );
  const { pilot: probe } = run;
  const plainPilot =
    probe.outcome === "excursions" && !isOutOfTime(options)
      ? new PlainPilot(model, observation, seed, options, probe)
      : null;
  const chain = probeChain(model, options, probe);
  const early = plainPilot?.predict() ?? refuseIfTooWide(probe);
  return {
    chain,
    phasesAccepted: arePhasesAccepted(options),
    ...(early
      ? { pilot: early, run }
      : pickBetterTuning(
          isOutOfTime(options) ? run : run.fitToBudget(options.maxEvents),
          options,
          () => new ImportanceSamplingRun(model, observation, seed, BALANCED_TUNING, probe),
        )),
    budget: options.maxEvents,
    started: plainPilot?.begun,
  };
}

/**
 * Checks whether a model can be solved exactly: its chain is small, and no distribution needs an approximation that the
 * user has not accepted.
 */
export function isExactlySolvable(model: Model, seed: string, options: SolverRunOptions): boolean {
  const chain = probeChain(model, options, runRareEventPilot(model, deriveRngKeyFromSeed(seed), PROBE_EVENTS));
  return chain !== null && (chain.replacedDistributions === 0 || arePhasesAccepted(options));
}

/** The number of activities within which most non-exponential distributions are encountered. */
const PROBE_EVENTS = 100;

const arePhasesAccepted = ({ exact }: SolverRunOptions): boolean => Object.keys(exact?.phases ?? {}).length > 0;

function probeChain(
  model: Model,
  options: SolverRunOptions,
  { nonExponential }: RareEventPilotResult,
): SolverSelectionMetrics["chain"] {
  if (nonExponential > 0 && !arePhasesAccepted(options)) return null;
  const { exact } = options;
  return nullIfTooManyStates(() => {
    const { states, approximated } = generateMarkovChain(model, {
      maxStates: chooseMarkovStateLimit(model, SMALL_CHAIN_STATES),
      ...exact,
    });
    return { states, replacedDistributions: approximated.length };
  });
}

/**
 * A short plain Monte Carlo run. If it sees enough outages, it quickly shows that importance sampling is unnecessary.
 */
class PlainPilot {
  private readonly run: SequentialMonteCarloRun;
  private readonly replications: number;
  private readonly eventsPerSecond: number;

  constructor(
    private readonly model: Model,
    private readonly observation: SimulationMeasurementSpec,
    seed: string,
    private readonly options: SolverRunOptions,
    { eventsPerExcursion, meanCycle }: RareEventPilotResult,
  ) {
    this.eventsPerSecond = eventsPerExcursion / meanCycle;
    const seconds = PLAIN_PILOT.events / this.eventsPerSecond;
    const fullLengthCount = Math.ceil(seconds / observation.horizon);
    const usesFullLength = fullLengthCount >= PLAIN_PILOT.min && fullLengthCount <= PLAIN_PILOT.replications;
    this.replications = usesFullLength ? fullLengthCount : PLAIN_PILOT.replications;
    const horizon = usesFullLength
      ? observation.horizon
      : Math.min(MAX_PILOT_SERVICE_TIME / model.services.count, seconds / PLAIN_PILOT.replications);
    this.run = new SequentialMonteCarloRun(model, { ...observation, horizon }, { ...options, seed });
  }

  /** Predicts the activities needed; null if the pilot saw too few outages or plain Monte Carlo would take too long. */
  predict(): SolverSelectionMetrics["pilot"] | null {
    const { run, replications, eventsPerSecond, options } = this;
    while (run.done < replications && !run.isComplete) {
      run.advance();
      const sample = run.totals;
      const needed = predictMonteCarloEventsNeeded(sample, eventsPerSecond, options.precision);
      const outages = effectiveEventCount(getSystemOutageStats(sample));
      const spread = 1 + SIGMAS * Math.sqrt(2 / outages);
      const isTooMuch = needed > options.maxEvents * (outages > MIN_OUTAGES ? 1 : spread);
      if (isTooMuch || outages * replications * BUDGET_MARGIN < MIN_OUTAGES * run.done) return null;
      if (outages > MIN_OUTAGES && needed * spread < options.maxEvents)
        return this.mayMissDowntime() ? null : { crudeEvents: needed, acceleratedEvents: null };
    }
    return null;
  }

  /** Whether even the whole budget could miss outages that matter at the requested precision. */
  private mayMissDowntime(): boolean {
    // Rare-event simulation is too slow for the widest models. Their upper bound still allows for such outages.
    if (hasLargeStateVector(this.model)) return false;
    const { maxEvents, level, precision } = this.options;
    const { system } = boundUnseenDowntime(this.model, maxEvents / this.eventsPerSecond, level);
    return system > precision * (this.run.unavailability ?? 0);
  }

  /** The pilot's replications, if they can serve as the first ones of the result. */
  get begun(): SequentialMonteCarloRun | undefined {
    const { run, observation } = this;
    return run.horizon === observation.horizon && !run.isComplete ? run : undefined;
  }
}

/**
 * Refuses rare-event simulation of wide models. Every step of a branch weights every running clock, so with thousands
 * of aging nodes plain Monte Carlo is faster.
 */
function refuseIfTooWide({
  outcome,
  eventsPerExcursion,
  clocks,
}: RareEventPilotResult): SolverSelectionMetrics["pilot"] | null {
  if (outcome !== "excursions" || eventsPerExcursion * clocks <= MAX_WEIGHED) return null;
  return {
    refused: `${clocks} failure timers run at once, which makes rare-event sampling slow (force it with --method rare-event)`,
  };
}

/**
 * A tuning that draws faults with nearly equal probability (balanced failure biasing), tried when the prediction
 * exceeds the budget. If an outage needs several faults and one is much rarer, the default oversamples the frequent
 * ones, and a few heavy branches make up the downtime.
 */
const BALANCED_TUNING: RareEventTuning = { ...DEFAULT_RARE_EVENT_TUNING, balance: 0.8 };

function pickBetterTuning(
  run: ImportanceSamplingRun,
  options: SolverRunOptions,
  createBalanced: () => ImportanceSamplingRun,
): Pick<SolverSelectionMetrics, "pilot" | "run"> {
  const pilot = predictEffort(run, options);
  if ("refused" in pilot || !(getPredictedEvents(pilot) > options.maxEvents) || options.effort) return { pilot, run };
  // Only one pilot goes on to give the result. Where replications are this costly, the other would add half to the time.
  if (run.eventsOfSmallestSample > options.maxEvents) return { pilot, run };
  const other = createBalanced();
  const second = predictEffort(other, options);
  return getPredictedEvents(second) < getPredictedEvents(pilot) ? { pilot: second, run: other } : { pilot, run };
}

const getPredictedEvents = (pilot: SolverSelectionMetrics["pilot"]): number =>
  "refused" in pilot ? Number.POSITIVE_INFINITY : (pilot.acceleratedEvents ?? 0);

function predictEffort(run: ImportanceSamplingRun, options: SolverRunOptions): SolverSelectionMetrics["pilot"] {
  const { precision, maxEvents } = options;
  if (isOutOfTime(options)) return { refused: RARE_EVENT_TIMEOUT_REASON };
  let prediction: SolverSelectionMetrics["pilot"] = { refused: "" };
  for (const replications of RARE_PILOT_SIZES) {
    const sample = run.runUntil({ ...options, replications });
    if ("refused" in sample) return sample;
    prediction = {
      crudeEvents: predictMonteCarloEventsNeeded(sample, sample.eventsPerSecond, precision),
      acceleratedEvents: predictRareEventStepsNeeded(sample, precision),
    };
    const isSettled = sample.terms.effective > MIN_OUTAGES && prediction.crudeEvents * BUDGET_MARGIN < maxEvents;
    if (isSettled || sample.events > maxEvents / BUDGET_MARGIN) return prediction;
  }
  return prediction;
}
