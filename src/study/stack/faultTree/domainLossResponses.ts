import { isDomainWithin } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { WEEK, YEAR } from "../../../input/units/timeConstants.js";
import { groupBy, range, sum } from "../../../kernel/collections.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { log } from "../../../kernel/math/deterministicMath.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../../kernel/random/namedStreams.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import { StepwiseSimulation } from "../../../solvers/simulation/stepwiseSimulation.js";
import type { ScenarioWithDesign } from "../../design/scenarioWithDesign.js";
import type { CauseResponse } from "./outageSources.js";

/** How a cluster responds to the loss of its failure domains, which are identified by their index in the cluster. */
export interface DomainLossResponses {
  readonly single: ReadonlyMap<number, readonly CauseResponse[]>;
  /** The minimal sets of several domains whose loss keeps the cluster down. */
  readonly cutSets: readonly (readonly number[])[];
}

/** The number of losses simulated in all by default, and the share of them that each domain gets at least. */
const TRIALS = { total: 3_000, minShare: 1 / 60 } as const;
/** The time between the states in which a loss is tried, shortened if it would take more events than this. */
const SPACING = { seconds: YEAR / 4, events: 50 } as const;
/** The length of a simulated loss, as a multiple of the domain's mean outage. Few real ones last longer. */
const OUTAGE_MULTIPLE = 10;
/** Interruptions whose lengths are within this factor may be replaced by their mean. */
const LENGTH_RATIO = 8;
/** The trials that decide whether several domains are a cut set, and the most sets that are tried. */
const CUT_SET = { trials: 5, maxTried: 300 } as const;

/** How long a cluster is followed after its domains are back, and for how many events at most. */
const AFTERMATH = { seconds: 4 * WEEK, events: 10_000 } as const;
/** The moments that are tried in search of one at which the cluster is undisturbed. */
const MAX_ATTEMPTS = 20;

const getCache = memoize((_: ScenarioWithDesign) => new Map<string, DomainLossResponses>(), new WeakMap());

/** Returns a cluster's responses to the loss of the given domains, by simulating about `total` losses. */
export const getDomainLossResponses = (
  cluster: ScenarioWithDesign,
  domains: readonly number[],
  total: number = TRIALS.total,
): DomainLossResponses =>
  getOrCompute(getCache(cluster), `${total} ${domains}`, () => {
    const experiment = new DomainLossExperiment(cluster);
    const trials = Math.round(Math.max(1, TRIALS.minShare * total, total / domains.length));
    const results = domains.map((): Trial[] => []);
    for (let trial = 0; trial < trials; trial++) {
      experiment.advance();
      for (const [d, domain] of domains.entries()) results[d]!.push(experiment.lose([domain]));
    }
    const fatal = domains.filter((_, d) => results[d]!.every(({ hasWaited }) => hasWaited));
    return {
      single: new Map(domains.map((domain, d) => [domain, summarize(results[d]!)])),
      cutSets: findCutSets(
        cluster,
        experiment,
        domains.filter((domain) => !fatal.includes(domain)),
      ),
    };
  });

/** The downtime after a loss: in all or, if the cluster had to wait for the domain, after its return. */
interface Trial {
  readonly hasWaited: boolean;
  readonly seconds: number;
}

function summarize(trials: readonly Trial[]): CauseResponse[] {
  const outages = trials.filter(({ hasWaited, seconds }) => hasWaited || seconds > 0);
  const groups = groupBy(outages, ({ hasWaited, seconds }) =>
    hasWaited ? null : Math.floor(log(Math.max(1, seconds)) / log(LENGTH_RATIO)),
  );
  const meanOf = (group: readonly Trial[]): number => sum(group.map(({ seconds }) => seconds)) / group.length;
  const waiting = groups.get(null);
  const restart = waiting ? meanOf(waiting) : 0;
  return [...groups.values()].map((group) => ({
    probability: group.length / trials.length,
    restart,
    limit: group === waiting ? Number.POSITIVE_INFINITY : meanOf(group),
  }));
}

/** Searches sets of domains by size. None of a set's domains contains another. */
function findCutSets(
  { scenario }: ScenarioWithDesign,
  experiment: DomainLossExperiment,
  domains: number[],
): number[][] {
  const sites = scenario.spec.sites!;
  const cutSets: number[][] = [];
  const isCovered = (set: readonly number[]): boolean =>
    cutSets.some((cut) => cut.every((domain) => set.includes(domain)));
  let survived = domains.map((domain) => [domain]);
  for (let tried = 0; survived.length > 0; ) {
    const larger = survived.flatMap((set) =>
      domains
        .filter((next) => next > set.at(-1)! && !set.some((outer) => isDomainWithin(sites, next, outer)))
        .map((next) => [...set, next]),
    );
    tried += larger.length;
    if (tried > CUT_SET.maxTried && larger[0]!.length > 2) break;
    survived = [];
    for (const set of larger.filter((candidate) => !isCovered(candidate))) {
      const waits = range(CUT_SET.trials).filter(() => experiment.lose(set).hasWaited).length;
      (2 * waits > CUT_SET.trials ? cutSets : survived).push(set);
    }
  }
  return cutSets;
}

/**
 * Injects losses of domains into copies of a running cluster, so that they meet the roles and the latent faults that
 * real ones would. Nothing else fails in a copy.
 */
class DomainLossExperiment {
  private readonly model: Model;
  private readonly trunk: StepwiseSimulation;
  private readonly copy: StepwiseSimulation;
  private readonly rewards: Float64Array;
  private readonly findActivity = memoize((name: string) => this.model.activities.findIndex((a) => a.name === name));
  /** The domains whose failure is about to fire in the copy. */
  private readonly injected = new Set<number>();
  /** The moment on the trunk at which losses are injected. */
  private time = 0;
  private trials = 0;

  constructor(private readonly cluster: ScenarioWithDesign) {
    const { model } = cluster.design;
    const key = deriveRngKeyFromSeed(`${cluster.scenario.seed}/domain losses`);
    this.model = model;
    this.rewards = new Float64Array(model.levels.length);
    this.trunk = new StepwiseSimulation(model, key);
    // The copy treats every failure clock as one that never fires.
    const quiet: Model = {
      ...model,
      fire: (activity, subject, world, scheduler) => {
        const isInjected = activity === this.findActivity("domainFails") && this.injected.delete(subject);
        if (isInjected || !model.activities[activity]!.clock) model.fire(activity, subject, world, scheduler);
      },
    };
    this.copy = new StepwiseSimulation(quiet, key);
    this.trunk.reset(0);
  }

  /** Moves on to a later moment at which the cluster is up and no domain is lost, unless such moments are rare. */
  advance(): void {
    const { trunk } = this;
    const recovers = this.findActivity("domainMended");
    const sites = this.cluster.scenario.spec.sites!;
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const eventsPerSecond = trunk.events / Math.max(1, this.time);
      this.time += Math.min(SPACING.seconds, SPACING.events / eventsPerSecond, this.time + 1);
      while (trunk.due <= this.time) trunk.step();
      if (!this.isDown(trunk) && !sites.some((_, domain) => trunk.isPending(recovers, domain))) return;
    }
  }

  /** Simulates the loss of these domains at once, until the cluster has settled after their return. */
  lose(domains: readonly number[]): Trial {
    const { copy, trunk } = this;
    const sites = this.cluster.scenario.spec.sites!;
    const outage = OUTAGE_MULTIPLE * Math.max(...domains.map((domain) => sites[domain]!.fails!.repair.mean));
    const fails = this.findActivity("domainFails");
    const recovers = this.findActivity("domainMended");
    const start = this.time;
    copy.restore(trunk.snapshot(++this.trials));
    for (const domain of domains) this.injected.add(domain);
    copy.interrupt(start, (scheduler) => {
      for (const domain of domains) {
        scheduler.cancel(fails, domain);
        scheduler.start(fails, domain, immediate());
      }
    });
    copy.interrupt(start, (scheduler) => {
      for (const domain of domains) {
        scheduler.cancel(recovers, domain);
        scheduler.start(recovers, domain, deterministic({ value: outage }));
      }
    });
    const during = this.measureDowntime(start, start + outage);
    const hasWaited = this.isDown(copy);
    const after = this.measureDowntime(start + outage, start + outage + AFTERMATH.seconds);
    return { hasWaited, seconds: hasWaited ? after : during + after };
  }

  /** Runs the copy up to just before `until`, and returns the seconds since `from` for which it was down. */
  private measureDowntime(from: number, until: number): number {
    const { copy } = this;
    let seconds = 0;
    for (let steps = 0; steps < AFTERMATH.events; steps++) {
      if (this.isDown(copy)) seconds += Math.min(copy.due, until) - Math.max(copy.now, from);
      if (copy.due >= until) break;
      copy.step();
    }
    return seconds;
  }

  private isDown({ world }: StepwiseSimulation): boolean {
    this.model.measure(world, this.rewards);
    return this.rewards[SYSTEM_DOWN_REWARD_INDEX]! > 0;
  }
}
