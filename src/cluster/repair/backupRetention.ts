import type { z } from "zod";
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

/** How long backups are kept. All fields are absent unless the scenario sets one of them or has a data threat. */
export interface BackupRetentionSpec {
  /** The seconds for which a complete backup is kept, together with the logs and snapshots since. */
  readonly retention?: number | undefined;
  /** The share of the data that each day of retention adds to the stored size. */
  readonly dailyChange?: number | undefined;
  readonly immutable?: ImmutableCopySpec | undefined;
}

/** A copy of the backups that nobody can change or delete until it expires. */
export interface ImmutableCopySpec {
  /** The seconds between two copies. If absent, every backup is copied. */
  readonly every?: number | undefined;
  readonly retention: number;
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

const immutableCopySchema = strictObjectSchema(immutableCopyFields).describe(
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
  immutable: immutableCopySchema.optional(),
};

type RawBackupRetention = z.output<z.ZodObject<typeof backupRetentionFields>>;

/**
 * Resolves the retention keys of `backup:`. Without a data threat they are modeled only if the scenario sets one.
 * @param data `needs.data`, whose daily change holds unless the backup has its own.
 */
export function resolveBackupRetention(
  { retention, dailyChange, immutable }: RawBackupRetention,
  data: Pick<RawBackupRetention, "dailyChange"> | undefined,
  hasDataThreat: boolean,
  defaults: PresetDefaultsTracker,
): BackupRetentionSpec {
  if (!hasDataThreat && (retention ?? dailyChange ?? immutable) === undefined) return {};
  return {
    retention: retention ?? defaults.seconds("backup.retention"),
    dailyChange: dailyChange ?? data?.dailyChange ?? defaults.fraction("backup.dailyChange", "recovery.dailyChange"),
    immutable: immutable && {
      every: immutable.every,
      retention: immutable.retention ?? defaults.seconds("backup.immutable.retention"),
      price: immutable.price && immutable.price.perSecond * YEAR,
    },
  };
}

/**
 * Finds copies that expire before the next one exists, and an immutable copy that is made more often than a backup.
 * @param every the seconds between two backups.
 */
export function checkBackupRetention({ retention, immutable }: RawBackupRetention, every: number): ValidationFinding[] {
  const rejectShorter = (path: string[], value: number | undefined, min: number, why: string): ValidationFinding[] =>
    value !== undefined && value < min
      ? [{ path: ["backup", ...path], message: `must be at least ${formatDuration(min)}, ${why}` }]
      : [];
  const expires = "or each copy would expire before the next one is made";
  return [
    ...rejectShorter(["retention"], retention, every, expires),
    ...rejectShorter(
      ["immutable", "every"],
      immutable?.every,
      every,
      "because it is a copy of a backup (backup.every)",
    ),
    ...rejectShorter(["immutable", "retention"], immutable?.retention, immutable?.every ?? every, expires),
  ];
}
