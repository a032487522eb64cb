import type { ClusterModel } from "../../../src/cluster/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { Simulation } from "../../../src/solvers/simulation/simulation.js";
import { designOf } from "../../../src/study/answer.js";
import { scenario } from "../../scenario/catalogue.js";

/** Builds the model of a scenario's text. */
export function modelOf(text: string): ClusterModel {
  const fitted = designOf(scenario(text));
  if (!("design" in fitted)) throw new Error(JSON.stringify(fitted));
  return fitted.design.model as ClusterModel;
}

/**
 * Estimates the mean and standard error of each reward by batch means, over `batches` batches of `seconds` in one long
 * run. A first batch is discarded as warm-up.
 */
export function longRun(model: ClusterModel, seconds: number, batches: number, seed = "long run") {
  const simulation = new Simulation(model, masterKey(seed));
  const levels = new Float64Array(model.levels.length);
  const rows = Array.from({ length: batches + 1 }, () => new Float64Array(model.levels.length));
  simulation.reset(0);
  model.measure(simulation.world, levels);
  for (const [batch, row] of rows.entries()) {
    let at = batch * seconds;
    const end = at + seconds;
    while (at < end) {
      const until = Math.min(simulation.due, end);
      for (const [level, value] of levels.entries()) row[level]! += (value * (until - at)) / seconds;
      at = until;
      if (at === end) break;
      simulation.step();
      model.measure(simulation.world, levels);
    }
  }
  const kept = rows.slice(1);
  const of = (level: string) => {
    const values = kept.map((row) => row[model.levels.indexOf(level)]!);
    const mean = values.reduce((sum, v) => sum + v, 0) / batches;
    const variance = values.reduce((sum, v) => sum + (v - mean) ** 2, 0) / (batches - 1);
    return { mean, error: Math.sqrt(variance / batches) };
  };
  return { of, events: simulation.events };
}
