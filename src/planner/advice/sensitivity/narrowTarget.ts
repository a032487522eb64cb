// Limits a relaxed RTO or RPO to the causes that miss the stated one.

import { DISRUPTION_CLASSES } from "../../../cluster/disruption/disruptionClass.js";
import { omitUndefined, unique } from "../../../kernel/collections.js";
import type { RecoveryObjectiveName } from "../../../objectives/failures/failureRow.js";
import { listCoveredCauses } from "../../../objectives/failures/modeledCauses.js";
import {
  getPlainTarget,
  getRecoveryTargetForDisruption,
  listRtoRpoTargets,
  listTargetedDisruptionClasses,
  OVERRIDING_KEYS,
  type RtoRpoByDisruptionClass,
  type RtoRpoObjective,
  type TargetKey,
} from "../../../objectives/rtoRpoTargets.js";
import { listLostPlaces } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { findThresholdByBisection } from "../../search/candidateSet.js";
import { roundThreshold } from "./roundThreshold.js";

/** A cause that misses keeps the relaxed time, unless it is faster by this factor. */
const MIN_SPEEDUP = 1.1;

/**
 * Returns the strictest RTO or RPO, between the stated and the relaxed one, that a candidate meets. A cause keeps its stated
 * time if it can, and otherwise gets the time that it needs. Returns undefined if every cause needs the relaxed time.
 * @param relaxed requirements that the candidate meets.
 */
export function narrowTarget(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  relaxed: PlanRequirements,
  name: RecoveryObjectiveName,
  stated: RtoRpoObjective,
): RtoRpoByDisruptionClass | undefined {
  const isMet = (target: RtoRpoByDisruptionClass): boolean => {
    const objectives = { ...relaxed.objectives, [name]: target };
    const lostPlaces = listLostPlaces(objectives.lostPlaces?.[0], objectives);
    return assessCandidate(evaluator, candidate, { ...relaxed, objectives: { ...objectives, lostPlaces } }).feasible;
  };
  const widest = splitByCause(relaxed.objectives[name]!, candidate, relaxed);
  if (!isMet(widest)) return undefined;
  let target = widest;
  for (const { of, seconds } of listRtoRpoTargets(widest)) {
    const isMetAt = (time: number): boolean => isMet({ ...target, [of!]: time });
    target = { ...target, [of!]: findShortestTime(getRecoveryTargetForDisruption(stated, of!)!, seconds, isMetAt) };
  }
  const isNarrower = listRtoRpoTargets(target).some(({ of, seconds }) => seconds !== widest[of!]);
  return isNarrower ? simplify(target, stated) : undefined;
}

/** Returns the stated time if it is met, and otherwise the shortest that is. */
function findShortestTime(stated: number, relaxed: number, isMet: (seconds: number) => boolean): number {
  if (stated === relaxed || isMet(stated)) return stated;
  const shortest = Math.max(1, stated);
  const longest = relaxed / MIN_SPEEDUP;
  const found = shortest < longest && findThresholdByBisection(isMet, shortest, longest);
  return found ? roundThreshold(found.at, isMet) : relaxed;
}

/** Restates an RTO or RPO with a key for each cause that it covers in a candidate. */
function splitByCause(
  objective: RtoRpoObjective,
  { design }: PlanCandidate,
  { objectives: { lostPlaces = [] } }: PlanRequirements,
): RtoRpoByDisruptionClass {
  const isModeled = (of: TargetKey): boolean => listCoveredCauses(design.model, { of }).length > 0;
  const lost = lostPlaces.map((place): TargetKey => (place === "zone" ? "zone" : "region"));
  const keys = [...DISRUPTION_CLASSES, ...OVERRIDING_KEYS].filter((of) => isModeled(of) || lost.includes(of));
  const times = Object.fromEntries(keys.map((of) => [of, getRecoveryTargetForDisruption(objective, of)]));
  return omitUndefined({ ...times, ...(typeof objective === "object" && objective), default: undefined });
}

/** Drops each added key that only repeats a time: an override with that of a server, or classes that all agree. */
function simplify(target: RtoRpoByDisruptionClass, stated: RtoRpoObjective): RtoRpoByDisruptionClass {
  const isStated = (key: TargetKey): boolean => typeof stated === "object" && stated[key] !== undefined;
  const kept = OVERRIDING_KEYS.filter((key) => isStated(key) || target[key] !== target.node);
  const overrides = Object.fromEntries(kept.map((key) => [key, target[key]]));
  const classes = listTargetedDisruptionClasses(target);
  const times = unique(classes.map((of) => target[of]));
  const isPlain = getPlainTarget(stated) !== undefined && times.length === 1;
  const others = isPlain ? { default: times[0] } : Object.fromEntries(classes.map((of) => [of, target[of]]));
  return omitUndefined({ ...others, ...overrides });
}
