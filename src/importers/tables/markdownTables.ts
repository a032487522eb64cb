// Reads the tables in Markdown, as they are pasted from a wiki or a README.

import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { Sheet, SheetRow } from "./sheets.js";

const RULE = /^[\s|:]*-[-\s|:]*$/;

const isRule = (line: string | undefined): boolean => line?.includes("|") === true && RULE.test(line);

/** Removes emphasis, code marks, links and footnotes. A single star or underscore stays, since rules and names have those. */
const toPlainText = (cell: string): string =>
  cell
    .replace(/\[\^\w+\]/g, "")
    .replace(/\[([^[\]]*)\]\([^()]*\)/g, "$1")
    .replace(/(\*\*|`)(.+?)\1/g, (_, __, inner: string) => inner.replaceAll("`", ""))
    .replace(/<br ?\/?>/gi, ", ")
    .replace(/&nbsp;/g, " ")
    .replace(/\\([|*_$])/g, "$1")
    .trim();

const splitCells = (line: string): string[] =>
  line
    .trim()
    .replace(/^\||(?<!\\)\|$/g, "")
    .split(/(?<!\\)\|/)
    .map(toPlainText);

/** Reads each table of a text as a sheet. If there are several, each is named by the heading above it. */
export function readMarkdownTables({ file, text }: ImportedTextFile): Sheet[] {
  if (!/-\s*:?\s*\||\|\s*:?-/.test(text)) return [];
  const lines = text.split("\n");
  const tables: { readonly name: string; readonly rows: SheetRow[] }[] = [];
  let heading = "";
  for (let i = 0; i < lines.length; i++) {
    heading = /^#+ (.*)/.exec(lines[i]!)?.[1] ?? heading;
    if (!lines[i]!.includes("|") || !isRule(lines[i + 1])) continue;
    const rows = [{ line: i + 1, cells: splitCells(lines[i]!) }];
    for (i++; lines[i + 1]?.includes("|"); i++)
      if (!isRule(lines[i + 1])) rows.push({ line: i + 2, cells: splitCells(lines[i + 1]!) });
    const name = toPlainText(heading);
    const isTaken = name === "" || tables.some((table) => table.name === name);
    tables.push({ name: isTaken ? `Table ${tables.length + 1}` : name, rows });
  }
  return tables.map(({ name, rows }) => ({ file, delimiter: "|", rows, ...(tables[1] && { name }) }));
}
