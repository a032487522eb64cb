import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { BackupSpec } from "../../cluster/repair/backupSection.js";
import { computeDataThreatOutcome, type DataThreatOutcome } from "../../cluster/repair/cleanCopy.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { findRoughExchangeRate } from "../../input/units/roughExchangeRates.js";
import { maxBy, minBy, sumBy, unique } from "../../kernel/collections.js";
import { lazily, memoize } from "../../kernel/memoize.js";
import { computeShareWithinRpo } from "../../objectives/dataLoss/dataThreatLosses.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import { listBackupProtectionItems } from "../../study/dataThreats/backupProtectionCost.js";
import { priceDataThreat } from "../../study/dataThreats/dataLossCost.js";
import { type RecoveryTier, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import { SampledTimes } from "../../study/siteLoss/tiers/sampledTimes.js";
import type { SimulatedTier } from "../../study/siteLoss/tiers/tierSimulator.js";
import { listProtectedBackups, resolveOffer } from "../designs/settings/backupProtectionOptions.js";
import type { LimitedRecovery } from "./bottlenecks.js";
import { simulateUnlimited, simulateWithoutLink } from "./bottlenecks.js";
import type { RecoveryTerms } from "./recoveryTerms.js";

/** One way to keep the backups of a site, and what it adds to today's cost. */
export interface CleanCopy {
  readonly backup: BackupSpec;
  /** One for each ransomware that the systems state, and the one of those that leaves a clean copy least often. */
  readonly outcomes: readonly DataThreatOutcome[];
  readonly outcome: DataThreatOutcome;
  readonly purchases: readonly Purchase[];
  readonly cost: number;
}

/** Today's backups, those of the plan, and the cheapest that would meet the same targets. */
export type CleanCopies = Readonly<Record<"today" | "chosen" | "cheapest", CleanCopy>>;

/** Whether enough attacks leave a tier a clean copy, at most `age` seconds old. */
export const leavesCleanCopy = ({ outcomes }: CleanCopy, tier: RecoveryTier, age?: number): boolean =>
  sumTierBytes(tier) === 0 ||
  outcomes.every((one) => (age === undefined ? 1 - one.noCleanCopy : computeShareWithinRpo(one, age)) >= tier.share);

/** Returns the chance that a tier has what it needs to be restored. */
export const findCleanChance = ({ outcome }: CleanCopy, tier: RecoveryTier): number =>
  sumTierBytes(tier) === 0 ? 1 : 1 - outcome.noCleanCopy;

type GetTier = (tier: number) => SimulatedTier;

/** Raises the share of each tier's restores that must be on time, so that it holds jointly with the chance of a clean copy. */
export const requireCleanCopy = (tiers: readonly RecoveryTier[], copy: CleanCopy, getTier: GetTier): GetTier =>
  memoize((i: number) => {
    const simulated = getTier(i);
    const share = tiers[i].share / findCleanChance(copy, tiers[i]);
    return share <= 1 ? { ...simulated, back: new SampledTimes(simulated.back.values, share) } : simulated;
  });

const findWorst = (outcomes: readonly DataThreatOutcome[]): DataThreatOutcome =>
  maxBy(outcomes, ({ noCleanCopy }) => noCleanCopy);

/** Finds the weakest backups of a site. One attack hits all its systems, so they face every ransomware that any of them states. */
function describeExposure(
  stores: readonly RecoveryTier[],
  spec: ClusterSpec,
): { present: BackupSpec; findOutcomes(backup: BackupSpec): DataThreatOutcome[] } {
  const { every, takes, logs } = stores[0] ? maxBy(stores, ({ backup }) => backup.every).backup : spec.backup;
  const systems = stores[0] ? stores.flatMap((tier) => tier.systems.filter(({ bytes }) => bytes > 0)) : [spec];
  const threats = unique(systems.map(({ ransomware = spec.ransomware! }) => ransomware));
  const kept = unique(systems.map(({ backup = spec.backup }) => backup)).map(
    ({ retention, copy, immutable }): BackupSpec => ({
      ...spec.backup,
      every,
      takes,
      logs,
      retention,
      copy,
      immutable,
    }),
  );
  const attack = (backup: BackupSpec) => threats.map((threat) => computeDataThreatOutcome(threat, backup));
  const present = maxBy(kept, (backup) => findWorst(attack(backup)).noCleanCopy);
  // Unless the plan changes them, the other systems keep their own backups.
  const isPresent = ({ retention, immutable }: BackupSpec): boolean =>
    retention === present.retention && immutable?.retention === present.immutable?.retention;
  return { present, findOutcomes: (backup) => (isPresent(backup) ? kept : [backup]).flatMap(attack) };
}

/** If no option leaves a clean copy often enough, those whose chance is this close to the best count as equal. */
const NEAR_BEST = 0.02;

/**
 * Chooses the retention and the immutable copy of a whole site, if ransomware is a target. Of the options that leave a clean copy
 * often enough, and meet each target that any can, it takes the one whose price and expected loss add up to the least.
 * @param budget what is left of the annual budget. Only a target makes the choice exceed it.
 */
export function chooseCleanCopy(
  attack: LimitedRecovery & { readonly tiers: readonly RecoveryTier[] },
  { scenario, catalog, survive }: RecoveryTerms,

  budget: number,
  downtimeCurrency = scenario.prices.currency,
): CleanCopies {
  const { tiers } = attack;
  const { spec, prices, needs } = scenario;
  const stores = tiers.filter((tier) => sumTierBytes(tier) > 0);
  const { present, findOutcomes } = describeExposure(stores, spec);
  const listItems = (backup: BackupSpec) =>
    listBackupProtectionItems(backup, sumBy(stores, sumTierBytes) / 1e12, prices);
  const owned = new Map(listItems(present).map(({ name, quantity }) => [name, quantity]));
  const assess = (backup: BackupSpec): CleanCopy => {
    const purchases = listItems(backup)
      .map((item) => ({ ...item, quantity: item.quantity - (owned.get(item.name) ?? 0) }))
      .filter(({ quantity }) => quantity > 0);
    const outcomes = findOutcomes(backup);
    return { backup, outcome: findWorst(outcomes), outcomes, purchases, cost: sumBy(purchases, annualize) };
  };
  const today = assess(present);
  if (!survive.includes("ransomware") || !stores[0]) return { today, chosen: today, cheapest: today };
  let options = listProtectedBackups(present, resolveOffer(needs, createPresetDefaultsTracker(catalog))).map(assess);
  const narrow = (keeps: (option: CleanCopy) => boolean): boolean => {
    const kept = options.filter(keeps);
    if (kept[0]) options = kept;
    return kept.length > 0;
  };
  const strictest = maxBy(stores, ({ share }) => share);
  const narrowOrComeClose = (keeps: (option: CleanCopy) => boolean): void => {
    const best = Math.min(...options.map(({ outcome }) => outcome.noCleanCopy));
    if (!narrow(keeps)) narrow(({ outcome }) => outcome.noCleanCopy <= best + NEAR_BEST);
  };
  narrowOrComeClose((option) => leavesCleanCopy(option, strictest));
  for (const rpo of unique(stores.flatMap((tier) => tier.rpo ?? [])))
    narrow((option) => leavesCleanCopy(option, strictest, rpo));
  const getTier = attack.simulate({});
  const getUnlimited = simulateUnlimited(attack);
  const getWithoutLink = lazily(() => simulateWithoutLink(attack));
  for (const [i, { rto }] of tiers.entries()) {
    if (rto === undefined) continue;
    const isOnTime = (get: GetTier) => (option: CleanCopy) =>
      requireCleanCopy(tiers, option, get)(i).back.isWithin(rto);
    // A tier that is late with every copy gets one that would do if its restore, or else its link too, were faster.
    if (narrow(isOnTime(getTier)) || narrow(isOnTime(getUnlimited)) || narrow(isOnTime(getWithoutLink()))) continue;
    if (getTier(i).back.isWithin(rto)) narrowOrComeClose(isOnTime(getTier));
  }
  const cheapest = minBy(options, ({ cost }) => cost);
  narrow(({ cost }) => cost <= Math.max(budget, cheapest.cost));
  const exchange = findRoughExchangeRate(prices.currency).amount / findRoughExchangeRate(downtimeCurrency).amount;
  // Without a clean copy, the tiers are also down while they are set up anew.
  const rebuilding = exchange * today.outcome.threat.rebuild.mean * sumBy(stores, ({ downtimeCost }) => downtimeCost);
  const losses = {
    perSecond: scenario.dataLossCost ?? 0,
    maxWrites: Number.POSITIVE_INFINITY,
    dataValue: (scenario.dataValue ?? 0) + rebuilding,
    isAssumed: false,
  };
  const chosen = minBy(options, ({ cost, outcome }) => {
    const { lostWrites, allData } = priceDataThreat(outcome, losses);
    return cost + lostWrites + allData;
  });
  return { today, chosen, cheapest };
}
