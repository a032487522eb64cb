import type { Law } from "../../kernel/distributions/law.js";
import type { Phase } from "../vocabulary.js";
import type { DisruptionClass } from "./disruptionClass.js";

/**
 * What stops the whole service at once, whatever nodes there are: they go on as they are, and nothing they do is of use. Or, with
 * `perNode`, what takes some of the nodes at once.
 */
export interface DisruptionSpec {
  /** What downtime is charged to. */
  readonly origin: string;
  readonly disruption: DisruptionClass;
  readonly every: Law;
  /** The probability with which it takes each working node, which fails; absent = it stops the service and no node fails. */
  readonly perNode?: number | undefined;
  /** True: those it takes go dark, and whoever finds a lost node finds them; false: somebody has to notice. */
  readonly isDark?: boolean | undefined;
  /** Probability that it is stopped before it reaches every node, as by a canary; nobody is then the worse for it. */
  readonly stops?: number | undefined;
  /** Until somebody, or something, notices. */
  readonly found: Law;
  /** From there to its being over, and what a second of that is charged to. */
  readonly mended: Law;
  readonly mending: Phase;
  /** The data is spoilt in every replica: what was written since the last clean copy is gone. */
  readonly losesData: boolean;
  /** True if `environment:` or `changes:` added it. The solver keeps these out of the chain and adds them in closed form. */
  readonly isOfEnvironment?: boolean | undefined;
}
