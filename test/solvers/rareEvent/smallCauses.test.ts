import { expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/time.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { meanInterval } from "../../../src/kernel/statistics/means/mean.js";
import { exactFigures } from "../../../src/metrics/exact.js";
import { Acceleration } from "../../../src/solvers/rareEvent/accelerate.js";
import { Column } from "../../../src/solvers/simulation/observers/observation.js";
import { designOf, observationOf } from "../../../src/study/answer.js";
import { scenario } from "../../scenario/catalogue.js";

/** Both nodes are rarely lost at once, while minutes of downtime from other causes are frequent. */
const PAIR = `architecture: active-passive
nodes: 2
node:
  failures:
    application: {life: {exponential: 500h}, detection: {exponential: 36s}, repair: {exponential: 3min}, recovery: in-place}
    hardware: {life: {exponential: 100000h}, detection: {exponential: 36s}, repair: {exponential: 24h}}
detection: {exponential: 36s}
takeover: {exponential: 36s}
coverage: 95%
manualRecovery: {exponential: 1h}
`;

/** Three nodes must be lost at once, and each failover may need an operator. */
const TWO_SPARES = `architecture: n+m
nodes: 4
service: {spares: 2}
node: {failures: {hardware: {life: {exponential: 2600h}, repair: {exponential: 1.3h}}}}
detection: {exponential: 6min}
takeover: {exponential: 1min}
coverage: 80%
manualRecovery: {exponential: 46min}
`;

const REPLICATIONS = 3000;

/** Returns the fraction of time lost to a phase in each replication. */
function replicate(text: string, excursion: number, phase: string): { values: number[]; exact: number; ofAll: number } {
  const found = designOf(scenario(text));
  if ("complaints" in found) throw new Error(JSON.stringify(found.complaints));
  const { model } = found.design;
  const what = { ...observationOf(found.scenario), horizon: YEAR };
  const reading = new Acceleration(model, masterKey("small causes"), what, excursion);
  const column = Column.LEVELS + model.levels.length + model.causes.indexOf(`phase:${phase}`);
  const values = Array.from({ length: REPLICATIONS }, (_, r) => reading.replicate(r)[column]! / what.horizon);
  const { unavailability, downtimeByPhase } = exactFigures(model, 0);
  const exact = downtimeByPhase[phase]!.mean! / YEAR;
  return { values, exact, ofAll: exact / unavailability.mean! };
}

// The excursion lengths are those of a short pilot run, which saw no hardware failure of the pair.
it.each([
  ["pair", PAIR, 220],
  ["n+m", TWO_SPARES, 5000],
])(
  "a cause with 0.1% of the downtime or less is estimated nearly as precisely as the rest: %s",
  { tags: "deep" },
  (_, text, seconds) => {
    const { values, exact, ofAll } = replicate(text, seconds, "capacityLost");
    const { mean, high } = meanInterval(values, 0.95);
    const error = (high - mean!) / 1.96;
    expect(ofAll).toBeLessThan(0.0012);
    expect(error / exact).toBeLessThan(0.05);
    expect(Math.abs(mean! - exact) / error).toBeLessThan(4);
  },
);
