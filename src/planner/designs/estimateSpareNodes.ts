import type { Architecture } from "../../architectures/architecture.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import type { ClusterSpec, FailureModeSpec } from "../../cluster/clusterSpec.js";
import { listRateFactors } from "../../cluster/node/badWeeks.js";
import { FIVE_NINES_UNAVAILABILITY } from "../../cluster/node/commonCauseSection.js";
import { workingTimeFraction } from "../../cluster/repair/crewLoad.js";
import { chooseSpares } from "../../cluster/training/chooseSpares.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { getRequiredComplianceShare } from "../../objectives/verdict.js";
import { hasGpuServerFailures } from "../../scenario/gpuJob/gpuFailures.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { computeAnnualCostPerNode } from "../../study/cost/annualCost.js";
import { getHourlyDowntimeCostProfile } from "../../study/cost/outageCost.js";
import { MAX_PLAN_NODES } from "../request/planRequest.js";
import { meanCapacityShortfall, repairQueueUnavailability } from "./kOutOfN.js";

/** A pool of nodes, some number of which must be up. */
export interface SpareSizingNodePool {
  /** The size of the pool without spares. */
  readonly minNodes: number;
  /**
   * Nodes that have to be up for full service; undefined if that is a majority. Fractional where hosts are not full.
   */
  readonly needed: number | undefined;
  /** Nodes that carry all of the demand, where the service is degraded but up with fewer. */
  readonly forFullLoad?: number | undefined;
  /** True if a missing node takes down only its own services; false if it takes down everything. */
  readonly failsInParts: boolean;
  /** How many such pools are bought. */
  readonly copies: number;
}

/** How many spares to evaluate. */
export interface SpareNodeCountRange {
  /** The number that the queueing model expects to be best. */
  readonly likely: number;
  readonly max: number;
}

/** Spare counts up to these are always considered: for a service, and for a job, which stalls without a spare. */
const MIN_SPARES_CONSIDERED = { service: 2, job: 4 };
/** A job on GPU servers is also evaluated with this multiple of the spares that pay. */
const MORE_GPU_SPARES = 1.5;
/** Of the recoveries that may miss the RTO, this fraction may do so for lack of a spare. */
const RTO_ALLOWANCE = 0.25;

/**
 * Estimates how many spares a pool needs with the machine-repairman model (M/M/c//N): enough for the objectives, and as
 * many as save more downtime than they cost. The range goes one step further. It only selects the candidates: each is
 * then solved or simulated, and `findNextNodeCountsToEvaluate` continues the search if the estimate was too low.
 */
export function estimateSpareNodeCount(
  scenario: Scenario,
  architecture: Architecture,
  pool: SpareSizingNodePool,
): SpareNodeCountRange {
  const { spec, objectives, downtimeCost, slaCredit } = scenario;
  const { minNodes, forFullLoad, failsInParts, copies } = pool;
  if (runsSingleJob(architecture) && spec.checkpoints && hasGpuServerFailures(spec)) {
    const likely = chooseSpares(spec);
    return { likely, max: Math.max(MIN_SPARES_CONSIDERED.job, Math.ceil(MORE_GPU_SPARES * likely)) };
  }
  const { ratio, crews } = describeRepairs(spec);
  const needed = (nodes: number): number => pool.needed ?? Math.floor(nodes / 2) + 1;
  const down = (nodes: number): number =>
    (failsInParts ? meanCapacityShortfall : repairQueueUnavailability)(nodes, needed(nodes), ratio, crews);
  const best = (loss: (nodes: number) => number): number =>
    minimizeOverSpares(loss, minNodes, Math.max(minNodes, forFullLoad ?? 0), ratio);

  const { availability = 0, degraded = 1 } = objectives;
  // An availability of 100% is unattainable, so size for five nines.
  const allowed = availability === 1 ? FIVE_NINES_UNAVAILABILITY : 1 - availability;
  const tooDegraded = (nodes: number): number =>
    degraded === 1 || forFullLoad === undefined
      ? 0
      : excess(repairQueueUnavailability(nodes, forFullLoad, ratio, crews), degraded);
  const forDowntime = (limit: number): number => best((nodes) => excess(down(nodes), limit) + tooDegraded(nodes));

  // A failure finds no spare if the remaining nodes are too few.
  const waits = computeAllowedWaitShare(scenario, failsInParts ? 1 : needed(minNodes));
  const forRto =
    waits < 1 ? best((nodes) => excess(repairQueueUnavailability(nodes - 1, needed(nodes), ratio, crews), waits)) : 0;

  const yearlyPrice = YEAR * maxDowntimePrice(scenario);
  const sparePrice = copies * computeAnnualCostPerNode(scenario);
  const forMoney = best((nodes) => (nodes - minNodes) * sparePrice + down(nodes) * yearlyPrice);

  const forUptime = Math.max(forDowntime(allowed), forMoney);
  const likely = Math.max(forUptime, forRto);
  if (runsSingleJob(architecture)) return { likely, max: Math.max(MIN_SPARES_CONSIDERED.job, likely + 2) };
  // The plan also reports what a higher downtime cost would justify.
  const ifPriced = downtimeCost || slaCredit ? forDowntime(Math.min(allowed, FIVE_NINES_UNAVAILABILITY)) : 0;
  const step = pool.needed === undefined ? 2 : 1;
  return { likely, max: Math.max(MIN_SPARES_CONSIDERED.service, forRto, Math.max(forUptime, ifPriced) + step) };
}

const excess = (down: number, allowed: number): number => Math.max(0, down - allowed);

/** Another spare must reduce the loss by at least 0.1%. */
const IMPROVEMENT_FACTOR = 0.999;

/**
 * Finds the number of spares with the least loss. While spares are fewer than the nodes in repair, one more hardly
 * helps, so the search goes on to six standard deviations above that number, and then for as long as the loss keeps
 * falling.
 * @param fullSize the nodes that carry all of the demand; at least `minNodes`.
 */
function minimizeOverSpares(
  loss: (nodes: number) => number,
  minNodes: number,
  fullSize: number,
  ratio: number,
): number {
  const inRepair = fullSize * ratio;
  const atLeast = fullSize - minNodes + inRepair + 6 * Math.sqrt(inRepair);
  let best = 0;
  let min = loss(minNodes);
  for (
    let spares = 1;
    min > 0 && spares <= Math.max(best, atLeast) + 2 && minNodes + spares <= MAX_PLAN_NODES;
    spares++
  ) {
    const next = loss(minNodes + spares);
    if (next < IMPROVEMENT_FACTOR * min) [best, min] = [spares, next];
  }
  return best;
}

/** The highest price of a second of downtime, at any hour and however long the outage has lasted. */
function maxDowntimePrice(scenario: Scenario): number {
  const { perSecond = 0, later = [] } = scenario.downtimeCost ?? {};
  return Math.max(perSecond * (getHourlyDowntimeCostProfile(scenario)?.peakFactor ?? 1), later.at(-1)?.perSecond ?? 0);
}

/** Returns the fraction of node failures that may find no spare within the RTO; 1 if the RTO does not limit them. */
function computeAllowedWaitShare({ spec, objectives: { rto, compliance } }: Scenario, nodesPerService: number): number {
  const seconds = listRtoRpoTargets(rto).find(({ of = "node" }) => of === "node")?.seconds;
  const modes = spec.classes[0]?.modes ?? [];
  // With exponential repair times, 5% take more than three times the mean.
  if (seconds === undefined || modes.every((mode) => 3 * meanRepair(spec, mode) < seconds)) return 1;
  const failuresPerYear = nodesPerService * modes.reduce((sum, { life }) => sum + YEAR / life.mean, 0);
  const chances = typeof compliance === "number" ? 1 : Math.max(1, failuresPerYear);
  return Math.max(FIVE_NINES_UNAVAILABILITY, (RTO_ALLOWANCE * (1 - getRequiredComplianceShare(compliance))) / chances);
}

/** Returns the mean repair time in seconds, including nights and weekends. */
function meanRepair({ workingHours }: ClusterSpec, { repair, needsCrew, aroundTheClock }: FailureModeSpec): number {
  return workingHours && needsCrew && !aroundTheClock ? repair.mean / workingTimeFraction(workingHours) : repair.mean;
}

/** Returns a node's ratio of MTTR to MTTF, and how many nodes can be repaired at once. */
function describeRepairs(spec: ClusterSpec): { readonly ratio: number; readonly crews: number } {
  const modes = spec.classes[0]?.modes ?? [];
  const ratio = modes.reduce((sum, mode) => {
    const { count, need } = mode.parts;
    // Spares are for the bad weeks.
    const peak = mode.badWeeks ? listRateFactors(mode.badWeeks)[1] : 1;
    return sum + (peak * (need === count ? count : 1) * meanRepair(spec, mode)) / mode.life.mean;
  }, 0);
  return { ratio, crews: modes.some(({ needsCrew }) => needsCrew) ? spec.crews : Number.POSITIVE_INFINITY };
}
