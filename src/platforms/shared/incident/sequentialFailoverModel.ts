import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import { createWorldStateLayout, type WorldState } from "../../../kernel/worldStateLayout.js";
import { createIncidentModel } from "./incidentModelFactory.js";

/** One phase of an incident, which starts when the previous one ends. */
export interface FailoverPhase {
  readonly name: string;
  /** Distribution of the step's duration, in seconds. */
  readonly law: Distribution;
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

interface SequentialFailoverState extends WorldState {
  readonly served: Int32Array;
}

/** An incident model that exposes its steps, so that its times need not be sampled. */
export interface SequentialFailoverModel extends Model<SequentialFailoverState> {
  readonly steps: readonly FailoverPhase[];
}

/** Returns the steps of an incident, or undefined if it is not a step model. */
export const getFailoverPhases = (incident: object): readonly FailoverPhase[] | undefined =>
  "steps" in incident ? (incident as SequentialFailoverModel).steps : undefined;

const SERVICE = 0;

/**
 * Builds the model of an incident that runs the steps in order, once each. With no steps, the fault is never detected.
 * Step names must be unique.
 */
export function createSequentialFailoverModel(steps: readonly FailoverPhase[]): SequentialFailoverModel {
  const layout = createWorldStateLayout([{ name: "service", size: 1, fields: { served: "value" } }]);
  const kinds = steps.map(({ name }) => ({ name, group: SERVICE }));
  const model = createIncidentModel<SequentialFailoverState>({
    layout,
    activities: kinds,
    choices: kinds,
    begin: (_, scheduler) => startNextStep(steps, 0, scheduler),
    fire(step, _, world, scheduler) {
      const { ends, keeps } = steps[step];
      if (keeps) scheduler.mark(ObserverEventKind.RESTORED_IN_PLACE, 0);
      if (ends === "detected" || ends === "both") scheduler.mark(ObserverEventKind.DETECTED, 0);
      if (ends === "letGo") scheduler.mark(ObserverEventKind.SLOTS_RELEASED, 0);
      if (ends === "restored" || ends === "both") {
        world.served[0] = 1;
        scheduler.mark(ObserverEventKind.RESTORED, 0);
      }
      if (ends === "reached") scheduler.mark(ObserverEventKind.CLIENTS_RECOVERED, 0);
      startNextStep(steps, step + 1, scheduler);
    },
    measure(world, levels) {
      levels.fill(1 - world.served[0]);
    },
  });
  return { steps, ...model };
}

/** Starts the first step at or after `from` that is not skipped. */
function startNextStep(steps: readonly FailoverPhase[], from: number, scheduler: ActivityScheduler): void {
  for (let step = from; step < steps.length; step++) {
    const { law: distribution, chance = 1 } = steps[step];
    if (scheduler.choose(step, SERVICE, [chance, 1 - chance]) === 0)
      return scheduler.start(step, SERVICE, distribution);
  }
}

/**
 * Returns the steps from a fault to the first check after `timeout` seconds without a heartbeat. Heartbeats come every
 * `heartbeat` seconds and checks every `checkInterval` seconds, both at a random phase.
 */
export function heartbeatTimeoutPhases(timeout: number, heartbeat: number, checkInterval: number): FailoverPhase[] {
  const earliest = Math.max(0, timeout - heartbeat);
  return [
    { name: "heartbeat", law: uniform({ from: earliest, to: timeout }) },
    { name: "look", law: uniform({ from: 0, to: checkInterval }) },
  ];
}
