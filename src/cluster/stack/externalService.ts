import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { createWorldStateLayout } from "../../kernel/worldStateLayout.js";

const [FAILS, RECOVERS] = [0, 1];

/**
 * Builds the model of a third-party service, of which only the unavailability and the outage duration are known. It
 * fails at random: with mean outage r and unavailability u, the mean time to failure is r(1 − u)/u.
 */
export function buildExternalServiceModel(unavailability: number, outage: Distribution): Model {
  const layout = createWorldStateLayout([{ name: "external", size: 1, fields: { down: "value" } }]);
  const life = unavailability > 0 && exponential({ mean: (outage.mean * (1 - unavailability)) / unavailability });
  return {
    layout,
    activities: [
      { name: "externalFails", group: 0, clock: true },
      { name: "externalMended", group: 0 },
    ],
    choices: [],
    levels: ["down", "serviceDown"],
    causes: [],
    services: { count: 1, marked: false },
    renews: true,
    newWorld: (cells = new Int32Array(layout.size)) => ({ cells }),
    begin(_, scheduler) {
      if (life) scheduler.start(FAILS, 0, life);
    },
    fire(activity, _, { cells }, scheduler) {
      cells[0] = activity === FAILS ? 1 : 0;
      if (activity === FAILS) scheduler.start(RECOVERS, 0, outage);
      else if (life) scheduler.start(FAILS, 0, life);
    },
    measure({ cells }, rewards) {
      rewards.fill(cells[0]!);
    },
    attribute() {},
  };
}
