import { range } from "../../../kernel/collections.js";

/**
 * Fills a grid, indexed by row and then by column, in which each value occupies an unbroken stretch of any row or
 * column. It bisects in both directions, and does not compute a cell that lies between two with the same value.
 */
export function fillGrid<Value>(
  rows: number,
  columns: number,
  compute: (row: number, column: number) => Value,
  isSame: (a: Value, b: Value) => boolean,
): Value[][] {
  const grid = range(rows).map(() => new Array<Value>(columns));
  for (const [row, rowBounds] of listInBisectionOrder(rows))
    for (const [column, columnBounds] of listInBisectionOrder(columns)) {
      const agreeing = [rowBounds?.map((i) => grid[i]![column]!), columnBounds?.map((i) => grid[row]![i]!)].find(
        (pair) => pair && isSame(pair[0]!, pair[1]!),
      );
      grid[row]![column] = agreeing ? agreeing[0]! : compute(row, column);
    }
  return grid;
}

type Step = readonly [index: number, between?: readonly [number, number]];

/** Lists the indices below `count`: the two ends, and then each midpoint after the two indices that enclose it. */
function listInBisectionOrder(count: number): Step[] {
  const listInner = (low: number, high: number): Step[] => {
    const middle = Math.floor((low + high) / 2);
    return middle === low ? [] : [[middle, [low, high]], ...listInner(low, middle), ...listInner(middle, high)];
  };
  return [[0], [count - 1], ...listInner(0, count - 1)];
}
