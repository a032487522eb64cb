import { Mark } from "../../../cluster/vocabulary.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { fieldView, type World, withGroup } from "../../../kernel/world.js";
import type { Absence } from "./absences.js";
import type { StepsModel } from "./steps.js";

/** The member that decides on a failover without serving clients itself: an operator, a monitor, a controller. */
interface Coordinator {
  /** Name of the incident's activity that cannot finish without the coordinator. */
  readonly decides: string;
  /**
   * Returns the time from the coordinator's loss until another instance replaces it, or undefined if only its return
   * ends the absence.
   */
  replacement(absence: Absence): Law | undefined;
  /** Time from then until it can decide, for example a timeout that it counts from zero again. */
  readonly warmUp?: Law;
}

interface CoordinatedWorld extends World {
  /** Number of absences that have begun and whose warm-up has not ended. */
  readonly away: Int32Array;
  /** 1 while the decision is due and waits for the coordinator. */
  readonly waiting: Int32Array;
}

const STATE = { name: "coordinator", size: 1, fields: { away: "value", waiting: "value" } } as const;
const ACTIVITIES = ["coordinator lost", "coordinator returns", "coordinator replaced", "coordinator ready"];

/**
 * Wraps an incident so that its deciding activity is held back while the coordinator is down. Other activities
 * continue, and an absence that begins after the decision has no effect. Without absences, the incident is returned
 * unchanged.
 */
export function requireCoordinator(
  incident: Model,
  absences: readonly Absence[] = [],
  { decides, replacement, warmUp = immediate() }: Coordinator,
): Model {
  if (absences.length === 0) return incident;
  // The wrapped incident is no longer a plain sequence of steps.
  const { steps: _, ...inner } = incident as Model & Partial<StepsModel>;
  const layout = withGroup(withGroup(inner.layout, STATE), { name: "absence", size: absences.length, fields: {} });
  const group = layout.groups.length - 1;
  const DECISION = inner.activities.findIndex(({ name }) => name === decides);
  const LOST = inner.activities.length;
  const [RETURNS, REPLACED, READY] = [LOST + 1, LOST + 2, LOST + 3];
  const replacements = absences.map(replacement);

  function lose(absence: number, world: CoordinatedWorld, declare: Declare): void {
    const { member, lasts } = absences[absence]!;
    const replaced = replacements[absence];
    world.away[0]!++;
    declare.mark(Mark.MEMBER_GONE, member);
    if (lasts !== undefined) declare.start(RETURNS, absence, deterministic({ value: lasts }));
    if (replaced) declare.start(REPLACED, absence, replaced);
  }

  function resume(absence: number, declare: Declare): void {
    declare.cancel(RETURNS, absence);
    declare.cancel(REPLACED, absence);
    declare.mark(Mark.MEMBER_BACK, absences[absence]!.member);
    declare.start(READY, absence, warmUp);
  }

  const model: Model<CoordinatedWorld> = {
    ...inner,
    layout,
    activities: [...inner.activities, ...ACTIVITIES.map((name) => ({ name, group }))],
    newWorld: (cells = new Int32Array(layout.size)) => ({
      ...inner.newWorld(cells),
      away: fieldView(layout, cells, STATE.name, "away"),
      waiting: fieldView(layout, cells, STATE.name, "waiting"),
    }),
    begin(world, declare) {
      for (const [absence, { at }] of absences.entries()) {
        if (at > 0) declare.start(LOST, absence, deterministic({ value: at }));
        else lose(absence, world, declare);
      }
      inner.begin(world, declare);
    },
    fire(activity, subject, world, declare) {
      if (activity === LOST) lose(subject, world, declare);
      else if (activity === RETURNS || activity === REPLACED) resume(subject, declare);
      else if (activity === READY) {
        if (--world.away[0]! > 0 || world.waiting[0] === 0) return;
        world.waiting[0] = 0;
        declare.cancel(DECISION, 0);
        declare.start(DECISION, 0, immediate());
      } else if (activity === DECISION && world.away[0]! > 0) world.waiting[0] = 1;
      else inner.fire(activity, subject, world, declare);
    },
  };
  return model;
}
