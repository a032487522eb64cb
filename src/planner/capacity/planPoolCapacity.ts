import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, minBy, range, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { PoolCapacityResult, PoolSize, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import { MAX_POOL_HOSTS } from "../../scenario/stack/poolSchema.js";
import { listPoolMembers } from "../../scenario/stack/resolvePools.js";
import { listAmbiguousInputWarnings } from "../../study/ambiguousInputWarnings.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../../study/stack/estimateStack.js";
import { listDefaultsUsedByStack } from "../../study/stack/notesAndWarnings.js";
import {
  describeResources,
  listPoolNotes,
  listPoolWarnings,
  listUnmodeledPoolEffects,
} from "../../study/stack/pools/poolNotes.js";
import { summarizeHostFailures } from "../../study/stack/pools/poolResult.js";
import type { PlanRequest } from "../planRequest.js";
import { parseStackPlanRequest } from "../stack/stackPlanRequest.js";
import { evaluatePoolSize, withPoolHosts } from "./evaluatePoolSize.js";

/** Sizes each pool of a stack: compares N+0, N+1, N+2… by cost, downtime and targets, and recommends one. */
export function planPoolCapacity(request: PlanRequest): PoolCapacityResult | InvalidInputResult {
  const parsed = parseStackPlanRequest(request);
  if ("problems" in parsed) return parsed;
  const { today, problemAt } = parsed;
  const { scenario, stack } = today;
  if (!stack.pools) {
    const message = "has no pools to size; add stack.pools, or use hasim plan to size the clusters of a stack";
    return { problems: [problemAt({ path: ["stack"], message, at: "key" })] };
  }
  const sized = stack.pools.map((_, index) => sizePool(today, index));
  const recommended = sized.reduce((all, { sizing }, i) => withPoolHosts(all, i, sizing.recommendation.hosts), stack);
  return {
    formatVersion: "1.0",
    scenario: scenario.title,
    currency: scenario.prices.currency,
    targets: sized[0]!.targets,
    pools: sized.map(({ sizing }) => sizing),
    assessment: createStackEstimator()({ ...today, stack: recommended }).assess(),
    warnings: [...listAmbiguousInputWarnings(scenario), ...listPoolWarnings(stack)],
    notes: flattenAndDropFalsy(
      listPoolNotes(stack),
      listUnmodeledPoolEffects(stack).map((text) => `Not modeled for ${text}.`),
      scenario.slaCredit && "SLA credits are not included in the costs.",
    ),
    assumptions: listDefaultsUsedByStack(today),
  };
}

/** The numbers of spares that are always compared, and the most that are tried one by one. */
const SPARES = { shown: 3, searched: 30 } as const;
/** Downtime within this ratio of the least counts as nearly the least. */
const NEARLY_LEAST = 1.1;
/** The search ends when one more host shortens no service's downtime by more than this ratio. */
const NO_GAIN = 1.001;

function sizePool(today: ServiceStackWithDesigns, index: number): { sizing: PoolSizing; targets: number } {
  const { stack } = today;
  const { name, pool, isSized } = stack.pools![index]!;
  const minimumHosts = countHostsNeeded(pool);
  const evaluate = memoize((hosts: number) => evaluatePoolSize(today, index, hosts));
  const getSize = (hosts: number): PoolSize => evaluate(hosts).size;
  const fewest = Math.max(minimumHosts, pool.sites.length);
  const { targets } = evaluate(fewest);
  const counts = new Set(isSized ? [pool.hosts] : []);
  const listSizes = () => [...counts].sort((a, b) => a - b).map(getSize);
  /** Adds sizes from `first` up, until one more host changes nothing or is no longer the best choice. */
  const search = (first: number, atLeast: number): void => {
    for (const hosts of range(SPARES.searched, first).filter((count) => count <= MAX_POOL_HOSTS)) {
      counts.add(hosts);
      if (hosts < first + atLeast) continue;
      const best = chooseSize(listSizes(), targets);
      const now = listDowntimes(getSize(hosts));
      const hasGained = listDowntimes(getSize(hosts - 1)).some((down, i) => down > NO_GAIN * now[i]!);
      if (!hasGained || (best.hosts < hosts && best.missed.length === 0)) return;
    }
  };
  search(fewest, SPARES.shown);
  // Surviving the loss of a site takes many more hosts at once.
  const sites = pool.sites.length;
  if (sites > 1) search(Math.ceil((minimumHosts * sites) / (sites - 1)), 1);
  const sizes = listSizes();
  const { hosts, spares, cost } = chooseSize(sizes, targets);
  const members = listPoolMembers(stack, index);
  const tiers = [...groupBy(members.keys(), (workload) => pool.workloads[workload]!.priority)]
    .sort(([a], [b]) => b - a)
    .map(([priority, workloads]) => ({
      priority,
      services: unique(workloads.map((w) => stack.members[members[w]!]!.name)),
    }));
  const each = describeResources(pool.capacity);
  return {
    targets,
    sizing: {
      name,
      understood: `${formatCountWithNoun(members.length, "service")} on hosts${each.length > 0 ? ` of ${joinWithAnd(each)}` : ""}`,
      minimumHosts,
      currentHosts: isSized ? pool.hosts : null,
      recommendation: { hosts, spares, basis: targets > 0 ? "targets" : cost.downtime === null ? "downtime" : "cost" },
      ...summarizeHostFailures(withPoolHosts(stack, index, hosts).pools![index]!),
      tiers,
      sizes,
    },
  };
}

const listDowntimes = ({ services }: PoolSize): number[] =>
  Object.values(services).map(({ downtimePerYear }) => downtimePerYear);

/** @param sizes from the smallest up. */
function chooseSize(sizes: readonly PoolSize[], targets: number): PoolSize {
  const fewestMissed = Math.min(...sizes.map(({ missed }) => missed.length));
  const eligible = sizes.filter(({ missed }) => missed.length === fewestMissed);
  if (eligible[0]!.cost.downtime !== null || (targets > 0 && fewestMissed === 0))
    return minBy(eligible, ({ cost }) => cost.total);
  // Without a price of downtime, the cheapest size would be the worst, unless it meets the targets.
  const least = listDowntimes(sizes.at(-1)!);
  const isNearlyBest = (size: PoolSize) => listDowntimes(size).every((down, i) => down <= NEARLY_LEAST * least[i]! + 1);
  return eligible.find(isNearlyBest) ?? eligible.at(-1)!;
}
