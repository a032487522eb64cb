import type { Warning } from "../../cluster/section.js";
import { masterKey } from "../../kernel/random/streams.js";
import { platformNamed } from "../../platforms/registry.js";
import { clientsIncident } from "../../platforms/shared/clients/withClients.js";
import { withValue } from "../../platforms/shared/settings/settingsInForce.js";
import { WITHOUT_EFFECT } from "../../platforms/shared/settings/warnings.js";
import type { Drill } from "../../scenario/scenario.js";
import { playIncident } from "../../solvers/simulation/drill/incident.js";
import { Simulation } from "../../solvers/simulation/simulation.js";

const COMPARED_TRIALS = 200;

/**
 * Warns of each client setting that applies to the fault and still changed nothing, for example a timeout that never expires because
 * a retransmission always gets through first. It replays the first trials with that setting at its default and compares them.
 */
export function warnOfIdleClientSettings(seed: string, drill: Drill): Warning[] {
  const { platform, fault, lasts, absences, settings, clientDefaults } = drill;
  if (clientDefaults.length === 0) return [];
  const trials = Math.min(drill.trials, COMPARED_TRIALS);
  const simulate = (variant: object): Simulation =>
    new Simulation(clientsIncident(platformNamed(platform), variant, fault, lasts, absences), masterKey(seed));
  const asGiven = simulate(settings);
  const incidents = Array.from({ length: trials }, (_, trial) => playIncident(asGiven, trial, "reached"));

  function isIdle(name: string, byDefault: number | undefined): boolean {
    try {
      const simulation = simulate(withValue(settings, ["clients", name], byDefault));
      return incidents.every(({ reached }, trial) =>
        Object.is(reached, playIncident(simulation, trial, "reached").reached),
      );
    } catch (error) {
      // The default contradicts another given setting, so this one matters.
      if (error instanceof RangeError) return false;
      throw error;
    }
  }

  const reason = incidents.every(({ down }) => down === 0)
    ? "the service was never down"
    : incidents.every(({ restored }) => Number.isNaN(restored))
      ? "the service never came back"
      : incidents.every(({ kept }) => kept)
        ? "the service stayed where it was"
        : "another wait decided when clients were back";
  return clientDefaults
    .filter(({ name, value }) => isIdle(name, value))
    .map(({ name }) => ({
      code: WITHOUT_EFFECT,
      text: `clients.${name} gave the same times as its default in ${trials} trials: ${reason}`,
    }));
}
