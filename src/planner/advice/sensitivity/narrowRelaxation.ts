// Turns a relaxation into the RTO and RPO that a user can state, and confirms them with a search of their own.

import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatDuration, parseDuration, serializeDuration } from "../../../input/units/duration.js";
import { groupBy } from "../../../kernel/collections.js";
import { RECOVERY_OBJECTIVES, type RecoveryObjectiveName } from "../../../objectives/failures/failureRow.js";
import { INCIDENT_LABELS } from "../../../objectives/formatRtoRpoCompliance.js";
import {
  getPlainTarget,
  getRecoveryTargetForDisruption,
  listRtoRpoTargets,
  type RtoRpoByDisruptionClass,
  type RtoRpoObjective,
  type TargetKey,
} from "../../../objectives/rtoRpoTargets.js";
import type { SiteLossCoverage } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { RequirementRelaxation } from "../../../results/planResultSchema.js";
import { filterOverrides } from "../../../scenario/commandLineOverrides.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { createPlanProblem } from "../../search/planProblem.js";
import { narrowTarget } from "./narrowTarget.js";

type NarrowedTarget = NonNullable<RequirementRelaxation["narrowed"]>["targets"][number];

/** The relaxed RTO and RPO by cause, and the candidate that a plan with them chooses. */
export interface NarrowedRelaxation {
  readonly targets: readonly NarrowedTarget[];
  readonly candidate: PlanCandidate;
}

/**
 * Limits a relaxation to the causes that miss. A target for a cause can add failures or a lost place to a request, so the
 * request is parsed and searched anew. Returns undefined if nothing can be narrowed, or if that search finds no design.
 * @param candidate meets the `relaxed` requirements.
 * @param relaxOthers applies the parts of the relaxation that are no RTO or RPO.
 */
export function narrowRelaxation(
  candidateSet: CandidatesWithEvaluator,
  candidate: PlanCandidate,
  stated: PlanRequirements,
  relaxed: PlanRequirements,
  relaxOthers: (requirements: PlanRequirements) => PlanRequirements,
): NarrowedRelaxation | undefined {
  const { evaluator, sizingContext: context } = candidateSet.whole ?? candidateSet;
  const names = RECOVERY_OBJECTIVES.filter((name) => relaxed.objectives[name] !== stated.objectives[name]);
  const narrowed = names.map((name) => narrowTarget(evaluator, candidate, relaxed, name, stated.objectives[name]!));
  if (!context || !narrowed.some(Boolean)) return undefined;
  const targets = names.map((objective, i): NarrowedTarget => {
    const target = narrowed[i] ?? relaxed.objectives[objective]!;
    const byClass = typeof target === "object" ? target : { default: target };
    return {
      objective,
      byClass: byClass as NarrowedTarget["byClass"],
      notation: toNotation(byClass, stated.objectives),
    };
  });
  const isReplaced = (path: string): boolean => names.some((name) => path.match(TARGET_PATH)?.[1] === name);
  const overrides = {
    ...filterOverrides(context.request.overrides ?? {}, (path) => !isReplaced(path)),
    ...Object.fromEntries(targets.map(({ objective, notation }) => [`objectives.${objective}`, notation])),
  };
  const problem = createPlanProblem({ ...context.request, overrides }, evaluator);
  const chosen = "problems" in problem ? null : findCheapestFeasible(problem.space, relaxOthers(problem.requirements));
  return chosen ? { targets, candidate: chosen.candidate } : undefined;
}

const TARGET_PATH = /^(?:needs\.)?objectives\.(rto|rpo)\b/;

/** Writes an RTO or RPO as the value of its flag: "node=1m,site=2m30s". */
function toNotation(target: RtoRpoByDisruptionClass, { lostPlaces = [] }: SiteLossCoverage): string {
  const nameKey = (key: string): string => (key === "region" && lostPlaces.includes("site") ? "site" : key);
  return Object.entries(target)
    .map(([key, time]) => `${key === "default" ? "" : `${nameKey(key)}=`}${time === "any" ? time : writeTime(time!)}`)
    .join(",");
}

/** Writes a time without spaces, and without rounding it. */
function writeTime(seconds: number): string {
  const text = formatDuration(seconds).replaceAll(" ", "");
  const parsed = parseDuration(text);
  return "value" in parsed && parsed.value === seconds ? text : serializeDuration(seconds);
}

/** Names the times that differ from the stated ones, as a noun phrase: "an RTO of 2m 30s for zone outages". */
export function describeNarrowedTarget(
  { objective, byClass }: NarrowedTarget,
  { objectives }: PlanRequirements,
): string {
  const stated = objectives[objective]!;
  const changed = listRtoRpoTargets(byClass).filter(({ of, seconds }) => seconds !== findStatedTime(stated, of));
  const nameCause = (of: TargetKey): string =>
    of === "region" && objectives.lostPlaces?.includes("site") ? "a lost site" : INCIDENT_LABELS[of];
  const times = [...groupBy(changed, ({ seconds }) => formatDuration(seconds))].map(([time, alike]) => {
    if (alike.every(({ of }) => of)) return `${time} for ${joinWithAnd(alike.map(({ of }) => nameCause(of!)))}`;
    const kept = listRtoRpoTargets(byClass).flatMap(({ of, seconds }) =>
      of && seconds === findStatedTime(stated, of) ? nameCause(of) : [],
    );
    return kept.length > 0 ? `${time} for all but ${joinWithAnd(kept)}` : time;
  });
  return `${NOUNS[objective]} of ${joinWithAnd(times)}`;
}

const NOUNS: Readonly<Record<RecoveryObjectiveName, string>> = { rto: "an RTO", rpo: "an RPO" };

const findStatedTime = (stated: RtoRpoObjective, of: TargetKey | undefined): number | undefined =>
  of ? getRecoveryTargetForDisruption(stated, of) : getPlainTarget(stated);
