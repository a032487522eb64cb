import type { Model } from "../../../src/kernel/model.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/streams.js";
import type { SimulationMeasurementSpec } from "../../../src/solvers/simulation/observers/observation.js";
import { createEngineToModelBridge, MonteCarloRunner } from "../../../src/solvers/simulation/watch.js";

export const createReplicationRunner = (
  model: Model,
  seed: string,
  observation: SimulationMeasurementSpec,
): MonteCarloRunner =>
  new MonteCarloRunner(createEngineToModelBridge(model, deriveRngKeyFromSeed(seed), observation), observation);
