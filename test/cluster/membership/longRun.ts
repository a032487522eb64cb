import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Builds the model of a scenario's text. */
export function buildModel(text: string): ClusterModel {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  return resolved.design.model as ClusterModel;
}

/**
 * Estimates the mean and standard error of each reward by batch means, over `batches` batches of `seconds` in one long
 * run. A first batch is discarded as warm-up.
 */
export function simulateLongRun(model: ClusterModel, seconds: number, batches: number, seed = "long run") {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(seed));
  const rewards = new Float64Array(model.levels.length);
  const rows = Array.from({ length: batches + 1 }, () => new Float64Array(model.levels.length));
  simulation.reset(0);
  model.measure(simulation.world, rewards);
  for (const [batch, row] of rows.entries()) {
    let at = batch * seconds;
    const end = at + seconds;
    while (at < end) {
      const until = Math.min(simulation.due, end);
      for (const [reward, value] of rewards.entries()) row[reward]! += (value * (until - at)) / seconds;
      at = until;
      if (at === end) break;
      simulation.step();
      model.measure(simulation.world, rewards);
    }
  }
  const kept = rows.slice(1);
  const of = (reward: string) => {
    const values = kept.map((row) => row[model.levels.indexOf(reward)]!);
    const mean = values.reduce((sum, v) => sum + v, 0) / batches;
    const variance = values.reduce((sum, v) => sum + (v - mean) ** 2, 0) / (batches - 1);
    return { mean, error: Math.sqrt(variance / batches) };
  };
  return { of, events: simulation.events };
}
