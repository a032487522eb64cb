// Joins the quotes of several files, such as one from each vendor.

import { groupBy } from "../../kernel/collections.js";
import type { HostQuote } from "./inventoryTypes.js";

/** The rows of a table that are no entries. */
interface SkippedRows {
  readonly totals: number;
  readonly remarks: number;
}

/** The rows that hold no quote. */
export interface SkippedQuoteRows extends SkippedRows {
  /** If several files were read, the rows of each. */
  readonly files?: readonly (SkippedRows & { readonly file: string })[];
}

/** The quotes of one file, or of several. */
export interface QuoteList {
  readonly quotes: readonly HostQuote[];
  readonly skipped: SkippedQuoteRows;
}

interface QuoteFile extends QuoteList {
  readonly file: string;
}

/**
 * Lists the quotes of all files, in their order. A file with the same quotes as an earlier one counts once.
 * A name that several files have, in any case, is followed by its file: `R660 (dell.csv)`.
 */
export function mergeQuotes(lists: readonly QuoteFile[]): QuoteList {
  const distinct = [...groupBy(lists, listOffers).values()].map(([first]) => first);
  const labels = labelFiles(distinct.map(({ file }) => file));
  const namesOfFiles = distinct.map(({ quotes }) => new Set(quotes.map(({ name }) => name.toLowerCase())));
  const isShared = (name: string): boolean => namesOfFiles.filter((names) => names.has(name.toLowerCase())).length > 1;
  const files = distinct.map(({ skipped: { totals, remarks } }, i) => ({ file: labels[i]!, totals, remarks }));
  return {
    quotes: distinct.flatMap(({ quotes }, i) =>
      quotes.map((quote) => (isShared(quote.name) ? { ...quote, name: `${quote.name} (${labels[i]})` } : quote)),
    ),
    skipped: {
      totals: files.reduce((sum, { totals }) => sum + totals, 0),
      remarks: files.reduce((sum, { remarks }) => sum + remarks, 0),
      ...(files.length > 1 && { files }),
    },
  };
}

/** Leaves out the doubts about a file, because they name it. */
const listOffers = ({ quotes }: QuoteList): string =>
  JSON.stringify(quotes.map(({ warnings, messages, priceDoubt, ...offer }) => offer));

/** Names each file by the shortest end of its path that no other has. Files with the same path are numbered. */
function labelFiles(files: readonly string[]): string[] {
  const paths = files.map((file) => file.split(/[\\/]/));
  const toEnd = (path: readonly string[], length: number): string => path.slice(-length).join("/");
  return paths.map((path, i) => {
    const ends = path.map((_, depth) => toEnd(path, depth + 1));
    const own = ends.find((end, depth) => paths.every((other) => other === path || toEnd(other, depth + 1) !== end));
    return own ?? (files.indexOf(files[i]!) === i ? ends.at(-1)! : `${ends.at(-1)}, file ${i + 1}`);
  });
}
