import { isMirrored } from "../../cluster/backupPlace.js";
import type { FurtherCopy } from "../../cluster/backupSchedule.js";
import type { BackupRetentionSpec } from "../../cluster/repair/backupRetention.js";
import type { BackupSpec } from "../../cluster/repair/backupSection.js";
import { DAY } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { PriceList, PriceListItem } from "../../scenario/resolvedScenarioTypes.js";

/** Something that the backups require, at an annual price. */
interface BackupProtectionItem {
  readonly name: string;
  readonly quantity: number;
  readonly price: PriceListItem;
}

/** Stored sizes are estimates, so their quantities keep this many digits. */
const SIZE_DIGITS = 4;

/** What the stored size of backups depends on. */
export type RetainedBackup = BackupRetentionSpec & Pick<BackupSpec, "every" | "side">;

/**
 * Returns the stored size of the backups, or of one of their copies, as a multiple of the data. That is one full copy, and the
 * changes of each day of retention, after the reduction. No backup is larger than a full copy.
 */
export function findStoredShare(
  backup: RetainedBackup,
  { every = backup.every, retention = 0 }: FurtherCopy & Pick<RetainedBackup, "retention"> = backup,
): number {
  const { reduction = 0, dailyChange = 0 } = backup;
  return (1 - reduction) * (1 + retention * Math.min(dailyChange / DAY, 1 / every));
}

/**
 * Lists what the backups and their copies cost.
 * @param terabytes the size of the data.
 */
export function listBackupProtectionItems(
  backup: RetainedBackup,
  terabytes: number,
  { items }: PriceList,
): BackupProtectionItem[] {
  if (terabytes === 0) return [];
  const { copy, immutable } = backup;
  const full = findStoredShare(backup, { retention: 0 });
  const toSize = (share: number): number => Number((terabytes * share).toPrecision(SIZE_DIGITS));
  const item = (name: string, quantity: number, price = items[name]): BackupProtectionItem[] =>
    price ? [{ name, quantity, price }] : [];
  const mirrored = sumBy([backup, copy, immutable], (one) =>
    one && isMirrored(one) ? findStoredShare(backup, one) : 0,
  );
  const history = [
    ...item("backupStorage", terabytes * full),
    ...item("backupRetention", toSize(findStoredShare(backup) - full), items.backupStorage),
    ...(copy ? item("backupCopy", toSize(findStoredShare(backup, copy)), items.backupStorage) : []),
    // In a cloud, off site is another region, which has a price of its own.
    ...(mirrored > 0 ? item("offSiteBackup", toSize(mirrored), items.remoteBackupStorage ?? items.backupStorage) : []),
  ];
  if (!immutable) return history;
  if (immutable.price === undefined)
    return [
      ...history,
      ...item("immutableVault", 1),
      ...item("immutableStorage", toSize(findStoredShare(backup, immutable))),
    ];
  const quoted = { amount: immutable.price, unit: "money/year", per: "cluster", grade: "given" } as const;
  return [...history, ...item("immutableVault", 1, { ...quoted, source: "the scenario" })];
}
