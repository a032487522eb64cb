/**
 * Statements about what is down, said once and read in several ways: as true or false of one moment, or as a diagram of all moments
 * at once, from which probabilities come.
 */
export interface Logic<T> {
  readonly never: T;
  either(a: T, b: T): T;
  both(a: T, b: T): T;
  /** `a`, but not while `b`. */
  without(a: T, b: T): T;
}

/** At least `count` (1 or more) of the statements hold. */
export function atLeast<T>(logic: Logic<T>, count: number, statements: readonly T[]): T {
  // After each statement, held[k]: more than k of those so far hold.
  const held = new Array<T>(count).fill(logic.never);
  for (const statement of statements) {
    for (let k = count - 1; k > 0; k--) held[k] = logic.either(held[k]!, logic.both(held[k - 1]!, statement));
    held[0] = logic.either(held[0]!, statement);
  }
  return held[count - 1]!;
}
