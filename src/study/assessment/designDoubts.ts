// The warnings that deny what a met target would claim, about facts that the model lacks. Such a target is inconclusive.

import { warnOfLateDiscovery } from "../../cluster/disruption/corruptionSection.js";
import type { FailureCause } from "../../cluster/disruption/failureCause.js";
import { type FailureDomainSpec, getCauseOfDomain } from "../../cluster/failureDomains/failureDomainSpec.js";
import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { findCoveringTarget, identifyCause, type RtoRpoObjective } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets, withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { warnOfStorageAcrossSites } from "../dataLoss/assumedStorage.js";
import { warnOfUnknownData } from "../dataLoss/unknownData.js";
import { doesRpoCoverSplitBrain, warnOfUnmodeledSplitBrain } from "../dataLoss/unmodeledSplitBrain.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { warnOfDesignLimit } from "../platform/designLimits.js";
import { canHoldSyncStandbys, findConfirmingStandbys, warnOfLostSyncStandbys } from "../platform/lostSyncStandbys.js";
import { warnOfMissingDataMode } from "../platform/platformDataModes.js";
import { explainUnknownRestart, listEnclosingOutages, warnOfFullStop } from "../platform/platformFullStop.js";
import { warnOfBusyReplica } from "../siteLoss/clusterCaveats.js";
import { listPlacesWithUnplacedBackup, warnOfUnplacedBackup } from "../siteLoss/unplacedBackup.js";
import { COLLAPSE_WARNING_CODE, warnOfUnsafeLoad } from "../workload/loadHeadroom.js";

type Objectives = Scenario["objectives"];

/** A warning that keeps some objectives from being met. They can still be missed. */
export interface DesignDoubt {
  readonly warning: ScenarioWarning;
  /** @param objective its name without a class, such as "rto". */
  denies(objective: string, targets: Objectives): boolean;
  /** If present, it denies only the part of an objective that covers the loss of one of these places. */
  readonly lostPlaces?: readonly LostPlace[];
}

/**
 * Whether a doubt that denies an objective concerns one part of it.
 * @param lostPlace the place whose loss that part judges; undefined for the failures of the cluster.
 */
export const concernsPart = ({ lostPlaces }: DesignDoubt, lostPlace: LostPlace | undefined): boolean =>
  lostPlaces?.some((place) => place === lostPlace) ?? true;

const toDoubts = (warnings: readonly ScenarioWarning[], denies: DesignDoubt["denies"]): DesignDoubt[] =>
  warnings.map((warning) => ({ warning, denies }));

/** The objectives that depend on no failover, by their names in results and in plans. */
const STATIC_OBJECTIVES: readonly string[] = ["p99", "latencyP99", "latency", "overload", "budget"];

const dependsOnFailover = (objective: string): boolean => !STATIC_OBJECTIVES.includes(objective);

const covers = (objective: RtoRpoObjective | undefined, cause: FailureCause): boolean =>
  findCoveringTarget(objective, identifyCause(cause)) !== undefined;

/** Lists the doubts about whether a design can be built as described. They hold whichever fault strikes, and so in a drill too. */
export const listDoubtsOfBuild = (scenario: Scenario): DesignDoubt[] => [
  ...toDoubts([...warnOfDesignLimit(scenario), ...warnOfMissingDataMode(scenario)], dependsOnFailover),
  ...toDoubts(warnOfUnknownData(scenario), (objective) => objective === "rpo"),
  ...toDoubts(
    warnOfStorageAcrossSites(scenario),
    (objective, { lostPlaces = [] }) =>
      objective === "rpo" || (lostPlaces.length > 0 && ["rto", "survive"].includes(objective)),
  ),
];

/** Lists all doubts about a design. They depend on no target, so that a search can keep them. */
export const listDesignDoubts = (subject: ScenarioWithDesign): DesignDoubt[] => [
  ...listDoubtsOfBuild(subject.scenario),
  ...doubtBackupPlace(subject),
  ...doubtRestart(subject.scenario),
  ...doubtSyncStandbys(subject.scenario),
  ...toDoubts(
    warnOfLateDiscovery(subject.scenario.spec),
    (objective, { rpo }) => objective === "rpo" && covers(rpo, "corruption"),
  ),
  ...toDoubts(warnOfBusyReplica(subject), (objective) => objective === "rpo"),
  ...toDoubts(
    warnOfUnmodeledSplitBrain(subject.scenario),
    (objective, targets) =>
      objective === "rpo" && doesRpoCoverSplitBrain({ ...subject.scenario.objectives, ...targets }),
  ),
  ...toDoubts(
    warnOfUnsafeLoad(subject.scenario, subject.design).filter(({ code }) => code === COLLAPSE_WARNING_CODE),
    (objective, targets) => objective === "rto" && covers(withoutSiteLoss(targets).rto, "node"),
  ),
];

/** Denies the targets that cover a lost place, if they rest on a backup whose place is not stated. */
function doubtBackupPlace(subject: ScenarioWithDesign): DesignDoubt[] {
  const lostPlaces = listPlacesWithUnplacedBackup(subject);
  if (lostPlaces.length === 0) return [];
  return toDoubts(warnOfUnplacedBackup(subject), (objective, targets) =>
    objective === "rto" || objective === "rpo"
      ? listSiteLossTargets(targets[objective], targets).length > 0
      : objective === "survive",
  ).map((doubt) => ({ ...doubt, lostPlaces }));
}

/** With another place to recover in, the service does not wait for its nodes to start again. */
function doubtRestart(scenario: Scenario): DesignDoubt[] {
  const { spec } = scenario;
  const causes = listEnclosingOutages(scenario).map(({ kind }) => getCauseOfDomain(kind));
  if (causes.length === 0 || spec.recoveryPlace || !explainUnknownRestart(scenario)) return [];
  return toDoubts(
    warnOfFullStop(scenario, false),
    (objective, targets) => objective === "rto" && causes.some((cause) => covers(withoutSiteLoss(targets).rto, cause)),
  );
}

/** Denies the targets that cover the outage or the loss of a domain that can hold the primary and its synchronous standbys. */
function doubtSyncStandbys(scenario: Scenario): DesignDoubt[] {
  const { spec } = scenario;
  const isExposed = (domain: FailureDomainSpec) => canHoldSyncStandbys(scenario, domain);
  const isExposedPlace = (place: LostPlace) => listOccupiedPlaces(spec, place).some(isExposed);
  return toDoubts(warnOfLostSyncStandbys(scenario), (objective, targets) => {
    const denied = findConfirmingStandbys(scenario)!.whenLost === "stops" ? "rto" : "rpo";
    if (objective === "survive") return denied === "rto" && (targets.lostPlaces ?? []).some(isExposedPlace);
    const failing = spec.sites!.filter((domain) => domain.fails && isExposed(domain));
    if (objective === "availability") return denied === "rto" && failing.length > 0;
    return (
      objective === denied &&
      (listSiteLossTargets(targets[denied], targets).some(({ place }) => isExposedPlace(place)) ||
        failing.some(({ kind }) => covers(withoutSiteLoss(targets)[denied], getCauseOfDomain(kind))))
    );
  });
}

/** Selects the doubts that deny a target. A target is named by its objective, which a class may follow: "rto node". */
export const listDenyingDoubts = (doubts: readonly DesignDoubt[], target: string, targets: Objectives): DesignDoubt[] =>
  doubts.filter(({ denies }) => denies(target.split(" ")[0]!, targets));

/** Whether some doubts deny a target for the loss of a place or, without one, for the failures of the cluster. */
export const isPartDenied = (
  doubts: readonly DesignDoubt[],
  target: string,
  targets: Objectives,
  lostPlace: LostPlace | undefined,
): boolean => listDenyingDoubts(doubts, target, targets).some((doubt) => concernsPart(doubt, lostPlace));
