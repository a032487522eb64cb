import { Mark } from "../../../cluster/vocabulary.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { fieldView, type World, withGroup } from "../../../kernel/world.js";
import { type Step, stepsOf } from "./steps.js";

interface EndingWorld extends World {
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
export type Returns<World> = (noticed: boolean, world: World) => Law | undefined;

/**
 * The default return policy: a node that comes back before the cluster has decided resumes at once, and a later one is
 * replaced.
 */
export const inTime: Returns<World> = (noticed) => (noticed ? undefined : immediate());

/**
 * Returns the index of the step after which a returning node is too late: the one marked `decides`, else the one that
 * releases the node's work, else the one that detects the fault. Returns undefined if there is no failover.
 */
function decisiveStep(steps: readonly Step[]): number | undefined {
  const ending = (...ways: Step["ends"][]) => steps.findIndex(({ ends }) => ways.includes(ends));
  if (ending("restored", "both") < 0) return undefined;
  return [steps.findIndex(({ decides }) => decides), ending("letGo"), ending("detected", "both")].find((i) => i >= 0);
}

/**
 * Wraps an incident so that its fault ends after `faultDuration` seconds. Unless the service is restored by then, it
 * recovers in place as `returns` specifies. The failover proceeds normally until then.
 * @param decidedAt the marks that signal the cluster's decision. Ignored for a step model.
 */
export function endingAfter<Lost extends World>(
  lasts: number,
  incident: Model<Lost>,
  returns: Returns<Lost>,
  decidedAt: readonly number[] = [Mark.DETECTED, Mark.CAMPAIGN],
): Model<Lost & EndingWorld> {
  const steps = stepsOf(incident);
  const decisive = steps && decisiveStep(steps);
  const decisions = steps ? [] : decidedAt;
  const layout = withGroup(incident.layout, ENDING);
  const group = layout.groups.length - 1;
  const OVER = incident.activities.length;
  const BACK = OVER + 1;

  function comeBack(world: Lost & EndingWorld, declare: Declare): void {
    declare.cancel(BACK, 0);
    const back = returns(world.noticed[0] === 1, world);
    if (back) declare.start(BACK, 0, back);
  }

  function decided(world: Lost & EndingWorld, declare: Declare): void {
    if (world.noticed[0] === 1) return;
    world.noticed[0] = 1;
    if (world.over[0] === 1) comeBack(world, declare);
  }

  /** Wraps a scheduler to observe the incident's marks. */
  const heard = (world: Lost & EndingWorld, declare: Declare): Declare => ({
    start: (...args) => declare.start(...args),
    cancel: (...args) => declare.cancel(...args),
    scale: (...args) => declare.scale(...args),
    choose: (...args) => declare.choose(...args),
    mark(mark, subject) {
      declare.mark(mark, subject);
      if (decisions.includes(mark)) decided(world, declare);
      if (mark === Mark.RESTORED) {
        world.restored[0] = 1;
        for (const own of [OVER, BACK]) declare.cancel(own, 0);
      }
    },
  });

  /** Cancels the failover and restores the service on the original node. */
  function keep(world: EndingWorld, declare: Declare): void {
    for (const [activity, { group: of }] of incident.activities.entries())
      for (let subject = 0; subject < layout.groups[of]!.size; subject++) declare.cancel(activity, subject);
    world.kept[0] = 1;
    declare.mark(Mark.KEPT, 0);
    declare.mark(Mark.RESTORED, 0);
  }

  return {
    layout,
    activities: [...incident.activities, { name: "fault over", group }, { name: "back", group }],
    choices: incident.choices,
    levels: incident.levels,
    services: incident.services,
    causes: incident.causes,
    newWorld(cells = new Int32Array(layout.size)) {
      const of = (field: string) => fieldView(layout, cells, ENDING.name, field);
      const own = { over: of("over"), noticed: of("noticed"), restored: of("restored"), kept: of("kept") };
      return { ...incident.newWorld(cells), ...own };
    },
    begin(world, declare) {
      declare.start(OVER, 0, lasts > 0 ? deterministic({ value: lasts }) : immediate());
      incident.begin(world, heard(world, declare));
    },
    fire(activity, subject, world, declare) {
      if (activity === decisive) decided(world, declare);
      if (activity < OVER) return incident.fire(activity, subject, world, heard(world, declare));
      if (activity === BACK) return keep(world, declare);
      world.over[0] = 1;
      return comeBack(world, declare);
    },
    measure(world, levels) {
      if (world.kept[0] === 1) levels.fill(0);
      else incident.measure(world, levels);
    },
    attribute: (world, seconds, sums, from) => incident.attribute(world, seconds, sums, from),
  };
}
