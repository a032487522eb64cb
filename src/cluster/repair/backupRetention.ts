import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { positiveDurationSchema } from "../../input/distributions/notationSchema.js";
import {
  durationSchema,
  fractionSchema,
  moneyRateSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { type BackupSchedule, FURTHER_COPIES, type FurtherCopy } from "../backupSchedule.js";

/** How long backups are kept. A scenario always has the first three, but a spec that a program builds may lack them.  */
export interface BackupRetentionSpec {
  /** The seconds for which a complete backup is kept, together with the logs and snapshots since. */
  readonly retention?: number | undefined;
  /** The share of the data that each day of retention adds to the stored size. */
  readonly dailyChange?: number | undefined;
  /** The share of the stored size that compression and deduplication save. */
  readonly reduction?: number | undefined;
  readonly copy?: KeptCopy | undefined;
  readonly immutable?: ImmutableCopySpec | undefined;
}

interface KeptCopy extends FurtherCopy {
  readonly retention: number;
}

/** A copy of the backups that nobody can change or delete until it expires. */
export interface ImmutableCopySpec extends KeptCopy {
  /** Its annual price. If absent, the price list applies. */
  readonly price?: number | undefined;
}

/** The keys of an immutable copy that a scenario has, or that a plan may buy. */
export const immutableCopyFields = {
  every: positiveDurationSchema
    .optional()
    .describe("Time between two immutable copies, such as 7d. Default: every backup is copied."),
  retention: positiveDurationSchema
    .optional()
    .describe("How long each immutable copy is kept. Default: {backup.immutable.retention}."),
  price: moneyRateSchema
    .optional()
    .describe(
      "The price of the immutable copy including its storage, such as $12k/y. Default: immutableVault and immutableStorage from the price list.",
    ),
};

/** The key `in` of a backup or of its copy. */
export const backupPlaceField = z
  .string()
  .optional()
  .describe(
    "Where it is kept: on-site, off-site, on-and-off-site (stored twice), recovery-place, or a failure domain in sites:. It is lost with that place, and comes back over the link from any other site. Default: on-and-off-site for the backup of the safeguards. Otherwise it is taken to survive the site, and a target that rests on that is inconclusive.",
  );

const copySchema = strictObjectSchema({
  in: backupPlaceField,
  every: positiveDurationSchema
    .optional()
    .describe("Time between two copies, such as 7d. Default: every backup is copied."),
  retention: positiveDurationSchema
    .optional()
    .describe("How long each copy is kept. Default: backup.retention, and at least until the next copy."),
}).describe(
  "A further copy of the backups, without their logs, such as {in: off-site, every: 7d}. An attacker who destroys the backups destroys it too. Default: none.",
);

const immutableCopySchema = strictObjectSchema({ ...immutableCopyFields, in: backupPlaceField }).describe(
  "A copy of the backups that an attacker cannot destroy, such as a locked vault or offline tape. Default: none.",
);

/** The keys of `backup:` that decide whether a clean copy is left after ransomware or silent corruption. */
export const backupRetentionFields = {
  retention: durationSchema
    .optional()
    .describe(
      "How long each backup is kept, together with the logs and snapshots since. Damage that goes unnoticed for longer taints them all. Default: {backup.retention}.",
    ),
  dailyChange: fractionSchema
    .optional()
    .describe(
      "Share of the data that changes in a day, and that each day of retention adds to the stored size. Default: needs.data.dailyChange, or else {backup.dailyChange}.",
    ),
  reduction: fractionSchema
    .optional()
    .describe(
      "Share of the stored size of all copies that compression and deduplication save, such as 75% if a quarter is left. It changes only the bill. Default: {backup.reduction}.",
    ),
  copy: copySchema.optional(),
  immutable: immutableCopySchema.optional(),
};

type RawBackupRetention = z.output<z.ZodObject<typeof backupRetentionFields>>;

/**
 * Resolves the retention keys of `backup:`.
 * @param data `needs.data`, whose daily change holds unless the backup has its own.
 */
export function resolveBackupRetention(
  { retention: stated, dailyChange, reduction, copy, immutable }: RawBackupRetention,
  data: Pick<RawBackupRetention, "dailyChange"> | undefined,
  schedule: BackupSchedule,
  defaults: PresetDefaultsTracker,
): BackupRetentionSpec {
  const retention = stated ?? defaults.seconds("backup.retention");
  return {
    retention,
    reduction: reduction ?? defaults.fraction("backup.reduction"),
    copy: copy && { ...schedule.copy, retention: copy.retention ?? Math.max(retention, copy.every ?? 0) },
    dailyChange: dailyChange ?? data?.dailyChange ?? defaults.fraction("backup.dailyChange", "recovery.dailyChange"),
    immutable: immutable && {
      ...schedule.immutable,
      retention: immutable.retention ?? defaults.seconds("backup.immutable.retention"),
      price: immutable.price && immutable.price.perSecond * YEAR,
    },
  };
}

/**
 * Finds copies that expire before the next one exists, and a copy that is made more often than a backup.
 * @param every the seconds between two backups.
 */
export function checkBackupRetention(raw: RawBackupRetention, every: number): ValidationFinding[] {
  const rejectShorter = (path: string[], value: number | undefined, min: number, why: string): ValidationFinding[] =>
    value !== undefined && value < min
      ? [{ path: ["backup", ...path], message: `must be at least ${formatDuration(min)}, ${why}` }]
      : [];
  const expires = "or each copy would expire before the next one is made";
  return [
    ...rejectShorter(["retention"], raw.retention, every, expires),
    ...FURTHER_COPIES.flatMap((of) => [
      ...rejectShorter([of, "every"], raw[of]?.every, every, "because it is a copy of a backup (backup.every)"),
      ...rejectShorter([of, "retention"], raw[of]?.retention, raw[of]?.every ?? every, expires),
    ]),
    ...(raw.reduction === 1
      ? [
          {
            path: ["backup", "reduction"],
            message: "must be less than 100%, or nothing would be stored",
            example: "50%",
          },
        ]
      : []),
  ];
}
