import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import type { Model } from "../../../../src/kernel/model.js";
import { deriveRngKeyFromSeed } from "../../../../src/kernel/random/streams.js";
import type { FaultKind } from "../../../../src/platforms/protocol.js";
import type { PlatformName } from "../../../../src/platforms/registry.js";
import type { ClientSettings } from "../../../../src/platforms/shared/clients/clientsSettings.js";
import { buildClientRecoverySpec } from "../../../../src/platforms/shared/clients/clientsWay.js";
import {
  createFailoverModelWithClients,
  withClientRecoveryPhase,
} from "../../../../src/platforms/shared/clients/withClients.js";
import { createSequentialFailoverModel } from "../../../../src/platforms/shared/incident/steps.js";
import { mergeSettingDefaults } from "../../../../src/platforms/shared/settings/defaults.js";
import {
  type FailoverMilestoneTimes,
  simulateFailoverIncident,
} from "../../../../src/solvers/simulation/drill/incident.js";
import { StepwiseSimulation } from "../../../../src/solvers/simulation/simulation.js";
import { getProtocol } from "../../protocolOf.js";

/** Simulates incidents of a model until its clients have recovered. */
export function simulateClientIncidents(model: Model, count: number, seed = "clients"): FailoverMilestoneTimes[] {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(seed));
  return Array.from({ length: count }, (_, i) => simulateFailoverIncident(simulation, i, "reached"));
}

/** Creates a model of servers that always recover after `after` seconds. */
export const createFixedRecovery = (after: number) =>
  createSequentialFailoverModel([{ name: "all", law: deterministic({ value: after }), ends: "both" }]);

/** Returns the clients' recovery time in each incident, for servers that recover after `after` seconds. */
export const sampleClientRecovery = (after: number, settings: ClientSettings, silent = false, count = 4000): number[] =>
  simulateClientIncidents(
    withClientRecoveryPhase(createFixedRecovery(after), buildClientRecoverySpec(settings, silent)),
    count,
  ).map(({ reached }) => reached);

export function simulatePlatformClients(
  platform: PlatformName,
  fault: FaultKind,
  changes: object = {},
  count = 2000,
): FailoverMilestoneTimes[] {
  const platformWithDefaults = getProtocol(platform);
  return simulateClientIncidents(
    createFailoverModelWithClients(
      platformWithDefaults,
      mergeSettingDefaults(platformWithDefaults.defaults, changes),
      fault,
    ),
    count,
  );
}

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
