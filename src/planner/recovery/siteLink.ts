import type { BackupSchedule } from "../../cluster/backupSchedule.js";
import {
  findRestoredAge,
  findSurvivingCopy,
  type RestoreSource,
  shortenInterval,
} from "../../cluster/backupSchedule.js";
import {
  findBacklog,
  findSpeedForBackups,
  findSpeedForDelay,
  findSpeedForWrites,
  isSaturated,
  type LinkLoad,
} from "../../cluster/linkLoad.js";
import { survivesLossOf } from "../../cluster/repair/survivingBackups.js";
import { countRestoreAttempts } from "../../cluster/restoreAttempts.js";
import { findLogsSinceBackup, findSpeedForRestores } from "../../cluster/restoreFromCopy.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { sumBy } from "../../kernel/collections.js";
import { backupRecoveryPointAge } from "../../objectives/dataLoss/recoveryPointAge.js";
import type { RecoveredTier } from "../../results/recoveryPlanResultSchema.js";
import { SITE_LINE_BITS_PER_SECOND } from "../../study/siteLoss/recoveryLink.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countSystems, getPlannedRpo, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import { chooseBackupInterval, findShortestInterval } from "../designs/settings/backupIntervals.js";
import { chooseReplica, listAllowedKinds, type ReplicaTerms } from "./tierReplicas.js";

/** How the changes of all tiers reach the place of recovery. */
export interface LinkTerms extends LinkLoad {
  /** The bytes of all tiers. */
  readonly bytes: number;
  /** The speed of a link that exists. */
  readonly stated: number | undefined;
  readonly replicas: ReplicaTerms;
  /** The bytes per second of a restore that crosses no link. */
  readonly restoreRate: number;
  /** The schedules of log shipping that a database may adopt. */
  readonly logSchedules: readonly NonNullable<BackupSchedule["logs"]>[];
  /** False if the backups keep their schedules. */
  readonly mayBackUpMoreOften: boolean;
  /** True to take the backups of all tiers as they are today. */
  readonly keepsBackups?: boolean;
}

/** A tier's backups, and the newest copy of them that outlives the site, if any does. */
interface TierBackups {
  readonly backup: BackupSchedule;
  readonly source: RestoreSource | undefined;
}

/**
 * Returns a tier's present backups if they meet its RPO. Otherwise it moves them off site if no copy is, and takes the longest
 * interval that meets the RPO, or else log shipping, or else the shortest interval. Tiers share the link by their size.
 */
export function chooseBackups(
  terms: LinkTerms,
  tier: RecoveryTier,
  speed = terms.stated ?? Number.POSITIVE_INFINITY,
): TierBackups {
  const { survives = survivesLossOf("site") } = tier;
  const rpo = getPlannedRpo(tier);
  const send = (backup: BackupSchedule): TierBackups => ({
    backup,
    source: findSurvivingCopy(backup, survives, { load: terms, speed }),
  });
  const meetsRpo = ({ source }: TierBackups): boolean => findRestoredAge(source!, tier.share) <= rpo;
  const present = send(tier.backup);
  if (terms.keepsBackups || tier.keepsBackups || !(terms.mayBackUpMoreOften || tier.lacksBackup)) return present;
  const moved = present.source ? present : send({ ...tier.backup, side: undefined, domain: undefined });
  if (!terms.mayBackUpMoreOften || meetsRpo(moved)) return moved;
  const { backup, source } = moved;
  const shorten = (every: number): TierBackups => send(shortenInterval(backup, every, source!.of));
  const every = chooseBackupInterval(backup.takes, (one) => meetsRpo(shorten(one)));
  if (every !== undefined) return shorten(every);
  const schedules = listAllowedKinds(terms.replicas, tier).includes("database") ? terms.logSchedules : [];
  return (
    schedules.map((logs) => send({ ...backup, logs })).find(meetsRpo) ??
    (source!.from === "logs" ? moved : shorten(findShortestInterval(backup.takes)))
  );
}

/** Returns the shipped logs that a tier's restore reads, as a share of its data. Tiers write in proportion to their size. */
export function findShareOfLogs(terms: LinkTerms, tier: RecoveryTier): number {
  const { averageBitsPerSecond, sentBytes, utilization } = terms;
  const { backup, source } = chooseBackups(terms, tier);
  return (
    sentBytes && (averageBitsPerSecond * findLogsSinceBackup(backup, utilization.pattern, source)) / (8 * sentBytes)
  );
}

/** The writes that a tier loses with the site, in seconds, and the copy that this follows from. The loss is null if none is left. */
export type TierDataLoss = Pick<
  RecoveredTier,
  | "dataLoss"
  | "backupInterval"
  | "backsUpMoreOften"
  | "replica"
  | "restoredCopy"
  | "newLogInterval"
  | "movesBackupOffSite"
>;

export function findTierDataLoss(
  terms: LinkTerms,
  tier: RecoveryTier,
  strategy: TierStrategy,
  speed = terms.stated ?? Number.POSITIVE_INFINITY,
): TierDataLoss {
  const unrestored = { backupInterval: null, backsUpMoreOften: false };
  if (sumTierBytes(tier) === 0) return { ...unrestored, dataLoss: tier.failover?.dataLoss ?? 0 };
  const orNever = (seconds: number) => (isSaturated(terms, speed) || !Number.isFinite(seconds) ? null : seconds);
  if (tier.isSynchronous) return { ...unrestored, dataLoss: 0, replica: "database" };
  if (keepsReplica(strategy)) {
    const backlog = isSaturated(terms, speed) ? 0 : findBacklog(terms, speed);
    const { kind, lag } = chooseReplica(terms.replicas, tier, strategy, backlog);
    return { ...unrestored, dataLoss: orNever(lag + backlog), replica: kind };
  }
  const { backup, source } = chooseBackups(terms, tier, speed);
  if (!source) return { ...unrestored, dataLoss: null };
  const getInterval = (one: BackupSchedule): number => Math.max(one.every, (source.of && one[source.of]!.every) ?? 0);
  return {
    dataLoss: orNever(findRestoredAge(source, tier.share)),
    backupInterval: getInterval(backup),
    backsUpMoreOften: getInterval(backup) < getInterval(tier.backup),
    ...(source.of && { restoredCopy: source.of }),
    ...(backup.logs !== tier.backup.logs && { newLogInterval: backup.logs!.every }),
    ...(backup.side !== tier.backup.side && { movesBackupOffSite: true }),
  };
}

/** Returns the speed at which the copies of a restored tier arrive in time for its RPO; 0 if none is needed, or enough. */
function findSpeedForRpo(terms: LinkTerms, tier: RecoveryTier): number {
  const { source } = chooseBackups(terms, tier, Number.POSITIVE_INFINITY);
  if (source?.from === "logs") return findSpeedForWrites(terms);
  const rpo = getPlannedRpo(tier);
  if (!source || !Number.isFinite(rpo) || findRestoredAge(source, tier.share) > rpo) return 0;
  const every = terms.mayBackUpMoreOften ? Math.min(source.every, findShortestInterval(source.takes)) : source.every;
  const attempts = countRestoreAttempts(tier.backup.success ?? 1, tier.share);
  return findSpeedForDelay(terms, every, rpo - attempts * every);
}

/** Returns the bits per second that one tier needs: room for the peak if writes are sent as they come, or backups in time for its RPO. */
export function findSpeedForTier(terms: LinkTerms, tier: RecoveryTier, strategy: TierStrategy): number {
  if (tier.isSynchronous) return Math.max(findSpeedForWrites(terms), SITE_LINE_BITS_PER_SECOND);
  if (sumTierBytes(tier) === 0) return 0;
  return keepsReplica(strategy) ? findSpeedForWrites(terms) : findSpeedForRpo(terms, tier);
}

/**
 * Returns the bits per second that a link needs whatever each tier does.
 * @param carriesOnlyBackups such a link is also sized as for one server, of the mean size.
 */
export function findLeastSpeed(terms: LinkTerms, tiers: readonly RecoveryTier[], carriesOnlyBackups: boolean): number {
  const stores = tiers.filter((tier) => sumTierBytes(tier) > 0);
  const takes = Math.max(0, ...stores.map(({ backup }) => backup.takes));
  return Math.max(
    terms.averageBitsPerSecond / terms.utilization.max,
    ...stores.map(({ backup }) => findSpeedForRestores(backup, terms.restoreRate)),
    carriesOnlyBackups && terms.sentBytes ? findSpeedForBackups(terms, takes, sumBy(stores, countSystems)) : 0,
  );
}

/** Returns the mean seconds of writes that a tier loses with the site. Null if no copy is left. */
export function findMeanDataLoss(
  terms: LinkTerms,
  tier: RecoveryTier,
  strategy: TierStrategy,
  speed: number,
): number | null {
  const { dataLoss, backupInterval } = findTierDataLoss(terms, tier, strategy, speed);
  if (dataLoss === null || backupInterval === null) return dataLoss;
  return backupRecoveryPointAge(chooseBackups(terms, tier, speed).source!).mean;
}
