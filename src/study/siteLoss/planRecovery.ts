import type { ClusterDesign } from "../../architectures/architecture.js";
import { findRestoredAge, type RestoreSource } from "../../cluster/backupSchedule.js";
import { restoreDistributionWithRetry } from "../../cluster/repair/restoreRetry.js";
import { findRestoreTime, type PlainRestore } from "../../cluster/restoreFromCopy.js";
import type { SiteRecoverySpec } from "../../cluster/siteRecovery/recoverySpec.js";
import {
  buildStartStep,
  keepsReplica,
  type LostPlace,
  listRecoverySteps,
  type NewServers,
} from "../../cluster/siteRecovery/recoveryStrategy.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { SiteLossOutcome } from "../../objectives/siteLoss/siteLossOutcome.js";
import { getIncidentShare } from "../../objectives/verdict.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { countStores, findBackupAfterLoss, findSlowLink } from "./recoveryLink.js";
import { countRecoveryNodes } from "./recoveryNodes.js";

/** A scenario and its design. */
export interface SiteLossSubject {
  readonly scenario: Scenario;
  readonly design: ClusterDesign;
}

/** What happens between the loss of a site and the return of its service. */
export type RecoveryPhases = Pick<SiteRecoverySpec, "detect" | "declare" | "steps" | "manual">;

/** How a design's recovery strategy brings it back. */
export interface PlannedRecovery
  extends Pick<SiteLossOutcome, "strategy" | "place" | "isAutomatic" | "slowLink" | "newServers"> {
  /** The last step starts the service, as a failover within the cluster does. */
  readonly phases: RecoveryPhases;
  /** The lag of a replica, or the greatest age of a backup in seconds; null if all data is lost. */
  readonly loses: Distribution | number | null;
  /** The backup that is restored, if any. */
  readonly source?: RestoreSource | undefined;
}

/** Returns the widest place whose loss the targets cover, or else the site, which in a cloud is a region. */
export const findWidestLostPlace = ({ objectives, prices }: Scenario): LostPlace =>
  objectives.lostPlaces?.[0] ?? (prices.name === "cloud" ? "region" : "site");

/** Returns the place whose loss the targets cover, or else the total cost counts; undefined if there is none. */
export const findCountedLoss = (scenario: Scenario): LostPlace | undefined =>
  scenario.objectives.lostPlaces?.length || scenario.countsSiteLoss ? findWidestLostPlace(scenario) : undefined;

/** Whether a scenario has a recovery strategy or a site whose loss is judged apart, or counts the loss of a place. */
export const asksAboutSiteLoss = (scenario: Scenario): boolean =>
  findCountedLoss(scenario) !== undefined ||
  scenario.siteLoss.recovery.isStated ||
  scenario.spec.sites?.some(({ lossDetection }) => lossDetection) === true;

/** Whether a design keeps a backup that a recovery could restore. A stated strategy pays for one. */
export const hasBackup = ({ scenario, design }: SiteLossSubject): boolean =>
  scenario.spec.backup.isKept === true || design.buys.backup || scenario.siteLoss.recovery.isStated;

/** Works out the steps and the data loss of a design's recovery strategy, for the loss of a place with all its nodes. */
export function planRecovery(subject: SiteLossSubject, lostPlace: LostPlace): PlannedRecovery {
  const { scenario } = subject;
  const { recovery } = scenario.siteLoss;
  const { strategy, place, automatic, lag, detect, declare, manual } = recovery;
  const { backup, takeover } = scenario.spec;
  const hasData = scenario.state === "stateful";
  const { design } = subject;
  const source =
    hasData && hasBackup(subject) && strategy === "restore"
      ? findBackupAfterLoss(scenario, design, lostPlace)
      : undefined;
  const sendsCopy = keepsReplica(strategy) || source !== undefined;
  const slowLink = sendsCopy ? findSlowLink(scenario, design, source) : undefined;
  const age = source ? findRestoredAge(source, getIncidentShare(scenario.objectives.compliance)) : 0;
  const hasCopy = !hasData || (sendsCopy && slowLink?.delay !== null && Number.isFinite(age));
  const offered = hasCopy ? recovery.newServers : recovery.newServersWithoutCopy;
  // The next zone is in a region that is set up already.
  const newServers = lostPlace === "zone" && offered?.from === "region" ? undefined : offered;
  // The services of a design share the link.
  const speed =
    source?.side === "off-site" && backup.link ? backup.link.speed / countStores(scenario, design) : undefined;
  const restore = (plain: PlainRestore): Distribution => findRestoreTime(plain, backup, { source: source!, speed });
  const own = recovery.steps.map((step) =>
    speed && step.name === "restore" ? { ...step, takes: restore({ time: step.takes, isStated: true }) } : step,
  );
  const steps = listRecoverySteps(
    { ...recovery, newServers, steps: own },
    {
      restore: source && hasCopy ? restoreDistributionWithRetry(restore(backup.plainRestore!), backup) : undefined,
      servingNodes: countRecoveryNodes(subject),
    },
  );
  const phases = { detect, declare, manual, steps: [...steps, buildStartStep(takeover.law)] };
  if (!hasCopy)
    return { strategy: "none", place: null, isAutomatic: false, phases, loses: null, ...(slowLink && { slowLink }) };
  const loses = hasData ? (lag ? addLinkDelay(lag, slowLink?.delay) : age) : 0;
  return {
    strategy: strategy === "none" ? "restore" : strategy,
    place,
    isAutomatic: automatic,
    phases,
    loses,
    source,
    ...(newServers && { newServers: summarizeNewServers(newServers) }),
    ...(slowLink && { slowLink }),
  };
}

const summarizeNewServers = ({ leadTime, ...rest }: NewServers) => ({ ...rest, meanTime: leadTime.mean });

/** Returns the lag of a replica at the moment when it is furthest behind on its link. */
export const addLinkDelay = (lag: Distribution, delay: number | null | undefined): Distribution =>
  delay ? shiftDistribution({ by: delay, distribution: lag }) : lag;

/** Returns the time from a loss until the nodes run at the place of recovery, and only the service has to start. */
export function sumTimeUntilNodesRun({ detect, declare, steps, manual }: RecoveryPhases): Distribution {
  const times = steps.slice(0, -1).map(({ takes, success, rush = success }) => {
    if (rush === 1) return takes;
    const byOperator = sumDistributions([takes, manual]);
    const parts = [
      { weight: rush, distribution: takes },
      { weight: 1 - rush, distribution: byOperator },
    ];
    return rush === 0 ? byOperator : mixture({ parts });
  });
  return sumDistributions([detect, declare, ...times]);
}
