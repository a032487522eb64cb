import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import { appendGroupToStateLayout, getStateFieldView, type WorldState } from "../../../kernel/worldStateLayout.js";
import { type FailoverPhase, getFailoverPhases } from "./sequentialFailoverModel.js";

interface TransientFaultModelState extends WorldState {
  /** 1 once the fault is over. */
  readonly over: Int32Array;
  /** 1 once the cluster has declared the target failed. */
  readonly noticed: Int32Array;
  /** 1 once the service is restored, on any node. */
  readonly restored: Int32Array;
  /** 1 if the original node serves again, so that there was no failover. */
  readonly kept: Int32Array;
}

const ENDING = {
  name: "ending",
  size: 1,
  fields: { over: "value", noticed: "value", restored: "value", kept: "value" },
} as const;

/**
 * Returns the time a node needs to serve again when it comes back before another has replaced it, or undefined if it is
 * too late and the failover continues. `detected` is whether the cluster has declared it failed or an election has
 * started.
 */
export type MidFailoverNodeReturnPolicy<World> = (detected: boolean, world: World) => Distribution | undefined;

/**
 * The default return policy: a node that comes back before the cluster has decided resumes at once, and a later one is
 * replaced.
 */
export const resumeNodeIfFaultUndetected: MidFailoverNodeReturnPolicy<WorldState> = (detected) =>
  detected ? undefined : immediate();

/**
 * Returns the index of the step after which a returning node is too late: the one marked `decides`, else the one that
 * releases the node's work, else the one that detects the fault. Returns undefined if there is no failover.
 */
function findDecisiveStep(steps: readonly FailoverPhase[]): number | undefined {
  const findEnding = (...endings: FailoverPhase["ends"][]) => steps.findIndex(({ ends }) => endings.includes(ends));
  if (findEnding("restored", "both") < 0) return undefined;
  return [steps.findIndex(({ decides }) => decides), findEnding("letGo"), findEnding("detected", "both")].find(
    (i) => i >= 0,
  );
}

/**
 * Wraps an incident so that its fault ends after `faultDuration` seconds. Unless the service is restored by then, it
 * recovers in place as `returns` specifies. The failover proceeds normally until then.
 * @param decidedAt the marks that signal the cluster's decision. Ignored for a step model.
 */
export function withTransientFault<Inner extends WorldState>(
  faultDuration: number,
  incident: Model<Inner>,
  returns: MidFailoverNodeReturnPolicy<Inner>,
  decidedAt: readonly number[] = [ObserverEventKind.DETECTED, ObserverEventKind.CAMPAIGN],
): Model<Inner & TransientFaultModelState> {
  const steps = getFailoverPhases(incident);
  const decisive = steps && findDecisiveStep(steps);
  const decisions = steps ? [] : decidedAt;
  const layout = appendGroupToStateLayout(incident.layout, ENDING);
  const group = layout.groups.length - 1;
  const OVER = incident.activities.length;
  const BACK = OVER + 1;

  function scheduleReturn(world: Inner & TransientFaultModelState, scheduler: ActivityScheduler): void {
    scheduler.cancel(BACK, 0);
    const back = returns(world.noticed[0] === 1, world);
    if (back) scheduler.start(BACK, 0, back);
  }

  function onDecision(world: Inner & TransientFaultModelState, scheduler: ActivityScheduler): void {
    if (world.noticed[0] === 1) return;
    world.noticed[0] = 1;
    if (world.over[0] === 1) scheduleReturn(world, scheduler);
  }

  /** Wraps a scheduler to observe the incident's marks. */
  const intercept = (world: Inner & TransientFaultModelState, scheduler: ActivityScheduler): ActivityScheduler => ({
    start: (...args) => scheduler.start(...args),
    cancel: (...args) => scheduler.cancel(...args),
    scale: (...args) => scheduler.scale(...args),
    choose: (...args) => scheduler.choose(...args),
    mark(mark, subject) {
      scheduler.mark(mark, subject);
      if (decisions.includes(mark)) onDecision(world, scheduler);
      if (mark === ObserverEventKind.RESTORED) {
        world.restored[0] = 1;
        for (const own of [OVER, BACK]) scheduler.cancel(own, 0);
      }
    },
  });

  /** Cancels the failover and restores the service on the original node. */
  function restoreInPlace(world: TransientFaultModelState, scheduler: ActivityScheduler): void {
    for (const [activity, { group: of }] of incident.activities.entries())
      for (let subject = 0; subject < layout.groups[of]!.size; subject++) scheduler.cancel(activity, subject);
    world.kept[0] = 1;
    scheduler.mark(ObserverEventKind.RESTORED_IN_PLACE, 0);
    scheduler.mark(ObserverEventKind.RESTORED, 0);
  }

  return {
    layout,
    activities: [...incident.activities, { name: "fault over", group }, { name: "back", group }],
    choices: incident.choices,
    levels: incident.levels,
    services: incident.services,
    causes: incident.causes,
    newWorld(cells = new Int32Array(layout.size)) {
      const of = (field: string) => getStateFieldView(layout, cells, ENDING.name, field);
      const own = { over: of("over"), noticed: of("noticed"), restored: of("restored"), kept: of("kept") };
      return { ...incident.newWorld(cells), ...own };
    },
    begin(world, scheduler) {
      scheduler.start(OVER, 0, faultDuration > 0 ? deterministic({ value: faultDuration }) : immediate());
      incident.begin(world, intercept(world, scheduler));
    },
    fire(activity, subject, world, scheduler) {
      if (activity === decisive) onDecision(world, scheduler);
      if (activity < OVER) return incident.fire(activity, subject, world, intercept(world, scheduler));
      if (activity === BACK) return restoreInPlace(world, scheduler);
      world.over[0] = 1;
      return scheduleReturn(world, scheduler);
    },
    measure(world, levels) {
      if (world.kept[0] === 1) levels.fill(0);
      else incident.measure(world, levels);
    },
    attribute: (world, seconds, sums, from) => incident.attribute(world, seconds, sums, from),
  };
}
