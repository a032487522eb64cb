import { NodeRole, ObserverEventKind } from "../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import {
  withoutRandomFailures,
  withScheduledActivities,
} from "../../src/solvers/simulation/drill/scheduledActivities.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { prepareChaosExperiment } from "../../src/study/drill/prepareExperiment.js";
import { parseValidScenario } from "../scenario/fixtures.js";

/** Parses a scenario given as an object, and builds its design. */
export function buildDesign(document) {
  const resolved = buildDesignFromScenario(parseValidScenario(JSON.stringify(document)));
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  return resolved;
}

/** Creates a simulation of the scenario's experiment. */
export function createExperimentSimulation(document) {
  const { scenario: parsed, design: built } = buildDesign(document);
  return prepareChaosExperiment(parsed, built, parsed.experiment).solver.simulation;
}

/**
 * Creates a simulation of the model that `run` and `solve` use, in which only the first link, port or partition fails,
 * once, at 0 s.
 */
export function createLongRunSimulation(document, activity) {
  const { model } = buildDesign(document).design;
  const index = model.activities.findIndex(({ name }) => name === activity);
  const once = { activity: index, subject: 0, at: 0, until: 0 };
  return new StepwiseSimulation(
    withScheduledActivities(withoutRandomFailures(model), [once]),
    deriveRngKeyFromSeed("cuts"),
  );
}

/** Runs one trial to its end, and reports what happened to node 1. Times are in seconds, and null means never. */
export function observeTrial(simulation, trial) {
  const seen = { detected: null, restored: null, promoted: null, failover: false, twoWriters: false };
  simulation.listener = {
    onMark(mark) {
      if (mark === ObserverEventKind.REGROUPED) seen.detected ??= simulation.now;
      if (mark === ObserverEventKind.RESTORED) seen.restored ??= simulation.now;
      if (mark === ObserverEventKind.PROMOTED) [seen.failover, seen.promoted] = [true, simulation.now];
      if (mark === ObserverEventKind.SPLIT_BRAIN) seen.twoWriters = true;
    },
  };
  simulation.reset(trial);
  while (simulation.due < Number.POSITIVE_INFINITY) simulation.step();
  const { role } = simulation.world.nodes;
  return { ...seen, isHealthy: role.includes(NodeRole.ACTIVE) && role.every((value) => value <= NodeRole.ACTIVE) };
}

/** Returns the mean of the values and its standard error. */
export function meanAndError(values) {
  const mean = values.reduce((sum, value) => sum + Number(value), 0) / values.length;
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1);
  return { mean, error: Math.sqrt(variance / values.length) };
}
