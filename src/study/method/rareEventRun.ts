import { formatInteger, formatNumber } from "../../input/format/numbers.js";
import { formatPercent } from "../../input/units/fraction.js";
import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { compensatedSum } from "../../kernel/statistics/compensatedSum.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { meanConfidenceInterval } from "../../kernel/statistics/means/meanInterval.js";
import { poissonRateInterval, zeroEventRateBound } from "../../kernel/statistics/means/poissonRate.js";
import { isPrecisionReached, nextStopCheckReplicationCount } from "../../kernel/statistics/sequentialStopping.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import { reportStep } from "../../kernel/tasks/workSteps.js";
import type { MonteCarloSampleTable, RareEventSample } from "../../metrics/monteCarloSample.js";
import { type RareEventPilotResult, runRareEventPilot } from "../../solvers/rareEvent/pilotRun.js";
import {
  DEFAULT_RARE_EVENT_TUNING,
  MAX_LOST_SEQUENCES,
  RareEventSimulator,
  type RareEventTuning,
} from "../../solvers/rareEvent/rareEventSimulator.js";
import {
  mergePackedRareEventReplication,
  runAndPackRareEventReplication,
} from "../../solvers/rareEvent/replicationTransfer.js";
import {
  ASSUMED_UNSEEN_OUTAGE_SECONDS,
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../solvers/simulation/observers/measurementSpec.js";
import { ColumnStore } from "./columnarNumberTable.js";
import type { MonteCarloRunSpec } from "./monteCarloSampleSource.js";
import { MonteCarloBatchScheduler } from "./replicationBatchScheduler.js";
import type { MonteCarloStoppingRule } from "./runMonteCarlo.js";
import { isOutOfTime, type ProgressCallback } from "./solverRunOptions.js";

/** The fields of a sample that determine its precision. */
type SampleTotals = Pick<MonteCarloSampleTable, "replications" | "observation" | "events" | "column">;

/** The reason given when the time limit ends a rare-event simulation too early. */
export const RARE_EVENT_TIMEOUT_REASON =
  "the time limit (--max-time) was reached before rare-event sampling had enough runs";

/** The number of activities in the pilot run. */
export const PILOT_RUN_EVENT_COUNT = 3_000;
/** The default mean number of excursions per replication. */
const EXCURSIONS_PER_REPLICATION = 32;
const MIN_EXCURSIONS = 3;
/** The smallest sample may take this many times the budget, before its replications are shortened. */
const BUDGET_TOLERANCE = 5;
/** The replications that show what the smallest sample will take. */
const PROBE = { replications: 3, precision: 1, level: 0.95, isLocal: true } as const;
/**
 * Weighted samples are skewed: with fewer replications, or more frequent checks, sequential confidence intervals
 * undercover.
 */
const MIN_REPLICATIONS = 100;
const CHECK_GROWTH = 0.2;
/** With more activities than this per excursion, the cluster is too rarely fully healthy for the method to work. */
const MAX_EXCURSION_EVENTS = 200;

/** The CPU cost of a rare-event activity, in plain activities. */
const EVENT_COST = 6;

const MIN_EFFECTIVE = 100;
/**
 * Returns the required effective sample size, which is lower for a rough precision: n equal terms give a precision of
 * 2/√n.
 */
const minEffective = ({ precision }: StoppingPlan): number => Math.min(MIN_EFFECTIVE, 4 / (precision * precision));
const MIN_UNFORCED_FAULTS = 20;
const MAX_TERM_SHARE = 0.05;
const HALVES_SIGMAS = 3;

/** When to stop. The seed belongs to the run. */
interface StoppingPlan extends Omit<MonteCarloStoppingRule, "seed"> {
  /** True for a short side run, whose replications are neither sent to workers nor expected in shards. */
  readonly isLocal?: boolean;
}

/**
 * A rare-event (importance sampling) run of one model that resumes when more replications are requested, so that the
 * method choice, a first look at one of many services and the result can share them. Each gets the same output as from
 * a separate run.
 */
export class ImportanceSamplingRun {
  /** The result of a short plain pilot run of this model or a similar one. */
  readonly pilot: RareEventPilotResult;
  private readonly observation: SimulationMeasurementSpec;
  private state: RunState | null = null;

  constructor(
    private readonly model: Model,
    observation: SimulationMeasurementSpec,
    private readonly seed: string,
    private readonly tuning: RareEventTuning = DEFAULT_RARE_EVENT_TUNING,
    pilot?: RareEventPilotResult,
  ) {
    this.pilot = pilot ?? runRareEventPilot(model, deriveRngKeyFromSeed(seed), PILOT_RUN_EVENT_COUNT);
    this.observation = {
      ...observation,
      horizon: (tuning.excursions ?? EXCURSIONS_PER_REPLICATION) * this.pilot.meanCycle,
    };
  }

  /**
   * Runs replications until the overall unavailability reaches the plan's precision. The run chooses their length,
   * since they yield only steady-state metrics. Read a sample before requesting more, because the duration histograms
   * are shared.
   * @returns the sample, or the reason for refusing, for example that the cluster is rarely fully healthy.
   */
  runUntil(plan: StoppingPlan, progress: ProgressCallback = () => {}): RareEventSample | { readonly refused: string } {
    const { model, pilot, observation } = this;
    const refused = findRefusalReason(model, pilot);
    if (refused !== null) return { refused };
    const wanted = plan.replications === "auto" ? null : plan.replications;
    const state = this.state && canContinue(this.state, plan) ? this.state : this.begin();
    state.plan = plan;
    const { simulator, rows, blocks } = state;
    blocks.until = plan.isLocal ? 0 : (wanted ?? Number.POSITIVE_INFINITY);
    const eventsPerSecond = pilot.eventsPerExcursion / pilot.meanCycle;
    const first = Math.min(MIN_REPLICATIONS, wanted ?? MIN_REPLICATIONS);
    let frequent: string[] = [];
    const soFar = () => simulator.terms.sum / (rows.count * observation.horizon) || null;
    for (;;) {
      const done = rows.count;
      if (simulator.lost >= MAX_LOST_SEQUENCES) {
        blocks.drop();
        return { refused: "sampled failure sequences never returned to full health" };
      }
      if (done === first) frequent = checkWorthAccelerating(rows, observation, eventsPerSecond, state.events, plan);
      if (frequent.length > 0 || isEnough(state, observation, plan)) break;
      if (done > 0 && done < MIN_REPLICATIONS && isOutOfTime(plan)) return { refused: RARE_EVENT_TIMEOUT_REASON };
      state.advance();
      progress(rows.count, wanted, soFar);
    }
    blocks.drop();
    const [detection, recovery, outage] = simulator.tally.durations;
    return {
      replications: rows.count,
      observation,
      rewardNames: [...model.levels, ...model.causes],
      durations: {
        detection: detection.weighted,
        recovery: recovery.weighted,
        outage: outage.weighted,
      },
      failed: Float64Array.from(state.failed),
      failedSeconds: Float64Array.from(state.failedSeconds),
      events: state.events,
      isTruncated: !isPrecise(state, observation, plan),
      column: (index) => rows.column(index),
      terms: simulator.terms,
      eventsPerSecond,
      renews: pilot.agingClocks === 0 && model.renews === true,
      diagnostics: [
        ...frequent,
        ...listDoubts(simulator, rows, observation, minEffective(plan)),
        ...checkAgainstTrunk(simulator.outages, compensatedSum(state.failed)),
      ],
    };
  }

  /** The number of replications so far. */
  get replications(): number {
    return this.state?.rows.count ?? 0;
  }

  /** The activities that the fewest replications of a result take, judging by those so far. */
  get eventsOfSmallestSample(): number {
    return (MIN_REPLICATIONS * (this.state?.events ?? 0)) / Math.max(1, this.replications);
  }

  /**
   * Returns a run whose smallest sample keeps to a budget of activities: this one, or else one with shorter replications. Those
   * estimate the same downtime, less precisely.
   */
  fitToBudget(maxEvents: number): ImportanceSamplingRun {
    const { model, observation, seed, tuning, pilot } = this;
    if (tuning.excursions !== undefined) return this;
    if (this.replications === 0) this.runUntil({ ...PROBE, maxEvents });
    const share = (BUDGET_TOLERANCE * maxEvents) / this.eventsOfSmallestSample;
    if (!(share < 1)) return this;
    const excursions = Math.max(MIN_EXCURSIONS, Math.floor(share * EXCURSIONS_PER_REPLICATION));
    const shorter = new ImportanceSamplingRun(model, observation, seed, { ...tuning, excursions }, pilot);
    shorter.runUntil({ ...PROBE, maxEvents });
    return shorter;
  }

  private begin(): RunState {
    const { model, seed, observation, pilot, tuning } = this;
    this.state = new RunState({ model, observation, seed, reach: pilot.meanExcursion, tuning });
    return this.state;
  }
}

/** Everything that a rare-event replication depends on, apart from its number. */
interface RareEventSetup extends MonteCarloRunSpec {
  readonly reach: number;
  readonly tuning: RareEventTuning;
}

const createSimulator = ({ model, seed, observation, reach, tuning }: RareEventSetup): RareEventSimulator =>
  new RareEventSimulator(model, deriveRngKeyFromSeed(seed), observation, reach, tuning);

const getRecorder = memoize(createSimulator, new WeakMap());

const replicateBlockTask = registerTaskFunction(
  "accelerated replications",
  (setup: RareEventSetup, from: number, count: number) =>
    Array.from({ length: count }, (_, i) => runAndPackRareEventReplication(getRecorder(setup), from + i)),
);

/** The replications of a run so far. */
class RunState {
  readonly rows: ColumnStore;
  readonly failed: number[] = [];
  readonly failedSeconds: number[] = [];
  events = 0;
  /** The plan that they were last run for. */
  plan: StoppingPlan | null = null;
  /** The replication count at which to check the stopping rule next. */
  nextCheck = MIN_REPLICATIONS;
  readonly simulator: RareEventSimulator;
  readonly blocks: MonteCarloBatchScheduler<readonly Float64Array[]>;
  /** The next replications, if a worker made them, in reverse order. */
  private recorded: Float64Array[] = [];

  constructor(setup: RareEventSetup) {
    this.simulator = createSimulator(setup);
    this.rows = new ColumnStore(this.simulator.tally.row.length);
    this.blocks = new MonteCarloBatchScheduler((from, count) => replicateBlockTask(setup, from, count), EVENT_COST);
  }

  advance(): void {
    reportStep();
    const { simulator, blocks, events } = this;
    const done = this.rows.count;
    // The first replications show whether it is worth continuing.
    if (done >= MIN_REPLICATIONS) this.recorded = blocks.takeBlock(done, events)?.toReversed() ?? this.recorded;
    const recorded = this.recorded.pop();
    const row = recorded ? mergePackedRareEventReplication(simulator, done, recorded) : simulator.replicate(done);
    const { failed, failedSeconds } = simulator.tally;
    this.rows.add(row);
    this.failed.push(failed);
    this.failedSeconds.push(failedSeconds);
    this.events += row[ReplicationResultColumn.EVENTS]!;
  }
}

/** Checks whether the plan would have run at least this far, since replications cannot be undone. */
function canContinue({ rows, plan: before }: RunState, plan: StoppingPlan): boolean {
  if (plan.replications !== "auto") return rows.count <= plan.replications && rows.count <= MIN_REPLICATIONS;
  if (rows.count <= MIN_REPLICATIONS) return true;
  return before?.replications === "auto" && plan.precision <= before.precision && plan.maxEvents >= before.maxEvents;
}

/** Checks whether the plan's stopping rule is met. */
function isEnough(state: RunState, observation: SimulationMeasurementSpec, plan: StoppingPlan): boolean {
  const done = state.rows.count;
  if (done === plan.replications || (done >= MIN_REPLICATIONS && isOutOfTime(plan))) return true;
  if (plan.replications !== "auto") return false;
  if (done >= MIN_REPLICATIONS && state.events >= plan.maxEvents) return true;
  if (done !== state.nextCheck) return false;
  if (isPrecise(state, observation, plan)) return true;
  state.nextCheck = nextStopCheckReplicationCount(done, CHECK_GROWTH);
  return false;
}

function isPrecise({ rows, simulator }: RunState, observation: SimulationMeasurementSpec, plan: StoppingPlan): boolean {
  const wanted = { relative: plan.precision, minEvents: minEffective(plan) };
  return isPrecisionReached(
    rows.count,
    estimateRate(getDownSeconds(rows), observation, plan.level),
    simulator.terms.effective,
    wanted,
  );
}

/**
 * Returns a doubt if plain Monte Carlo would be cheaper. When outages are frequent, the branch weights vary more than
 * the outages do and rare heavy weights may never be drawn, so the estimate is too low and its interval too narrow.
 */
function checkWorthAccelerating(
  rows: ColumnStore,
  observation: SimulationMeasurementSpec,
  eventsPerSecond: number,
  events: number,
  { precision }: StoppingPlan,
): string[] {
  const sample = {
    replications: rows.count,
    observation,
    events,
    column: (index: number) => rows.column(index),
  };
  const crude = predictMonteCarloEventsNeeded(sample, eventsPerSecond, precision);
  const own = predictRareEventStepsNeeded(sample, precision);
  if (!(crude < own)) return [];
  return [
    `outages are frequent: Monte Carlo needs about ${formatRoughCount(crude)} events and rare-event sampling about ${formatRoughCount(own)}`,
  ];
}

/** Estimates the overall unavailability, with a Student's t interval over replications. */
export function estimateRareEventUnavailability(sample: SampleTotals, level: number): ConfidenceInterval {
  return estimateRate(
    sample.column(ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX),
    sample.observation,
    level,
  );
}

/**
 * Predicts how many activities plain Monte Carlo needs for a precision at 95% confidence. It treats outages as a
 * Poisson process with the sizes found here, and adds enough time for unobserved long outages not to matter. Returns
 * +Infinity if no outage was found.
 */
export function predictMonteCarloEventsNeeded(
  sample: SampleTotals,
  eventsPerSecond: number,
  precision: number,
): number {
  const total = (column: number) => compensatedSum(sample.column(column));
  const squares = total(ReplicationResultColumn.OUTAGE_SQUARES);
  const seconds = total(ReplicationResultColumn.OUTAGE_SECONDS);
  if (!(seconds > 0)) return Number.POSITIVE_INFINITY;
  const { horizon, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  const time = sample.replications * horizon;
  const effectivePerSecond = ((seconds / squares) * seconds) / time;
  const width = precision / (1 + precision);
  const wanted = NORMAL_95 / width;
  const unseen = (zeroEventRateBound(1, 0.95) * unseenOutage * time) / seconds;
  return ((wanted * wanted) / effectivePerSecond + unseen / (2 * width)) * eventsPerSecond;
}

/**
 * Predicts how many activities the rare-event simulation needs for a precision, from the variance of its replications.
 */
export function predictRareEventStepsNeeded(sample: SampleTotals, precision: number): number {
  const { mean: center, high } = estimateRareEventUnavailability(sample, 0.95);
  if (center === null || !(center > 0)) return Number.POSITIVE_INFINITY;
  const ratio = ((high - center) / center) * ((1 + precision) / precision);
  return Math.max(MIN_REPLICATIONS / sample.replications, ratio * ratio) * sample.events;
}

const NORMAL_95 = 1.959963984540054;

const getDownSeconds = (rows: ColumnStore): Float64Array =>
  rows.column(ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX);

function estimateRate(totals: Float64Array, { horizon }: SimulationMeasurementSpec, level: number): ConfidenceInterval {
  const rates = totals.map((x) => x / horizon);
  return meanConfidenceInterval(rates, level);
}

function findRefusalReason(model: Model, { outcome, eventsPerExcursion }: RareEventPilotResult): string | null {
  if (!model.activities.some((kind) => kind.clock))
    return "the model does not mark which events are failures, as rare-event sampling requires";
  if (model.gathers)
    return "workloads are not rebalanced after a failover, so the cluster does not return to its initial state, as rare-event sampling requires";
  if (outcome === "quiet") return "nothing failed in the pilot run";
  if (outcome === "lost") return "the cluster never returned to full health in the pilot run";
  if (eventsPerExcursion > MAX_EXCURSION_EVENTS) {
    return `the cluster is rarely fully healthy (once every ${formatInteger(eventsPerExcursion)} events)`;
  }
  return null;
}

function listDoubts(
  simulator: RareEventSimulator,
  rows: ColumnStore,
  observation: SimulationMeasurementSpec,
  min: number,
): string[] {
  const { terms, lost } = simulator;
  const list: string[] = [];
  if (lost > 0) list.push(`${formatInteger(lost)} sampled failure sequences never returned to full health`);
  const faults = (rows.count * observation.horizon) / simulator.longestUnforcedMean;
  if (faults < MIN_UNFORCED_FAULTS)
    list.push(
      `a rare failure whose distribution cannot be oversampled was expected only ${formatNumber(faults, 2)} times`,
    );
  if (terms.effective < min)
    list.push(
      `the effective sample size is ${formatInteger(terms.effective)}, below the required ${formatInteger(min)}`,
    );
  if (terms.largest > ((MAX_TERM_SHARE * MIN_EFFECTIVE) / min) * terms.sum)
    list.push(`a single sample accounts for ${formatPercent(terms.largest / terms.sum, 2)} of the downtime`);
  const half = (parity: number): Float64Array => getDownSeconds(rows).filter((_, r) => r % 2 === parity);
  const even = meanAndError(half(0), observation);
  const odd = meanAndError(half(1), observation);
  const gap = Math.abs(even.mean - odd.mean);
  const sigma = Math.sqrt(even.error * even.error + odd.error * odd.error);
  if (!(gap <= HALVES_SIGMAS * sigma))
    list.push("the two halves of the sample differ by more than three standard errors");
  return list;
}

/**
 * Returns a doubt if the unweighted trunk saw more outages than the weights predict, by a margin that chance gives in
 * at most one run in a thousand.
 */
function checkAgainstTrunk(observed: number, expected: number): string[] {
  if (observed === 0 || poissonRateInterval(observed, 1, TRUNK_CONFIDENCE).low <= expected) return [];
  return [
    `unweighted sampling saw ${formatInteger(observed)} outages where the weighted estimate predicts ${formatNumber(expected, 2)}`,
  ];
}

const TRUNK_CONFIDENCE = 0.998;
const ONE_SIGMA = 0.6826894921370859;

function meanAndError(
  downSeconds: Float64Array,
  observation: SimulationMeasurementSpec,
): { mean: number; error: number } {
  const { mean: center, high } = estimateRate(downSeconds, observation, ONE_SIGMA);
  return { mean: center ?? 0, error: high - (center ?? 0) };
}

/** Formats a predicted count with one significant digit. */
export function formatRoughCount(events: number): string {
  const digits = Number(events.toPrecision(1));
  return digits < 1e6 ? formatInteger(digits) : `${digits < 1e9 ? `${digits / 1e6} million` : digits.toExponential(0)}`;
}
