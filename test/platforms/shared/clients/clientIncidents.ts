import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import { deriveRngKeyFromSeed } from "../../../../src/kernel/random/namedStreams.js";
import type { Model } from "../../../../src/kernel/stochasticModel.js";
import type { FaultKind } from "../../../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../../../src/platforms/registry.js";
import { buildClientRecoverySpec } from "../../../../src/platforms/shared/clients/clientRecovery.js";
import type { ClientSettings } from "../../../../src/platforms/shared/clients/clientSettings.js";
import {
  createFailoverModelWithClients,
  withClientRecoveryPhase,
} from "../../../../src/platforms/shared/clients/failoverWithClients.js";
import { createSequentialFailoverModel } from "../../../../src/platforms/shared/incident/sequentialFailoverModel.js";
import { mergeSettingDefaults } from "../../../../src/platforms/shared/settings/platformDefaults.js";
import {
  type FailoverMilestoneTimes,
  simulateFailoverIncident,
} from "../../../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../../../src/solvers/simulation/stepwiseSimulation.js";
import { getProtocol } from "../../getProtocol.js";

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
