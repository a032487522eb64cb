import { EXAMPLE_FILES } from "./exampleTables.js";
import type { TableFile } from "./tableFile.js";

export const toFileName = (path: string): string => path.replace(/[\\/]+$/, "").replace(/^.*[\\/]/, "");

const RVTOOLS_TAB = /^RVTools_tabv\w+\.csv$/i;

/** Finds the files that a path of a question stands for. The page follows no path, so only their names count. */
export function findFiles(path: string, open: readonly TableFile[]): TableFile[] {
  const file = [...open, ...EXAMPLE_FILES].find(({ name }) => name === toFileName(path));
  if (file) return [file];
  const isFolder = !/\.\w+$/.test(path);
  return isFolder ? open.filter(({ name }) => RVTOOLS_TAB.test(name)) : [];
}
