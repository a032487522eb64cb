import { meanConcurrentRepairs } from "../../cluster/repair/crewLoad.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { parseDuration } from "../../input/units/duration.js";
import { sumBy } from "../../kernel/collections.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { nameInput } from "../../scenario/statedInputs.js";

/** From this share of the downtime, overlapping failures decide it. */
const MIN_OVERLAP_SHARE = 0.25;

/**
 * Says that a plain repair time is a constant, where that matters: if a second failure has to wait for a crew, exponential
 * repairs give up to twice the downtime. With a crew for every node, the long-run downtime depends only on the mean.
 */
export function describeFixedRepairTime(
  { statedInputs, spec }: Scenario,
  { downtimeByPhase, perService }: ModelMetrics,
): ScenarioWarning[] {
  const stated = statedInputs?.mttr;
  if (!stated || !("value" in parseDuration(stated.value)) || spec.crews >= spec.nodes) return [];
  const overlaps = (downtimeByPhase.quorumLost?.mean ?? 0) + (downtimeByPhase.capacityLost?.mean ?? 0);
  // Without redundancy, a service is down for at least as long as one node.
  const isRedundant = (perService.unavailability.mean ?? 0) < meanConcurrentRepairs(spec) / spec.nodes / 2;
  if (!isRedundant || !(overlaps > MIN_OVERLAP_SHARE * sumBy(Object.values(downtimeByPhase), ({ mean }) => mean ?? 0)))
    return [];
  const { name, value } = stated;
  const mean = `{exponential: ${value}}`;
  const text = say`you gave ${value} for ${nameInput(name)}; this takes every repair to last exactly that long. If it is a mean, as in textbooks, write ${forTerminal(name.startsWith("--") ? `'${mean}'` : mean, mean)}: failures then overlap for longer`;
  return [{ code: "assumed-fixed-repair", ...toTypedText(text) }];
}
