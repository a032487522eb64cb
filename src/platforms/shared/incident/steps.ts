import { Mark } from "../../../cluster/vocabulary.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { layOut, type World } from "../../../kernel/world.js";
import { createIncidentModel } from "./incidentModel.js";

/** One phase of an incident, which starts when the previous one ends. */
export interface Step {
  readonly name: string;
  /** Distribution of the step's duration, in seconds. */
  readonly law: Law;
  /** Probability that the step is taken rather than skipped. Default: 1. */
  readonly chance?: number;
  /**
   * The milestone at the step's end: the failure is "detected", the service is "restored", or "both". "letGo" releases
   * the lost node's work, which stayed bound to it until then. "reached" means that clients are served again.
   */
  readonly ends?: "detected" | "letGo" | "restored" | "both" | "reached";
  /** True if a node that returns before this step ends keeps its role, even if it was already declared failed. */
  readonly decides?: boolean;
  /** True if the failed node itself serves at the step's end, so that there was no failover. */
  readonly keeps?: true;
}

interface StepsWorld extends World {
  readonly served: Int32Array;
}

/** An incident model that exposes its steps, so that its times need not be sampled. */
export interface StepsModel extends Model<StepsWorld> {
  readonly steps: readonly Step[];
}

/** Returns the steps of an incident, or undefined if it is not a step model. */
export const stepsOf = (incident: object): readonly Step[] | undefined =>
  "steps" in incident ? (incident as StepsModel).steps : undefined;

const WHOLE = 0;

/**
 * Builds the model of an incident that runs the steps in order, once each. With no steps, the fault is never detected.
 * Step names must be unique.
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

/** Starts the first step at or after `from` that is not skipped. */
function takeNext(steps: readonly Step[], from: number, declare: Declare): void {
  for (let step = from; step < steps.length; step++) {
    const { law, chance = 1 } = steps[step];
    if (declare.choose(step, WHOLE, [chance, 1 - chance]) === 0) return declare.start(step, WHOLE, law);
  }
}

/**
 * Returns the steps from a fault to the first check after `timeout` seconds without a heartbeat. Heartbeats come every
 * `heartbeat` seconds and checks every `checkInterval` seconds, both at a random phase.
 */
export function silence(timeout: number, heartbeat: number, look: number): Step[] {
  const settled = Math.max(0, timeout - heartbeat);
  return [
    { name: "heartbeat", law: uniform({ from: settled, to: timeout }) },
    { name: "look", law: uniform({ from: 0, to: look }) },
  ];
}
