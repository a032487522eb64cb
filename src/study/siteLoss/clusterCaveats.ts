import { rebuildsServer } from "../../architectures/architecture.js";
import { findRestoreSourceAfterLoss } from "../../cluster/backupSchedule.js";
import { readStatedLinkSpeed } from "../../cluster/linkLoad.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatPercent } from "../../input/units/fraction.js";
import { listSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { restateAsRecoveryStrategy } from "./asRecoveryStrategy.js";
import { assessSiteLoss } from "./assessSiteLoss.js";
import { findWidestLostPlace, planRecovery, type SiteLossSubject } from "./planRecovery.js";
import {
  findPeakWriteRate,
  STATED_RATE_WARNING,
  UNCONFIRMED_LOSS,
  warnOfAssumedCopy,
  warnOfSlowReplica,
  warnOfWriteLimit,
} from "./recoveryCaveats.js";
import { sizeRecoveryLink } from "./recoveryLink.js";
import { findStandby } from "./standby.js";
import { warnOfUnplacedBackup } from "./unplacedBackup.js";

/** Says what the restores of a design rest on, if it meets a target with them. */
export function warnOfAssumedRestores(subject: SiteLossSubject): ScenarioWarning[] {
  const { scenario, design } = subject;
  const { spec, objectives, state, prices } = scenario;
  if (state === "stateless") return [];
  const [lostPlace] = objectives.lostPlaces ?? [];
  const hasRto = objectives.rto !== undefined;
  const isSiteLost = lostPlace
    ? assessSiteLoss(subject, lostPlace).strategy === "restore"
    : hasRto && spec.recoveryPlace?.restoresBackup === true;
  if (!isSiteLost && !(hasRto && (rebuildsServer(design) || spec.corruption))) return [];
  const source = isSiteLost
    ? planRecovery(subject, findWidestLostPlace(scenario)).source!
    : findRestoreSourceAfterLoss(spec.backup);
  const isSized = prices.items.siteLine && readStatedLinkSpeed(scenario) === undefined;
  const { data, plainRestore } = spec.backup;
  return flattenAndDropFalsy(
    (isSiteLost ? warnOfUnplacedBackup(subject).length === 0 : !plainRestore?.isStated) &&
      warnOfAssumedCopy({
        source,
        isSiteLost,
        sizedSpeed: isSized ? sizeRecoveryLink(scenario, design).bitsPerSecond : undefined,
      }),
    hasRto && !data.isRateAssumed && !plainRestore?.isStated && STATED_RATE_WARNING,
  );
}

/** Names another kind of replica, if that of a scenario cannot meet its RPO for a lost site. */
export function warnOfReplicaKind({ siteLoss, objectives, state }: Scenario): ScenarioWarning[] {
  const [target] = listSiteLossTargets(objectives.rpo, objectives);
  return target && state === "stateful"
    ? warnOfSlowReplica(siteLoss.recovery.replica, siteLoss.lags, target.seconds)
    : [];
}

const hasPilotLight = (scenario: Scenario): boolean =>
  scenario.state !== "stateless" && getSiteLossSpec(scenario).recovery.strategy === "pilot-light";

const getSiteLossSpec = (scenario: Scenario): Scenario["siteLoss"] =>
  (restateAsRecoveryStrategy(scenario)?.scenario ?? scenario).siteLoss;

/** Warns if the replica of a pilot light is of a kind that misses the RPO, or cannot keep up with the writes. */
export const warnOfPilotLight = (subject: SiteLossSubject): ScenarioWarning[] =>
  hasPilotLight(subject.scenario) ? [...warnOfReplicaKind(subject.scenario), ...warnOfBusyReplica(subject)] : [];

/** Warns if a service writes more than the replica of its pilot light takes. */
export function warnOfBusyReplica({ scenario }: SiteLossSubject): ScenarioWarning[] {
  const { writeRate, writePattern } = scenario.spec.backup.data;
  const peak = findPeakWriteRate(writeRate, writePattern);
  if (peak <= scenario.siteLoss.vmWriteLimit || !hasPilotLight(scenario)) return [];
  const { recovery, lags, vmWriteLimit } = getSiteLossSpec(scenario);
  return recovery.replica === "vm" && lags.vm !== undefined
    ? [warnOfWriteLimit("the service", peak, vmWriteLimit, UNCONFIRMED_LOSS)]
    : [];
}

/** Says which success rate a failover to a place of recovery has, for a user who has stated that of a failover. */
export function warnOfRecoverySuccess(subject: SiteLossSubject): ScenarioWarning[] {
  const steps = findStandby(subject)?.phases.steps;
  if (!steps) return [];
  const success = steps.reduce((all, step) => all * step.success, 1);
  const text = say`your failover success applies only within a site. The move to the other site is assumed to work in ${formatPercent(success, 2)} of cases${advice`; change that with ${flag("--set", "recovery.steps.redirect.success=90%")}`}`;
  return [{ code: "assumed-recovery-success", ...toTypedText(text) }];
}
