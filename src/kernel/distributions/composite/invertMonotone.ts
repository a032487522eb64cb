/**
 * Inverts a non-decreasing function: returns the smallest float x > 0 with f(x) > target, which for continuous f solves
 * f(x) = target to one or two ulps. Brackets by powers of 16 around `near` > 0, then bisects. That takes about 60
 * evaluations: slow but reliable, for distributions without a closed-form inverse. f must be ≤ target near 0 and >
 * target for large x.
 */
export function invertMonotone(f: (x: number) => number, target: number, near: number): number {
  let low = near;
  while (low > 0 && f(low) > target) low /= 16;
  let high = low > 0 ? low * 16 : Number.MIN_VALUE;
  while (f(high) <= target) high *= 16;
  return invertMonotoneBetween(f, target, low, high);
}

/**
 * Returns the smallest float x with f(x) > target for a non-decreasing f, by bisection within the bracket f(low) ≤
 * target < f(high). Returns `low` if f(low) > target already.
 */
export function invertMonotoneBetween(f: (x: number) => number, target: number, low: number, high: number): number {
  if (f(low) > target) return low;
  let below = low;
  let above = high;
  for (;;) {
    const middle = below + (above - below) / 2;
    if (middle <= below || middle >= above) return above;
    if (f(middle) > target) above = middle;
    else below = middle;
  }
}
