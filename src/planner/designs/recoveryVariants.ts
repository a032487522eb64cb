import { type Architecture, rebuildsServer } from "../../architectures/architecture.js";
import { findArchitecture } from "../../architectures/registry.js";
import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { siteRecoverySection } from "../../cluster/siteRecovery/recoverySection.js";
import {
  isPlacePrepared,
  type LostPlace,
  STRATEGY_BY_SECOND_SITE,
} from "../../cluster/siteRecovery/recoveryStrategy.js";
import { demandPatternSection } from "../../cluster/workload/demandPatternSection.js";
import { memoize } from "../../kernel/memoize.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { resolveSiteLoss, restateDailyChange } from "../../scenario/siteLoss/resolveSiteLoss.js";
import { sumCostOfClusters } from "../../study/cost/annualCost.js";
import { addStandby, listFailingHomes } from "../../study/siteLoss/addStandby.js";
import { findWidestLostPlace } from "../../study/siteLoss/planRecovery.js";
import { findStandby, staysInRegion } from "../../study/siteLoss/standby.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { listCountedLosses } from "../request/survivedPlace.js";
import { identifyCandidate } from "./candidateNames.js";
import type { DesignChoice } from "./choices/designChoice.js";
import { listRecoveryChoices } from "./choices/recoveryStrategies.js";
import { isArchitectureNamed } from "./designExclusionRules.js";
import { shortenOutageProfile } from "./environment/standbyOutages.js";
import type { PlanCandidate } from "./planCandidate.js";
import { dropRefusals, type Refusal } from "./refusal.js";

/*
 * A recovery strategy changes nothing in the long-run model of a cluster that has a spare. So the variants of such a
 * cluster share its design and its figures, and a plan evaluates L local designs and R strategies instead of L × R
 * combinations. They differ in the outages of the environment, which have a closed form.
 */

/** Returns the purpose of a design, given that of its cluster alone. */
export function addRecoveryToStrategy(
  local: Architecture["strategy"],
  { siteLoss }: Scenario,
): Architecture["strategy"] {
  if (!isPlacePrepared(siteLoss.recovery)) return local;
  return local === "none" || local === "dr" ? "dr" : "ha+dr";
}

const parseRecovery = memoize(
  ({ changes }: DesignChoice) => siteRecoverySection.schema.parse(changes.recovery),
  new WeakMap(),
);

/** Returns a local design with a recovery strategy. */
export function addRecovery(context: ParsedPlanRequest, local: PlanCandidate, recovery: DesignChoice): PlanCandidate {
  const { needs, dataSize, prices } = local.scenario;
  const pattern = demandPatternSection.schema.optional().parse(context.document.pattern);
  const document = {
    ...restateDailyChange(local.scenario.siteLoss),
    recovery: parseRecovery(recovery),
    platform: local.scenario.platform,
    needs,
    dataSize,
    pattern,
  };
  const siteLoss = resolveSiteLoss(document, prices.name === "cloud", context.request.catalog);
  const recoversInOtherRegion = document.recovery.otherRegion;
  const subject = addStandby({
    scenario: { ...local.scenario, siteLoss, recoversInOtherRegion },
    design: local.design,
  });
  const { scenario, design } = subject;
  const { outageProfile, cluster } = local;
  const features = [...local.features, ...recovery.features];
  return {
    ...local,
    ...identifyCandidate(local, features),
    features,
    strategy: addRecoveryToStrategy(local.strategy, scenario),
    scenario,
    design,
    ...(outageProfile && { outageProfile: shortenOutageProfile(context, outageProfile, findStandby(subject)) }),
    ...(cluster && { cluster: addRecovery(context, cluster, recovery) }),
    changes: { ...local.changes, ...recovery.changes },
    // Its price may include practices.
    infrastructure:
      local.infrastructure -
      (local.cluster ?? local).infrastructure +
      sumCostOfClusters(local.copies, scenario, design),
    local,
    recovery,
  };
}

/** Explains why a design in several sites is not what the request's own recovery strategy or place asks for. */
export function explainStatedRecoveryExclusion(
  context: ParsedPlanRequest,
  { scenario, architecture }: PlanCandidate,
): string | undefined {
  const { document } = context;
  const [lostPlace] = listCountedLosses(context);
  if (!lostPlace || document.sites || listOccupiedPlaces(scenario.spec, lostPlace).length === 0) return undefined;
  const { secondSite } = findArchitecture(architecture)!;
  const own = {
    strategy: secondSite && STRATEGY_BY_SECOND_SITE[secondSite],
    place: scenario.prices.name === "cloud" ? "cloud" : "second-site",
  };
  const { strategy, place, replica = "database" } = siteRecoverySection.schema.parse(document.recovery ?? {});
  if (
    replica !== "database" &&
    scenario.state === "stateful" &&
    (secondSite !== "off" || scenario.spec.replication?.stall)
  )
    return "it needs another kind of replica than you have stated";
  const isAsStated = (strategy ?? own.strategy) === own.strategy && (place ?? own.place) === own.place;
  return isAsStated ? undefined : "it does not recover by the strategy or at the place that you have stated";
}

/**
 * Whether a single server of your own may be replaced at another place. A cloud replaces its servers by itself, and a
 * request that lists its architectures has left out those with a standby.
 */
function mayReplaceServerElsewhere({ needs }: ParsedPlanRequest, local: PlanCandidate): boolean {
  const { architecture, scenario, copies } = local;
  const { architectures, maxNodes = Number.POSITIVE_INFINITY } = needs.constraints ?? {};
  const allowsMore = !architectures && needs.sites?.max !== 1 && 2 * copies <= maxNodes;
  return allowsMore && findArchitecture(architecture)!.strategy === "none" && "server" in scenario.prices.items;
}

const WITHOUT_RECOVERY: DesignChoice = { features: [], changes: { recovery: undefined } };

/**
 * Lists a local design with each way to recover elsewhere, the unprepared one first. A place of recovery is an option if
 * the loss of the site counts, if the request states one, and for a single server, which it replaces.
 * @param rebuild builds a variant in full. A strategy changes the model of any cluster whose site has described outages.
 */
export function listRecoveryVariants(
  context: ParsedPlanRequest,
  local: PlanCandidate,
  rebuild: (recovery: DesignChoice) => PlanCandidate | Refusal,
): PlanCandidate[] {
  const { scenario } = local;
  const traits = findArchitecture(local.architecture)!;
  const [lostPlace] = listCountedLosses(context);
  const isStated = isPlacePrepared(scenario.siteLoss.recovery);
  if (!lostPlace && !isStated && !mayReplaceServerElsewhere(context, local)) return [local];
  // Where the targets allow a place in another zone, it competes with one that also outlives the region.
  const mayStayInRegion = staysInRegion(scenario) && lostPlace !== "zone";
  const places: LostPlace[] = mayStayInRegion ? ["region", "zone"] : [lostPlace ?? findWidestLostPlace(scenario)];
  const choices = places.flatMap((place) => listRecoveryChoices(context, traits, local, place));
  if (choices.length === 0) return [local];
  const [bare] = isStated ? dropRefusals([rebuild(WITHOUT_RECOVERY)]) : [local];
  const variants =
    !bare || listFailingHomes(scenario).length > 0
      ? dropRefusals(choices.map(rebuild))
      : choices.map((choice) => addRecovery(context, bare, choice));
  // If the place takes over in place of a rebuild, the spare server is wasted, and a single server does the same.
  const isWasteful = ({ design }: PlanCandidate) => design.buys.needsSpareServer && !rebuildsServer(design);
  const useful = isArchitectureNamed(context, local.architecture)
    ? variants
    : variants.filter((one) => !isWasteful(one));
  // A strategy that the request names is among the variants.
  return isStated && variants.length > 0 ? useful : [local, ...useful];
}

/** Explains why an architecture with a standby site is left out in favor of the same design with a recovery strategy. */
export function explainStandbyDuplicate(
  context: ParsedPlanRequest,
  { scenario: { spec, state }, architecture }: PlanCandidate,
): string | undefined {
  if (!spec.recovery || context.document.sites || isArchitectureNamed(context, architecture)) return undefined;
  const hasOwnReplica = state === "stateful" && (context.document.replication !== undefined || spec.replication?.stall);
  return hasOwnReplica ? undefined : "it is among the options as a recovery strategy of the other designs";
}
