import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { memoize } from "../../../kernel/memoize.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import { getHostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { SizeDowntime } from "../purchase/buildPurchase.js";
import { estimateSizeInScope } from "./assessSize.js";
import type { DesignSizingModel } from "./unavailabilityByNodeCount.js";

/** The most spares that patching or the cost of downtime can add. */
const MAX_EXTRA_SPARES = 5;
/** If N+2 is down for fewer seconds a year, larger sizes are taken to equal it, since they are slow to evaluate. */
const NEGLIGIBLE_DOWNTIME = 1;

/** N+0, N+1, N+2… for today's load. */
export interface SpareCountComparison {
  /** Lists the sizes up to N+2, the chosen one and the next, as far as the design allows them. */
  listSizes(chosen: number): SizeDowntime[];
  /**
   * Counts the further spares that cost less than the downtime they save, or that meet the target despite patching.
   * @param getCost returns the annual cost of a number of nodes.
   */
  countExtraSpares(spares: number, getCost: (nodes: number) => number): number;
}

/**
 * Compares numbers of spares for the nodes that must serve. Nodes that share a load are patched one at a time, unless
 * the scenario has maintenance of its own; meanwhile the cluster has the downtime of one with a spare less.
 */
export function compareSpareCounts(
  { base }: ParsedPlanRequest,
  sizes: DesignSizingModel,
  serving: number,
  scope: DowntimeScope,
  defaults: PresetDefaultsTracker,
): SpareCountComparison {
  const patching = sizes.spread === "shared" && !base.spec.maintenance?.length ? getHostPatching(defaults) : undefined;
  const isSettled = (): boolean =>
    (estimateSizeInScope(sizes.evaluate(serving, 2), "cluster").mean ?? 0) * YEAR < NEGLIGIBLE_DOWNTIME;
  const estimate = (spares: number, within: DowntimeScope) =>
    estimateSizeInScope(sizes.evaluate(serving, spares > 2 && patching && isSettled() ? 2 : spares), within);
  const getOwnShare = (spares: number): number => (spares < 0 ? 1 : (estimate(spares, "cluster").mean ?? 0));
  const describe = memoize((spares: number): SizeDowntime => {
    const hosts = sizes.nodes(serving, spares)!;
    const added =
      patching && spares >= hosts - serving ? Math.max(0, getOwnShare(spares - 1) - getOwnShare(spares)) : 0;
    const patched = patching ? Math.min(1, (hosts * patching.takes) / patching.every) * added : 0;
    const share = Math.min(1, (estimate(spares, scope).mean ?? 0) + patched);
    return {
      spares: sizes.spread === "own" ? hosts / serving - 1 : hosts - serving,
      hosts,
      downtimePerYear: share * YEAR,
      hostDowntimePerYear: Math.min(share, getOwnShare(spares) + patched) * YEAR,
      maintenanceDowntimePerYear: patched * YEAR,
      downtimeCostPerYear: base.downtimeCost ? share * YEAR * base.downtimeCost.perSecond : null,
      meetsTarget: share <= 1 - base.objectives.availability!,
    };
  });
  const isWorthAnother = (spares: number, getCost: (nodes: number) => number): boolean => {
    const [size, next] = [describe(spares), describe(spares + 1)];
    if (!size.meetsTarget && next.meetsTarget) return true;
    const [now, then] = [estimate(spares, scope), estimate(spares + 1, scope)];
    const samplingError = (YEAR * (now.high - now.low + then.high - then.low)) / 2;
    const saved = size.downtimePerYear - next.downtimePerYear - samplingError;
    return saved * (base.downtimeCost?.perSecond ?? 0) > getCost(next.hosts) - getCost(size.hosts);
  };
  return {
    listSizes(chosen) {
      const possible = [0, 1, 2, chosen, chosen + 1].filter((spares) => sizes.nodes(serving, spares) !== undefined);
      const byNodes = new Map(possible.sort((a, b) => a - b).map((spares) => [sizes.nodes(serving, spares), spares]));
      return [...byNodes.values()].map((spares) => describe(spares));
    },
    countExtraSpares(spares, getCost) {
      let extra = 0;
      while (extra < MAX_EXTRA_SPARES && isWorthAnother(spares + extra, getCost)) extra++;
      return extra;
    },
  };
}
