import { groupBy, minBy, sumBy } from "../../../kernel/collections.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import type { DesignChoice } from "../../designs/choices/designChoice.js";
import {
  getBackupLossPrices,
  listEligibleProtectionOptions,
  listProtectionOptionsOfCandidate,
} from "../../designs/settings/backupProtection.js";
import {
  type BackupProtectionOption,
  describeBackupProtectionChange,
  findCheapestBackupProtection,
} from "../../designs/settings/backupProtectionOptions.js";
import { extractPlanRequirements } from "../../request/planRequirements.js";
import type { ServiceAlone } from "./serviceAlone.js";

/**
 * Lists ways to protect a service against ransomware and silent corruption: the best with an immutable copy, and the
 * best without. The best is what the cluster planner would choose or, if losses have no price, the cheapest that gets
 * close to the least downtime.
 */
export function listBackupProtectionChoices({ context, today, document, stack }: ServiceAlone): DesignChoice[] {
  const [current, ...others] = listProtectionOptionsOfCandidate(context, today);
  if (!current) return [];
  const requirements = extractPlanRequirements(context);
  const prices = getBackupLossPrices(today, requirements);
  const isPriced = prices.downtimeRate > 0 || prices.data !== undefined;
  const backup = readBlock(document.backup);
  const rawCopy = backup.immutable ?? stack.document.needs?.immutableCopy;
  return [...groupBy(others, (option) => option.backup.immutable !== undefined).values()].flatMap((alike) => {
    const eligible = listEligibleProtectionOptions(alike, today, requirements);
    const best = isPriced ? findCheapestBackupProtection(eligible, prices) : findCheapestNearLeastDowntime(eligible);
    const change = describeBackupProtectionChange(current.backup, best.backup, rawCopy);
    return change ? [{ features: change.features, changes: { backup: { ...backup, ...change.changes } } }] : [];
  });
}

/** Downtime within 10% of the least counts as close to it. */
const CLOSE_FACTOR = 1.1;

function findCheapestNearLeastDowntime(options: readonly BackupProtectionOption[]): BackupProtectionOption {
  const sumDowntime = ({ outcomes }: BackupProtectionOption): number =>
    sumBy(outcomes, ({ incidentsPerYear, downtime }) => incidentsPerYear * downtime.mean);
  const least = Math.min(...options.map(sumDowntime));
  return minBy(
    options.filter((option) => sumDowntime(option) <= CLOSE_FACTOR * least),
    ({ cost }) => cost,
  );
}
