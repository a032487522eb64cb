import { serializeDuration } from "../../input/units/duration.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import type { FaultKind } from "../../platforms/platformFailoverModel.js";
import { getPlatform } from "../../platforms/registry.js";
import { createFailoverModelWithClients } from "../../platforms/shared/clients/failoverWithClients.js";
import { applySettingRules, getSettingAt, withSettingAt } from "../../platforms/shared/settings/applySettingRules.js";
import { listSettingPaths } from "../../platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
import type { ResolvedPlatform, RtoMeasurementPoint } from "../../scenario/resolvedScenarioTypes.js";
import { simulateFailoverIncident } from "../../solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../solvers/simulation/stepwiseSimulation.js";

/** Round durations that people would write, in seconds, longest first. */
export const ROUND_NUMBER_TIMEOUTS = [
  600, 300, 240, 180, 120, 90, 60, 45, 30, 25, 20, 15, 10, 8, 5, 4, 3, 2, 1, 0.5, 0.25, 0.1,
];

/** If this many failovers all meet the RTO, more than 90% do, with 95% confidence. */
const TRIAL_COUNT = 30;

/**
 * Finds one platform setting that makes the failover after a fault meet the RTO, formatted for `--set`. Returns
 * undefined if no single setting does.
 */
export function suggestShorterTimeout(
  { name, settings }: ResolvedPlatform,
  fault: FaultKind,
  rto: number,
  at: RtoMeasurementPoint,
): string | undefined {
  const protocol = getPlatform(name);
  const end = at === "server" ? "restored" : "reached";
  const meetsRto = (path: string, seconds: number): boolean => {
    const { settings: used, refusals } = applySettingRules(
      protocol.rules,
      withSettingAt(settings, path.split("."), seconds),
    );
    if (refusals.length > 0) return false;
    try {
      const simulation = new StepwiseSimulation(
        createFailoverModelWithClients(protocol, used, fault),
        deriveRngKeyFromSeed("timeout"),
      );
      return Array.from({ length: TRIAL_COUNT }).every(
        (_, i) => simulateFailoverIncident(simulation, i, end)[end] <= rto,
      );
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
  };
  for (const seconds of ROUND_NUMBER_TIMEOUTS.filter((time) => time < rto)) {
    const text = serializeDuration(seconds);
    const path = listSettingPaths(settings)
      .filter((path) => Number(getSettingAt(settings, path)) > seconds)
      .find(
        (path) =>
          PLATFORM_SETTING_SCHEMAS[name].safeParse(withSettingAt({}, path.split("."), text)).success &&
          meetsRto(path, seconds),
      );
    if (path !== undefined) return `${path}=${text}`;
  }
  return undefined;
}
