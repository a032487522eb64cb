import { maxBy, range } from "../../kernel/collections.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { BoundedCache, memoize } from "../../kernel/memoize.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listAwaitedTiers, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { RecoverySchedule, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import { roundUp } from "./bottlenecks.js";
import { judgeTiers } from "./judgeTiers.js";
import { findBestOrder, listStepTimes, orderByDueTime, priceDowntime } from "./orderRestores.js";
import { traceProgress } from "./recoveryTimeline.js";
import type { LinkTerms } from "./siteLink.js";

/** No restore rate beyond this is considered, in bytes per second. */
const MAX_RATE = 1e15;

/** Finds the restore rate at which each tier meets its RTO, if the tiers are restored by their due times. */
function findNeededRates(simulator: TierSimulator, strategies: readonly TierStrategy[]): (number | null)[] {
  const { tiers } = simulator;
  const { order } = orderByDueTime(
    simulator,
    listStepTimes(simulator, strategies),
    tiers.map(({ rto }) => rto),
  );
  const ancestors = listAwaitedTiers(tiers);
  const simulateAt = memoize(
    (rate: string) => simulator.withLimits({ restoreRate: Number(rate) }).simulate({ strategies, order }),
    new BoundedCache(30),
  );
  return tiers.map(({ rto }, tier) => {
    const isMet = (rate: number): boolean => simulateAt(`${rate}`)(tier).back.isWithin(rto);
    const waitsForData = [tier, ...ancestors[tier]!].some((one) => sumTierBytes(tiers[one]!) > 0);
    if (rto === undefined || !waitsForData || !isMet(MAX_RATE)) return null;
    const isNarrow = (low: number, high: number): boolean => roundUp(low) === roundUp(high);
    return roundUp(bisect([1, MAX_RATE], isMet, { midpoint: geometricMean, isNarrow, maxSteps: 16 }).high);
  });
}

/** Finds the best order in which to restore every tier from its present backups. */
function scheduleRestores(simulator: TierSimulator): { schedule: RecoverySchedule; isExhaustive: boolean } {
  const { tiers } = simulator;
  const strategies = tiers.map((): TierStrategy => "restore");
  const { order, isExhaustive } = findBestOrder(
    simulator,
    strategies,
    tiers.map(({ rto }) => rto),
  );
  return { schedule: { strategies, order }, isExhaustive };
}

/**
 * Simulates a recovery in which every tier is restored from its present backups, in the best order.
 * @param unprepared the simulator that waits for new servers, unless the user has hosts elsewhere.
 */
export function assessRestoreOnly(
  simulator: TierSimulator,
  unprepared: TierSimulator | undefined,
  link: LinkTerms,
): Required<Pick<SiteRecovery, "restoreOnly" | "today" | "isExhaustive">> {
  const { tiers } = simulator;
  const { schedule, isExhaustive } = scheduleRestores(simulator);
  const { strategies } = schedule;
  const getTier = simulator.simulate(schedule);
  const speed = link.stated ?? Number.POSITIVE_INFINITY;
  const rates = findNeededRates(simulator, strategies);
  const asToday = { ...link, mayBackUpMoreOften: false, keepsBackups: true };
  const outcomes = judgeTiers(simulator, schedule, asToday, speed).map(({ outcome }, tier) => ({
    ...outcome,
    restoreRateNeeded: rates[tier] ?? null,
  }));
  const last = maxBy(range(tiers.length), (tier) => outcomes[tier]!.recoveryTime);
  const { recoveryTime } = outcomes[last]!;
  const withoutData = simulator.simulate({ strategies, order: [] })(last).back.required;
  const restoreOnly: SiteRecovery["restoreOnly"] = {
    recoveryTime,
    bottleneck: 2 * withoutData < recoveryTime ? "restore" : "steps",
    tiers: outcomes.toSorted((a, b) => a.recoveryTime - b.recoveryTime),
    downtimeCost: priceDowntime(tiers, getTier) || null,
    progress: traceProgress(tiers, getTier),
  };
  const getToday = unprepared?.simulate(schedule) ?? getTier;
  const today = {
    hasHosts: !unprepared,
    recoveryTime: Math.max(...tiers.map((_, tier) => getToday(tier).back.required)),
    downtimeCost: priceDowntime(tiers, getToday) || null,
    progress: unprepared ? traceProgress(tiers, getToday) : restoreOnly.progress,
  };
  return { restoreOnly, today, isExhaustive };
}
