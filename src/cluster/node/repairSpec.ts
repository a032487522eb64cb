import type { Distribution } from "../../kernel/distributions/distribution.js";

/** How long a repair takes, and who does it. */
export interface RepairSpec {
  readonly repair: Distribution;
  /** If true, this repair continues at night and on weekends, even if other crews keep working hours. */
  readonly aroundTheClock?: boolean | undefined;
}

/** One attempt to restart a failed node in place. */
export interface RestartAttemptSpec {
  readonly takes: Distribution;
  /** The probability that the restart succeeds, in [0, 1]. */
  readonly helps: number;
}
