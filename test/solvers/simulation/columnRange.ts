/** Returns the column indices from `from` up to but excluding `end`. */
export const columnRange = (from: number, end: number): number[] =>
  Array.from({ length: end - from }, (_, i) => from + i);
