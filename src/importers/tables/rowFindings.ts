import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { getOrCompute } from "../../kernel/memoize.js";

export const describeFurtherRows = (count: number): string =>
  `The same goes for ${formatCountWithNoun(count, "more row")}`;

/** Keeps the first example of each kind of finding in a table, and counts the rows that have it. */
export class RowFindings<Example> {
  private readonly kinds = new Map<string, { readonly example: Example; readonly lines: Set<number> }>();

  add(kind: string, line: number, createExample: () => Example): void {
    getOrCompute(this.kinds, kind, () => ({ example: createExample(), lines: new Set<number>() })).lines.add(line);
  }

  /** Lists each example with the number of further rows like it. */
  list = (): { readonly example: Example; readonly more: number }[] =>
    [...this.kinds.values()].map(({ example, lines }) => ({ example, more: lines.size - 1 }));
}
