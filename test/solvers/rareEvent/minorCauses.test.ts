// @module-tag deep
import { expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { meanConfidenceInterval } from "../../../src/kernel/statistics/means/meanInterval.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { RareEventSimulator } from "../../../src/solvers/rareEvent/rareEventSimulator.js";
import { ReplicationResultColumn } from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { buildMeasurementSpec } from "../../../src/study/method/buildMeasurementSpec.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Both nodes are rarely lost at once, while minutes of downtime from other causes are frequent. */
const PAIR = `architecture: active-passive
nodes: 2
node:
  failures:
    application: {mtbf: {exponential: 500h}, detection: {exponential: 36s}, mttr: {exponential: 3min}, recovery: in-place}
    hardware: {mtbf: {exponential: 100000h}, detection: {exponential: 36s}, mttr: {exponential: 24h}}
detection: {exponential: 36s}
failover: {exponential: 36s}
coverage: 95%
manualRecovery: {exponential: 1h}
`;

/** Three nodes must be lost at once, and each failover may need an operator. */
const TWO_SPARES = `architecture: n+m
nodes: 4
service: {spares: 2}
node: {failures: {hardware: {mtbf: {exponential: 2600h}, mttr: {exponential: 1.3h}}}}
detection: {exponential: 6min}
failover: {exponential: 1min}
coverage: 80%
manualRecovery: {exponential: 46min}
`;

const REPLICATIONS = 3000;

/** Returns the fraction of time lost to a phase in each replication. */
function replicate(text: string, excursion: number, phase: string): { values: number[]; exact: number; ofAll: number } {
  const found = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  const { model } = found.design;
  const observation = { ...buildMeasurementSpec(found.scenario), horizon: YEAR };
  const simulator = new RareEventSimulator(model, deriveRngKeyFromSeed("small causes"), observation, excursion);
  const column = ReplicationResultColumn.REWARDS + model.levels.length + model.causes.indexOf(`phase:${phase}`);
  const values = Array.from({ length: REPLICATIONS }, (_, r) => simulator.replicate(r)[column]! / observation.horizon);
  const { unavailability, downtimeByPhase } = computeExactMetrics(model, 0);
  const exact = downtimeByPhase[phase]!.mean! / YEAR;
  return { values, exact, ofAll: exact / unavailability.mean! };
}

// The excursion lengths are those of a short pilot run, which saw no hardware failure of the pair.
it.each(
  sampleCases(2, [
    ["n+m", TWO_SPARES, 5000],
    ["pair", PAIR, 220],
  ]),
)("a cause with 0.1% of the downtime or less is estimated nearly as precisely as the rest: %s", (_, text, seconds) => {
  const { values, exact, ofAll } = replicate(text, seconds, "capacityLost");
  const { mean, high } = meanConfidenceInterval(values, 0.95);
  const error = (high - mean!) / 1.96;
  expect(ofAll).toBeLessThan(0.0012);
  expect(error / exact).toBeLessThan(0.05);
  expect(Math.abs(mean! - exact) / error).toBeLessThan(4);
});
