// A backup without a place is taken to outlive the site. A total may rest on that, but a met target may not.

import { listCopies, maxBackupAge, type RestoreSource } from "../../cluster/backupSchedule.js";
import { survivesLossOf } from "../../cluster/repair/survivingBackups.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { advice, flag, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { assessSiteLoss } from "./assessSiteLoss.js";
import { findCountedLoss, planRecovery, type SiteLossSubject } from "./planRecovery.js";
import { COPY_NAMES } from "./recoveryCaveats.js";

/**
 * Finds the copy that a design restores after the loss of a place, if nothing says that it survives. It is known to survive:
 * - if it has a place, or if a copy that is as new has one;
 * - if the scenario states a strategy of recovery, which then pays for sending the backups away;
 * - if only a zone of a cloud is lost, because a cloud keeps its backups in the whole region.
 */
export function findUnplacedCopy(subject: SiteLossSubject, lostPlace: LostPlace): RestoreSource | undefined {
  const { spec, siteLoss, prices } = subject.scenario;
  const copies = listCopies(spec.backup);
  const placed = copies.filter(({ side }) => side !== undefined);
  if (placed.length === copies.length || siteLoss.recovery.isStated) return undefined;
  if (lostPlace === "zone" && prices.name === "cloud") return undefined;
  const { source } = planRecovery(subject, lostPlace);
  if (!source || source.side !== undefined) return undefined;
  const isAsNew = (copy: RestoreSource): boolean => maxBackupAge(copy) <= maxBackupAge(source);
  if (placed.filter(survivesLossOf(lostPlace, spec)).some(isAsNew)) return undefined;
  return assessSiteLoss(subject, lostPlace).strategy === "restore" ? source : undefined;
}

const nameCopy = ({ of }: RestoreSource): string => (of ? COPY_NAMES[of] : "backup");

const adviseOnPlace = ({ of }: RestoreSource): Message =>
  of
    ? say`. State it in backup.${of}.in`
    : say`. State it in backup.in${advice`, as with ${flag("--backup-in", "off-site")}`}`;

/** Lists the places whose loss the targets cover, and whose recovery rests on such a copy. */
export const listPlacesWithUnplacedBackup = (subject: SiteLossSubject): LostPlace[] =>
  (subject.scenario.objectives.lostPlaces ?? []).filter((place) => findUnplacedCopy(subject, place));

/** Warns that the targets for a lost place rest on a copy whose place is not stated. */
export function warnOfUnplacedBackup(subject: SiteLossSubject): ScenarioWarning[] {
  for (const place of subject.scenario.objectives.lostPlaces ?? []) {
    const copy = findUnplacedCopy(subject, place);
    if (!copy) continue;
    const text = say`the ${nameCopy(copy)} may be lost with the ${place}, because its place is not stated${adviseOnPlace(copy)}`;
    return [{ code: "backup-place-unknown", ...toTypedText(text) }];
  }
  return [];
}

/** Gives that warning, or else says that a total takes such a copy to be off site. */
export function listUnplacedBackupWarnings(subject: SiteLossSubject): ScenarioWarning[] {
  const ofTargets = warnOfUnplacedBackup(subject);
  const { scenario } = subject;
  const place = scenario.downtimeCost && findCountedLoss(scenario);
  const copy = ofTargets.length === 0 && place && findUnplacedCopy(subject, place);
  if (!copy) return ofTargets;
  const text = say`the total assumes that the ${nameCopy(copy)} is off site, because its place is not stated${adviseOnPlace(copy)}`;
  return [{ code: "assumed-backup-place", ...toTypedText(text) }];
}
