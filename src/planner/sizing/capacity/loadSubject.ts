import { countNodesForLoad } from "../../../cluster/workload/loadPeriods.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { range } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { describeAllowedDowntime } from "../../../objectives/availability.js";
import { p99LatencyObjective } from "../../../objectives/latencyP99.js";
import { judgeDowntimeWithFewMeasurements } from "../../../objectives/smallSampleVerdicts.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import type { SizeForLoad } from "../../designs/safeSizes.js";
import { sizeForLoad } from "../../designs/safeSizes.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { Redundancy, SizeCosts, SizingSubject } from "../purchase/chooseSize.js";
import type { EvaluatedSize } from "./assessSize.js";
import { boundBySmallerSize, estimateSizeInScope, getKnownShare, sumExpectedLoss, toUpperBound } from "./assessSize.js";
import { derateLoad } from "./demandGrowthSteps.js";
import { isSolvedAsQueue } from "./evaluateSize.js";
import type { RequiredSizes } from "./requiredSizes.js";

/** If a simulated size is down for fewer seconds a year, it serves as a bound on larger ones, which are slow to evaluate. */
const NEGLIGIBLE_DOWNTIME = 1;

/** The most nodes that a platform may need beyond a majority, for the copies of a write. */
const MAX_EXTRA_COPIES = 2;

const isSlowToImprove = (size: EvaluatedSize): boolean =>
  !isSolvedAsQueue(size) && (estimateSizeInScope(size, "cluster").mean ?? 0) * YEAR < NEGLIGIBLE_DOWNTIME;

/** The sizes of a load. */
export interface LoadSubject extends SizingSubject {
  /** Counts the spares of a size for a number of serving nodes; if each shard has its own cluster, those of one. */
  countSpares(nodes: number, serving: number): number;
  /** Evaluates a size at today's load, with patching. */
  evaluate(nodes: number): EvaluatedSize;
  /** Returns the serving nodes and the spares with which a size is evaluated. */
  locate(nodes: number): readonly [serving: number, spares: number];
}

export function createLoadSubject(
  context: ParsedPlanRequest,
  { sizes, survivors, serving: [serving, lastServing], scope, getTargetSpares, addPatching }: RequiredSizes,
  zones: number | undefined,
  costs: SizeCosts,
): LoadSubject {
  const { spec, objectives, downtimeCost } = context.base;
  const load = spec.load!;
  const curve = context.demand!;
  const { spread } = sizes;
  const hasLatencyTarget = p99LatencyObjective.readTarget({ needs: context.needs, spec }) !== undefined;
  const derated = derateLoad(curve, spec, { zones, isSharded: spread !== "shared" });
  const sizeFor = (factor: number, rule: Redundancy): SizeForLoad => {
    const demand = factor * curve.now;
    const need = factor > 1 ? Math.max(survivors, countNodesForLoad({ ...derated, demand })) : survivors;
    return sizeForLoad(context, spread, { ...load, demand }, need, rule);
  };
  const getServing = memoize((factor: number) => sizeFor(factor, { spares: 0 }).serving);
  const countSpares = (nodes: number, need: number): number =>
    spread === "own" ? Math.ceil(nodes / need) - 1 : nodes - need;
  /** Beyond the horizon, the design is taken to scale as it does until then. */
  const countNodes = (need: number, spares: number): number | undefined => {
    const known = Math.min(need, lastServing);
    const nodes = sizes.nodes(known, spares);
    return nodes && (spread === "own" ? (nodes / known) * need : nodes + need - known);
  };
  /** Growth may add shards before the first order's hosts serve. Their downtime is that of their own spares. */
  const locate: LoadSubject["locate"] = (nodes) => {
    const counts = spread === "shared" ? [] : range(Math.max(1, Math.min(lastServing, nodes) - serving + 1), serving);
    const usual = spread === "own" ? counts.filter((count) => countNodes(count, getTargetSpares(count)) === nodes) : [];
    const fits = (count: number) => count <= nodes && countNodes(count, countSpares(nodes, count)) === nodes;
    const shards = usual[0] ?? counts.find(fits) ?? serving;
    return [shards, countSpares(nodes, shards)];
  };
  /** If no outage of a size was sampled, the smallest sizes and the first that meets the target bound its downtime. */
  const evaluateWithBound = (need: number, spares: number): EvaluatedSize => {
    const size = sizes.evaluate(need, spares);
    if (size.result.perService.unavailability.mean !== null) return size;
    return [...range(3), getTargetSpares(serving)]
      .filter((count) => count < spares)
      .map((count) => sizes.evaluate(need, count))
      .reduce(boundBySmallerSize, size);
  };
  const evaluate = memoize((nodes: number): EvaluatedSize => {
    const [need, spares] = locate(nodes);
    const settled = Math.max(2, getTargetSpares(serving));
    const isSettled = spread === "shared" && spares > settled && isSlowToImprove(sizes.evaluate(need, settled));
    const evaluated = isSettled ? settled : spares;
    const size = addPatching(need, evaluated, evaluateWithBound(need, evaluated));
    return isSettled ? { ...toUpperBound(size), ...sizes.build(need, spares) } : size;
  });
  /** Whether the nodes that a loss leaves are too few for the platform. A large cluster needs no more than its majority. */
  const lacksQuorum = (need: number, spares: number, rule: Redundancy): boolean => {
    const nodes = need + spares;
    const lost = Math.max(rule.spares, rule.zones ? Math.ceil(nodes / rule.zones) : 0);
    const mayLack = spread === "shared" && lost > 0 && need <= lastServing && nodes <= 2 * lost + MAX_EXTRA_COPIES;
    return mayLack && nodes > 1 && nodes - lost < sizes.countNeededByPlatform(need, spares);
  };
  /** Adds spares until a loss leaves a quorum. Two zones are ignored, because no size keeps a majority whichever is lost. */
  const addSparesForQuorum = (need: number, spares: number, rule: Redundancy): number =>
    !rule.mayFill && lacksQuorum(need, spares, rule.zones === 2 ? { spares: rule.spares } : rule)
      ? addSparesForQuorum(need, spares + 1, rule)
      : spares;
  const asked: Redundancy = { spares: spec.spares ?? 1, zones: spec.spares === 0 ? undefined : zones };
  return {
    ...{ minimumHosts: serving, countSpares, locate, evaluate, zones },
    ...costs,
    countFloor(factor, rule) {
      // On full nodes, only the load itself counts: not the headroom, nor a target for latency.
      const isFull = rule.mayFill && spread === "shared";
      const full = factor > 1 ? Math.max(serving, countNodesForLoad({ ...load, demand: factor * curve.now })) : serving;
      const size = isFull
        ? {
            serving: full,
            minNodes: Math.max(full + rule.spares, rule.zones ? minNodesToSurviveZoneLoss(full, rule.zones) : 0),
          }
        : sizeFor(factor, rule);
      const spares = spread === "own" && rule.mayFill ? rule.spares : Math.max(0, size.minNodes - size.serving);
      return countNodes(size.serving, addSparesForQuorum(size.serving, spares, rule)) ?? Number.POSITIVE_INFINITY;
    },
    // The size just below the one that the target needs shows why it is not enough.
    alsoShown:
      spread === "shared" && getTargetSpares(serving) > 3 && !zones ? [serving + getTargetSpares(serving) - 1] : [],
    findNext: (nodes, factor) =>
      countNodes(getServing(factor), Math.max(0, countSpares(nodes, getServing(factor)) + 1)),
    isEnough: (nodes, factor) =>
      countSpares(nodes, getServing(factor)) >= getTargetSpares(Math.min(getServing(factor), lastServing)),
    assess(hosts) {
      const size = evaluate(hosts);
      const estimate = estimateSizeInScope(size, scope);
      const isSampled = size.result.perService.unavailability.mean !== null;
      const downtimePerYear = getKnownShare(size, scope) * YEAR;
      const { verdict } = judgeDowntimeWithFewMeasurements(estimate, 1 - objectives.availability!, size.scenario.spec);
      return {
        ...{ spares: locate(hosts)[1], hosts, downtimePerYear },
        hostDowntimePerYear: Math.min(downtimePerYear, getKnownShare(size, "cluster") * YEAR),
        ...(!isSampled && { maxDowntimePerYear: Math.min(1, estimate.high) * YEAR }),
        maintenanceDowntimePerYear: (size.patching ?? 0) * YEAR,
        downtimeCostPerYear: sumExpectedLoss(size, scope),
        ...(lacksQuorum(...locate(hosts), asked) && { lacksQuorum: true }),
        meetsTarget: verdict === "met",
        verdict,
        ...describeAllowedDowntime(objectives),
      };
    },
    getCostError(nodes) {
      const size = evaluate(nodes);
      const { low, high } = estimateSizeInScope(size, scope);
      const { credits } = size.result.cost;
      const ofCredits = credits?.mean ? credits.high - credits.low : 0;
      return ((high - low) * YEAR * (downtimeCost?.perSecond ?? 0) + ofCredits) / 2;
    },
    // The cost of downtime counts neither a collapse nor slow requests, and a shard's design decides its standbys.
    isSpareWorthPriced: spread === "shared" && !spec.requestsWithTimeout && !hasLatencyTarget,
  };
}
