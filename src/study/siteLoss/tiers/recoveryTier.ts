import type { BackupPlace } from "../../../cluster/backupPlace.js";
import type { BackupSchedule } from "../../../cluster/backupSchedule.js";
import type { DataThreatSpec } from "../../../cluster/disruption/dataThreatSections.js";
import type { BackupSpec } from "../../../cluster/repair/backupSection.js";
import type { RecoveryStrategy } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import type { ReplicaKind } from "../../../cluster/siteRecovery/replicaKind.js";
import { range, sumBy } from "../../../kernel/collections.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { memoize } from "../../../kernel/memoize.js";
import type { SiteLossOutcome } from "../../../objectives/siteLoss/siteLossOutcome.js";
import type { OutagePrice } from "../../../scenario/prices/outagePrice.js";
import type { PriceList, Scenario } from "../../../scenario/resolvedScenarioTypes.js";

/** A VM or a service that has to come back, or several of one size. Its amounts are those of one. */
export interface RecoveredSystem {
  readonly name: string;
  readonly count: number;
  readonly bytes: number;
  /** Set if `bytes` is an assumption: the most that it plausibly is, which may be +Infinity. */
  readonly maxBytes?: number | undefined;
  /** The full size of its disks, if that is known to be more than `bytes`. */
  readonly provisionedBytes?: number | undefined;
  /** Its size after ransomware, if it outlives the site and so has no data to recover from that. */
  readonly ifEncrypted?: Pick<RecoveredSystem, "bytes" | "maxBytes"> | undefined;
  /** Its backups, if they are not those of the site. */
  readonly backup?: BackupSpec | undefined;
  /** Its ransomware, if that is not the site's. */
  readonly ransomware?: DataThreatSpec | undefined;
  /** What it takes to keep it running, in servers or instances of the price list. */
  readonly machines: number;
  /** The prices of one such machine and its license, where they are not those of the site's price list. */
  readonly prices?: PriceList["items"] | undefined;
}

/** How a service that also runs at another place carries on there. */
interface TierFailover {
  readonly strategy: SiteLossOutcome["strategy"];
  /** Equally likely lengths of its outage, and the seconds of writes that it loses. Absent if they are not modeled. */
  readonly outages?: Float64Array;
  readonly dataLoss: number;
}

/** Systems that share their targets and their protection. In a list of tiers, each follows those that it waits for. */
export interface RecoveryTier {
  readonly name: string;
  readonly rto: number | undefined;
  readonly rpo: number | undefined;
  /** Its own targets after ransomware. */
  readonly ransomwareRto?: number | undefined;
  readonly ransomwareRpo?: number | undefined;
  /** The share of recoveries that must meet its RTO. */
  readonly share: number;
  /** Per second, while any of its systems is down. */
  readonly downtimeCost: number;
  /** How that cost changes as an outage goes on. */
  readonly costRises?: OutagePrice["costRises"];
  /** The prices that a service of a stack states for its data. Default: those of the site. */
  readonly dataCosts?: Pick<Scenario, "dataLossCost" | "dataValue"> | undefined;
  /** The indices of the tiers that must be back before it starts. */
  readonly after: readonly number[];
  /** At least one, in the order in which they are restored. */
  readonly systems: readonly RecoveredSystem[];
  /** The time to start a system whose data is in place. */
  readonly start: Distribution;
  readonly backup: BackupSchedule;
  /** Whether a copy of its backups outlives the site. Default: unless it is on site. */
  readonly survives?: ((place: BackupPlace) => boolean) | undefined;
  /** The strategy that it must have, if the user states one. */
  readonly strategy?: TierStrategy | undefined;
  /** Whether its application can run in two places at once, if the user says so. */
  readonly runsTwice?: boolean | undefined;
  /** The kinds of replica that its systems allow. Default: those of their machines, or all if it runs twice. */
  readonly replicaKinds?: readonly ReplicaKind[] | undefined;
  /** The lag in seconds of each kind of replica, if it is a service of a stack. */
  readonly lags?: Readonly<Partial<Record<ReplicaKind, number>>> | undefined;
  /** True if its platform has no replica that is switched off. */
  readonly replicaRuns?: boolean | undefined;
  /** True if all its systems are managed databases, which have steps of their own. */
  readonly isManaged?: boolean | undefined;
  /** Set if it is not lost with the site. */
  readonly failover?: TierFailover | undefined;
  /** True if no place is prepared for it, so that its restore waits for new servers. */
  readonly isUnprepared?: boolean;
  /** True if its standby takes over without a decision. */
  readonly isAutomatic?: boolean;
  /** True if each of its writes waits for the other site. */
  readonly isSynchronous?: boolean;
  /** The loss of data that its backups or its replica are chosen for. Default: its RPO. */
  readonly plannedRpo?: number;
  /** True if its backups stay as they are, whatever they lose. */
  readonly keepsBackups?: boolean;
  /** True if it has no backup yet. Like one on site, `backup` then restores nothing until the plan pays for it. */
  readonly lacksBackup?: boolean | undefined;
}

export type TierStrategy = Exclude<RecoveryStrategy, "none">;

/** Returns the loss of data that a tier's backups or its replica are chosen for. */
export const getPlannedRpo = ({ plannedRpo, rpo }: RecoveryTier): number =>
  plannedRpo ?? rpo ?? Number.POSITIVE_INFINITY;

/** Returns the bytes that have to reach the place of recovery. */
export const sumTierBytes = memoize(
  ({ systems, failover }: RecoveryTier): number => (failover ? 0 : sumBy(systems, ({ count, bytes }) => count * bytes)),
  new WeakMap(),
);

export const countSystems = memoize(
  ({ systems }: RecoveryTier): number => sumBy(systems, ({ count }) => count),
  new WeakMap(),
);

/** Lists for each tier those that it waits for, directly or through others. */
export const listAwaitedTiers = memoize((tiers: readonly RecoveryTier[]): readonly ReadonlySet<number>[] => {
  const ancestors: Set<number>[] = [];
  for (const { after } of tiers) ancestors.push(new Set(after.flatMap((other) => [other, ...ancestors[other]!])));
  return ancestors;
}, new WeakMap());

/** Returns the price of downtime at which a tier's lost writes count: its own or, without one, that of all that wait for it. */
export function findPriceForData(tiers: readonly RecoveryTier[], { name, downtimeCost }: RecoveryTier): number {
  if (downtimeCost > 0) return downtimeCost;
  const needed = tiers.findIndex((tier) => tier.name === name);
  const awaited = listAwaitedTiers(tiers);
  return sumBy(tiers, (other, i) => (awaited[i]!.has(needed) ? other.downtimeCost : 0));
}

/** Orders tiers by their due times, each of which also holds for those that the tier waits for. */
export function sortByDueTime(
  tiers: readonly RecoveryTier[],
  own: readonly number[],
): { order: number[]; due: number[] } {
  const due = [...own];
  for (let tier = tiers.length - 1; tier >= 0; tier--)
    for (const other of tiers[tier]!.after) due[other] = Math.min(due[other]!, due[tier]!);
  return { order: range(due.length).sort((a, b) => (due[a] === due[b] ? a - b : due[a]! - due[b]!)), due };
}

/** Orders tiers as they get their starts and their people: the tightest RTO first, and then the costliest downtime. */
export const orderByUrgency = memoize((tiers: readonly RecoveryTier[]): readonly number[] => {
  const { due } = sortByDueTime(
    tiers,
    tiers.map(({ rto }) => rto ?? Number.MAX_VALUE),
  );
  const byCost = sortByDueTime(
    tiers,
    tiers.map(({ downtimeCost }) => -downtimeCost),
  );
  return byCost.order.sort((a, b) => due[a]! - due[b]!);
}, new WeakMap());

/** Counts the systems of a tier that already run at the place of recovery. */
export const countRunning = (tier: RecoveryTier, strategy: TierStrategy): number =>
  strategy === "hot-standby" ? countSystems(tier) : Number(strategy === "warm-standby");
