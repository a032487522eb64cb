import {
  avoidableDowntimeRewardNames,
  type MultiServiceModel,
  serviceDownRewardName,
  serviceOutagesMetricName,
  serviceOwnHealthRewardNames,
} from "../../cluster/stack/multiServiceModel.js";
import { sortServicesTopologically } from "../../cluster/stack/serviceDependencies.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { compensatedSum } from "../../kernel/statistics/compensatedSum.js";
import {
  addIndependentEstimates,
  capUpperBoundAtOne,
  exactEstimate,
  scaleEstimate,
} from "../../kernel/statistics/estimateArithmetic.js";
import { inferEventSumsFromTotals } from "../../kernel/statistics/eventSumsFromTotals.js";
import { compoundPoissonInterval } from "../../kernel/statistics/means/compoundPoissonInterval.js";
import { nextStopCheckReplicationCount } from "../../kernel/statistics/sequentialStopping.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import type { Estimate } from "../../results/runResult.js";
import {
  type RareFaultAftermathResult,
  RareFaultAftermathSampler,
  type RareFaultSpec,
  type RareFaultTimeScales,
  totalRareFaultRate,
} from "../../solvers/rareEvent/rareFaultAftermathSampler.js";
import { ColumnStore } from "../method/columnarNumberTable.js";
import { MonteCarloBatchScheduler } from "../method/replicationBatchScheduler.js";
import { isOutOfTime, type SolverRunOptions, withShareOfRemainingTime } from "../method/solverRunOptions.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import {
  buildWholeStackModel,
  getServiceFailureDomainSpec,
  type ServiceStackWithDesigns,
  withoutCrossServiceDomainFailures,
} from "./clusterDesignsAndDomains.js";
import {
  combineIndependentServices,
  evaluateServicesInIsolation,
  type IsolatedAndCombinedResults,
} from "./evaluateServicesInIsolation.js";
import { averageEstimates } from "./interchangeableServices.js";
import { addSiteFailures, listServicesInSharedSites } from "./sitesInFaultTree.js";
import {
  computeStackWarmup,
  createStackSteadyStateMetrics,
  findLongestMeanOutage,
  type StackSteadyStateMetrics,
} from "./steadyState.js";

/**
 * Above this mean number of site failures per settling time, services are too rarely undisturbed for the decomposition.
 */
const MAX_FAILURES_PER_SETTLE = 0.5;
/** The shares of the allowed error for the baseline and for the failure episodes. In quadrature they add up to 1. */
const BASELINE_ERROR_SHARE = 0.8;
const EPISODE_ERROR_SHARE = 0.6;
/** The share of the time limit spent on the baseline. */
const BASELINE_TIME_SHARE = 0.5;
/** The episodes sampled before the first precision check. `MIN_EPISODES` suffice if the time limit is reached. */
const FIRST_CHECK_EPISODES = 400;
const MIN_EPISODES = 2;
/**
 * The reward variables of a hundred services. Every activity pays for all rewards, so with more it counts as
 * proportionally more work, and once the budget is spent `episodes` suffice.
 */
const WIDE = { rewards: 503, episodes: 100 } as const;

/**
 * Evaluates a stack whose services share only sites, by a regenerative decomposition. In the baseline, with no site
 * failure or its aftermath, services are independent and are combined analytically. The episode after a site failure is
 * simulated for all services at once. Each failure from the baseline is a renewal, which gives the steady state.
 * @returns null if sites age or fail too often for this.
 */
export function evaluateStackWithSharedSites(
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
): (IsolatedAndCombinedResults & { readonly longRun: StackSteadyStateMetrics }) | null {
  const model = buildWholeStackModel(query);
  const clocks = model.sharedClocks.map(({ activity, subject, owner }) => ({
    activity,
    subject,
    ...getServiceFailureDomainSpec(query, owner).fails!,
  }));
  const rate = clocks.reduce((sum, { life }) => sum + 1 / life.mean, 0);
  const settle = computeStackWarmup(query);
  if (rate * settle > MAX_FAILURES_PER_SETTLE || clocks.some(({ life }) => life.kind !== "exponential")) return null;
  const baseline = evaluateServicesInIsolation(withoutCrossServiceDomainFailures(query), {
    ...withShareOfRemainingTime(options, BASELINE_TIME_SHARE),
    precision: BASELINE_ERROR_SHARE * options.precision,
  });
  const faults = clocks.map(({ activity, subject, life }) => ({ activity, subject, meanLife: life.mean }));
  const outage = Math.max(...clocks.map(({ repair }) => repair.mean));
  const seed = `${query.scenario.seed}/struck`;
  const episodes = new SiteFailureSample(
    { model, seed, strikes: faults, durations: { settle, outage } },
    findLongestMeanOutage(query),
    options,
  );
  episodes.sampleUntilPrecise(baseline.diagram.timeShare(baseline.diagram.whole.down));
  const isolated = addSiteFailures(query, baseline.alone, (metrics, services) => {
    const rewards = services.map(serviceOwnHealthRewardNames);
    return {
      unavailability: averageEstimates(rewards.map(([down]) => episodes.share(metrics.unavailability, down))),
      outagesPerYear: averageEstimates(rewards.map(([down]) => episodes.perYear(metrics.outagesPerYear, down))),
      degraded: averageEstimates(rewards.map(([, short]) => episodes.share(metrics.degraded, short))),
    };
  });
  return {
    ...combineIndependentServices(query, isolated),
    longRun: combineSteadyState(baseline.diagram, episodes, withDependents(query, listServicesInSharedSites(query))),
  };
}

/** Returns the given services and all that depend on them, directly or indirectly. */
function withDependents({ stack }: ServiceStackWithDesigns, first: ReadonlySet<number>): ReadonlySet<number> {
  const affected = new Set(first);
  for (const service of sortServicesTopologically(stack).reverse())
    if (stack.services[service]!.some(({ of }) => of.some((other) => affected.has(other)))) affected.add(service);
  return affected;
}

/**
 * Combines the baseline and the episodes into steady-state metrics.
 * @param affected the services that site failures affect; the others keep their baseline metrics.
 */
function combineSteadyState(
  baseline: StackReliabilityDiagram,
  episodes: SiteFailureSample,
  affected: ReadonlySet<number>,
): StackSteadyStateMetrics {
  const { whole, services } = baseline;
  const unavailability = episodes.share(baseline.timeShare(whole.down), "down");
  const outagesPerYear = episodes.perYear(baseline.perYear(whole.down), "down");
  return createStackSteadyStateMetrics(
    unavailability,
    outagesPerYear,
    episodes.share(baseline.degraded(whole), "degraded"),
    Object.fromEntries(
      services.flatMap(({ down }, s) => {
        const share = baseline.timeShare(down);
        const perYear = baseline.perYear(down);
        const [saved, others] = avoidableDowntimeRewardNames(s);
        return [
          [saved, episodes.share(exactEstimate(baseline.improvementPotential(whole.down, s)), saved)],
          [others, episodes.share(exactEstimate(baseline.shareIfPerfect(down, (other) => other === s)), others)],
          [serviceDownRewardName(s), affected.has(s) ? episodes.share(share, serviceDownRewardName(s)) : share],
          [
            serviceOutagesMetricName(s),
            affected.has(s) ? episodes.perYear(perYear, serviceDownRewardName(s)) : perYear,
          ],
        ];
      }),
    ),
  );
}

/** Everything that an episode depends on, apart from its number. */
interface EpisodeSetup {
  readonly model: MultiServiceModel;
  readonly seed: string;
  readonly strikes: readonly RareFaultSpec[];
  readonly durations: RareFaultTimeScales;
}

const getSampler = memoize(
  ({ model, seed, strikes: faults, durations }: EpisodeSetup) =>
    new RareFaultAftermathSampler(model, deriveRngKeyFromSeed(seed), faults, durations),
  new WeakMap(),
);

const sampleEpisodesTask = registerTaskFunction(
  "strikes",
  (setup: EpisodeSetup, from: number, count: number): RareFaultAftermathResult[] =>
    Array.from({ length: count }, (_, i) => getSampler(setup).sampleEpisode(from + i)),
);

/** Samples the episodes that follow site failures, and combines them with baseline metrics. */
class SiteFailureSample {
  private readonly columns: ReadonlyMap<string, number>;
  private readonly seconds: number[] = [];
  private readonly rewards: ColumnStore;
  private readonly rises: ColumnStore;
  private events = 0;
  private readonly rate: number;
  private readonly blocks: MonteCarloBatchScheduler<readonly RareFaultAftermathResult[]>;
  /** The next episodes, if a worker sampled them, in reverse order. */
  private ready: RareFaultAftermathResult[] = [];

  constructor(
    private readonly setup: EpisodeSetup,
    private readonly unseenOutage: number,
    private readonly options: SolverRunOptions,
  ) {
    this.columns = new Map(setup.model.levels.map((reward, column) => [reward, column]));
    this.rewards = new ColumnStore(setup.model.levels.length);
    this.rises = new ColumnStore(setup.model.levels.length);
    this.rate = totalRareFaultRate(setup.strikes);
    this.blocks = new MonteCarloBatchScheduler((from, count) => sampleEpisodesTask(setup, from, count));
  }

  /** Samples episodes until the downtime they add to the baseline is known precisely enough. */
  sampleUntilPrecise(baseline: Estimate): void {
    const { seconds, options, blocks } = this;
    blocks.until = Number.POSITIVE_INFINITY;
    const allowed = (EPISODE_ERROR_SHARE * options.precision) / (1 + options.precision);
    const weight = this.columns.size / WIDE.rewards;
    const isSpent = () => weight > 1 && seconds.length >= WIDE.episodes && weight * this.events >= options.maxEvents;
    for (let check = FIRST_CHECK_EPISODES; ; check = nextStopCheckReplicationCount(check)) {
      while (seconds.length < check && !isSpent() && (seconds.length < MIN_EPISODES || !isOutOfTime(options)))
        this.sampleOne();
      const { low, high } = this.perEpisode(this.rewards, "down", this.unseenOutage);
      const { mean } = this.share(baseline, "down");
      if ((high - low) / 2 <= allowed * (mean ?? 0) * this.cycle) break;
      if (this.events >= options.maxEvents || isSpent() || isOutOfTime(options)) break;
    }
    blocks.drop();
  }

  /** Returns a reward's steady-state share of time, given its baseline share. */
  share(baseline: Estimate, reward: string): Estimate {
    return capUpperBoundAtOne(
      this.toSteadyState(baseline, this.perEpisode(this.rewards, reward, this.unseenOutage), 1),
    );
  }

  /** Returns how often per year a reward rises in the steady state, given its baseline frequency. */
  perYear(baseline: Estimate, reward: string): Estimate {
    return this.toSteadyState(baseline, this.perEpisode(this.rises, reward, 1), YEAR);
  }

  private sampleOne(): void {
    const done = this.seconds.length;
    this.ready = this.blocks.takeBlock(done, this.events)?.toReversed() ?? this.ready;
    const { seconds, levels: rewards, rises, events } = this.ready.pop() ?? getSampler(this.setup).sampleEpisode(done);
    this.seconds.push(seconds);
    this.rewards.add(rewards);
    this.rises.add(rises);
    this.events += events;
  }

  /** The mean seconds from the start of one episode to the start of the next. */
  private get cycle(): number {
    return 1 / this.rate + compensatedSum(this.seconds) / this.seconds.length;
  }

  /** Estimates a reward's mean total per episode. */
  private perEpisode(table: ColumnStore, reward: string, unseen: number): Estimate {
    const totals = table.column(this.columns.get(reward)!);
    return compoundPoissonInterval(totals, 1, inferEventSumsFromTotals(totals), this.options.level, unseen);
  }

  private toSteadyState(baseline: Estimate, after: Estimate, unit: number): Estimate {
    const { cycle } = this;
    return addIndependentEstimates(
      scaleEstimate(baseline, 1 / (this.rate * cycle)),
      scaleEstimate(after, unit / cycle),
    );
  }
}
