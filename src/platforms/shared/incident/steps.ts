import { Mark } from "../../../cluster/vocabulary.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { layOut, type World } from "../../../kernel/world.js";
import { createIncidentModel } from "./incidentModel.js";

/** One stretch of an incident, from the end of the one before. */
export interface Step {
  readonly name: string;
  /** How long it lasts, in seconds. */
  readonly law: Law;
  /** The probability that it is taken and not passed over; 1 by default. */
  readonly chance?: number;
  /**
   * What the cluster knows or does at its end, or that its clients are
   * served again; "letGo": until then what was lost stays where it was.
   */
  readonly ends?: "detected" | "letGo" | "restored" | "both" | "reached";
  /** True: until its end a node that is back keeps its place, even if it was taken for failed before. */
  readonly decides?: boolean;
  /** True: it is the node struck that serves at its end, so that there was no failover. */
  readonly keeps?: true;
}

interface StepsWorld extends World {
  readonly served: Int32Array;
}

/** A model that can tell its steps, so that its times need not be sampled. */
export interface StepsModel extends Model<StepsWorld> {
  readonly steps: readonly Step[];
}

/** The steps of an incident, where it is made of them. */
export const stepsOf = (incident: object): readonly Step[] | undefined =>
  "steps" in incident ? (incident as StepsModel).steps : undefined;

const WHOLE = 0;

/**
 * The model of an incident in which one thing follows another: the steps in their order, each once. No steps: the
 * fault is never seen. Names must differ.
 */
export function inSteps(steps: readonly Step[]): StepsModel {
  const layout = layOut([{ name: "service", size: 1, fields: { served: "value" } }]);
  const kinds = steps.map(({ name }) => ({ name, group: WHOLE }));
  const model = createIncidentModel<StepsWorld>({
    layout,
    activities: kinds,
    choices: kinds,
    begin: (_, declare) => takeNext(steps, 0, declare),
    fire(step, _, world, declare) {
      const { ends, keeps } = steps[step];
      if (keeps) declare.mark(Mark.KEPT, 0);
      if (ends === "detected" || ends === "both") declare.mark(Mark.DETECTED, 0);
      if (ends === "letGo") declare.mark(Mark.LET_GO, 0);
      if (ends === "restored" || ends === "both") {
        world.served[0] = 1;
        declare.mark(Mark.RESTORED, 0);
      }
      if (ends === "reached") declare.mark(Mark.REACHED, 0);
      takeNext(steps, step + 1, declare);
    },
    measure(world, levels) {
      levels.fill(1 - world.served[0]);
    },
  });
  return { steps, ...model };
}

/** Starts the first step from `from` on that is not passed over. */
function takeNext(steps: readonly Step[], from: number, declare: Declare): void {
  for (let step = from; step < steps.length; step++) {
    const { law, chance = 1 } = steps[step];
    if (declare.choose(step, WHOLE, [chance, 1 - chance]) === 0) return declare.start(step, WHOLE, law);
  }
}

/**
 * From a fault to the first look after `timeout` without a heartbeat, of which one comes every `heartbeat` seconds and a look every `look`:
 * the last heartbeat is as old as chance has it, and the next look as far away.
 */
export function silence(timeout: number, heartbeat: number, look: number): Step[] {
  const settled = Math.max(0, timeout - heartbeat);
  return [
    { name: "heartbeat", law: uniform({ from: settled, to: timeout }) },
    { name: "look", law: uniform({ from: 0, to: look }) },
  ];
}
