import type { Model } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import type { Observation } from "../../../src/solvers/simulation/observers/observation.js";
import { handlersOf, Watch } from "../../../src/solvers/simulation/watch.js";

export const watchOf = (model: Model, seed: string, what: Observation): Watch =>
  new Watch(handlersOf(model, masterKey(seed), what), what);
