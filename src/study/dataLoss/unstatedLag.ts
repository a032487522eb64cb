// A platform can replicate asynchronously although its scenario states no lag. The model then loses no data, which proves nothing.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { RpoResult } from "../../objectives/objectiveResultSchemas.js";
import { getIsolatedWriteRule } from "../../platforms/clusterRules/isolatedWrites.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findIsolatedWriteWindow } from "../platform/isolatedWrites.js";

/** A healthy asynchronous replica can be this many seconds behind. */
export const SMALL_LAG = 0.1;

/** Says why a failover loses writes that the model does not count; undefined if it loses none. */
export function explainUnstatedLag(scenario: Scenario): string | undefined {
  const { platform, spec } = scenario;
  if (!platform || spec.replication || spec.nodes < 2 || !findIsolatedWriteWindow(scenario)) return undefined;
  const rule = getIsolatedWriteRule(platform.name, platform.settings);
  if (rule === undefined || rule === "waits") return undefined;
  return `with these settings, ${formatPlatformName(platform.name)} acknowledges writes that no replica has yet, and no lag is stated. Give it as in replication: {mode: async, lag: 50ms}`;
}

export function warnOfUnstatedLag(scenario: Scenario): ScenarioWarning[] {
  const text = explainUnstatedLag(scenario);
  return text === undefined ? [] : [{ code: "lag-not-stated", text }];
}

/** Makes a met RPO inconclusive if even a small lag would miss it. */
export function doubtRpoBelowLag(result: RpoResult, scenario: Scenario): RpoResult {
  if (explainUnstatedLag(scenario) === undefined) return result;
  const isInDoubt = ({ verdict, objective }: Pick<RpoResult, "verdict" | "objective">): boolean =>
    verdict === "met" && objective !== null && objective < SMALL_LAG;
  const { byClass } = result;
  if (!byClass) return isInDoubt(result) ? { ...result, verdict: "undecided" } : result;
  const doubted = Object.entries(byClass).filter(([, own]) => isInDoubt(own));
  if (doubted.length === 0) return result;
  return {
    ...result,
    verdict: result.verdict === "met" ? "undecided" : result.verdict,
    byClass: {
      ...byClass,
      ...Object.fromEntries(doubted.map(([name, own]) => [name, { ...own, verdict: "undecided" }])),
    },
  };
}
