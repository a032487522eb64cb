// Sizes and prices each design that a model of host allows: with an array, with storage on the hosts, or as a pair.

import { advice, flag, isMessage, type Message, say } from "../../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../../input/presets/catalog.js";
import { memoize } from "../../../kernel/memoize.js";
import type { HostDesign } from "../../../results/hostDesignSchema.js";
import { findPeakDemand } from "../../../scenario/prices/demandGrowth.js";
import { scaleHostPrice } from "../../../scenario/prices/hostPrice.js";
import type { PriceList, Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { MAX_POOL_HOSTS } from "../../../scenario/stack/poolSchema.js";
import { planOrders, type SizedModel, scoreModel } from "./buildPurchase.js";
import { chooseSize, type Redundancy, type SizingSubject } from "./chooseSize.js";
import { describeFleetLoad } from "./fleetLoad.js";
import type { HostPricing, LicenseNeed } from "./hostCosts.js";
import type { ClusterToSize } from "./inventoryRules.js";
import { createInventorySubject } from "./inventorySubject.js";
import { type Licensing, licenseHosts } from "./licenseHosts.js";
import {
  createFleet,
  findShortcoming,
  type HostOffer,
  listWorkloads,
  NO_DISKS,
  offerHosts,
  priceOffer,
  type SizingRules,
  TOO_MANY_HOSTS,
} from "./offerHosts.js";
import { estimateHostCost } from "./poolOffers.js";
import { ARRAY } from "./poolScenario.js";
import { priceSizes } from "./purchaseBudget.js";
import { resolvePurchaseTerms } from "./purchaseDefaults.js";
import type { HostModel, PurchaseRequest } from "./purchaseRequest.js";
import { namesArray } from "./purchaseRequest.js";
import { type CostItem, findFirstFactor, isRented } from "./scheduleOrders.js";
import { countClusters } from "./splitFleet.js";
import { findProductForPair, resolveStorageLayout, type StorageContext } from "./storageProducts.js";
import type { VmDowntime } from "./vmDowntime.js";

/** What all designs for an inventory share. */
export interface SizingContext extends StorageContext, ClusterToSize {
  /** The cluster and the rules before measured use replaces the configured sizes. */
  readonly configured: Pick<ClusterToSize, "cluster" | "rules">;
  readonly catalog: PresetCatalog;
  readonly downtime: VmDowntime;
  /** The result of `resolveFailureTerms`. */
  readonly failureTerms: Scenario;
  readonly pricing: HostPricing;
  readonly licenseNeeds: readonly LicenseNeed[];
  /** The seconds over which a host is written off. */
  readonly lifetime: number;
}

/** One design on one model of host. */
export interface SizedHosts extends Pick<HostDesign, "kind" | "hasWitness" | "arrays" | "arrayPrice"> {
  /** That of all designs, or one with this design's own downtime or storage. */
  readonly context: SizingContext;
  /** Absent for more hosts like the present ones. */
  readonly model: HostModel | undefined;
  readonly rules: SizingRules;
  readonly offer: HostOffer;
  readonly licensing: Licensing;
  readonly sized: SizedModel;
}

/** A design before its hosts are counted. */
export type UnsizedHosts = Omit<SizedHosts, "sized">;

const keepsData = ({ storage }: PurchaseRequest, model: HostModel | undefined): boolean =>
  storage ? typeof storage === "object" : Boolean(model?.storageBytes || model?.isAssumed);

/** Whether an array without a price competes with one that has a price, or with storage on the hosts. */
export const hasArrayRival = memoize(
  (request: PurchaseRequest): boolean => request.models.some((model) => model.arrayPrice || keepsData(request, model)),
  new WeakMap(),
);

/** Lists the designs of a model. Hosts with disks get an array only if it has a price, or if the user asks for one. */
export function listDesignKinds(context: StorageContext, model: HostModel | undefined): HostDesign["kind"][] {
  const { arrayPrice } = context.request;
  const storesData = keepsData(context.request, model);
  return flattenAndDropFalsy<HostDesign["kind"]>(
    storesData && "hosts",
    storesData && findProductForPair(context) && "pair",
    (!storesData || (model?.arrayPrice ?? arrayPrice)) && "array",
  );
}

const TERABYTE = 1e12;
/** So much that no data fills it. */
const AMPLE_BYTES = 1e9 * TERABYTE;
/** An assumed host has at most 24 disks of 7.68 TB. */
const MAX_ASSUMED_TERABYTES = 184;

/** Gives an assumed host the fewest whole terabytes with which the data takes no further host, now or at the horizon. */
function fitDisks({ cluster, request, defaults }: SizingContext, model: HostModel, rules: SizingRules): HostModel {
  const { fleet } = createFleet(cluster, { ...model, storageBytes: AMPLE_BYTES }, { count: 0 }, rules);
  const { spares = 1, zones } = request;
  const { growth, horizon } = resolvePurchaseTerms(request, defaults);
  const shares = [1, findPeakDemand({ now: 1, growth }, horizon)].map((factor) => {
    const hosts = fleet.countHosts(factor, { spares, zones });
    return Number.isFinite(hosts) ? factor * (fleet.measureUtilization(hosts, spares).utilization.storage ?? 0) : 0;
  });
  const terabytes = Math.ceil((Math.max(...shares) * AMPLE_BYTES) / fleet.getCeiling("storage") / TERABYTE);
  return { ...model, storageBytes: Math.max(1, Math.min(MAX_ASSUMED_TERABYTES, terabytes)) * TERABYTE };
}

export const hasStatedServerPrice = ({ items }: PriceList): boolean =>
  (items.server ?? items.instance)?.grade === "given";

function priceDesign(
  { request, downtime, catalog, configured, pricing, lifetime }: SizingContext,
  offer: HostOffer,
  { arrays, arrayPrice, hasWitness }: Pick<SizedHosts, "arrays" | "arrayPrice" | "hasWitness">,
) {
  const pool = downtime.parsed.today.stack.pools![0]!;
  const { prices } = pool.scenario;
  const size = {
    ...offer.model,
    overcommit: configured.rules.overcommit,
    dataBytes: offer.fleet.storage ? offer.model.storageBytes : 0,
  };
  const serverPriceFactor = hasStatedServerPrice(prices) ? 1 : scaleHostPrice(size, prices, catalog);
  const estimate = estimateHostCost({ ...pool, serverPriceFactor }, lifetime);
  const { price = estimate.price } = offer.model;
  const clusterItems = flattenAndDropFalsy<CostItem>(
    arrayPrice !== null && { item: ARRAY, kind: "hardware", quantity: arrays, unitPrice: arrayPrice, isYearly: false },
    hasWitness && {
      item: "witness",
      kind: "hardware",
      quantity: offer.fleet.clusters,
      unitPrice: Math.round(prices.items.witness!.amount),
      isYearly: true,
    },
    request.extraCost?.map(({ name, amount, isYearly }) => ({
      item: name,
      kind: "other",
      quantity: 1,
      unitPrice: amount,
      isYearly,
    })),
  );
  return { ...priceOffer(offer, price, pricing, offer.model.price ? [] : estimate.running), lifetime, clusterItems };
}

/** Further spares are not tried once the downtime that they could prevent costs less than this share of the total. */
const NEGLIGIBLE_SHARE = 1e-4;

/**
 * Adds the sizes with more spares that cost less until the horizon, downtime included. `chooseSize` weighs a spare at today's
 * demand, and by its annual cost. Over all orders it can be cheaper, as when growth would buy that host anyway.
 */
function listSizesThatPay(
  { downtime }: SizingContext,
  first: SizedModel,
  sizeWith: (spares: number) => SizedModel | Message,
): SizedModel[] {
  const { downtimeCost } = downtime.parsed.today.scenario;
  const sizes = [first];
  for (let spares = first.rule.spares + 1; downtimeCost; spares++) {
    const best = sizes.at(-1)!;
    const orders = planOrders(best, best.terms);
    const score = scoreModel(best, orders);
    const unavoidable = downtime.base * downtimeCost.perSecond * best.terms.horizon;
    const avoidable = score - orders.totalCost - unavoidable;
    if (avoidable < NEGLIGIBLE_SHARE * score) break;
    const more = sizeWith(spares);
    if (isMessage(more)) break;
    const itsOrders = planOrders(more, more.terms);
    const added = itsOrders.totalCost - orders.totalCost;
    if (added >= avoidable || more.hosts >= MAX_POOL_HOSTS) break;
    // Calling an idle host a spare changes no order. Buying a host sooner does, even if the total stays.
    const changesOrders = added !== 0 || more.hosts > best.hosts;
    if (changesOrders && scoreModel(more, itsOrders) < score)
      sizes.push({ ...more, basis: "cost", withoutSpare: first.withoutSpare });
  }
  return sizes;
}

/**
 * Sizes one design, with each number of spares that may be the best.
 * Returns why the model cannot have it, as the rest of a sentence about the model.
 * @param findRuleForRecovery returns the losses that the RTO and the RPO ask a design to survive.
 */
export function sizeDesign(
  context: SizingContext,
  given: HostModel | undefined,
  kind: HostDesign["kind"],
  findRuleForRecovery: (design: UnsizedHosts) => Redundancy,
): SizedHosts[] | Message {
  const { request, cluster, configured, downtime, defaults, platform } = context;
  const { zones, witness } = request;
  const arrayPrice = (kind === "array" ? (given?.arrayPrice ?? request.arrayPrice)?.amount : undefined) ?? null;
  const lacksArrayPrice = kind === "array" && arrayPrice === null && (hasArrayRival(request) || namesArray(request));
  const breaksTie =
    zones === 2
      ? kind === "hosts" || arrayPrice !== null || lacksArrayPrice || context.rules.quorum || platform === "windows"
      : witness && kind === "array" && context.rules.quorum;
  const hasWitness = kind === "pair" || Boolean(breaksTie);
  if (hasWitness && witness === false)
    return say`needs a witness in a third place to run in 2 zones${advice`; remove ${flag("--witness")}`}`;
  const getStorage: SizingRules["getStorage"] = (host) =>
    kind === "array" ? undefined : resolveStorageLayout(context, host, kind === "pair");
  const hasData = typeof request.storage === "object" || context.failureTerms.objectives.rpo !== undefined;
  const rules = { ...context.rules, hasWitness, hasData, getStorage };
  const model = given?.isAssumed && kind !== "array" ? fitDisks(context, given, rules) : given;
  const offer = offerHosts(cluster, model, request, rules);
  if (isMessage(offer)) return offer;
  const { fleet } = offer;
  // Beside quotes with disks, one that states none has none.
  if (fleet.storage && !offer.model.storageBytes && request.models.some(({ storageBytes }) => storageBytes))
    return NO_DISKS;
  // A VM must fit on a host as it is configured, however little of that it uses.
  const tooSmall =
    request.measuredUse &&
    findShortcoming(
      createFleet(configured.cluster, model, { count: 0 }, { ...configured.rules, getStorage }),
      configured.rules,
    );
  if (tooSmall) return tooSmall;
  const parts = { kind, hasWitness, arrayPrice, arrays: kind !== "array" ? 0 : zones ? 2 : 1 };
  const ofHosts = priceDesign(context, offer, parts);
  const terms = resolvePurchaseTerms(request, defaults, isRented(ofHosts.items));
  const licensing = licenseHosts(offer, context.licenseNeeds, {
    ...request,
    terms,
    workloads: listWorkloads(configured.cluster),
    sockets: context.pricing.sockets,
  });
  const costs = { ...ofHosts, listLicenses: licensing.listItems };
  const design = { ...parts, context, model, rules, offer, licensing };
  const subject: SizingSubject = {
    ...createInventorySubject(fleet, downtime, priceSizes(costs, request)),
    findRuleForRecovery: () => findRuleForRecovery(design),
  };
  const peak = findPeakDemand({ now: 1, growth: terms.growth }, terms.horizon);
  const countClustersOf = ({ countHosts, rule }: SizedModel): number =>
    countClusters(fleet, countHosts(peak), peak, rule);
  const sizeWith = (spares: number | undefined): SizedModel | Message => {
    const choice = chooseSize(subject, { spares, zones }, findFirstFactor(terms));
    if (!Number.isFinite(choice.countHosts(peak))) return `${TOO_MANY_HOSTS} before the horizon`;
    const load = describeFleetLoad(fleet, choice.hosts, fleet.countSpares(choice.hosts) > 0, zones);
    return { ...costs, ...choice, ...load, terms, lacksArrayPrice };
  };
  const first = sizeWith(request.spares);
  if (isMessage(first)) return first;
  const clusters = countClustersOf(first);
  if (clusters > fleet.clusters)
    return sizeDesign({ ...context, rules: { ...context.rules, clusters } }, given, kind, findRuleForRecovery);
  const sizeFurther = (spares: number): SizedModel | Message => {
    const sized = Number.isFinite(subject.countFloor(1, { spares, zones })) ? sizeWith(spares) : TOO_MANY_HOSTS;
    return isMessage(sized) || countClustersOf(sized) <= fleet.clusters ? sized : TOO_MANY_HOSTS;
  };
  return listSizesThatPay(context, first, sizeFurther).map((sized) => ({ ...design, sized }));
}
