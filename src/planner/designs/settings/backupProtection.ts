import { listDataThreats } from "../../../cluster/disruption/dataThreatSections.js";
import { computeDataThreatOutcome } from "../../../cluster/repair/cleanCopy.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { minBy, sumBy } from "../../../kernel/collections.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { costBudgetObjective } from "../../../objectives/costBudget.js";
import { describeDataThreat } from "../../../objectives/failures/disruptionRows.js";
import { RECOVERY_OBJECTIVES } from "../../../objectives/failures/failureRow.js";
import { missesAnyTarget } from "../../../objectives/failures/judgeFailures.js";
import { findDataPrices } from "../../../scenario/prices/dataPrices.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { PlanCandidate } from "../planCandidate.js";
import {
  type BackupLossPrices,
  type BackupProtectionOption,
  computeExpectedLoss,
  describeBackupProtectionChange,
  findCheapestBackupProtection,
  listBackupProtectionOptions,
  resolveOffer,
} from "./backupProtectionOptions.js";
import { withBackup } from "./backups.js";
import { createPlanPresetReader } from "./planPresetReader.js";
import type { TunableSetting } from "./tunableSetting.js";

/** Candidates with the same threats, backups and price list share their options. */
const cachedOptions = memoize((context: ParsedPlanRequest) => {
  const shared = new Map<string, BackupProtectionOption[]>();
  return memoize((candidate: PlanCandidate) => {
    const { spec, prices } = candidate.scenario;
    const threats = listDataThreats(spec);
    if (threats.length === 0) return [];
    return getOrCompute(shared, JSON.stringify([threats, spec.backup, prices.name, candidate.changes.prices]), () =>
      listBackupProtectionOptions(candidate, resolveOffer(context.needs, createPlanPresetReader(context))),
    );
  }, new WeakMap());
}, new WeakMap());

/** Lists the ways to protect a candidate's data, its current backups first. */
export const listProtectionOptionsOfCandidate = (
  context: ParsedPlanRequest,
  candidate: PlanCandidate,
): BackupProtectionOption[] => cachedOptions(context)(candidate);

/** Returns the prices of a candidate's downtime and lost data under the requirements. */
export const getBackupLossPrices = ({ scenario }: PlanCandidate, requirements: PlanRequirements): BackupLossPrices => ({
  downtimeCost: scenario.downtimeCost,
  downtimeRate: requirements.downtimeCost,
  data: findDataPrices(scenario, requirements),
});

/** Allows for the outages of a data threat that overlap those of the cluster, and so cost nothing more. */
const OVERLAP_FACTOR = 0.99;

/** Returns a lower bound on the annual loss from a candidate's data threats, with its backups as they are. */
export const boundDataThreatLoss = (candidate: PlanCandidate, requirements: PlanRequirements): number =>
  boundLossAtPrices(candidate, getBackupLossPrices(candidate, requirements));

/** Returns the part of that bound which is due to downtime. */
export const boundDataThreatDowntimeCost = (candidate: PlanCandidate, requirements: PlanRequirements): number =>
  boundLossAtPrices(candidate, { ...getBackupLossPrices(candidate, requirements), data: undefined });

function boundLossAtPrices({ scenario: { spec } }: PlanCandidate, prices: BackupLossPrices): number {
  return sumBy(listDataThreats(spec), (threat) =>
    computeExpectedLoss(computeDataThreatOutcome(threat, spec.backup), {
      ...prices,
      downtimeRate: OVERLAP_FACTOR * prices.downtimeRate,
    }),
  );
}

const sumUnavailability = ({ outcomes }: BackupProtectionOption): number =>
  sumBy(outcomes, ({ incidentsPerYear, downtime }) => (incidentsPerYear * downtime.mean) / YEAR);

const findLeastExternalUnavailability = ({ outageProfile }: PlanCandidate): number =>
  Math.min(...(outageProfile?.all.map((set) => set.unavailability) ?? [0]));

/** The share of the downtime that the environment leaves which data threats may use. The cluster needs the rest. */
const DOWNTIME_SHARE = 0.9;

/** Returns a test of whether an option's data threats alone stay within the RTO and the RPO, as far as these apply to corruption. */
const createRecoveryTest = memoize(
  (objectives: PlanRequirements["objectives"]) =>
    memoize(({ outcomes }: BackupProtectionOption): boolean => {
      const rows = outcomes.map((outcome) => describeDataThreat(outcome));
      return !RECOVERY_OBJECTIVES.some((name) => missesAnyTarget({ rows }, name, objectives));
    }, new WeakMap()),
  new WeakMap(),
);

/**
 * Narrows the options to those within the budget, then to those that meet the RTO and RPO, then to those that leave
 * room for the availability target. A target that no option meets rules out none.
 * @param options the candidate's current backups first.
 */
export function listEligibleProtectionOptions(
  options: readonly BackupProtectionOption[],
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): readonly BackupProtectionOption[] {
  const { budget, availability } = requirements.objectives;
  const narrow = (all: readonly BackupProtectionOption[], keeps: (option: BackupProtectionOption) => boolean) => {
    const kept = all.filter(keeps);
    return kept.length > 0 ? kept : all;
  };
  const isAffordable = ({ cost }: BackupProtectionOption): boolean => {
    const infrastructure = candidate.infrastructure + candidate.copies * (cost - options[0]!.cost);
    return (
      budget === undefined || costBudgetObjective.judge(budget, { ...candidate, infrastructure }).verdict === "met"
    );
  };
  const recovering = narrow(narrow(options, isAffordable), createRecoveryTest(requirements.objectives));
  if (availability === undefined) return recovering;
  const allowed = 1 - availability - findLeastExternalUnavailability(candidate);
  const least = sumUnavailability(minBy(recovering, sumUnavailability));
  if (least > allowed) return recovering;
  return recovering.filter((option) => sumUnavailability(option) <= Math.max(least, DOWNTIME_SHARE * allowed));
}

const cachedChoices = memoize(
  (_: PlanRequirements) =>
    memoize((_: readonly BackupProtectionOption[]) => new Map<string, BackupProtectionOption>(), new WeakMap()),
  new WeakMap(),
);

/** Chooses the protection of a candidate's backups. Only a budget or an availability target makes that depend on its design. */
function chooseProtection(
  options: readonly BackupProtectionOption[],
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): BackupProtectionOption {
  const { budget, availability } = requirements.objectives;
  const { copies, infrastructure } = candidate;
  const key = [
    copies,
    budget !== undefined && infrastructure,
    availability !== undefined && findLeastExternalUnavailability(candidate),
  ];
  return getOrCompute(cachedChoices(requirements)(options), key.join(), () =>
    findCheapestBackupProtection(
      listEligibleProtectionOptions(options, candidate, requirements),
      getBackupLossPrices(candidate, requirements),
      copies,
    ),
  );
}

/** Keeps backups longer and adds an immutable copy, where a target requires that or it avoids more loss than it costs. */
export const backupProtectionSetting: TunableSetting = {
  varies: "backup retention and an immutable copy, against ransomware and silent corruption",
  costs: "`backupStorage` and `immutableStorage`, per terabyte, and `immutableVault`; or `needs.immutableCopy.price`",
  helps: "both",
  apply(target) {
    const { context, requirements, candidate, document } = target;
    const options = listProtectionOptionsOfCandidate(context, candidate);
    if (options.length === 0) return undefined;
    const best = chooseProtection(options, candidate, requirements);
    const rawCopy = document.backup?.immutable ?? document.needs?.immutableCopy;
    const change = describeBackupProtectionChange(options[0]!.backup, best.backup, rawCopy);
    return change && { features: change.features, changes: withBackup(target, change.changes) };
  },
};
