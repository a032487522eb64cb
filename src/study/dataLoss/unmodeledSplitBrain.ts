import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import { findCoveringTarget, identifyCause } from "../../objectives/rtoRpoTargets.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../../scenario/safeguards/splitBrain.js";

type Objectives = Scenario["objectives"];

export const doesRpoCoverSplitBrain = ({ rpo, omitsSplitBrain }: Objectives): boolean =>
  !omitsSplitBrain && findCoveringTarget(rpo, identifyCause("network")) !== undefined;

/** Says that the loss in a split brain is unknown, because a scheduler has no model of the sides of a partition. */
export function warnOfUnmodeledSplitBrain(scenario: Scenario): ScenarioWarning[] {
  const { placesPods } = createArchitectureTraitsLookup(scenario.architecture).design;
  if (!placesPods || !findSplitBrainRisk(scenario)) return [];
  const text = say`the writes that a split brain loses are not modeled, so the RPO cannot be confirmed${advice`. To accept that risk, add ",network=any" to ${flag("--rpo")}`}`;
  return [{ code: "split-brain-not-modeled", ...toTypedText(text) }];
}
