import type { Distribution } from "../../kernel/distributions/distribution.js";

/** How a group makes sure that a lost node is off before it takes over that node's work. */
export interface FencingSpec {
  /** Time from the decision to the fence action. Fencing can be canceled until then. */
  readonly delay: Distribution;
  /** The delay for fencing a serving node, which gives the serving side of a pair a head start. */
  readonly delayIfServing: Distribution;
  /** Duration of the fence action, which cannot be canceled. It ends with the node off or the attempt failed. */
  readonly action: Distribution;
  /** Probability that an attempt succeeds, in [0, 1]. */
  readonly success: number;
  /** Number of attempts before an operator must confirm that the node is off. At least 1. */
  readonly attempts: number;
  /** Time until an operator has confirmed that the node is off. */
  readonly confirm: Distribution;
  /** Time from being fenced until the node has rebooted. */
  readonly reboot: Distribution;
  /** Failure modes that also take down the fence device, because it shares the node's power. */
  readonly failsWith: readonly string[];
  /**
   * Self-fencing instead of a fence device: nodes that lose quorum reset themselves. Of the other fields, only
   * `confirm` and `reboot` then apply.
   */
  readonly watchdog?: WatchdogSpec | undefined;
}

/** Self-fencing by a watchdog, as with diskless SBD. */
export interface WatchdogSpec {
  /** Time from a working node's loss of quorum until it is off. */
  readonly timeout: Distribution;
  /** Time from the decision to fence a node until the others assume that it is off. */
  readonly wait: Distribution;
}

/** How far the fencing of a node has progressed. */
export const FencingStage = {
  NONE: 0,
  /** Fencing is decided and the delay is running. It can still be canceled. */
  PENDING: 1,
  /** The fence action has been issued and cannot be canceled. */
  IN_PROGRESS: 2,
  /** All attempts failed, and an operator must confirm that the node is off. */
  MANUAL: 3,
} as const;
