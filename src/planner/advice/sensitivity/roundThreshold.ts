import { roundDurationDown, roundDurationUp } from "../../../input/units/roundDuration.js";
import { BRACKET_RATIO } from "../../search/candidateSet.js";

/** Rounds the time at which a bisection ended. That is just above a threshold, which is often a round time itself. */
export function roundThreshold(found: number, isMet: (seconds: number) => boolean): number {
  const round = roundDurationDown(found);
  return round < found && round * BRACKET_RATIO >= found && isMet(round) ? round : roundDurationUp(found);
}
