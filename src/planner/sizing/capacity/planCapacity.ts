import { findArchitecture, listArchitectureNames } from "../../../architectures/registry.js";
import type { DemandAndCapacitySpec } from "../../../cluster/clusterSpec.js";
import { countNodesForLoad } from "../../../cluster/workload/loadPeriods.js";
import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../../input/units/duration.js";
import { maxBy, range } from "../../../kernel/collections.js";
import { currentTaskPool } from "../../../kernel/tasks/taskPool.js";
import { getObjectiveLabel } from "../../../objectives/registry.js";
import { judgeDowntimeWithFewMeasurements } from "../../../objectives/smallSampleVerdicts.js";
import { reportDefaults } from "../../../results/assumptionSchemas.js";
import type { CapacityPlanResult, NodeCountMilestone } from "../../../results/capacityResultSchema.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import { listDefaultPricesOfDesign } from "../../../study/defaultPrices.js";
import type { ProgressCallback } from "../../../study/method/solverRunOptions.js";
import { warnOfUnusedInputs } from "../../../study/unusedInputs/findUnusedInputs.js";
import { countSafeNodes } from "../../../study/workload/loadHeadroom.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../designs/choices/nodePlacement.js";
import { estimateSpareNodeCount } from "../../designs/estimateSpareNodes.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import { type SizeForLoad, sizeForLoad } from "../../designs/safeSizes.js";
import { resolveAdviceScope } from "../../request/environment/adviceScope.js";
import {
  checkDemandWithinPlanLimits,
  type ParsedPlanRequest,
  type PlanRequest,
  parsePlanRequest,
} from "../../request/planRequest.js";
import { extractPlanRequirements, listStatedObjectives } from "../../request/planRequirements.js";
import type { RawScenarioFields } from "../../request/rawScenarioFields.js";
import { buildPurchase, priceHosts, type SizedModel } from "../purchase/buildPurchase.js";
import { listOmittedCosts, resolvePurchaseTerms } from "../purchase/purchaseDefaults.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";
import { assessSize, boundBySmallerSize, type EvaluatedSize, estimateSizeInScope } from "./assessSize.js";
import { compareSpareCounts } from "./compareSpareCounts.js";
import {
  type DemandGrowthStep,
  derateLoad,
  findCurrentLoad,
  listDemandGrowthSteps,
  MAX_DEMAND_GROWTH_STEPS,
} from "./demandGrowthSteps.js";
import { exportSize } from "./exportSize.js";
import { findMinSpares } from "./minSpares.js";
import { priceNodes } from "./nodePrices.js";
import {
  createDesignSizingModel,
  type DesignSizingModel,
  getCapacityPlanArchitectureName,
  solveNodeUnavailability,
} from "./unavailabilityByNodeCount.js";
import { listUnusedLoadInputs } from "./unusedSizingInputs.js";
import { analyzeZoneLossHeadroom } from "./zoneLossHeadroom.js";

/** At least this many spares are tried before an availability target is declared unreachable. */
const MIN_SPARES_TRIED = 12;
const ROUNDING = 1 + 1e-9;
/** A design that supports any number of spares. */
const ANY_SPARES_DESIGN = listArchitectureNames(({ namesWithSpares }) => namesWithSpares)[0];

export interface CapacityPlanOptions {
  /** The number of zones (at least two) that the nodes are spread over, one of which may be lost. */
  readonly zones?: number | undefined;
  /** Returns the date that is this many seconds from now. */
  readonly dateAfter?: ((seconds: number) => string) | undefined;
  readonly progress?: ProgressCallback | undefined;
  /** The quote, the nodes already owned and the terms of orders. Growth and horizon are those of the request. */
  readonly purchase?: PurchaseRequest;
}

/** A capacity plan, and today's size as a scenario for `run`. */
export interface CapacityPlanWithScenario {
  readonly result: CapacityPlanResult;
  readonly document: RawScenarioFields;
}

/**
 * Plans how many nodes a growing demand needs for an availability target, and when to order them. Returns all problems
 * instead if the request is invalid.
 */
export function planCapacity(
  request: PlanRequest,
  options?: CapacityPlanOptions,
): CapacityPlanResult | InvalidInputResult {
  const plan = planCapacityWithScenario(request, options);
  return "problems" in plan ? plan : plan.result;
}

/** Like `planCapacity`, but also exports the size. */
export function planCapacityWithScenario(
  request: PlanRequest,
  options: CapacityPlanOptions = {},
): CapacityPlanWithScenario | InvalidInputResult {
  const { zones, dateAfter, purchase = { models: [] } } = options;
  const context = parsePlanRequest(request);
  if ("problems" in context) return context;
  const { currency } = context.base.prices;
  if (context.base.downtimeCost && (purchase.models[0]?.price?.currency ?? currency) !== currency)
    return flagProblem("--host", `must be priced in ${currency}, like the cost of downtime`);
  const found = findRequiredSizes(context, options);
  if ("problems" in found) return found;
  const { sizes, needs, loads, scope, unmetScope, getTargetSpares } = found;
  const { base } = context;
  const [load, curve, availability] = [base.spec.load!, context.demand!, base.objectives.availability!];
  const isShared = sizes.spread === "shared";
  const countRequiredSpares = ({ serving, minNodes }: SizeForLoad): number =>
    Math.max(getTargetSpares(serving), minNodes - serving);
  const [first, last] = [loads[0]!, loads.at(-1)!];

  // Today's load may need fewer nodes to stay up than the highest load of the first step.
  const current = { ...load, demand: curve.now };
  const { serving } = sizeForLoad(context, sizes.spread, current, needs[0]!.need, zones);
  const required = countRequiredSpares(first) + first.serving - serving;
  const defaults = createPresetDefaultsTracker(context.request.catalog);
  const larger = sizes.nodes(serving + 2, required) === undefined ? serving + 1 : serving + 2;
  const bought = sizes.build(serving, required);
  const prices = priceNodes(bought, sizes.build(larger, required), purchase, defaults);
  const comparison = compareSpareCounts(context, sizes, serving, scope, defaults);
  const extra =
    isShared && base.spec.spares !== 0
      ? comparison.countExtraSpares(required, (nodes) => priceHosts({ ...prices, ownedHosts: 0 }, nodes).costPerYear)
      : 0;
  const countSpares = (size: SizeForLoad): number => countRequiredSpares(size) + extra;
  const evaluate = (need: number, spares: number, fewer: readonly number[]): EvaluatedSize =>
    fewer
      .filter((count) => count < spares)
      .map((count) => sizes.evaluate(need, count))
      .reduce(boundBySmallerSize, sizes.evaluate(need, spares));
  const now = evaluate(serving, required + extra, [0, 1, 2, getTargetSpares(first.serving)]);
  const final = evaluate(last.serving, countSpares(last), [getTargetSpares(last.serving)]);

  const down = solveNodeUnavailability(context);
  const steps = needs.map(({ after, demand, need }, i): NodeCountMilestone => {
    const size = loads[i]!;
    return {
      ...{ after, date: dateAfter ? dateAfter(after) : null, demand, need },
      nodes: sizes.nodes(size.serving, countSpares(size))!,
      closedForm: sizes.closedForm(size.serving, countSpares(size), down),
      withoutZone: zones === undefined ? null : minNodesToSurviveZoneLoss(need, zones),
    };
  });
  const { nodes } = steps[0]!;
  const derated = derateLoad(curve, base.spec, { zones, isSharded: !isShared });
  const model: SizedModel = {
    ...prices,
    countHosts(factor) {
      const demand = factor * curve.now;
      const need = countNodesForLoad({ ...derated, demand });
      const step = steps[Math.max(0, need - steps[0]!.need)];
      if (step) return step.nodes;
      // Beyond the horizon, the target is taken to need no further spares.
      const end = steps.at(-1)!;
      if (sizes.spread === "own") return (need * end.nodes) / end.need;
      const { minNodes } = sizeForLoad(context, sizes.spread, { ...load, demand }, need, zones);
      return Math.max(minNodes + extra, need + end.nodes - end.need);
    },
    minimumHosts: serving,
    basis: explainSpares(context, steps[0]!, first, extra),
    limit: "requests",
    utilization: { requests: curve.now / (load.capacityPerNode * (isShared ? Math.max(serving, nodes - 1) : serving)) },
    demand: { amount: curve.now, unit: "requests/s" },
    sizes: comparison.listSizes(required + extra),
  };
  const isRented = prices.items.every(({ isYearly }) => isYearly);
  const terms = resolvePurchaseTerms(
    {
      ...(isRented && { delivery: 0 }),
      ...(base.assumptions.every(({ what }) => what !== "horizon") && { horizon: base.horizon }),
      ...{ ...purchase, growth: curve.growth, dateAfter },
    },
    defaults,
  );
  const orders = buildPurchase([model], terms);

  const lost =
    zones === undefined ? null : analyzeZoneLossHeadroom(context, sizes, last.serving, steps.at(-1)!.nodes, zones);
  const limit = base.spec.utilizationLimit;
  const maxUtilization = derated.capacityPerNode / load.capacityPerNode;
  const result: CapacityPlanResult = {
    formatVersion: "1.0",
    scenario: base.title,
    architecture: getCapacityPlanArchitectureName(context),
    spread: sizes.spread,
    availability,
    unavailability: estimateSizeInScope(steps.length > 1 ? final : now, scope),
    assessment: assessSize(context, now, scope, isShared ? current : undefined),
    ...(unmetScope && {
      outOfReach: {
        nodesInZones:
          zones === undefined && unmetScope !== "cluster"
            ? sizeInZones(context, findCurrentLoad(curve, load), scope, 1 - availability)
            : null,
        ...(unmetScope === "cluster" && {
          phase: maxBy(Object.entries(now.result.downtimeByPhase), ([, { mean }]) => mean ?? 0)[0],
        }),
      },
    }),
    horizon: base.horizon,
    growth: curve.growth,
    currency: base.prices.currency,
    capacityPerNode: load.capacityPerNode,
    minimumServed: load.minimum,
    ...(limit && {
      headroom: { maxUtilization, setBy: maxUtilization * ROUNDING < limit.max ? "requests" : "maxUtilization" },
    }),
    steps,
    purchase: orders,
    zoneLoss: lost?.zoneLoss ?? null,
    warnings: warnOfUnusedInputs(listUnusedLoadInputs(context, purchase, bought)),
    notes: [
      ...listCapacityNotes(context, sizes),
      ...listOmittedCosts(orders, false, isRented ? Number.POSITIVE_INFINITY : prices.lifetime),
    ],
    ...reportDefaults([
      ...sizes.assumptions(last.serving, countSpares(last)),
      ...(lost?.assumptions ?? []),
      ...defaults.assumptions,
      ...(purchase.models[0]?.price ? [] : listDefaultPricesOfDesign(bought.scenario, bought.design)),
    ]),
  };
  return {
    result,
    document: exportSize(context, sizes.build(serving, required + extra), isShared ? 1 : serving, scope),
  };
}

/** What each step of a growing demand requires. */
interface RequiredSizes {
  readonly sizes: DesignSizingModel;
  readonly needs: readonly DemandGrowthStep[];
  /** For each step, at its highest load. */
  readonly loads: readonly SizeForLoad[];
  readonly scope: DowntimeScope;
  /** If no size meets the target, `scope`, or "cluster" if not even the design's own failures allow it. */
  readonly unmetScope: DowntimeScope | undefined;
  /** Returns the fewest spares with which a number of serving nodes meets the target, as far as spares can. */
  getTargetSpares(serving: number): number;
}

function findRequiredSizes(
  context: ParsedPlanRequest,
  { zones, progress }: CapacityPlanOptions,
): RequiredSizes | InvalidInputResult {
  const { base, demand: curve } = context;
  const { load } = base.spec;
  const { availability } = base.objectives;
  if (!load || !curve)
    return flagProblem(
      "--demand",
      "is required, together with the capacity of one node",
      "4000/s --capacity-per-node 500/s",
    );
  if (availability === undefined)
    return flagProblem("--availability", "is required, to decide how many spares are needed", "99.95%");

  const sizes = createDesignSizingModel(context, zones, progress);
  if ("problems" in sizes) return sizes;
  const failure = { zones, isSharded: sizes.spread !== "shared" };
  const needs = listDemandGrowthSteps(curve, base.spec, failure);
  if (needs.length > MAX_DEMAND_GROWTH_STEPS) {
    const until = formatDuration(needs.at(-1)!.after);
    return flagProblem(
      "--growth",
      `the demand needs more than ${MAX_DEMAND_GROWTH_STEPS} additional nodes after ${until}; use a shorter --horizon`,
    );
  }
  const tooLarge = checkDemandWithinPlanLimits(context);
  if (tooLarge) return { problems: [context.problemAt(tooLarge)] };
  // The nodes of a step must last until the next one.
  const loads = needs.map(({ need }, i) =>
    sizeForLoad(context, sizes.spread, { ...load, demand: needs[i + 1]?.demand ?? load.demand }, need, zones),
  );
  const [first, last] = [loads[0]!.serving, loads.at(-1)!.serving];
  const problems = sizes.listProblems(last);
  if (problems.length > 0) return { problems };
  const { spares: stated = 0 } = base.spec;
  if (sizes.spread === "pooled" && sizes.nodes(last, stated) === undefined)
    return flagProblem("--spares", "is more than this architecture supports", `${stated} --arch ${ANY_SPARES_DESIGN}`);
  const zoneProblems = checkZones(sizes, last, zones);
  if (zoneProblems) return zoneProblems;
  const scope = resolveAdviceScope(context.document);
  const zoneSpares = zones === undefined ? 0 : minNodesToSurviveZoneLoss(last, zones) - last;
  const likely = estimateNeededSpares(context, sizes, last);
  const maxSpares = zoneSpares + Math.max(MIN_SPARES_TRIED, 2 * likely);
  const search = (within: DowntimeScope) => searchSpares(sizes, [first, last], maxSpares, within, 1 - availability);
  const enough = search(scope);
  // If the environment alone misses the target, the cluster is sized for its own failures.
  const spares = enough ?? (scope === "cluster" ? null : search("cluster"));
  const unmetScope = enough ? undefined : spares ? scope : "cluster";
  // If that fails too, it gets the spares that keep failed nodes from waiting for repairs.
  const fallback = spares ? 0 : range(likely + 1).findLast((count) => sizes.nodes(last, count) !== undefined)!;
  return {
    sizes,
    needs,
    loads,
    scope,
    unmetScope,
    getTargetSpares: (serving) => spares?.[serving - first] ?? fallback,
  };
}

/** Says what decides the nodes beyond those without which the service is down. */
function explainSpares(
  { base: { spec, downtimeCost } }: ParsedPlanRequest,
  { nodes, need, withoutZone }: NodeCountMilestone,
  { serving, minNodes }: SizeForLoad,
  extra: number,
): SizedModel["basis"] {
  if (extra > 0 && downtimeCost) return "cost";
  if (minNodes > 0 && nodes > minNodes) return "target";
  if (spec.spares === 0) return "waived";
  return nodes === withoutZone ? "zone" : need > serving ? "ceiling" : "spare";
}

/** Finds the fewest spares for each number of serving nodes in a range; null if some size cannot meet the target. */
function searchSpares(
  sizes: DesignSizingModel,
  [first, last]: readonly [number, number],
  maxSpares: number,
  scope: DowntimeScope,
  allowed: number,
): number[] | null {
  const mayMeet = (need: number, spares: number): boolean =>
    sizes.nodes(need, spares) !== undefined && sizes.bound(need, spares, scope) <= allowed;
  const meetsTarget = (need: number, spares: number): boolean => {
    if (!mayMeet(need, spares)) return false;
    const size = sizes.evaluate(need, spares);
    return (
      judgeDowntimeWithFewMeasurements(estimateSizeInScope(size, scope), allowed, size.scenario.spec).verdict === "met"
    );
  };
  return findMinSpares(first, last, maxSpares, meetsTarget, (need, spares) => {
    if (currentTaskPool.lookahead() > 0 && mayMeet(need, spares)) sizes.prefetch(need, spares);
  });
}

/** Returns the nodes that would meet the target today in the usual number of zones; null if none would. */
function sizeInZones(
  context: ParsedPlanRequest,
  load: DemandAndCapacitySpec,
  scope: DowntimeScope,
  allowed: number,
): number | null {
  const zones = USUAL_SPREAD_DOMAIN_COUNT;
  const sizes = createDesignSizingModel(context, zones);
  if ("problems" in sizes || context.document.sites) return null;
  const { survivors } = countSafeNodes(context.base.spec, load, { zones, isSharded: sizes.spread !== "shared" });
  const { serving: need, minNodes } = sizeForLoad(context, sizes.spread, load, survivors, zones);
  if (checkZones(sizes, need, zones)) return null;
  const maxSpares = minNodesToSurviveZoneLoss(need, zones) - need + MIN_SPARES_TRIED;
  const [spares] = searchSpares(sizes, [need, need], maxSpares, scope, allowed) ?? [];
  return spares === undefined ? null : Math.max(minNodes, sizes.nodes(need, spares)!);
}

/** Estimates with a queueing model how many spares `need` serving nodes require. */
function estimateNeededSpares(context: ParsedPlanRequest, { spread }: DesignSizingModel, need: number): number {
  const architecture = findArchitecture(getCapacityPlanArchitectureName(context))!;
  const minNodes = spread === "own" ? 1 : need;
  const needed = architecture.majorityDecides ? undefined : minNodes;
  return estimateSpareNodeCount(context.base, architecture, {
    minNodes,
    needed,
    failsInParts: spread === "pooled",
    copies: 1,
  }).likely;
}

/** Returns notes on the parts of the request that capacity planning ignores. */
function listCapacityNotes(context: ParsedPlanRequest, { spread }: DesignSizingModel): string[] {
  const others = listStatedObjectives(extractPlanRequirements(context)).filter(
    (objective) => objective !== "availability" && !(objective === "latencyP99" && spread === "shared"),
  );
  const names = others.map(getObjectiveLabel).join(", ");
  return [
    ...(others.length === 0
      ? []
      : [`The node count is based on availability alone. Use hasim plan to include ${names}.`]),
    ...(context.base.spec.pattern
      ? ["The node count assumes peak demand at all times. Use hasim plan to follow the load pattern."]
      : []),
  ];
}

/** Checks that `--zones` applies to the design. Returns null if it does. */
function checkZones(sizes: DesignSizingModel, need: number, zones: number | undefined) {
  if (zones === undefined) return null;
  if (sizes.spread === "own")
    return flagProblem(
      "--zones",
      "needs nodes that can replace one another, but in this architecture each shard has its own cluster",
      `--arch ${ANY_SPARES_DESIGN}`,
    );
  const spares = minNodesToSurviveZoneLoss(need, zones) - need;
  if (sizes.nodes(need, spares) !== undefined) return null;
  return flagProblem(
    "--zones",
    `surviving the loss of a zone needs ${spares} spares, more than this architecture supports`,
    `--arch ${ANY_SPARES_DESIGN}`,
  );
}

const flagProblem = (file: string, message: string, suggestion?: string) => ({
  problems: [{ file, path: "", message, suggestion }],
});
