/** Returns the smallest majority of n equal votes, ⌊n/2⌋ + 1. */
export function majoritySize(votes: number): number {
  return Math.floor(votes / 2) + 1;
}
