import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import { appendGroupToStateLayout, getStateFieldView, type WorldState } from "../../../kernel/worldStateLayout.js";

export interface InitialDelayModelState extends WorldState {
  /** 1 once the wait is over. */
  readonly begun: Int32Array;
}

const DELAY = { name: "delay", size: 1, fields: { begun: "value" } } as const;

/** Wraps an incident so that it starts only after a wait, during which the service is already down. */
export function withDelayedFailoverStart(wait: Distribution, incident: Model): Model<InitialDelayModelState> {
  const layout = appendGroupToStateLayout(incident.layout, DELAY);
  const WAIT = incident.activities.length;
  return {
    layout,
    activities: [...incident.activities, { name: "delay", group: layout.groups.length - 1 }],
    choices: incident.choices,
    levels: incident.levels,
    services: incident.services,
    causes: incident.causes,
    newWorld(cells = new Int32Array(layout.size)) {
      return { ...incident.newWorld(cells), begun: getStateFieldView(layout, cells, DELAY.name, "begun") };
    },
    begin: (_, scheduler) => scheduler.start(WAIT, 0, wait),
    fire(activity, subject, world, scheduler) {
      if (activity < WAIT) return incident.fire(activity, subject, world, scheduler);
      world.begun[0] = 1;
      incident.begin(world, scheduler);
    },
    measure: (world, levels) => incident.measure(world, levels),
    attribute: (world, seconds, sums, from) => incident.attribute(world, seconds, sums, from),
  };
}
