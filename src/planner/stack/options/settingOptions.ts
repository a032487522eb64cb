import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { sumBy } from "../../../kernel/collections.js";
import { listRepairContractsForPriceList } from "../../../scenario/prices/priceLists.js";
import { buildCandidate } from "../../designs/buildCandidate.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE } from "../../designs/choices/designChoice.js";
import { buildRepairContractChoice } from "../../designs/choices/repairContracts.js";
import { compareDesignNames, compareDesigns } from "../../designs/compareDesigns.js";
import { applyTuningToCandidate } from "../../designs/deriveCandidate.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { isRefusal } from "../../designs/refusal.js";
import { formatFeature, formatRepairContract } from "../../designs/settingLabels.js";
import { backupProtectionSetting } from "../../designs/settings/backupProtection.js";
import { TUNABLE_SETTINGS } from "../../designs/settings/registry.js";
import type { TunableSetting } from "../../designs/settings/tunableSetting.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { extractPlanRequirements } from "../../request/planRequirements.js";
import { listBackupProtectionChoices } from "./backupProtectionChoices.js";
import type { ServiceAlone } from "./serviceAlone.js";
import { type ServiceOption, toEntryPatch } from "./serviceOption.js";

/** Lists the tunable settings that apply to a service as it is today, each as an option of its own. */
export function listSettingOptions(service: ServiceAlone): ServiceOption[] {
  const { context, today, statedPrice, stack } = service;
  if (stack.needs.constraints?.settings === false) return [];
  const protections = listBackupProtectionChoices(service).flatMap((choice) => {
    const tuned = applyTuningToCandidate(context, today, choice);
    return tuned ? [{ setting: backupProtectionSetting, choice, tuned }] : [];
  });
  return [...listTunings(context, today, service), ...protections].map(({ setting, choice, tuned }) => ({
    label: choice.features.map(formatFeature).join(", "),
    fields: toEntryPatch(service, choice.changes),
    // A stated price replaces the cost lines, so the staff hours or storage that a setting takes come on top of it.
    price: statedPrice === undefined ? undefined : tuned.infrastructure - today.infrastructure,
    notes: flattenAndDropFalsy(setting.drawback),
    settings: compareDesigns(today, tuned).settings,
  }));
}

/** A tunable setting, what it changes, and the candidate that results. */
interface Tuning {
  readonly setting: TunableSetting;
  readonly choice: DesignChoice;
  readonly tuned: PlanCandidate;
}

/** Applies the tunable settings to a candidate for a service, one at a time. */
export function listTunings(context: ParsedPlanRequest, candidate: PlanCandidate, service: ServiceAlone): Tuning[] {
  if (service.stack.needs.constraints?.settings === false) return [];
  const requirements = extractPlanRequirements(service.context);
  const document = { ...context.document, ...candidate.changes };
  // Backup protection has several alternatives worth showing; see `listBackupProtectionChoices`.
  return TUNABLE_SETTINGS.filter((setting) => setting !== backupProtectionSetting).flatMap((setting) => {
    const choice = setting.apply({ context, requirements, candidate, document });
    // A platform has no effect on one node.
    if (!choice || (candidate.nodes === 1 && choice.changes.platform !== undefined)) return [];
    const tuned = applyTuningToCandidate(context, candidate, choice);
    return tuned ? [{ setting, choice, tuned }] : [];
  });
}

/**
 * Lists the repair contracts that are faster than today's, or cheaper if downgrades are allowed. There are none for a
 * service with a stated price, because a contract's price depends on that of the servers.
 */
export function listRepairContractOptions(service: ServiceAlone): ServiceOption[] {
  const { context, architecture, today, statedPrice, stack } = service;
  const { repairContracts: allowed, downgrades } = stack.needs.constraints ?? {};
  const { contract, prices } = today.scenario;
  if (!contract || statedPrice !== undefined) return [];
  return listRepairContractsForPriceList(context.request.catalog, prices.name)
    .filter((name) => name !== contract.name && (allowed?.includes(name) ?? true))
    .flatMap((name) => {
      const choice = buildRepairContractChoice(context, name);
      const other = buildCandidate(context, architecture, today.nodes, NO_CHANGE_DESIGN_CHOICE, choice);
      if (isRefusal(other)) return [];
      const saved = sumRepairTimes(today) - sumRepairTimes(other);
      const isUseful = saved > 0 || (downgrades && other.infrastructure < today.infrastructure);
      if (!isUseful) return [];
      const settings = compareDesignNames({ ...other, repairContract: contract.name }, other).settings;
      return [{ label: formatRepairContract(name), fields: { repairContract: name }, settings }];
    });
}

/** Sums the mean repair times of a node's failure modes, in seconds. */
const sumRepairTimes = ({ scenario }: PlanCandidate): number =>
  sumBy(
    scenario.spec.classes.flatMap(({ modes }) => modes),
    ({ repair }) => repair.mean,
  );
