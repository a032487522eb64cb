import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { flag, say } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { omitSpreadOverrides } from "../../scenario/spreadOverFailureDomains.js";

type ScenarioSource = Parameters<typeof parseAndNormalizeScenario>;

/**
 * Replaces the `zones` or `regions` override with the `sites` that it stands for. Those are the failure domains that
 * the planner chooses from. It cannot choose among nested domains, so the two overrides cannot be combined.
 */
export function convertSpreadToSites(
  ...[text, fileName, catalog, overrides = {}]: ScenarioSource
): { readonly overrides: ScenarioOverrides } | InvalidInputResult {
  const { zones, regions } = overrides;
  if (zones === undefined && regions === undefined) return { overrides };
  if (zones !== undefined && regions !== undefined) {
    const message = say`cannot be combined with ${flag("--regions")} in a plan; keep one of them`;
    return { problems: [{ file: "--zones", path: "", ...toProblemText(message) }] };
  }
  const sites = getValueAtPath(parseAndNormalizeScenario(text, fileName, catalog, overrides).data, ["sites"]);
  return { overrides: { ...omitSpreadOverrides(overrides), sites: JSON.stringify(sites) } };
}
