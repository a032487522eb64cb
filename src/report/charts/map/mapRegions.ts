// The regions of a decision map, in each of which one design wins: their borders, and the room for their names.

import { range } from "../../../kernel/collections.js";
import type { DecisionMap } from "../../../results/planResultSchema.js";

export type MapCell = DecisionMap["own"];

/** The winner of each cell, by row and then by column. */
type Grid<Winner> = readonly (readonly Winner[])[];

/** Adjacent cells that have the same winner. */
export interface MapRegion<Winner> {
  readonly winner: Winner;
  readonly cells: readonly MapCell[];
}

/** The cells from `first` to `last`, in both directions. */
export interface CellRectangle {
  readonly first: MapCell;
  readonly last: MapCell;
}

export const isSameCell = (a: MapCell, b: MapCell): boolean => a.row === b.row && a.column === b.column;

const isAdjacent = (a: MapCell, b: MapCell): boolean => Math.abs(a.row - b.row) + Math.abs(a.column - b.column) === 1;

/** Divides a map into its regions, by flood fill. */
export function listRegions<Winner>(grid: Grid<Winner>): MapRegion<Winner>[] {
  const left = new Set(grid.flatMap((winners, row) => winners.map((_, column) => ({ row, column }))));
  const regions: MapRegion<Winner>[] = [];
  for (const start of left) {
    const winner = grid[start.row]![start.column] as Winner;
    const cells = [start];
    left.delete(start);
    for (const cell of cells)
      for (const other of left)
        if (isAdjacent(cell, other) && grid[other.row]![other.column] === winner) {
          left.delete(other);
          cells.push(other);
        }
    regions.push({ winner, cells });
  }
  return regions;
}

const countCells = ({ first, last }: CellRectangle): number =>
  (last.row - first.row + 1) * (last.column - first.column + 1);

/** Lists the rectangles that consist only of these cells, the largest first. */
export function listRectangles(cells: readonly MapCell[]): CellRectangle[] {
  const keys = new Set(cells.map(({ row, column }) => `${row} ${column}`));
  const isFilled = ({ first, last }: CellRectangle): boolean =>
    range(last.row - first.row + 1).every((up) =>
      range(last.column - first.column + 1).every((across) => keys.has(`${first.row + up} ${first.column + across}`)),
    );
  return cells
    .flatMap((first) => cells.map((last) => ({ first, last })))
    .filter(({ first, last }) => last.row >= first.row && last.column >= first.column)
    .filter(isFilled)
    .sort((a, b) => countCells(b) - countCells(a));
}
