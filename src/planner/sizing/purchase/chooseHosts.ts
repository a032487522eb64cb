import { YEAR } from "../../../input/units/timeConstants.js";
import { minBy, range, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { MAX_POOL_HOSTS } from "../../../scenario/stack/poolSchema.js";
import { NEGLIGIBLE_GAIN } from "../../designs/kOutOfN.js";
import type { SizeDowntime, SizedModel } from "./buildPurchase.js";
import type { HostFleet, Redundancy } from "./hostFleet.js";
import type { PurchaseRequest } from "./purchaseRequest.js";
import type { VmDowntime } from "./vmDowntime.js";

/** The most hosts that a target, and the cost of downtime, can add to a rule. */
const MAX_EXTRA = { target: 30, cost: 5 } as const;

/**
 * Chooses the number of hosts: enough to lose the largest host and, with zones, any zone, and more if a target needs them.
 * If downtime has a price, it is the size with the lowest total cost, which may have no spare.
 * @param getCost returns the annual cost of a number of hosts.
 */
export function chooseHosts(
  fleet: HostFleet,
  downtime: VmDowntime,
  request: Pick<PurchaseRequest, "spares" | "zones">,
  getCost: (hosts: number) => number,
): Pick<SizedModel, "countHosts" | "minimumHosts" | "basis" | "sizes"> {
  const { base, restarts, parsed } = downtime;
  const { objectives, downtimeCost } = parsed.today.scenario;
  const allowed = objectives.availability === undefined ? undefined : 1 - objectives.availability;
  const { spares = 1, zones } = request;
  const safe: Redundancy = { spares, zones: spares > 0 ? zones : undefined };
  const combine = (waiting: number) => base + waiting * (1 - base);
  const count = (factor: number, rule: Redundancy) => Math.max(zones ?? 1, fleet.countHosts(factor, rule));
  const countForTarget = (factor: number, rule: Redundancy, extra: number): number => {
    const first = count(factor, rule) + extra;
    const isEnough = (hosts: number) => {
      const { share } = downtime.estimateWaiting(fleet, hosts, factor);
      return combine(share) <= allowed! || share <= NEGLIGIBLE_GAIN * base;
    };
    if (allowed === undefined || first > MAX_POOL_HOSTS) return first;
    return range(MAX_EXTRA.target, first).find(isEnough) ?? first + MAX_EXTRA.target;
  };
  const describe = memoize((hosts: number): SizeDowntime => {
    const { share, patching } = downtime.estimateWaiting(fleet, hosts, 1);
    const downtimePerYear = combine(share) * YEAR;
    return {
      ...{ spares: fleet.countSpares(hosts), hosts, downtimePerYear },
      hostDowntimePerYear: Math.min(downtimePerYear, (restarts + share) * YEAR),
      maintenanceDowntimePerYear: patching * YEAR,
      downtimeCostPerYear: downtimeCost ? downtimePerYear * downtimeCost.perSecond : null,
      meetsTarget: allowed === undefined ? null : combine(share) <= allowed,
    };
  });
  const getTotal = (hosts: number) => getCost(hosts) + (describe(hosts).downtimeCostPerYear ?? 0);
  const findCheapest = (rule: Redundancy) =>
    minBy(
      range(downtimeCost ? MAX_EXTRA.cost : 1).map((extra) => ({ extra, hosts: countForTarget(1, rule, extra) })),
      (option) => getTotal(option.hosts),
    );
  // Room to rebuild data protects against its loss, which the cost of downtime does not cover.
  const weaker = fleet.spec.storage ? [{ spares: 1 }] : [{ spares: 1 }, { spares: 0 }];
  // The ceiling leaves room that would pass for a free spare, so the rules are compared on full hosts.
  const rule =
    downtimeCost && request.spares === undefined
      ? minBy([safe, ...weaker], (one) => getTotal(findCheapest({ ...one, mayFill: true }).hosts))
      : safe;
  const { extra, hosts } = findCheapest(rule);
  const [minimumHosts, safeHosts] = [fleet.countHosts(1, { spares: 0, mayFill: true }), count(1, safe)];
  const shown = [...range(3).map((spares) => count(1, { spares, mayFill: true })), safeHosts, hosts];
  return {
    countHosts: memoize((factor: number) => Math.max(hosts, countForTarget(factor, rule, extra))),
    minimumHosts,
    basis:
      hosts === safeHosts ? explainSafeSize(fleet, safe) : hosts === countForTarget(1, safe, 0) ? "target" : "cost",
    sizes: unique([...shown, ...(hosts === Math.max(...shown) ? [hosts + 1] : [])])
      .sort((a, b) => a - b)
      .map((size) => describe(size)),
  };
}

/** Says which part of a rule decides the number of hosts. */
function explainSafeSize(fleet: HostFleet, { spares, zones }: Redundancy): SizedModel["basis"] {
  const hosts = fleet.countHosts(1, { spares });
  if (zones && fleet.countHosts(1, { spares, zones }) > hosts) return "zone";
  if (hosts > fleet.countHosts(1, { spares, mayFill: true })) return "ceiling";
  if (spares === 0) return "waived";
  return fleet.spec.quorum && hosts === 2 * spares + 1 && fleet.countHosts(1, { spares: 0 }) <= spares
    ? "quorum"
    : "spare";
}
