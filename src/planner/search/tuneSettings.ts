import { maxBackupAge } from "../../cluster/backupSchedule.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { computeDataThreatOutcome } from "../../cluster/repair/cleanCopy.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { listSubsets, sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { findDataPrices, priceLostWrites } from "../../scenario/prices/dataPrices.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { priceDataThreat } from "../../study/dataThreats/dataLossCost.js";
import { type DesignChoice, mergeDesignChoices, NO_CHANGE_DESIGN_CHOICE } from "../designs/choices/designChoice.js";
import { applyTuningToCandidate } from "../designs/deriveCandidate.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { formatSettingsLabel } from "../designs/settingLabels.js";
import { backupProtectionSetting, boundDataThreatDowntimeCost } from "../designs/settings/backupProtection.js";
import { offsiteBackupSetting, snapshotSetting } from "../designs/settings/backups.js";
import { TUNABLE_SETTINGS } from "../designs/settings/registry.js";
import type { TunableSetting } from "../designs/settings/tunableSetting.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import {
  assessCandidate,
  type CandidateAssessment,
  computeCandidateCost,
  conservativeTotalCost,
  listObjectivesMissedUpFront,
} from "../judgment/assessCandidate.js";
import { chooseCheapestPractices, totalCostLowerBound } from "../judgment/practiceVariants.js";
import {
  boundSiteLossCostIfTuned,
  estimateSiteDowntimeCost,
  listSiteLossMisses,
} from "../judgment/siteLossJudgment.js";
import { isNoticedTooLate, missesByDataThreats } from "../judgment/sureMisses.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { withOnlyObjective } from "../request/planRequirements.js";
import { clearlyMissesRto, clearlyMissesSiteRto } from "./screenByRto.js";

/** Returns the context if the constraints allow settings to be tuned, and undefined otherwise. */
export const planRequestIfTuningAllowed = (context: ParsedPlanRequest): ParsedPlanRequest | undefined =>
  context.needs.constraints?.settings === false ? undefined : context;

/** The candidates, with the plan context if settings may be tuned. */
interface TunableSet {
  readonly candidates: readonly PlanCandidate[];
  readonly evaluator: CandidateEvaluator;
  readonly tuningContext?: ParsedPlanRequest | undefined;
}

/** The objectives that each kind of setting can help to meet. */
const HELPED_OBJECTIVES = {
  data: ["rpo"],
  downtime: ["availability", "rto"],
  both: ["rpo", "availability", "rto"],
} as const;

const SETTINGS_FOR_DOWNTIME = TUNABLE_SETTINGS.filter(({ helps }) => helps !== "data");

/**
 * Returns a cluster with the settings that meet the requirements at the lowest total cost. Returns null if there are
 * none, or if they cannot cost less than `max` per year.
 */
export function tuneCandidate(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
  cluster: PlanCandidate,
  requirements: PlanRequirements,
  max: number,
): CandidateAssessment | null {
  if (isNoticedTooLate(cluster, requirements)) return null;
  if (boundTotalUnderThreats(context, cluster, requirements) > max) return null;
  if (
    missesByDataThreats(cluster, requirements) &&
    missesByDataThreats(applyAllTunableSettings(context, cluster, requirements) ?? cluster, requirements)
  )
    return null;
  if (
    clearlyMissesSiteRto(cluster, requirements) &&
    clearlyMissesSiteRto(applySettings(context, cluster, requirements, SETTINGS_FOR_DOWNTIME) ?? cluster, requirements)
  )
    return null;
  const missedUpFront = listObjectivesMissedUpFront(cluster, requirements);
  if (!coversAllMisses(TUNABLE_SETTINGS, missedUpFront)) return null;
  const applicable = TUNABLE_SETTINGS.filter(
    (setting) => mergeSettings(context, cluster, requirements, [setting]).features.length > 0,
  );
  if (applicable.length === 0 || !coversAllMisses(applicable, missedUpFront)) return null;
  const tune = (settings: readonly TunableSetting[]) => applySettings(context, cluster, requirements, settings);
  if (missedUpFront.length > 0 && missesSiteLossIfTuned(context, cluster, requirements, applicable)) return null;
  if (
    missedUpFront.length > 0 &&
    listObjectivesMissedUpFront(tune(applicable) ?? cluster, requirements).some(
      ({ objective }) => objective !== "budget",
    )
  )
    return null;

  if (
    clearlyMissesRto(evaluator, cluster, requirements) &&
    clearlyMissesRto(evaluator, tune(applicable) ?? cluster, requirements)
  )
    return null;

  const assess = (settings: readonly TunableSetting[], targets = requirements) =>
    assessCandidate(evaluator, chooseCheapestPractices(evaluator, tune(settings) ?? cluster, requirements), targets);
  const untuned = assess([]);
  // An assessment stops before the RTO if it misses something else, which a setting may cure.
  const rto = assess([], withOnlyObjective(requirements, "rto"));
  const misses = [...untuned.misses, ...rto.misses];
  const helping = applicable.filter((setting) => mayHelp(setting, cluster, misses, requirements));
  if (helping.length === 0 || !coversAllMisses(helping, misses)) return null;
  if (!isWithinReach(helping, { ...untuned, byObjective: rto.byObjective }, requirements, max)) return null;
  const isAffordable = (setting: TunableSetting): boolean => {
    const tuned = tune([setting]);
    const fixedLoss = boundSiteLossCostIfTuned(cluster, requirements);
    return tuned !== undefined && totalCostLowerBound(tuned, requirements) + fixedLoss < max;
  };
  // Unless the RPO needs them, the settings that save only data come last, and only if the data is worth enough.
  const isRpoMet = misses.every(({ objective }) => objective !== "rpo");
  const forData = helping.filter((setting) => isRpoMet && savesOnlyData(setting, cluster));
  const others = helping.filter((setting) => !forData.includes(setting) && isAffordable(setting));
  let best = minimizeSettings([], others, assess, requirements);
  if (best && forData.length > 0) {
    const maxSaving = boundDataSaving(best.assessment, requirements);
    const isWithinMax = conservativeTotalCost(best.assessment, requirements) - maxSaving < max;
    const paying = isWithinMax && maxSaving > 0 ? forData.filter(isAffordable) : [];
    best = minimizeSettings(best.kept, paying, assess, requirements) ?? best;
  }
  return best && best.kept.length > 0 ? best.assessment : null;
}

/** The settings that add a copy to restore, and so can change the recovery from a data threat in any way. */
const SETTINGS_FOR_COPIES = [offsiteBackupSetting, snapshotSetting];

/**
 * Returns a lower bound on the total of a cluster with any settings, from the losses to data threats that are left with
 * and without the protection of its backups. It is 0 if those losses have no bound, or if other settings could hasten a restore.
 */
export function boundTotalUnderThreats(
  context: ParsedPlanRequest,
  cluster: PlanCandidate,
  requirements: PlanRequirements,
): number {
  const { spec } = cluster.scenario;
  if (boundUnnoticedLoss(cluster, requirements) === 0 || spec.backup.logs || spec.backup.isWaived) return 0;
  if (mergeSettings(context, cluster, requirements, SETTINGS_FOR_COPIES).features.length > 0) return 0;
  const bound = (candidate: PlanCandidate): number =>
    totalCostLowerBound(candidate, requirements) +
    boundDataThreatDowntimeCost(candidate, requirements) +
    boundUnnoticedLoss(candidate, requirements);
  const withProtection = applySettings(context, cluster, requirements, [backupProtectionSetting]) ?? cluster;
  return Math.min(bound(cluster), bound(withProtection)) + boundSiteLossCostIfTuned(cluster, requirements);
}

const savesOnlyData = (setting: TunableSetting, cluster: PlanCandidate): boolean =>
  setting.helps === "data" || setting.savesOnlyData?.(cluster) === true;

/** The first tuned candidate of each design, whatever its repair contract. */
const tunedDesigns = memoize((_: ParsedPlanRequest) => new Map<string, PlanCandidate>(), new WeakMap());

/**
 * Whether a cluster misses a target for a lost site even with these settings. No repair contract helps with that, so the
 * design is built with only one of them.
 */
function missesSiteLossIfTuned(
  context: ParsedPlanRequest,
  cluster: PlanCandidate,
  requirements: PlanRequirements,
  settings: readonly TunableSetting[],
): boolean {
  if (!requirements.objectives.lostPlaces?.length) return false;
  const { changes } = mergeSettings(context, cluster, requirements, settings);
  const key = describeWithoutContract(cluster) + JSON.stringify(changes);
  const tuned = getOrCompute(
    tunedDesigns(context),
    key,
    () => applySettings(context, cluster, requirements, settings) ?? cluster,
  );
  return listSiteLossMisses(tuned, requirements).length > 0;
}

const describeWithoutContract = memoize(
  ({ changes, scenario }: PlanCandidate) =>
    JSON.stringify([scenario.prices.name, { ...changes, repairContract: undefined }]),
  new WeakMap(),
);

/** Whether settings could meet the targets for less than `max`. It is true unless their effect has a known limit. */
function isWithinReach(
  settings: readonly TunableSetting[],
  untuned: CandidateAssessment,
  requirements: PlanRequirements,
  max: number,
): boolean {
  const { candidate, metrics, byObjective } = untuned;
  const limits = settings
    .filter((setting) => !savesOnlyData(setting, candidate))
    .map((setting) => setting.limitEffect?.(candidate));
  if (!limits.every((limit) => limit !== undefined)) return true;
  const { availability = 0, compliance } = requirements.objectives;
  const { phases } = metrics.cluster ?? metrics;
  const savedSeconds = sumBy(limits, ({ phase }) => phases[phase]?.high ?? 0);
  if (metrics.modelMetrics.perService.unavailability.low - savedSeconds / YEAR > 1 - availability && !metrics.fallback)
    return false;
  const kept = (byObjective.rto?.kept?.high ?? 1) + sumBy(limits, ({ incidentShare }) => incidentShare);
  if (typeof compliance === "number" && kept < compliance) return false;
  const { downtimeCost: shape } = candidate.scenario;
  if (shape?.later || shape?.profile || requirements.slaCredit) return true;
  const maxSaving = savedSeconds * requirements.downtimeCost + boundDataSaving(untuned, requirements);
  return conservativeTotalCost(untuned, requirements) - maxSaving < max;
}

/** Returns the most that fresher backups could save of a total: the cost of its lost data, including that of a lost site. */
function boundDataSaving({ candidate, metrics }: CandidateAssessment, requirements: PlanRequirements): number {
  const { dataLoss, siteLoss } = computeCandidateCost(candidate, metrics, requirements);
  return (
    (dataLoss ?? 0) +
    (siteLoss ?? 0) -
    estimateSiteDowntimeCost(candidate, requirements) -
    boundUnnoticedLoss(candidate, requirements)
  );
}

/**
 * Returns the yearly cost of data threats that is left with the freshest backups, which save at most the age of today's.
 * It is 0 with a stated price of data, since a slightly smaller chance of losing all of it may then be worth more.
 */
function boundUnnoticedLoss({ scenario }: PlanCandidate, requirements: PlanRequirements): number {
  const prices = findDataPrices(scenario, requirements);
  if (!prices?.isAssumed || scenario.dataValue !== undefined) return 0;
  const { spec } = scenario;
  return sumBy(listDataThreats(spec), (threat) => {
    const outcome = computeDataThreatOutcome(threat, spec.backup);
    const { lostWrites, allData } = priceDataThreat(outcome, prices);
    const maxSaving = outcome.incidentsPerYear * priceLostWrites(prices, maxBackupAge(spec.backup));
    return Math.max(0, lostWrites + allData - maxSaving);
  });
}

/** Whether every missed objective can be helped by one of these settings. */
function coversAllMisses(settings: readonly TunableSetting[], misses: CandidateAssessment["misses"]): boolean {
  const helped: readonly string[] = settings.flatMap(({ helps }) => HELPED_OBJECTIVES[helps]);
  return misses.every(({ objective }) => helped.includes(objective));
}

/**
 * Applies all the settings, then removes those that are not needed, most expensive first (backward elimination).
 * Returns null if all together are not enough.
 * @param fixed further settings, which stay.
 */
function minimizeSettings(
  fixed: readonly TunableSetting[],
  settings: readonly TunableSetting[],
  assess: (settings: readonly TunableSetting[]) => CandidateAssessment,
  requirements: PlanRequirements,
): { readonly kept: readonly TunableSetting[]; readonly assessment: CandidateAssessment } | null {
  let kept = TUNABLE_SETTINGS.filter((setting) => fixed.includes(setting) || settings.includes(setting));
  let best = assess(kept);
  if (!best.feasible) return null;
  for (const setting of settings.toReversed()) {
    const others = kept.filter((other) => other !== setting);
    const reduced = assess(others);
    if (!reduced.feasible || conservativeTotalCost(reduced, requirements) > conservativeTotalCost(best, requirements))
      continue;
    best = reduced;
    kept = others;
  }
  return { kept, assessment: best };
}

/** Whether a setting addresses a missed objective or a priced loss. */
function mayHelp(
  { helps }: TunableSetting,
  { scenario }: PlanCandidate,
  misses: CandidateAssessment["misses"],
  requirements: PlanRequirements,
): boolean {
  // Backup protection applies only where it pays for itself or meets a target.
  if (helps === "both") return true;
  const helped: readonly string[] = HELPED_OBJECTIVES[helps];
  const isPaid =
    helps === "data"
      ? findDataPrices(scenario, requirements) !== undefined
      : requirements.downtimeCost > 0 || requirements.slaCredit;
  return isPaid || misses.some(({ objective }) => helped.includes(objective));
}

/** A candidate with some settings merged in order, and what each further setting makes of that. */
interface MergedSettings {
  readonly choice: DesignChoice;
  readonly document: ScenarioFields;
  readonly next: Map<TunableSetting, MergedSettings>;
}

/** A search tries many lists of settings that begin alike, so each candidate keeps them in a trie. */
const mergedSettings = memoize(
  (context: ParsedPlanRequest) =>
    memoize(
      (_: PlanRequirements) =>
        memoize(
          (untuned: PlanCandidate): MergedSettings => ({
            choice: NO_CHANGE_DESIGN_CHOICE,
            document: getOrCompute(documents(context), untuned, () => ({ ...context.document, ...untuned.changes })),
            next: new Map(),
          }),
          new WeakMap(),
        ),
      new WeakMap(),
    ),
  new WeakMap(),
);

function mergeSettings(
  context: ParsedPlanRequest,
  untuned: PlanCandidate,
  requirements: PlanRequirements,
  settings: readonly TunableSetting[],
): DesignChoice {
  const add = (merged: MergedSettings, setting: TunableSetting): MergedSettings =>
    getOrCompute(merged.next, setting, () => {
      const change = setting.apply({ context, requirements, candidate: untuned, document: merged.document });
      if (!change) return merged;
      const choice = mergeDesignChoices(merged.choice, change);
      return { choice, document: { ...merged.document, ...choice.changes }, next: new Map() };
    });
  return settings.reduce(add, mergedSettings(context)(requirements)(untuned)).choice;
}

/** The raw scenario of each candidate. Every search tries every setting on it. */
const documents = memoize((_: ParsedPlanRequest) => new WeakMap<PlanCandidate, ScenarioFields>(), new WeakMap());

/** Tuned candidates, by untuned candidate and label. */
const tunedCache = memoize((_: PlanCandidate) => new Map<string, PlanCandidate | undefined>(), new WeakMap());

/** Returns a candidate with these settings applied; undefined if none of them changes anything. */
function applySettings(
  context: ParsedPlanRequest,
  untuned: PlanCandidate,
  requirements: PlanRequirements,
  settings: readonly TunableSetting[],
): PlanCandidate | undefined {
  const choice = mergeSettings(context, untuned, requirements, settings);
  const label = formatSettingsLabel(choice.features);
  if (label === null) return undefined;
  return getOrCompute(tunedCache(untuned), label, () => applyTuningToCandidate(context, untuned, choice));
}

/**
 * Adds to a set each of its candidates with the backup protection that suits it. Every design needs much the same
 * protection, and it can outweigh their differences, so designs must be compared with it.
 */
export function addBackupProtectionVariants<Set extends TunableSet>(set: Set, requirements: PlanRequirements): Set {
  const { candidates, tuningContext: context } = set;
  if (!context) return set;
  const ids = new Set(candidates.map(({ id }) => id));
  const variants = candidates
    .flatMap((one) => (one.untuned ? [] : (applySettings(context, one, requirements, [backupProtectionSetting]) ?? [])))
    .filter(({ id }) => !ids.has(id));
  return variants.length === 0 ? set : { ...set, candidates: [...candidates, ...variants] };
}

/** Returns a candidate with every applicable setting applied; undefined if none applies. */
export const applyAllTunableSettings = (
  context: ParsedPlanRequest,
  untuned: PlanCandidate,
  requirements: PlanRequirements,
): PlanCandidate | undefined => applySettings(context, untuned, requirements, TUNABLE_SETTINGS);

/** Returns a candidate with every combination of the applicable settings. */
export function listTunedCandidateVariants(
  context: ParsedPlanRequest,
  untuned: PlanCandidate,
  requirements: PlanRequirements,
): PlanCandidate[] {
  const applicable = TUNABLE_SETTINGS.filter((setting) => applySettings(context, untuned, requirements, [setting]));
  return listSubsets(applicable).flatMap((settings) => applySettings(context, untuned, requirements, settings) ?? []);
}
