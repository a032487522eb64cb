import type { DemandAndCapacitySpec } from "../../../cluster/clusterSpec.js";
import { listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { Estimate } from "../../../kernel/statistics/estimateArithmetic.js";
import {
  capEstimateUpperBound,
  exactEstimate,
  shiftEstimate,
  UNKNOWN_ESTIMATE,
} from "../../../kernel/statistics/estimateArithmetic.js";
import type { ObjectiveRow } from "../../../objectives/objectiveResultSchemas.js";
import type { ObjectiveName } from "../../../objectives/registry.js";
import { getObjectiveDefinition } from "../../../objectives/registry.js";
import { judgeDowntimeWithFewMeasurements } from "../../../objectives/smallSampleVerdicts.js";
import { type Assessment, sumAnnualCost } from "../../../results/assessmentSchema.js";
import type { LoadSharingMode } from "../../../results/capacityResultSchema.js";
import type { CostResult, RunResult } from "../../../results/runResult.js";
import { changeScope } from "../../../scenario/environment/hostingEnvironment.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { assessSystem } from "../../../study/assessment/assessSystem.js";
import { moveToScope } from "../../../study/assessment/judgeInScope.js";
import { sumCostOfClusters } from "../../../study/cost/annualCost.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import type { UnavailabilityByCause } from "../../../study/environment/environmentOutages.js";
import { combineUnavailability } from "../../../study/environment/environmentOutages.js";
import {
  computeAddedSlaCredits,
  computeLongOutageSurcharge,
  type ExternalOutageProcess,
  listOutageProcesses,
} from "../../../study/environment/externalOutageCosts.js";
import { listSimulatedOutages } from "../../../study/forecast/clusterForecast.js";
import type { HostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { listOverloadRows } from "../../../study/workload/loadHeadroom.js";
import { computePeakLoadMetrics } from "../../designs/peakLoadLatency.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { extractPlanRequirements, listStatedObjectives } from "../../request/planRequirements.js";

/** One size of a design: its result in the cluster scope, and the number of copies bought. */
export interface EvaluatedSize extends ScenarioWithDesign {
  readonly copies: number;
  /** The fields in which it differs from the request. */
  readonly changes: ScenarioFields;
  /** The share of time in its result that the patching of nodes adds. */
  readonly patching?: number;
  readonly result: Pick<
    RunResult,
    "perService" | "objectives" | "assessment" | "cost" | "rto" | "downtimeByPhase" | "solver"
  >;
}

/** Lists the causes of the environment that an evaluation has simulated. */
const listSimulatedCauses = ({ scenario, result }: EvaluatedSize): UnavailabilityByCause[] =>
  result.assessment.causes
    .filter(({ cause }) => scenario.environment.simulatedCauses.includes(cause))
    .map(({ cause, downtimePerYear }) => ({ cause, unavailability: downtimePerYear / YEAR }));

/** Returns the unavailability of one service in a scope. The environment's outages are added in closed form. */
export const estimateSizeInScope = (size: EvaluatedSize, scope: DowntimeScope): Estimate =>
  moveToScope(
    size.scenario.environment,
    { unavailability: size.result.perService.unavailability, simulatedCauses: listSimulatedCauses(size) },
    scope,
  );

/** Returns the unavailability of a size in a scope. If none of its outages was sampled, that is what patching and the environment add. */
export const getKnownShare = (size: EvaluatedSize, scope: DowntimeScope): number => {
  const { unavailability } = size.result.perService;
  const known = { ...unavailability, mean: unavailability.mean ?? size.patching ?? 0 };
  return estimateSizeInScope(withUnavailability(size, known), scope).mean ?? 0;
};

const withUnavailability = (size: EvaluatedSize, unavailability: Estimate): EvaluatedSize => ({
  ...size,
  result: { ...size.result, perService: { ...size.result.perService, unavailability } },
});

/** Keeps only the upper bound on the unavailability of a size, which also holds for a larger one. */
export const toUpperBound = (size: EvaluatedSize): EvaluatedSize =>
  withUnavailability(size, { ...size.result.perService.unavailability, mean: null, low: 0 });

/** Whether a size is known to stay within an unavailability. */
export const meetsAvailability = (size: EvaluatedSize, scope: DowntimeScope, allowed: number): boolean =>
  judgeDowntimeWithFewMeasurements(estimateSizeInScope(size, scope), allowed, size.scenario.spec).verdict === "met";

/**
 * Adds the patching of one node at a time. Meanwhile the cluster has the downtime of one with a spare less.
 * @param smaller that cluster; undefined if there is no spare.
 */
export function withPatching(
  size: EvaluatedSize,
  smaller: EvaluatedSize | undefined,
  { every, takes }: HostPatching,
): EvaluatedSize {
  const getShare = (one: EvaluatedSize): number => estimateSizeInScope(one, "cluster").mean ?? 0;
  const { perService, cost } = size.result;
  const added = Math.max(0, (smaller ? getShare(smaller) : 1) - getShare(size));
  const patching = Math.min(1, (size.scenario.spec.nodes * takes) / every) * added;
  if (patching === 0) return size;
  const price = patching * YEAR * (size.scenario.downtimeCost?.perSecond ?? 0);
  const outage = cost.outage && shiftEstimate({ ...cost.outage, mean: cost.outage.mean ?? 0 }, price);
  const unavailability = capEstimateUpperBound(1, shiftEstimate(perService.unavailability, patching));
  return {
    ...size,
    patching,
    result: { ...size.result, perService: { ...perService, unavailability }, cost: { ...cost, outage } },
  };
}

/** If a size has had no outage in its simulation, limits its unavailability to that of a size with fewer spares. */
export function boundBySmallerSize(size: EvaluatedSize, smaller: EvaluatedSize): EvaluatedSize {
  const { perService } = size.result;
  if (perService.unavailability.mean !== null) return size;
  const high = Math.min(perService.unavailability.high, smaller.result.perService.unavailability.high);
  return withUnavailability(size, { ...perService.unavailability, high });
}

/**
 * Returns a lower bound on the unavailability of a size in a scope, without evaluating it: the environment's outages,
 * and the losses of zones that leave too few nodes.
 */
export function boundUnavailability(
  { spec, environment }: Scenario,
  need: number,
  spread: LoadSharingMode,
  scope: DowntimeScope,
): number {
  const lost = (spec.autoscaling ? [] : listSitesWithNodes(spec.sites ?? [])).map(({ first, end, fails }) => {
    const missing = Math.max(0, need - (spec.nodes - (end - first)));
    const down = fails ? fails.repair.mean / (fails.life.mean + fails.repair.mean) : 0;
    return down * (spread === "pooled" ? missing / need : Math.min(1, missing));
  });
  const unavailability = exactEstimate(spread === "own" ? 0 : lost.reduce(combineUnavailability, 0));
  return moveToScope({ ...environment, modeledOutages: [] }, { unavailability }, scope).mean!;
}

/** Returns the annual costs of a size, with the outages that a scope adds to those of its cluster. */
function priceSizeInScope(size: EvaluatedSize, scope: DowntimeScope): CostResult {
  const { scenario, result } = size;
  const { downtimeCost, slaCredit } = scenario;
  const { outage, credits } = result.cost;
  const { unavailability, outagesPerYear } = result.perService;
  const added = getKnownShare(size, scope) - (unavailability.mean ?? size.patching ?? 0);
  const own = { perYear: outagesPerYear.mean ?? 0, unavailability: unavailability.mean ?? 0 };
  // Only these prices depend on the lengths of single outages, which can take a simulation.
  const outages = (downtimeCost?.later ?? slaCredit) ? listAddedOutages(scenario, scope) : [];
  const add = (cost: Estimate, amount: number): Estimate => shiftEstimate({ ...cost, mean: cost.mean ?? 0 }, amount);
  return {
    ...result.cost,
    outage:
      outage &&
      add(outage, added * YEAR * downtimeCost!.perSecond + computeLongOutageSurcharge(outages, downtimeCost!)),
    credits: credits && add(credits, computeAddedSlaCredits(outages, slaCredit!, own)),
  };
}

const listAddedOutages = (scenario: Scenario, scope: DowntimeScope): ExternalOutageProcess[] => [
  ...listOutageProcesses(changeScope(scenario.environment, scope).modeledOutages),
  ...(scope === "cluster" ? [] : listSimulatedOutages(scenario)),
];

/** Returns all that the total of a size adds to its bill each year; null if no loss has a price. */
export const sumExpectedLoss = (size: EvaluatedSize, scope: DowntimeScope): number | null =>
  sumAnnualCost({ ...priceSizeInScope(size, scope), infrastructure: 0 })?.mean ?? null;

/**
 * Assesses the size that a capacity plan recommends, against every target of the request.
 * @param load the load that its nodes share; undefined if it is sharded.
 * @param hasSpare false if the spare was waived. The limit on utilization then holds with no node down.
 */
export function assessSize(
  context: ParsedPlanRequest,
  size: EvaluatedSize,
  scope: DowntimeScope,
  load: DemandAndCapacitySpec | undefined,
  hasSpare: boolean,
): Assessment {
  const { scenario, design, copies, result } = size;
  const { requests, requestsWithTimeout, utilizationLimit: limit } = context.base.spec;
  const utilizationLimit = limit && { ...limit, isStated: limit.isStated && hasSpare };
  const loaded = { ...scenario, spec: { ...scenario.spec, load, requests, requestsWithTimeout, utilizationLimit } };
  const { objectives } = extractPlanRequirements(context);
  const unavailability = estimateSizeInScope(size, scope);
  const infrastructure = sumCostOfClusters(copies, scenario, design);
  const judge = (name: ObjectiveName): readonly ObjectiveRow[] => {
    const target = objectives[name];
    const objective = getObjectiveDefinition(name);
    if (name === "availability") {
      const figures = { ...NO_OTHER_METRICS, perService: { ...result.perService, unavailability } };
      return objective.rows!(target, figures, { compliance: objectives.compliance }, scenario.spec);
    }
    if ((name === "budget" || (name === "latencyP99" && load)) && objective.basis === "purchase") {
      const underLoad = computePeakLoadMetrics(loaded, design);
      const inputPeriods = { budget: undefined, downtimeCost: undefined };
      return objective
        .judge(target, { scenario: loaded, design, infrastructure, inputPeriods, roundTrip: 0, underLoad }, objectives)
        .rows();
    }
    const rows = result.objectives.flatMap((row, i): ObjectiveRow[] => {
      const verdict = result.assessment.targets[i]!.verdicts[scope];
      return row.name.split(" ")[0] === name ? [{ ...row, verdict }] : [];
    });
    return rows.length > 0
      ? rows
      : [{ name, asked: "as stated", got: "not evaluated; use hasim plan", verdict: "inconclusive" }];
  };
  const environment = changeScope(scenario.environment, scope);
  return assessSystem({
    environment,
    whole: {
      objectives,
      rows: [
        ...listStatedObjectives(extractPlanRequirements(context)).flatMap(judge),
        ...listOverloadRows(loaded, design),
      ],
      unavailability,
      simulatedCauses: listSimulatedCauses(size),
      inputs: scenario.spec,
      rto: result.rto,
    },
    cost: { ...priceSizeInScope(size, scope), infrastructure },
  });
}

const NO_OTHER_METRICS = {
  degraded: UNKNOWN_ESTIMATE,
  served: UNKNOWN_ESTIMATE,
  mttf: null,
  outageDuration: null,
  longestInTenYears: null,
  figures: {},
  rto: null,
  rpo: null,
};
