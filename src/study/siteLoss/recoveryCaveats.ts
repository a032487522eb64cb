// What a recovery takes for granted, in the same words for one cluster and for a whole site.

import { isElsewhere } from "../../cluster/backupPlace.js";
import type { RestoreSource } from "../../cluster/backupSchedule.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import {
  MACHINE_REPLICA_KINDS,
  REPLICA_KINDS,
  REPLICAS,
  type ReplicaKind,
} from "../../cluster/siteRecovery/replicaKind.js";
import { findCapacityNeeded, type WritePattern } from "../../cluster/writePattern.js";
import { advice, flag, flagAside, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { formatDataSize, formatLinkSpeed } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import type { SiteLossSpec } from "../../scenario/siteLoss/resolveSiteLoss.js";

const toWarning = (code: string, text: Message): ScenarioWarning => ({ code, ...toTypedText(text) });

export const COPY_NAMES = { copy: "further copy", immutable: "immutable copy" } as const;

/** How a restore that meets a target gets its data. */
interface AssumedRestore {
  readonly source: RestoreSource;
  /** True after the loss of the site, and false for a restore on site. */
  readonly isSiteLost: boolean;
  /** The bits per second of the link, if hasim has sized it. */
  readonly sizedSpeed: number | undefined;
}

/** Says where a restored copy without a place is taken to be, or what link a copy from elsewhere needs. */
export function warnOfAssumedCopy({ source, isSiteLost, sizedSpeed }: AssumedRestore): ScenarioWarning[] {
  const { of, side } = source;
  const name = of ? COPY_NAMES[of] : "backup";
  const where = isSiteLost ? "is at the place of recovery, not behind a link" : "is read on site, not over a link";
  if (side === undefined)
    return [toWarning("assumed-backup-place", `assumes that the ${name} ${where} (backup.${of ? `${of}.` : ""}in)`)];
  if (!sizedSpeed || !(isSiteLost ? side === "off-site" : isElsewhere(source))) return [];
  return [
    toWarning(
      "assumed-link",
      say`the ${name} comes back over a new link of ${formatLinkSpeed(sizedSpeed)}${advice`. Give yours with ${flag("--link")}`}`,
    ),
  ];
}

export const STATED_RATE_WARNING = toWarning(
  "assumed-restore-rate",
  "your restore rate must include replay and checks",
);

/** Names another kind of replica that would meet an RPO which this one misses. It prefers one that needs nothing of the software. */
export function warnOfSlowReplica(
  own: ReplicaKind,
  lags: SiteLossSpec["lags"],
  rpo: number,
  subject = "the RPO",
): ScenarioWarning[] {
  const other = lags[own]! > rpo && [...MACHINE_REPLICA_KINDS, ...REPLICA_KINDS].find((kind) => lags[kind]! <= rpo);
  if (!other) return [];
  const text = say`${REPLICAS[own].name} lags too much for ${subject}, but ${REPLICAS[other].name} would lose ${formatDuration(lags[other]!)}${flagAside("--replica-kind", other)}`;
  return [toWarning("replica-too-slow", text)];
}

/** Returns the bytes per second of some writes at their peak. */
export const findPeakWriteRate = (average: number, pattern: WritePattern): number =>
  average * findCapacityNeeded({ max: 1, pattern });

/** What follows if a replica that cannot keep up is used all the same. */
export const UNCONFIRMED_LOSS = "it may lose more than shown, and no RPO can be confirmed";

/** Warns that a system writes more than the product whose lag is assumed takes. */
export const warnOfWriteLimit = (system: string, peak: number, limit: number, consequence: string): ScenarioWarning =>
  toWarning(
    "replica-write-limit",
    `${system} writes ${formatDataSize(peak)}/s at its peak, but ${REPLICAS.vm.name} (Azure Site Recovery) takes ${formatDataSize(limit)}/s for a VM, so ${consequence}. Check your product's limit`,
  );
