import type { Law } from "../../kernel/distributions/law.js";

/** What a repair takes, and from whom. */
export interface RepairSpec {
  readonly repair: Law;
  /** True: whoever repairs works at night and at weekends too, though other crews go home. */
  readonly aroundTheClock?: boolean | undefined;
}

/** One restart of what failed, where it stands. */
export interface RestartSpec {
  readonly takes: Law;
  /** Probability that it works again after it, in [0, 1]. */
  readonly helps: number;
}
