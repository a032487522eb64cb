/**
 * Sums numbers in the given order with Neumaier's compensation, so that the rounding error does not grow with their
 * count (A. Neumaier, ZAMM 54, 1974). Each addition's error is found with the branch-free TwoSum algorithm.
 */
export function compensatedSum(values: ArrayLike<number>): number {
  let sum = 0;
  let lost = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i];
    const next = sum + value;
    const added = next - sum;
    lost += sum - (next - added) + (value - added);
    sum = next;
  }
  return Number.isFinite(sum) ? sum + lost : sum;
}

/** Returns the compensated sum of the squared distances of the values from `center`. */
export function sumSquaredDeviations(center: number, values: ArrayLike<number>): number {
  const squares = new Float64Array(values.length);
  for (let i = 0; i < values.length; i++) squares[i] = (values[i] - center) * (values[i] - center);
  return compensatedSum(squares);
}
