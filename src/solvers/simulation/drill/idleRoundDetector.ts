import { haveEqualElements } from "../../../kernel/collections.js";
import type { StepwiseSimulation } from "../stepwiseSimulation.js";

/** An activity that restarts itself for each of its subjects at a fixed period in seconds, such as a heartbeat. */
export interface PeriodicActivity {
  readonly activity: number;
  readonly period: number;
}

/**
 * Detects that a periodic activity is idle: it has fired for a whole period without changing the world or drawing a random
 * number. It will then do the same until another activity fires, so those repetitions need not be simulated.
 */
export class IdleRoundDetector {
  /** The world and the number of random choices when the current round began. */
  private readonly cells: Int32Array;
  private choices = 0;
  /** When the current round ends, or undefined if none has begun. */
  private endsAt: number | undefined;

  constructor(
    private readonly simulation: Pick<StepwiseSimulation, "world" | "choices" | "now" | "due">,
    private readonly period: number,
  ) {
    this.cells = simulation.world.cells.slice();
  }

  /** Discards the current round, because something else has happened. */
  reset(): void {
    this.endsAt = undefined;
  }

  /** Notes a step of the periodic activity, and returns whether it has completed an idle round. */
  noteStep(): boolean {
    const { world, choices, now, due } = this.simulation;
    if (this.endsAt !== undefined && due <= this.endsAt) return false;
    const isIdle = this.endsAt !== undefined && choices === this.choices && haveEqualElements(world.cells, this.cells);
    this.cells.set(world.cells);
    this.choices = choices;
    this.endsAt = now + this.period;
    return isIdle;
  }
}
