import { Mark } from "../../../cluster/vocabulary.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { fieldView, withGroup } from "../../../kernel/world.js";
import { inSteps, type Step, type StepsModel } from "./steps.js";

/** `met` counts how many of two conditions hold: the wait has begun, and the node is back. */
type WaitingWorld = ReturnType<StepsModel["newWorld"]> & { readonly met: Int32Array };

const WAITING = { name: "waiting", size: 1, fields: { met: "value" } } as const;

interface Return {
  /** Seconds from the fault until the node returns, or undefined if it never does. */
  readonly after: number | undefined;
  /** The step that waits for the node. Neither it nor the step before it may be skipped. */
  readonly wait: Step;
  /** True if the remaining steps then restore the service on that same node. */
  readonly keeps?: boolean;
}

/** Builds a step model in which one step waits for the failed node and ends early when that node returns. */
export function cutShort(steps: readonly Step[], { after, wait, keeps }: Return): Model {
  const incident = inSteps(steps);
  if (after === undefined) return incident;
  const { steps: _, ...played } = incident;
  const layout = withGroup(incident.layout, WAITING);
  const WAIT = steps.indexOf(wait);
  const BACK = steps.length;

  function meet({ met }: WaitingWorld, declare: Declare): void {
    if (++met[0] < 2) return;
    declare.cancel(WAIT, 0);
    declare.start(WAIT, 0, immediate());
  }

  const model: Model<WaitingWorld> = {
    ...played,
    layout,
    activities: [...incident.activities, { name: "heard again", group: layout.groups.length - 1 }],
    newWorld: (cells = new Int32Array(layout.size)) => ({
      ...incident.newWorld(cells),
      met: fieldView(layout, cells, WAITING.name, "met"),
    }),
    begin(world, declare) {
      declare.start(BACK, 0, deterministic({ value: after }));
      incident.begin(world, declare);
    },
    fire(activity, subject, world, declare) {
      if (keeps && world.met[0] === 2 && steps[activity]?.ends === "restored") declare.mark(Mark.KEPT, 0);
      if (activity !== BACK) incident.fire(activity, subject, world, declare);
      if (activity === WAIT) declare.cancel(BACK, 0);
      if (activity === BACK || activity === WAIT - 1) meet(world, declare);
    },
  };
  return model;
}

/**
 * Builds an incident without failover: after the `before` steps, the service waits for its node to return and then
 * recovers there through the `restart` steps.
 */
export function awaitingReturn(before: readonly Step[], after: number | undefined, then: readonly Step[]): Model {
  if (after === undefined) return inSteps(before);
  const wait: Step = { name: "node away", law: deterministic({ value: after }) };
  return cutShort([...before, wait, ...then], { wait, after, keeps: true });
}
