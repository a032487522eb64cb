import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import type { Model } from "../../../src/kernel/stochasticModel.js";
import { createEngineToModelBridge, MonteCarloRunner } from "../../../src/solvers/simulation/monteCarloRunner.js";
import type { SimulationMeasurementSpec } from "../../../src/solvers/simulation/observers/measurementSpec.js";

export const createReplicationRunner = (
  model: Model,
  seed: string,
  observation: SimulationMeasurementSpec,
): MonteCarloRunner =>
  new MonteCarloRunner(createEngineToModelBridge(model, deriveRngKeyFromSeed(seed), observation), observation);
