import { findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../cluster/architectureTraits.js";
import { type FailureDomainKind, listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { SiteRecoverySpec } from "../../cluster/siteRecovery/recoverySpec.js";
import { isPlacePrepared, type LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { backupRecoveryPointAge } from "../../objectives/dataLoss/recoveryPointAge.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findWidestLostPlace, planRecovery, type RecoveryPhases, type SiteLossSubject } from "./planRecovery.js";

/** A place of recovery that a design pays for, whether its architecture or its recovery strategy provides it. */
export interface Standby extends Pick<SiteRecoverySpec, "automatic" | "failback"> {
  readonly phases: RecoveryPhases;
  /** The widest kind of failure domain that it does not share with the primary site. */
  readonly separatedBy: FailureDomainKind;
  /** The index of the failure domain that holds the backup which it restores, if any does. */
  readonly copyDomain?: number | undefined;
  /** The mean seconds of writes that a move there loses. */
  readonly meanDataLoss: number;
}

/** Returns the place of recovery of a design; undefined if it has none that is prepared and can take over. */
export function findStandby(subject: SiteLossSubject, survived?: LostPlace): Standby | undefined {
  const { scenario } = subject;
  const { spec, siteLoss, architecture, state } = scenario;
  if (spec.recovery) {
    const { automatic, failback } = spec.recovery;
    const separatedBy = listSitesWithNodes(spec.sites!)[0]!.kind;
    const meanDataLoss = state === "stateful" ? (spec.replication?.lag?.mean ?? 0) : 0;
    return { phases: spec.recovery, automatic, failback, separatedBy, meanDataLoss };
  }
  if (!isPlacePrepared(siteLoss.recovery)) return undefined;
  const traits = findArchitecture(architecture)!;
  if (isMultiSiteArchitecture(traits) || runsSingleJob(traits)) return undefined;
  const { phases, loses, isAutomatic, source } = planRecovery(subject, findWidestLostPlace(scenario));
  if (loses === null) return undefined;
  return {
    phases,
    automatic: isAutomatic,
    failback: siteLoss.recovery.failback,
    separatedBy: staysInRegion(scenario, survived) ? "zone" : "site",
    copyDomain: source?.domain,
    meanDataLoss: typeof loses === "number" ? loses && backupRecoveryPointAge(source!).mean : loses.mean,
  };
}

/** Whether the place of recovery is another zone of the same cloud region, which shares its network. */
export const staysInRegion = (
  { prices, objectives, recoversInOtherRegion }: Pick<Scenario, "prices" | "objectives" | "recoversInOtherRegion">,
  survived = objectives.lostPlaces?.[0],
): boolean => prices.name === "cloud" && survived === "zone" && !recoversInOtherRegion;
