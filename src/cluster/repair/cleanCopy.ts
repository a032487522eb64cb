/*
 * Which clean copy is left after a data threat is noticed. A copy is clean if it was complete when the damage began. At
 * that moment the newest one has been complete for a share u of its interval, uniform on [0, 1], so it still exists after
 * the dwell time d if d + u·interval ≤ retention. A further copy is made from a backup, and so has the same u. Given
 * d, everything has a closed form, which is then integrated over d. An attempt that fails is followed by one with the
 * next older copy of the same series, if that is still kept.
 */

import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, range, sumBy } from "../../kernel/collections.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { expm1 } from "../../kernel/math/deterministicMath.js";
import { listQuadraturePoints } from "../../kernel/math/piecewiseQuadrature.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { findCleanRestoreSource, listCopies, maxBackupAge, type RestoreSource } from "../backupSchedule.js";
import type { DataThreatSpec } from "../disruption/dataThreatSections.js";
import type { DisruptionSpec } from "../disruption/serviceWideDisruptionSpec.js";
import { countRestoreAttempts } from "../restoreAttempts.js";
import { findDelayOfCopy, lengthen } from "../restoreFromCopy.js";
import type { BackupSpec } from "./backupSection.js";
import { restoreDistributionWithRetry } from "./restoreRetry.js";

/** What the incidents of one data threat lead to, given the backups. */
export interface DataThreatOutcome {
  readonly threat: DataThreatSpec;
  readonly incidentsPerYear: number;
  /** The probability that an incident leaves no clean copy. */
  readonly noCleanCopy: number;
  /** The part of `noCleanCopy` in which no copy would be old enough even if none were destroyed. */
  readonly retentionTooShort: number;
  /** The mean seconds of writes that a restore discards, given that a clean copy is left; 0 if none ever is. */
  readonly meanRecoveryPoint: number;
  /** Returns the same mean, if no restore counts with more than `limit` seconds. */
  meanRecoveryPointUpTo(limit: number): number;
  /** The most seconds of writes that a restore can discard. */
  readonly maxRecoveryPoint: number;
  /** The downtime if a clean copy is left, including restores that have to be repeated. */
  readonly restore: Distribution;
  /** The downtime of one incident: a restore, or a rebuild if no clean copy is left. */
  readonly downtime: Distribution;
  /** Returns the probability that an incident leaves a clean copy, but one that is more than `seconds` old. */
  restoresFromOlderThan(seconds: number): number;
}

/** With probability `weight`, data is restored from a copy whose age is uniform between `from` and `to` seconds. */
interface Restore {
  readonly weight: number;
  readonly from: number;
  readonly to: number;
  /** The seconds that the link adds to its restore. */
  readonly delay: number;
}

/** One series of copies. */
interface Series extends Pick<RestoreSource, "every" | "takes">, Pick<Restore, "delay"> {
  readonly retention: number;
  readonly isImmutable: boolean;
  /** Logs and snapshots make the restored data newer, but reach back no further than their backups. */
  readonly finer: RestoreSource | undefined;
}

/** All that an outcome depends on. */
interface KeptCopies {
  /** The newest first. */
  readonly series: readonly Series[];
  readonly success: number;
}

function describeCopies(backup: BackupSpec): KeptCopies {
  const newest = findCleanRestoreSource(backup);
  const series = listCopies(backup)
    .filter(({ from }) => from === "backup")
    .map((copy) => ({
      every: copy.every,
      takes: copy.takes,
      delay: findDelayOfCopy(backup, copy),
      retention: (copy.of ? backup[copy.of]! : backup).retention ?? 0,
      isImmutable: copy.of === "immutable",
      finer: copy.of || newest.from === "backup" ? undefined : newest,
    }));
  return {
    series: series.sort((a, b) => maxBackupAge(a.finer ?? a) - maxBackupAge(b.finer ?? b)),
    success: backup.success ?? 1,
  };
}

const clampShare = (share: number): number => Math.min(1, Math.max(0, share));

/** A probability below this is a rounding error. */
const ROUNDING = 1e-12;
const dropRoundingError = (share: number): number => (share < ROUNDING ? 0 : share > 1 - ROUNDING ? 1 : share);

/** Counts the attempts whose kinks the quadrature follows. Later ones weigh too little to be worth their points. */
const countSmoothedAttempts = (success: number): number => Math.min(4, countRestoreAttempts(success, 0.999));

/**
 * Lists the possible restores after an incident.
 * @param kinks further dwell times at which the function that the caller will average is not smooth.
 */
function listRestores(
  { dwell, destroysBackups }: DataThreatSpec,
  { series, success }: KeptCopies,
  kinks: readonly number[] = [],
): Restore[] {
  const steps = range(countSmoothedAttempts(success) + 1);
  const breakpoints = [
    ...series.flatMap(({ every, retention }) => steps.map((back) => retention - back * every)),
    ...kinks,
  ];
  const locked = series.filter(({ isImmutable }) => isImmutable);
  return listQuadraturePoints(dwell, breakpoints).flatMap(({ value: unnoticed, weight }) => [
    ...listRestoresFrom(series, success, unnoticed, weight * (1 - destroysBackups)),
    ...listRestoresFrom(locked, success, unnoticed, weight * destroysBackups),
  ]);
}

/** Lists the restores after one dwell time. Each series serves the values of u for which no newer one has a clean copy. */
function listRestoresFrom(series: readonly Series[], success: number, unnoticed: number, weight: number): Restore[] {
  const restores: Restore[] = [];
  const attempts = success > 0 ? countRestoreAttempts(success, 1) : 0;
  let served = 0;
  for (const { every, takes, retention, finer, delay } of series) {
    const kept = clampShare((retention - unnoticed) / every);
    if (kept <= served || weight === 0) continue;
    let reached = weight;
    if (finer && success > 0) {
      const from = unnoticed + finer.takes;
      const to = unnoticed + maxBackupAge(finer);
      restores.push({ weight: reached * success * (kept - served), from, to, delay });
      reached *= 1 - success;
    }
    for (let back = 0; back < attempts && reached > 0; back++) {
      const left = clampShare((retention - unnoticed) / every - back);
      if (left <= served) break;
      const from = unnoticed + (takes + (back + served) * every);
      const to = unnoticed + (takes + (back + left) * every);
      restores.push({ weight: reached * success * (left - served), from, to, delay });
      reached *= 1 - success;
    }
    served = kept;
  }
  return restores;
}

const computeNoCleanCopy = (restores: readonly Restore[]): number =>
  dropRoundingError(1 - sumBy(restores, ({ weight }) => weight));

const cachedRestores = memoize(
  ({ restore }: DataThreatSpec) => memoize((success: number) => restoreDistributionWithRetry(restore, { success })),
  new WeakMap(),
);

/** Returns the downtime if a clean copy is left. */
function findDowntimeOfRestores(
  threat: DataThreatSpec,
  backup: KeptCopies,
  restores: readonly Restore[],
): Distribution {
  if (restores.every(({ delay }) => delay === 0)) return cachedRestores(threat)(backup.success);
  const total = sumBy(restores, ({ weight }) => weight);
  const parts = [...groupBy(restores, ({ delay }) => delay)].map(([delay, same]) => ({
    weight: sumBy(same, ({ weight }) => weight) / total,
    distribution: restoreDistributionWithRetry(lengthen(threat.restore, delay), backup),
  }));
  return parts.length === 1 ? parts[0]!.distribution : mixture({ parts });
}

/** Returns the mean of the smaller of a restore's age and a limit. */
function findMeanAgeUpTo({ from, to }: Restore, limit: number): number {
  if (to <= limit) return (from + to) / 2;
  return from >= limit ? limit : limit - ((limit - from) * (limit - from)) / (2 * (to - from));
}

function computeOutcome(threat: DataThreatSpec, backup: KeptCopies): DataThreatOutcome {
  const restores = listRestores(threat, backup);
  const noCleanCopy = computeNoCleanCopy(restores);
  const restore = findDowntimeOfRestores(threat, backup, restores);
  const parts = [
    { weight: 1 - noCleanCopy, distribution: restore },
    { weight: noCleanCopy, distribution: threat.rebuild },
  ].filter(({ weight }) => weight > 0);
  const downtime = parts.length === 1 ? parts[0]!.distribution : mixture({ parts });
  const attempts = countSmoothedAttempts(backup.success);
  const ages = backup.series.flatMap(({ finer, takes, every }) => [
    ...(finer ? [finer.takes, maxBackupAge(finer)] : []),
    ...(finer && attempts === 1 ? [] : range(attempts + 1).map((back) => takes + back * every)),
  ]);
  const listRestoresAround = (seconds: number): Restore[] =>
    listRestores(
      threat,
      backup,
      ages.map((age) => seconds - age),
    );
  const meanRecoveryPointUpTo = memoize((limit: number): number => {
    if (noCleanCopy === 1) return 0;
    const smooth = Number.isFinite(limit) ? listRestoresAround(limit) : restores;
    return sumBy(smooth, (one) => one.weight * findMeanAgeUpTo(one, limit)) / (1 - noCleanCopy);
  });
  return {
    threat,
    incidentsPerYear: YEAR / (threat.every.mean + downtime.mean),
    noCleanCopy,
    get retentionTooShort() {
      return computeNoCleanCopy(listRestores({ ...threat, destroysBackups: 0 }, backup));
    },
    meanRecoveryPoint: meanRecoveryPointUpTo(Number.POSITIVE_INFINITY),
    meanRecoveryPointUpTo,
    maxRecoveryPoint: restores.reduce((max, { to }) => Math.max(max, to), 0),
    restore,
    downtime,
    restoresFromOlderThan: (seconds) =>
      sumBy(
        listRestoresAround(seconds),
        ({ weight, from, to }) => weight * (seconds >= to ? 0 : seconds <= from ? 1 : (to - seconds) / (to - from)),
      ),
  };
}

/** By the parameters of a threat, because each design of a plan has its own copy of the same one. */
const outcomesByThreat = new BoundedCache<BoundedCache<DataThreatOutcome>>(32);

const cachedOutcomes = memoize((threat: DataThreatSpec) => {
  const outcomes = getOrCompute(
    outcomesByThreat,
    JSON.stringify(threat),
    () => new BoundedCache<DataThreatOutcome>(1024),
  );
  return memoize((backup: BackupSpec) => {
    const copies = describeCopies(backup);
    return getOrCompute(outcomes, JSON.stringify(copies), () => computeOutcome(threat, copies));
  }, new WeakMap());
}, new WeakMap());

/** Computes what the incidents of a data threat lead to with these backups. */
export const computeDataThreatOutcome = (threat: DataThreatSpec, backup: BackupSpec): DataThreatOutcome =>
  cachedOutcomes(threat)(backup);

/** Returns the outages that a data threat causes. They begin when the damage is noticed. */
export const toDataThreatDisruption = (threat: DataThreatSpec, backup: BackupSpec): DisruptionSpec => ({
  origin: threat.name,
  disruption: "corruption",
  every: threat.every,
  found: immediate(),
  mended: computeDataThreatOutcome(threat, backup).downtime,
  mending: "storage",
  // The loss has a closed form, so the model need not count it.
  losesData: false,
});

/** Returns the share of a data threat's incidents that leave a clean copy, and whose restore ends within a time. */
export const computeShareWithinRto = ({ restore, noCleanCopy }: DataThreatOutcome, seconds: number): number =>
  (1 - noCleanCopy) * -expm1(-restore.cumulativeHazard(seconds));
