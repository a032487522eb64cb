/**
 * Returns the last sum below `limit` that adding `step` to `start` again and again reaches, or `start` if there is none. The
 * result has the rounding errors of those additions, but takes only a few operations for each power of two.
 */
export function addRepeatedlyBelow(start: number, step: number, limit: number): number {
  let sum = start;
  let powerOfTwo = 1;
  while (sum + step < limit && sum + step > sum) {
    const previous = sum;
    sum += step;
    while (powerOfTwo <= previous) powerOfTwo *= 2;
    // Between two powers of two, every addition after the first is rounded alike.
    const roundedStep = sum + step - sum;
    if (previous < powerOfTwo / 2 || roundedStep === 0) continue;
    sum += roundedStep * Math.max(0, Math.floor((Math.min(powerOfTwo, limit) - sum) / roundedStep) - 1);
  }
  return sum;
}
