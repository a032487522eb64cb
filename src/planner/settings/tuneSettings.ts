import { listSubsets } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { type DesignChoice, mergeDesignChoices, NO_CHANGE_DESIGN_CHOICE } from "../candidates/choices/designChoice.js";
import { applyTuningToCandidate, type PlanCandidate } from "../candidates/generateCandidates.js";
import { conservativeTotalCost } from "../candidates/refineNodeCounts.js";
import { formatSettingsLabel } from "../candidates/settingLabels.js";
import { getCandidateBeforePractices } from "../environment/candidateBeforePractices.js";
import { chooseCheapestPractices, totalCostLowerBound } from "../environment/practiceVariants.js";
import {
  assessCandidate,
  type CandidateAssessment,
  computeCandidateCost,
  listObjectivesMissedUpFront,
  type PlanRequirements,
  withoutObjective,
} from "../evaluation/assessCandidate.js";
import { type CandidateEvaluator, meanOrUpperBound } from "../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest } from "../planRequest.js";
import type { RawScenarioFields } from "../rawScenarioFields.js";
import { backupProtectionSetting } from "./backupProtection.js";
import { TUNABLE_SETTINGS } from "./registry.js";
import type { TunableSetting } from "./tunableSetting.js";

/**
 * How many of the cheapest candidates that tuning may help are tried. More are tried with an RTO per class, some of
 * which only multi-site designs can meet.
 */
const MAX_TUNED = { single: 4, byClass: 10 } as const;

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

/**
 * Returns the best candidate when settings may be tuned. It tries the cheapest few whose cost bound is below the best
 * untuned total and that either miss only objectives that a setting can help, or have outages that cost more than a
 * setting. If a single RTO is missed, a quick assessment must confirm the fix, because a setting that is barely enough
 * is unreliable.
 */
export function findBestTunedCandidate(
  { candidates, evaluator, tuningContext }: TunableSet,
  requirements: PlanRequirements,
  best: CandidateAssessment | null,
): CandidateAssessment | null {
  if (!tuningContext) return best;
  let winner = best;
  const tried = new Set<string>();
  const limit = typeof requirements.objectives.rto === "object" ? MAX_TUNED.byClass : MAX_TUNED.single;
  const bestCluster = best && getCandidateBeforePractices(best.candidate);
  const byPrice = candidates
    .filter(({ untuned }) => !untuned)
    .map((candidate) => ({ candidate, lowerBound: totalCostLowerBound(candidate, requirements) }))
    .sort((a, b) => a.lowerBound - b.lowerBound);
  for (const { candidate, lowerBound } of byPrice) {
    const max = winner ? conservativeTotalCost(winner, requirements) : Number.POSITIVE_INFINITY;
    if (lowerBound >= max) break;
    // Tuning is always tried on the best candidate, however many cheaper ones were tried.
    const isBest = candidate === (bestCluster?.untuned ?? bestCluster);
    if (tried.size >= limit && !isBest) continue;
    // More nodes or another repair contract help only availability.
    const repairsMatter = requirements.objectives.availability !== undefined;
    const cluster = repairsMatter ? candidate.id : `${candidate.architecture} ${candidate.settings}`;
    if (tried.has(cluster) && !isBest) continue;
    const applicable = findUsefulSettings(tuningContext, candidate, evaluator, requirements, max);
    if (!applicable) continue;
    tried.add(cluster);
    const { untuned, settings } = applicable;
    const missesRto =
      typeof requirements.objectives.rto === "number" && untuned.misses.some(({ objective }) => objective === "rto");
    const assess = (settings: readonly TunableSetting[]) => {
      const tuned = applySettings(tuningContext, candidate, requirements, settings);
      return tuned
        ? assessCandidate(
            evaluator,
            chooseCheapestPractices(evaluator, tuned, requirements),
            requirements,
            missesRto ? "short" : "thorough",
          )
        : untuned;
    };
    const tuned = minimizeSettings(settings, assess, requirements);
    if (tuned && conservativeTotalCost(tuned, requirements) < max) winner = tuned;
  }
  return winner;
}

/**
 * Returns the untuned assessment and the settings that may fix all its misses for less than `max` per year; undefined
 * if there are none.
 */
function findUsefulSettings(
  context: ParsedPlanRequest,
  candidate: PlanCandidate,
  evaluator: CandidateEvaluator,
  requirements: PlanRequirements,
  max: number,
) {
  const applicable = TUNABLE_SETTINGS.filter((setting) => applySettings(context, candidate, requirements, [setting]));
  const costWith = (setting: TunableSetting) =>
    totalCostLowerBound(applySettings(context, candidate, requirements, [setting])!, requirements);
  if (applicable.every((setting) => costWith(setting) >= max)) return undefined;
  const fullyTuned = applySettings(context, candidate, requirements, applicable);
  if (!fullyTuned || !coversAllMisses(applicable, listObjectivesMissedUpFront(candidate, requirements)))
    return undefined;
  const variant = chooseCheapestPractices(evaluator, candidate, requirements);
  const { misses } = assessCandidate(evaluator, variant, withoutObjective(requirements, "rto"), "short");
  const certain = misses.filter(({ unclear }) => !unclear);
  if (!coversAllMisses(applicable, certain)) return undefined;
  // Lower bound: the outage cost with all settings applied, plus the infrastructure cost with none.
  const best = chooseCheapestPractices(evaluator, fullyTuned, requirements);
  const { total: minCost } = computeCandidateCost(best, evaluator.measure(best), requirements);
  if (meanOrUpperBound(minCost) - fullyTuned.infrastructure + candidate.infrastructure >= max) return undefined;
  const untuned = assessCandidate(evaluator, variant, requirements, "thorough");
  const helping = applicable.filter((setting) => mayHelp(setting, untuned, requirements));
  if (!coversAllMisses(helping, untuned.misses)) return undefined;
  const limit = untuned.feasible ? Math.min(max, conservativeTotalCost(untuned, requirements)) : max;
  const settings = helping.filter((setting) => costWith(setting) < limit);
  return settings.length === 0 ? undefined : { untuned, settings };
}

/** Whether every missed objective can be helped by one of these settings. */
function coversAllMisses(settings: readonly TunableSetting[], misses: CandidateAssessment["misses"]): boolean {
  const helped: readonly string[] = settings.flatMap(({ helps }) => HELPED_OBJECTIVES[helps]);
  return misses.every(({ objective }) => helped.includes(objective));
}

/**
 * Applies all the settings, then removes those that are not needed, most expensive first (backward elimination).
 * Returns null if all together are not enough.
 */
function minimizeSettings(
  settings: readonly TunableSetting[],
  assess: (settings: readonly TunableSetting[]) => CandidateAssessment,
  requirements: PlanRequirements,
): CandidateAssessment | null {
  let best = assess(settings);
  let kept = settings;
  if (!best.feasible) return null;
  for (const setting of settings.toReversed()) {
    const others = kept.filter((other) => other !== setting);
    const reduced = assess(others);
    if (!reduced.feasible || conservativeTotalCost(reduced, requirements) > conservativeTotalCost(best, requirements))
      continue;
    best = reduced;
    kept = others;
  }
  return best;
}

/** Whether a setting addresses a missed objective or a priced loss. */
function mayHelp({ helps }: TunableSetting, { misses }: CandidateAssessment, requirements: PlanRequirements): boolean {
  // Backup protection applies only where it pays for itself or meets a target.
  if (helps === "both") return true;
  const helped: readonly string[] = HELPED_OBJECTIVES[helps];
  const isPaid =
    helps === "data"
      ? requirements.dataLossCost !== undefined
      : requirements.downtimeCost > 0 || requirements.slaCredit;
  return isPaid || misses.some(({ objective }) => helped.includes(objective));
}

/** Tuned candidates, by untuned candidate and label. */
const tunedCache = memoize((_: PlanCandidate) => new Map<string, PlanCandidate | undefined>(), new WeakMap());

/** Returns a candidate with these settings applied; undefined if none of them changes anything. */
function applySettings(
  context: ParsedPlanRequest,
  untuned: PlanCandidate,
  requirements: PlanRequirements,
  settings: readonly TunableSetting[],
): PlanCandidate | undefined {
  const choice = settings.reduce((merged, setting): DesignChoice => {
    const document: RawScenarioFields = { ...context.document, ...untuned.changes, ...merged.changes };
    const change = setting.apply({ context, requirements, candidate: untuned, document });
    return change ? mergeDesignChoices(merged, change) : merged;
  }, NO_CHANGE_DESIGN_CHOICE);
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
