import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import type { Scenario } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";

type RawCluster = Pick<RawScenario, "ransomware" | "silentCorruption" | "state">;

const hasDataThreat = ({ ransomware, silentCorruption }: RawCluster): boolean =>
  (ransomware ?? silentCorruption) !== undefined;

/** Returns those of a stack's prices of data that apply to one of its clusters. */
export function inheritDataCosts(
  stack: RawScenario,
  cluster: RawCluster,
): Pick<RawScenario, "dataLossCost" | "dataValue"> {
  const { dataLossCost = stack.dataLossCost, dataValue = stack.dataValue } = stack.needs ?? {};
  if (hasDataThreat(cluster)) return { ...(dataLossCost && { dataLossCost }), ...(dataValue && { dataValue }) };
  return stack.dataLossCost && cluster.state !== "stateless" ? { dataLossCost } : {};
}

/** Finds prices of data that could have no effect. */
export function checkDataCosts(raw: RawScenario): ValidationFinding[] {
  const reject = (isWrong: boolean, path: string[], message: string): ValidationFinding[] =>
    isWrong ? [{ path, message, at: "key" }] : [];
  const services = Object.values(raw.stack?.services ?? {});
  const isSafeStack = raw.stack !== undefined && ![raw, ...services].some(hasDataThreat);
  const noThreat =
    "applies to a stack only if ransomware or silent corruption leaves no clean copy; add ransomware: {} or silentCorruption: {}";
  const noData = "has no effect, because the service is stateless; remove it or set state: stateful";
  return [
    ...reject(isSafeStack && raw.dataValue !== undefined, ["dataValue"], noThreat),
    ...reject(isSafeStack && raw.needs?.dataValue !== undefined, ["needs", "dataValue"], noThreat),
    ...(["dataSize", "dataLossCost", "dataValue"] as const).flatMap((key) =>
      reject(raw.state === "stateless" && raw[key] !== undefined, [key], noData),
    ),
  ];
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
