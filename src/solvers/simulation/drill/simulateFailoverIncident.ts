import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import type { StepwiseSimulation } from "../stepwiseSimulation.js";

/** The timeline of one simulated incident, in seconds from the fault; NaN for what did not happen. */
export interface FailoverMilestoneTimes {
  readonly detected: number;
  /** When the service was restored; 0 if it was never down. */
  readonly restored: number;
  /** When the clients were served again; 0 if they always were. It never happens in a model without clients. */
  readonly reached: number;
  /** Seconds for which the service was down; +Infinity if it never recovered. */
  readonly down: number;
  /** True if the service was restored in place, without a failover. */
  readonly kept: boolean;
}

/** When an incident counts as over: when the service is restored, or when its clients are served again. */
export type IncidentEndCriterion = "restored" | "reached";

const MAX_EVENTS = 1_000_000;

/**
 * Simulates one incident of a failover protocol to its end. `onMark` receives every mark with the seconds since the
 * fault.
 */
export function simulateFailoverIncident(
  simulation: StepwiseSimulation,
  replication: number,
  end: IncidentEndCriterion = "restored",
  onMark: (mark: number, subject: number, at: number) => void = () => {},
): FailoverMilestoneTimes {
  const { model } = simulation;
  const rewards = new Float64Array(model.levels.length);
  const at = { detected: Number.NaN, restored: Number.NaN, reached: Number.NaN };
  let down = 0;
  let kept = false;
  simulation.listener = {
    onMark(mark, subject) {
      onMark(mark, subject, simulation.now);
      kept ||= mark === ObserverEventKind.RESTORED_IN_PLACE;
      const field = FIELD_BY_MARK[mark];
      if (field && Number.isNaN(at[field])) at[field] = simulation.now;
    },
  };
  simulation.reset(replication);
  while (Number.isNaN(at[end]) && simulation.events < MAX_EVENTS) {
    model.measure(simulation.world, rewards);
    // If nothing is due any more, the current state lasts forever.
    if (rewards[SYSTEM_DOWN_REWARD_INDEX]! > 0)
      down += rewards[SYSTEM_DOWN_REWARD_INDEX]! * (simulation.due - simulation.now);
    if (simulation.due === Number.POSITIVE_INFINITY) break;
    simulation.step();
  }
  const unharmed = down === 0 && !Number.isNaN(at.restored);
  return unharmed ? { ...at, restored: 0, reached: 0, down, kept } : { ...at, down, kept };
}

const FIELD_BY_MARK: Readonly<Record<number, "detected" | "restored" | "reached">> = {
  [ObserverEventKind.DETECTED]: "detected",
  [ObserverEventKind.RESTORED]: "restored",
  [ObserverEventKind.CLIENTS_RECOVERED]: "reached",
};
