import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import { appendGroupToStateLayout, getStateFieldView, type WorldState } from "../../../kernel/worldStateLayout.js";
import type { OtherMemberOutage } from "./otherMemberOutages.js";
import type { SequentialFailoverModel } from "./sequentialFailoverModel.js";

/** The member that decides on a failover without serving clients itself: an operator, a monitor, a controller. */
interface Coordinator {
  /** Name of the incident's activity that cannot finish without the coordinator. */
  readonly decides: string;
  /**
   * Returns the time from the coordinator's loss until another instance replaces it, or undefined if only its return
   * ends the member outage.
   */
  replacement(memberOutage: OtherMemberOutage): Distribution | undefined;
  /** Time from then until it can decide, for example a timeout that it counts from zero again. */
  readonly warmUp?: Distribution;
}

interface CoordinatedModelState extends WorldState {
  /** Number of member outages that have begun and whose warm-up has not ended. */
  readonly away: Int32Array;
  /** 1 while the decision is due and waits for the coordinator. */
  readonly waiting: Int32Array;
}

const STATE = { name: "coordinator", size: 1, fields: { away: "value", waiting: "value" } } as const;
const ACTIVITIES = ["coordinator lost", "coordinator returns", "coordinator replaced", "coordinator ready"];

/**
 * Wraps an incident so that its deciding activity is held back while the coordinator is down. Other activities
 * continue, and a member outage that begins after the decision has no effect. Without member outages, the incident is
 * returned unchanged.
 */
export function withCoordinatorOutages(
  incident: Model,
  memberOutages: readonly OtherMemberOutage[] = [],
  { decides, replacement, warmUp = immediate() }: Coordinator,
): Model {
  if (memberOutages.length === 0) return incident;
  // The wrapped incident is no longer a plain sequence of steps.
  const { steps: _, ...inner } = incident as Model & Partial<SequentialFailoverModel>;
  const layout = appendGroupToStateLayout(appendGroupToStateLayout(inner.layout, STATE), {
    name: "absence",
    size: memberOutages.length,
    fields: {},
  });
  const group = layout.groups.length - 1;
  const DECISION = inner.activities.findIndex(({ name }) => name === decides);
  const LOST = inner.activities.length;
  const RETURNS = LOST + 1;
  const REPLACED = LOST + 2;
  const READY = LOST + 3;
  const replacements = memberOutages.map(replacement);

  function lose(memberOutage: number, world: CoordinatedModelState, scheduler: ActivityScheduler): void {
    const { member, lasts } = memberOutages[memberOutage]!;
    const replaced = replacements[memberOutage];
    world.away[0]!++;
    scheduler.mark(ObserverEventKind.MEMBER_DOWN, member);
    if (lasts !== undefined) scheduler.start(RETURNS, memberOutage, deterministic({ value: lasts }));
    if (replaced) scheduler.start(REPLACED, memberOutage, replaced);
  }

  function resume(memberOutage: number, scheduler: ActivityScheduler): void {
    scheduler.cancel(RETURNS, memberOutage);
    scheduler.cancel(REPLACED, memberOutage);
    scheduler.mark(ObserverEventKind.MEMBER_UP, memberOutages[memberOutage]!.member);
    scheduler.start(READY, memberOutage, warmUp);
  }

  const model: Model<CoordinatedModelState> = {
    ...inner,
    layout,
    activities: [...inner.activities, ...ACTIVITIES.map((name) => ({ name, group }))],
    newWorld: (cells = new Int32Array(layout.size)) => ({
      ...inner.newWorld(cells),
      away: getStateFieldView(layout, cells, STATE.name, "away"),
      waiting: getStateFieldView(layout, cells, STATE.name, "waiting"),
    }),
    begin(world, scheduler) {
      for (const [memberOutage, { at }] of memberOutages.entries()) {
        if (at > 0) scheduler.start(LOST, memberOutage, deterministic({ value: at }));
        else lose(memberOutage, world, scheduler);
      }
      inner.begin(world, scheduler);
    },
    fire(activity, subject, world, scheduler) {
      if (activity === LOST) lose(subject, world, scheduler);
      else if (activity === RETURNS || activity === REPLACED) resume(subject, scheduler);
      else if (activity === READY) {
        if (--world.away[0]! > 0 || world.waiting[0] === 0) return;
        world.waiting[0] = 0;
        scheduler.cancel(DECISION, 0);
        scheduler.start(DECISION, 0, immediate());
      } else if (activity === DECISION && world.away[0]! > 0) world.waiting[0] = 1;
      else inner.fire(activity, subject, world, scheduler);
    },
  };
  return model;
}
