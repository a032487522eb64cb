/**
 * The sum of the numbers in the order given, with Neumaier's compensation: the error does not grow with their count.
 * Source: A. Neumaier, ZAMM 54, 1974. What an addition loses is found by a two-sum, which needs no comparison.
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

/** The same of the squares of their distances from a centre. */
export function squaresAbout(centre: number, values: ArrayLike<number>): number {
  const squares = new Float64Array(values.length);
  for (let i = 0; i < values.length; i++) squares[i] = (values[i] - centre) * (values[i] - centre);
  return compensatedSum(squares);
}
