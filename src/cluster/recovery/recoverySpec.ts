import type { Law } from "../../kernel/distributions/law.js";
import type { Phase } from "../vocabulary.js";

/** The steps that bring up the service at another site, in their default order. */
export const STEPS = ["failover", "redirect", "scaleUp", "restore", "replay", "verify"] as const;
export type StepName = (typeof STEPS)[number];

/** The downtime phase that each recovery step is attributed to. */
export const PHASE_OF_STEP: Readonly<Record<StepName, Phase>> = {
  failover: "failover",
  redirect: "failover",
  scaleUp: "capacityLost",
  restore: "storage",
  replay: "storage",
  verify: "failover",
};

/** One step of a recovery at another site. */
export interface StepSpec {
  readonly name: StepName;
  readonly takes: Law;
  /** The probability that the step succeeds automatically, in [0, 1]. Otherwise an operator finishes it. */
  readonly success: number;
  /**
   * The probability of success while the first site is down and its many other tenants are recovering too. Defaults to
   * `success`.
   */
  readonly rush?: number | undefined;
}

/** How a service is recovered at another site and fails back. The first of the two sites serves whenever both can. */
export interface RecoverySpec {
  /** The time from the loss of the active site until a person or a monitor detects it. */
  readonly detect: Law;
  /** The time from detection to the decision to fail over. It is canceled if the site returns first. */
  readonly declare: Law;
  /** If true, no operator is involved, because a third site has a vote. */
  readonly automatic: boolean;
  /**
   * The failure domain of the third vote, and how long an operator takes to decide while it is down. If absent, the
   * vote is always available.
   */
  readonly thirdSite?: ThirdSite | undefined;
  readonly steps: readonly StepSpec[];
  /** The time an operator needs to finish a failed step. */
  readonly manual: Law;
  /** If absent, the service stays at its site until that site is lost. */
  readonly failback?: FailbackSpec | undefined;
  /** Time for a site to resume service without the steps: after a step failed, or, unless `isSymmetric`, after the second site is lost. */
  readonly comeBack: Law;
  /** Whether the loss of the second site, while it serves, is detected, declared and recovered from like that of the first. */
  readonly isSymmetric?: boolean;
}

interface ThirdSite {
  readonly domain: number;
  readonly declare: Law;
}

interface FailbackSpec {
  /** The time from both sites working until failback starts. */
  readonly after: Law;
  /** The downtime that failback causes. */
  readonly takes: Law;
}
