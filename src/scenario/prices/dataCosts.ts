import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { omitUndefined } from "../../kernel/collections.js";
import type { Scenario } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";

/** Returns those of a stack's prices of data that apply to one of its clusters. */
export function inheritDataCosts(
  stack: RawScenario,
  { state }: Pick<RawScenario, "state">,
): Pick<RawScenario, "dataLossCost" | "dataValue"> {
  const { dataLossCost = stack.dataLossCost, dataValue = stack.dataValue } = stack.needs ?? {};
  return state === "stateless" ? {} : omitUndefined({ dataLossCost, dataValue });
}

/** Finds sizes and prices of data that could have no effect. */
export function checkDataCosts(raw: RawScenario): ValidationFinding[] {
  const message = "has no effect, because the service is stateless; remove it or set state: stateful";
  return (["dataSize", "dataLossCost", "dataValue"] as const)
    .filter((key) => raw.state === "stateless" && raw[key] !== undefined)
    .map((key) => ({ path: [key], message, at: "key" }));
}

/**
 * Resolves the size of the data and the stated cost of losing it. Values under `needs:` take precedence.
 * `findDataPrices` fills the gaps.
 */
export function resolveDataCosts(
  raw: RawScenario,
  defaults: PresetDefaultsTracker,
): Pick<Scenario, "dataSize" | "dataLossCost" | "dataValue"> {
  const dataLossCost = (raw.needs?.dataLossCost ?? raw.dataLossCost)?.perSecond;
  const dataValue =
    (raw.needs?.dataValue ?? raw.dataValue)?.amount ??
    (dataLossCost ? dataLossCost * defaults.seconds("dataValue.equals") : undefined);
  return {
    ...(raw.dataSize !== undefined && { dataSize: raw.dataSize }),
    ...(dataLossCost !== undefined && { dataLossCost }),
    ...(dataValue !== undefined && { dataValue }),
  };
}
