import { exponential } from "../../kernel/distributions/exponential.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { Model } from "../../kernel/model.js";
import { layOut } from "../../kernel/world.js";

const [FAILS, MENDED] = [0, 1];

/**
 * Builds the model of a third-party service, of which only the unavailability and the outage duration are known. It
 * fails at random: with mean outage r and unavailability u, the mean time to failure is r(1 − u)/u.
 */
export function externalModel(unavailability: number, outage: Law): Model {
  const layout = layOut([{ name: "external", size: 1, fields: { down: "value" } }]);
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
    begin(_, declare) {
      if (life) declare.start(FAILS, 0, life);
    },
    fire(activity, _, { cells }, declare) {
      cells[0] = activity === FAILS ? 1 : 0;
      if (activity === FAILS) declare.start(MENDED, 0, outage);
      else if (life) declare.start(FAILS, 0, life);
    },
    measure({ cells }, levels) {
      levels.fill(cells[0]!);
    },
    attribute() {},
  };
}
