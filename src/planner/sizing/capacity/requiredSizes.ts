import { findArchitecture, listArchitectureNames } from "../../../architectures/registry.js";
import type { DemandAndCapacitySpec } from "../../../cluster/clusterSpec.js";
import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { advice, flag, forTerminal, type Message, say } from "../../../input/format/messages/message.js";
import { toProblemText } from "../../../input/format/messages/problemText.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../../input/units/duration.js";
import { range } from "../../../kernel/collections.js";
import { currentTaskPool } from "../../../kernel/tasks/taskPool.js";
import { resolveWeighedScope } from "../../../scenario/environment/hazards.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import type { ProgressCallback } from "../../../study/method/solverRunOptions.js";
import { getHostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { countSafeNodes } from "../../../study/workload/loadHeadroom.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../designs/choices/nodePlacement.js";
import { estimateSpareNodeCount } from "../../designs/estimateSpareNodes.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import { sizeForLoad } from "../../designs/safeSizes.js";
import { checkDemandWithinPlanLimits, MAX_PLAN_NODES, type ParsedPlanRequest } from "../../request/planRequest.js";
import { type EvaluatedSize, getKnownShare, meetsAvailability, withPatching } from "./assessSize.js";
import { type DemandGrowthStep, listDemandGrowthSteps, MAX_DEMAND_GROWTH_STEPS } from "./demandGrowthSteps.js";
import { findMinSpares } from "./minSpares.js";
import {
  createDesignSizingModel,
  type DesignSizingModel,
  getCapacityPlanArchitectureName,
} from "./unavailabilityByNodeCount.js";

/** At least this many spares are tried before an availability target is declared unreachable. */
const MIN_SPARES_TRIED = 12;
/** A design that supports any number of spares. */
const ANY_SPARES_DESIGN = listArchitectureNames(({ namesWithSpares }) => namesWithSpares)[0];

/** What each step of a growing demand requires. */
export interface RequiredSizes {
  readonly sizes: DesignSizingModel;
  readonly needs: readonly DemandGrowthStep[];
  /** The nodes that must survive a failure today, and the nodes without which the service is down, today and at the horizon. */
  readonly survivors: number;
  readonly serving: readonly [first: number, last: number];
  readonly scope: DowntimeScope;
  /** If no size meets the target, `scope`, or "cluster" if not even the design's own failures allow it. */
  readonly unmetScope: DowntimeScope | undefined;
  /** Returns the fewest spares with which a number of serving nodes meets the target, as far as spares can. */
  getTargetSpares(serving: number): number;
  addPatching: PatchingModel;
}

/** Adds patching to a size with this many serving nodes and spares. */
type PatchingModel = (serving: number, spares: number, size: EvaluatedSize) => EvaluatedSize;

/** Nodes that share a load are patched one at a time, unless the scenario has maintenance of its own. */
function modelPatching(
  { base }: ParsedPlanRequest,
  sizes: DesignSizingModel,
  defaults: PresetDefaultsTracker,
): PatchingModel {
  if (sizes.spread !== "shared" || base.spec.maintenance?.length) return (_, __, size) => size;
  const patching = getHostPatching(defaults);
  return (serving, spares, size) => {
    // A design that takes two nodes has no smaller size to compare with.
    if (spares < size.scenario.spec.nodes - serving) return size;
    return withPatching(size, spares > 0 ? sizes.evaluate(serving, spares - 1) : undefined, patching);
  };
}

/** Finds the steps of a growing load, and the spares that its availability target needs at each. It must have one. */
export function findRequiredSizes(
  context: ParsedPlanRequest,
  { zones, progress }: { readonly zones?: number | undefined; readonly progress?: ProgressCallback | undefined },
  defaults: PresetDefaultsTracker,
): RequiredSizes | InvalidInputResult {
  const { base, demand: curve } = context;
  const { load } = base.spec;
  const availability = base.objectives.availability!;
  if (!load || !curve)
    return flagProblem(
      "--demand",
      "is required, together with the capacity of one node",
      say`4000/s${forTerminal(" --capacity-per-node 500/s")}`,
    );
  if (base.horizon === 0) return flagProblem("--horizon", "must be longer than zero", "5y");
  const sizes = createDesignSizingModel(context, zones, progress);
  if ("problems" in sizes) return sizes;
  const failure = { zones, isSharded: sizes.spread !== "shared" };
  const needs = listDemandGrowthSteps(curve, base.spec, failure);
  if (needs.length > MAX_DEMAND_GROWTH_STEPS) {
    const until = formatDuration(needs.at(-1)!.after);
    return flagProblem(
      "--growth",
      say`the demand needs more than ${MAX_DEMAND_GROWTH_STEPS} additional nodes after ${until}${advice`; use a shorter ${flag("--horizon")}`}`,
    );
  }
  const tooLarge = checkDemandWithinPlanLimits(context);
  if (tooLarge) return { problems: [context.problemAt(tooLarge)] };
  if (needs.at(-1)!.need > MAX_PLAN_NODES)
    return flagProblem("--max-utilization", `needs more than ${MAX_PLAN_NODES} nodes for this demand`, "80%");
  const today = { ...load, demand: curve.now };
  const { survivors } = countSafeNodes(base.spec, today, failure);
  const first = sizeForLoad(context, sizes.spread, today, survivors, { spares: 0 }).serving;
  const last = Math.max(first, sizeForLoad(context, sizes.spread, load, needs.at(-1)!.need, { spares: 0 }).serving);
  const problems = sizes.listProblems(last);
  if (problems.length > 0) return { problems };
  const { spares: stated = 0 } = base.spec;
  if (sizes.spread === "pooled" && sizes.nodes(last, stated) === undefined)
    return flagProblem(
      "--spares",
      "is more than this architecture supports",
      say`${stated} ${flag("--arch", ANY_SPARES_DESIGN)}`,
    );
  const zoneProblems = checkZones(sizes, last, zones);
  if (zoneProblems) return zoneProblems;
  const scope = resolveWeighedScope(context.document);
  const zoneSpares = zones === undefined ? 0 : minNodesToSurviveZoneLoss(last, zones) - last;
  const likely = estimateNeededSpares(context, sizes, last);
  const maxSpares = zoneSpares + Math.max(MIN_SPARES_TRIED, 2 * likely);
  const addPatching = modelPatching(context, sizes, defaults);
  const search = (within: DowntimeScope) =>
    searchSpares(sizes, addPatching, [first, last], maxSpares, within, 1 - availability);
  const enough = search(scope);
  // If the environment alone misses the target, the cluster is sized for its own failures.
  const spares = enough ?? (scope === "cluster" ? null : search("cluster"));
  const unmetScope = enough ? undefined : spares ? scope : "cluster";
  // If that fails too, it gets the spares that keep failed nodes from waiting for repairs.
  const fallback = spares ? 0 : range(likely + 1).findLast((count) => sizes.nodes(last, count) !== undefined)!;
  return {
    sizes,
    needs,
    survivors,
    serving: [first, last],
    scope,
    unmetScope,
    addPatching,
    getTargetSpares: (serving) => spares?.[serving - first] ?? fallback,
  };
}

/**
 * Whether the search for spares stops at a size. It also stops if the simulation saw no outage, since it would see none with
 * another spare either. The verdict on that size stays inconclusive.
 */
const isEnough = (size: EvaluatedSize, scope: DowntimeScope, allowed: number): boolean =>
  meetsAvailability(size, scope, allowed) ||
  (size.result.perService.unavailability.mean === null && getKnownShare(size, scope) <= allowed);

/** Finds the fewest spares for each number of serving nodes in a range; null if some size cannot meet the target. */
function searchSpares(
  sizes: DesignSizingModel,
  addPatching: PatchingModel,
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
    return isEnough(size, scope, allowed) && isEnough(addPatching(need, spares, size), scope, allowed);
  };
  return findMinSpares(first, last, maxSpares, meetsTarget, (need, spares) => {
    if (currentTaskPool.lookahead() > 0 && mayMeet(need, spares)) sizes.prefetch(need, spares);
  });
}

/** Returns the nodes that would meet the target today in the usual number of zones; null if none would. */
export function sizeInZones(
  context: ParsedPlanRequest,
  load: DemandAndCapacitySpec,
  scope: DowntimeScope,
  allowed: number,
): number | null {
  const zones = USUAL_SPREAD_DOMAIN_COUNT;
  const sizes = createDesignSizingModel(context, zones);
  if ("problems" in sizes || context.document.sites) return null;
  const { survivors } = countSafeNodes(context.base.spec, load, { zones, isSharded: sizes.spread !== "shared" });
  const { serving: need, minNodes } = sizeForLoad(context, sizes.spread, load, survivors, {
    spares: context.base.spec.spares ?? 1,
    zones,
  });
  if (checkZones(sizes, need, zones)) return null;
  const maxSpares = minNodesToSurviveZoneLoss(need, zones) - need + MIN_SPARES_TRIED;
  const [spares] =
    searchSpares(
      sizes,
      modelPatching(context, sizes, createPresetDefaultsTracker(context.request.catalog)),
      [need, need],
      maxSpares,
      scope,
      allowed,
    ) ?? [];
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

/** Checks that `--zones` applies to the design. Returns null if it does. */
function checkZones(sizes: DesignSizingModel, need: number, zones: number | undefined) {
  if (zones === undefined) return null;
  if (sizes.spread === "own")
    return flagProblem(
      "--zones",
      "needs nodes that can replace one another, but in this architecture each shard has its own cluster",
      flag("--arch", ANY_SPARES_DESIGN),
    );
  const spares = minNodesToSurviveZoneLoss(need, zones) - need;
  if (sizes.nodes(need, spares) !== undefined) return null;
  return flagProblem(
    "--zones",
    `surviving the loss of a zone needs ${spares} spares, more than this architecture supports`,
    flag("--arch", ANY_SPARES_DESIGN),
  );
}

export const flagProblem = (file: string, message: Message, suggestion?: Message) => ({
  problems: [{ file, path: "", ...toProblemText(message, suggestion) }],
});
