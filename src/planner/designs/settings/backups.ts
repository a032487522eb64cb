import { type BackupSchedule, findRestoreSourceAfterLoss, maxBackupAge } from "../../../cluster/backupSchedule.js";
import { domainHoldsAllData } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { findLogTransferTime } from "../../../cluster/restoreTime.js";
import type { LostPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { parseDuration } from "../../../input/units/duration.js";
import { HOUR, MINUTE } from "../../../input/units/timeConstants.js";
import { listRestoreSources } from "../../../objectives/dataLoss/lossModes.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets, withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";
import { MIN_BACKUP_WINDOW } from "../../../study/siteLoss/recoveryLink.js";
import { asMappingOrEmpty, type RawScenarioFields } from "../../request/rawScenarioFields.js";
import type { PlanCandidate } from "../planCandidate.js";
import { createPlanPresetReader } from "./planPresetReader.js";
import type { CandidateBeingTuned, TunableSetting } from "./tunableSetting.js";

/** Common backup intervals, in seconds. Each divides a day evenly. */
export const COMMON_BACKUP_INTERVALS = [
  ...[24, 12, 8, 6, 4, 3, 2, 1].map((hours) => hours * HOUR),
  ...[30, 15, 10, 5, 1].map((n) => n * MINUTE),
];

/** Whether a candidate comes back from the loss of a place by restoring its backup, or would if it had one. */
function restoresAfterLoss(candidate: PlanCandidate, place: LostPlace): boolean {
  const { state, siteLoss } = candidate.scenario;
  if (state !== "stateful" || siteLoss.recovery.strategy !== "restore") return false;
  return ["restore", "none"].includes(assessSiteLoss(candidate, place).strategy);
}

/** Returns the maximum age of restored data that the RPO allows, in seconds; infinite if no RPO applies. */
function maxAllowedAge({ requirements: { objectives }, candidate }: CandidateBeingTuned): number {
  const targets = [
    ...listRtoRpoTargets(withoutSiteLoss(objectives).rpo).filter(
      ({ of }) => listRestoreSources(candidate, of).length > 0,
    ),
    ...listSiteLossTargets(objectives.rpo, objectives).filter(({ place }) => restoresAfterLoss(candidate, place)),
  ];
  return Math.min(...targets.map(({ seconds }) => seconds));
}

/** Returns the longest common interval that keeps a copy within the allowed age; undefined if none is short enough. */
const findLongestInterval = (allowed: number, takes: number): number | undefined =>
  COMMON_BACKUP_INTERVALS.find((every) => takes + every <= allowed);

/**
 * Chooses a backup interval that keeps the newest backup within the allowed age and leaves as much time between backups
 * as one takes. Prefers an interval that divides a day, then whole hours, then whole minutes. Returns undefined if
 * there is none.
 */
function chooseBackupInterval(allowed: number, takes: number): number | undefined {
  const roundedDown = [HOUR, MINUTE].map((unit) => unit * Math.floor((allowed - takes) / unit));
  return [findLongestInterval(allowed, takes) ?? 0, ...roundedDown].find((every) => every > 0 && every >= 2 * takes);
}

/** Whether every backup that a candidate may restore from is within the allowed age. */
function areBackupsFresh({ candidate, requirements }: CandidateBeingTuned, allowed: number): boolean {
  if (allowed === Number.POSITIVE_INFINITY) return true;
  const afterLoss = requirements.objectives.lostPlaces?.some((place) => restoresAfterLoss(candidate, place))
    ? [findRestoreSourceAfterLoss(candidate.scenario.spec.backup)]
    : [];
  return [...listRestoreSources(candidate), ...afterLoss].every((copy) => maxBackupAge(copy) <= allowed);
}

/** Returns `backup:` with more fields. `needs.backup` overrides `backup:`, and earlier tuning overrides both. */
export function withBackup({ context, document }: CandidateBeingTuned, fields: RawScenarioFields): RawScenarioFields {
  const stated =
    document.backup === context.document.backup
      ? asMappingOrEmpty(asMappingOrEmpty(context.document.needs).backup)
      : {};
  return { backup: { ...asMappingOrEmpty(document.backup), ...stated, ...fields } };
}

/** Formats a whole number of minutes as a scenario value: `6h`, `90min`. */
const formatInterval = (seconds: number): string =>
  seconds % HOUR === 0 ? `${seconds / HOUR}h` : `${seconds / MINUTE}min`;

/** Returns a candidate's schedule, with the interval that earlier tuning has chosen. */
function readTunedSchedule(target: CandidateBeingTuned): BackupSchedule {
  const { backup } = target.candidate.scenario.spec;
  const every = parseDuration(String(asMappingOrEmpty(withBackup(target, {}).backup).every));
  return "value" in every ? { ...backup, every: every.value } : backup;
}

export const backupIntervalSetting: TunableSetting = {
  varies: "backup interval",
  costs: "none; backups are incremental",
  helps: "data",
  apply(target) {
    const allowed = maxAllowedAge(target);
    const { every, takes } = readTunedSchedule(target);
    const interval = chooseBackupInterval(allowed, takes);
    if (areBackupsFresh(target, allowed) || interval === undefined || interval >= every) return undefined;
    return {
      features: [{ kind: "backupInterval", seconds: interval }],
      changes: withBackup(target, { every: formatInterval(interval) }),
    };
  },
};

export const offsiteBackupSetting: TunableSetting = {
  varies: "backup location: outside the failure domain that it protects",
  costs: "none; the network link is assumed to exist",
  helps: "data",
  apply(target) {
    const { backup, nodes, ...spec } = target.candidate.scenario.spec;
    const isLost = (place: LostPlace) => assessSiteLoss(target.candidate, place).strategy === "none";
    const isColocated =
      backup.domain !== undefined &&
      (domainHoldsAllData(spec, nodes, backup.domain) || target.requirements.objectives.lostPlaces?.some(isLost));
    return isColocated
      ? { features: [{ kind: "offsiteBackup" }], changes: withBackup(target, { in: undefined }) }
      : undefined;
  },
};

export const snapshotSetting: TunableSetting = {
  varies: "interval of storage snapshots, which protect against deletion",
  costs: "`snapshots`, per terabyte",
  helps: "data",
  apply(target) {
    const allowed = maxAllowedAge(target);
    const { spec } = target.candidate.scenario;
    const interval = findLongestInterval(allowed, 0);
    if (areBackupsFresh(target, allowed) || !spec.corruption || interval === undefined) return undefined;
    return {
      features: [{ kind: "snapshots", seconds: interval }],
      changes: withBackup(target, { snapshots: formatInterval(interval) }),
    };
  },
};

/** Returns the age that restored data can have under the most frequent log shipping that a plan proposes. */
export const findLeastLogAge = (context: CandidateBeingTuned["context"]): number =>
  COMMON_BACKUP_INTERVALS.at(-1)! + createPlanPresetReader(context).seconds("backup.logs.takes", "backup.logs.takes");

export const logShippingSetting: TunableSetting = {
  varies: "log shipping, for point-in-time recovery",
  costs: "`logArchive`",
  helps: "data",
  apply(target) {
    const presets = createPlanPresetReader(target.context);
    const typical = presets.seconds("logs shipped every", "settings.logs.every");
    const takes = presets.seconds("backup.logs.takes", "backup.logs.takes");
    // If data loss is priced, reducing it may pay off regardless of the RPO.
    const allowed =
      target.requirements.dataLossCost === undefined
        ? maxAllowedAge(target)
        : Math.min(maxAllowedAge(target), typical + takes);
    const interval = [typical, ...COMMON_BACKUP_INTERVALS.filter((every) => every < typical)].find(
      (every) => takes + every <= allowed,
    );
    if (areBackupsFresh(target, allowed) || interval === undefined) return undefined;
    // Logs slow a restore down. The link is sized for any backup that takes the minimum window.
    const tuned = readTunedSchedule(target);
    if (maxBackupAge(tuned) <= allowed && tuned.takes >= MIN_BACKUP_WINDOW) return undefined;
    return {
      features: [{ kind: "logShipping", seconds: interval }],
      changes: withBackup(target, { logs: formatInterval(interval) }),
    };
  },
};

/** A smaller saving, as a share of the time of a restore, is not worth a change of schedule. */
const MIN_RESTORE_SAVING = 0.05;

export const shorterLogsSetting: TunableSetting = {
  varies: "backup interval, so that a restore reads fewer shipped logs",
  costs: "none; backups are incremental",
  // The logs may themselves be a setting, for the RPO.
  helps: "both",
  apply(target) {
    const { candidate, requirements } = target;
    const { scenario } = candidate;
    const { backup } = scenario.spec;
    const every = COMMON_BACKUP_INTERVALS.findLast((one) => one >= 2 * backup.takes) ?? backup.every;
    if (scenario.state !== "stateful" || every >= backup.every) return undefined;
    const findLogTime = (schedule: BackupSchedule): number =>
      findLogTransferTime(backup.data, { ...schedule, logs: backup.logs ?? { every: 0, takes: 0 } });
    if (findLogTime(backup) - findLogTime({ ...backup, every }) < MIN_RESTORE_SAVING * backup.restore.mean)
      return undefined;
    const restores =
      listRestoreSources(candidate).length > 0 ||
      requirements.objectives.lostPlaces?.some((place) => restoresAfterLoss(candidate, place));
    const document = { ...target.document, ...backupIntervalSetting.apply(target)?.changes };
    if (!restores || !(backup.logs ?? logShippingSetting.apply({ ...target, document }))) return undefined;
    return {
      features: [{ kind: "backupInterval", seconds: every }],
      changes: withBackup(target, { every: formatInterval(every) }),
    };
  },
};
