import { Mark, Role } from "../../src/cluster/vocabulary.js";
import { masterKey } from "../../src/kernel/random/streams.js";
import { scheduled, withoutClocks } from "../../src/solvers/simulation/drill/schedule.js";
import { Simulation } from "../../src/solvers/simulation/simulation.js";
import { designOf } from "../../src/study/answer.js";
import { stage } from "../../src/study/drill/playing.js";
import { scenario } from "../scenario/catalogue.js";

/** Parses a scenario given as an object, and builds its design. */
export function design(document) {
  const fitted = designOf(scenario(JSON.stringify(document)));
  if (!("design" in fitted)) throw new Error(JSON.stringify(fitted));
  return fitted;
}

/** Creates a simulation of the scenario's experiment. */
export function experimentSimulation(document) {
  const { scenario: read, design: built } = design(document);
  return stage(read, built, read.experiment).reading.simulation;
}

/**
 * Creates a simulation of the model that `run` and `solve` use, in which only the first link, port or partition fails,
 * once, at 0 s.
 */
export function longRunSimulation(document, activity) {
  const { model } = design(document).design;
  const index = model.activities.findIndex(({ name }) => name === activity);
  const once = { activity: index, subject: 0, at: 0, until: 0 };
  return new Simulation(scheduled(withoutClocks(model), [once]), masterKey("cuts"));
}

/** Runs one trial to its end, and reports what happened to node 1. Times are in seconds, and null means never. */
export function observe(simulation, trial) {
  const seen = { detected: null, restored: null, promoted: null, failover: false, twoWriters: false };
  simulation.listener = {
    heard(mark) {
      if (mark === Mark.REGROUPED) seen.detected ??= simulation.now;
      if (mark === Mark.RESTORED) seen.restored ??= simulation.now;
      if (mark === Mark.PROMOTED) [seen.failover, seen.promoted] = [true, simulation.now];
      if (mark === Mark.SPLIT) seen.twoWriters = true;
    },
  };
  simulation.reset(trial);
  while (simulation.due < Number.POSITIVE_INFINITY) simulation.step();
  const { role } = simulation.world.nodes;
  return { ...seen, isHealthy: role.includes(Role.ACTIVE) && role.every((one) => one <= Role.ACTIVE) };
}

/** Returns the mean of the values and its standard error. */
export function meanAndError(values) {
  const mean = values.reduce((sum, value) => sum + Number(value), 0) / values.length;
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1);
  return { mean, error: Math.sqrt(variance / values.length) };
}
