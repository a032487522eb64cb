import { RECOVERY_STRATEGIES } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { meetsTarget } from "../../objectives/failures/judgeFailures.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";

/** A link that no RPO depends on is enough while the changes take at most this share of it. */
const MAX_LINK_USE = 0.8;

const BY_PROTECTION: readonly string[] = [...RECOVERY_STRATEGIES, "stretched", "multi-site"];

/** It is 0 for a restore, and rises with the protection. */
const rankStrategy = ({ strategy }: RecoveredTier): number =>
  BY_PROTECTION.indexOf(strategy) - BY_PROTECTION.indexOf("restore");

/** A tier of a plan, and the tier that some of its systems have in the plan for another reading. */
interface TierPair {
  readonly planned: RecoveredTier | undefined;
  readonly needed: RecoveredTier;
  /** The name of one such system. */
  readonly system: string;
}

/** Pairs the tiers of two plans by their systems. A system that only the other has would join the tier of the same name. */
export function pairTiers(plan: SiteRecovery, other: SiteRecovery): TierPair[] {
  const steps = groupBy(plan.runbook, ({ name }) => name);
  const moves = other.runbook.map(({ name, tier }) => {
    const own = steps.get(name)?.map((step) => step.tier) ?? [tier];
    return { system: name, from: own.includes(tier) ? tier : own[0]!, to: tier };
  });
  return [...groupBy(moves, ({ from, to }) => JSON.stringify([from, to])).values()].map(([{ system, from, to }]) => ({
    planned: plan.tiers.find(({ name }) => name === from),
    needed: other.tiers.find(({ name }) => name === to)!,
    system,
  }));
}

function isProtected({ planned, needed }: TierPair): boolean {
  if (!planned) return rankStrategy(needed) === 0 && !needed.backsUpMoreOften && needed.verdict !== "missed";
  if (rankStrategy(needed) > rankStrategy(planned)) return false;
  if (planned.verdict === "met" && (needed.verdict ?? "met") !== "met") return false;
  const never = Number.POSITIVE_INFINITY;
  if (planned.rto !== needed.rto || planned.rpo !== needed.rpo)
    return (
      meetsTarget(planned.recoveryTime, needed.rto ?? undefined) &&
      meetsTarget(planned.dataLoss, needed.rpo ?? undefined)
    );
  return (
    rankStrategy(needed) < rankStrategy(planned) ||
    (needed.replica === planned.replica &&
      (needed.backupInterval ?? never) >= (planned.backupInterval ?? never) &&
      (needed.newLogInterval ?? never) >= (planned.newLogInterval ?? never))
  );
}

/** Whether what all tiers share suffices: the place, its hosts, the link, the rule to decide and the clean copy. */
function doSharedPartsHold(plan: SiteRecovery, other: SiteRecovery): boolean {
  const isLinkEnough =
    other.link.bitsPerSecond <= plan.link.bitsPerSecond ||
    (other.tiers.every((tier) => tier.rpo === null && rankStrategy(tier) === 0) &&
      other.link.averageBitsPerSecond <= MAX_LINK_USE * plan.link.bitsPerSecond);
  const coversSite = plan.survive?.includes("site") !== false;
  return (
    (!coversSite || (isLinkEnough && other.place === plan.place)) &&
    (!coversSite || plan.place !== "second-site" || other.hosts <= plan.hosts) &&
    (other.fastDecisionTime === null || plan.fastDecisionTime !== null) &&
    (other.ransomware?.changes ?? []).every((change) => plan.ransomware?.changes.includes(change))
  );
}

/** Lists the tiers of a plan whose protection does not suffice for what another plan was made for. Undefined if the plan holds. */
export function listFailingTiers(plan: SiteRecovery, other: SiteRecovery): string[] | undefined {
  const failing = pairTiers(plan, other).filter((pair) => !isProtected(pair));
  if (failing[0]) return unique(failing.flatMap(({ planned }) => planned?.name ?? []));
  const holds = doSharedPartsHold(plan, other) && (plan.verdict !== "met" || other.verdict === "met");
  return holds ? undefined : plan.tiers.map(({ name }) => name);
}
