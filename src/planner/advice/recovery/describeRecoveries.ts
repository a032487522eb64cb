import type { DisruptionClass } from "../../../cluster/disruption/disruptionClass.js";
import type { ObjectiveVerdict } from "../../../objectives/objectiveResultSchemas.js";
import { getRecoveryTargetForDisruption } from "../../../objectives/rtoRpoTargets.js";
import { explainSiteLossVerdict } from "../../../objectives/siteLoss/judgeSiteLoss.js";
import { listSiteLossTargets, withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import { combineVerdicts, listModeledDisruptionClasses } from "../../../objectives/verdict.js";
import type { OptionRecoveries, RecoveryTargets } from "../../../results/planRecoverySchemas.js";
import { findServerDataLoss } from "../../../study/serverDataLoss.js";
import { getRecoveryShare } from "../../../study/siteLoss/assessSiteLoss.js";
import { summarizeDisasterRecovery } from "../../../study/siteLoss/summarizeRecovery.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate } from "../../judgment/assessCandidate.js";
import { listSiteLossVerdicts } from "../../judgment/siteLossJudgment.js";
import { type PlanRequirements, withOnlyObjective } from "../../request/planRequirements.js";
import { findThresholdByBisection } from "../../search/candidateSet.js";

/** Describes both halves of an option: what happens when a server fails, and when the site is lost. */
export function describeRecoveries(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): OptionRecoveries {
  const afterLoss = (["rto", "rpo"] as const).flatMap((name) => listSiteLossVerdicts(candidate, name, requirements));
  const miss = afterLoss.find(({ isMet }) => !isMet);
  return {
    serverFailure: {
      recoveryTime: findServerRecoveryTime(evaluator, candidate),
      dataLoss: findServerDataLoss(candidate),
      ...judgeClusterFailures(evaluator, candidate, requirements),
    },
    disasterRecovery: {
      ...summarizeDisasterRecovery(candidate),
      verdict: afterLoss.length === 0 ? null : miss ? "missed" : "met",
      ...(miss && { missReason: explainSiteLossVerdict(miss) }),
    },
  };
}

/** The classes of disruption in which one server stops. */
const SERVER_CLASSES: readonly DisruptionClass[] = ["application", "node"];

/** Finds the time within which the required share of a server's crashes, and of its hardware failures, are over. */
function findServerRecoveryTime(evaluator: CandidateEvaluator, candidate: PlanCandidate): number | null {
  const share = getRecoveryShare(candidate.scenario);
  const classes = listModeledDisruptionClasses(candidate.design.model).filter((of) => SERVER_CLASSES.includes(of));
  const isEnough = (seconds: number): boolean =>
    classes.every((of) => {
      const { mean, high } = evaluator.rtoCompliance(candidate, { of, seconds }, share);
      // A simulation has no mean if all recoveries were on time, or none.
      return (mean ?? Number(high === 1)) >= share;
    });
  return findThresholdByBisection(isEnough, MIN_RECOVERY_TIME)?.at ?? null;
}

const MIN_RECOVERY_TIME = 0.1;

/** Judges the RTO and RPO for the cluster's own failures. The verdict is null if there is neither. */
function judgeClusterFailures(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): Pick<OptionRecoveries["serverFailure"], "verdict" | "missReason"> {
  const local = { ...requirements, objectives: withoutSiteLoss(requirements.objectives), dataLossCost: undefined };
  const assessments = (["rto", "rpo"] as const)
    .filter((name) => local.objectives[name] !== undefined)
    .map((name) => assessCandidate(evaluator, candidate, withOnlyObjective(local, name)));
  const verdicts = assessments.map(
    ({ feasible, unclear }): ObjectiveVerdict => (feasible ? "met" : unclear ? "undecided" : "missed"),
  );
  const miss = assessments.flatMap(({ misses }) => misses).find(({ unclear }) => !unclear);
  return { verdict: verdicts.length === 0 ? null : combineVerdicts(verdicts), ...(miss && { missReason: miss.text }) };
}

/** Returns the RTO and RPO for a failed server, and for the widest loss that the targets cover. */
export function describeRecoveryTargets({ objectives }: PlanRequirements): RecoveryTargets {
  const [widest] = objectives.lostPlaces ?? [];
  const forServer = (name: "rto" | "rpo") => getRecoveryTargetForDisruption(objectives[name], "node") ?? null;
  const forSite = (name: "rto" | "rpo") =>
    listSiteLossTargets(objectives[name], objectives).find(({ place }) => place === widest)?.seconds ?? null;
  return {
    serverFailure: { rto: forServer("rto"), rpo: forServer("rpo") },
    siteLoss: { rto: forSite("rto"), rpo: forSite("rpo") },
  };
}
