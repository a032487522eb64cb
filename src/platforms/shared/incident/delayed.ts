import type { Law } from "../../../kernel/distributions/law.js";
import type { Model } from "../../../kernel/model.js";
import { fieldView, type World, withGroup } from "../../../kernel/world.js";

export interface DelayedWorld extends World {
  /** 1 once the wait is over. */
  readonly begun: Int32Array;
}

const DELAY = { name: "delay", size: 1, fields: { begun: "value" } } as const;

/** Wraps an incident so that it starts only after a wait, during which the service is already down. */
export function delayed(wait: Law, incident: Model): Model<DelayedWorld> {
  const layout = withGroup(incident.layout, DELAY);
  const WAIT = incident.activities.length;
  return {
    layout,
    activities: [...incident.activities, { name: "delay", group: layout.groups.length - 1 }],
    choices: incident.choices,
    levels: incident.levels,
    services: incident.services,
    causes: incident.causes,
    newWorld(cells = new Int32Array(layout.size)) {
      return { ...incident.newWorld(cells), begun: fieldView(layout, cells, DELAY.name, "begun") };
    },
    begin: (_, declare) => declare.start(WAIT, 0, wait),
    fire(activity, subject, world, declare) {
      if (activity < WAIT) return incident.fire(activity, subject, world, declare);
      world.begun[0] = 1;
      incident.begin(world, declare);
    },
    measure: (world, levels) => incident.measure(world, levels),
    attribute: (world, seconds, sums, from) => incident.attribute(world, seconds, sums, from),
  };
}
