import type { Model } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/streams.js";
import type { Observation } from "../../../src/readings/simulate/observers/observation.js";
import { handlersOf, Watch } from "../../../src/readings/simulate/watch.js";

export const watchOf = (model: Model, seed: string, what: Observation): Watch =>
  new Watch(handlersOf(model, masterKey(seed), what), what);
