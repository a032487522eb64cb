/** The columns of a row from one to before another. */
export const columns = (from: number, end: number): number[] => Array.from({ length: end - from }, (_, i) => from + i);
