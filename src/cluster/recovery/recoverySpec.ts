import type { Law } from "../../kernel/distributions/law.js";
import type { Phase } from "../vocabulary.js";

/** What is done to have another site serve, in this order unless told otherwise. */
export const STEPS = ["failover", "redirect", "scaleUp", "restore", "replay", "verify"] as const;
export type StepName = (typeof STEPS)[number];

/** What a second in a step is charged to. */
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
  /** Probability that it works by itself, in [0, 1]; else a person finishes it. */
  readonly success: number;
  /** The same while the first site is down, where many others lost theirs with it and all do the same; absent = as ever. */
  readonly rush?: number | undefined;
}

/** How a service is recovered at another site, and comes back. Of two sites the first one serves while both can. */
export interface RecoverySpec {
  /** From the loss of the serving site to somebody, or something, knowing of it. */
  readonly detect: Law;
  /** From there to the decision that the other site takes over; it is called off when the site comes back before. */
  readonly declare: Law;
  /** True: nobody is asked, as a third place has a vote. */
  readonly automatic: boolean;
  /** The failure domain of that vote, and how long a person takes to decide while it is down; absent = it is always there. */
  readonly thirdSite?: ThirdSite | undefined;
  readonly steps: readonly StepSpec[];
  /** A person finishes a step that did not work. */
  readonly manual: Law;
  /** Absent: the service stays where it is until that site is lost. */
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
  /** From both sites working to the service being moved back. */
  readonly after: Law;
  /** How long it is down for that. */
  readonly takes: Law;
}
