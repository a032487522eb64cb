import type { DecisionMap } from "../../../results/planResultSchema.js";

export type MapCell = DecisionMap["own"];

/** Connected cells with the same winner. */
export interface MapRegion {
  /** An index into the map's designs; null where no option is feasible. */
  readonly design: number | null;
  readonly cells: readonly MapCell[];
}

/** A rectangle of cells, from its lowest row and column to its highest. */
type CellRange = readonly [first: MapCell, last: MapCell];

/** Splits a map into its regions by flood fill. */
export function listMapRegions({ cells }: DecisionMap): MapRegion[] {
  const unvisited: (number | null | undefined)[][] = cells.map((row) => [...row]);
  const flood = (design: number | null, row: number, column: number): MapCell[] => {
    if (unvisited[row]?.[column] !== design) return [];
    unvisited[row]![column] = undefined;
    return [
      { row, column },
      ...[-1, 1].flatMap((step) => [...flood(design, row + step, column), ...flood(design, row, column + step)]),
    ];
  };
  return cells
    .flatMap((designs, row) => designs.map((design, column) => ({ design, cells: flood(design, row, column) })))
    .filter((region) => region.cells.length > 0);
}

/** Lists the rectangles that consist of these cells and cannot grow to the right, largest first. */
export function listRectangles(cells: readonly MapCell[]): CellRange[] {
  const keys = new Set(cells.map(({ row, column }) => `${row} ${column}`));
  const found: { range: CellRange; area: number }[] = [];
  for (const first of cells) {
    let limit = Number.POSITIVE_INFINITY;
    for (let row = first.row; keys.has(`${row} ${first.column}`); row++) {
      let column = first.column;
      while (column < limit && keys.has(`${row} ${column + 1}`)) column++;
      limit = column;
      found.push({ range: [first, { row, column }], area: (row - first.row + 1) * (column - first.column + 1) });
    }
  }
  return found.sort((a, b) => b.area - a.area).map(({ range }) => range);
}
