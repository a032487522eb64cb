import type { ClusterDesign } from "../../architectures/architecture.js";
import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import { SPLIT_BRAIN_CODES, USUAL_SAFEGUARDS_CODE } from "../../results/safeguardWarningCodes.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk, type SplitBrainRisk } from "../../scenario/safeguards/splitBrain.js";
import { listNetworkCuts } from "../design/partitionClients.js";
import { summarizeDataSafeguards } from "../design/summarizeSafeguards.js";
import { findIsolatedWriteWindow } from "../platform/isolatedWrites.js";

/** These already say it, for a scenario with a network. */
const MORE_SPECIFIC_CODES: readonly string[] = ["two-nodes-alone", "last-man-not-alone", "platform-does-not-fence"];

/**
 * Says that a stateful design can have split brain, and how to prevent that.
 * @param others the design's other warnings.
 * @param isCounted whether the figures include partitions.
 */
export function warnOfSplitBrain(
  scenario: Scenario,
  others: readonly ScenarioWarning[],
  isCounted = listNetworkCuts(scenario.spec).length > 0,
): ScenarioWarning[] {
  const risk = findSplitBrainRisk(scenario);
  if (!risk || others.some(({ code }) => MORE_SPECIFIC_CODES.includes(code))) return [];
  const { spec, platform, architecture } = scenario;
  const { failsOver } = createArchitectureTraitsLookup(architecture).design;
  const isBarePair = spec.nodes === 2 && failsOver && !(spec.quorum ?? platform) && !isCounted;
  return [
    {
      code: isBarePair ? SPLIT_BRAIN_CODES.ofBarePair : SPLIT_BRAIN_CODES.ofOthers,
      ...toTypedText(
        say`split brain is ${risk.isPreventable ? "possible" : "not ruled out"}${suggestRemedy(scenario, risk)}`,
      ),
    },
  ];
}

function suggestRemedy({ hasUsualSafeguards, needs }: Scenario, { why, isPreventable }: SplitBrainRisk): Message {
  if (isPreventable && needs?.safeguards?.waive?.includes("fencing")) return ", because fencing is waived";
  if (isPreventable && !hasUsualSafeguards) return advice`. To prevent it, use ${flag("--safeguards")}`;
  if (isPreventable) return ", because a stated value rules out the usual quorum or fencing";
  return say`: ${why}${advice`. ${flag("--safeguards")} cannot make this design safe`}`;
}

/** Says that an RPO has not been judged for partitions, if those lose writes although they cause no split brain. */
export function warnOfUncountedIsolation(scenario: Scenario): ScenarioWarning[] {
  const { spec, objectives } = scenario;
  const isCovered = getRecoveryTargetForDisruption(objectives.rpo, "network") !== undefined;
  const isCounted = listNetworkCuts(spec).length > 0;
  if (!isCovered || isCounted || spec.nodes < 2 || findSplitBrainRisk(scenario)) return [];
  const window = findIsolatedWriteWindow(scenario);
  if (window?.from !== 0 || window.to === 0) return [];
  const text = say`a primary that is cut off can lose more writes, which is not counted${advice`. To count it, use ${flag("--partitions")}`}`;
  return [{ code: "assumed-no-partitions", ...toTypedText(text) }];
}

/** Names the safeguards that a design has because of the key `safeguards`, along with those that it states. */
export function describeUsualSafeguards(scenario: Scenario, design: ClusterDesign): ScenarioWarning[] {
  if (!scenario.hasUsualSafeguards) return [];
  const { included } = summarizeDataSafeguards(scenario, design, []);
  const names = unique(included.map(({ text }) => text));
  // A design can have a safeguard by its nature, whatever is waived.
  const waive = (scenario.needs?.safeguards?.waive ?? []).filter((kind) => included.every(({ name }) => name !== kind));
  const text = `includes ${joinWithAnd(names)}${waive.length > 0 ? ` (waived: ${joinWithAnd(waive)})` : ""}`;
  return names.length > 0 ? [{ code: USUAL_SAFEGUARDS_CODE, text }] : [];
}
