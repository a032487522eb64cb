import {
  catchUnparsable,
  createDataFile,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { readMarkdownTables } from "./markdownTables.js";
import type { InputFile, Sheet } from "./sheets.js";
import { isWorkbook, readCsv, readWorkbook } from "./sheets.js";

export const TABLE_FILE = /\.(?:csv|tsv|xls[xm]?)$/i;

export const MARKDOWN_FILE = /\.(?:md|markdown)$/i;

/** A pipe has no extension. */
const MAYBE_TABLE_FILE = /(?:^|[\\/])[^.]*$|\.(?:txt|tab|dat)$/i;

export const decode = ({ name, bytes }: InputFile): ImportedTextFile => createDataFile(name, decodeText(bytes));

/**
 * Reads the sheets of a file. Text that is not named like a table and does not parse as one has none.
 * @param wanted the sheets to read even from an export whose other sheets are skipped.
 */
export async function readSheets(file: InputFile, wanted: readonly string[] = []): Promise<Sheet[]> {
  if (isWorkbook(file.bytes)) return readWorkbook(file, wanted);
  if (![TABLE_FILE, MAYBE_TABLE_FILE, MARKDOWN_FILE].some((pattern) => pattern.test(file.name))) return [];
  const source = decode(file);
  if (TABLE_FILE.test(file.name) && /^[^\n]?\0/.test(source.text) && !/\.xls/i.test(file.name))
    throw new UnparsableFileError(
      { file: file.name },
      "has null bytes between its letters, as UTF-16 without a byte order mark does; save it as UTF-8",
    );
  const pasted = readMarkdownTables(source);
  if (pasted[0] || MARKDOWN_FILE.test(file.name)) return pasted;
  const sheet = catchUnparsable(() => readCsv(source));
  if (!(sheet instanceof UnparsableFileError)) return [sheet];
  if (TABLE_FILE.test(file.name)) throw sheet;
  return [];
}
