import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { advice, forTerminal, type Message, say, setFlag } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { PoolCapacityResult, PoolSize, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { formatTargetName } from "../format/labels.js";
import { formatServiceNames, formatSpares } from "../stack/poolsTable.js";
import { describeOutOfReach, describeUnmetBudget, formatPurchaseHeadline } from "./purchaseText.js";

/** States how many hosts each pool needs. The answer, the details and the report open with it. */
export const concludePools = (result: PoolCapacityResult): Message[] =>
  result.pools
    .flatMap((pool) =>
      flattenAndDropFalsy(
        `Pool ${pool.name} needs ${formatCountWithNoun(pool.recommendation.hosts, "host")} (${formatSpares(pool.recommendation.spares)})${describeChange(pool)}.`,
        isExplainedInConclusion(result, pool) && joinMessages(explainPoolSize(result, pool)),
        pool.purchase &&
          (hasOwnPurchase(pool) || pool.purchase.orders.length > 0) &&
          `${formatPurchaseHeadline(pool.purchase)}.`,
      ),
    )
    .concat(describeUnmetBudget(result.budget) ?? []);

/** Of several pools, the conclusion explains only those that miss a target. */
export const isExplainedInConclusion = ({ pools }: PoolCapacityResult, pool: PoolSizing): boolean =>
  pools.length === 1 || getRecommendedSize(pool).missed.length > 0;

export const getRecommendedSize = ({ sizes, recommendation }: PoolSizing): PoolSize =>
  sizes.find(({ hosts }) => hosts === recommendation.hosts)!;

function describeChange({ recommendation, currentHosts }: PoolSizing): string {
  const change = recommendation.hosts - (currentHosts ?? recommendation.hosts);
  return change === 0 ? "" : `, ${Math.abs(change)} ${change > 0 ? "more" : "fewer"} than now`;
}

export const nameSize = ({ spares }: PoolSize): string => formatSpares(spares);

/** Whether there is a quote or growth. Otherwise the table of sizes says all about what to order. */
export const hasOwnPurchase = ({ purchase }: PoolSizing): boolean =>
  purchase !== undefined && (purchase.growth > 0 || purchase.billOfMaterials.every(({ kind }) => kind !== "other"));

export function describeMissed({ missed }: PoolSize): string {
  const owners = formatServiceNames([...new Set(missed.map(({ service }) => service ?? "the stack"))]);
  const kinds = joinWithAnd([...new Set(missed.map(({ objective }) => formatTargetName(objective)))]);
  return `the ${kinds} target${missed.length > 1 ? "s" : ""} of ${owners}`;
}

/** What the rules that can decide a size ensure. */
const RULES: Partial<Record<PurchasePlan["basis"], Message>> = {
  spare: say`runs everything while a host has failed or is patched${advice` (to go without, ${setFlag("--spares", "0")})`}`,
  waived: "runs everything while no host is down",
  quorum: "keeps its quorum and runs everything while a host is down",
  ceiling: say`stays within ${forTerminal("--max-utilization", "the limit on utilization")}`,
  zone: "runs everything after the loss of a zone",
};

/** Says why a pool is larger than a size with a lower total cost. */
function explainCostlierSize(pool: PoolSizing, cheaper: PoolSize): Message[] {
  const { basis, hostsForGrowth } = pool.purchase;
  const size = getRecommendedSize(pool);
  const best = nameSize(size);
  const rule =
    basis === "spare" && size.toleratedFailures > 1
      ? `runs everything while ${size.toleratedFailures} hosts are down`
      : RULES[basis];
  return [
    hostsForGrowth > 0
      ? `${best} leaves room for growth until more hosts could arrive.`
      : rule
        ? say`${best} is the smallest size that ${rule}.`
        : `${best} has the lowest total cost of the sizes with the required spares and headroom.`,
    `${nameSize(cheaper)} has a lower total cost, but lacks that room.`,
  ];
}

/** Says why a pool has its recommended size, or what keeps every size from meeting the targets. */
export function explainPoolSize({ targets, outOfReach, budget }: PoolCapacityResult, pool: PoolSizing): Message[] {
  const { recommendation } = pool;
  const best = getRecommendedSize(pool);
  const isPriced = best.cost.downtime !== null;
  const allTargets = targets > 1 ? "all targets" : "the target";
  if (recommendation.isMinimum && best.missed.length === 0)
    return [
      `${nameSize(best)} is the smallest size that the pool's minHosts allows${targets > 0 ? `, and meets ${allTargets}` : ""}.`,
    ];
  const cheaper = pool.sizes.find(({ hosts }) => hosts === recommendation.cheaperHosts);
  if (cheaper && best.missed.length === 0) return explainCostlierSize(pool, cheaper);
  if (isPriced && budget?.verdict === "missed" && best.missed.length === 0)
    return [
      `${nameSize(best)} is the smallest size with the required spares and headroom${targets > 0 ? ` that meets ${allTargets}` : ""}.`,
    ];
  const rule = isPriced ? undefined : RULES[pool.purchase?.basis];
  const within = budget ? " that the budget allows" : "";
  const verdicts: Record<PoolSizing["recommendation"]["basis"], Message> = {
    targets:
      best.missed.length > 0
        ? say`${outOfReach ? describeOutOfReach(outOfReach, describeMissed(best)) : `No number of hosts meets ${describeMissed(best)}.`} ${nameSize(best)} gets nearly as close as any size.`
        : `${nameSize(best)} ${isPriced ? `meets ${allTargets} at the lowest total cost${within}` : `${rule ? "meets" : "is the smallest size that meets"} ${allTargets}`}.`,
    cost: `${nameSize(best)} has the lowest total cost of hosts and downtime${within}.`,
    downtime: `Beyond ${nameSize(best)}, more hosts hardly reduce downtime. To weigh hosts against downtime, give the services objectives or a downtimeCost.`,
  };
  return flattenAndDropFalsy(
    rule && say`${nameSize(best)} is the smallest size that ${rule}.`,
    !(rule && recommendation.basis === "downtime") && verdicts[recommendation.basis],
  );
}
