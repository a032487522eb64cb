import type { ServiceDownOrDegradedFlags } from "../../cluster/stack/serviceDependencies.js";
import { sumBy } from "../../kernel/collections.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { Failures } from "../../objectives/failures/failureRow.js";
import { reportTargets } from "../../objectives/failures/reportTargets.js";
import type { ObjectiveRow, RtoResult } from "../../objectives/objectiveResultSchemas.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { listObjectiveRows } from "../../objectives/registry.js";
import { getRecoveryTargetForDisruption, listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { getRequiredComplianceShare } from "../../objectives/verdict.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import { listSimulatedStackCauses } from "../forecast/stackForecast.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import type { OutageMixture } from "./faultTree/outageMixture.js";
import type { StackCondition } from "./faultTree/singleFailureOutages.js";
import { listStackFailures } from "./faultTree/stackFailures.js";
import { canStackSplit } from "./stackDoubts.js";
import type { JudgedOutages, MeasuredTarget } from "./stackEstimate.js";
import { getCompliance, judgeStackRpo } from "./stackRpo.js";
import { STACK_EFFORTS } from "./stackRto.js";
import { judgeRtoAfterSiteLoss, withRtoAfterSiteLoss } from "./stackSiteLoss.js";
import { createStackSteadyStateMetrics } from "./steadyState.js";

/** A condition of a stack's fault tree whose outages are judged: the whole stack being down, or one service. */
interface FaultTreeCondition {
  readonly query: ServiceStackWithDesigns;
  readonly diagram: StackReliabilityDiagram;
  readonly of: ServiceDownOrDegradedFlags<StackCondition>;
  /** Returns its outages by length, with or without those of the environment. */
  getMixture(withEnvironment: boolean): OutageMixture;
}

/** Presents a fault tree's figures to the objectives, which judge them as they do those of a simulation. */
export function judgeFaultTree(condition: FaultTreeCondition, stated: Objectives): JudgedOutages {
  const { query, diagram, of } = condition;
  const { scenario, stack } = query;
  const objectives = { covers: scenario.objectives.covers, ...stated };
  const { share, perYear } = diagram.getMeans(of.down);
  const degraded = objectives.degraded === undefined ? 0 : (diagram.degraded(of).mean ?? 0);
  // A pass must allow for the errors of the clusters' figures.
  const bounded = objectives.availability === undefined ? exactEstimate(share) : diagram.timeShare(of.down);
  const steady = createStackSteadyStateMetrics(
    { ...bounded, mean: share, low: share },
    exactEstimate(perYear),
    exactEstimate(degraded),
  );
  const metrics = { ...steady, mttf: null, outageDuration: null, longestInTenYears: null, inputs: stack.members };
  const rtoLoss = judgeRtoAfterSiteLoss(query, of.down.service, objectives);
  const listRows = (rto: RtoResult | null): ObjectiveRow[] =>
    withRtoAfterSiteLoss(
      listObjectiveRows(
        { ...metrics, rto, rpo: null },
        { objectives: { ...objectives, rpo: undefined }, spec: scenario.spec },
      ),
      rtoLoss,
    );
  const rto = judgeRto(condition, objectives, coversEnvironment(objectives, scenario.environment.scope));
  const stored = judgeStackRpo(query, of.down.service, objectives, true);
  const rows = [...listRows(rto), ...stored.rows];
  const { availability, compliance } = objectives;
  const required = getRequiredComplianceShare(compliance);
  const measure = (objective: MeasuredTarget["objective"], target: number, result: number, least: number) => {
    const own = rows.filter(({ name }) => name.split(" ")[0] === objective);
    const worst = own.find(({ verdict }) => verdict === "missed") ?? own.find(({ verdict }) => verdict !== "met");
    const loss = objective === "rto" ? rtoLoss : objective === "rpo" ? stored.siteLoss : undefined;
    const place = loss && loss.verdict === worst?.verdict && { lostPlace: loss.place };
    const unmet = worst && { unmet: { isInconclusive: worst.verdict === "inconclusive", got: worst.got, ...place } };
    return own.length === 0 ? [] : [{ objective, target, result, required: least, isMet: !worst, ...unmet }];
  };
  const shortestRpo = Math.min(...listRtoRpoTargets(objectives.rpo).map(({ seconds }) => seconds));
  return {
    objectives,
    rows,
    unavailability: steady.unavailability,
    get simulatedCauses() {
      return listSimulatedStackCauses(stack, (member) => diagram.getImportance(of.down, member));
    },
    inputs: stack.members,
    rto,
    canSplit: () => canStackSplit(query),
    judgeClusterAlone: () => [
      ...listRows(judgeRto(condition, objectives, false)),
      ...judgeStackRpo(query, of.down.service, { ...objectives, covers: "cluster" }, true).rows,
    ],
    targets: [
      ...measure("availability", availability!, 1 - share, availability!),
      ...measure("degraded", objectives.degraded!, 1 - degraded, 1 - objectives.degraded!),
      ...(rto
        ? measure(
            "rto",
            getRecoveryTargetForDisruption(objectives.rto, "node")!,
            rtoLoss?.verdict === "missed" ? 0 : getCompliance(rto, compliance),
            required,
          )
        : []),
      ...measure("rpo", shortestRpo, stored.compliance, required),
    ],
  };
}

/** Lists the failures that bring about a condition, with or without those of the environment. */
export const listConditionFailures = (
  { query, diagram, of, getMixture }: FaultTreeCondition,
  withEnvironment: boolean,
): Failures => ({
  rows: listStackFailures(query, diagram, of.down, withEnvironment),
  shareOfYears: (_, target) => exactEstimate(exp(-getMixture(withEnvironment).countViolations(target))),
});

function judgeRto(
  condition: FaultTreeCondition,
  { rto, compliance }: Objectives,
  withEnvironment: boolean,
): RtoResult | null {
  if (rto === undefined) return null;
  const failures = listConditionFailures(condition, withEnvironment);
  const describe = (late: number) => ({
    violationsPerYear: exactEstimate(late),
    yearWithout: exactEstimate(exp(-late)),
    withinShare: null,
  });
  const reported = reportTargets(
    failures,
    "rto",
    rto,
    { compliance, efforts: STACK_EFFORTS },
    {
      ofTarget: (target) => describe(condition.getMixture(withEnvironment).countViolations(target)),
      ofAll: (targets) => describe(sumBy(targets, ({ violationsPerYear }) => violationsPerYear.high)),
    },
  );
  return { from: "disruption", at: null, ...reported };
}
