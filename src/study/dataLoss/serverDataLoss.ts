import { findRestoredAge, findRestoreSourceAfterLoss } from "../../cluster/backupSchedule.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { findSurvivingDataCopyKind } from "../../objectives/dataLoss/lossModes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { getRecoveryShare } from "../siteLoss/assessSiteLoss.js";

/** Returns the seconds of writes that are lost with a server and its disks; null if all are. */
export function findServerDataLoss({ scenario, design }: ScenarioWithDesign): number | null {
  const { spec, state } = scenario;
  if (state === "stateless") return 0;
  const copy = findSurvivingDataCopyKind(spec, design.recoveryPoint);
  if (copy === "none") return null;
  if (copy === "backup") {
    const age = findRestoredAge(findRestoreSourceAfterLoss(spec.backup), getRecoveryShare(scenario));
    return Number.isFinite(age) ? age : null;
  }
  return copy === "copy" ? (spec.replication?.lag?.inverseHazard(-log1p(-getRecoveryShare(scenario))) ?? 0) : 0;
}
