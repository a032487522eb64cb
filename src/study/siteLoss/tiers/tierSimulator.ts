import { countRestoreAttempts } from "../../../cluster/restoreAttempts.js";
import { limitRestoreRate } from "../../../cluster/restoreFromCopy.js";
import { findChangeForTransfer } from "../../../cluster/restoreTime.js";
import type { RecoveryStrategySpec } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { listRecoverySteps } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { sum, sumBy, unique } from "../../../kernel/collections.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { BoundedCache, getOrCompute, lazily, memoize } from "../../../kernel/memoize.js";
import type { MeanStep } from "../../../results/arithmeticSchemas.js";
import type { RecoveryPhases } from "../planRecovery.js";
import { addDecision, drawShares, drawTimes, RECOVERIES, sampleSteps } from "../sampleRecovery.js";
import type { RecoveryTier, TierStrategy } from "./recoveryTier.js";
import { countRunning, countSystems, orderByUrgency, sumTierBytes } from "./recoveryTier.js";
import { addRotated, raiseTo, SampledTimes } from "./sampledTimes.js";
import {
  accumulateBacklog,
  type Backlog,
  createRestoreQueue,
  type RecoveryLimits,
  type TierWork,
  type Turn,
  waitForChecks,
} from "./tierQueues.js";

/*
 * One recovery of a whole site is a fixed graph of events: the decision, the servers at the place of recovery, the restores
 * one after another, and for each tier its start once its data is there and the tiers that it waits for are back. So each
 * event's time follows from those before it, and is computed for all sampled recoveries at once.
 *
 * Starts and people go to the most urgent tier. After each event that it waits for, a tier also waits for the work of the more
 * urgent tiers that may be left then. A restored tier also queues behind those that were restored just before it.
 * The restores that wait for new servers begin once those at the prepared place have ended.
 */

/** What the times of a site's recovery depend on, besides its tiers. */
export interface RecoveryTiming extends RecoveryLimits {
  getStrategy(strategy: TierStrategy, tier?: RecoveryTier): RecoveryStrategySpec;
  /** If the restore rate is an assumption, the usual time to restore 1 TB at it, which includes checks and varies. */
  readonly usualRestore?: Distribution | undefined;
  /** That assumed rate, before any link limits it. */
  readonly usualRate?: number;
  /** The bits per second of the link that all restores cross, if they cross one. If one tier does, all tiers do. */
  readonly linkSpeed?: number | undefined;
  /** The factor by which the transfers of a recovery take longer than at that rate. Default: 1. */
  readonly slowdown?: Distribution;
  /** Returns the shipped logs that a tier's restore reads, as a share of its data. Default: none. */
  readonly findLogShare?: (tier: RecoveryTier) => number;
}

/** Returns the bytes that the restore of a tier reads: its data and its logs. */
export const sumRestoredBytes = (tier: RecoveryTier, { findLogShare }: RecoveryTiming): number =>
  sumTierBytes(tier) * (1 + (findLogShare?.(tier) ?? 0));

/** Replaces some limits. A restore rate counts as stated. */
export const withLimits = <Timing extends RecoveryTiming>(timing: Timing, limits: Partial<RecoveryLimits>): Timing => ({
  ...timing,
  ...limits,
  ...(limits.restoreRate && { usualRestore: undefined }),
});

/** A strategy for each tier, and the order in which the restored ones get their data. */
export interface RecoverySchedule {
  readonly strategies: readonly TierStrategy[];
  /** Indices of tiers. A restored tier that it leaves out waits for no data. */
  readonly order: readonly number[];
}

/** The bytes that the restores have read up to some point. */
interface Transfer {
  readonly bytes: number;
  /** The tiers so far whose restores may fail and be repeated. */
  readonly repeating: readonly number[];
  /** The cache key of those tiers, with the bytes that each restores. */
  readonly repeatingKey: string;
}

/** A tier's place in the queue of restores. */
interface QueuedRestore extends Transfer, Turn {
  /** For an unprepared tier, the last restore at the prepared place. */
  readonly follows?: { readonly tier: number; readonly before: Transfer } | undefined;
}

/** The first systems of a tier, and their part of its data. */
export interface TierPortion {
  readonly systems: number;
  readonly part: number;
}

/** How one tier comes back. */
export interface SimulatedTier {
  readonly id: number;
  /** True if it waits for a restore of its data. */
  readonly isRestored: boolean;
  /** Until its last system is back. */
  readonly back: SampledTimes;
  /** Returns the times until its first systems have their data, and until they are back. */
  sampleUpTo(portion: TierPortion): Readonly<Record<"loaded" | "back", SampledTimes>>;
  /** The mean time from its start until it is back. */
  getMeanStartTime(): number;
  /** Divides the mean of `back` into the wait for servers, for data, and for other tiers and people, and its own start. */
  listMeanSteps(): MeanStep[];
}

/** Up to about 100 MB of samples. */
const MAX_CACHED_TIERS = 1000;
/** Many equal systems are restored in at most this many parts, each of which fails as a whole. */
const MAX_PARTS = 50;

type OwnSteps = Readonly<Record<"ready" | "start" | "check", Float64Array>>;

/** Most tiers, and most variations of a plan, have the same steps. */
const sampledSteps = new BoundedCache<OwnSteps>(100);

const findMean = memoize((times: Float64Array): number => sum(times) / RECOVERIES, new WeakMap());

let lastId = 0;

/** Tells the variants of a tier apart in the keys of a cache. */
const identifyTier = memoize((_: RecoveryTier): number => ++lastId, new WeakMap());

/** What the simulators of a site sample once for each tier, whatever their limits. */
interface TierSamples {
  readonly steps: Map<TierStrategy, OwnSteps>;
  repeatedBytes?: Float64Array;
}

/** Simulates the recovery of some tiers under any schedule. All schedules see the same random draws. */
export class TierSimulator {
  private known = new BoundedCache<SimulatedTier>(MAX_CACHED_TIERS);
  private getSamples = memoize((_: RecoveryTier): TierSamples => ({ steps: new Map() }), new WeakMap());
  private readonly awaited: readonly number[];
  readonly timing: RecoveryTiming;

  constructor(
    readonly tiers: readonly RecoveryTier[],
    timing: RecoveryTiming,
  ) {
    this.timing = { ...timing, restoreRate: limitRestoreRate(timing.restoreRate, timing.linkSpeed) };
    this.awaited = unique(tiers.flatMap(({ after }) => after)).sort((a, b) => a - b);
  }

  /** Returns for each restored tier what is ahead of it. */
  private queueRestores({ strategies, order }: RecoverySchedule, work: readonly TierWork[]): QueuedRestore[] {
    const { tiers, timing } = this;
    const restored = order.filter((tier) => strategies[tier] === "restore" && sumTierBytes(tiers[tier]!) > 0);
    const before: QueuedRestore[] = [];
    const addQueue = (queue: readonly number[], follows?: QueuedRestore["follows"]): void => {
      const enqueue = createRestoreQueue(timing);
      let transfer: Transfer = { bytes: 0, repeating: [], repeatingKey: "" };
      for (const tier of queue) {
        const own = sumRestoredBytes(tiers[tier]!, timing);
        const { start, person } = enqueue(work[tier]!, own / timing.restoreRate);
        const { bytes, repeating, repeatingKey } = transfer;
        before[tier] = { bytes, repeating, repeatingKey, start, person, follows };
        const mayRepeat = (tiers[tier]!.backup.success ?? 1) < 1;
        transfer = {
          bytes: bytes + own,
          repeating: mayRepeat ? [...repeating, tier] : repeating,
          repeatingKey: mayRepeat ? `${repeatingKey}${tier}:${own},` : repeatingKey,
        };
      }
    };
    const prepared = restored.filter((tier) => !tiers[tier]!.isUnprepared);
    const last = prepared.at(-1);
    addQueue(prepared);
    addQueue(
      restored.filter((tier) => tiers[tier]!.isUnprepared),
      last === undefined ? undefined : { tier: last, before: before[last]! },
    );
    return before;
  }

  /** Returns a function that simulates a tier, and those that it waits for, when it is first asked for. */
  simulate(schedule: RecoverySchedule): (tier: number) => SimulatedTier {
    const { strategies } = schedule;
    const work = strategies.map((strategy, tier) => this.findWork(tier, strategy));
    const before = this.queueRestores(schedule, work);
    const { ahead, through } = accumulateBacklog(orderByUrgency(this.tiers), work);
    const simulateTier = memoize((tier: number): SimulatedTier => {
      const { after } = this.tiers[tier]!;
      const { starts, checks } = ahead[tier]!;
      const awaited = after.map(simulateTier);
      const { bytes, repeatingKey, start, person, follows } = before[tier] ?? {};
      const earlier = follows && [
        identifyTier(this.tiers[follows.tier]!),
        follows.before.bytes,
        follows.before.repeatingKey,
      ];
      const queue = `${bytes} ${repeatingKey} ${start} ${person} ${earlier} ${starts} ${checks}`;
      const key = `${identifyTier(this.tiers[tier]!)} ${strategies[tier]} ${queue} ${awaited.map(({ id }) => id)}`;
      return getOrCompute(this.known, key, () =>
        this.createTier(tier, strategies[tier]!, before[tier], [
          { times: this.sampleOwnSteps(tier, strategies[tier]!).ready, starts, checks },
          ...after.map((other, i) => ({
            times: awaited[i]!.back.values,
            starts: starts - through[other]!.starts,
            checks: checks - through[other]!.checks,
          })),
        ]),
      );
    });
    return simulateTier;
  }

  /** Returns the simulator for other limits. It shares the samples that do not depend on them. */
  withLimits(limits: Partial<RecoveryLimits>): TierSimulator {
    const other = new TierSimulator(this.tiers, withLimits(this.timing, limits));
    other.getSamples = this.getSamples;
    return other;
  }

  /** Returns the simulator for variants of the same tiers, which wait for the same others. It shares all samples. */
  withTiers(tiers: readonly RecoveryTier[]): TierSimulator {
    if (tiers.every((tier, i) => tier === this.tiers[i])) return this;
    const other = new TierSimulator(tiers, this.timing);
    other.getSamples = this.getSamples;
    other.known = this.known;
    return other;
  }

  /** Returns the simulator in which no tier waits for starts or people. */
  readonly withoutQueues = lazily(
    (): TierSimulator => this.withLimits({ startRate: Number.POSITIVE_INFINITY, people: Number.POSITIVE_INFINITY }),
  );

  /** Returns what a tier asks of the starts and the people that all share. */
  findWork(tier: number, strategy: TierStrategy): TierWork {
    const own = this.tiers[tier]!;
    if (own.failover) return { starts: 0, checkTime: 0 };
    const { automatic } = this.timing.getStrategy(strategy, own);
    return {
      starts: countSystems(own) - countRunning(own, strategy),
      checkTime: automatic ? 0 : findMean(this.sampleOwnSteps(tier, strategy).check),
    };
  }

  /** @param awaited the events that it waits for, with the backlog that follows each. */
  private createTier(
    tier: number,
    strategy: TierStrategy,
    before: QueuedRestore | undefined,
    awaited: readonly (Backlog & { readonly times: Float64Array })[],
  ): SimulatedTier {
    const { ready, start, check } = this.sampleOwnSteps(tier, strategy);
    const { share } = this.tiers[tier]!;
    const all = countSystems(this.tiers[tier]!);
    const work = this.findWork(tier, strategy);
    const transfer = sumRestoredBytes(this.tiers[tier]!, this.timing) / this.timing.restoreRate;
    const { startRate, people } = this.timing;
    const attended = awaited.filter(({ checks }) => work.checkTime > 0 && checks >= people);
    const firstCheck = RECOVERIES / 2 + this.awaited.length * tier;
    // Tiers that none waits for share their draws, so that only their place in a queue tells equal ones apart.
    const offset = this.awaited.indexOf(tier) + 1;
    const begin = before?.follows ? this.waitForRestore(ready, before.follows) : ready;
    const sampleLoaded = (part: number): Float64Array =>
      before ? this.addTransfer(begin, before, tier, part) : ready.slice();
    /** Turns the times at which the data is there into those at which the systems are back. */
    const addStart = (back: Float64Array, { systems, part }: TierPortion): SampledTimes => {
      const queued = before ? Math.max(before.person, before.start + (systems - 1) / startRate) - part * transfer : 0;
      if (queued > 0) raiseTo(back, back, queued);
      const started = work.starts - (all - systems);
      for (const { times, starts } of awaited)
        raiseTo(back, times, started > 0 ? (starts + started - 1) / startRate : 0);
      for (const { times, checks } of attended) waitForChecks(back, times, check, checks, people, firstCheck);
      addRotated(back, start, offset);
      return new SampledTimes(back, share);
    };
    const sampleUpTo = (portion: TierPortion) => {
      const loaded = sampleLoaded(portion.part);
      return { loaded: new SampledTimes(loaded, share), back: addStart(loaded.slice(), portion) };
    };
    return {
      id: ++lastId,
      isRestored: before !== undefined,
      back: addStart(sampleLoaded(1), { systems: all, part: 1 }),
      sampleUpTo,
      getMeanStartTime: () => findMean(start),
      listMeanSteps() {
        const { loaded, back } = sampleUpTo({ systems: all, part: 1 });
        const ends = [
          0,
          findMean(ready),
          findMean(loaded.values),
          findMean(back.values) - findMean(start),
          findMean(back.values),
        ];
        return ["servers", "data", "queue", "start"].map((name, i) => ({
          name,
          seconds: Math.max(0, ends[i + 1]! - ends[i]!),
        }));
      },
    };
  }

  /** Returns when the servers of a tier are ready for its data, the time from its start until it is back, and the part that takes a person. */
  private sampleOwnSteps(tier: number, strategy: TierStrategy): OwnSteps {
    const own = this.tiers[tier]!;
    return getOrCompute(this.getSamples(own).steps, strategy, () => {
      const { failover, start, systems } = own;
      if (failover) {
        const { outages = Float64Array.of(0) } = failover;
        const ready = drawShares(`failover of tier ${tier}`).map(
          (share) => outages[Math.floor(share * outages.length)]!,
        );
        return { ready, start: new Float64Array(RECOVERIES), check: new Float64Array(RECOVERIES) };
      }
      const spec = this.timing.getStrategy(strategy, own);
      const servingNodes = sumBy(systems, ({ count, machines }) => count * Math.ceil(machines));
      const steps = listRecoverySteps(spec, { restore: undefined, servingNodes }).map((step) =>
        step.name === "restore" ? { ...step, takes: deterministic({ value: 0 }) } : step,
      );
      const phases: RecoveryPhases = { ...spec, steps: [...steps, { name: "failover", takes: start, success: 1 }] };
      const launched = steps.findLastIndex(({ name }) => name === "scaleUp") + 1;
      return getOrCompute(sampledSteps, JSON.stringify(phases), () => ({
        ready: addDecision(phases, sampleSteps(phases, 0, launched)),
        start: sampleSteps(phases, launched),
        check: sampleSteps(phases, launched, steps.length),
      }));
    });
  }

  /** Delays the times at which servers are ready until an earlier restore has ended. */
  private waitForRestore(ready: Float64Array, { tier, before }: NonNullable<QueuedRestore["follows"]>): Float64Array {
    const times = this.addTransfer(this.sampleOwnSteps(tier, "restore").ready, before, tier, 1);
    raiseTo(times, ready);
    return times;
  }

  /** Adds the time that the restores take until the first `part` of a tier's data is there. */
  private addTransfer(ready: Float64Array, before: Transfer, tier: number, part: number): Float64Array {
    const { restoreRate, usualRestore, usualRate = restoreRate, slowdown } = this.timing;
    const seconds = new Float64Array(RECOVERIES).fill(
      (before.bytes + part * sumRestoredBytes(this.tiers[tier]!, this.timing)) / restoreRate,
    );
    for (const other of [...before.repeating, tier]) {
      const repeated = this.sampleRepeatedBytes(other);
      const weight = (other === tier ? part : 1) / restoreRate;
      if (repeated) for (let i = 0; i < RECOVERIES; i++) seconds[i]! += weight * repeated[i]!;
    }
    const factors = slowdown && drawTimes("slowdown", slowdown);
    if (factors) for (let i = 0; i < RECOVERIES; i++) seconds[i]! *= factors[i]!;
    if (usualRestore) {
      const usual = drawTimes("restore 0", usualRestore);
      let transfer = -1;
      let factor = 1;
      let shift = 0;
      for (let i = 0; i < RECOVERIES; i++) {
        if (seconds[i] !== transfer) {
          transfer = seconds[i]!;
          // The wait for the link does not vary.
          const own = Math.min(transfer, (transfer * restoreRate) / usualRate);
          ({ factor, shift } = findChangeForTransfer(usualRestore.mean, own));
          shift += transfer - own;
        }
        seconds[i] = factor * usual[i]! + shift;
      }
    }
    addRotated(seconds, ready, 0);
    return seconds;
  }

  /** Samples the bytes of a tier that are read again, from older copies. Returns undefined if its restores never fail. */
  private sampleRepeatedBytes(tier: number): Float64Array | undefined {
    const { systems, backup } = this.tiers[tier]!;
    const { success = 1 } = backup;
    if (success === 1) return undefined;
    const samples = this.getSamples(this.tiers[tier]!);
    if (samples.repeatedBytes) return samples.repeatedBytes;
    const luck = drawShares(`restore of tier ${tier} works`);
    const repeated = new Float64Array(RECOVERIES);
    const withLogs = 1 + (this.timing.findLogShare?.(this.tiers[tier]!) ?? 0);
    let offset = 0;
    for (const { count, bytes } of systems) {
      const parts = Math.min(count, MAX_PARTS);
      for (const end = offset + parts; offset < end; offset++)
        for (let i = 0; i < RECOVERIES; i++)
          repeated[i]! +=
            ((countRestoreAttempts(success, luck[(i + offset) % RECOVERIES]!) - 1) * withLogs * bytes * count) / parts;
    }
    samples.repeatedBytes = repeated;
    return repeated;
  }
}
