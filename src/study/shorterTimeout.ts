import { writtenDuration } from "../input/units/duration.js";
import { masterKey } from "../kernel/random/streams.js";
import type { FaultKind } from "../platforms/protocol.js";
import { platformNamed } from "../platforms/registry.js";
import { clientsIncident } from "../platforms/shared/clients/withClients.js";
import { settingPaths } from "../platforms/shared/settings/defaults.js";
import { settingsInForce, valueAt, withValue } from "../platforms/shared/settings/settingsInForce.js";
import { SETTINGS } from "../platforms/shared/settings/written.js";
import type { PlatformInForce, RtoAt } from "../scenario/scenario.js";
import { playIncident } from "../solvers/simulation/drill/incident.js";
import { Simulation } from "../solvers/simulation/simulation.js";

/** Round durations that people would write, in seconds, longest first. */
export const ROUND_TIMES = [600, 300, 240, 180, 120, 90, 60, 45, 30, 25, 20, 15, 10, 8, 5, 4, 3, 2, 1, 0.5, 0.25, 0.1];

/** If this many failovers all meet the RTO, more than 90% do, with 95% confidence. */
const INCIDENTS = 30;

/**
 * Finds one platform setting that makes the failover after a fault meet the RTO, formatted for `--set`. Returns
 * undefined if no single setting does.
 */
export function shorterTimeout(
  { name, settings }: PlatformInForce,
  fault: FaultKind,
  rto: number,
  at: RtoAt,
): string | undefined {
  const protocol = platformNamed(name);
  const end = at === "server" ? "restored" : "reached";
  const keeps = (path: string, seconds: number): boolean => {
    const { settings: used, refusals } = settingsInForce(protocol.rules, withValue(settings, path.split("."), seconds));
    if (refusals.length > 0) return false;
    try {
      const simulation = new Simulation(clientsIncident(protocol, used, fault), masterKey("timeout"));
      return Array.from({ length: INCIDENTS }).every((_, i) => playIncident(simulation, i, end)[end] <= rto);
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
  };
  for (const seconds of ROUND_TIMES.filter((one) => one < rto)) {
    const written = writtenDuration(seconds);
    const path = settingPaths(settings)
      .filter((path) => Number(valueAt(settings, path)) > seconds)
      .find(
        (path) => SETTINGS[name].safeParse(withValue({}, path.split("."), written)).success && keeps(path, seconds),
      );
    if (path !== undefined) return `${path}=${written}`;
  }
  return undefined;
}
