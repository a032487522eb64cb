import { findArchitecture } from "../../../architectures/registry.js";
import { countNodesForLoad } from "../../../cluster/workload/loadPeriods.js";
import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { flagAside, forTerminal, type Message, say } from "../../../input/format/messages/message.js";
import { storeMessages } from "../../../input/format/messages/storedMessages.js";
import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { maxBy } from "../../../kernel/collections.js";
import { getObjectiveLabel } from "../../../objectives/registry.js";
import { formatPlatformName } from "../../../platforms/productNames.js";
import { USUAL_DESIGNS } from "../../../platforms/usualDesigns.js";
import type { AssessedTarget, Assessment } from "../../../results/assessmentSchema.js";
import { reportDefaults } from "../../../results/assumptionSchemas.js";
import type { CapacityPlanResult, NodeCountMilestone } from "../../../results/capacityResultSchema.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { isRecoveryTarget } from "../../../study/assessment/judgeInScope.js";
import { listDefaultPricesOfDesign } from "../../../study/cost/defaultPrices.js";
import type { ProgressCallback } from "../../../study/method/solverRunOptions.js";
import { listUnplacedBackupWarnings } from "../../../study/siteLoss/unplacedBackup.js";
import { warnOfUnusedInputs } from "../../../study/unusedInputs/findUnusedInputs.js";
import { warnOfSplitBrain } from "../../../study/warnings/safeguardWarnings.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import { assumeAvailability } from "../../request/assumedInputs.js";
import { type ParsedPlanRequest, type PlanRequest, parsePlanRequest } from "../../request/planRequest.js";
import { extractPlanRequirements, listStatedObjectives } from "../../request/planRequirements.js";
import { withCountedSiteLoss } from "../../request/survivedPlace.js";
import { buildPurchase, type SizedModel } from "../purchase/buildPurchase.js";
import { chooseSize } from "../purchase/chooseSize.js";
import { addBudgetVerdict, chooseWithinBudget, priceSizes } from "../purchase/purchaseBudget.js";
import { listOmittedCosts, noteOmittedCosts, resolvePurchaseTerms } from "../purchase/purchaseDefaults.js";
import { addObligations } from "../purchase/purchaseObligations.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";
import { findFirstFactor, isRented } from "../purchase/scheduleOrders.js";
import { assessSize, boundBySmallerSize, estimateSizeInScope } from "./assessSize.js";
import { derateLoad, findCurrentLoad } from "./demandGrowthSteps.js";
import { exportSize } from "./exportSize.js";
import { judgeHeadroom } from "./judgeHeadroom.js";
import { judgeZoneQuorum } from "./judgeZoneQuorum.js";
import { createLoadSubject } from "./loadSubject.js";
import { describeLossBasis } from "./lossBasis.js";
import { priceNodes } from "./nodePrices.js";
import { findRequiredSizes, flagProblem, sizeInZones } from "./requiredSizes.js";
import { assessLatency } from "./sizeLatency.js";
import { findSizeWithoutSpare } from "./sizeWithoutSpare.js";
import {
  type DesignSizingModel,
  getCapacityPlanArchitectureName,
  solveNodeUnavailability,
} from "./unavailabilityByNodeCount.js";
import { listUnusedLoadInputs } from "./unusedSizingInputs.js";
import { analyzeZoneLossHeadroom } from "./zoneLossHeadroom.js";

const ROUNDING = 1 + 1e-9;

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
  readonly document: ScenarioFields;
}

/**
 * Plans how many nodes a growing demand needs for an availability target, and when to order them. Returns all problems
 * instead if the request is invalid.
 */
export function planCapacity(
  request: PlanRequest,
  options: CapacityPlanOptions = {},
): CapacityPlanWithScenario | InvalidInputResult {
  const { zones, dateAfter, purchase = { models: [] } } = options;
  const context = parseSizingRequest(request);
  if ("problems" in context) return context;
  const { currency } = context.base.prices;
  if (context.base.downtimeCost && (purchase.models[0]?.price?.currency ?? currency) !== currency)
    return flagProblem("--host", `must be priced in ${currency}, like the cost of downtime`);
  const defaults = createPresetDefaultsTracker(context.request.catalog);
  const found = findRequiredSizes(context, options, defaults);
  if ("problems" in found) return found;
  const {
    sizes,
    needs,
    serving: [serving, lastServing],
    scope,
    unmetScope,
    getTargetSpares,
  } = found;
  const { base } = context;
  const load = base.spec.load!;
  const curve = context.demand!;
  const availability = base.objectives.availability!;
  const isShared = sizes.spread === "shared";

  const usual = Math.max(getTargetSpares(serving), isShared ? (zones ?? 1) : 0);
  const larger = sizes.nodes(serving + 2, usual) === undefined ? serving + 1 : serving + 2;
  const prices = priceNodes(sizes.build(serving, usual), sizes.build(larger, usual), purchase, defaults);
  const horizon = base.assumptions.every(({ what }) => what !== "horizon") && { horizon: base.horizon };
  const terms = resolvePurchaseTerms(
    { ...horizon, ...purchase, growth: curve.growth, dateAfter },
    defaults,
    isRented(prices.items),
  );
  const stated = prices.currency === currency ? context.needs.budget : undefined;
  const ofScenario = stated && { budget: { amount: stated.perSecond * YEAR, currency, isYearly: true } };
  const subject = createLoadSubject(context, found, zones, priceSizes(prices, { ...ofScenario, ...purchase }));
  const chosen = chooseSize(
    subject,
    { ...(base.spec.spares !== undefined && { spares: base.spec.spares }), ...(zones && { zones }) },
    findFirstFactor(terms),
  );
  const { hosts } = chosen;
  const now = subject.evaluate(hosts);

  const down = solveNodeUnavailability(context);
  const steps = needs.map(({ after, demand, need }, i): NodeCountMilestone => {
    // The nodes of a step must last until the next one. It begins just above its demand.
    const nodes = chosen.countHosts((needs[i + 1]?.demand ?? load.demand) / curve.now);
    const minimumNodes = !isShared
      ? need
      : Math.max(serving, countNodesForLoad({ ...load, demand: i === 0 ? demand : demand * (1 + 1e-6) }));
    return {
      ...{ after, date: dateAfter ? dateAfter(after) : null, demand, need, minimumNodes, nodes },
      closedForm: sizes.closedForm(minimumNodes, subject.countSpares(nodes, minimumNodes), down),
      withoutZone: zones === undefined ? null : minNodesToSurviveZoneLoss(need, zones),
    };
  });
  const lastSpares = subject.countSpares(steps.at(-1)!.nodes, lastServing);
  const final = [getTargetSpares(lastServing)]
    .filter((count) => count < lastSpares)
    .map((count) => sizes.evaluate(lastServing, count));
  const derated = derateLoad(curve, base.spec, { zones, isSharded: !isShared });
  const offer: SizedModel = {
    ...{ ...prices, ...chosen, terms },
    sizes: tightenBounds(chosen.sizes),
    limit: "requests",
    utilization: {
      requests: curve.now / (load.capacityPerNode * (isShared ? Math.max(serving, hosts - 1) : serving)),
    },
    demand: { amount: curve.now, unit: "requests/s" },
    needs: [
      {
        resource: "requests",
        unit: "requests/s",
        demand: curve.now,
        size: load.capacityPerNode,
        usableShare: 1,
        overcommit: 1,
        maxUtilization: derated.capacityPerNode / load.capacityPerNode,
      },
    ],
  };
  const orders = buildPurchase([offer]);
  // Without a quote, `assessSize` judges the scenario's budget by the price list.
  const affordable = chooseWithinBudget(
    [[offer]],
    purchase.models[0]?.price ? { ...ofScenario, ...purchase } : purchase,
  );

  const lost =
    zones === undefined ? null : analyzeZoneLossHeadroom(context, sizes, lastServing, steps.at(-1)!.nodes, zones);
  const limit = base.spec.utilizationLimit;
  const maxUtilization = derated.capacityPerNode / load.capacityPerNode;
  const today = { ...load, demand: curve.now };
  const forZone = zones && chosen.rule.spares > 0 ? minNodesToSurviveZoneLoss(found.survivors, zones) : 0;
  const nodesWithoutTarget = Math.max(
    found.survivors + chosen.rule.spares,
    forZone,
    serving + getTargetSpares(serving),
  );
  const latency = isShared && assessLatency(context, today, { nodes: hosts, serving, nodesWithoutTarget });
  const assessed = assessSize(context, now, scope, isShared ? today : undefined, chosen.rule.spares > 0);
  const assessment = judgeZoneQuorum(assessed, now, chosen.rule.zones);
  const result: CapacityPlanResult = {
    formatVersion: "1.0",
    scenario: base.title,
    architecture: steps.at(-1)!.nodes === 1 ? now.scenario.architecture : getCapacityPlanArchitectureName(context),
    spread: sizes.spread,
    availability,
    unavailability: estimateSizeInScope(
      final.reduce(boundBySmallerSize, sizes.evaluate(lastServing, lastSpares)),
      scope,
    ),
    ...addBudgetVerdict(assessment, affordable?.verdict),
    ...describeLossBasis(now),
    solver: now.result.solver,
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
    ...(latency && { latency }),
    steps,
    purchase: addObligations(orders, zones),
    zoneLoss: lost?.zoneLoss ?? null,
    warnings: [
      ...context.assumed.map(({ warning }) => warning),
      ...(now.result.cost.siteLoss ? listUnplacedBackupWarnings(now) : []),
      ...(assessment.targets.some(isOpenRecoveryTarget) ? warnOfSplitBrain(now.scenario, []) : []),
      ...warnOfUnusedInputs(listUnusedLoadInputs(context, purchase, now)),
    ],
    ...storeMessages({
      notes: [
        ...(isShared ? noteServingStandbys(context, zones) : []),
        ...listCapacityNotes(context, sizes, assessment),
        ...noteOmittedCosts(listOmittedCosts(orders, prices.omitted ?? [], prices.lifetime)),
      ],
    }),
    ...reportDefaults([
      ...sizes.assumptions(lastServing, lastSpares),
      ...(lost?.assumptions ?? []),
      ...defaults.assumptions,
      ...context.assumed.flatMap(({ assumptions }) => assumptions),
      ...(purchase.models[0]?.price ? [] : listDefaultPricesOfDesign(now.scenario, now.design)),
    ]),
  };
  const nodesWithoutSpare = findSizeWithoutSpare(result, base.downtimeCost?.perSecond);
  return {
    result: judgeHeadroom({ ...result, ...(nodesWithoutSpare && { nodesWithoutSpare }) }),
    document: exportSize(context, now, isShared ? 1 : subject.locate(hosts)[0], scope),
  };
}

/** Lets the bound on the downtime of a size hold for the larger ones too. */
function tightenBounds(sizes: SizedModel["sizes"]): SizedModel["sizes"] {
  return sizes.map((size, i) => {
    const bounds = sizes.slice(0, i + 1).flatMap(({ maxDowntimePerYear }) => maxDowntimePerYear ?? []);
    if (size.maxDowntimePerYear === undefined) return size;
    return { ...size, maxDowntimePerYear: Math.max(size.downtimePerYear, Math.min(...bounds)) };
  });
}

/** Parses a request without its need to survive ransomware, which no number of nodes meets. That is reported as not checked. */
function parseForNodeFailures(request: PlanRequest): ParsedPlanRequest | InvalidInputResult {
  const stated = parsePlanRequest(request);
  if ("problems" in stated || !stated.needs.surviveRansomware) return stated;
  const place = { "needs.survive": stated.needs.survive ?? "none", "needs.surviveRansomware": "false" };
  const context = parsePlanRequest({ ...request, overrides: { ...request.overrides, ...place } });
  return "problems" in context ? context : { ...context, request: stated.request };
}

/** Parses a request for a size. With a price of downtime, its totals count the lost site, as those of a plan do. */
function parseSizingRequest(request: PlanRequest): ParsedPlanRequest | InvalidInputResult {
  const parsed = parseWithTarget(request);
  return "problems" in parsed || !parsed.base.downtimeCost ? parsed : withCountedSiteLoss(parsed);
}

/** Parses a request, and assumes an availability target if it has none. */
function parseWithTarget(request: PlanRequest): ParsedPlanRequest | InvalidInputResult {
  const stated = parseForNodeFailures(request);
  if ("problems" in stated || stated.base.objectives.availability !== undefined) return stated;
  const target = assumeAvailability(request.catalog);
  const context = parseForNodeFailures({ ...request, overrides: { ...request.overrides, ...target.overrides } });
  return "problems" in context ? context : { ...context, assumed: [target, ...context.assumed] };
}

/** Says that all nodes are taken to share the load, although the usual design of their platform has one leader. */
function noteServingStandbys(
  { base: { platform }, document }: ParsedPlanRequest,
  zones: number | undefined,
): Message[] {
  if (!platform || document.architecture !== undefined) return [];
  const usual = findArchitecture(USUAL_DESIGNS[platform.name].architecture)!;
  if (!usual.majorityDecides && !usual.standbysFollow) return [];
  // Separate clusters are not sized for zones.
  const how = zones === undefined ? flagAside("--arch", usual.name) : "";
  return [
    say`This assumes that every node of ${formatPlatformName(platform.name)} serves, as for reads. If only the leader does, split the load over several clusters${how}.`,
  ];
}

/** Returns notes on the parts of the request that capacity planning ignores, unless the size meets them anyway. */
function listCapacityNotes(
  context: ParsedPlanRequest,
  { spread }: DesignSizingModel,
  { targets }: Assessment,
): Message[] {
  const isMet = (objective: string): boolean =>
    targets.every(({ name, verdict }) => name.split(" ")[0] !== objective || verdict === "met");
  const others = listStatedObjectives(extractPlanRequirements(context)).filter(
    (objective) =>
      objective !== "availability" && !(objective === "latencyP99" && spread === "shared") && !isMet(objective),
  );
  const names = joinWithAnd(others.map(getObjectiveLabel));
  return [
    ...(others.length === 0
      ? []
      : [say`The node count is based on availability alone.${forTerminal(` Use hasim plan to include ${names}.`)}`]),
    ...(context.base.spec.pattern
      ? [
          say`The node count assumes peak demand at all times.${forTerminal(" Use hasim plan to follow the load pattern.")}`,
        ]
      : []),
  ];
}

/** A size is evaluated without the faults of the network, which leaves an RTO or RPO open if they can cause split brain. */
const isOpenRecoveryTarget = (target: AssessedTarget): boolean =>
  isRecoveryTarget(target) && target.verdict === "inconclusive";
