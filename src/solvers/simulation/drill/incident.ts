import { Mark } from "../../../cluster/vocabulary.js";
import { DOWN } from "../../../kernel/model.js";
import type { Simulation } from "../simulation.js";

/** The timeline of one simulated incident, in seconds from the fault; NaN for what did not happen. */
export interface Incident {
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
export type IncidentEnd = "restored" | "reached";

const MOST_EVENTS = 1_000_000;

/**
 * Simulates one incident of a failover protocol to its end. `onMark` receives every mark with the seconds since the
 * fault.
 */
export function playIncident(
  simulation: Simulation,
  replication: number,
  end: IncidentEnd = "restored",
  hear: (mark: number, subject: number, at: number) => void = () => {},
): Incident {
  const { model } = simulation;
  const levels = new Float64Array(model.levels.length);
  const at = { detected: Number.NaN, restored: Number.NaN, reached: Number.NaN };
  let down = 0;
  let kept = false;
  simulation.listener = {
    heard(mark, subject) {
      hear(mark, subject, simulation.now);
      kept ||= mark === Mark.KEPT;
      const what = WHEN[mark];
      if (what && Number.isNaN(at[what])) at[what] = simulation.now;
    },
  };
  simulation.reset(replication);
  while (Number.isNaN(at[end]) && simulation.events < MOST_EVENTS) {
    model.measure(simulation.world, levels);
    // If nothing is due any more, the current state lasts forever.
    if (levels[DOWN]! > 0) down += levels[DOWN]! * (simulation.due - simulation.now);
    if (simulation.due === Number.POSITIVE_INFINITY) break;
    simulation.step();
  }
  const unharmed = down === 0 && !Number.isNaN(at.restored);
  return unharmed ? { ...at, restored: 0, reached: 0, down, kept } : { ...at, down, kept };
}

const WHEN: Readonly<Record<number, "detected" | "restored" | "reached">> = {
  [Mark.DETECTED]: "detected",
  [Mark.RESTORED]: "restored",
  [Mark.REACHED]: "reached",
};
