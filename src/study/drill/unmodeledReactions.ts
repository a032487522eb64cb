import { isDomainWithin } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { Place } from "../../cluster/failureDomains/place.js";
import type { InjectedFaultKind } from "../../cluster/faultInjection/injectedFault.js";
import type { PartitionKind } from "../../cluster/network/partitionKindsAndSides.js";
import { CLIENT_PATH_CHECKERS, getGrayFailureRules } from "../../platforms/clusterRules/grayFailures.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { getPlatform, type PlatformName } from "../../platforms/registry.js";
import type { ChaosExperimentSpec, ExperimentFault } from "../../scenario/drill/experimentSpec.js";
import type { DrillThresholdMetric } from "../../scenario/drill/passThresholds.js";
import type { ResolvedPlatform, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findDemotionRule } from "../platform/isolatedWrites.js";
import { describePartialPartitions } from "../platform/platformPartitionBehavior.js";
import { PLATFORM_FAULT, treatsPartitionAsNodeLoss } from "./injectedFaults.js";

/** How much of a platform's reaction to a fault is modeled: all of it, its timing but not who writes, or nothing. */
type ReactionCoverage = "full" | "timing" | "none";

interface FaultKindAndShape {
  readonly kind: InjectedFaultKind;
  readonly shape?: PartitionKind | undefined;
}

/** Returns how much of a platform's reaction to an injected fault is modeled. */
function getReactionCoverage(
  name: PlatformName,
  settings: object,
  nodes: number,
  { kind, shape = "split" }: FaultKindAndShape,
): ReactionCoverage {
  const hasGrayRules = getGrayFailureRules(name, settings) !== undefined;
  const fault = PLATFORM_FAULT[kind];
  const cut = getPartitionServingRules(name, settings, nodes).limitation ? "timing" : "full";
  if (kind === "clientCut" && CLIENT_PATH_CHECKERS.includes(name)) return "full";
  if (kind === "slow" || kind === "clientCut") return hasGrayRules ? "full" : "none";
  if (fault === undefined || shape === "one-way") return hasGrayRules ? cut : "none";
  if (shape !== "split" || !getPlatform(name).faults.includes(fault)) return "none";
  return kind === "partition" ? cut : "full";
}

/** A fault of an experiment to which the platform's reaction is not modeled, or only in part. */
interface UnmodeledReaction {
  readonly coverage: Exclude<ReactionCoverage, "full">;
  /** Absent if the platform's partition behavior gives the warning. */
  readonly warning?: string;
}

/** Lists what an experiment's faults would do on the scenario's platform that is not modeled. */
export function listUnmodeledReactions(scenario: Scenario, { faults }: ChaosExperimentSpec): UnmodeledReaction[] {
  const { platform, spec } = scenario;
  if (spec.nodes < 2) return [];
  return faults.flatMap(
    (fault) =>
      findUnmodeledVotes(scenario, fault) ??
      (platform &&
        (findUnmodeled(scenario, platform, fault) ?? findUnmodeledReturn(scenario, platform, fault, faults.length))) ??
      [],
  );
}

/** Checks whether a fault on the nodes of some failure domains leaves out votes or storage in them that could decide. */
export function holdsNeededVotes({ spec }: Scenario, { cutDomains = [] }: ExperimentFault): boolean {
  const { sites = [], quorum, requiredNodes } = spec;
  const { coordinators, outsideVoters } = requiredNodes ?? {};
  const isCut = ({ domain }: Place) => cutDomains.some((cut) => isDomainWithin(sites, domain, cut));
  const cutsCoordinators = coordinators && coordinators.places.filter(isCut).length > coordinators.spare;
  return Boolean(
    isCut(quorum?.witness ?? {}) || isCut(spec.storage ?? {}) || outsideVoters?.places.some(isCut) || cutsCoordinators,
  );
}

function findUnmodeledVotes(scenario: Scenario, fault: ExperimentFault): UnmodeledReaction | undefined {
  const hasNoNodes = (domain: number) => scenario.spec.sites![domain]!.first === scenario.spec.sites![domain]!.end;
  const cutsOnlyNodes = treatsPartitionAsNodeLoss(scenario) || fault.cutDomains?.some(hasNoNodes);
  if (fault.kind !== "partition" || !cutsOnlyNodes || !holdsNeededVotes(scenario, fault)) return undefined;
  const warning =
    "this partition cuts off only nodes, and not the witness, the coordinators or the storage in its failure domains. A zoneDown fault takes those down too";
  return { coverage: "none", warning };
}

/** Checks for a freeze that may end after its node has been replaced as the primary, with unknown consequences. */
function findUnmodeledReturn(
  scenario: Scenario,
  { name, settings }: ResolvedPlatform,
  { kind, whom, lasts }: ExperimentFault,
  faultCount: number,
): UnmodeledReaction | undefined {
  const rule = findDemotionRule(scenario);
  if (kind !== "freeze" || lasts === undefined || rule?.by !== "unknown") return undefined;
  const { timeout = 0, heartbeat = 0 } = getGrayFailureRules(name, settings) ?? {};
  const missesPrimary = typeof whom === "string" ? whom.startsWith("spare") : faultCount === 1 && !whom.includes(0);
  if (missesPrimary || lasts < timeout - heartbeat) return undefined;
  const warning = `a frozen ${formatPlatformName(name)} primary that resumes after a failover may accept writes that are then lost. That depends on ${rule.dependsOn}, which is not modeled`;
  return { coverage: "timing", warning };
}

function findUnmodeled(
  scenario: Scenario,
  { name, settings }: ResolvedPlatform,
  { kind, whom, detection, shape: given = "split" }: ExperimentFault,
): UnmodeledReaction | undefined {
  const shape = whom === "majorities-ring" ? "ring" : given;
  const coverage = getReactionCoverage(name, settings, scenario.spec.nodes, { kind, shape });
  const label = formatPlatformName(name);
  const losesNodes = treatsPartitionAsNodeLoss(scenario);
  const isGray = PLATFORM_FAULT[kind] === undefined;
  const uncovered = `the ${label} model does not cover the "${kind}" fault`;
  if (isGray && (coverage === "none" || losesNodes)) {
    const warning = `${uncovered}${coverage === "none" ? "" : ` in the ${scenario.architecture} architecture`}. Here it affects requests but never causes a failover, although it might in a real ${label} cluster`;
    return { coverage: "none", warning };
  }
  if (shape !== "split" && (coverage === "none" || losesNodes))
    return { coverage: "none", warning: describePartialPartitions(name, [shape]) };
  if (coverage === "none") {
    // A fault with its own detection time asks for the scenario's times.
    if (detection && kind !== "partition") return undefined;
    return { coverage, warning: `${uncovered}, so detection and failover use the scenario's times instead` };
  }
  if (kind === "partition" && losesNodes) {
    const warning = `the ${scenario.architecture} architecture treats a partitioned node as failed, with the failover times of ${label}. Split brain is not modeled`;
    return { coverage: "timing", warning };
  }
  return coverage === "timing" ? { coverage } : undefined;
}

/** Returns whether a metric depends only on reactions that are modeled. */
export const isMetricModeled = (metric: DrillThresholdMetric, unmodeled: readonly UnmodeledReaction[]): boolean =>
  unmodeled.every(({ coverage }) => coverage === "timing" && metric !== "splitBrain" && metric !== "dataLoss");
