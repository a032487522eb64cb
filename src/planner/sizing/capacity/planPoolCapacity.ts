import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { countHostsNeeded } from "../../../cluster/stack/pools/homePlacement.js";
import { hasOutsideVote } from "../../../cluster/stack/pools/hostPool.js";
import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { isMessage } from "../../../input/format/messages/message.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../../input/presets/catalog.js";
import { createPresetDefaultsTracker, type PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { groupBy, range, unique } from "../../../kernel/collections.js";
import { reportDefaults } from "../../../results/assumptionSchemas.js";
import type { BudgetVerdict } from "../../../results/budgetSchema.js";
import type { PoolCapacityResult, PoolSizing } from "../../../results/poolCapacityResultSchema.js";
import { joinOverridePath } from "../../../scenario/commandLineOverrides.js";
import { findPeakDemand } from "../../../scenario/prices/demandGrowth.js";
import type { ServiceStackSpec, StackPoolSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../../../study/stack/estimateStack.js";
import { listDefaultsUsedByStack } from "../../../study/stack/notesAndWarnings.js";
import { getHostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { describeHostSize, listPoolNotes, listPoolWarnings } from "../../../study/stack/pools/poolNotes.js";
import { summarizeHostFailures } from "../../../study/stack/pools/poolResult.js";
import { listStackCosts } from "../../../study/stack/stackCost.js";
import { warnOfUnusedInputs } from "../../../study/unusedInputs/findUnusedInputs.js";
import { listInputNotices } from "../../../study/warnings/inputWarnings.js";
import type { PlanRequest } from "../../request/planRequest.js";
import { withPoolHosts } from "../../stack/evaluatePoolSize.js";
import { type ParsedStackPlanRequest, parseStackPlanRequest } from "../../stack/stackPlanRequest.js";
import { buildPurchase, type SizedModel } from "../purchase/buildPurchase.js";
import { rejectModels, TOO_MANY_HOSTS } from "../purchase/offerHosts.js";
import { findMainCause, TWO_ZONES_LOSE_QUORUM, USUAL_ZONES } from "../purchase/outOfReach.js";
import { offerPoolHosts } from "../purchase/poolOffers.js";
import { buildHostFields, listZoneSites } from "../purchase/poolScenario.js";
import { addBudgetVerdict, chooseWithinBudget, isLimitedByBudget } from "../purchase/purchaseBudget.js";
import { resolvePurchaseTerms } from "../purchase/purchaseDefaults.js";
import { addObligations } from "../purchase/purchaseObligations.js";
import type { HostModel, PurchaseRequest } from "../purchase/purchaseRequest.js";
import { isRented } from "../purchase/scheduleOrders.js";
import { screenQuotes } from "../purchase/screenQuotes.js";
import { warnOfDoubts, warnOfTables } from "../purchase/unusedPurchaseInputs.js";
import { type SizedPool, sizePoolOffer } from "./sizePoolOffer.js";
import { listUnusedPoolInputs } from "./unusedSizingInputs.js";

/**
 * Sizes each pool of a stack: compares N+0, N+1, N+2… by cost, downtime and targets, and plans the purchase of one.
 * `document` is the scenario with the recommended hosts.
 */
export function planPoolCapacity(
  request: PlanRequest,
  purchase: PurchaseRequest,
): { readonly result: PoolCapacityResult; readonly document: ScenarioFields } | InvalidInputResult {
  const stated = parseStackPlanRequest(request);
  if ("problems" in stated) return stated;
  if (!stated.today.stack.pools) {
    const message = "has no pools to size; add stack.pools, or use hasim plan to size the clusters of a stack";
    return { problems: [stated.problemAt({ path: ["stack"], message, at: "key" })] };
  }
  const parsed = purchase.zones ? spreadOverZones(stated, purchase.zones) : stated;
  if ("problems" in parsed) return parsed;
  const { today } = parsed;
  const { scenario, stack } = today;
  const defaults = createPresetDefaultsTracker(request.catalog);
  const outcomes = stack.pools!.map((_, index) => sizePoolOffers(today, index, purchase, defaults, request.catalog));
  const problems = outcomes.flatMap((outcome) => ("problems" in outcome ? outcome.problems : []));
  if (problems.length > 0) return { problems };
  const { offers, verdict } = shareBudget(outcomes as PoolOffers[], purchase);
  const plans = offers.map((ofPool, index) => planPool(stack.pools![index]!, index, ofPool, purchase.zones));
  const recommended = { ...stack, pools: plans.map(({ spec }) => spec) };
  const assessment = createStackEstimator()({ ...today, stack: recommended }).assess();
  const pools = plans.map(({ sizing }) => sizing);
  const isMissed = ({ sizes, recommendation }: PoolSizing) =>
    sizes.find(({ hosts }) => hosts === recommendation.hosts)!.missed.length > 0;
  const explainMiss = (): NonNullable<PoolCapacityResult["outOfReach"]> => {
    const { purchase: first, hostFailuresPerYear, meanRestart } = pools[0]!;
    const { downtimePerYear, hostDowntimePerYear } = first.sizes.at(-1)!;
    const restarts = Math.min(hostDowntimePerYear, (hostFailuresPerYear * meanRestart) / first.hosts);
    const spread = stack.sites.length > 0 ? undefined : planPoolCapacity(request, { ...purchase, zones: USUAL_ZONES });
    const isMet = spread && "result" in spread && !spread.result.pools.some(isMissed);
    return {
      ...findMainCause(assessment, downtimePerYear, restarts),
      hostsInZones: isMet ? spread.result.purchase!.hosts : null,
    };
  };
  const result: PoolCapacityResult = {
    formatVersion: "1.0",
    scenario: scenario.title,
    currency: scenario.prices.currency,
    targets: plans[0]!.targets,
    pools,
    ...(pools.length === 1 && { purchase: pools[0]!.purchase }),
    ...addBudgetVerdict(assessment, verdict),
    ...(pools.length === 1 && isMissed(pools[0]!) && { outOfReach: explainMiss() }),
    warnings: [
      ...warnOfTables(
        purchase.models.flatMap(({ warnings = [] }) => warnings),
        purchase.models,
        pools.map((pool) => pool.purchase.model),
      ),
      ...warnOfUnusedInputs(listUnusedPoolInputs(request, purchase, today)),
      ...(purchase.models.some(({ price }) => price) ? [] : warnOfScaledPrice(request, recommended.pools)),
      ...listInputNotices(scenario),
      ...listPoolWarnings(recommended),
    ],
    notes: flattenAndDropFalsy(
      plans.flatMap(({ notes }) => notes),
      listPoolNotes(recommended),
      "Not modeled: shared storage and the scheduler's own failures.",
      scenario.slaCredit && "SLA credits are not included in the costs.",
    ),
    ...reportDefaults([
      ...listDefaultsUsedByStack(today, listStackCosts({ ...today, stack: recommended })),
      ...defaults.assumptions.map((one) => ({ ...one, services: pools.map(({ name }) => name) })),
    ]),
  };
  return { result, document: withPools(parsed.document, recommended.pools) };
}

/** Says that `--server-price` is not the price of a pool's host, if that has another size than the price list's. */
function warnOfScaledPrice({ overrides = {} }: PlanRequest, pools: readonly StackPoolSpec[]): ScenarioWarning[] {
  const isStated = "prices.server" in overrides || "prices.instance" in overrides;
  const isScaled = pools.some(
    ({ serverPriceFactor = 1, pricePerHost }) => pricePerHost === undefined && serverPriceFactor !== 1,
  );
  const text =
    "--server-price is scaled from a usual server to the size of the hosts. For their exact price, use price= in --host.";
  return warnOfDoubts(isStated && isScaled ? [text] : []);
}

/** Writes the hosts of resolved pools into the document of their stack. */
function withPools(document: ScenarioFields, pools: readonly StackPoolSpec[]): ScenarioFields {
  const stack = readBlock(document.stack);
  const entries = pools.map(({ name, pool, overcommit, pricePerHost, scenario }) => [
    name,
    {
      ...readBlock(stack.pools?.[name]),
      ...buildHostFields(
        range(pool.hosts).map((host) => pool.sizes?.[host] ?? pool.capacity),
        overcommit,
      ),
      price: pricePerHost && `${pricePerHost.toFixed(2)} ${scenario.prices.currency}/y`,
    },
  ]);
  return { ...document, stack: { ...stack, pools: Object.fromEntries(entries) } };
}

/** Spreads the pools over zones, unless they already are in that many sites. */
function spreadOverZones(parsed: ParsedStackPlanRequest, zones: number): ParsedStackPlanRequest | InvalidInputResult {
  const { request, today } = parsed;
  const { pools = [], sites } = today.stack;
  if (zones === 2 && pools.some(({ pool }) => pool.quorum && !hasOutsideVote(pool))) return TWO_ZONES_LOSE_QUORUM;
  if (pools.every(({ pool }) => pool.sites.length === zones)) return parsed;
  const message = "does not match the stack's own sites; list each pool's sites under its key in";
  if (sites.length > 0) return { problems: [{ file: "--zones", path: "", message }] };
  const added = listZoneSites(zones);
  const placed = pools.map(({ name }) => [
    joinOverridePath(["stack", "pools", name, "in"]),
    JSON.stringify(added.map((site) => site.name)),
  ]);
  const overrides = { ...request.overrides, "stack.sites": JSON.stringify(added), ...Object.fromEntries(placed) };
  return parseStackPlanRequest({ ...request, overrides });
}

/** The sizes of one pool on the best model of host, and the pool as recommended. */
interface PoolPlan {
  readonly sizing: PoolSizing;
  readonly spec: StackPoolSpec;
  readonly targets: number;
  readonly notes: readonly string[];
}

/** A pool on each model of host that can hold it, and why the others cannot. */
interface PoolOffers {
  readonly viable: readonly (SizedPool & { readonly stack: ServiceStackSpec })[];
  readonly rejected: InvalidInputResult;
  /** The model of `viable` that a budget puts first. */
  readonly chosen?: SizedModel;
}

const countMissed = ({ sizes, model }: SizedPool): number =>
  sizes.find(({ hosts }) => hosts === model.hosts)!.missed.length;

/**
 * Chooses the model and the size of every pool, so that the whole order fits any budget at the lowest total cost.
 * A pool gives up only hosts that the price of downtime has added.
 */
function shareBudget(
  offers: readonly PoolOffers[],
  request: PurchaseRequest,
): { readonly offers: readonly PoolOffers[]; readonly verdict?: BudgetVerdict } {
  const listModels = (pools: readonly PoolOffers["viable"][]) => pools.map((sized) => sized.map(({ model }) => model));
  const best = offers.map(({ viable }) => viable.filter(({ model }) => !model.missesTargets));
  const withSmaller = (one: PoolOffers["viable"][number]) => [
    one,
    ...one.listSmaller().flatMap((smaller) => (countMissed(smaller) > countMissed(one) ? [] : { ...one, ...smaller })),
  ];
  const options = isLimitedByBudget(listModels(best), request) ? best.map((sized) => sized.flatMap(withSmaller)) : best;
  const choice = chooseWithinBudget(listModels(options), request);
  if (!choice) return { offers };
  return {
    verdict: choice.verdict,
    offers: offers.map(({ viable, rejected }, index) => {
      const chosen = options[index]!.find(({ model }) => model === choice.models[index])!;
      return {
        viable: viable.map((one) => (one.stack === chosen.stack ? chosen : one)),
        rejected,
        chosen: chosen.model,
      };
    }),
  };
}

function sizePoolOffers(
  today: ServiceStackWithDesigns,
  index: number,
  request: PurchaseRequest,
  defaults: PresetDefaultsTracker,
  catalog: PresetCatalog,
): PoolOffers | InvalidInputResult {
  const present = today.stack.pools![index]!;
  const size = (model: HostModel | undefined) => {
    const offer = offerPoolHosts(present, model, request, defaults, catalog);
    if (isMessage(offer)) return { model, why: offer };
    const stack = { ...today.stack, pools: today.stack.pools!.with(index, offer.spec) };
    const terms = resolvePurchaseTerms(request, defaults, isRented(offer.costs.items));
    const sized = {
      stack,
      ...sizePoolOffer({ ...today, stack }, index, offer, request, terms, getHostPatching(defaults)),
    };
    const last = sized.model.countHosts(findPeakDemand({ now: 1, growth: terms.growth }, terms.horizon));
    return Number.isFinite(last)
      ? { sized, isSizedByPrice: sized.model.basis === "cost" }
      : { model, why: `${TOO_MANY_HOSTS} before the horizon` };
  };
  const tried = screenQuotes(request, { size });
  const viable = tried.flatMap(({ sized }) => sized ?? []);
  const rejected = rejectModels(tried, `pool ${present.name}`);
  if (viable.length === 0) return rejected;
  const fewest = Math.min(...viable.map(countMissed));
  return {
    viable: viable.map((one) => ({ ...one, model: { ...one.model, missesTargets: countMissed(one) > fewest } })),
    rejected,
  };
}

function planPool(
  present: StackPoolSpec,
  index: number,
  { viable, rejected, chosen }: PoolOffers,
  zones: number | undefined,
): PoolPlan {
  const purchase = buildPurchase(
    viable.map(({ model }) => model),
    chosen,
  );
  const { stack, sizes, targets } = viable.find(({ model }) => model.name === purchase.model)!;
  const { hosts, spares, cost, missed } = sizes.find((size) => size.hosts === purchase.hosts)!;
  const cheaper = sizes.findLast(
    (size) => size.hosts < hosts && size.missed.length <= missed.length && size.cost.total < cost.total,
  );
  const spec = withPoolHosts(stack, index, hosts).pools![index]!;
  return {
    ...{ spec, targets, notes: rejected.problems.map(({ message }) => `Not considered: ${message}.`) },
    sizing: {
      name: spec.name,
      understood: `${formatCountWithNoun(listPoolMembers(stack, index).length, "service")} on hosts${describeHostSize(spec)}`,
      minimumHosts: countHostsNeeded(spec.pool),
      currentHosts: stack.pools![index]!.isSized ? present.pool.hosts : null,
      recommendation: {
        hosts,
        spares,
        basis: targets > 0 ? "targets" : cost.downtime === null ? "downtime" : "cost",
        ...(hosts === present.pool.minHosts && { isMinimum: true }),
        ...(cheaper && cost.downtime !== null && { cheaperHosts: cheaper.hosts }),
      },
      ...summarizeHostFailures(spec),
      ...{ tiers: listTiers(stack, index), sizes, purchase: addObligations(purchase, zones) },
    },
  };
}

function listTiers(stack: ServiceStackSpec, index: number): PoolSizing["tiers"] {
  const members = listPoolMembers(stack, index);
  const { workloads } = stack.pools![index]!.pool;
  return [...groupBy(range(members.length), (workload) => workloads[workload]!.priority)]
    .sort(([a], [b]) => b - a)
    .map(([priority, tier]) => ({ priority, services: unique(tier.map((w) => stack.members[members[w]!]!.name)) }));
}
