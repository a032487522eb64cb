import { countHostsNeeded } from "../../../cluster/stack/pools/homePlacement.js";
import { range } from "../../../kernel/collections.js";
import type { PoolSize } from "../../../results/poolCapacityResultSchema.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import type { HostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { summarizeHostFailures } from "../../../study/stack/pools/poolResult.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import { countSafeHosts, sizePool } from "../../stack/sizePool.js";
import type { SizeDowntime, SizedModel } from "../purchase/buildPurchase.js";
import { describeFleetLoad } from "../purchase/offerHosts.js";
import type { PoolOffer } from "../purchase/poolOffers.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";

/** Sizes a pool on one model of host. As its workloads grow, it keeps the spares and sites that it survives today. */
export function sizePoolOffer(
  today: ServiceStackWithDesigns,
  index: number,
  { spec, fleet, costs }: PoolOffer,
  request: PurchaseRequest,
  patching: HostPatching,
): ReturnType<typeof sizePool> & { readonly model: SizedModel } {
  const { pool } = spec;
  const { spares = 1 } = request;
  const zones = spares > 0 ? request.zones : undefined;
  const minimumHosts = countHostsNeeded(pool);
  const withQuorum = countSafeHosts(pool, spares);
  const withZones = zones ? minNodesToSurviveZoneLoss(minimumHosts, zones) : 0;
  // The pool's own N knows of replicas that are kept apart, but not of a ceiling, of its largest host or of a zone's votes.
  const withFleet =
    pool.sizes || request.maxUtilization || (zones && pool.quorum) ? fleet.countHosts(1, { spares, zones }) : 0;
  const safe = Math.max(withQuorum, withZones, Number.isFinite(withFleet) ? withFleet : 0);
  const sized = sizePool(
    today,
    index,
    { safe, mayWeaken: (request.spares ?? request.maxUtilization) === undefined },
    patching,
  );
  const { sizes, chosen, targets } = sized;
  const sites =
    pool.sites.length > (pool.quorum ? 2 : 1) &&
    chosen.hosts >= minNodesToSurviveZoneLoss(minimumHosts, pool.sites.length)
      ? pool.sites.length
      : undefined;
  const countKept = sites ? Math.min(spares, chosen.spares) : chosen.spares;
  const kept = range(countKept + 1).findLast((n) => n <= spares || fleet.countHosts(1, { spares: n }) <= chosen.hosts)!;
  const getDowntime = ({ services }: PoolSize) =>
    Math.max(0, ...Object.values(services).map((one) => one.downtimePerYear));
  const { hostFailuresPerYear, meanRestart } = summarizeHostFailures(spec);
  const others = Math.max(0, getDowntime(sizes.at(-1)!) - (hostFailuresPerYear * meanRestart) / pool.hosts);
  const describe = (size: PoolSize): SizeDowntime => {
    const { hosts, cost, maintenanceDowntimePerYear } = size;
    const downtimePerYear = getDowntime(size) + maintenanceDowntimePerYear;
    return {
      ...{ spares: Math.min(size.spares, size.toleratedFailures), hosts, downtimePerYear, maintenanceDowntimePerYear },
      hostDowntimePerYear: Math.max(0, downtimePerYear - others),
      downtimeCostPerYear: cost.downtime === null ? null : cost.total - cost.hosts,
      meetsTarget: targets > 0 ? size.missed.length === 0 : null,
    };
  };
  const explainSafeSize = (): SizedModel["basis"] => {
    if (zones) return "zone";
    if (safe > withQuorum) return request.maxUtilization ? "ceiling" : "spare";
    if (spares === 0) return "waived";
    return safe > Math.max(minimumHosts + spares, pool.sites.length) ? "quorum" : "spare";
  };
  const byGoal = targets > 0 && chosen.hosts > safe ? "target" : chosen.cost.downtime === null ? "downtime" : "cost";
  return {
    ...sized,
    model: {
      ...costs,
      ...describeFleetLoad(fleet, chosen.hosts, chosen.spares > 0),
      countHosts: (factor) =>
        factor > 1 ? Math.max(chosen.hosts, fleet.countHosts(factor, { spares: kept, zones: sites })) : chosen.hosts,
      ...{ minimumHosts, basis: chosen.hosts === safe ? explainSafeSize() : byGoal, sizes: sizes.map(describe) },
    },
  };
}
