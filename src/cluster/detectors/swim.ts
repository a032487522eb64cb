import { integerPower } from "./timeToFalseSuspicion.js";

/**
 * SWIM (Das, Gupta, Motivala, DSN 2002): in every period each member pings a random other member. If there is no
 * answer, it asks `indirect` others to ping that member too.
 */

/**
 * Returns the expected number of periods until some member notices a crash, for n = `members` ≥ 2: 1/(1 − (1 −
 * 1/(n−1))ⁿ⁻¹), which tends to e/(e − 1).
 */
export function swimDetectionPeriods(members: number): number {
  return 1 / probeProbability(members);
}

/** Returns the probability that a given member is pinged by anyone in one period. */
function probeProbability(members: number): number {
  if (!Number.isInteger(members) || members < 2) throw new RangeError(`SWIM needs at least 2 members, not ${members}`);
  return 1 - integerPower(1 - 1 / (members - 1), members - 1);
}

/**
 * Returns the worst-case number of periods to notice a crash when each member probes the others in shuffled round-robin
 * order.
 */
export function swimWorstCaseDetectionPeriods(members: number): number {
  return 2 * members - 1;
}

/**
 * Returns the probability that one probe of a live member fails, so that it is suspected: (1 − q²)(1 − q⁴)ᴷ. Each of
 * the 2 legs of a direct ping and the 4 of an indirect one is lost with probability `legLoss`; q = 1 − legLoss and K =
 * `indirect` ≥ 0. Multiplied by the probability that nobody refutes the suspicion in time, this is the `loss` of a
 * `falseSuspicionDistribution` with one miss.
 */
export function swimFalseSuspicionProbability(legLoss: number, indirect: number): number {
  const roundTrip = (1 - legLoss) * (1 - legLoss);
  return (1 - roundTrip) * integerPower(1 - roundTrip * roundTrip, indirect);
}
