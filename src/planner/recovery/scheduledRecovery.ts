import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { SampledTimes } from "../../study/siteLoss/tiers/sampledTimes.js";
import type { RecoverySchedule, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Deadlines, JointRecovery, Plan } from "../portfolio/portfolio.js";
import { chooseOrder, findBestOrder, listCandidateOrders, priceMeanRises } from "./orderRestores.js";
import type { TierOption } from "./tierOptions.js";

/** What the recoveries of all plans at one place have in common. */
interface Scheduling {
  readonly simulator: TierSimulator;
  readonly maxOrders: number;
  readonly stepTimes: readonly number[];
  /** Converts the cost of downtime to the currency of the prices. */
  readonly exchangeRate: number;
}

/**
 * The recovery of all tiers under a plan, in the best order of its restores. It simulates a tier when a figure first depends
 * on it. Most often a search asks only whether the plan is in time, and the tiers with deadlines tell that.
 */
export class ScheduledRecovery implements JointRecovery, RecoverySchedule {
  readonly simulator: TierSimulator;
  readonly strategies: readonly TierStrategy[];
  readonly isExact: boolean;
  private readonly candidates: readonly (readonly number[])[];
  private bestOrder: readonly number[] | undefined;
  private meetsDeadlines: boolean | undefined;
  private means: Record<"times" | "rises", readonly number[]> | undefined;
  private requiredTimes: readonly number[] | undefined;

  constructor(
    private readonly scheduling: Scheduling,
    plan: Plan<TierOption>,
    private readonly deadlines: Deadlines,
  ) {
    const { simulator, maxOrders, stepTimes } = scheduling;
    this.simulator = simulator.withTiers(plan.map(({ recovery }) => recovery.tier));
    this.strategies = plan.map(({ recovery }) => recovery.strategy);
    const rtos = simulator.tiers.map(({ rto }) => rto);
    // A deadline beyond an RTO is the best time that a tier can have, in the order that comes closest to the RTOs.
    const findKnown = deadlines.some((deadline, tier) => deadline! > rtos[tier]!)
      ? () => findBestOrder(this.simulator, this.strategies, rtos, { maxOrders, stepTimes }).order
      : undefined;
    const { orders, isExhaustive } = listCandidateOrders(this.simulator, this.strategies, deadlines, {
      findKnown,
      maxOrders,
      stepTimes,
    });
    this.candidates = orders;
    this.isExact = isExhaustive;
  }

  /** Counts the orders among which it chooses. */
  countOrders(): number {
    return this.candidates.length;
  }

  get order(): readonly number[] {
    this.bestOrder ??= chooseOrder(this.simulator, this.strategies, this.deadlines, this.candidates);
    return this.bestOrder;
  }

  get isInTime(): boolean {
    if (this.meetsDeadlines === undefined) {
      const first = this.candidates.findIndex((order) => this.isInTimeWith(order));
      // A later order need not replace one that is late only by rounding.
      this.meetsDeadlines = first === 0 || (first > 0 && this.isInTimeWith(this.order));
    }
    return this.meetsDeadlines;
  }

  get meanTimes(): readonly number[] {
    return this.findMeans().times;
  }

  get meanRises(): readonly number[] {
    return this.findMeans().rises;
  }

  listRequiredTimes(): readonly number[] {
    this.requiredTimes ??= this.simulateAll().map(({ required }) => required);
    return this.requiredTimes;
  }

  private isInTimeWith(order: readonly number[]): boolean {
    const getTier = this.simulator.simulate({ strategies: this.strategies, order });
    return this.deadlines.every((deadline, tier) => deadline === undefined || getTier(tier).back.isWithin(deadline));
  }

  private simulateAll(): SampledTimes[] {
    const getTier = this.simulator.simulate(this);
    return this.strategies.map((_, tier) => getTier(tier).back);
  }

  private findMeans(): Record<"times" | "rises", readonly number[]> {
    if (this.means) return this.means;
    const { simulator, exchangeRate } = this.scheduling;
    const all = this.simulateAll();
    this.means = {
      times: all.map(({ mean }) => mean),
      rises: all.map((back, tier) => exchangeRate * priceMeanRises(simulator.tiers[tier]!, back)),
    };
    return this.means;
  }
}
