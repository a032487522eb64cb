import { formatNumber } from "../input/format/numbers.js";
import type { PhaseTypeApproximationRecord } from "../solvers/markov/stateSpace/markovChain.js";

const DELAY_NAMES: Readonly<Record<string, string>> = {
  fail: "the time to failure",
  detect: "the detection time",
  takeover: "the failover time",
  repair: "the repair time",
  manual: "the manual recovery time",
};

/** Formats the note about an approximated distribution, with advice if more phases would improve it. */
export function formatApproximationNote(
  { activity, kind, by }: PhaseTypeApproximationRecord,
  isImprovable: boolean,
): string {
  const advice = isImprovable ? ` For a closer fit, use --phases ${activity}=match.` : "";
  return `Approximation: the ${kind} distribution of ${DELAY_NAMES[activity] ?? `"${activity}"`} was replaced by ${by}.${advice}`;
}

/** Smaller relative errors are not reported as a number. */
const MIN_REPORTED_ERROR = 1e-3;

/** Formats the note about how much the approximations may change the downtime. */
export function formatApproximationErrorNote(relativeError: number): string {
  if (relativeError < MIN_REPORTED_ERROR)
    return "The approximated distributions change the downtime by less than 0.1%.";
  return `The approximated distributions may change the downtime by ${formatNumber(100 * relativeError, 2)}%.`;
}
