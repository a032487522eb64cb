import {
  CUT_OFF_REWARD_NAME,
  countRequestStreams,
  REACHED_REWARD_NAME,
} from "../../cluster/faultInjection/servedLoadRewards.js";
import type { FaultInjectionModel } from "../../cluster/faultInjectionModel.js";
import { range, sumBy, unique } from "../../kernel/collections.js";
import type { RequestOutcomeRateInterval } from "../../results/drillResult.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { RewardTrajectory } from "../../solvers/simulation/drill/faultInjectionSimulator.js";
import { FINAL_WINDOW, findTimeUntilErrorsStop, getFinalErrorRate } from "../requests/collapse.js";
import { createOverloadFinder } from "../requests/overloadedPeriods.js";
import { createRequestSimulator } from "../requests/proxiedRequestSimulator.js";
import type { RequestBin } from "../requests/requestBins.js";
import { createBins } from "../requests/requestBins.js";
import { chooseRequestResolution, MAX_SINGLE_REQUESTS, type RequestResolution } from "../requests/requestBudget.js";
import type { RequestOutcomes } from "../requests/requestLog.js";
import type { RequestLoad, RequestSimulator } from "../requests/requestSimulator.js";
import {
  findEndOfFaults,
  holdRequestsUntilThaw,
  keepFailedBackendsInRotation,
  readServingTimeline,
  type ServingTimeline,
} from "../requests/servingTimeline.js";
import { resolveDrillRequestPolicy } from "./drillRequestPolicy.js";

/** What one run of requests met in a trial. */
export interface RequestRunMetrics extends RequestOutcomes {
  /** The share of requests that fail in the last seconds. Absent without a load. */
  readonly finalErrorRate?: number;
  /** The seconds from the end of the faults until errors stop. Absent if the faults reach into the last seconds. */
  readonly errorsStopAfter?: number;
  /** The periods in which too many requests fail for the service to count as up. Absent without a load. */
  readonly failing?: readonly RequestBin[];
  /** The requests over time, if a width was asked for. */
  readonly bins?: readonly RequestBin[];
}

/** The requests of one trial of an experiment. */
export interface TrialRequests {
  /** Simulates one run. Runs with other numbers get other random draws. */
  measure(run: number, binWidth?: number): RequestRunMetrics;
  /** Returns the outcomes until a time, as if nothing happened from then on. */
  measureSteadyState(until: number): RequestOutcomes;
  /** Simulates run 0, for its rates over time and the outcomes of any period. */
  record(): { readonly intervals: RequestOutcomeRateInterval[]; summarize(from: number, to: number): RequestOutcomes };
}

/** How the requests of an experiment with a load are simulated. */
export interface RequestPlan extends RequestResolution {
  readonly load: RequestLoad;
  readonly seed: string;
  /** The runs in all. Each trial has one, but a single trial has several, so that its figures have an interval. */
  readonly runs: number;
  /** The share of the demand that must be served for the service to count as up. */
  readonly minimum: number;
  /** True if every freeze ends by itself. Otherwise the process is restarted, and loses its queue. */
  readonly freezesThaw: boolean;
}

/** The simulated requests that all trials share, and the least that one gets. */
const ALL_TRIALS_BUDGET = 30_000_000;
const MIN_TRIAL_BUDGET = 5000;
/** The simulated requests that the runs of a single trial share, and the range of their number. */
const SINGLE_TRIAL_BUDGET = 2_000_000;
const MIN_RUNS = 4;
const MAX_RUNS = 20;

/** Returns undefined if the scenario has no load. */
export function planRequests(
  scenario: Scenario,
  experiment: ChaosExperimentSpec,
  { cluster }: FaultInjectionModel,
): RequestPlan | undefined {
  const { spec, seed } = scenario;
  const { lasts, trials, faults } = experiment;
  if (!spec.load) return undefined;
  const { demand, capacityPerNode, minimum } = spec.load;
  const load = { demand, capacityPerNode, policy: resolveDrillRequestPolicy(scenario, experiment) };
  const budget = Math.max(MIN_TRIAL_BUDGET, Math.min(MAX_SINGLE_REQUESTS, ALL_TRIALS_BUDGET / trials));
  const resolution = chooseRequestResolution(
    { streams: countRequestStreams(cluster.config), end: lasts },
    load,
    budget,
  );
  const affordable = Math.floor(SINGLE_TRIAL_BUDGET / resolution.count);
  const runs = trials > 1 ? trials : Math.max(MIN_RUNS, Math.min(MAX_RUNS, affordable));
  const freezesThaw = faults.every((fault) => fault.kind !== "freeze" || fault.lasts !== undefined);
  return { ...resolution, load, seed, runs, minimum, freezesThaw };
}

export function readTrialTimeline(
  trajectory: RewardTrajectory,
  { levels, cluster }: FaultInjectionModel,
  { freezesThaw, load }: RequestPlan,
): ServingTimeline {
  const timeline = readServingTimeline(
    trajectory,
    levels.indexOf(CUT_OFF_REWARD_NAME),
    countRequestStreams(cluster.config),
  );
  // The endpoints of pods are updated for the proxy.
  if (load.policy.proxy && cluster.config.hosting === "shared" && cluster.config.room === undefined)
    return keepFailedBackendsInRotation(timeline);
  return freezesThaw ? holdRequestsUntilThaw(timeline) : timeline;
}

/** Returns the requests of a trial: simulated if there is a load, and otherwise as shares of a constant rate. */
export const createTrialRequests = (
  trajectory: RewardTrajectory,
  model: FaultInjectionModel,
  plan: RequestPlan | undefined,
): TrialRequests =>
  plan
    ? createSimulatedRequests(readTrialTimeline(trajectory, model, plan), plan)
    : createRequestShares(trajectory, model);

/** Without a load nothing queues, and a request fails exactly if it reaches no serving node. */
function createRequestShares(
  { times, rows, end }: RewardTrajectory,
  { levels, cluster }: FaultInjectionModel,
): TrialRequests {
  const column = levels.indexOf(REACHED_REWARD_NAME);
  const offered = countRequestStreams(cluster.config);
  const intervals = times.flatMap((from, i): RequestOutcomeRateInterval[] => {
    const to = times[i + 1] ?? end;
    const served = offered * rows[i]![column]!;
    return to > from ? [{ from, to, offered, served, failed: offered - served, queued: 0, latency: null }] : [];
  });
  const summarize = (from: number, to: number): RequestOutcomes => {
    const failed = sumBy(intervals, (one) => one.failed * Math.max(0, Math.min(to, one.to) - Math.max(from, one.from)));
    return { errorRate: to > from ? failed / (offered * (to - from)) : 0, latency: null, latencyWithTimeouts: null };
  };
  return {
    measure: (_, binWidth) => ({
      ...summarize(0, end),
      ...(binWidth && {
        bins: createBins(0, end, binWidth).map((bin) => ({
          ...bin,
          requests: 1,
          failed: summarize(bin.from, bin.to).errorRate,
          latency: Number.NaN,
        })),
      }),
    }),
    measureSteadyState: (until) => summarize(0, until),
    record: () => ({ intervals, summarize }),
  };
}

/** A run with fewer requests than this could miss a fault altogether. */
const MIN_REQUESTS = 1000;
/** Up to this share of a node's capacity nothing queues, so the outcomes do not depend on the demand. */
const IDLE_UTILIZATION = 0.01;

export function createSimulatedRequests(
  timeline: ServingTimeline,
  { load: given, seed, batchSize, minimum }: Pick<RequestPlan, "load" | "seed" | "batchSize" | "minimum">,
): TrialRequests {
  const { end, periods } = timeline;
  const load = {
    ...given,
    demand: Math.max(given.demand, Math.min(MIN_REQUESTS / end, IDLE_UTILIZATION * given.capacityPerNode)),
  };
  const { timeout } = load.policy;
  const simulator = createRequestSimulator(timeline, load, seed, batchSize);
  const overAt = findEndOfFaults(timeline);
  const listFailing = createOverloadFinder(timeline, load, batchSize, minimum);
  return {
    measure(run, binWidth) {
      const log = simulator.simulate(run);
      return {
        failing: listFailing(log),
        ...(binWidth && { bins: log.bin(binWidth, end) }),
        ...log.summarize(0, end, timeout),
        finalErrorRate: getFinalErrorRate(log, end),
        ...(overAt <= end - FINAL_WINDOW && { errorsStopAfter: findTimeUntilErrorsStop(log, load, overAt, end) }),
      };
    },
    measureSteadyState(until) {
      const steady = { ...timeline, periods: periods.filter(({ from }, i) => i === 0 || from < until), end: until };
      return createRequestSimulator(steady, load, seed, batchSize).simulate(0).summarize(0, until, timeout);
    },
    record: () => ({
      intervals: recordIntervals(simulator, timeline, load, given.demand / load.demand),
      summarize: (from, to) => simulator.log.summarize(from, to, timeout),
    }),
  };
}

/** The most intervals of equal length in a result, and the fewest simulated requests that one should have. */
const MAX_INTERVALS = 150;
const MIN_REQUESTS_PER_INTERVAL = 50;

/**
 * Simulates run 0, and returns its rates in equal intervals, which are split wherever the cluster changes.
 * @param scale the real demand as a share of the simulated one.
 */
function recordIntervals(
  simulator: RequestSimulator,
  { streams, periods, end }: ServingTimeline,
  { demand, policy }: RequestLoad,
  scale: number,
): RequestOutcomeRateInterval[] {
  const { batchSize, log } = simulator;
  const offered = scale * streams * demand;
  const step = Math.ceil(Math.max(end / MAX_INTERVALS, (MIN_REQUESTS_PER_INTERVAL * batchSize) / (streams * demand)));
  const times = unique([...range(Math.ceil(end / step)).map((i) => i * step), ...periods.map(({ from }) => from), end]);
  const samples = [{ time: 0, sent: 0, retries: 0, queued: 0 }];
  simulator.start(0);
  for (const time of times.sort((a, b) => a - b)) {
    simulator.advanceTo(time);
    const sent = log.countUntil(time);
    // An interval without requests is joined to the next.
    if (sent > samples.at(-1)!.sent || time === end)
      samples.push({ time, sent, retries: simulator.retryCount, queued: simulator.countBacklog(time) });
  }
  simulator.finish();
  return samples.slice(1).map(({ time: to, retries, queued }, i) => {
    const { time: from, retries: earlier } = samples[i]!;
    const { errorRate, latency } = log.summarize(from, to, policy.timeout);
    return {
      from,
      to,
      offered,
      served: offered * (1 - errorRate),
      failed: offered * errorRate,
      retries: (scale * batchSize * (retries - earlier)) / (to - from),
      queued: scale * queued,
      latency: latency && { mean: latency.mean, p99: latency.p99 },
    };
  });
}
