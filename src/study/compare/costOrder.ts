import type { Architecture } from "../../architectures/architecture.js";
import { findArchitecture } from "../../architectures/registry.js";
import { sumBy } from "../../kernel/collections.js";
import type { CostOrder } from "../../results/comparisonResultSchema.js";
import { listInfrastructureCosts } from "../cost/annualCost.js";
import { sumCostOfCopies, sumCostSharedByCopies } from "./clusterCountForWorkload.js";
import { type DesignFromOverridesFn, type SizedDesigns, sizeForEqualWorkload } from "./sizeForEqualWorkload.js";

/** The kinds of design in their usual order of costs: all nodes active, a standby each, then one shared spare. */
const USUAL_ORDER: readonly ((architecture: Architecture) => unknown)[] = [
  ({ sharesLoad }) => sharesLoad,
  ({ standbysFollow }) => standbysFollow,
  ({ failsOver, standbysFollow, namesWithSpares }) => failsOver && !standbysFollow && !namesWithSpares,
];

/** The number of services that stands for "several" if the comparison has one. */
const SEVERAL_SERVICES = 5;

/**
 * Prices the classic designs among those compared for one and for several services, with and without state, to show
 * when their usual order of costs holds. Each gets its smallest size, and nothing is simulated.
 */
export function addCostOrder(sized: SizedDesigns, resolve: DesignFromOverridesFn): SizedDesigns {
  const listed = sized.contenders.map(({ scenario }) => findArchitecture(scenario.architecture)!);
  const architectures = USUAL_ORDER.flatMap((isOfKind) => listed.find(isOfKind)?.name ?? []);
  if (architectures.length < 2) return sized;
  const { services: compared } = sized.work.unit;
  const workloads = (["stateful", "stateless"] as const).flatMap((state) =>
    [1, compared > 1 ? compared : SEVERAL_SERVICES].flatMap((services): CostOrder["workloads"] => {
      const other = sizeForEqualWorkload(architectures, { services }, (sizing) => resolve({ ...sizing, state }));
      if ("problems" in other) return [];
      const infrastructure = other.contenders.map((query, i) => {
        const each = sumBy(listInfrastructureCosts(query.scenario, query.design), ({ costPerYear }) => costPerYear);
        return sumCostOfCopies(other.work.bought[i]!.copies, each, sumCostSharedByCopies(query));
      });
      const holds = infrastructure.every((cost, i) => i === 0 || cost < infrastructure[i - 1]!);
      return [{ services, state, infrastructure, holds }];
    }),
  );
  return workloads.length === 0
    ? sized
    : { ...sized, work: { ...sized.work, costOrder: { architectures, workloads } } };
}
