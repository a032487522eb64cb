/** A number that two conventions read differently: `1,200` is twelve hundred or a little over one. */
export const isAmbiguousNumber = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text);

/** Finds the decimal mark of a column from those of its numbers that can be read only one way; undefined where there are none. */
export function findDecimalMark(cells: readonly string[]): "." | "," | undefined {
  const marks = new Set<string>();
  for (const cell of cells) {
    const signs = /^\d[\d.,' ]*$/.test(cell) && !isAmbiguousNumber(cell) ? (cell.match(/[.,]/g) ?? []) : [];
    const last = signs.at(-1);
    // A sign that occurs twice separates thousands.
    if (last) marks.add(signs[0] === last && signs.length > 1 ? (last === "." ? "," : ".") : last);
  }
  if (marks.size !== 1) return undefined;
  return marks.has(".") ? "." : ",";
}

/** Rewrites a number such as `1.200,5` or `1 200,5` as `1200.5`. Any other text is returned unchanged. */
export function normalizeNumber(text: string, mark: "." | ","): string {
  const pattern =
    mark === "." ? /^([1-9]\d{0,2}(?:[,' ]\d{3})+|\d+)(?:\.(\d+))?$/ : /^([1-9]\d{0,2}(?:[.' ]\d{3})+|\d+)(?:,(\d+))?$/;
  const [, whole, fraction] = pattern.exec(text) ?? [];
  return whole === undefined ? text : whole.replace(/\D/g, "") + (fraction ? `.${fraction}` : "");
}
