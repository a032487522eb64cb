/** Returns the result of `work`, or undefined if it throws. For failures whose cause does not matter. */
export function undefinedIfThrows<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
