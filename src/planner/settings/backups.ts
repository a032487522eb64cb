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

/** How often people have copies made: a day is divided evenly. Seconds. */
const USUAL = [
  ...[24, 12, 8, 6, 4, 3, 2, 1].map((hours) => hours * HOUR),
  ...[30, 15, 10, 5, 1].map((n) => n * MINUTE),
];

/** How old the data may be that is gone back to; infinite where nobody asks. Seconds. */
function oldestAllowed({ terms, candidate }: Settable): number {
  const asked = timesIn(terms.objectives.rpo).filter(({ of }) => restoredFrom(candidate, of).length > 0);
  return Math.min(...asked.map(({ seconds }) => seconds));
}

/** The longest interval after which a copy that takes so long is never older than allowed; undefined where none is short enough. */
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

/** Is there no backup that is ever gone back to, or none that is too old for that? */
const isFine = (candidate: Candidate, allowed: number): boolean =>
  restoredFrom(candidate).every((copy) => oldest(copy) <= allowed);

/** `backup:` with one thing more. What the needs say of it counts more than the file, and less than what has been set. */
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
    // Where lost data has a price, less of it may be worth that, whatever is asked.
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
