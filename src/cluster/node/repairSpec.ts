import type { Law } from "../../kernel/distributions/law.js";

/** How long a repair takes, and who does it. */
export interface RepairSpec {
  readonly repair: Law;
  /** If true, this repair continues at night and on weekends, even if other crews keep working hours. */
  readonly aroundTheClock?: boolean | undefined;
}

/** One attempt to restart a failed node in place. */
export interface RestartSpec {
  readonly takes: Law;
  /** The probability that the restart succeeds, in [0, 1]. */
  readonly helps: number;
}
