import { createArchitectureTraitsLookup } from "../../../architectures/registry.js";
import type { Assessment } from "../../../results/assessmentSchema.js";
import { mapScopes } from "../../../scenario/environment/scope.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";

export const ZONE_QUORUM_ROW_NAME = "zones";

/** Adds a missed target if the nodes are bought to outlast a zone, but would lose their quorum with one. */
export function judgeZoneQuorum(
  assessment: Assessment,
  bought: ScenarioWithDesign,
  zones: number | undefined,
): Assessment {
  const { architecture, platform, spec } = bought.scenario;
  const mayVote = platform ?? spec.quorum ?? createArchitectureTraitsLookup(architecture).design.majorityDecides;
  if (zones === undefined || !mayVote || !assessSiteLoss(bought, "zone").survivorsStop) return assessment;
  const verdict = "missed" as const;
  const row = {
    name: ZONE_QUORUM_ROW_NAME,
    asked: "survive a lost zone",
    got: "the cluster loses quorum",
    verdict,
    verdicts: mapScopes(() => verdict),
  };
  return { ...assessment, targets: [...assessment.targets, row] };
}
