// Recognizes the files that show a table to a person, but are none to hasim.

import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";

const COPY = "copy the table into a spreadsheet, and save that as CSV";

/** Whether a text is a web page, or Markdown with a table in HTML. A spreadsheet may export the former with the name of a workbook. */
const holdsHtmlTable = (text: string): boolean =>
  /<t[dh][\s>]/i.test(text) && (/^[ \t]*<table[\s>]/im.test(text) || (/^\s*</.test(text) && /<table[\s>]/i.test(text)));

/** @throws UnparsableFileError that names the format of a file, if it is HTML or PDF. */
export function rejectOtherFormat({ file, text }: ImportedTextFile): void {
  if (holdsHtmlTable(text))
    throw new UnparsableFileError(
      { file },
      `has its table in HTML, which hasim does not read; show it in a browser, ${COPY}`,
    );
  if (text.startsWith("%PDF-")) throw new UnparsableFileError({ file }, `is a PDF, which hasim does not read; ${COPY}`);
}
