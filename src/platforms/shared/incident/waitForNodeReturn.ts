import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import { appendGroupToStateLayout, getStateFieldView } from "../../../kernel/worldStateLayout.js";
import {
  createSequentialFailoverModel,
  type FailoverPhase,
  type SequentialFailoverModel,
} from "./sequentialFailoverModel.js";

/** `met` counts how many of two conditions hold: the wait has begun, and the node is back. */
type NodeReturnModelState = ReturnType<SequentialFailoverModel["newWorld"]> & { readonly met: Int32Array };

const WAITING = { name: "waiting", size: 1, fields: { met: "value" } } as const;

interface NodeReturn {
  /** Seconds from the fault until the node returns, or undefined if it never does. */
  readonly after: number | undefined;
  /** The step that waits for the node. Neither it nor the step before it may be skipped. */
  readonly wait: FailoverPhase;
  /** True if the remaining steps then restore the service on that same node. */
  readonly inPlace?: boolean;
}

/** Builds a step model in which one step waits for the failed node and ends early when that node returns. */
export function createWaitForNodeReturnModel(
  steps: readonly FailoverPhase[],
  { after, wait, inPlace }: NodeReturn,
): Model {
  const incident = createSequentialFailoverModel(steps);
  if (after === undefined) return incident;
  const { steps: _, ...inner } = incident;
  const layout = appendGroupToStateLayout(incident.layout, WAITING);
  const WAIT = steps.indexOf(wait);
  const BACK = steps.length;

  function countCondition({ met }: NodeReturnModelState, scheduler: ActivityScheduler): void {
    if (++met[0] < 2) return;
    scheduler.cancel(WAIT, 0);
    scheduler.start(WAIT, 0, immediate());
  }

  const model: Model<NodeReturnModelState> = {
    ...inner,
    layout,
    activities: [...incident.activities, { name: "heard again", group: layout.groups.length - 1 }],
    newWorld: (cells = new Int32Array(layout.size)) => ({
      ...incident.newWorld(cells),
      met: getStateFieldView(layout, cells, WAITING.name, "met"),
    }),
    begin(world, scheduler) {
      scheduler.start(BACK, 0, deterministic({ value: after }));
      incident.begin(world, scheduler);
    },
    fire(activity, subject, world, scheduler) {
      if (inPlace && world.met[0] === 2 && steps[activity]?.ends === "restored")
        scheduler.mark(ObserverEventKind.RESTORED_IN_PLACE, 0);
      if (activity !== BACK) incident.fire(activity, subject, world, scheduler);
      if (activity === WAIT) scheduler.cancel(BACK, 0);
      if (activity === BACK || activity === WAIT - 1) countCondition(world, scheduler);
    },
  };
  return model;
}

/**
 * Builds an incident without failover: after the `before` steps, the service waits for its node to return and then
 * recovers there through the `restart` steps.
 */
export function createNoFailoverModel(
  before: readonly FailoverPhase[],
  after: number | undefined,
  restart: readonly FailoverPhase[],
): Model {
  if (after === undefined) return createSequentialFailoverModel(before);
  const wait: FailoverPhase = { name: "node away", law: deterministic({ value: after }) };
  return createWaitForNodeReturnModel([...before, wait, ...restart], { wait, after, inPlace: true });
}
