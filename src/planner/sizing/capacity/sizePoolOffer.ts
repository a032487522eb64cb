import { countHostsNeeded } from "../../../cluster/stack/pools/homePlacement.js";
import { range } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import type { PoolSize } from "../../../results/poolCapacityResultSchema.js";
import { MAX_POOL_HOSTS } from "../../../scenario/stack/poolSchema.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import type { HostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { summarizeHostFailures } from "../../../study/stack/pools/poolResult.js";
import { getPoolCost } from "../../../study/stack/stackCost.js";
import { minNodesToSurviveZoneLoss, NEGLIGIBLE_GAIN } from "../../designs/kOutOfN.js";
import { evaluatePoolSize } from "../../stack/evaluatePoolSize.js";
import { countSafeHosts, holdsClusters } from "../../stack/poolFloors.js";
import type { SizedModel } from "../purchase/buildPurchase.js";
import type { Redundancy, SizingSubject } from "../purchase/chooseSize.js";
import { chooseSize } from "../purchase/chooseSize.js";
import { describeFleetLoad } from "../purchase/fleetLoad.js";
import type { PoolOffer } from "../purchase/poolOffers.js";
import { priceSizes } from "../purchase/purchaseBudget.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";
import type { PurchaseTerms } from "../purchase/scheduleOrders.js";
import { findFirstFactor } from "../purchase/scheduleOrders.js";

/** Without targets or a price, downtime within this ratio of the least counts as nearly the least. */
const NEARLY_LEAST = 1.1;
/** One more host gains nothing if it shortens no service's downtime by more than this ratio. */
const NO_GAIN = 1.001;
/** The most spares that are tried for the least downtime, and those that are always compared. */
const SPARES = { searched: 30, shown: 3 } as const;

/** A pool on one model of host, with the sizes that were compared. */
export interface SizedPool {
  readonly model: SizedModel;
  readonly sizes: PoolSize[];
  readonly targets: number;
  /** Lists the sizes that are best with less of the budget, down to the one that the rules and the targets need. */
  listSmaller(): SizedPool[];
}

const listDowntimes = ({ services }: PoolSize): number[] =>
  Object.values(services).map(({ downtimePerYear }) => downtimePerYear);

/** Sizes a pool on one model of host. As its workloads grow, it keeps the spares and sites that its targets need today. */
export function sizePoolOffer(
  today: ServiceStackWithDesigns,
  index: number,
  { spec, fleet, costs }: PoolOffer,
  request: PurchaseRequest,
  terms: PurchaseTerms,
  patching: HostPatching,
): SizedPool {
  const { pool, isSized } = spec;
  const minimumHosts = countHostsNeeded(pool);
  const evaluate = memoize((hosts: number) => evaluatePoolSize(today, index, hosts, patching));
  const getSize = (hosts: number): PoolSize => evaluate(hosts).size;
  const zones = pool.sites.length > (pool.quorum ? 2 : 1) ? pool.sites.length : undefined;
  const countFloor: SizingSubject["countFloor"] = (factor, rule) => {
    // The pool's own N knows of replicas that are kept apart, but not of growth, a ceiling, its largest host or a zone's votes.
    const needsFleet = factor > 1 || pool.sizes || request.maxUtilization || (rule.zones && pool.quorum);
    const withFleet = needsFleet ? fleet.countHosts(factor, rule) : 0;
    const withZones = rule.zones ? minNodesToSurviveZoneLoss(minimumHosts, rule.zones) : 0;
    return Math.max(
      countSafeHosts(pool, rule.spares),
      withZones,
      Number.isFinite(withFleet) || factor > 1 ? withFleet : 0,
    );
  };
  const fewest = countFloor(1, { spares: 0, mayFill: true });
  const { targets, size: smallest } = evaluate(fewest);
  const hasGoal = targets > 0 || smallest.cost.downtime !== null;
  // Without a goal, spares are added until more hardly help, unless the user has waived them.
  const seeksLeastDowntime = !hasGoal && request.spares !== 0;
  const findAmple = memoize((first: number): PoolSize => {
    const gains = (hosts: number) =>
      listDowntimes(getSize(hosts - 1)).some((down, i) => down > NO_GAIN * listDowntimes(getSize(hosts))[i]!);
    return getSize(
      range(SPARES.searched, first + 1).find((hosts) => hosts >= MAX_POOL_HOSTS || !gains(hosts)) ??
        first + SPARES.searched,
    );
  });
  const getAmple = (): PoolSize => findAmple(Math.max(fewest + SPARES.shown - 1, countFloor(1, { spares: 1, zones })));
  const isEnoughToday = (hosts: number): boolean => {
    const size = getSize(hosts);
    if (hosts >= MAX_POOL_HOSTS || (!seeksLeastDowntime && size.missed.length === 0)) return true;
    // A target that is out of reach gets no fewer hosts than one that is barely within it.
    const ample = getAmple();
    const ratio = hasGoal ? 1 + NEGLIGIBLE_GAIN : NEARLY_LEAST;
    const isNearlyLeast = listDowntimes(size).every((down, i) => down <= ratio * listDowntimes(ample)[i]! + 1);
    return hosts >= ample.hosts || (size.missed.length <= ample.missed.length && isNearlyLeast);
  };
  const findNeededRule = memoize((first: number): Redundancy => {
    const rules = [undefined, ...(zones ? [zones] : [])].flatMap((count) =>
      range(SPARES.shown + 1, count ? 1 : 0).map((spares) => ({ spares, zones: count, mayFill: true })),
    );
    const isEnough = (rule: Redundancy) => isEnoughToday(Math.max(first, countFloor(1, rule)));
    return rules.find(isEnough) ?? { spares: getAmple().spares, mayFill: true };
  });
  const getDowntime = (size: PoolSize) => Math.max(0, ...listDowntimes(size));
  const { hostFailuresPerYear, meanRestart } = summarizeHostFailures(spec);
  const subject: SizingSubject = {
    ...{ minimumHosts, countFloor, zones, hasQuorum: Boolean(pool.quorum) },
    isEnough: (hosts, factor) =>
      factor > 1 ? hosts >= countFloor(factor, findNeededRule(fewest)) : isEnoughToday(hosts),
    assess(hosts) {
      const size = getSize(hosts);
      const { cost, maintenanceDowntimePerYear } = size;
      const downtimePerYear = getDowntime(size) + maintenanceDowntimePerYear;
      const others = Math.max(0, getDowntime(getAmple()) - (hostFailuresPerYear * meanRestart) / pool.hosts);
      return {
        ...{
          spares: Math.min(size.spares, size.toleratedFailures),
          hosts,
          downtimePerYear,
          maintenanceDowntimePerYear,
        },
        hostDowntimePerYear: Math.max(0, downtimePerYear - others),
        downtimeCostPerYear: cost.downtime === null ? null : cost.total - cost.hosts,
        meetsTarget: targets > 0 ? size.missed.length === 0 : null,
      };
    },
    getCost: (hosts) => getPoolCost({ ...spec, pool: { ...pool, hosts } }).perYear,
    isAffordable: priceSizes(costs, request).isAffordable,
    isSpareWorthPriced: !holdsClusters(today.stack, index),
    alsoShown: [
      ...range(SPARES.shown + 1, fewest),
      ...(isSized ? [pool.hosts] : []),
      ...(zones ? [countFloor(1, { spares: 1, zones })] : []),
    ],
  };
  const sizeWithin = (mostHosts: number): SizedPool => {
    const isAffordable = (hosts: number) => hosts <= mostHosts && subject.isAffordable(hosts);
    const chosen = chooseSize({ ...subject, isAffordable }, request, findFirstFactor(terms));
    return {
      targets,
      sizes: chosen.sizes.map(({ hosts }) => getSize(hosts)),
      model: {
        ...costs,
        ...chosen,
        terms,
        ...describeFleetLoad(fleet, chosen.hosts, chosen.hosts > minimumHosts),
        ...(chosen.basis === "target" && !hasGoal && { basis: "downtime" }),
      },
      listSmaller() {
        const smaller = sizeWithin(chosen.hosts - 1);
        return smaller.model.hosts < chosen.hosts ? [smaller, ...smaller.listSmaller()] : [];
      },
    };
  };
  return sizeWithin(Number.POSITIVE_INFINITY);
}
