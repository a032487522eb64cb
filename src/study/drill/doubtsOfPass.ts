// What an experiment leaves out that could only make its result worse. A threshold can then be missed, but not met.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { forTerminal, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ChaosExperimentSpec, ExperimentFault } from "../../scenario/drill/experimentSpec.js";
import type { DrillThreshold } from "../../scenario/drill/passThresholds.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { listDoubtsOfBuild } from "../assessment/designDoubts.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { BEYOND_PLATFORM_WARNING_CODE, explainDesignLimit } from "../platform/designLimits.js";
import { findIsolatedWriteWindow } from "../platform/isolatedWrites.js";
import {
  describeLostSyncStandbys,
  findConfirmingStandbys,
  findShareWithoutSyncStandby,
} from "../platform/lostSyncStandbys.js";
import { warnOfSingleCopy } from "../platform/platformDataModes.js";
import { explainUnknownRestart, FULL_STOP_WARNING_CODE } from "../platform/platformFullStop.js";
import { PLATFORM_UNMODELED_WARNING_CODE } from "../platform/platformPartitionBehavior.js";
import { warnOfUnplacedBackup } from "../siteLoss/unplacedBackup.js";
import { PLATFORM_FAULT } from "./injectedFaults.js";
import { countNodesLostWithPrimary, listHitNodes } from "./nodesLostTogether.js";
import { PROXY_UNMODELED_WARNING_CODE } from "./requestNotes.js";
import { losesWholeSite } from "./siteLossInDrill.js";
import { holdsNeededVotes } from "./unmodeledReactions.js";

/** A reason why some thresholds cannot be met. */
export interface Doubt extends ScenarioWarning {
  concerns(threshold: DrillThreshold): boolean;
}

const concernsService = ({ metric }: DrillThreshold): boolean => !["ttd", "dataLoss", "splitBrain"].includes(metric);
const concernsDataLoss = ({ metric }: DrillThreshold): boolean => metric === "dataLoss";

const createDoubt = (concerns: Doubt["concerns"], text: Message, code = PLATFORM_UNMODELED_WARNING_CODE): Doubt => ({
  concerns,
  code,
  ...toTypedText(text),
});

/** @param stopsAll true if all nodes are down at one time. */
export const listDoubts = (scenario: Scenario, experiment: ChaosExperimentSpec, stopsAll: boolean): Doubt[] =>
  flattenAndDropFalsy(
    stopsAll && doubtRestart(scenario),
    warnOfSingleCopy(scenario).map((warning): Doubt => ({ ...warning, concerns: concernsDataLoss })),
    ...[doubtProxy, doubtPlatformLimit, doubtVotes, doubtSynchronousStandby, doubtStaleStandby].map((find) =>
      find(scenario, experiment),
    ),
  );

function doubtProxy({ spec }: Scenario, { requests }: ChaosExperimentSpec): Doubt | false {
  const settings = requests?.unmodeled ?? spec.requests?.unmodeled ?? [];
  return (
    spec.load !== undefined &&
    settings.length > 0 &&
    createDoubt(
      ({ metric }) => metric === "errorRate" || metric === "latency" || metric === "availability",
      say`the model leaves out the proxy's ${settings.join(", ")}, so thresholds on errors, latency and availability can be missed but not met${forTerminal(". Measure a real drill with --measured, or remove requests.unmodeled if that makes no difference")}`,
      PROXY_UNMODELED_WARNING_CODE,
    )
  );
}

function doubtRestart(scenario: Scenario): Doubt | false {
  const reason = explainUnknownRestart(scenario);
  return reason !== undefined && createDoubt(concernsService, reason, FULL_STOP_WARNING_CODE);
}

function doubtPlatformLimit(scenario: Scenario): Doubt | false {
  const reason = explainDesignLimit(scenario);
  return reason !== undefined && createDoubt(() => true, reason, BEYOND_PLATFORM_WARNING_CODE);
}

const doubtVotes = (scenario: Scenario, { faults }: ChaosExperimentSpec): Doubt | false =>
  faults.some((fault) => fault.kind === "shutdown" && holdsNeededVotes(scenario, fault)) &&
  createDoubt(
    concernsService,
    "a shutdown stops only the nodes of a failure domain, and not the witness, the coordinators or the storage in it. To lose those too, use a zoneDown fault",
  );

function doubtSynchronousStandby(scenario: Scenario, { faults }: ChaosExperimentSpec): Doubt | false {
  const lost = countNodesLostWithPrimary(scenario, faults).filter(
    (count) => findShareWithoutSyncStandby(scenario, count) > 0,
  );
  return (
    lost.length > 0 && {
      ...describeLostSyncStandbys(scenario, Math.max(...lost), "this experiment"),
      concerns: findConfirmingStandbys(scenario)!.whenLost === "stops" ? concernsService : concernsDataLoss,
    }
  );
}

/** A standby that is cut off or frozen falls behind, which the model does not follow. */
function doubtStaleStandby(scenario: Scenario, { faults }: ChaosExperimentSpec): Doubt | false {
  const holdsBackAll = (fault: ExperimentFault) => {
    const nodes = listHitNodes(scenario, fault);
    return (
      ["partition", "freeze"].includes(fault.kind) && !nodes.includes(0) && nodes.length === scenario.spec.nodes - 1
    );
  };
  const isFollowed = ({ at, lasts = Number.POSITIVE_INFINITY }: ExperimentFault) =>
    faults.some((next) => next.at > at && next.at <= at + lasts && PLATFORM_FAULT[next.kind] && !holdsBackAll(next));
  return (
    (findIsolatedWriteWindow(scenario)?.to ?? 0) > 0 &&
    faults.some((fault) => holdsBackAll(fault) && isFollowed(fault)) &&
    createDoubt(
      (threshold) =>
        concernsDataLoss(threshold) || (scenario.platform?.name === "patroni" && concernsService(threshold)),
      "the standbys are cut off or frozen when the next fault begins, so they lack all writes since then. A promotion would lose those, unless a limit on lag prevents it, and neither is modeled",
    )
  );
}

/** Lists the doubts about a design as doubts of a drill. Data that is lost concerns the RPO, and any other metric the RTO. */
export const listDesignDoubtsOfDrill = (scenario: Scenario): Doubt[] =>
  listDoubtsOfBuild(scenario).map(({ warning, denies }) => ({
    ...warning,
    concerns: (threshold) => denies(concernsDataLoss(threshold) ? "rpo" : "rto", scenario.objectives),
  }));

/** Doubts the recovery of an experiment that destroys the whole site, if it restores a backup whose place is not stated. */
export const doubtRestoreInDrill = (subject: ScenarioWithDesign, { faults }: ChaosExperimentSpec): Doubt[] =>
  faults.some((fault) => losesWholeSite(subject.scenario, fault))
    ? warnOfUnplacedBackup(subject).map((warning) => ({
        ...warning,
        concerns: (threshold) => concernsDataLoss(threshold) || concernsService(threshold),
      }))
    : [];
