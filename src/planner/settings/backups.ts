import { oldest } from "../../cluster/repair/backupSection.js";
import { holdsData } from "../../cluster/site/sitesSpec.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR, MINUTE } from "../../input/units/time.js";
import { timesIn } from "../../objectives/byClass.js";
import { restoredFrom } from "../../objectives/loss/losses.js";
import type { Candidate } from "../candidates/candidates.js";
import { block, type Document } from "../document.js";
import { planPresets } from "./planPresets.js";
import type { Settable, Setting } from "./setting.js";

/** Common backup intervals, in seconds. Each divides a day evenly. */
const USUAL = [
  ...[24, 12, 8, 6, 4, 3, 2, 1].map((hours) => hours * HOUR),
  ...[30, 15, 10, 5, 1].map((n) => n * MINUTE),
];

/** Returns the maximum age of restored data that the RPO allows, in seconds; infinite if no RPO applies. */
function oldestAllowed({ terms, candidate }: Settable): number {
  const asked = timesIn(terms.objectives.rpo).filter(({ of }) => restoredFrom(candidate, of).length > 0);
  return Math.min(...asked.map(({ seconds }) => seconds));
}

/** Returns the longest common interval that keeps a copy within the allowed age; undefined if none is short enough. */
const longestWithin = (allowed: number, takes: number): number | undefined =>
  USUAL.find((every) => takes + every <= allowed);

/**
 * Chooses a backup interval that keeps the newest backup within the allowed age and leaves as much time between backups as one
 * takes. Prefers an interval that divides a day, then whole hours, then whole minutes. Returns undefined if there is none.
 */
function chooseBackupInterval(allowed: number, takes: number): number | undefined {
  const roundedDown = [HOUR, MINUTE].map((unit) => unit * Math.floor((allowed - takes) / unit));
  return [longestWithin(allowed, takes) ?? 0, ...roundedDown].find((every) => every > 0 && every >= 2 * takes);
}

/** Whether every backup that a candidate may restore from is within the allowed age. */
const isFine = (candidate: Candidate, allowed: number): boolean =>
  restoredFrom(candidate).every((copy) => oldest(copy) <= allowed);

/** Returns `backup:` with more fields. The needs override the file, and earlier tuning overrides the needs. */
function withBackup({ asked, document }: Settable, more: Document): Document {
  const stated = document.backup === asked.document.backup ? block(block(asked.document.needs).backup) : {};
  return { backup: { ...block(document.backup), ...stated, ...more } };
}

/** Formats a whole number of minutes as a scenario value: `6h`, `90min`. */
const formatInterval = (seconds: number): string =>
  seconds % HOUR === 0 ? `${seconds / HOUR}h` : `${seconds / MINUTE}min`;

export const backupInterval: Setting = {
  varies: "how often backups are made",
  costs: "nothing more: each holds what has changed since the last one",
  helps: "data",
  on(to) {
    const allowed = oldestAllowed(to);
    const { every, takes } = to.candidate.scenario.spec.backup;
    const often = chooseBackupInterval(allowed, takes);
    if (isFine(to.candidate, allowed) || often === undefined || often >= every) return undefined;
    return {
      words: `a backup every ${formatDuration(often)}`,
      changes: withBackup(to, { every: formatInterval(often) }),
    };
  },
};

export const backupPlace: Setting = {
  varies: "where the backup lies: not in the place that it is for",
  costs: "nothing; the line to another place is taken to be there",
  helps: "data",
  on(to) {
    const { backup, nodes, ...spec } = to.candidate.scenario.spec;
    const isBeside = backup.domain !== undefined && holdsData(spec, nodes, backup.domain);
    return isBeside ? { words: "the backup at another place", changes: withBackup(to, { in: undefined }) } : undefined;
  },
};

export const snapshots: Setting = {
  varies: "how often snapshots are taken on the storage itself, which save from a deletion",
  costs: "`snapshots` a terabyte",
  helps: "data",
  on(to) {
    const allowed = oldestAllowed(to);
    const { spec } = to.candidate.scenario;
    const often = longestWithin(allowed, 0);
    if (isFine(to.candidate, allowed) || !spec.corruption || often === undefined) return undefined;
    return {
      words: `a snapshot every ${formatDuration(often)}`,
      changes: withBackup(to, { snapshots: formatInterval(often) }),
    };
  },
};

export const shippedLogs: Setting = {
  varies: "whether the log is shipped to the backup, so that any moment can be gone back to",
  costs: "`logArchive`",
  helps: "data",
  on(to) {
    const presets = planPresets(to.asked);
    const usual = presets.seconds("logs shipped every", "settings.logs.every");
    const takes = presets.seconds("backup.logs.takes", "backup.logs.takes");
    // If data loss is priced, reducing it may pay off regardless of the RPO.
    const allowed =
      to.terms.dataLossCost === undefined ? oldestAllowed(to) : Math.min(oldestAllowed(to), usual + takes);
    const often = [usual, ...USUAL.filter((every) => every < usual)].find((every) => takes + every <= allowed);
    if (isFine(to.candidate, allowed) || often === undefined) return undefined;
    return {
      words: `logs shipped every ${formatDuration(often)}`,
      changes: withBackup(to, { logs: formatInterval(often) }),
    };
  },
};
