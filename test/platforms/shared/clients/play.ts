import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import type { Model } from "../../../../src/kernel/model.js";
import { masterKey } from "../../../../src/kernel/random/streams.js";
import type { FaultKind } from "../../../../src/platforms/protocol.js";
import type { Platform } from "../../../../src/platforms/registry.js";
import type { ClientsSettings } from "../../../../src/platforms/shared/clients/clientsSettings.js";
import { clientsWay } from "../../../../src/platforms/shared/clients/clientsWay.js";
import { clientsIncident, withClients } from "../../../../src/platforms/shared/clients/withClients.js";
import { inSteps } from "../../../../src/platforms/shared/incident/steps.js";
import { withDefaults } from "../../../../src/platforms/shared/settings/defaults.js";
import { type Incident, playIncident } from "../../../../src/solvers/simulation/drill/incident.js";
import { Simulation } from "../../../../src/solvers/simulation/simulation.js";
import { protocolOf } from "../../protocolOf.js";

/** Simulates incidents of a model until its clients have recovered. */
export function incidents(model: Model, count: number, seed = "clients"): Incident[] {
  const simulation = new Simulation(model, masterKey(seed));
  return Array.from({ length: count }, (_, i) => playIncident(simulation, i, "reached"));
}

/** Creates a model of servers that always recover after `after` seconds. */
export const serversBack = (after: number) =>
  inSteps([{ name: "all", law: deterministic({ value: after }), ends: "both" }]);

/** Returns the clients' recovery time in each incident, for servers that recover after `after` seconds. */
export const backAfter = (after: number, settings: ClientsSettings, silent = false, count = 4000): number[] =>
  incidents(withClients(serversBack(after), clientsWay(settings, silent)), count).map(({ reached }) => reached);

export function platformIncidents(
  platform: Platform,
  fault: FaultKind,
  changes: object = {},
  count = 2000,
): Incident[] {
  const protocol = protocolOf(platform);
  return incidents(clientsIncident(protocol, withDefaults(protocol.defaults, changes), fault), count);
}

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
