import { findBacklog, readStatedLinkSpeed } from "../../cluster/linkLoad.js";
import { siteRecoverySection } from "../../cluster/siteRecovery/recoverySection.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { memoize } from "../../kernel/memoize.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { SectionFields } from "../../scenario/scenarioFields.js";
import { listFailingHomes } from "../../study/siteLoss/addStandby.js";
import { describeLinkLoad } from "../../study/siteLoss/recoveryLink.js";
import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listPlacesHolding } from "../../study/stack/stackSiteLoss.js";
import { listServiceEntries } from "../stack/evaluateChanges.js";
import type { StackChange } from "../stack/stackChange.js";
import type { ParsedStackPlanRequest } from "../stack/stackPlanRequest.js";
import { canRunTwice } from "./tierReplicas.js";

const LABELS: Readonly<Record<TierStrategy, string>> = {
  restore: "restore at the place of recovery",
  "pilot-light": "failover to its replica",
  "warm-standby": "failover to its standby",
  "hot-standby": "failover to its standby",
};

/**
 * Lists the changes that let the place of recovery take over from a dead single server. They cost nothing, because the
 * recovery pays for that place, and gives the service the strategy that the change names.
 * @param today the recovery of today's stack, with a tier for each service.
 * @param stated the `recovery:` section that the flags give.
 * @param recoverAll plans the recovery with one strategy for all services.
 */
export function listMoveChanges(
  { today: query }: ParsedStackPlanRequest,
  today: SiteRecovery,
  stated: SectionFields<"recovery">,
  recoverAll: (strategy: TierStrategy) => SiteRecovery,
): StackChange[] {
  const { place, lostPlace } = today;
  const recover = memoize(recoverAll);
  return listServiceEntries(query).flatMap(({ name, members: [member] }) => {
    const { own, runsTwice } = query.stack.members[member]!;
    if (own?.kind !== "cluster" || own.pool !== undefined || place === "new-hardware") return [];
    const { spec, siteLoss, state } = own.scenario;
    if (spec.nodes > 1 || siteLoss.recovery.isStated || listPlacesHolding(query, member, lostPlace).length === 0)
      return [];
    // A move would also change the outages of a zone or site that the server shares with other services.
    if (listFailingHomes(own.scenario).length > 0) return [];
    const usual: TierStrategy[] = ["restore", ...(state === "stateful" ? (["pilot-light"] as const) : [])];
    const strategies = stated.strategy
      ? [today.tiers.find((tier) => tier.name === name)!.strategy as TierStrategy]
      : [
          ...usual,
          ...(canRunTwice({ stated: siteRecoverySection.schema.parse(stated).replica }, { runsTwice })
            ? (["warm-standby"] as const)
            : []),
        ];
    // The model of the service adds the wait of its own writes for a stated link.
    const speed = readStatedLinkSpeed(own.scenario);
    const ownBacklog = speed ? findBacklog(describeLinkLoad(own.scenario, query.clusters[member]!.design), speed) : 0;
    return strategies.flatMap((strategy): StackChange[] => {
      const hasLag = keepsReplica(strategy) && state === "stateful";
      const { dataLoss: lag, replica }: Partial<RecoveredTier> = hasLag
        ? recover(strategy).tiers.find((tier) => tier.name === name)!
        : {};
      if (lag === null) return [];
      const recovery = {
        ...stated,
        strategy,
        place,
        ...(replica && { replica }),
        ...(lag !== undefined && { lag: `${formatForInput(Math.ceil(1000 * Math.max(0, lag - ownBacklog)) / 1000)}s` }),
      };
      const label = LABELS[strategy];
      // Every design writes `nodes`, so a plan buys either one of those or this.
      const patch = { change: { [name]: { nodes: 1, recovery } } };
      const notes =
        strategy === "restore" && state === "stateful" ? ["It loses the writes since the latest backup."] : [];
      return [{ id: `${name}: ${label}`, subject: name, label, source: "planner", price: 0, notes, patch }];
    });
  });
}
